"""OpenID Connect sign-in, based on mozilla-django-oidc.

Endpoints come from the provider's discovery document, so only the issuer, client id and client secret need to be configured.
"""

from functools import lru_cache
from typing import NoReturn

import jwt
import requests
from django.conf import settings
from django.contrib.auth.models import User
from django.core.exceptions import SuspiciousOperation
from django.http import HttpRequest, HttpResponse
from mozilla_django_oidc.auth import OIDCAuthenticationBackend
from mozilla_django_oidc.views import OIDCAuthenticationCallbackView, OIDCAuthenticationRequestView

from simulator.web.accounts.admission import account_for
from simulator.web.accounts.client_auth import request_tokens

TIMEOUT_S = 10
LEEWAY_S = 120
"""The allowed clock skew between the provider and this server."""

PROVIDER_ERRORS = (requests.RequestException, SuspiciousOperation, jwt.PyJWTError, KeyError)
"""Exceptions caused by a provider that is unreachable or violates the protocol."""

ENDPOINTS = {
    "OIDC_OP_AUTHORIZATION_ENDPOINT": "authorization_endpoint",
    "OIDC_OP_TOKEN_ENDPOINT": "token_endpoint",
    "OIDC_OP_USER_ENDPOINT": "userinfo_endpoint",
    "OIDC_OP_JWKS_ENDPOINT": "jwks_uri",
}
FIXED_SETTINGS = {
    "OIDC_RP_SIGN_ALGO": "RS256",
    "OIDC_RP_SCOPES": "openid email profile",
    "OIDC_USE_PKCE": True,
    "OIDC_TIMEOUT": TIMEOUT_S,
    "OIDC_AUTHENTICATION_CALLBACK_URL": "organisation-callback",
}


def setting(name: str, *default: object) -> object:
    """The settings lookup for mozilla-django-oidc."""
    if name in ENDPOINTS:
        return discovery(settings.OIDC_ISSUER)[ENDPOINTS[name]]
    return FIXED_SETTINGS[name] if name in FIXED_SETTINGS else getattr(settings, name, *default)


@lru_cache(maxsize=1)
def discovery(issuer: str) -> dict[str, str | list[str]]:
    """The provider's discovery document, fetched once at the first sign-in."""
    response = requests.get(f"{issuer.rstrip('/')}/.well-known/openid-configuration", timeout=TIMEOUT_S)
    response.raise_for_status()
    return response.json()


class Organisation(OIDCAuthenticationBackend):
    """The authentication backend: finds or creates the account of a user whom the provider has authenticated."""

    get_settings = staticmethod(setting)

    def __init__(self) -> None:
        """Defer the base initialiser, which triggers discovery: Django also instantiates this backend for password sign-ins."""
        self.UserModel = User

    def authenticate(self, request: HttpRequest | None, **credentials: object) -> User | None:
        """The user, or None if this is not an OpenID callback or the provider rejects it."""
        if "nonce" not in credentials:
            return None
        super().__init__()
        return super().authenticate(request, **credentials)

    def verify_token(self, token: str, **expected: object) -> dict[str, object]:
        """The token's claims, after checking its issuer and audience."""
        claims = super().verify_token(token, **expected)
        audience = claims["aud"] if isinstance(claims.get("aud"), list) else [claims.get("aud")]
        if claims.get("iss") != discovery(settings.OIDC_ISSUER)["issuer"] or self.OIDC_RP_CLIENT_ID not in audience:
            raise SuspiciousOperation("the ID token has the wrong issuer or audience")
        return claims

    def get_or_create_user(self, access_token: str, id_token: str, payload: dict[str, object]) -> User | None:
        """The account of the person. Raises NotAdmitted."""
        userinfo = self.get_userinfo(access_token, id_token, payload)
        if userinfo.get("sub", payload["sub"]) != payload["sub"]:
            raise SuspiciousOperation("the userinfo response is about another subject")
        return account_for(payload, userinfo)

    def get_user(self, user_id: int) -> User | None:
        """None for a deactivated account, which ends its sessions. The library's own method does not check that."""
        return User.objects.filter(pk=user_id, is_active=True).first()

    def get_token(self, payload: dict[str, str]) -> dict[str, object]:
        """Exchanges the authorization code for tokens."""
        supported = discovery(settings.OIDC_ISSUER).get("token_endpoint_auth_methods_supported") or ()
        response = request_tokens(self.OIDC_OP_TOKEN_ENDPOINT, payload, supported, TIMEOUT_S)
        self.raise_token_response_error(response)
        return response.json()

    def get_payload_data(self, token: str, key: jwt.PyJWK) -> dict[str, object]:
        """The claims of a correctly signed token, allowing for clock skew. `verify_token` checks issuer and audience."""
        return jwt.decode(token, key, algorithms=[self.OIDC_RP_SIGN_ALGO], leeway=LEEWAY_S, options={"verify_aud": False})


class AuthorizationView(OIDCAuthenticationRequestView):
    """Redirects to the provider."""

    get_settings = staticmethod(setting)


class CallbackView(OIDCAuthenticationCallbackView):
    """Handles the redirect back from the provider."""

    get_settings = staticmethod(setting)

    def get(self, request: HttpRequest) -> HttpResponse:
        """Unlike the library, do not sign the user out on an error response: any link can lead here."""
        if not request.GET.get("error"):
            return super().get(request)
        if request.session.get("oidc_states", {}).pop(request.GET.get("state"), None):
            request.session.modified = True
        raise SuspiciousOperation(f"error {request.GET['error'][:100]}: {request.GET.get('error_description', '')[:300]}")

    def login_failure(self) -> NoReturn:
        """Raise, so that the failure is reported like other provider errors."""
        raise SuspiciousOperation("the callback did not authenticate an active user")
