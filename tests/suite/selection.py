"""A pytest plugin that selects a tier, a share or a subject, and prints how to rerun failures."""

import shlex
from collections import Counter, defaultdict

import pytest

from tests.suite import rotation, table
from tests.suite.cases import PROOF, Group, group_of, name_of, systems

COLLECTED = pytest.StashKey[Counter[Group]]()
"""How many cases each Group has, selected or not."""

MISSING_ROWS = pytest.StashKey[list[str]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    """The options behind `make proof`."""
    parser.addoption("--share", help=f"run one share of the proofs: 0 to {rotation.SHARES - 1}, or 'commit' for that of HEAD")
    parser.addoption("--only", help="run the proofs of these subjects or paths, separated by commas")


def pytest_configure(config: pytest.Config) -> None:
    """Convert `--share` to a number. xdist workers inherit it from the controller."""
    share = config.option.share
    if share == "commit":
        config.option.share = rotation.share_of_commit(config.rootpath)
    elif isinstance(share, str):
        if not share.isdecimal() or int(share) >= rotation.SHARES:
            raise pytest.UsageError(f"There is no share {share}: they are numbered from 0 to {rotation.SHARES - 1}.")
        config.option.share = int(share)
    if config.option.only and not hasattr(config, "workerinput"):
        _check_subjects(config)


def _check_subjects(config: pytest.Config) -> None:
    subjects = {*table.subject_totals(table.read(config.rootpath)), *systems().values()}
    for name in _wanted(config):
        if name not in subjects and not (name.startswith("tests/") and (config.rootpath / name).exists()):
            raise pytest.UsageError(f"{name} is neither a path below tests/ nor a subject. The subjects: {', '.join(sorted(subjects))}.")


def _wanted(config: pytest.Config) -> list[str]:
    return [name.strip().removeprefix("./").rstrip("/") for name in (config.option.only or "").split(",") if name.strip()]


def matches(group: Group, wanted: list[str]) -> bool:
    """Whether a Group has one of these subjects or is under one of these paths."""
    file = group.test.partition("::")[0]
    return any(name in (group.subject, file) or file.startswith(f"{name}/") for name in wanted)


def pytest_itemcollected(item: pytest.Item) -> None:
    """`quick_rows("a", "b")` keeps these rows of a parametrised test in `make test`, and marks the others as `proof`."""
    mark = item.get_closest_marker("quick_rows")
    if mark and _row(item) not in mark.args:
        item.add_marker("proof")


def _row(item: pytest.Item) -> str:
    return item.callspec.id.removeprefix("chromium-").removesuffix("-chromium")


def missing_rows(items: list[pytest.Item]) -> list[str]:
    """The names in `quick_rows` that match no row. Such a name would silently drop a row from `make test`."""
    marked = [(item.nodeid.partition("[")[0], mark, _row(item)) for item in items if (mark := item.get_closest_marker("quick_rows"))]
    named = {f"{function}[{name}]" for function, mark, _id in marked for name in mark.args}
    return sorted(named - {f"{function}[{row}]" for function, _mark, row in marked})


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Count all cases, then keep the selected ones."""
    groups: dict[Group, list[pytest.Item]] = defaultdict(list)
    for item in items:
        groups[group_of(item)].append(item)
    config.stash[COLLECTED] = Counter({group: len(cases) for group, cases in groups.items()})
    config.stash[MISSING_ROWS] = missing_rows(items)
    if wanted := _wanted(config):
        keep(config, items, {item for group, cases in groups.items() if matches(group, wanted) for item in cases})
    if config.option.share is not None:
        costs = table.estimated(table.read(config.rootpath), config.stash[COLLECTED])
        keep(
            config,
            items,
            {
                cases[position]
                for group, cases in groups.items()
                if group.tier == PROOF
                for position in rotation.due(costs[group], config.option.share)
                if position < len(cases)
            },
        )


def keep(config: pytest.Config, items: list[pytest.Item], chosen: set[pytest.Item]) -> None:
    """Deselect all items but the chosen ones."""
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def pytest_report_header(config: pytest.Config) -> list[str]:
    """Report the selected share."""
    share = config.option.share
    return [] if share is None else [f"proofs: share {share} of {rotation.SHARES}; `make proof SHARE={share}` repeats it"]


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Print the commands that rerun the failures. A case is the same in every share, so its name is enough."""
    reports = [*terminalreporter.stats.get("failed", ()), *terminalreporter.stats.get("error", ())]
    if not reports:
        return
    terminalreporter.section("to repeat a failure")
    for name in dict.fromkeys(name_of(report.nodeid) for report in reports):
        terminalreporter.line(f".venv/bin/python -m pytest {shlex.quote(name)}")
    if config.option.share is not None:
        terminalreporter.line(f"make proof SHARE={config.option.share}")
