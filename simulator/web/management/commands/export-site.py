"""Writes the course and the built-in scenarios as a static site. Needs no service or database."""

import os
from argparse import ArgumentParser, ArgumentTypeError
from pathlib import Path
from urllib.parse import urlsplit

from django.core.management.base import BaseCommand, CommandError

from simulator.rendering.printable import printable


class Command(BaseCommand):
    """Prints its progress, then the size of the site."""

    help = (
        "Write the course and the built-in scenarios as a static website that plays from any file host. "
        "This simulates every scenario, which takes ten to fifteen minutes."
    )
    requires_system_checks: tuple[str, ...] = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        """See --help."""
        parser.add_argument("folder", metavar="DIR", help="a new or empty folder, or an earlier export to replace")
        parser.add_argument(
            "--interactive",
            action="store_true",
            help="include the simulator, so that readers can change runs in their browser (needs Node.js, and one download)",
        )
        parser.add_argument("--server", type=_url, metavar="URL", help="a distviz server to link to for challenges and changes")
        parser.add_argument("--source", type=_url, metavar="URL", help="where readers can download distviz")
        parser.add_argument("--lessons", metavar="DIR", help="folder of custom lessons (default: DISTVIZ_LESSONS)")

    def handle(self, *args: object, folder: str, server: str | None = None, source: str | None = None, **options: object) -> None:
        """Write the site. Raises CommandError if the folder, a lesson or the runtime cannot be used, and on Ctrl-C."""
        from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
        from simulator.course import library
        from simulator.course.errors import LessonError
        from simulator.web.course import site  # not for --help: this loads every system

        target = Path(os.path.expanduser(folder))  # Path.expanduser raises for an unknown ~user
        try:
            with library.using_folder(str(options.get("lessons") or "")):
                if problems := library.folder_problems():
                    raise CommandError("\n".join(map(printable, problems)))
                sizes = site.write_all(
                    site.Site(target, server or "", source or "", interactive=bool(options.get("interactive"))), self._report
                )
        except LessonError as error:
            raise CommandError(printable(str(error))) from None
        except RuntimeUnavailableError as error:
            raise CommandError(f"{error}\nNothing was exported. Without --interactive, the site plays recorded runs only.") from None
        except site.EngineFolderError as error:
            raise CommandError(f"{error} is not from an earlier export, and --interactive needs that name. Move it first.") from None
        except site.OccupiedError:
            raise CommandError(f"{target} is neither an empty folder nor an earlier export. Choose another folder.") from None
        except OSError as error:
            raise CommandError(f"Cannot export to {target}: {error.strerror or error}.") from None
        except KeyboardInterrupt:
            raise CommandError("The export was interrupted. Run the command again to start over.", returncode=130) from None
        self.stdout.write(
            f"Wrote {len(sizes):,} files ({sum(sizes) / 1e6:.0f} MB) to {target}.\n"
            "Upload the folder to a web host, or preview it by running `python3 -m http.server` in it."
        )

    def _report(self, done: int, total: int) -> None:
        if done == 1 or done % 25 == 0:
            self.stdout.write(f"{done} of {total} concepts, scenarios and lessons")
            self.stdout.flush()


def _url(text: str) -> str:
    if not text.lower().startswith(("http://", "https://")):
        raise ArgumentTypeError("must begin with https:// or http://")
    try:
        parts = urlsplit(text)
        valid = parts.hostname and parts.port != 0 and text.isprintable() and " " not in text
    except ValueError:
        valid = False
    if not valid:
        raise ArgumentTypeError("must be a valid URL without spaces, such as https://example.org/")
    if parts.username is not None:
        raise ArgumentTypeError("must not contain a user name or password, which the site would publish")
    return text
