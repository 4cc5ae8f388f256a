"""Replays and checks the recording of a program. It comes from a sandbox in which the program could do anything, so it is untrusted."""

from typing import cast

from simulator.browser_engine.calls import Call
from simulator.browser_engine.computation import LinkedRun
from simulator.browser_engine.links import link_to
from simulator.browser_engine.stage_page import HOLDER
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.inputs.errors import InputError
from simulator.inputs.program_flags import deterministic_config
from simulator.inputs.recorded_run import RecordedRun
from simulator.maelstrom.config import Config
from simulator.maelstrom.entries import DAMAGED, RecordingError
from simulator.maelstrom.phases import longest_ns, next_step_ns
from simulator.maelstrom.recording import ProgramRecording
from simulator.reports.program import deciding_check
from simulator.scenarios import play
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage.data import JsonObject

MAX_DATA = 22_000_000
"""Characters of base64, for the 16 MB that may leave the sandbox."""
MAX_OPERATIONS, MAX_DURATION_S = 10_000, 300


def check_flags(call: Call) -> None:
    """Raise Mistake unless the body's `flags` describe a test that a browser can run."""
    _config(call)


def replay(call: Call) -> JsonObject:
    """The id, report and first violation of the run in the body's `data`, which must be the test with its `flags` and `seed`."""
    recorded = _recorded(call)
    call.laboratory.recordings = {recorded.recording.key: recorded.recording}  # a page shows one at a time
    run = call.laboratory.finished(link_to(recorded.document).encoded())
    if run.data.state != "done":
        raise Mistake("data", Phrase(N_("The recording could not be checked. {reason}"), reason=HOLDER.run(run.data)["error"]))
    return {"run": run.data.id, "report": HOLDER.report([run.data]), "violation": _violation(run)}


def export(call: Call) -> JsonObject:
    """For the same body, the run.json that `distviz maelstrom test` saves."""
    recorded = _recorded(call)
    return recorded.exported(play.simulate(recorded.document, inputs={recorded.recording.key: recorded.recording}))


def _config(call: Call) -> Config:
    try:
        config = deterministic_config(str(call.body.get("flags")))
    except InputError as error:
        raise Mistake("flags", Phrase(N_("The flags are not valid: {reason}"), reason=str(error))) from None
    if config.rate_per_s * config.time_limit_s > MAX_OPERATIONS or config.time_limit_s + config.recovery_s > MAX_DURATION_S:
        sentence = N_("In the browser, a test may have {most:,} operations and last {seconds} s. Lower --rate or --time-limit.")
        raise Mistake("flags", Phrase(sentence, most=MAX_OPERATIONS, seconds=MAX_DURATION_S), status=413)
    return config


def _recorded(call: Call) -> RecordedRun:
    config = _config(call)
    if len(str(call.body.get("data"))) > MAX_DATA:
        raise Mistake("data", N_("The program's recording is larger than a test may be."), status=413)
    try:
        recording = ProgramRecording.from_document(call.body)
    except RecordingError as error:
        raise Mistake("data", error.template) from None
    header = recording.header
    is_requested = (header.config, header.seed, header.actions) == (config, call.body.get("seed"), [])
    if not is_requested or header.duration_ns > next_step_ns(longest_ns(config) + S):
        raise Mistake("data", DAMAGED)
    return RecordedRun(recording)


def _violation(run: LinkedRun) -> JsonObject | None:
    """A checker reports at the end of the test, so the time is that of the operation which decided."""
    summary = run.data.summary or {}
    check, breaches = deciding_check(summary), summary["breaches"]
    if not (check and breaches):
        return None
    decisive = check.get("decisive")
    operations = (check["conflict"] or []) if decisive is None else [decisive]
    ends_ns = [cast(int | None, run.history[number]["completed_ns"]) for number in operations if run.history]
    at_ns = max(filter(None, ends_ns), default=breaches[0]["at_ns"])
    return {"at_ns": at_ns, "event": breaches[0]["event"], "has_counterexample": bool(operations)}
