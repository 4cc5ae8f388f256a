"""`FixSearch`, the result of `fix`."""

import os
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from pydantic import JsonValue

from simulator.inputs.simulation_inputs import Inputs
from simulator.python_api import display
from simulator.python_api.arguments import require_choice, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.readers import ProxyConfig
from simulator.python_api.scenarios import Scenario
from simulator.python_api.stress_results import tabulate_numbers, tabulate_texts
from simulator.python_api.tables import Table
from simulator.reports.model import Report
from simulator.scenarios.document import parse
from simulator.studies.fix.exports import page as exports
from simulator.studies.fix.exports.patch import PatchFile, write_patch, write_scenario_patch
from simulator.studies.fix.verdict.model import Change, Fix, FixResult
from simulator.studies.stress.exports.files import ROUTE_COLUMNS, list_routes

STOPPED = "The search was stopped, so no fix is confirmed."
FRAME_PX, FIX_PX = 480, 420
"""The height of the page in a notebook: down to the table, and for each fix."""


class FixSearch(StrictOutcome):
    """A search for a fix that has finished or was stopped. In Jupyter it displays the page that `html` returns.

    `fixes` has at most two, with the keys "settings" and "servers". They make nothing worse. `alternative` is None, or a change with the
    key "alternative" that helps more but does harm. Where a method takes a `key`, the default is the recommended fix.
    `passed` is whether the scenario's own setup passes every test, and None without a verdict. `summary` is a server's results.json.
    `url` is the search's page if a server computed it.
    """

    report: Report | None  # type: ignore[assignment]  # a search that was stopped has none

    def __init__(self, scenario: Scenario, result: FixResult, documents: Mapping[str, Mapping[str, JsonValue]], url: str | None) -> None:
        self.scenario, self.result, self.url = scenario, result, url
        self.fixes, self.report, self.passed = self.result.fixes, self.result.report, self.result.passed
        self.alternative = self.result.alternative
        self.summary = self.result.document()
        self._documents = documents  # the scenario of each fix, by its key
        self._patches: dict[tuple[str, ProxyConfig | None], PatchFile] = {}  # for many pools, one takes seconds

    @property
    def verdict(self) -> str:
        """The headline."""
        return str(self.result.headline)

    @property
    def is_confirmed(self) -> bool:
        """Whether the search ran to its end. After Ctrl-C, `fixes` has the best so far, for which there is no patch."""
        return self.report is not None

    @property
    def ok(self) -> bool:
        """Whether the setup or a confirmed fix passes every test."""
        return self.is_confirmed and self.result.is_solved is True

    @property
    def warnings(self) -> list[str]:
        """Reasons to distrust the results. Each fix also has its own."""
        return [str(warning) for warning in self.report.warnings] if self.report else [STOPPED]

    @property
    def routes(self) -> Table:
        """One row for each route and method of each cell. It is empty if all requests have the same route and method."""
        return Table.from_rows(list_routes(self.result.tests, self.result.rows), ROUTE_COLUMNS)

    def table(self) -> Table:
        """The fraction of requests that failed or were late: a row for the setup and each fix, and a column for each test."""
        return tabulate_numbers(self.result.tests, self.result.rows, self.result.measure.key)

    def choose(self, key: str | None = None) -> Fix:
        """One of `fixes` or the `alternative`, with its `changes`, `warnings`, `costs`, `assumptions` and `config`."""
        by_key = {fix.key: fix for fix in self.result.list_choices()}
        if not (self.fixes if key is None else by_key):
            raise DistvizError(f"There is no fix to apply. {self.verdict}", "key")
        if key is not None:
            require_choice("key", key, list(by_key))
        return by_key[key or self.result.best or self.fixes[0].key]

    def apply(self, key: str | None = None) -> Scenario:
        """The scenario with a fix, for `simulate`, `compare` or `stress`."""
        fix = self.choose(key)
        if fix.key not in self._documents:
            raise DistvizError("The search was stopped on the server, which has the scenario of its best fix so far.", "key")
        document = parse(dict(self._documents[fix.key]))
        return Scenario(replace(self.scenario.inputs, document=document, overridden=True), self.scenario.changes)

    def patch(self, key: str | None = None, proxy_config: ProxyConfig | None = None) -> bytes:
        """A fix as a unified diff against the proxy's configuration, or else the scenario's file. That file is not changed.

        proxy_config: the file that the scenario was made from, if it was not loaded with it.
        """
        return self._make_patch(key, proxy_config).content

    def list_omissions(self, key: str | None = None, proxy_config: ProxyConfig | None = None) -> list[str]:
        """A sentence for each pool that `patch` has to leave out, with the cause."""
        return list(self._make_patch(key, proxy_config).omissions)

    def _make_patch(self, key: str | None, proxy_config: ProxyConfig | None) -> PatchFile:
        require_type("proxy_config", proxy_config, ProxyConfig | None, "the result of read_proxy_config()")
        if not self.is_confirmed:
            raise DistvizError(f"{STOPPED} There is no patch.")
        fix = self.choose(key)
        if (fix.key, proxy_config) not in self._patches:
            self._patches[fix.key, proxy_config] = self._write_patch(fix, proxy_config)
        return self._patches[fix.key, proxy_config]

    def _write_patch(self, fix: Fix, proxy_config: ProxyConfig | None) -> PatchFile:
        inputs = self.scenario.inputs
        if proxy_config:
            inputs = replace(inputs, setup=proxy_config.setup, setup_file=proxy_config.path)
        file = locate_patched(inputs)
        with user_errors():
            if inputs.setup:
                return write_patch(self.scenario.document, fix, inputs.setup, file.name if file else "stdin")
            if file:
                return PatchFile(write_scenario_patch(file.read_bytes(), fix, file.name))
        raise DistvizError("A patch needs a file: pass proxy_config=read_proxy_config(path), or use .apply().save(path).", "proxy_config")

    def html(self) -> str:
        """The verdict, the table and the fixes as one HTML page that works offline."""
        return exports.as_html(self.result)

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `summary` to a .json file, or the page to an .html file."""
        writers = {".json": lambda: display.json_file(self.summary), ".html": self.html}
        display.save_as(path, writers, "The name must end in .json (the results) or .html (the report).")

    def __repr__(self) -> str:
        result = self.result
        parts: list[str | Table] = [result.caveat, *result.log_lines, self.report.conditions if self.report else ""]
        if result.tests:
            parts.append(f"{result.measure.heading} ({result.slo.text}):" if result.slo else result.measure.heading)
            parts.append(tabulate_texts(result.tests, result.rows, result.measure.key))
        parts += [line for fix in result.list_choices() for line in _list_lines(fix)]
        parts += [f"Withheld: {sentence}" for sentence in result.withheld]
        parts += [f"Rejected: {rejected.text}" for rejected in result.rejected]
        parts += [f"Warning: {warning}" for warning in self.warnings]
        return display.as_text(self.verdict, filter(None, parts))

    def _repr_html_(self) -> str:
        return display.as_frame(self.verdict, self.html(), FRAME_PX + FIX_PX * len(self.result.list_choices()))


def locate_patched(inputs: Inputs) -> Path | None:
    """The file that a patch is for. It is the target of a symbolic link, because `patch` refuses to change a link."""
    name = inputs.setup_file if inputs.setup else inputs.scenario_file
    if name is None or name == "-":
        return None
    if Path(name).is_dir():  # the patch names the files from there, as it would from a main file in it
        return Path(name, "main")
    return Path(name).resolve() if Path(name).is_symlink() else Path(name)


def format_change(change: Change) -> str:
    """A change with its reason."""
    return f"{change.title.removesuffix('.')}. {change.reason}".rstrip()


def _list_lines(fix: Fix) -> Iterator[str]:
    yield f"{fix.title}:"
    yield from (f"- {format_change(change)}" for change in fix.changes)
    yield from (f"    {exports.format_line(line)}" for line in fix.lines)
    yield fix.remaining
    for label, sentences in (("Warning", fix.warnings), ("Cost", fix.costs), ("Assumption", fix.assumptions)):
        yield from (f"{label}: {sentence}" for sentence in sentences)
