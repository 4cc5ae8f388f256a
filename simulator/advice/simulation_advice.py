"""What accompanies a run's summary everywhere: warnings, the prediction, the measured error, directives and lines to change."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from simulator.advice.imported import report_warnings
from simulator.advice.warnings import (
    as_phrase,
    change_warnings,
    execution_warnings,
    log_warnings,
    scenario_warnings,
)
from simulator.engine.words import N_
from simulator.inputs.simulation_inputs import LOAD_BALANCER, Inputs
from simulator.rendering.told import ADVICE
from simulator.reports.language import LANGUAGES, gettext, override
from simulator.reports.model import as_json
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.trace_calibration import CalibrationJson, calibration_report
from simulator.scenarios.warnings import setup_warnings

if TYPE_CHECKING:  # only a load balancer's advice needs these, and they load NumPy and two systems
    from simulator.importers import logs, proxies
    from simulator.scenarios.play import Playing
    from simulator.systems.load_balancer.config import Config

UNUSED_LOG = N_("The log was not replayed, because the scenario has its own traffic. To replay it, omit SCENARIO or add {options}.")
REPLAY_OPTIONS = """--set 'arrivals={{"law": "recorded", "recording": "{key}"}}' --set service.law=recorded"""
NOT_VALIDATED = "Not validated: the model of this product follows its documentation and was never measured against it."
ONE_GROUP = N_(
    "--set changed only one group of servers, so there are now {total} in total. To set the size of the whole pool, use --servers."
)
FLAGS = {
    "servers_from": "--today N for the number of servers",
    "workers_from": "--workers N for the workers per server",
    "strategy_from": "--today-strategy NAME for the strategy",
}
FIGURES = ("p50_ms", "p99_ms", "mean_ms", "failed")


@dataclass(frozen=True)
class Advice:
    """The parts that do not apply are empty, and sentences are Phrases. `sections` are for the end of the text output.

    `of_sources` are those `warnings` that concern a replayed log or an imported diagram.
    """

    warnings: list[Phrase]
    calibration: str | None
    prediction: dict[str, object] | None
    validation: dict[str, object] | None
    proxy_config: dict[str, object] | None
    changes: dict[str, object] | None
    sections: list[str]
    setup: str | None = None
    hint: str | None = None
    traces: CalibrationJson[Phrase] | None = None
    of_sources: list[Phrase] = field(default_factory=list)

    def document(self, always_warnings: bool) -> dict[str, object]:
        """The keys that --json adds to the summary."""
        parts = {
            "warnings": self.warnings,
            "prediction": self.prediction,
            "validation": self.validation,
            "proxy_config": self.proxy_config,
            "changes": self.changes,
            "calibration": self.traces,
        }
        return {name: as_json(part, str) for name, part in parts.items() if part or (name == "warnings" and always_warnings)}

    def stored(self) -> dict[str, object]:
        """{ADVICE: {language: {"warnings", "changes", "prediction"}}} for a stage's summary, without the parts that do not apply.

        Runs of different owners share a summary but not their sources, so stage/run_json.py adds `of_sources` when it shows one.
        """
        warnings = [warning for warning in self.warnings if warning not in self.of_sources]
        parts = {name: part for name, part in (("warnings", warnings), ("changes", self.changes), ("prediction", self.prediction)) if part}
        by_language = {}
        for language in LANGUAGES if parts else ():
            with override(language):
                by_language[language] = as_json(parts, gettext)
        return {ADVICE: by_language} if by_language else {}

    def beside_verdicts(self) -> Iterator[str]:
        """`key: value` lines."""
        if self.setup:
            yield f"setup: {self.setup}"
        yield from (f"warning: {warning}" for warning in self.warnings if warning != self.calibration)
        if self.hint:
            yield f"hint: {self.hint}"
        if self.calibration:
            yield f"calibration: {self.calibration}"
        if self.traces:
            yield from _calibration_lines(self.traces)
        if self.prediction:
            yield from _prediction_lines(self.prediction)
        if self.validation:
            yield f"validation: {self.validation['sentence']}"


def advice_for(inputs: Inputs, playing: Playing | None = None) -> Advice:
    """The advice for `inputs` and their execution. A prediction describes the scenario, so further actions leave only a refusal."""
    document = inputs.document
    replayed = [inputs.recordings[key] for key in document.recordings() if key in inputs.recordings]
    if document.system == LOAD_BALANCER and (document.proxy or inputs.setup or inputs.preset or inputs.log or replayed):
        advice = _load_balancer_advice(inputs, replayed)
    else:  # nothing for the importers to report
        advice = Advice(setup_warnings(document), None, None, None, None, None, [])
    of_sources = [warning for log in replayed for warning in log_warnings(log)]
    unused = []
    if inputs.log and inputs.log.key not in document.recordings():
        unused = [Phrase(UNUSED_LOG, options=REPLAY_OPTIONS.format(key=inputs.log.key)), *log_warnings(inputs.log)]
    calibration = next((str(log.calibration.document(str)["sentence"]) for log in replayed if log.calibration), None)
    if advice.prediction and advice.prediction["withheld"]:  # the missed baseline overrules a calibration that matches
        matches = [str(log.calibration.sentence) for log in replayed if log.calibration and log.calibration.usable]
        calibration = None if calibration in matches else calibration
        of_sources = [warning for warning in of_sources if warning not in matches]
    traces = calibration_report(document.document(), as_phrase) if document.calibration else None
    if traces:
        calibration = str(traces["sentence"])
        of_sources += [] if traces["trusted"] else [traces["sentence"]]
    of_sources += report_warnings(document.import_report)
    warnings = list(dict.fromkeys([*of_sources, *unused, *advice.warnings, *(execution_warnings(playing) if playing else ())]))
    return replace(advice, warnings=warnings, calibration=calibration, traces=traces, of_sources=of_sources)


def _load_balancer_advice(inputs: Inputs, replayed: list[logs.Recording]) -> Advice:
    from simulator.importers import proxies
    from simulator.importers.proxies.scenario import config_of
    from simulator.scenarios.recordings.prediction import check_baseline, predict

    document = inputs.document
    prediction = check_baseline(document, inputs.recordings) if inputs.journal else predict(document, inputs.recordings, seed=inputs.seed)
    report, changes = proxies.report_of(document, str), proxies.lines_to_change(document, document.config, inputs.setup)
    sections = [*filter(None, map(_log_section, replayed)), *([_report_section(report)] if report else [])]
    if changes and (changes.edits or inputs.overridden):
        sections.append(f"Lines to change:\n{changes.text().rstrip()}")
    config = config_of(document.config)
    one_group = [Phrase(ONE_GROUP, total=sum(group.count for group in config.servers))] if inputs.one_group else []
    product = report["product"] if report else inputs.preset
    return Advice(
        [*one_group, *scenario_warnings(document), *change_warnings(changes)],
        None,
        prediction.document(as_phrase) if prediction else None,
        _validation(str(product).lower()) if product else None,
        dict(report) if report else None,
        dict(changes.document(as_phrase)) if changes else None,
        sections,
        _setup(config) if product or prediction else None,
        _hint(replayed) if prediction else None,
    )


def _hint(replayed: list[logs.Recording]) -> str | None:
    """The options for those parts of today's setup that the fit had to guess or infer."""
    open_parts = [
        flag
        for name, flag in FLAGS.items()
        for log in replayed
        if log.fitted
        if getattr(log.fitted, name) == "guessed" or (name == "workers_from" and log.fitted.workers_from == "log")
    ]
    return f"To describe the setup that wrote the log, add {'; '.join(dict.fromkeys(open_parts))}." if open_parts else None


def _setup(config: Config) -> str:
    """The strategy and the servers that were simulated, with the path by which --set changes each group."""
    groups = "; ".join(
        f"servers.{index}: count {group.count}, slots {group.slots}, speed {group.speed:.3g}"
        + f", weight {group.weight or 1:g}" * (group.weight not in (None, 1))
        + ", backup" * group.backup
        + ", disabled" * group.disabled
        for index, group in enumerate(config.servers)
    )
    return f"strategy {config.strategy.name}; servers in total: {sum(group.count for group in config.servers)} ({groups})"


def _log_section(log: logs.Recording) -> str:
    from simulator.importers.report.rows import rows_of

    fields: dict[tuple[str, str], list[str]] = {}  # columns with the same note share a line
    for row in rows_of(log.reading.import_report if log.reading else (), str):
        fields.setdefault((row["status"] + " !" * row["important"], row["note"]), []).append(row["field"])
    lines = [f"  {status:<14}  {', '.join(names)}  # {note}" for (status, note), names in fields.items()]
    legend = " (! could change the result)" * any(status.endswith("!") for status, _note in fields)
    return "\n".join([f"Import report of the log{legend}:", *lines]) if lines else ""


def _report_section(report: proxies.Report[str]) -> str:
    from simulator.importers.proxies import report_text

    upstream = f", {report['upstream']}" if report["upstream"] else ""
    return "\n".join([f"Directives ({report['product_name']}{upstream}), important first; a dash marks a default:", *report_text(report)])


def _validation(product: str) -> dict[str, object]:
    from simulator.scenarios.validation import measured_error

    measured = measured_error(product)
    return measured.document() if measured else {"key": product, "sentence": NOT_VALIDATED}


def _calibration_lines(calibration: CalibrationJson[Phrase]) -> Iterator[str]:
    yield f"calibration.verdict: {calibration['verdict']}"
    if calibration["changed"]:
        yield "calibration.note: The diagram has been changed. These figures describe it as it was imported."
    for entry in calibration["entries"]:
        figures = (_compared(figure, entry["measured"][f"{figure}_ms"], entry["simulated"][f"{figure}_ms"]) for figure in ("p50", "p99"))
        name = "".join(filter(str.isprintable, entry["name"]))
        yield f"calibration.endpoint: {name} (traces: {entry['requests']}): {'; '.join(figures)}"


def _compared(figure: str, measured: float | None, simulated: float | None) -> str:
    if measured is None:
        return f"{figure} not measurable"
    return f"{figure} measured {_number(measured)} ms, " + ("not simulated" if simulated is None else f"simulated {_number(simulated)} ms")


def _prediction_lines(prediction: dict[str, object]) -> Iterator[str]:
    yield f"prediction: {prediction['sentence']}"
    for name in FIGURES:
        figure = prediction.get(name)
        if isinstance(figure, dict) and figure["value"] is not None:
            yield f"prediction.{name}: {_number(figure['value'])} (interval {_number(figure['low'])} to {_number(figure['high'])})"
    if isinstance(logged := prediction["logged"], dict):
        yield from (f"prediction.logged.{name}: {_number(value)}" for name, value in logged.items())
    yield f"prediction.trusted: {prediction['trusted']}"
    notes = prediction["notes"]
    yield from (f"prediction.note: {note}" for note in (notes if isinstance(notes, list) else ()))


def _number(value: float) -> str:
    """Three significant digits, and never an exponent for large values."""
    return f"{value:.0f}" if abs(value) >= 100 else f"{value:.3g}"
