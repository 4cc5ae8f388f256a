"""One deployment on PostgreSQL, reached by its host name: TLS, probes, sharing, API tokens, course progress and a database outage."""

import csv
import json
import re
import socket
import stat

import pytest
from websockets.sync.client import connect

from simulator.scenarios.course import library
from tests.deployment import HOST, SITE, Client, create_accounts, deploy
from tests.stack import WAIT_S, wait_until
from tests.web.html_files import content_of

pytestmark = [pytest.mark.proof, pytest.mark.stack]

DOCUMENT = {"format": "distviz-scenario/1", "system": "paxos", "duration_s": 1}
CRASH = {"at_ns": 0, "action": {"kind": "crash", "target": "acceptor-1"}}
WITHOUT_TLS = {"X-Forwarded-Proto": "http"}
OTHER_HOST = "other.example"
IMPORT = re.compile(r"""^(?:import|export)\b(?:[^"';]*\bfrom)?\s*["']([^"']+)["'];""", re.MULTILINE)


@pytest.fixture(scope="module")
def site(postgres, tmp_path_factory):
    """It still sets an option that no longer exists."""
    stack = deploy(tmp_path_factory.mktemp("deployment") / "var", DATABASE_URL=postgres.url, DISTVIZ_PRIVATE_TRACES="1")
    yield stack
    stack.stop()


@pytest.fixture(scope="module")
def users(site):
    return create_accounts(site, "ada", "bob", "teacher")


def finish_run(client: Client, seed: int) -> str:
    created = client.post("/api/runs/", document=DOCUMENT, seed=seed)
    assert created.status == 201, created.text
    client.wait_until_done(f"/api/runs/{created.json()['id']}/")
    return created.json()["id"]


def watch(site, run: str) -> str:
    """The kind of the first message that a visitor gets on the socket for `run`."""
    with (
        socket.create_connection(("127.0.0.1", site.port)) as wire,
        connect(f"ws://{HOST}/ws/", sock=wire, origin=SITE, proxy=None, additional_headers={"X-Forwarded-Proto": "https"}) as stage,
    ):
        stage.send(json.dumps({"do": "watch", "run": run}))
        messages = (json.loads(text)["is"] for text in iter(lambda: stage.recv(WAIT_S), None) if isinstance(text, str))
        return next(kind for kind in messages if kind in ("run", "error"))


def test_other_accounts_of_the_machine_cannot_read_the_data(site):
    assert stat.S_IMODE(site.var.stat().st_mode) == 0o700


def test_pages_come_over_tls_alone_with_a_strict_policy(site):
    assert Client(site).get("/", **WITHOUT_TLS).headers["Location"].startswith("https://")
    page = Client(site).get("/")
    policy = page.headers["Content-Security-Policy"]
    assert "max-age=31536000" in page.headers["Strict-Transport-Security"]
    assert "script-src 'self'" in policy and "unsafe" not in policy
    assert re.search(r"/static/distviz/main\.[0-9a-f]{12}\.js", page.text)


def test_hashed_modules_import_hashed_modules_that_exist(site):
    modules = list((site.var / "staticfiles" / "distviz").rglob("*.????????????.js"))
    assert len(modules) > 20
    for module in modules:
        for name in IMPORT.findall(module.read_text()):
            assert re.search(r"\.[0-9a-f]{12}\.js$", name), (module.name, name)
            assert (module.parent / name).exists(), (module.name, name)


def test_a_probe_needs_neither_tls_nor_the_name_of_the_site(site):
    def is_healthy() -> bool:
        reply = Client(site).get("/healthz", Host=OTHER_HOST, **WITHOUT_TLS)
        assert reply.status in (200, 503)
        return reply.json() == {"database": True, "broker": True, "worker": True, "disk": True}

    wait_until(is_healthy, what="a worker that responds", every_s=0.2)
    assert Client(site).get("/metrics").status == 404, "metrics need their token"


def test_a_request_for_another_host_gets_400_and_one_line(site):
    earlier = len(site.lines)
    assert Client(site).get("/", Host=OTHER_HOST).status == 400
    wait_until(lambda: site.said(OTHER_HOST), what="the line")
    assert Client(site).get("/accounts/login/").status == 200
    logged = site.lines[earlier:]
    assert sum(OTHER_HOST in line for line in logged) == 1
    assert not any("DisallowedHost(" in line for line in logged), "a traceback shows the line that raises it"


def test_a_stranger_looks_but_starts_nothing(site):
    stranger = Client(site)
    assert stranger.get("/accounts/login/").status == 200
    refused = stranger.post("/api/runs/", scenario="calm")
    assert refused.status == 403 and "CSRF" not in refused.json()["error"]


def test_a_link_opens_the_run_only_while_it_is_shared(site, users):
    (ada, bob, _teacher), visitor = users, Client(site)
    run = finish_run(ada, seed=1)
    api = f"/api/runs/{run}/"
    paths = [f"/runs/{run}/", f"/embed/runs/{run}/", api, f"{api}segments/0/", f"{api}document.json"]

    def find_access() -> tuple[set[int], str]:
        return {client.get(path).status for client in (visitor, bob) for path in paths}, watch(site, run)

    assert find_access() == ({404}, "error")
    assert ada.patch(api, visibility="unlisted").status == 200
    assert find_access() == ({200}, "run")
    assert f"{SITE}/runs/{run}/" in str(content_of(ada.get(f"{api}file.html").text))
    assert not re.search(r"\bada\b", visitor.get(f"/runs/{run}/").text) and run not in bob.get("/api/runs/").text
    assert [visitor.post(f"{api}branch/", **CRASH).status, bob.patch(api, visibility="public").status] == [403, 403]
    branch = bob.post(f"{api}branch/", **CRASH).json()["id"]
    assert ada.get(f"/api/runs/{branch}/").status == 404
    assert ada.patch(api, visibility="private").status == 200
    assert find_access() == ({404}, "error")
    bob.wait_until_done(f"/api/runs/{branch}/")


def test_a_run_does_not_reveal_that_another_user_ran_it(users):
    ada, bob, _teacher = users
    finish_run(ada, seed=2)
    assert [client.post("/api/runs/", document=DOCUMENT, seed=2).json()["state"] for client in (ada, bob)] == ["done", "queued"]


def test_a_token_has_the_rights_of_its_owner_within_its_scope(site, users):
    ada, bob, _teacher = users
    writer, reader, stranger = (Client(site, user.create_token(scope)) for user, scope in ((ada, "write"), (ada, "read"), (bob, "write")))
    api = f"/api/runs/{finish_run(writer, seed=3)}/"
    assert [client.get(api).status for client in (ada, reader, stranger)] == [200, 200, 404]
    assert reader.get(f"{api}messages.csv").status == 200
    assert [client.send("DELETE", api).status for client in (reader, stranger)] == [403, 404]
    assert writer.submit("/accounts/tokens/", name="another", scope="write", days=0).status == 403
    assert writer.get("/api/runs/?limit=1").json()["next"].startswith(f"{SITE}/api/runs/")
    assert writer.send("DELETE", api).status == 204 and "sessionid" not in writer.cookies


def test_a_revoked_token_is_refused_with_the_way_to_a_new_one(site, users):
    teacher = users[2]
    script = Client(site, teacher.create_token("read"))
    assert script.get("/api/runs/").status == 200
    revoke = re.search(r'/accounts/tokens/[^/"]+/revoke/', teacher.get("/accounts/").text)[0]
    users[1].submit(revoke)
    assert script.get("/api/runs/").status == 200
    teacher.submit(revoke)
    refused = script.get("/api/runs/")
    assert refused.status == 401 and f"{SITE}/accounts/" in refused.json()["hint"]


def test_two_learners_have_separate_progress(site, users):
    ada, bob, teacher = users
    key, chapter = next(iter(library.chapters().items()))
    concept = chapter.concepts[0]
    question = library.page(concept).question
    wrong = next(choice.key for choice in question.choices if choice.key != question.answer)
    page = teacher.submit("/classes/new/", title="Spring", **{f"assign-{key}": "on"}).headers["Location"]
    for learner, choice in ((ada, question.answer), (bob, wrong)):
        assert learner.submit(f"{page}join/").status == 302
        assert learner.post("/api/course/answers/", concept=concept, choice=choice).status == 200

    def list_answers(*clients: Client) -> list[dict[str, str]]:
        return [client.get("/api/course/progress/").json()["answers"] for client in clients]

    assert list_answers(ada, bob, teacher, Client(site)) == [{concept: question.answer}, {concept: wrong}, {}, {}]
    rows = csv.DictReader(teacher.get(f"/api{page}progress.csv").text.lstrip("\ufeff").splitlines())
    assert sorted((row["account"], row["answered"], row["right"]) for row in rows) == [("ada", "1", "1"), ("bob", "1", "0")]
    assert bob.get(f"/api{page}progress.csv").status == 403 and not re.search(r"\bada\b", bob.get(page).text)

    lab_computer = Client(site).sign_in("ada")
    lab_computer.submit("/accounts/logout/")
    assert list_answers(lab_computer) == [{}]
    assert list_answers(lab_computer.sign_in("bob")) == [{concept: wrong}]
    lab_computer.send("DELETE", "/api/course/progress/")
    assert list_answers(ada, bob) == [{concept: question.answer}, {}]


def test_a_hunt_and_an_experiment_complete_on_postgresql(users):
    ada = users[0]
    hunt = ada.post("/api/hunts/", document=DOCUMENT, seeds=4).json()
    axes = [{"path": "backups.on", "values": [False, True]}]
    experiment = ada.post("/api/experiments/", scenario="mapreduce-slow-disk", axes=axes, seeds=2).json()
    for path in (f"/api/hunts/{hunt['id']}/", f"/api/experiments/{experiment['id']}/"):
        ada.wait_until_done(path)
        assert ada.get(path).json()["done"] == 4


def test_pages_return_503_during_database_outage_and_recover(users, postgres):
    ada, paths = users[0], ("/", "/runs/", "/nowhere/", "/api/runs/")
    export = f"/api/runs/{finish_run(ada, seed=4)}/series.csv"
    before = ada.get(export)
    assert before.status == 200
    assert {ada.get("/nowhere/").status for _ in range(10)} == {404}
    postgres.stop()
    try:
        during_outage = {path: ada.get(path).status for path in paths}
    finally:
        postgres.start()
    assert during_outage == dict.fromkeys(paths, 503)
    assert {ada.get("/nowhere/").status for _ in range(20)} == {404}
    assert {ada.get(export).text for _ in range(20)} == {before.text}
    assert ada.get("/").status == 200
    finish_run(ada, seed=5)
