"""Generates a runnable skeleton of a system."""

from pathlib import Path

from django.core.management.base import BaseCommand, CommandParser

from simulator.runs.management.options import add_own_folder, command_hints


class Command(BaseCommand):
    """Writes one module and its first scenario."""

    help = "Generate a runnable skeleton of a protocol, with an invariant, a planted bug and a scenario."
    requires_system_checks: tuple[str, ...] = ()

    def add_arguments(self, parser: CommandParser) -> None:
        """See --help."""
        parser.add_argument("name", metavar="NAME", help="the module name, e.g. token-ring")
        add_own_folder(parser)

    def handle(self, *args: object, name: str, systems: Path | None = None, **options: object) -> None:
        """Print the new files and the next steps. Raises CommandError for an invalid name."""
        from simulator.runs.management.skeletons import new_system  # not for --help: it loads every system

        scenario, files = new_system(name, systems)
        for file in files:
            self.stdout.write(f"wrote {file.relative_to(Path.cwd()) if file.is_relative_to(Path.cwd()) else file}")
        program, more, start = command_hints(systems)
        self.stdout.write(f"run it:       {program} simulate {scenario}{more}")
        self.stdout.write(f"find its bug: {program} hunt {scenario} --seeds 100 --set faulty=number_is_not_persisted{more}")
        self.stdout.write(f"check it:     {program} check-system {name}{more}")
        self.stdout.write(f"watch it:     {start or 'make run (after a restart it is listed in the gallery)'}")
