"""Engine upgrades: results of older engines are preserved, and no result mixes the output of two engine versions."""

import itertools
import json

import pytest

from simulator.engine import ENGINE_VERSION
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.experiments.creation import create_experiment, run_cell
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.models import Run, Segment
from simulator.runs.runs import worker as run_worker
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.exports import import_document
from simulator.runs.runs.presentation import run_json, segment_payload
from simulator.runs.scheduling import leased_work
from tests.runs.conftest import BUG, CRASH, DOCUMENT, PROTOCOL
from tests.runs.files import export_document
from tests.runs.playing import Playing
from tests.runs.study_steps import step_experiment, step_hunt
from tests.runs.test_making import stored

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
S = 1_000_000_000
OLD = "1"
GRID = {"axes": [{"path": "servers.0.count", "values": [4, 5]}], "seeds": 2}


@pytest.fixture
def quick(monkeypatch):
    """Replace the simulation with a stub that computes nothing."""
    monkeypatch.setattr(run_worker.play, "prepare", lambda document, seed, journal, inputs: Playing(document, seed, journal))


def executed(run: Run) -> Run:
    run_worker.execute(run.pk, "task")
    run.refresh_from_db()
    return run


def aged(run: Run) -> Run:
    """`run` as if an older engine had computed it."""
    Run.objects.filter(pk=run.pk).update(engine_version=OLD)
    run.refresh_from_db()
    return run


def payloads(run: Run) -> list[bytes]:
    return [segment_payload(run, number) for number in range(run.segment_count)]


def test_run_has_engine_version(run, who):
    assert run.engine_version == run_json(run, who)["engine_version"] == ENGINE_VERSION
    assert run_json(run, who)["older"] is None


@pytest.mark.proof
def test_branch_of_old_engine_run_is_recomputed_and_flagged(quick, run, who):
    parent = aged(executed(run))
    Segment.objects.filter(run=parent).update(payload=b"of an older engine")
    branch = executed(guarded.branch(parent, 4 * S, CRASH, who))
    again = executed(guarded.branch(branch, 6 * S, CRASH, who))
    assert payloads(branch) == payloads(executed(create_run(DOCUMENT, who, journal=branch.journal)))
    assert payloads(parent) == [b"of an older engine"] * 100
    assert run_json(branch, who)["older"] == {"engine_version": OLD, "digest": None, "same": None, "measures": []}
    assert again.first_segment == 60 and run_json(again, who)["older"] is None


@pytest.mark.proof
def test_unfinished_old_engine_run_is_fully_recomputed(quick, run, who):
    begun = stored(run, 60)
    sharing = stored(guarded.branch(begun, 4 * S, CRASH, who), 70, 40)
    further = stored(guarded.branch(sharing, 5 * S, CRASH, who), 80, 50)
    past = payloads(further)
    Run.objects.update(engine_version=OLD, state="done")
    Run.objects.filter(pk=run.pk).update(state="queued")
    whole = executed(create_run(DOCUMENT, who))
    assert payloads(executed(run)) == payloads(whole) and (run.state, run.engine_version) == ("done", ENGINE_VERSION)
    further.refresh_from_db()
    assert payloads(further) == past, "Branches keep the past that they shared"


def test_unfinished_old_engine_branch_reports_original_version(quick, run, who):
    branch = guarded.branch(stored(run, 60), 4 * S, CRASH, who)
    Run.objects.update(engine_version=OLD)
    executed(branch)
    assert branch.first_segment == 0 and len(payloads(branch)) == 100
    assert run_json(branch, who)["older"]["engine_version"] == OLD


@pytest.fixture
def exported(who):
    """A short protocol run and its document as an older engine would export it: the same trace, with that engine's digest."""
    run = aged(executed(create_run({**PROTOCOL, "duration_s": 0.2}, who)))
    playing = run_worker.prepare(run)
    playing.rush()
    Run.objects.filter(pk=run.pk).update(digest=playing.digest_of(OLD, run.document["config"]))
    run.refresh_from_db()
    return run, json.loads(json.dumps(export_document(run)))


@pytest.mark.proof
def test_old_engine_document_is_recomputed_and_compared(exported, who):
    document = exported[1]
    assert document["engine_version"] == OLD
    document["summary"]["operations"]["ok"] += 3
    again = executed(import_document(document, who))
    older = run_json(again, who)["older"]
    assert again.digest != document["digest"] == older["digest"] and older["same"] is True
    answered = next(row for row in older["measures"] if row["key"] == "operations.ok")
    assert (answered["before"], answered["after"]) == (again.summary["operations"]["ok"] + 3, again.summary["operations"]["ok"])
    changed = executed(import_document(document | {"digest": "0" * 64}, who))
    assert run_json(changed, who)["older"]["same"] is False
    assert run_json(executed(import_document(document | {"digest": None}, who)), who)["older"]["same"] is None


@pytest.mark.proof
def test_stored_old_engine_run_can_be_recomputed(exported, who):
    run, _document = exported
    again = executed(guarded.compute_anew(run, who))
    assert run_json(run, who)["outdated"] and not run_json(again, who)["outdated"]
    assert (again.older["digest"], again.older["same"]) == (run.digest, True)
    assert guarded.compute_anew(again, who).older is None


@pytest.mark.proof
@pytest.mark.parametrize(
    "summary",
    [
        {"latency_ms": 5},
        {"operations": {"ok": "<b>many</b>"}, "metrics": [7, {"key": 1}, {"key": "x", "title": {}, "unit": ""}]},
        {"breaches": None},
        None,
    ],
)
def test_malformed_summary_is_ignored(exported, who, summary):
    again = executed(import_document(exported[1] | {"summary": summary}, who))
    assert [row["before"] for row in run_json(again, who)["older"]["measures"] if row["before"] is not None] == []


@pytest.mark.quick_rows("change1-engine_version", "change3-digest")
@pytest.mark.parametrize(
    ("change", "field"),
    [
        ({"engine_version": str(int(ENGINE_VERSION) + 1)}, "engine_version"),
        ({"engine_version": None}, "engine_version"),
        ({"engine_version": "٣"}, "engine_version"),
        ({"digest": "abc"}, "digest"),
        ({"summary": []}, "summary"),
    ],
)
def test_invalid_engine_version_digest_or_summary_is_rejected(exported, who, change, field):
    with pytest.raises(Mistake) as wrong:
        import_document(exported[1] | change, who)
    assert wrong.value.field == field


def test_why_query_requires_unchanged_trace(exported):
    run, _document = exported
    assert guarded.why(run, 0)["slice"]
    other = Run.objects.get(pk=run.pk)
    other.summary, other.digest = None, "0" * 64
    with pytest.raises(Mistake) as wrong:
        guarded.why(other, 0)
    assert wrong.value.status == 409


def worked(queue: list, step) -> None:
    while queue:
        step(*queue.pop(0))


@pytest.mark.proof
def test_hunt_started_by_old_engine_is_restarted(who, steps, monkeypatch, django_capture_on_commit_callbacks):
    monkeypatch.setattr(leased_work, "STEP_S", 0.0)
    with django_capture_on_commit_callbacks(execute=True):
        whole, begun = (create_hunt(PROTOCOL, who, seeds=12, config=BUG) for _ in range(2))
    for step in itertools.islice(iter(list(steps)), 4, 6):
        step_hunt(*step)
    begun.refresh_from_db()
    assert begun.tally["done"] == 2
    begun.tally["violations"], begun.engine_version = 999, OLD
    begun.save()
    worked(steps, step_hunt)
    whole.refresh_from_db()
    begun.refresh_from_db()
    assert (begun.state, begun.engine_version, begun.tally) == ("done", ENGINE_VERSION, whole.tally)


@pytest.mark.proof
def test_experiment_started_by_old_engine_is_restarted(who, experiment_steps, monkeypatch, django_capture_on_commit_callbacks):
    monkeypatch.setattr(leased_work, "STEP_S", 0.0)
    with django_capture_on_commit_callbacks(execute=True):
        whole, begun = (create_experiment({**DOCUMENT, "duration_s": 1}, who, GRID) for _ in range(2))
    for step in [step for step in experiment_steps if step[0] == begun.pk]:
        step_experiment(*step)
    begun.refresh_from_db()
    assert begun.done > 0
    begun.cells.update(records=[{"of": "an older engine"}])
    type(begun).objects.filter(pk=begun.pk).update(engine_version=OLD)
    worked(experiment_steps, step_experiment)
    for row in (whole, begun):
        row.refresh_from_db()
    assert (begun.state, begun.engine_version, begun.done, begun.total) == ("done", ENGINE_VERSION, whole.done, whole.total)
    assert list(begun.cells.values_list("records", "facts")) == list(whole.cells.values_list("records", "facts"))


def test_run_of_old_experiment_cell_is_flagged(who, experiment_steps):
    experiment = create_experiment({**DOCUMENT, "duration_s": 1}, who, GRID)
    experiment.engine_version = OLD
    run, _at_ns = run_cell(experiment.cells.first(), Who(None, who.session_key, True))
    assert run.older["engine_version"] == OLD
