"""System checks of the sign-in settings."""

from django.conf import settings
from django.core import checks


def admission(**_arguments: object) -> list[checks.CheckMessage]:
    """Tells an administrator who has not chosen that new people are refused."""
    if not settings.OIDC_ISSUER or settings.OIDC_ALLOWED_DOMAINS:
        return []
    return [checks.Warning(
        "OIDC_ALLOWED_DOMAINS is not set, so OpenID Connect admits only people who already have an account.",
        hint="Set it to the e-mail domains that get an account at their first sign-in, to * for everybody whom the provider knows, "
             "or to none to keep this behaviour.", id="accounts.W001")]
