"""Everything between an installed program and its first page: tables, built-in scenarios, static files, an administrator."""

import secrets

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.checks import Tags
from django.core.management import call_command
from django.core.management.base import BaseCommand

from simulator.runs.disk.upkeep import restore_reserve
from simulator.runs.management.full_disk import reporting_full_disk
from simulator.runs.owners.retention import delete_precomputed

NAME = "admin"


class Command(BaseCommand):
    """Safe to run again: it does what is missing."""

    help = "Migrate the database, load the built-in scenarios, collect static files (deployed mode) and create the first administrator."
    requires_system_checks = (Tags.security,)  # the others import every page

    @reporting_full_disk("the database and the static files")
    def handle(self, *args, **options):
        """Print, once, how the new administrator signs in."""
        from simulator.runs.challenges.repository import load_builtin as load_challenges  # not for --help: these load every system
        from simulator.runs.shelf import load_builtin

        call_command("migrate", interactive=False, verbosity=0)
        delete_precomputed()
        load_builtin()
        load_challenges()
        if not settings.DISTVIZ_OPEN:
            call_command("collectstatic", interactive=False, verbosity=0)
        users = get_user_model().objects
        if not users.filter(is_superuser=True).exists():
            password = secrets.token_urlsafe(12)
            users.create_superuser(NAME, password=password)
            self.stdout.write(f"sign in to /admin/ as {NAME} with the password {password} (shown only once)")
        restore_reserve()
