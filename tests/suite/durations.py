"""A pytest plugin that records how long the proofs of each file take on the reference machine: `make durations`."""

import json
from collections import Counter
from collections.abc import Generator
from pathlib import Path

import pytest

FILE = "tests/durations.json"


def read_durations(root: Path) -> dict[str, float]:
    """The recorded seconds, by file."""
    return json.loads((root / FILE).read_bytes())


class Recorder:
    """Each worker measures the machine's speed between its tests. The process that gets all reports adds them up."""

    def __init__(self) -> None:
        from tests.bench._meter import Yardstick  # only a recording needs SimPy

        self._yardstick = Yardstick()
        self._measured_s = 0.0
        self._scaled_s: Counter[str] = Counter()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        report.speed = self._yardstick.speed()
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._measured_s += report.duration
        self._scaled_s[report.nodeid.partition("::")[0]] += report.duration * getattr(report, "speed", 1)  # a crash has none

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        seconds = {file: round(total, 1) for file, total in self._scaled_s.items()}
        if config.args_source == pytest.Config.ArgsSource.ARGS:  # only some paths ran
            seconds = read_durations(config.rootpath) | seconds
        (config.rootpath / FILE).write_text(json.dumps(seconds, indent=1, sort_keys=True) + "\n", encoding="utf-8")
        measured, scaled = self._measured_s / 60, self._scaled_s.total() / 60
        terminalreporter.line(f"The durations add up to {measured:.1f} min, or {scaled:.1f} min on the reference machine.")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Recorder())
