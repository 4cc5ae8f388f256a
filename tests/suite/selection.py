"""A pytest plugin that assigns the tiers, selects the proofs of a change, a share or a subject, and prints how to rerun failures."""

import shlex
from collections import Counter
from functools import cache
from pathlib import Path

import pytest
from xdist.workermanage import WorkerController

from tests.suite import rotation, table
from tests.suite.affected import affected
from tests.suite.cases import LINT, PROOF, STATIC_CHECKS, Group, group_of, name_of, systems, systems_of
from tests.suite.changes import changes
from tests.suite.importers import Importers
from tests.suite.plan import Proof, matches, plan

COLLECTED = pytest.StashKey[Counter[Group]]()
"""How many cases each Group has, selected or not."""

PROOFS = pytest.StashKey[list[Proof]]()
"""All proofs, selected or not."""

MISSING_ROWS = pytest.StashKey[list[str]]()

LEFT_OUT = pytest.StashKey[dict[str, int]]()
"""For each subject, the number of affected cases that did not fit the time limit."""

CHANGES = pytest.StashKey[str]()


def pytest_addoption(parser: pytest.Parser) -> None:
    """The options behind `make proof`."""
    parser.addoption("--share", help=f"run one share of the proofs: 0 to {rotation.SHARES - 1}, or 'commit' for that of HEAD")
    parser.addoption("--changed-since", metavar="COMMIT", help="add the proofs of what differs from this commit; empty for the main branch")
    parser.addoption("--only", help="run the proofs of these subjects or paths, separated by commas")
    parser.addoption("--cases", metavar="FILE", help="run the cases that this file names; thousands of arguments would be slow")


def pytest_configure(config: pytest.Config) -> None:
    """Resolve the options once. xdist workers get the result, so that all select the same cases even if a file changes meanwhile."""
    config.stash[LEFT_OUT] = {}
    if hasattr(config, "workerinput"):
        config.option.share, config.option.affected = config.workerinput["selection"]
        return
    share = config.option.share
    if share == "commit":
        config.option.share = rotation.share_of_commit(config.rootpath)
    elif share is not None:
        if not share.isdecimal() or int(share) >= rotation.SHARES:
            raise pytest.UsageError(f"There is no share {share}: they are numbered from 0 to {rotation.SHARES - 1}.")
        config.option.share = int(share)
    config.option.affected = []
    if config.option.changed_since is not None:
        found = changes(config.rootpath, config.option.changed_since)
        config.option.affected = affected(found, Importers(config.rootpath))
        subjects = ", ".join(config.option.affected[1]) or "no subject"
        known = f"{len(found.paths)} {found.source}, affecting {subjects}"
        config.stash[CHANGES] = known if found.complete else f"unknown, because {found.source}; every proof counts as affected"
    if config.option.only:
        _check_subjects(config)


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: WorkerController) -> None:
    """Send the resolved options to a worker."""
    node.workerinput["selection"] = node.config.option.share, node.config.option.affected


def _check_subjects(config: pytest.Config) -> None:
    subjects = {*table.subject_totals(table.read(config.rootpath)), *systems().values()}
    for name in _wanted(config):
        if name not in subjects and not (name.startswith("tests/") and (config.rootpath / name).exists()):
            raise pytest.UsageError(f"{name} is neither a path below tests/ nor a subject. The subjects: {', '.join(sorted(subjects))}.")


def _wanted(config: pytest.Config) -> list[str]:
    return [name.strip().removeprefix("./").rstrip("/") for name in (config.option.only or "").split(",") if name.strip()]


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark the static checks, and the proofs among the rows of a parametrised test."""
    if item.nodeid.partition("::")[0] in STATIC_CHECKS:
        item.add_marker(LINT)
    mark = _rows_mark(item)
    if mark and (_row(item) in mark.args) == (mark.name == "proof_rows"):
        item.add_marker(PROOF)
    if item.nodeid in _cheap_rows(item.config.rootpath):
        item.own_markers[:] = [mark for mark in item.own_markers if mark.name != PROOF]


@cache
def _cheap_rows(root: Path) -> set[str]:
    file = root / table.CHEAP_ROWS
    return set(file.read_text(encoding="utf-8").splitlines()) if file.exists() else set()


def _rows_mark(item: pytest.Item) -> pytest.Mark | None:
    return item.get_closest_marker("quick_rows") or item.get_closest_marker("proof_rows")


def _row(item: pytest.Item) -> str:
    return item.callspec.id.removeprefix("chromium-").removesuffix("-chromium")


def missing_rows(items: list[pytest.Item]) -> list[str]:
    """The names in `quick_rows` and `proof_rows` that match no row. Such a name would silently move a row to the other tier."""
    marked = [(item.nodeid.partition("[")[0], mark, _row(item)) for item in items if (mark := _rows_mark(item))]
    named = {f"{function}[{name}]" for function, mark, _id in marked for name in mark.args}
    return sorted(named - {f"{function}[{row}]" for function, _mark, row in marked})


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Count all cases, then keep the selected ones."""
    groups = {item: group_of(item) for item in items}
    proofs = _proofs(groups, table.read(config.rootpath))
    config.stash[COLLECTED] = Counter(groups.values())
    config.stash[PROOFS] = list(proofs.values())
    config.stash[MISSING_ROWS] = missing_rows(items)
    if wanted := _wanted(config):
        keep(config, items, {item for item, group in groups.items() if matches(group.test, [group.subject], wanted)})
    if config.option.cases:
        named = set(Path(config.option.cases).read_text(encoding="utf-8").splitlines())
        keep(config, items, {item for item in items if name_of(item.nodeid) in named})
    if config.option.share is not None or config.option.affected:
        chosen, left_out = plan(config.stash[PROOFS], config.option.share, config.option.affected, table.PROOF_BUDGET_S)
        config.stash[LEFT_OUT] = dict(Counter(proof.subjects[0] for proof in left_out))
        keep(config, items, {item for item, proof in proofs.items() if proof in chosen})


def _proofs(groups: dict[pytest.Item, Group], costs: table.Table) -> dict[pytest.Item, Proof]:
    seen: Counter[str] = Counter()
    proofs = {}
    for item, group in groups.items():
        if group.tier == PROOF:
            proofs[item] = Proof(group.test, seen[group.test], (group.subject, *systems_of(item)), table.case_s(costs, group))
            seen[group.test] += 1
    return proofs


def keep(config: pytest.Config, items: list[pytest.Item], chosen: set[pytest.Item]) -> None:
    """Deselect all items but the chosen ones."""
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Only the workers collect, and only the controller prints."""
    if hasattr(session.config, "workeroutput"):
        session.config.workeroutput["left_out"] = session.config.stash[LEFT_OUT]


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: WorkerController) -> None:
    """Receive what a worker left out."""
    node.config.stash[LEFT_OUT].update(getattr(node, "workeroutput", {}).get("left_out", {}))


def pytest_report_header(config: pytest.Config) -> list[str]:
    """Report the selected share and the changes."""
    share = config.option.share
    lines = [] if share is None else [f"proofs: share {share} of {rotation.SHARES}; `make proof SHARE={share}` repeats it"]
    return [*lines, f"changed files: {config.stash[CHANGES]}"] if CHANGES in config.stash else lines


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Print the commands that run what was left out, and that rerun the failures. A case is the same in every selection."""
    if left_out := config.stash[LEFT_OUT]:
        terminalreporter.section(f"{sum(left_out.values())} affected cases did not fit the time limit; to run their subjects in full")
        terminalreporter.line(f"make proof ONLY={','.join(sorted(left_out))}")
    if reports := [*terminalreporter.stats.get("failed", ()), *terminalreporter.stats.get("error", ())]:
        terminalreporter.section("to repeat a failure")
        for name in dict.fromkeys(name_of(report.nodeid) for report in reports):
            terminalreporter.line(f".venv/bin/python -m pytest {shlex.quote(name)}")
