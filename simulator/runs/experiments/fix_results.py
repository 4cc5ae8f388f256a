"""The result of a search for a fix as a viewer may see it, and what can be made of a fix: runs, a scenario and a patch."""

from collections.abc import Mapping
from dataclasses import replace
from typing import TypedDict

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.reports.language import get_language, gettext
from simulator.runs import Mistake
from simulator.runs.access import Who, needs_create
from simulator.runs.experiments import stress
from simulator.runs.experiments.fix import get_plan, read_results
from simulator.runs.experiments.stress_results import Opened, open_watched
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment
from simulator.runs.privacy.redaction import redact, redacted_document
from simulator.runs.recordings.proxy_config import ProxyFile
from simulator.scenarios.content import MAX_TITLE
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.fix import study as steps
from simulator.studies.fix.exports.patch import write_patch
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.tasks import Results
from simulator.studies.fix.verdict.model import Fix, FixResult
from simulator.studies.stress.study import describe_stress

SUFFIX_LENGTH = 20
"""Room in a title for the words that mark a fix, in any language."""


class ShownFix(TypedDict):
    """What a viewer gets of a search besides the fields of every experiment."""

    fix: Mapping[str, JsonValue]  # a FixResult
    document: Mapping[str, object]  # its scenario


def describe_result(row: Experiment, who: Who) -> FixResult:
    """The result so far. It is made from the redacted scenario, because exports do not pass through JSON."""
    return steps.describe_fix(*_read(row, who))


def show_result(row: Experiment, who: Who) -> ShownFix:
    """The result so far, as JSON."""
    return ShownFix(fix=redact(describe_result(row, who).document(), row, who), document=redacted_document(row, who))


def show_suite(row: Experiment, who: Who) -> dict[str, JsonValue] | None:
    """The title of the corresponding stress test, and the faults that it has and could have. None if the setup has no stress test."""
    if stress.KIND not in row.plan:
        return None
    table = describe_stress(parse(redacted_document(row, who)), stress.get_plan(row), {}).document()
    return redact({name: table[name] for name in ("title", "tests", "unused_tests", "fault_s")}, row, who)


def open_cell(row: Experiment, who: Who, row_key: str, test_key: str) -> Opened:
    """Create a run of a fix or of a rejected candidate, beside the user's setup."""
    return open_watched(steps.watch_cell(*_read(row, who), row_key, test_key), row, who)


def build_scenario(row: Experiment, who: Who, key: str) -> dict[str, JsonValue]:
    """The scenario with the fix of this key."""
    return steps.apply_fix(*_read(row, who), key)


def build_copy(row: Experiment, who: Who, key: str) -> dict[str, JsonValue]:
    """The same with a title that tells it from the original in a list."""
    document, plan, results = _read(row, who)
    title = document.told(get_language())["title"][: MAX_TITLE - SUFFIX_LENGTH]
    return steps.apply_fix(document, plan, results, key) | {"title": gettext(N_("{title} (with a fix)")).format(title=title)}


def build_patch(row: Experiment, who: Who, key: str, file: ProxyFile) -> bytes:
    """A confirmed fix as a unified diff against `file`, which is not stored."""
    needs_create(who)
    return web_jobs.call(_write_patch, *_read(row, who), key, file)


def _read(row: Experiment, who: Who) -> tuple[ScenarioDocument, Plan, Results]:
    return parse(redacted_document(row, who)), get_plan(row), read_results(row)


def _write_patch(document: ScenarioDocument, plan: Plan, results: Results, key: str, file: ProxyFile) -> bytes:
    fix = _find_confirmed(steps.describe_fix(document, plan, results), key)
    if document.proxy is None:
        raise Mistake("file", N_("This scenario was not imported from a proxy configuration, so there is no file to patch."), status=409)
    if file.product() not in (None, document.proxy.product):
        raise Mistake("file", N_("This is the configuration of another proxy. Choose the file that you imported."))
    if file.upstream is None and document.proxy.upstream in file.upstreams():
        file = replace(file, upstream=document.proxy.upstream)
    return write_patch(document, fix, file.setup(), file.name)


def _find_confirmed(result: FixResult, key: str) -> Fix:
    if result.report is None:
        raise Mistake("key", N_("Only a confirmed fix has a patch, and this search has not finished."), status=409)
    for fix in result.list_choices():
        if fix.key == key:
            return fix
    raise Mistake("key", N_("The search has no fix with this key."), status=404)
