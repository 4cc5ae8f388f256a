"""Password setup links, which an administrator distributes if the site sends no e-mail."""

from django.contrib.auth.models import User
from django.contrib.auth.tokens import default_token_generator
from django.http import HttpRequest
from django.urls import reverse
from django.utils.encoding import force_bytes
from django.utils.http import urlsafe_base64_encode


def link_for(person: User, request: HttpRequest) -> str:
    """An absolute, single-use URL. It expires at the user's next sign-in or after PASSWORD_RESET_TIMEOUT."""
    named = {"uidb64": urlsafe_base64_encode(force_bytes(person.pk)), "token": default_token_generator.make_token(person)}
    return request.build_absolute_uri(reverse("password_reset_confirm", kwargs=named))
