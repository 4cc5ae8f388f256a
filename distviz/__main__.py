"""The command `distviz`, which is also `python -m distviz`: `run` starts everything, all others are those of manage.py."""

import argparse
import os
import sys

from distviz import places
from distviz.version import asks_for_version, version

COMMANDS = {
    "run": "start everything and open http://127.0.0.1:8000/; Ctrl-C stops it",
    "simulate": "run a scenario and print its verdict",
    "hunt": "look for the seed that breaks a promise",
    "judge": "judge a history of clients by every consistency model",
    "keep-alive": "compare how long idle environments of functions are kept",
    "new-system": "write a protocol of your own, ready to run",
    "new-strategy": "write a load-balancing strategy of your own",
    "prepare": "create or update the database of a deployment",
    "reconcile": "queue unfinished work again, and delete old work",
    "transfer-work": "give the work of a visitor to an account or another browser",
    "backup": "write the whole database into one file",
    "restore": "put a backup in the place of the database",
}


def main(arguments: list[str] | None = None) -> None:
    """Dispatch the command line."""
    words = sys.argv[1:] if arguments is None else arguments
    if asks_for_version(words):
        print(f"distviz {version()}")
    elif words[:1] == ["run"]:
        sys.exit(_run(words[1:]))
    elif not words or (words[0] in ("-h", "--help", "help") and len(words) == 1):
        print(_overview())
    else:
        os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
        from django.core.management import execute_from_command_line

        execute_from_command_line(["distviz", *words])


def _overview() -> str:
    lines = (f"  {name:<15}{what}" for name, what in COMMANDS.items())
    return "\n".join(["usage: distviz COMMAND [OPTIONS]", "", *lines, "", "distviz COMMAND --help tells the options of each."])


def _run(words: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="distviz run", description="Start everything, for one person on this machine. Ctrl-C stops it.")
    parser.add_argument("--port", help="where to listen on 127.0.0.1 (8000)")
    parser.add_argument("--data", metavar="DIR", help="where to keep the database and all else")
    parser.add_argument("--systems", metavar="DIR", help="a folder of systems and strategies of your own, which may change meanwhile")
    parser.add_argument("--shared", action="store_true", help="several people use it: each browser owns its own work")
    options = parser.parse_args(words)
    if options.systems:
        os.environ["DISTVIZ_SYSTEMS"] = os.path.abspath(options.systems)
    os.environ |= {"DISTVIZ_OPEN": "1", "DISTVIZ_VAR": os.path.abspath(options.data or places.data())}
    if options.shared:
        os.environ["DISTVIZ_SINGLE_USER"] = "0"
    if options.port:
        os.environ["PORT"] = options.port
    os.chdir(places.PACKAGE.parent)  # files in the working directory must not shadow modules
    from distviz.supervisor import main as supervise

    return supervise()


if __name__ == "__main__":
    main()
