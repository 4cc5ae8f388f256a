"""The web server of a first start. It loads its code while the supervisor prepares the database, and listens once that has succeeded."""

import time
from importlib import import_module

from distviz import places
from distviz.preparing import STAMP
from simulator.web import daphne_guard

POLL_S = 0.02


def main() -> None:
    """Takes Daphne's arguments. The supervisor stops this process if the preparation fails."""
    try:
        import_module("distviz.asgi")
    finally:  # also before a traceback: the preparation reports a wrong setting better
        while not (places.data() / STAMP).exists():
            time.sleep(POLL_S)
    daphne_guard.main()


if __name__ == "__main__":
    main()
