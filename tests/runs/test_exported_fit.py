"""An exported run carries the fit of its recording, and an import validates it."""

import io
import json
from dataclasses import replace

import numpy as np
import pytest
from django.core.management import call_command

from simulator.importers import logs
from simulator.inputs.exported_columns import recording_from
from simulator.inputs.exported_fit import exported_fit
from simulator.runs import Mistake
from simulator.runs.models import Recording
from simulator.runs.recordings.storage import described, inputs_for, inputs_of, keep
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.exports import import_document, recordings_in
from simulator.scenarios.document import parse
from simulator.scenarios.recordings.prediction import predict
from simulator.web.runs.document_export import pieces
from tests.importers.logs.proxy_logs import Setup, haproxy_log, serve, traffic

pytestmark = pytest.mark.slow

COLUMNS = {"arrival_ns": [0, 5], "demand_ns": [3, 3]}


@pytest.fixture(scope="module")
def log() -> logs.Recording:
    return logs.read(io.BytesIO(haproxy_log(serve(traffic(1200, 30, 1, "lognormal"), Setup(3, 2)))), "log")


def exported(log, who) -> dict:
    keep(log, who)
    return json.loads("".join(pieces(create_run(logs.replay(log), who), who)))


@pytest.mark.proof
def test_simulate_predicts_from_an_exported_run(db, log, who, tmp_path):
    document, file, output = exported(log, who), tmp_path / "run.json", io.StringIO()
    file.write_text(json.dumps(document))
    call_command("simulate", str(file), "--json", stdout=output)
    expected = predict(parse(document["scenario"]), {log.key: log}, document["seed"])
    assert json.loads(output.getvalue())["prediction"] == expected.document()


def test_import_stores_the_fit(db, log, who, other):
    run = import_document(exported(log, who), other)
    assert inputs_of(parse(run.document), run)[log.key].fitted.document() == log.fitted.document()
    assert described(Recording.objects.latest("pk"))["document"]["config"] == logs.scenario(log)["config"]


def test_imported_copy_does_not_replace_the_log_of_another_user(db, log, who, other):
    imported = import_document(exported(log, who), other)
    document = parse(imported.document)
    assert inputs_of(document, imported)[log.key].duration_ns is None
    assert inputs_of(document, create_run(logs.replay(log), who))[log.key].duration_ns is not None


def test_export_has_the_fit_of_the_owner(db, log, who, other):
    keep(replace(log, fitted=log.fitted.model_copy(update={"work_error": 0.25})), other)
    assert recordings_in(exported(log, who))[log.key].fitted.document() == log.fitted.document()


def test_work_never_uses_the_private_copy_of_another_user(db, log, who, other):
    keep(replace(log, fitted=log.fitted.model_copy(update={"work_error": 0.25})), other)
    own = keep(log, who)
    document = parse(logs.replay(log))
    assert inputs_for(document, who)[log.key].fitted.document() == log.fitted.document()
    run = create_run(document.document(), who)
    own.delete()
    assert inputs_of(document, run) == {}


def test_logged_errors_still_count_without_the_status_codes(log):
    assert not exported_fit(log)["fitted"]["disturbed"]
    assert exported_fit(replace(log, status=np.full(log.rows, 502)))["fitted"]["disturbed"]


def test_fit_is_optional_and_no_part_of_the_key():
    plain, fitted = recording_from(COLUMNS, "log"), recording_from(COLUMNS | {"fitted": {"work_error": 0.1, "later": 1}}, "log")
    assert (plain.fitted, exported_fit(plain), fitted.fitted.work_error, fitted.key) == (None, {}, 0.1, plain.key)


@pytest.mark.parametrize(
    ("fit", "field"),
    [
        ([], ""),
        ({"work_error": 1e9}, ".work_error"),
        ({"work_error": -1}, ".work_error"),
        ({"unsure": float("nan")}, ".unsure"),
        ({"strategy": "a" * 500}, ".strategy"),
        ({"verdict": "\ud800"}, ".verdict"),
        ({"named": "yes"}, ".named"),
        ({"servers_from": "me"}, ".servers_from"),
        ({"groups": [{}]}, ".groups.0.count"),
        ({"groups": [{"count": 600}] * 2}, ".groups"),
        ({"groups": [{"count": 1, "speed": 0}]}, ".groups.0.speed"),
        ({"groups": [{"count": 1, "workers": 0}]}, ".groups.0.workers"),
        ({"explanations": [{"differs": "workers", "work": -1}]}, ".explanations.0.work"),
        ({"explanations": [{"differs": "workers", "work": 1}] * 100}, ".explanations"),
    ],
    ids=lambda value: ascii(value)[:40],
)
def test_invalid_fit_is_refused(fit, field):
    with pytest.raises(Mistake) as refused:
        recording_from(COLUMNS | {"fitted": fit}, "log")
    assert refused.value.field == f"log.fitted{field}"
