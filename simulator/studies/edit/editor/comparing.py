"""Opens a base, and compares each edit with it."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.scenarios.local_limits import check_loads
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.cells import Cell
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.editor.bodies import read_conditions, read_log, read_version
from simulator.studies.edit.editor.marks import describe_marks, name_wrong_words
from simulator.studies.edit.editor.session import Allowance, Body, Replies, Runs, Session
from simulator.studies.edit.opening import list_loads
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.result import describe_comparison
from simulator.systems.load_balancer.observation import Observation

_TOO_MANY_RUNS = N_("The table needs {count:,} runs, but your limit is {most:,}. Test fewer pools.")
_TOO_MANY_REQUESTS = N_("The table needs about {count:,} requests, but your limit is {most:,}. Use less load, or test fewer pools.")

_WARM_UP = {
    "files": {"nginx.conf": "upstream a { server a:1; server b:1; } server { location / { proxy_pass http://a; } }"},
    "conditions": {"seeds": 2, "fault_s": 1},
}


def open_base(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}, "log": {"name", "content": base64} or null, "conditions": an EditRequest}.

    The reply {"has_log"} says that the next `open` may leave out the log's content, even if this one fails or is cancelled.
    """
    session.baseline = session.base = session.comparison = None
    session.log = read_log(body, session.allowance.log_bytes, session.log)
    if session.log:
        yield {"has_log": True}
    baseline = Baseline(read_version(body), session.log, read_conditions(body), session.beat)
    check_cost(baseline, session.allowance)
    for pool in baseline.pools:
        yield None
        _ = pool.pilot  # here rather than all at once in the first edit, so that the work can be dropped
    session.baseline, session.base = baseline, Variant(baseline, baseline.version)
    yield {"product": baseline.setup.product}


def compare_edit(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}}. Replies with {"result"} after each stage, and within one as its rows fill in. Then marks and notes."""
    if session.baseline is None:
        raise Mistake("", N_("Open a configuration first."), status=409)
    session.drop_old_cells()
    comparison = session.comparison = Comparison(session.baseline, read_version(body), session.outcomes, session.base)
    yield from _report_stages(session, comparison)
    yield _report(comparison)
    yield describe_marks(comparison.edited)
    from simulator.studies.edit.editor.notes import list_notes  # the first table need not wait for the search's modules

    yield list_notes(session, comparison)


def warm_up(session: Session, _body: Body) -> Replies:
    """Load the code and the kernel that a first table needs, by computing a tiny one. It has no replies."""
    scratch = Session(session.beat)
    for kind in ("open", "edit"):
        for reply in scratch.answer(kind, _WARM_UP):
            if reply and "marks" in reply:  # the notes would follow
                return
            yield None


def check_cost(baseline: Baseline, allowance: Allowance) -> None:
    """An edit cannot change the traffic, so this holds for all of them."""
    runs, requests = sum(pool.runs for pool in baseline.pools), round(sum(pool.requests for pool in baseline.pools))
    if runs > allowance.runs:
        raise Mistake("upstream", Phrase(_TOO_MANY_RUNS, count=runs, most=allowance.runs), status=413)
    if requests > allowance.requests:
        raise Mistake("load", Phrase(_TOO_MANY_REQUESTS, count=requests, most=allowance.requests), status=413)
    check_loads(list_loads(baseline), baseline.inputs)


def _report_stages(session: Session, comparison: Comparison) -> Replies:
    """A result is sent only when there is something to wait for."""
    reported = "preview"
    runs: Runs = {}
    for cells in comparison.list_stages(has_preview=True):
        if comparison.stage != reported and (cells or comparison.stage == "lines"):
            reported = comparison.stage
            yield _report(comparison)
        yield None
        if comparison.stage in ("preview", "table"):
            runs = runs or _share_runs(comparison)
            yield from _fill_rows(session, comparison, cells, runs)
        else:
            yield from session.compute(cells)


def _share_runs(comparison: Comparison) -> Runs:
    """A preview and its cell get one list, so that their first seed is run once."""
    final = {(pair.pool, pair.test["key"]): pair.edited.key for pair in comparison.tests}
    runs: dict[str, list[Observation]] = {}
    for preview in comparison.previews:
        runs[final[preview.pool, preview.test["key"]]] = runs.setdefault(preview.edited.key, [])
    return runs


def _fill_rows(session: Session, comparison: Comparison, cells: Sequence[Cell], runs: Runs) -> Replies:
    """A result describes all rows, so the portions double: with many pools, one for each row would cost more than the runs."""
    done, portion = 0, len(cells[0].details["tests"]) if cells else 0
    while done < len(cells):
        if done:
            yield _report(comparison)
        yield from session.compute(cells[done : done + portion], runs)
        done = portion = done + portion


def _report(comparison: Comparison) -> Body:
    return {"result": name_wrong_words(describe_comparison(comparison), comparison.edited).document()}
