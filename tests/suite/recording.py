"""A pytest plugin that writes measured costs to the table (`make costs`), and otherwise reports where the table is out of date."""

import hashlib
import statistics
from collections import Counter
from collections.abc import Generator
from dataclasses import astuple

import pytest
from xdist.workermanage import WorkerController

from tests.suite import table
from tests.suite.cases import PROOF, QUICK, Group, group_of, name_of
from tests.suite.meter import Meter, Sample
from tests.suite.selection import COLLECTED, keep
from tests.suite.table import Cost, Table

NOISE_S = 10.0
"""Smaller differences are not reported: the first file to need the database or Chromium pays for starting it."""


def pytest_addoption(parser: pytest.Parser) -> None:
    """The option behind `make costs`."""
    parser.addoption("--record-costs", choices=("changed", "all"), help="measure the tests whose number of cases changed, or all selected")


def pytest_configure(config: pytest.Config) -> None:
    """Every process measures; the controller aggregates the results."""
    if config.option.record_costs and any("::" in argument for argument in config.args):
        raise pytest.UsageError("Costs are recorded for whole files: name a file or a folder, not a test.")
    meter = Meter(recording=bool(config.option.record_costs))
    config.pluginmanager.register(meter, "meter")
    config.pluginmanager.register(Recorder(config, meter), "recorder")


def outgrown(recorded: Table, measured: Table) -> list[Group]:
    """The files that took over twice their recorded cost, after normalising for machine speed by the median file. A new file has none."""
    both = {group: (cost.seconds, recorded.get(group, Cost(0, 0.0)).seconds) for group, cost in measured.items() if group.tier == QUICK}
    ratios = [now_s / then_s for now_s, then_s in both.values() if then_s >= 1]
    if len(ratios) < 20:
        return []
    slowness = statistics.median(ratios)
    return [group for group, (now_s, then_s) in both.items() if now_s / slowness > 2 * then_s + NOISE_S]


class Recorder:
    """Gathers the samples of all processes."""

    def __init__(self, config: pytest.Config, meter: Meter):
        self.config, self.meter = config, meter
        self.collected: Counter[Group] = Counter()
        self.recording = config.option.record_costs and not hasattr(config, "workerinput")

    @pytest.hookimpl(wrapper=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> Generator[None, object, object]:
        """Keep what is to be measured. The cases of a proof are shuffled, so that the first few are a fair sample."""
        result = yield
        self.collected = self.config.stash[COLLECTED]
        if self.config.option.record_costs == "changed":
            known = table.read(self.config.rootpath)
            changed = {group for group, cases in self.collected.items() if group not in known or known[group].cases != cases}
            keep(self.config, items, {item for item in items if group_of(item) in changed})
        if self.config.option.record_costs:
            _shuffle_proofs(items)
        return result

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: WorkerController) -> None:
        """Merge a worker's measurements."""
        output = getattr(node, "workeroutput", {})
        for group, cases in output.get("collected", ()):
            self.collected[Group(*group)] = cases
        for group, values in output.get("samples", ()):
            mine, theirs = self.meter.samples[Group(*group)], Sample(*values)
            self.meter.samples[Group(*group)] = Sample(
                mine.cases + theirs.cases,
                mine.setup_s + theirs.setup_s,
                mine.seconds + theirs.seconds,
                mine.failed or theirs.failed,
                mine.cheap + theirs.cheap,
            )

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        """A worker sends its samples; the controller writes the table."""
        if hasattr(self.config, "workeroutput"):
            self.config.workeroutput["collected"] = [(tuple(group), cases) for group, cases in self.collected.items()]
            self.config.workeroutput["samples"] = [(tuple(group), astuple(sample)) for group, sample in self.meter.samples.items()]
        elif self.recording:
            passed = session.exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED)
            whole = passed and _collects_everything(self.config)  # only then does an uncollected test count as deleted
            old = {group: cost for group, cost in table.read(self.config.rootpath).items() if group in self.collected or not whole}
            table.write(self.config.rootpath, old | self._measured())
            if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
                session.exitstatus = pytest.ExitCode.OK

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        """Print the sums beside their budgets, or the files that have become much more expensive."""
        costs = table.read(self.config.rootpath)
        if not self.recording:
            for group in outgrown(costs, self._measured()):
                terminalreporter.line(f"Over twice its recorded cost; make it cheaper or run `make costs ONLY={group.test}`.", yellow=True)
            return
        for group in [group for group, sample in self.meter.samples.items() if sample.failed]:
            terminalreporter.line(f"Not recorded, because it failed: {group.test}", red=True)
        if cheap := [case for sample in self.meter.samples.values() for case in sample.cheap]:
            terminalreporter.section(f"proofs under {table.CHEAP_S} s: remove the marker, or list single rows in {table.CHEAP_ROWS}")
            terminalreporter.line("\n".join(cheap))
        subject, subject_s = next(iter(table.subject_totals(costs).items()), ("none", 0.0))
        terminalreporter.section("CPU-seconds of the reference machine")
        terminalreporter.line(f"make test: {table.quick_total(costs):.0f} of {table.QUICK_BUDGET_S}")
        terminalreporter.line(f"largest subject ({subject}): {subject_s:.0f} of {table.SUBJECT_BUDGET_S}")

    def _measured(self) -> Table:
        return {
            group: Cost(self.collected[group], sample.total_s(self.collected[group]))
            for group, sample in self.meter.samples.items()
            if sample.cases and not sample.failed and self.collected[group]
        }


def _collects_everything(config: pytest.Config) -> bool:
    return config.args_source is pytest.Config.ArgsSource.TESTPATHS and not config.option.ignore and not config.option.ignore_glob


def _shuffle_proofs(items: list[pytest.Item]) -> None:
    places: dict[Group, list[int]] = {}
    for place, item in enumerate(items):
        places.setdefault(group_of(item), []).append(place)
    for group, own in places.items():
        if group.tier == PROOF:
            shuffled = sorted((items[place] for place in own), key=lambda item: hashlib.sha256(name_of(item.nodeid).encode()).digest())
            for place, item in zip(own, shuffled, strict=True):
                items[place] = item
