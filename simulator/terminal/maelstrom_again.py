"""`distviz maelstrom again`: fits a saved test to the program that is to repeat it."""

from dataclasses import replace

from simulator.inputs.program_flags import DETERMINISTIC_JITTER_MS
from simulator.inputs.recorded_run import RecordedRun
from simulator.programs.command import Command
from simulator.programs.runner import Trial, same_faults

SHOWN_DIGITS = 12


def repeated(saved: RecordedRun, command: Command) -> tuple[Trial, str]:
    """The test to run, and a note if its module is not the saved one."""
    trial, before, now = same_faults(saved, command), saved.recording.header.module or "", command.module
    if before == now:
        return trial, ""
    if before and now:
        hashes = f"SHA-256 {now[:SHOWN_DIGITS]}, was {before[:SHOWN_DIGITS]}"
        return trial, f"The module differs from that of the saved test ({hashes}). The seed and faults stay, but the run may differ."
    if before:
        config = trial.config.model_copy(update={"deterministic": False})
        return replace(trial, config=config), "The saved test ran a WebAssembly module. This program is not one, so it runs in real time."
    network = trial.config.network.model_copy(update={"jitter_ms": trial.config.network.jitter_ms or DETERMINISTIC_JITTER_MS})
    config = trial.config.model_copy(update={"deterministic": True, "network": network})
    return replace(trial, config=config), "The saved test did not run a WebAssembly module, so the timing will differ."
