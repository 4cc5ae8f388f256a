"""Fills the database of a small copy with one object of each kind, as the local user, a visitor, a teacher and a student would."""

from datetime import timedelta
from functools import partial
from io import StringIO
from pathlib import Path
from unittest.mock import patch

from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from distviz.celery import app
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.scheduling.leased_work import WorkCancelled
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from simulator.web.accounts.models import Token
from tests.own_folder import example
from tests.released import make_configs, make_course, make_stress, make_studies
from tests.released import make_inputs as inputs
from tests.released.asking import post, upload
from tests.released.my_work import read_rows
from tests.released.release import LOCAL, VISITOR
from tests.released.server import browser

CRASH = {"kind": "crash", "target": "server-1", "params": {}}


def write_extensions(folder: Path) -> list[Path]:
    """The protocol and the strategy of the manual, and what `new-system` and `new-strategy` write."""
    call_command("new-system", "my-protocol", systems=folder, stdout=StringIO())
    call_command("new-strategy", "my-strategy", systems=folder, stdout=StringIO())
    (folder / "token_ring.py").write_text(example("add-a-system.md"), encoding="utf-8")
    (folder / "shortest_expected_delay.py").write_text(example("add-a-strategy.md"), encoding="utf-8")
    return sorted(folder.glob("*.*"))


def fill(recorded: dict[str, dict]) -> tuple[dict, dict[str, Client]]:
    """The content of kept.json, and the client of each owner. `recorded` has the run.json of programs by name."""
    call_command("migrate", verbosity=0)
    accounts, clients = _accounts()
    call_command("prepare", stdout=StringIO())
    local, visitor, student = clients.setdefault(LOCAL, browser(local=True)), clients.setdefault(VISITOR, browser()), clients["student"]
    visitor.get("/runs/")
    kept = _local_work(local) | _classroom(clients["teacher"], student)
    _add_workbench(local, kept)
    kept["scenarios"] |= make_configs.import_scenarios(local)
    kept["runs"] |= {name: _described(local, run) for name, run in make_configs.start_runs(local, kept["scenarios"]).items()}
    kept["runs"] |= {name: _described(local, post(local, "/api/runs/import/", document)) for name, document in recorded.items()}
    kept["runs_of_visitor"] = {"visitor": _described(visitor, post(visitor, "/api/runs/", {"document": inputs.PAXOS}))}
    submitted = _described(student, post(student, "/api/runs/import/", recorded["program-deterministic"]))
    kept["runs_of_student"] |= _student_runs(student) | {"submitted-program": submitted}
    kept |= make_course.fill(clients, submitted["id"]) | _unfinished(student)
    kept |= make_stress.fill(local, student, kept["scenarios"])
    kept |= make_studies.fill(local)
    kept |= {"session": visitor.session.session_key, "accounts": accounts}
    return kept, clients


def _accounts() -> tuple[dict, dict[str, Client]]:
    users, clients = get_user_model().objects, {}
    users.create_superuser("admin", password="released-admin")
    accounts = {"admin": {"password": "released-admin"}}
    for name, scope, lifetime in (("teacher", "read", None), ("student", "write", timedelta(days=90))):
        password = f"released-{name}"
        user = users.create_user(name, password=password, first_name=name.title(), last_name="Example")
        _row, token = Token.objects.create(user, expiry=lifetime, name="A", scope=scope)
        accounts[name] = {"password": password, "scope": scope, "token": token}
    for name, account in accounts.items():
        clients[name] = browser()
        assert clients[name].post("/accounts/login/", {"username": name, "password": account["password"]}).status_code == 302
    return accounts, clients


def _described(client: Client, run: dict) -> dict:
    done = client.get(f"/api/runs/{run['id']}/").json()
    assert done["state"] == "done", done["error"]
    return {name: done[name] for name in ("id", "digest", "system")}


def _local_work(local: Client) -> dict:
    send = partial(post, local)
    recording = upload(local, "/api/recordings/", "log.csv", inputs.FILES["log.csv"])["key"]
    diagrams = {
        name.partition(".")[0]: upload(local, "/api/recordings/architecture/", name, inputs.FILES[name])
        for name in ("compose.yaml", "traces.json")
    }
    own = send("/api/scenarios/", {"document": inputs.TRAFFIC})["key"]
    proxy = upload(local, "/api/recordings/proxy-config/", "nginx.conf", inputs.FILES["nginx.conf"])["key"]
    replayed = inputs.TRAFFIC["config"] | {"arrivals": {"law": "recorded", "recording": recording}}
    documents = inputs.SYSTEMS | {"recording": inputs.TRAFFIC | {"config": replayed}}
    documents |= {name: diagram["document"] | {"duration_s": 0.51, "warm_up_s": 0} for name, diagram in diagrams.items()}
    runs = {name: send("/api/runs/", {"document": document}) for name, document in documents.items()}
    runs["branch"] = send(f"/api/runs/{runs['load_balancer']['id']}/branch/", {"at_ns": 900_000_000, "action": CRASH})
    runs["protocol-branch"] = send(f"/api/runs/{runs['raft']['id']}/branch/", {"at_ns": 450_000_000, "action": CRASH})
    assert local.patch(f"/api/runs/{runs['paxos']['id']}/", {"visibility": "public"}, "application/json").status_code == 200
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("round_robin", "least_connections")]
    comparison = send("/api/comparisons/", {"scenario": own, "lanes": lanes})["id"]
    branch = send(f"/api/comparisons/{comparison}/branch/", {"at_ns": 900_000_000, "action": CRASH})["id"]
    third = {"lane": 0, "title": "random", "config": {"strategy": {"name": "random"}}}
    wider = send(f"/api/comparisons/{comparison}/lanes/", {"lanes": [{"lane": 0}, {"lane": 1}, third]})["id"]
    return {
        "recording": recording,
        "scenarios": {"own": own, "nginx": proxy} | {name: diagram["key"] for name, diagram in diagrams.items()},
        "comparisons": {"comparison": comparison, "branch": branch, "lanes": wider},
        "hunt": send("/api/hunts/", {"document": inputs.PAXOS, "seeds": 10, "config": {"faulty": "accepts_below_promise"}})["id"],
        "experiments": {name: send("/api/experiments/", body)["id"] for name, body in inputs.EXPERIMENTS.items()},
        "runs": {name: _described(local, run) for name, run in runs.items()},
    }


def _add_workbench(local: Client, kept: dict) -> None:
    """A diagram with positions, its run, a question about it, a repeat, and another title in My work."""
    key = kept["scenarios"]["workbench"] = post(local, "/api/scenarios/", {"document": inputs.DIAGRAM})["key"]
    kept["positions"] = inputs.DIAGRAM["positions"]
    kept["runs"]["workbench"] = _described(local, post(local, "/api/runs/", {"scenario": key}))
    kept["questions"] = {"size": post(local, "/api/questions/", {"scenario": key, "question": "size", "component": "web"})["id"]}
    kept["repeats"] = {"workbench": post(local, "/api/repeats/", {"run": kept["runs"]["workbench"]["id"]})["id"]}
    renamed = local.patch(f"/runs/rows/{read_rows(local)[0].key}/", {"title": "Renamed 图"}, "application/json")
    assert renamed.status_code == 200


def _classroom(teacher: Client, student: Client) -> dict:
    """A challenge and an assignment with two hand-ins: the student's is solved, that of another visitor is not."""
    key = post(teacher, "/api/challenges/", {"key": "two-leaders", "document": inputs.CHALLENGE})["key"]
    due = (timezone.now() + timedelta(days=7)).isoformat()
    assignment = post(teacher, "/api/assignments/", {"title": "Week 1", "challenges": [key], "due": due})["id"]
    begun = post(student, f"/api/challenges/{key}/runs/", {"assignment": assignment})
    solved = post(student, f"/api/runs/{begun['id']}/branch/", {"at_ns": inputs.ISOLATE_AT_NS, "action": inputs.ISOLATE})
    assert post(student, f"/api/assignments/{assignment}/hand-ins/", {"challenge": key, "run": solved["id"]})["met"]
    pupil = browser()
    pupil.get("/runs/")
    untouched = post(pupil, f"/api/challenges/{key}/runs/", {"assignment": assignment})
    assert not post(pupil, f"/api/assignments/{assignment}/hand-ins/", {"challenge": key, "run": untouched["id"], "name": "Pu Pil"})["met"]
    return {"challenge": key, "assignment": assignment, "runs_of_student": {"hand-in": _described(student, solved)}}


def _student_runs(student: Client) -> dict:
    """A run that shares the trace of the local user's, and one of each extension."""
    documents = {
        "shared-trace": inputs.PAXOS,
        "token_ring": inputs.scenario("token_ring", 0.51),
        "my-protocol": inputs.scenario("my_protocol", 0.51),
    }
    documents |= {
        name: inputs.TRAFFIC | {"config": inputs.TRAFFIC["config"] | {"strategy": {"name": name}}}
        for name in ("shortest_expected_delay", "my_strategy")
    }
    return {name: _described(student, post(student, "/api/runs/", {"document": document})) for name, document in documents.items()}


def _unfinished(student: Client) -> dict:
    """A run whose worker stopped after ten segments, and one that no worker has taken."""
    documents = [inputs.SYSTEMS["raft"] | {"seed": 8}, inputs.TRAFFIC | {"seed": 9}]
    with patch.object(app, "send_task"):
        ids = [post(student, "/api/runs/", {"document": document})["id"] for document in documents]

    flush = worker.Store.flush

    def flush_and_stop(store: worker.Store) -> None:
        flush(store)
        if Run.objects.get(pk=ids[0]).segment_count >= 10:
            raise WorkCancelled

    with patch.object(worker, "BATCH_S", -1), patch.object(worker.Store, "flush", flush_and_stop):
        worker.execute(ids[0], "a-worker-that-was-stopped", alone=False)
    assert [Run.objects.get(pk=id).state for id in ids] == ["running", "queued"]
    return {"unfinished_of_student": ids, "unfinished_digests": [simulate(parse(document))["digest"] for document in documents]}
