"""Exports a stored run or comparison as a self-contained HTML file."""

from collections.abc import Iterable, Sequence

from django.utils.translation import gettext_noop as N_

from simulator.browser_engine import interactive_file
from simulator.browser_engine.runtime import bundle
from simulator.runs import Mistake
from simulator.runs.challenges.guarded import explanations
from simulator.runs.histories.verdicts import verdicts
from simulator.runs.jobs import web_jobs
from simulator.runs.models import UNFINISHED, Comparison, Run
from simulator.runs.runs import interactive, timelines
from simulator.runs.runs.bundle import bundle_of
from simulator.stage import html_file as plain
from simulator.stage.data import JsonObject
from simulator.stage.html_file import MAX_BLOCKS, Analyses
from simulator.stage.page_data import beat_times_ns
from simulator.web.sharing import display


def page(subject: Run | Comparison, original: str = "") -> str:
    """The HTML of the file. `original`: the URL of the run or comparison on a server that readers can reach, or "".

    Raises Mistake if a run is unfinished or far too long.
    """
    lanes = display.lanes_of(subject)
    if any(lane.state in UNFINISHED for lane in lanes):
        raise Mistake("run", N_("The file can be created after the run has finished."), status=409)
    blocks = [bundle_of(lane, MAX_BLOCKS // len(lanes)) for lane in lanes]
    beats_ns = beat_times_ns(lanes, subject if isinstance(subject, Comparison) else None)
    analyses = [_explanations(lane, beats_ns) for lane in lanes], [_verdicts(lane) for lane in lanes]  # each in a job, which may fail
    return web_jobs.call(assemble, subject, lanes, original, [block.block for block in blocks], analyses)


def interactive_page(run: Run) -> str:
    """The file with the engine. Raises Mistake if the run cannot have one, or if no command has prepared the engine yet."""
    interactive.check(run)
    engine = bundle.cached_engine_files()
    if engine is None:
        sentence = N_(
            "This server does not have the engine for browsers yet. To fetch it, run this command once on the server: "
            "distviz simulate raft --interactive -o raft.html"
        )
        raise interactive_file.refusal(sentence)
    timelines.complete(run)
    analyses = [_explanations(run, beat_times_ns([run]))], [_verdicts(run)]
    return web_jobs.call(interactive_file.assemble, interactive.run_data(run), bundle_of(run, MAX_BLOCKS).block, analyses, engine)


def assemble(subject: Run | Comparison, lanes: Sequence[Run], original: str, blocks: Sequence[bytes], analyses: Analyses) -> str:
    """The file, as an anonymous viewer may see it."""
    return plain.assemble(lambda: display.data(subject, lanes) | {"original": original or None}, blocks, analyses)


def _explanations(lane: Run, beats_ns: Iterable[int]) -> list[JsonObject]:
    try:
        return explanations(lane, beats_ns)
    except Mistake:  # a traffic run, a very long run or one of an older engine: the stage then offers no "Why?"
        return []


def _verdicts(lane: Run) -> JsonObject | None:
    try:
        return verdicts(lane)
    except Mistake:  # no checker applies
        return None
