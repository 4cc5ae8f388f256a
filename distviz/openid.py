"""Django settings for sign-in through an OpenID Connect provider, read from the environment."""

import os

from django.core.exceptions import ImproperlyConfigured


def settings() -> dict[str, object]:
    """The OIDC_* settings; an empty issuer turns the sign-in off."""
    domains = os.environ.get("OIDC_ALLOWED_DOMAINS", "").lower().replace(",", " ").split()
    return {
        "OIDC_ISSUER": os.environ.get("OIDC_ISSUER", ""),
        "OIDC_RP_CLIENT_ID": os.environ.get("OIDC_CLIENT_ID", ""),
        "OIDC_RP_CLIENT_SECRET": os.environ.get("OIDC_CLIENT_SECRET", ""),
        "OIDC_NAME": os.environ.get("OIDC_NAME", ""),
        "OIDC_ALLOWED_DOMAINS": [domain.removeprefix("@") for domain in domains],
        "OIDC_TRUSTED_CLAIM": _choice("OIDC_TRUSTED_CLAIM", "email", "upn", "preferred_username"),
        "OIDC_CLIENT_AUTH": _choice("OIDC_CLIENT_AUTH", "client_secret_basic", "client_secret_post"),
    }


def _choice(name: str, *choices: str) -> str:
    value = os.environ.get(name, "").strip()
    if value and value not in choices:
        raise ImproperlyConfigured(f"{name} must be empty or one of {', '.join(choices)}, not {value!r}.")
    return value
