"""File locations. Templates and static files are next to the code in a checkout, and inside the package when installed."""

import os
from pathlib import Path

PACKAGE = Path(__file__).resolve().parent
INSTALLED = (PACKAGE / "site").is_dir()
SITE = PACKAGE / "site" if INSTALLED else PACKAGE.parent
"""The folder with `templates` and `static`; pyproject.toml puts them into the package."""

START = "distviz run --port {}" if INSTALLED else "make run PORT={}"
"""The command that starts distviz on a given port."""


def data() -> Path:
    """The directory for the database, the secret key and other state: DISTVIZ_VAR, or the platform's default."""
    if os.environ.get("DISTVIZ_VAR"):
        return Path(os.environ["DISTVIZ_VAR"])
    if not INSTALLED:
        return PACKAGE.parent / "var"
    from platformdirs import user_data_path

    return user_data_path("distviz", appauthor=False)


def make_data_folder(var: Path) -> None:
    """Create `var` if it is missing, closed to other accounts: the database holds private work, session keys and password hashes."""
    var.mkdir(mode=0o700, parents=True, exist_ok=True)
