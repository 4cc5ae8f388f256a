"""Django settings for sign-in through an OpenID Connect provider, read from the environment."""

import os


def settings() -> dict[str, object]:
    """The OIDC_* settings; an empty issuer turns the sign-in off."""
    return {
        "OIDC_ISSUER": os.environ.get("OIDC_ISSUER", ""),
        "OIDC_RP_CLIENT_ID": os.environ.get("OIDC_CLIENT_ID", ""),
        "OIDC_RP_CLIENT_SECRET": os.environ.get("OIDC_CLIENT_SECRET", ""),
        "OIDC_NAME": os.environ.get("OIDC_NAME", ""),
    }
