"""Single sign-on views: the redirect to the OpenID provider and the callback. Disabled unless OIDC_ISSUER is set."""

import logging

from django.conf import settings
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from simulator.web.accounts.admission import NotAdmitted
from simulator.web.errors import answer
from simulator.web.page import page

log = logging.getLogger(__name__)


@page("GET")
def ask(request: HttpRequest) -> HttpResponse:
    """GET /accounts/organisation/?next=: redirects to the provider."""
    return _guarded(request, "AuthorizationView")


@page("GET")
def callback(request: HttpRequest) -> HttpResponse:
    """GET /accounts/organisation/callback/: the provider's redirect URI."""
    return _guarded(request, "CallbackView")


def _guarded(request: HttpRequest, view: str) -> HttpResponse:
    if not settings.OIDC_ISSUER:
        raise Http404("no organisation is configured")
    from simulator.web.accounts import openid  # deferred: it imports a cryptography library that most sites do not need

    try:
        return getattr(openid, view).as_view()(request)
    except NotAdmitted as refusal:
        log.warning("sign-in through %s refused: %s", settings.OIDC_ISSUER, refusal)
        return answer(request, 403, _(refusal.sentence))
    except openid.PROVIDER_ERRORS as error:
        log.warning("sign-in through %s failed: %r", settings.OIDC_ISSUER, error)
        messages.error(request, _("Sign-in through your organisation failed. Try again, or contact the site administrator."))
        return redirect("login")
