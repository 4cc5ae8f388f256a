"""What `simulate` reports besides the summary: warnings, the prediction, the measured error, directives and lines to change."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING

from simulator.scenarios.trace_calibration import calibration_report
from simulator.scenarios.warnings import setup_warnings
from simulator.standalone.inputs.simulation_inputs import LOAD_BALANCER, Inputs

if TYPE_CHECKING:  # only a load balancer's advice needs these, and they load NumPy and two systems
    from simulator.importers import logs, proxies
    from simulator.scenarios.recordings.prediction import Prediction
    from simulator.systems.load_balancer.config import Config

REFUSED_SHOWN = 3
UNUSED_LOG = (
    "The log was not replayed, because the scenario has its own traffic. To replay it, omit SCENARIO or add "
    """--set 'arrivals={{"law": "recorded", "recording": "{key}"}}' --set service.law=recorded."""
)
NOT_VALIDATED = "Not validated: the model of this product follows its documentation and was never measured against it."
ONE_GROUP = "--set changed only one group of servers, so there are now {total} in total. To set the size of the whole pool, use --servers."
FLAGS = {
    "servers_from": "--today N for the number of servers",
    "workers_from": "--workers N for the workers per server",
    "strategy_from": "--today-strategy NAME for the strategy",
}
FIGURES = ("p50_ms", "p99_ms", "mean_ms", "failed")


@dataclass(frozen=True)
class Advice:
    """The parts that do not apply are empty. `sections` are for the end of the text output."""

    warnings: list[str]
    calibration: str | None
    prediction: dict[str, object] | None
    validation: dict[str, object] | None
    proxy_config: dict[str, object] | None
    changes: dict[str, object] | None
    sections: list[str]
    setup: str | None = None
    hint: str | None = None
    traces: dict[str, object] | None = None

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
        return {name: part for name, part in parts.items() if part or (name == "warnings" and always_warnings)}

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


def advice_for(inputs: Inputs) -> Advice:
    """The advice for a run. A prediction describes the scenario, so an exported run with further actions has none."""
    document = inputs.document
    replayed = [inputs.recordings[key] for key in document.recordings() if key in inputs.recordings]
    warnings = [warning for log in replayed for warning in log_warnings(log)]
    if inputs.log and inputs.log.key not in document.recordings():
        warnings += [UNUSED_LOG.format(key=inputs.log.key), *log_warnings(inputs.log)]
    calibration = next((str(log.calibration.document(str)["sentence"]) for log in replayed if log.calibration), None)
    if document.system != LOAD_BALANCER:
        traces = calibration_report(document.document(), str) if document.calibration else None
        if traces:
            calibration = str(traces["sentence"])
            warnings += [calibration] * (not traces["trusted"])
        return Advice(warnings, calibration, None, None, None, None, [], traces=traces)
    if not (document.proxy or inputs.setup or inputs.preset or inputs.log or replayed):  # nothing for the importers to report
        return Advice(list(dict.fromkeys(map(str, setup_warnings(document)))), None, None, None, None, None, [])
    return _load_balancer_advice(inputs, replayed, warnings, calibration)


def _load_balancer_advice(inputs: Inputs, replayed: list[logs.Recording], warnings: list[str], calibration: str | None) -> Advice:
    from simulator.importers import proxies
    from simulator.importers.proxies.scenario import config_of
    from simulator.scenarios.recordings.prediction import predict
    from simulator.standalone.advice.warnings import change_warnings, scenario_warnings

    document = inputs.document
    prediction = predict(document, inputs.recordings, seed=inputs.seed) if replayed and not inputs.journal else None
    report, changes = proxies.report_of(document, str), proxies.lines_to_change(document, document.config, inputs.setup)
    sections = [_report_section(report)] if report else []
    if changes and (changes.edits or inputs.overridden):
        sections.append(f"Lines to change:\n{changes.text().rstrip()}")
    config = config_of(document.config)
    warnings += [ONE_GROUP.format(total=sum(group.count for group in config.servers))] * inputs.one_group
    warnings = list(dict.fromkeys(map(str, [*warnings, *scenario_warnings(document), *change_warnings(changes)])))
    if prediction:
        sections.append(_summary_section(prediction, config, len(warnings)))
    product = report["product"] if report else inputs.preset
    return Advice(
        warnings,
        calibration,
        prediction.document() if prediction else None,
        _validation(str(product).lower()) if product else None,
        dict(report) if report else None,
        dict(changes.document(str)) if changes else None,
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


def _summary_section(prediction: Prediction, config: Config, warnings: int) -> str:
    """The result once more, because a terminal shows the end of a long output."""
    active = sum(group.count for group in config.servers if not (group.backup or group.disabled))
    lines = [f"Summary (strategy {config.strategy.name}, active servers: {active}):", prediction.sentence, *prediction.notes]
    if prediction.logged:
        lines.append(f"The log has p50 {_number(prediction.logged['p50_ms'])} ms and p99 {_number(prediction.logged['p99_ms'])} ms.")
    return "\n".join(lines + [f"Warnings at the top of this output: {warnings}."] * bool(warnings))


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


def log_warnings(log: logs.Recording) -> Iterator[str]:
    """The reasons to distrust a replay of `log`."""
    if log.calibration and not (verdict := log.calibration.document(str))["trusted"]:
        yield str(verdict["sentence"])
    if log.refused_total:
        examples = " ".join(f"Line {line:,}: {reason}" for line, reason in log.refused[:REFUSED_SHOWN])
        yield f"Rows of the log that were rejected and not replayed: {log.refused_total:,} (accepted: {log.rows:,}). {examples}".strip()
    yield from map(str, log.warnings)


def _report_section(report: proxies.Report[str]) -> str:
    from simulator.importers.proxies import report_text

    upstream = f", {report['upstream']}" if report["upstream"] else ""
    return "\n".join([f"Directives ({report['product_name']}{upstream}), by line; a dash marks a default:", *report_text(report)])


def _validation(product: str) -> dict[str, object]:
    from simulator.scenarios.validation import measured_error

    measured = measured_error(product)
    return measured.document() if measured else {"key": product, "sentence": NOT_VALIDATED}


def _calibration_lines(calibration: dict[str, object]) -> Iterator[str]:
    yield f"calibration.verdict: {calibration['verdict']}"
    if calibration["changed"]:
        yield "calibration.note: The diagram has been changed. These figures describe it as it was imported."
    entries = calibration["entries"]
    for entry in entries if isinstance(entries, list) else ():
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
