"""Histories judged over REST."""

import gzip
import io
import json

import pytest

from simulator.judges.telling import jepsen
from simulator.runs import access
from simulator.runs.runs.creation import create_run
from simulator.runs.shelf import parsed
from simulator.runs.jobs import web_jobs
from simulator.judges.consistency.verdict import TITLES
from simulator.runs.histories import verdicts
from simulator.stage.summary import has_history
from simulator.runs.models import Run, State
from simulator.runs.runs import worker as run_worker
from simulator.web.bodies import JSON_BYTES, JUDGED_BYTES
from tests.judges.consistency.stores import Stale, history
from tests.runs.conftest import PROTOCOL
from tests.web.conftest import who_of
from tests.web.test_bodies import talk

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
STALE = '{:type :invoke :f :write :value 1 :process 0}\n{:type :ok :f :write :process 0}\n{:type :invoke :f :read :process 1}\n{:type :ok :f :read :value nil :process 1}'


def post(client, body):
    return client.post("/api/judge/", body, content_type="application/json")


def test_a_file_is_judged_by_every_model(visitor):
    file = io.BytesIO(STALE.encode())
    file.name = "history.edn"
    answer = visitor.post("/api/judge/", {"file": file})
    found, = answer.json()["histories"]
    assert answer.status_code == 200 and [one["model"] for one in found["verdicts"]] == list(TITLES)
    first = found["verdicts"][0]
    assert (first["verdict"], first["conflict"], first["title"]) == ("no", [0, 1], "Linearizable")
    assert found["verdicts"][1]["witness"] == [1, 0] and found["anomalies"] == {"stale": [1], "lost": [], "duplicated": []}
    assert [one["client"] for one in found["operations"]] == ["0", "1"]


@pytest.mark.proof
def test_a_job_process_checks_a_history_and_says_the_same(visitor):
    def responses():
        file = io.BytesIO(STALE.encode())
        file.name = "history.edn"
        sent = [post(visitor, {"history": STALE}), visitor.post("/api/judge/", {"file": file}), post(visitor, {"models": 1}),
                visitor.post("/api/judge/", "{", "application/json")]
        return [(one.status_code, one.json()) for one in sent]

    direct = responses()
    with web_jobs.serving(web_jobs.Client("somebody")):
        assert responses() == direct and [status for status, _body in direct] == [200, 200, 400, 400]
    web_jobs.places.close()


def test_a_history_may_stand_in_the_body_as_text_or_as_entries_and_models_be_chosen(visitor):
    rows = [one.row() | {"outcome": None if one.completed_ns is None else one.outcome} for one in history(4, store=Stale).operations]
    for body in ({"history": "".join(jepsen.edn_lines(rows))}, {"history": jepsen.entries(rows), "models": ["linearizable"]}, {"history": rows}):
        found, = post(visitor, body).json()["histories"]
        assert found["verdicts"][0]["verdict"] == "no"
        assert len(found["verdicts"]) == len(body.get("models", TITLES))


@pytest.mark.parametrize(("body", "status", "said"), [
    ({"history": "nonsense"}, 400, "Line 1: not valid JSON or EDN (column 1)."),
    ({"history": STALE.replace(":ok", ":maybe")}, 400, 'Line 2: type must be invoke, ok, fail or info, not "maybe".'),
    ({"history": 3}, 400, "history must be a string or a list of entries."),
    ({"history": STALE, "models": ["perfect"]}, 400, None),
    ({}, 400, None),
    ([], 400, None),
])
def test_what_is_no_history_gets_one_sentence(visitor, body, status, said):
    answer = post(visitor, json.dumps(body))
    assert answer.status_code == status
    assert said is None or answer.json() == {"error": said, "field": "history"}


def test_sentences_are_in_the_language_of_the_asker(visitor):
    answer = visitor.post("/api/judge/", {"history": STALE}, content_type="application/json", headers={"Accept-Language": "zh-hans"})
    assert answer.json()["histories"][0]["verdicts"][0]["title"] == "线性一致"


def test_what_is_too_much_is_refused(visitor, monkeypatch):
    assert talk("/api/judge/", [], [b"x" * 1024 * 1024] * 20)[0][0]["status"] == 413
    assert talk("/api/judge/", [], [b"x" * (JSON_BYTES + 1)])[1] > JSON_BYTES and JUDGED_BYTES > JSON_BYTES
    monkeypatch.setattr(verdicts, "OPERATIONS_AT_MOST", 1)
    answer = post(visitor, {"history": STALE})
    assert answer.status_code == 413 and "distviz judge" in answer.json()["error"]


def test_who_may_not_create_may_not_judge_either(client_of, settings, monkeypatch):
    def refused(who):
        raise access.Forbidden("no")

    monkeypatch.setattr(access, "needs_create", refused)
    assert post(client_of(), {"history": STALE}).status_code == 403


def test_a_run_is_judged_from_its_own_history_once_it_is_done(visitor, monkeypatch):
    run = create_run(PROTOCOL, who_of(visitor))
    assert visitor.get(f"/api/runs/{run.pk}/verdicts/").status_code == 409
    Run.objects.filter(pk=run.pk).update(state=State.DONE)
    answer = visitor.get(f"/api/runs/{run.pk}/verdicts/").json()
    assert [one["model"] for one in answer["verdicts"]] == list(TITLES) and answer["anomalies"]
    monkeypatch.setattr(verdicts, "verdicts_of", None)
    assert visitor.get(f"/api/runs/{run.pk}/verdicts/").json() == answer, "it is not computed twice"


def test_a_run_of_requests_has_no_history_of_clients(visitor, run_of):
    run = run_of(who_of(visitor), 1, State.DONE)
    answer = visitor.get(f"/api/runs/{run.pk}/verdicts/")
    assert answer.status_code == 409 and answer.json()["field"] == "run"


def test_files_are_no_registers_and_nobody_says_that_a_read_of_one_is_stale(visitor):
    run = create_run({"format": "distviz-scenario/1", "system": "sharded_files", "duration_s": 60}, who_of(visitor))
    Run.objects.filter(pk=run.pk).update(state=State.DONE)
    assert not has_history(parsed(run.document))
    answer = visitor.get(f"/api/runs/{run.pk}/verdicts/")
    assert answer.status_code == 409 and answer.json()["error"].startswith("Clients see files and their sizes")


STORE = {"format": "distviz-scenario/1", "system": "replicated_store", "title": "Stale", "duration_s": 0.5, "seed": 1, "config": {
    "replication": {"name": "dynamo", "r": 1, "w": 1, "sloppy": False}, "replicas": 3, "keys": 1, "think_ms": 5,
    "network": {"write": {"law": "exponential", "mean_ms": 20}}}}


@pytest.mark.proof
def test_what_was_wrong_for_clients_is_flagged_when_a_run_is_done_and_how_stale_it_was_beside_theory(visitor):
    run = create_run(STORE, who_of(visitor))
    run_worker.execute(run.pk, "task")
    summary = visitor.get(f"/api/runs/{run.pk}/summary/").json()
    judged = visitor.get(f"/api/runs/{run.pk}/verdicts/").json()
    stale = judged["anomalies"]["stale"]
    assert 10 < len(stale) and judged["verdicts"][0]["verdict"] == "no"
    assert {flag["operation"] for flag in summary["flags"]} <= {*stale, *judged["anomalies"]["lost"], *judged["anomalies"]["duplicated"]}
    assert all(flag["operation"] == flag["witness"][-1] for flag in summary["flags"] if flag["kind"] == "stale")
    told = summary["staleness"]
    assert told["missed"] >= len(stale) and told["reads"] == sum(one["reads"] for one in told["bins"]) > 0 and told["predicted"] > 1


def test_a_run_of_requests_has_no_flags(visitor, run_of):
    run = run_of(who_of(visitor), 1, State.DONE)
    assert "flags" not in (Run.objects.get(pk=run.pk).summary or {})


LOCK = "0\t:invoke\t:acquire\tnil\n0\t:ok\t:acquire\tnil\n1\t:invoke\t:acquire\tnil\n1\t:ok\t:acquire\tnil\n"


def test_what_a_history_does_not_say_can_be_said_and_what_was_found_out_is_told(visitor):
    begins = '{:type :invoke :f :read :process 0}\n{:type :ok :f :read :value 0 :process 0}'
    found, = post(visitor, {"history": begins}).json()["histories"]
    assert (found["verdicts"][0]["verdict"], found["initial"], found["guessed"], found["object"]) == ("yes", 0, True, "register")
    found, = post(visitor, {"history": begins, "initial": 1}).json()["histories"]
    assert (found["verdicts"][0]["verdict"], found["initial"], found["guessed"]) == ("no", 1, False)
    file = io.BytesIO(gzip.compress(LOCK.encode()))
    file.name = "history.txt.gz"
    found, = visitor.post("/api/judge/", {"file": file, "initial": "", "object": ""}).json()["histories"]
    assert ([one["model"] for one in found["verdicts"]], found["verdicts"][0]["conflict"], found["object"]) == (["linearizable"], [0, 1], "lock")
    assert post(visitor, {"history": LOCK, "object": "stack"}).status_code == 400
