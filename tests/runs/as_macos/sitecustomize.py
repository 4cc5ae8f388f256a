"""With this folder on PYTHONPATH, the modules that AS_MACOS names by prefix take their macOS branches. No other library notices."""

import os
import sys

PREFIXES = tuple(os.environ["AS_MACOS"].split(","))
REAL = sys.platform


def _for_caller() -> str:
    return "darwin" if sys._getframe(2).f_globals.get("__name__", "").startswith(PREFIXES) else REAL


class Platform(str):
    __hash__ = str.__hash__

    def __eq__(self, other):
        return _for_caller() == other

    def __ne__(self, other):
        return _for_caller() != other

    def startswith(self, prefix):
        return _for_caller().startswith(prefix)


sys.platform = Platform(REAL)
