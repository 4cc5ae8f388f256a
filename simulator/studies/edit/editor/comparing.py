"""Opens a base, and compares each edit with it."""

from base64 import b64decode
from collections.abc import Iterator
from io import BytesIO
from typing import cast

from simulator.engine.words import N_
from simulator.importers.proxies.edits.versions import Version
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline, LogFile
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.editor.session import Body, Replies, Session
from simulator.studies.edit.request import read_request
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.result import describe_comparison


def open_base(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}, "log": {"name", "content": base64} or null, "conditions": an EditRequest}."""
    log = cast(dict[str, str] | None, body.get("log"))
    file = LogFile(log["name"], BytesIO(b64decode(log["content"]))) if log else None
    session.baseline = session.base = session.comparison = None
    baseline = Baseline(read_version(body), file, read_request(cast(Body, body.get("conditions", {}))))
    session.baseline, session.base = baseline, Variant(baseline, baseline.version)
    yield {"product": baseline.setup.product}


def compare_edit(session: Session, body: Body) -> Replies:
    """body: {"files": {path: text}}. Replies with {"result"} after each stage."""
    if session.baseline is None:
        raise Mistake("", N_("Open a configuration first."), status=409)
    session.drop_old_cells()
    comparison = session.comparison = Comparison(session.baseline, read_version(body), session.outcomes, session.base)
    yield from _report_stages(session, comparison)
    yield {"result": describe_comparison(comparison).document()}


def read_version(body: Body) -> Version:
    """The files of a request."""
    return Version(cast(dict[str, str], body["files"]))


def _report_stages(session: Session, comparison: Comparison) -> Iterator[dict[str, object] | None]:
    """A result is sent only when there is something to wait for."""
    reported = "preview"
    for cells in comparison.list_stages(has_preview=True):
        if comparison.stage != reported and (cells or comparison.stage == "lines"):
            reported = comparison.stage
            yield {"result": describe_comparison(comparison).document()}
        yield None
        yield from session.compute(cells)
