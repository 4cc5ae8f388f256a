"""Signing in: one door for pages and admin, that opens only so often to who fails."""

import logging

from django.conf import settings
from django.contrib.auth.forms import AuthenticationForm
from django.contrib.auth.models import User
from django.contrib.auth.views import LoginView
from django.db.models import Q
from django.utils.translation import ngettext

from simulator.web.accounts import failures
from simulator.web.throttling import asker

MINUTE_S = 60

log = logging.getLogger(__name__)


def called(typed: str) -> str:
    """The user name that is meant: people type it in other letters, or their address."""
    typed = typed.replace("\0", "").strip()
    meant = Q(username__iexact=typed) | Q(email__iexact=typed)
    found = User.objects.filter(meant).values_list("username", flat=True)[:2] if typed else ()
    return found[0] if len(found) == 1 else typed


class SignInForm(AuthenticationForm):
    """User name or address, and password."""

    def clean_username(self) -> str:
        """As the account is called."""
        return called(self.cleaned_data["username"])


class SignIn(LoginView):
    """Template: login.html with `form`, `next`, `organisation`, and `refused` where too many tries failed."""

    template_name = "login.html"
    authentication_form = SignInForm
    redirect_authenticated_user = False

    def post(self, request, *args, **kwargs):
        """Try; passwords are not to be guessed by trying many."""
        with failures.IN_PROGRESS:
            self.attempt = failures.attempt(request, called(request.POST.get("username", "")))
            wait_s = self.attempt.wait_s
            return self.refused(wait_s) if wait_s else super().post(request, *args, **kwargs)

    def form_valid(self, form):
        """Signed in."""
        response = super().form_valid(form)
        self.attempt.succeed(response)
        return response

    def get_context_data(self, **context):
        """organisation: what its button says; None where there is none."""
        return super().get_context_data(**context) | {"organisation": settings.OIDC_NAME if settings.OIDC_ISSUER else None}

    def refused(self, wait_s: int):
        """The same page, which says how long no password is looked at."""
        log.warning("too many failed sign-ins from %s", asker(self.request))
        minutes = -(-wait_s // MINUTE_S)
        sentence = ngettext("Too many failed sign-in attempts. Try again in {minutes} minute.",
                            "Too many failed sign-in attempts. Try again in {minutes} minutes.", minutes).format(minutes=minutes)
        form = self.get_form_class()(initial={"username": self.request.POST.get("username", "")})
        page = self.render_to_response(self.get_context_data(form=form, refused=sentence), status=429)
        page["Retry-After"] = str(wait_s)
        return page
