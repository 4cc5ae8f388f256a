"""Lists the owners without an account, and transfers the work of one of them to another owner."""

from argparse import ArgumentParser

from django.contrib.auth import get_user_model
from django.core.management.base import BaseCommand, CommandError

from simulator.rendering.told import in_language
from simulator.runs.access import Who, mine
from simulator.runs.management.full_disk import reporting_full_disk
from simulator.runs.models import Run
from simulator.runs.owners import ownership
from simulator.runs.owners.owner_keys import LOCAL, aliases


class Command(BaseCommand):
    """For work whose browser has lost its cookie, and for an installation that changes its mode."""

    help = "List the visitors who own work, or transfer the work of one of them."

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Without arguments it only lists."""
        parser.add_argument("visitor", nargs="?", help="the id of a visitor in the list, or local")
        target = parser.add_mutually_exclusive_group()
        target.add_argument("--to-account", metavar="NAME", help="transfer the work to this account")
        target.add_argument("--to-visitor", metavar="ID", help="transfer the work to another visitor in the list, or to local")

    @reporting_full_disk("the database")
    def handle(self, *args: str, **options: str) -> None:
        """List, or transfer."""
        visitors = ownership.visitors()
        source, account, target = options["visitor"], options["to_account"], options["to_visitor"]
        if not (source or account or target):
            self.stdout.write("\n".join(map(_line, visitors)) or "No work is stored without an account.")
            return
        if not source or not (account or target):
            raise CommandError("Specify a visitor, and either --to-account or --to-visitor.")
        keys = {LOCAL: LOCAL} | {visitor.id: visitor.key for visitor in visitors}
        for name in (source, target):
            if name and name not in keys:
                raise CommandError(f"There is no visitor {name}: run the command without arguments for the list.")
        to = _account(account) if account else Who(session_key=keys[target])
        self.stdout.write(f"Objects transferred to {account or target}: {ownership.transfer(aliases(keys[source]), to)}")


def _account(name: str) -> Who:
    user = get_user_model().objects.filter(username=name).first()
    if user is None:
        raise CommandError(f"There is no account {name}.")
    return Who(user)


def _line(visitor: ownership.Visitor) -> str:
    counts = ", ".join(f"{name}: {count}" for name, count in visitor.counts.items())
    run = mine(Who(session_key=visitor.key), Run.objects.order_by("-created")).first()
    latest = f"; latest run {run.pk} {in_language(run.document['title'])!r}" if run else ""
    return f"{visitor.id:<{ownership.ID_LENGTH}}  {visitor.latest:%Y-%m-%d %H:%M} UTC  {counts}{latest}"
