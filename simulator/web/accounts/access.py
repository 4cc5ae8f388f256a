"""Access to REST with a token instead of a session: `Authorization: Bearer TOKEN`."""

from django.contrib.auth.models import AbstractBaseUser
from django.utils.translation import gettext_noop as N_
from drf_spectacular.extensions import OpenApiAuthenticationExtension
from knox.auth import TokenAuthentication
from rest_framework.exceptions import AuthenticationFailed
from rest_framework.permissions import SAFE_METHODS
from rest_framework.request import Request

from simulator.runs import Forbidden, Mistake
from simulator.web.accounts.models import Scope, Token


class TokenAccess(TokenAuthentication):
    """Authenticates a bearer token and enforces its scope."""

    def authenticate(self, request: Request) -> tuple[AbstractBaseUser, Token] | None:
        """Return (user, token), or None if the request has no token."""
        try:
            found = super().authenticate(request)
        except (AuthenticationFailed, UnicodeDecodeError) as error:
            raise Mistake("Authorization", N_("Invalid token: it has been revoked, has expired or is incomplete."), status=401) from error
        if found and request.method not in SAFE_METHODS and found[1].scope != Scope.WRITE:
            raise Forbidden(N_("This token is read-only. Create one with the write scope."))
        return found


class TokenScheme(OpenApiAuthenticationExtension):
    """The OpenAPI security scheme for tokens."""

    target_class = "simulator.web.accounts.access.TokenAccess"
    name = "token"

    def get_security_definition(self, auto_schema: object) -> dict[str, str]:
        """A bearer token."""
        return {"type": "http", "scheme": "bearer"}
