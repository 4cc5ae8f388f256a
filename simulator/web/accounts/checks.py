"""System checks of the sign-in settings."""

from django.conf import settings
from django.core import checks


def admission(**_arguments: object) -> list[checks.CheckMessage]:
    """Warn that new users are refused if OIDC_ALLOWED_DOMAINS is not set."""
    if not settings.OIDC_ISSUER or settings.OIDC_ALLOWED_DOMAINS:
        return []
    return [
        checks.Warning(
            "OIDC_ALLOWED_DOMAINS is not set, so OpenID Connect admits only people who already have an account.",
            hint="Set it to the e-mail domains that get an account at their first sign-in, to * for all of the provider's users, "
            "or to none to keep this behaviour.",
            id="accounts.W001",
        )
    ]
