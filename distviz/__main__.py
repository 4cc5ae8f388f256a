"""The command `distviz`, which is also `python -m distviz`: `run` starts everything, all others are those of manage.py."""

import os
import sys

from distviz import places
from distviz.commands import execute, quiet_interrupt
from distviz.version import asks_for_version, version

COMMANDS = {
    "run": "start all services on http://127.0.0.1:8000/; Ctrl-C stops them",
    "list": "list the built-in scenarios and systems",
    "simulate": "run a scenario and print its results",
    "compare": "run variants of a scenario side by side",
    "experiment": "sweep options over many seeds and report confidence intervals",
    "stress": "test every strategy, or every component, against a suite of faults",
    "fix": "search for the smallest change that passes the stress test, as a patch",
    "import": "create a scenario from traces, a Compose file or Kubernetes manifests",
    "ask": "answer a what-if question about a diagram, such as its highest load",
    "hunt": "search seeds for an invariant violation under fault injection",
    "maelstrom": "test your own program, in any language, with Maelstrom's workloads",
    "judge": "check a client history against consistency models and isolation levels",
    "keep-alive": "compare serverless keep-alive policies on an invocation log",
    "lesson": "copy a lesson of the course, or check your own",
    "export-site": "write the course and the built-in scenarios as a static website",
    "new-system": "generate a runnable skeleton of a custom protocol",
    "check-system": "run the conformance checks on a custom protocol",
    "new-strategy": "generate a skeleton of a custom load-balancing strategy",
    "prepare": "create or migrate the database of a deployment",
    "prebuild": "compile the kernels and build the lessons before their first use",
    "reconcile": "requeue unfinished work and delete expired work",
    "transfer-work": "transfer a visitor's work to an account or another browser",
    "backup": "back up the database to one file",
    "restore": "restore the database from a backup",
}


@quiet_interrupt()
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
        if words[0] not in COMMANDS:
            _reject_misspelling(words[0])
        execute(["distviz", *words])


def _reject_misspelling(name: str) -> None:
    """Exit as Django does for a misspelt command, if `run` was meant. Django suggests all other commands, but does not know this one."""
    from difflib import get_close_matches

    if get_close_matches(name, [*COMMANDS, "runserver"], 1) == ["run"]:
        sys.exit(f"Unknown command: {name!r}. Did you mean run?\nType 'distviz help' for usage.")


def _overview() -> str:
    lines = (f"  {name:<15}{what}" for name, what in COMMANDS.items())
    return "\n".join(["usage: distviz COMMAND [OPTIONS]", "", *lines, "", "Run distviz COMMAND --help for a command's options."])


def _run(words: list[str]) -> int:
    import argparse

    parser = argparse.ArgumentParser(prog="distviz run", description="Start all services for one user on this machine. Ctrl-C stops them.")
    parser.add_argument("--port", help="port on 127.0.0.1 (default: 8000)")
    parser.add_argument("--data", metavar="DIR", help="folder for the database and other data")
    parser.add_argument("--systems", metavar="DIR", help="folder of custom systems and strategies, reloaded on change")
    parser.add_argument("--lessons", metavar="DIR", help="folder of custom lessons, reloaded on change")
    parser.add_argument("--shared", action="store_true", help="shared mode for several users: each browser owns its own work")
    options = parser.parse_args(words)
    if options.systems:
        os.environ["DISTVIZ_SYSTEMS"] = os.path.abspath(options.systems)
    if lessons := options.lessons or os.environ.get("DISTVIZ_LESSONS"):
        os.environ["DISTVIZ_LESSONS"] = os.path.abspath(os.path.expanduser(lessons))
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
