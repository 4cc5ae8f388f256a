"""Records the comparison that the home page plays."""

from pathlib import Path

from django.conf import settings
from django.core.management.base import BaseCommand

FILE = Path(settings.STATICFILES_DIRS[0]) / "distviz" / "home" / "demonstration.playback"


class Command(BaseCommand):
    """Writes the demonstration in simulator/scenarios/home.json to a static file."""

    help = "Record the home page's demonstration. Run this after changing the engine or its scenario."
    requires_system_checks: tuple[str, ...] = ()

    def handle(self, *args: object, **options: object) -> None:
        """Write the file and print its size."""
        from simulator.runs.gallery.demonstration import recorded
        from simulator.runs.runs import playback  # not for --help: these load every system

        FILE.write_bytes(playback.pack(recorded()))
        self.stdout.write(f"wrote {FILE.relative_to(settings.BASE_DIR)}, {FILE.stat().st_size / 1000:.0f} kB")
