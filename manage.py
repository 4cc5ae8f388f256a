#!/usr/bin/env python
"""Django's command line: `python manage.py help` lists what it can do."""

import sys


def main() -> None:
    """Hand the command over to Django."""
    try:
        import django  # noqa: F401  without it, nothing has been installed

        from distviz.commands import execute
        from distviz.version import asks_for_version, version
    except ImportError as missing:
        sys.exit(f"{missing}. Run `make run` once: it sets up .venv; then use .venv/bin/python manage.py.")
    if asks_for_version(sys.argv[1:]):
        print(f"distviz {version()}")
    else:
        execute(sys.argv)


if __name__ == "__main__":
    main()
