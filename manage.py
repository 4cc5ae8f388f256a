#!/usr/bin/env python
"""Django's command line: `python manage.py help` lists what it can do."""

import os
import sys


def main() -> None:
    """Hand the command over to Django."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
    try:
        from django.core.management import execute_from_command_line

        from distviz.version import asks_for_version, version
    except ImportError as missing:
        sys.exit(f"{missing}. Run `make run` once: it sets up .venv; then use .venv/bin/python manage.py.")
    if asks_for_version(sys.argv[1:]):
        print(f"distviz {version()}")
    else:
        execute_from_command_line(sys.argv)


if __name__ == "__main__":
    main()
