"""The report of `simulate` for the recording of a program, which is that of `distviz maelstrom test`."""

from collections.abc import Iterable

from simulator.maelstrom.recording import ProgramRecording
from simulator.programs.recorded_run import RecordedRun
from simulator.programs.replay import Replayed
from simulator.standalone.histories.program_verdicts import UNFINISHED
from simulator.terminal.maelstrom_report import results_document, write_test
from simulator.terminal.page import Page, Styled, Tone
from simulator.terminal.run_report import write_ending
from simulator.terminal.run_verdict import Finding
from simulator.terminal.simulation_text import Summary


def write_recorded(
    page: Page, recording: ProgramRecording, summary: Summary, history: list[dict[str, object]], commands: Iterable[tuple[str, str]]
) -> None:
    """The verdict, the counterexample, the figures and the `commands` to try next."""
    replayed = Replayed(RecordedRun(recording), summary, history, None)
    if summary.get("output") is None:
        verdict = Finding(Tone.WARNING, UNFINISHED)
        page.verdict(verdict.tone, verdict.sentence)
    else:
        verdict = write_test(page, replayed, results_document(replayed, None))
    page.section()
    page.prose(Styled(f"Replayed from a recording; the program did not run. Digest {summary['digest']}", "dim"))
    write_ending(page, verdict, commands)
