"""Downloads and builds the runtime ahead of an export, and prints the folder that an offline machine needs a copy of."""

import sys

from simulator.browser_engine.runtime import cache
from simulator.browser_engine.runtime.bundle import engine_files
from simulator.browser_engine.runtime.errors import RuntimeUnavailableError

if __name__ == "__main__":
    try:
        engine_files()
    except RuntimeUnavailableError as error:
        sys.exit(str(error))
    print(f"The browser's runtime is in {cache.folder()}")
