"""The Django app of accounts."""

from django.apps import AppConfig
from django.core import checks

from simulator.web.accounts.checks import admission


class AccountsConfig(AppConfig):
    """API tokens and external identities."""

    name = "simulator.web.accounts"
    label = "accounts"
    verbose_name = "distviz"

    def ready(self) -> None:
        """Registers the system checks."""
        checks.register(admission, checks.Tags.security)
