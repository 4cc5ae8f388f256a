"""Experiments and hunts on a real server: the same results as local ones and as REST's exports, and the errors that it can cause.

Custom systems need a server with their folder, so they are in tests/runs/jobs/test_service.py.
"""

import csv
import io
import re
import runpy
from dataclasses import replace
from urllib.parse import urlencode

import pytest

import distviz
from simulator.python_api import remote_runner
from simulator.python_api.remote_client import Client
from tests.python_api import fix_cases, stress_cases
from tests.python_api.experiment_cases import CASES, STRATEGIES, arguments, queued_log
from tests.stack import Visitor
from tests.studies import pool_files
from tests.studies.questions import single
from tests.terminal.screens import as_json, piped

pytestmark = [pytest.mark.proof, pytest.mark.stack]

JOB_FIELDS = {"id", "phase", "compiled", "unattended", "seconds", "remaining_s", "error", "created"}
"""The fields of results.json that describe the job on the server, not the experiment."""
LONG = dict(scenario="mapreduce-slow-disk", axes={"backups.on": [False, True]}, seeds=1000)


@pytest.fixture(scope="module")
def owner(stack):
    return Visitor(stack).become_administrator()


@pytest.fixture(scope="module")
def there(stack, owner):
    return {"server": stack.url, "token": new_token(owner, "write")}


def new_token(owner, scope):
    form = urlencode({"name": "tests", "scope": scope, "days": 90}).encode()
    return re.search(r"distviz_\w{64}", owner.send("/accounts/tokens/", form, "application/x-www-form-urlencoded").decode()).group()


def api_path(found):
    return f"/api/experiments/{found.url.split('/')[-2]}/"


def latest(owner, kind):
    return owner.json(f"/api/{kind}/")["results"][0]


def as_csv_rows(table):
    return [{name: "" if value is None else str(value) for name, value in row.items()} for row in table]


@pytest.mark.soak_except("grid of objects with a crash", "resampled log")
@pytest.mark.parametrize("name", [name for name in CASES if name != "custom system"])
def test_a_server_gives_the_local_results(name, there, owner, tmp_path):
    given, steps = arguments(name, tmp_path), []
    local = distviz.experiment(**given, jobs=1)
    served = distviz.experiment(**given, **there, progress=lambda done, total: steps.append((done, total)))
    assert (served.summary, served.cells, served.replications) == (local.summary, local.cells, local.replications)
    assert served.html() == local.html()
    assert steps[-1] == (local.summary["done"],) * 2 and owner.get(served.url.removeprefix(there["server"]))
    exported = owner.json(f"{api_path(served)}results.json")
    for cell in exported["cells"]:
        del cell["stamp"]
    assert set(exported) - set(local.summary) == JOB_FIELDS
    about_the_log = {"recording", "warnings"} if local.summary["recording"] else set()  # the server has the requests, not the file
    assert exported["report"].pop("warnings") == exported["warnings"]
    expected = local.summary | {"report": {key: value for key, value in local.summary["report"].items() if key != "warnings"}}
    assert {key for key, value in expected.items() if exported[key] != value} <= about_the_log
    for file, table in (("results.csv", local.cells), ("replications.csv", local.replications)):
        reader = csv.DictReader(io.StringIO(owner.get(api_path(served) + file).decode()))
        assert reader.fieldnames == table.columns and list(reader) == as_csv_rows(table)


def test_a_log_is_uploaded_once_and_stays_private(there, owner, tmp_path, monkeypatch):
    log, posted, request = queued_log(tmp_path, seed=2), [], Client.request
    monkeypatch.setattr(
        Client,
        "request",
        lambda client, method, path, *more, **named: (posted.append(path), request(client, method, path, *more, **named))[1],
    )
    runs_before = owner.json("/api/runs/")["count"]
    for _ in range(2):
        distviz.experiment(log, STRATEGIES, seeds=2, **there)
    assert log.recording.fitted.work_error and posted.count("/api/runs/import/") == 1
    assert owner.json("/api/runs/")["count"] == runs_before
    assert owner.json(f"/api/recordings/{log.recording.key}/")["visibility"] == "private"


def test_a_log_that_the_server_has_with_another_fit_is_refused(there, tmp_path):
    scenario = distviz.load_scenario(queued_log(tmp_path, seed=3))
    distviz.experiment(scenario, STRATEGIES, seeds=2, **there)
    ((key, recording),) = scenario.recordings.items()
    refitted = replace(recording, fitted=recording.fitted.model_copy(update={"work_error": 0.5}))
    with pytest.raises(distviz.DistvizError, match="another estimate of its servers"):
        distviz.experiment(replace(scenario, inputs=replace(scenario.inputs, recordings={key: refitted})), STRATEGIES, seeds=2, **there)


@pytest.mark.parametrize(
    ("given", "violated"),
    [
        (dict(scenario="paxos-duel", options={"faulty": "accepts_below_promise"}, seeds=60, first_seed=5), True),
        (dict(scenario="paxos-duel", seeds=10, model="linearizable"), False),
    ],
)
def test_a_server_gives_the_local_hunt(given, violated, there):
    local, served = distviz.hunt(**given, jobs=1), distviz.hunt(**given, **there)
    assert (served.summary, repr(served)) == (local.summary, repr(local)) and served.ok is not violated
    assert local.url is None and served.url.startswith(f"{there['server']}/hunts/")


def test_commands_give_the_local_output_with_a_server(there, monkeypatch):
    hunt = ("hunt", "paxos-bug", "--seeds", "40")
    experiment = ("experiment", "mapreduce-word-count", "--vary", "network.loss=0,0.01", "--seeds", "2")
    assert as_json(*hunt, "--server", there["server"], "--token", there["token"]) == as_json(*hunt, "--jobs", "1")
    monkeypatch.setenv("DISTVIZ_TOKEN", there["token"])
    assert piped(*experiment, "--server", there["server"]) == piped(*experiment, "--jobs", "1")


def test_an_open_server_needs_no_token(stack):
    assert distviz.experiment(**CASES["metrics"], server=f"{stack.url}/").cells == distviz.experiment(**CASES["metrics"], jobs=1).cells


def test_a_wrong_or_read_only_token_is_reported_but_not_shown(stack, owner):
    for token, message in (("distviz_" + "0" * 64, "rejected the token: Invalid token"), (new_token(owner, "read"), "is read-only")):
        with pytest.raises(distviz.DistvizError, match=message) as raised:
            distviz.experiment(**CASES["metrics"], server=stack.url, token=token)
        assert raised.value.field == "token" and token not in repr(raised.value)


def test_a_limit_of_the_server_is_reported(stack):
    with pytest.raises(distviz.DistvizError, match=r"needs 30,030 replications, but your limit is 20,000\. Use fewer"):
        distviz.experiment("calm", {"arrivals.rate_per_s": range(1, 31)}, seeds=1000, server=stack.url)


@pytest.mark.parametrize(
    ("call", "kind"),
    [
        (lambda **more: distviz.experiment(**LONG, **more), "experiments"),
        (lambda **more: distviz.hunt("paxos-duel", seeds=50_000, **more), "hunts"),
    ],
)
def test_ctrl_c_cancels_the_job(call, kind, there, owner):
    def interrupt(done, _total):
        if done:
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        call(**there, progress=interrupt)
    assert latest(owner, kind)["state"] == "cancelled"


def test_ctrl_c_during_the_creation_cancels_the_experiment(there, owner, monkeypatch):
    request, before = Client.request, owner.json("/api/experiments/")["count"]

    def interrupted(client, method, *more, **options):
        response = request(client, method, *more, **options)
        if method == "POST":
            monkeypatch.undo()
            raise KeyboardInterrupt
        return response

    monkeypatch.setattr(Client, "request", interrupted)
    with pytest.raises(KeyboardInterrupt):
        distviz.experiment(**LONG, **there)
    assert (owner.json("/api/experiments/")["count"], latest(owner, "experiments")["state"]) == (before + 1, "cancelled")


def test_a_job_that_is_cancelled_on_the_server_is_reported(there, owner):
    def cancel(_done, _total):
        owner.post(f"/api/experiments/{latest(owner, 'experiments')['id']}/cancel/", {})

    with pytest.raises(distviz.DistvizError, match="was cancelled on the server"):
        distviz.experiment(**LONG, **there, progress=cancel)


def test_another_engine_version_is_refused(there, owner, monkeypatch):
    monkeypatch.setattr(remote_runner, "ENGINE_VERSION", "99")
    with pytest.raises(distviz.DistvizError, match=r"has engine version \d+ and this installation has 99"):
        distviz.experiment(**LONG, **there)
    assert latest(owner, "experiments")["state"] == "cancelled"


def test_the_generated_script_reads_a_private_experiment_with_a_token(there, owner, tmp_path, monkeypatch):
    found = distviz.experiment(**CASES["metrics"], **there)
    (script := tmp_path / "notebook.py").write_bytes(owner.get(f"{api_path(found)}notebook.py"))
    monkeypatch.delenv("DISTVIZ_TOKEN", raising=False)
    with pytest.raises(OSError, match="404"):
        runpy.run_path(str(script))
    with pytest.raises(OSError, match="404"):
        Visitor(owner.stack).get(f"{api_path(found)}records.json")
    monkeypatch.setenv("DISTVIZ_TOKEN", new_token(owner, "read"))
    assert runpy.run_path(str(script))["experiment"]["answer"]["sentence"] == found.verdict


@pytest.mark.soak_except("strategies")
@pytest.mark.parametrize("subject", ["strategies", "components"])
def test_a_stress_test_is_the_same_from_python_the_terminal_and_rest(subject, there, owner):
    scenario, tests = ("calm", ["none", "errors"]) if subject == "strategies" else (stress_cases.DIAGRAM, ["one_down"])
    local = distviz.stress(scenario, tests, **stress_cases.SMALL, jobs=1)
    served = distviz.stress(scenario, tests, **stress_cases.SMALL, **there)
    assert (served.summary, served.html(), served.ok) == (local.summary, local.html(), False)
    flags = ("--tests", ",".join(tests), *stress_cases.SMALL_FLAGS, "--server", there["server"], "--token", there["token"])
    assert as_json("stress", scenario, *flags) == local.summary
    path = api_path(served).replace("experiments", "stress-tests")
    assert owner.json(f"{path}results.json") == local.summary
    assert owner.get(f"{path}results.csv").decode() == local.csv()
    assert owner.get(f"{path}report.html").decode() == local.html()


@pytest.mark.soak_except("stress-True")
@pytest.mark.parametrize(("command", "has_log"), [("stress", False), ("stress", True), ("fix", True)])
def test_several_pools_get_the_local_results(command, has_log, there, tmp_path):
    (tmp_path / "nginx.conf").write_text(pool_files.NGINX)
    (tmp_path / "access.csv").write_bytes(pool_files.write_log())
    traffic = ("--recording", tmp_path / "access.csv") if has_log else ("--rate", "20", "--service-time", "50")
    flags = ("--proxy-config", tmp_path / "nginx.conf", *traffic, "--tests", "crash", *stress_cases.SMALL_FLAGS)
    local = as_json(command, *flags, "--jobs", "1")
    assert local["subject"] == "pools"
    assert as_json(command, *flags, "--server", there["server"], "--token", there["token"]) == local


def test_a_question_has_the_same_answer_on_a_server(there):
    diagram = single(70, options={"guessed": ["cores"]})
    local, served = distviz.ask(diagram, "slower", "api", jobs=1), distviz.ask(diagram, "slower", "api", **there)
    assert (served.summary, repr(served)) == (local.summary, repr(local))
    assert served.url.startswith(f"{there['server']}/experiments/")


def test_a_search_for_a_fix_has_the_local_result_and_its_patch_is_made_locally(there, tmp_path):
    config, file = fix_cases.write_proxy_files(tmp_path)
    log = distviz.read_log(file, proxy_config=distviz.read_proxy_config(config), workers=1)
    local = distviz.fix(log, ["errors"], objective=fix_cases.SLO, **stress_cases.SMALL, jobs=1)
    served = distviz.fix(log, ["errors"], objective=fix_cases.SLO, **stress_cases.SMALL, **there)
    assert served.summary == local.summary
    assert (served.html(), served.patch()) == (local.html(), local.patch())
    assert served.apply().to_dict() == local.apply().to_dict()
    assert set(log.warnings) & set(served.warnings)


def test_ctrl_c_cancels_a_search_on_a_server_and_returns_its_last_state(there, owner):
    def interrupt(_result):
        raise KeyboardInterrupt

    stopped = distviz.fix("timeouts", **there, interim=interrupt)
    assert not stopped.is_confirmed and owner.json(f"/api/fixes/{stopped.url.split('/')[-2]}/")["state"] == "cancelled"


def test_a_stress_test_on_a_server_keeps_the_warnings_about_its_log(there, tmp_path):
    config, file = fix_cases.write_proxy_files(tmp_path)
    log = distviz.read_log(file, proxy_config=distviz.read_proxy_config(config), workers=1)
    served = distviz.stress(log, ["none"], **stress_cases.SMALL, **there)
    assert set(log.warnings) & set(served.warnings)
