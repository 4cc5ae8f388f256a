"""The `hint` of a response that refuses a request for its credentials."""

from django.conf import settings
from django.core.exceptions import DisallowedHost
from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _


def explain_authentication(request: HttpRequest) -> str:
    """How a script authenticates on this server."""
    if settings.DISTVIZ_OPEN:  # a token would need an account, which the user of `make run` does not otherwise need
        hint = _(
            "This server needs no sign-in: send the cookies of any page, and the value of the cookie csrftoken in the header X-CSRFToken. "
            "Or create an API token at {account}. {docs} begins with a curl example for this server."
        )
    else:
        hint = _(
            "Create an API token at {account} and send it in the header “Authorization: Bearer TOKEN”. "
            "{docs} begins with a curl example for this server."
        )
    return hint.format(account=_locate(request, "account"), docs=_locate(request, "api-docs"))


def _locate(request: HttpRequest, page: str) -> str:
    path = reverse(page)
    try:
        return request.build_absolute_uri(path)
    except DisallowedHost:  # a large upload is refused before Django has checked its Host header
        return path
