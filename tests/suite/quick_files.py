"""A pytest plugin for `make test`: it leaves out the files that have no quick test, which every worker would import for nothing."""

import re
from pathlib import Path

NOT_QUICK = re.compile(r"^pytestmark = .*mark\.(slow|proof|soak|lint)", re.MULTILINE)


def pytest_ignore_collect(collection_path: Path) -> bool | None:
    """`--ignore` would do the same, but takes time for each pair of a file and an option."""
    if collection_path.match("test_*.py") and NOT_QUICK.search(collection_path.read_text(encoding="utf-8")):
        return True
    return None
