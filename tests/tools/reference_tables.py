"""Generates the reference's tables of commands, routes, signatures and limits. doc_tables.py puts them into the pages."""

import argparse
import inspect
import re
from collections.abc import Iterable, Iterator

from django.core.management import BaseCommand, get_commands, load_command_class

import distviz

SHARES_OPTIONS_WITH = {
    "compare": ("simulate",),
    "hunt": ("simulate",),
    "experiment": ("simulate", "hunt"),
    "stress": ("simulate", "hunt"),
    "fix": ("stress",),
    "ask": ("stress", "import"),
    "maelstrom_hunt": ("maelstrom_test",),
    "maelstrom_again": ("maelstrom_test",),
}
REWORDED = ("--set", "--servers", "--objective", "--proxy-config", "--recording", "--mapping", "--today", "--today-strategy")
"""Options that mean the same in every command, although their help texts differ."""

COMMON_PARAMETERS = ("limit", "offset", "confirm")
"""The page explains these under "Conventions"."""

DOWNLOAD = re.compile(r"\.\w+$")


def command(name: str) -> str:
    """A command's description and options, as in `--help`. `check_system` is `check-system`, and `maelstrom_test` a subcommand."""
    parser = _parser(name)
    own, shared = dict(_options(parser)), []
    for other in SHARES_OPTIONS_WITH.get(name, ()):
        theirs = dict(_options(_parser(other)))
        same = [flags for flags in own if flags in theirs and (own[flags][1] == theirs[flags][1] or flags in REWORDED)]
        shared.append(f"As for `{other.replace('_', ' ')}`: {', '.join(f'`{flags}`' for flags in same)}.\n")
        own = {flags: row for flags, row in own.items() if flags not in same}
    description = f"{parser.description}\n" if parser.description else ""
    return "\n".join(filter(None, [description, own and _table("Argument, Meaning", own.values()), *shared]))


def routes(kind: str) -> str:
    """The routes of the OpenAPI document, or with `downloads` those of files. Formats with the same contents share a row."""
    from simulator.web.api.docs import document

    downloads = kind == "downloads"
    groups: dict[tuple[str, ...], dict[str, dict]] = {}
    for path, methods in document()["paths"].items():
        if bool(DOWNLOAD.search(path)) == downloads:
            groups.setdefault((DOWNLOAD.sub("", path), *_summary(methods).split()[:3]), {})[path] = methods
    rows = []
    for formats in groups.values():
        methods = next(iter(formats.values()))
        names, summary = ", ".join(f"`{path}`" for path in formats), _summary(methods)
        verbs = ", ".join(method.upper() + _query(operation) for method, operation in methods.items())
        rows.append([names, summary] if downloads else [names, verbs, summary.partition(". ")[0].removesuffix(".")])
    return _table("Route, Contents" if downloads else "Route, Methods, Purpose", rows)


def signature(name: str) -> str:
    """A function of the Python API with its defaults, except empty ones, and its result."""
    found = inspect.signature(getattr(distviz, name))
    parameters = [
        parameter.replace(
            annotation=parameter.empty, default=parameter.empty if parameter.default in (None, (), ...) else parameter.default
        )
        for parameter in found.parameters.values()
    ]
    return f"`{name}{inspect.Signature(parameters)}` returns `{found.return_annotation.__name__}`.\n"


def budgets(_argument: str) -> str:
    from simulator.runs.access import BUDGETS, DAY_S, MB

    limits = {
        "Events per run": ("events", 1),
        "Simulated days per run": ("simulated_s", DAY_S),
        "MB per trace": ("trace_bytes", MB),
        "MB per upload": ("upload_bytes", MB),
        "Unfinished runs": ("concurrent_runs", 1),
        "Seeds per hunt": ("hunt_seeds", 1),
        "Events per hunt": ("hunt_events", 1),
        "Unfinished hunts": ("concurrent_hunts", 1),
        "Replications per experiment": ("experiment_replications", 1),
        "Requests (or protocol events) per experiment": ("experiment_requests", 1),
        "Unfinished experiments": ("concurrent_experiments", 1),
    }
    rows = [[title, *(f"{getattr(budget, field) // unit:,}" for budget in BUDGETS.values())] for title, (field, unit) in limits.items()]
    return _table(", ".join(["Limit", *map(str.capitalize, BUDGETS)]), rows)


def maxima(_argument: str) -> str:
    """The sizes that the tests run, with one row for each system and duration."""
    from tests.extremes.maxima import MAXIMA

    labels: dict[tuple[str, float], list[str]] = {}
    for maximum in MAXIMA:
        labels.setdefault((maximum.system, maximum.duration_s), []).append(maximum.label)
    rows = [[f"`{system}`", "; ".join(sizes), f"{duration_s:,g}"] for (system, duration_s), sizes in sorted(labels.items())]
    return _table("System, Maxima, Simulated seconds", rows)


TABLES = {"command": command, "routes": routes, "signature": signature, "budgets": budgets, "maxima": maxima}


def _table(head: str, rows: Iterable[Iterable[str]]) -> str:
    titles = head.split(", ")
    lines = [titles, ["---"] * len(titles), *rows]
    return "".join("| " + " | ".join(cell.replace("|", r"\|") for cell in line) + " |\n" for line in lines)


def _parser(name: str) -> argparse.ArgumentParser:
    key, _separator, subcommand = name.partition("_") if name.startswith("maelstrom_") else (name.replace("_", "-"), "", "")
    parser = load_command_class(get_commands()[key], key).create_parser("distviz", key)
    if not subcommand:
        return parser
    subcommands = next(action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    about = next(choice.help for choice in subcommands._choices_actions if choice.dest == subcommand)
    subcommands.choices[subcommand].description = f"`distviz {key} {subcommand}`: {about}."
    return subcommands.choices[subcommand]


def _options(parser: argparse.ArgumentParser) -> Iterator[tuple[str, tuple[str, str]]]:
    """(longest flag or name, (usage, help)) of each argument, without those that Django gives every command."""
    django = {flag for action in BaseCommand().create_parser("distviz", "")._actions for flag in action.option_strings}
    for action in parser._actions:
        if django.intersection(action.option_strings) or action.help == argparse.SUPPRESS:
            continue
        value = "" if action.nargs == 0 else f"{action.metavar or action.dest.upper()}{' ...' if action.nargs in ('*', '+') else ''}"
        about = (action.help or "") % vars(action)
        about = re.sub(r"^\(default: (.*)\)$", r"default: \1", about)
        if action.choices and ", ".join(action.choices) not in about:
            about += f"; one of {', '.join(f'`{choice}`' for choice in action.choices)}"
        usage = f"{', '.join(action.option_strings)} {value}".strip()
        yield max(action.option_strings, key=len, default=value), (f"`{usage}`", about)


def _summary(methods: dict[str, dict]) -> str:
    """What POST does, if the route has it: GET on such a route only lists what was posted."""
    return (methods.get("post") or next(iter(methods.values())))["summary"].replace("<", "&lt;")


def _query(operation: dict) -> str:
    names = [entry["name"] for entry in operation.get("parameters", ()) if entry["in"] == "query"]
    return "".join(f" `?{name}=`" for name in names if name not in COMMON_PARAMETERS)
