"""Every shareable object treats private recordings and scenarios alike: sharing needs confirmation, and their names are redacted."""

import io
import json

import pytest

from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.challenges.repository import save_challenge
from simulator.runs.challenges.submissions import create_assignment
from simulator.runs.course.models import Answer, CourseClass, FinishedStory, Membership
from simulator.runs.experiments.creation import create_experiment
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.models import Assignment, Challenge, Comparison, Experiment, HandIn, Hunt, Recording, Run, Scenario, Try
from simulator.runs.my_work.models import Diagram
from simulator.runs.owners.ownership import owned_models
from simulator.runs.privacy.redaction import redact
from simulator.runs.recordings.storage import endpoints_of
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.shelf import save_scenario, set_visibility
from simulator.runs.studies.creation import create_study
from simulator.runs.studies.repeats import create_repeats
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.recordings.recording import sealed
from tests.runs.files import store_recording
from tests.studies.questions import single
from tests.web import fixes, stress
from tests.web.conftest import DOCUMENT, who_of
from tests.web.every_route import addresses, read
from tests.web.test_experiments import finish

pytestmark = pytest.mark.slow

NAME, ENDPOINTS = "Payments of ACME", ("/basket", "/refunds")
SECRETS = (NAME, "payments-of-acme", "hush-hush", *ENDPOINTS)
LOG = "".join(f'10.0.0.1 - - [10/Oct/2020:13:55:{n // 8:02d} +0000] "GET {ENDPOINTS[n % 2]} HTTP/1.1" 200 5 "-" "-"\n' for n in range(40))
LANES = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
COLLECTIONS = {Run: "runs", Comparison: "comparisons", Experiment: "experiments", Hunt: "hunts", Scenario: "scenarios"}
"""The models that can be based on a recording or a scenario."""

WITHOUT_RECORDINGS = {Recording, Challenge, Assignment, Try, HandIn, CourseClass, Membership, Answer, FinishedStory, Diagram}
"""The recording itself; a challenge cannot replay one; the others point to challenges, runs or the course. See the tests at the end."""


@pytest.fixture
def owner(visitor):
    visitor.who = who_of(visitor)
    store_recording(io.BytesIO(LOG.encode()), "access.log", None, NAME, visitor.who)
    visitor.replay = Scenario.objects.get()
    return visitor


@pytest.fixture
def things(owner) -> list:
    """Private objects of every kind, created from private scenarios. All replay the private recording except the hunt, which cannot."""
    who, document = owner.who, owner.replay.document
    source = save_scenario(document, who, "hush-hush")
    classes = {"path": "classes", "values": [document["config"]["classes"], []]}
    sizing = {"kind": "sizing", "axes": [], "seeds": 3, "sizing": {"low": 9, "high": 10, "below_ms": 100_000}}
    protocol = save_scenario(DOCUMENT | {"system": "paxos", "duration_s": 1, "config": {}}, who, "hush-hush-too")
    return [
        owner.replay,
        create_run(document, who, scenario=source),
        create_comparison(document, LANES, who, source),
        create_experiment(document, who, {"axes": [classes], "seeds": 3, "warm_up_s": 0}, source),
        create_experiment(document, who, sizing | {"warm_up_s": 0}, source),
        create_hunt(protocol.document, who, 2, scenario=protocol),
    ]


def build_diagram(owner) -> dict:
    """A diagram that replays the private recording."""
    replay = owner.replay.document
    diagram = single(1, title=replay["title"], duration_s=5)
    diagram["config"]["parts"][0]["arrivals"] = replay["config"]["arrivals"]
    return diagram


def shared_tables(owner, compute) -> list[str]:
    """The ids of finished, public stress tests or searches for a fix, of a load balancer and of a diagram."""
    sources = ({"scenario": "hush-hush"}, {"document": build_diagram(owner)})
    keys = [compute(owner, source | {"tests": ["slow"]})["id"] for source in sources]
    for row in Experiment.objects.filter(pk__in=keys):
        with pytest.raises(Mistake, match="private recordings"):
            set_visibility(row, "public", owner.who)
        set_visibility(row, "public", owner.who, confirmed=True)
    return keys


def shared_question(owner) -> str:
    """The id of an answered, public question about a diagram that replays the private recording."""
    question = create_study("question", build_diagram(owner), {"key": "slower", "component": "api"}, owner.who)
    finish(question.pk)
    set_visibility(question, "public", owner.who, confirmed=True)
    return str(question.pk)


def shared_repeats(owner, original: Run | Comparison) -> str:
    """The id of finished, public repeats."""
    repeats = create_repeats(type(original).objects.get(pk=original.pk), owner.who)
    finish(repeats.pk)
    with pytest.raises(Mistake, match="private recordings"):
        set_visibility(repeats, "public", owner.who)
    set_visibility(repeats, "public", owner.who, confirmed=True)
    return str(repeats.pk)


def key_of(thing) -> str:
    return thing.key if isinstance(thing, Scenario) else str(thing.pk)


def address_of(thing) -> str:
    return f"/api/{COLLECTIONS[type(thing)]}/{key_of(thing)}/"


def secrets_in(text: str) -> list[str]:
    return [word for word in SECRETS if word in text]


def test_every_owned_model_is_accounted_for():
    assert set(owned_models()) == COLLECTIONS.keys() | WITHOUT_RECORDINGS


@pytest.mark.proof
def test_sharing_needs_confirmation_and_redacts_names(owner, things, client_of):
    assert {type(thing) for thing in things} == COLLECTIONS.keys()
    for thing in (thing for thing in things if not isinstance(thing, Hunt)):
        address, wanted = address_of(thing), {"visibility": "unlisted"}
        refused = owner.patch(address, wanted, "application/json")
        assert (refused.status_code, refused.json()["field"]) == (409, "confirm") and NAME in refused.json()["error"], address
        assert client_of().get(address).status_code == 404
        assert owner.patch(f"{address}?confirm=true", wanted, "application/json").status_code == 200
        status, text = read(client_of(), address)
        assert (status, secrets_in(text)) == (200, []), address
        assert NAME in read(owner, address)[1]


@pytest.mark.proof
def test_no_route_leaks_names_or_endpoints(owner, things, client_of):
    crash = {"kind": "crash", "target": "server-0"}
    worker.execute(things[1].pk, "here")
    things.append(guarded.branch(Run.objects.get(pk=things[1].pk), 10**9, crash, owner.who))
    for run in Run.objects.filter(state="queued"):
        worker.execute(run.pk, "here")
    objects = {name: [] for name in ("challenges", "assignments", "classes", *COLLECTIONS.values())}
    objects["recordings"] = [Recording.objects.get().key]
    for thing in things:
        if isinstance(thing, Experiment):
            finish(thing.pk)
        set_visibility(thing, "public", owner.who, confirmed=True)
        objects[COLLECTIONS[type(thing)]].append(key_of(thing))
    objects["questions"] = [shared_question(owner)]
    objects["repeats"] = [shared_repeats(owner, thing) for thing in things if isinstance(thing, Run | Comparison)]
    objects["stress-tests"] = shared_tables(owner, stress.compute)
    objects["fixes"] = shared_tables(owner, fixes.compute)
    assert {*Run.objects.values_list("state", flat=True), *Experiment.objects.values_list("state", flat=True)} == {"done"}
    stranger = client_of()
    answers = {address: read(stranger, address) for address in addresses(objects)}
    assert {address: secrets_in(text) for address, (_status, text) in answers.items() if secrets_in(text)} == {}
    endpoints = endpoints_of(Recording.objects.get())
    hashes = [*objects["recordings"], *map(sealed, endpoints), *Run.objects.values_list("digest", flat=True)]
    echoed = {address: text for address, (_status, text) in answers.items() if any(word in text for word in hashes)}
    assert [address for address in echoed if objects["recordings"][0] not in address] == []
    assert sum(status == 200 for status, _text in answers.values()) > 70
    assert ENDPOINTS[0] in read(owner, f"{address_of(things[1])}summary/")[1]


@pytest.mark.proof
def test_redacted_export_reproduces_results_with_aliases(owner, client_of):
    run = create_run(owner.replay.document, owner.who, visibility="unlisted")
    worker.execute(run.pk, "here")
    stranger = client_of()
    exported = json.loads(b"".join(stranger.get(f"/api/runs/{run.pk}/document.json")))
    copy = stranger.post("/api/runs/import/", exported, "application/json").json()
    worker.execute(copy["id"], "here")
    classes = stranger.get(f"/api/runs/{copy['id']}/summary/").json()["classes"]
    assert classes == exported["summary"]["classes"] and [row["name"] for row in classes] == ["endpoint-1", "endpoint-2"]
    assert exported["digest"] is None and stranger.get(f"/api/runs/{copy['id']}/").json()["older"] is None


@pytest.mark.parametrize("named", [0, 1])
def test_an_export_for_others_confirms_no_guessed_endpoint(owner, client_of, named):
    document, endpoints = owner.replay.document, endpoints_of(Recording.objects.get())
    classes = [*({"endpoint": name} for name in endpoints[1 : 1 + named]), {"name": "rest"}, {"name": "more"}]
    run = create_run(document | {"config": document["config"] | {"classes": classes}}, owner.who, visibility="unlisted")
    worker.execute(run.pk, "here")
    run.refresh_from_db()
    stranger = client_of()
    text = read(stranger, address_of(run))[1] + read(stranger, f"{address_of(run)}document.json")[1]
    assert [word for word in (Recording.objects.get().key, run.digest, *map(sealed, endpoints), *ENDPOINTS) if word in text] == []
    exported = json.loads(b"".join(stranger.get(f"{address_of(run)}document.json")))
    copy = stranger.post("/api/runs/import/", exported, "application/json").json()
    worker.execute(copy["id"], "here")
    summary = Run.objects.get(pk=copy["id"]).summary
    assert (summary["events"], summary["classes"]) == (run.summary["events"], exported["summary"]["classes"])


@pytest.mark.proof
def test_report_needs_confirmation_and_is_redacted(owner, things):
    address = f"{address_of(things[3])}report.html"
    assert owner.get(address).json()["field"] == "confirm"
    status, text = read(owner, f"{address}?confirm=true")
    assert (status, secrets_in(text)) == (200, [])


def test_a_hunt_cannot_replay_a_recording(owner):
    clients = {"name": "users", "kind": "clients", "arrivals": owner.replay.document["config"]["arrivals"], "asks": [{"part": "shop"}]}
    document = DOCUMENT | {"system": "architecture", "config": {"parts": [clients, {"name": "shop", "kind": "service"}]}}
    with pytest.raises(Mistake, match=r"Recording \w+ was not found"):
        create_hunt(document, owner.who, 2)


def test_adding_recording_to_shared_scenario_needs_confirmation(owner):
    replay, plain = ({"document": document, "visibility": "public"} for document in (owner.replay.document, DOCUMENT))
    assert owner.post("/api/scenarios/", replay, "application/json").status_code == 409
    assert owner.post("/api/scenarios/?confirm=true", replay, "application/json").status_code == 201
    address = f"/api/scenarios/{owner.post('/api/scenarios/', plain, 'application/json').json()['key']}/"
    statuses = [owner.patch(address + query, replay, "application/json").status_code for query in ("", "?confirm=true", "")]
    assert statuses == [409, 200, 200]


def test_deleting_the_recording_does_not_publish_its_name(owner, client_of):
    run = create_run(owner.replay.document, owner.who, visibility="unlisted")
    Recording.objects.all().delete()
    assert secrets_in(read(client_of(), address_of(run))[1]) == [] and NAME in read(owner, address_of(run))[1]


def test_a_deleted_recording_is_redacted_in_every_generated_title(owner):
    Recording.objects.all().delete()
    for ending in (": traffic replay", ": keep-alive policies", ", as recorded", ", and how long to keep what is idle"):
        run = Run(document=owner.replay.document | {"title": NAME + ending})
        assert redact(NAME + ending, run, Who()) == f"A private log{ending}"


def test_second_uploader_of_same_log_sees_endpoints(owner, person, client_of):
    user = person()
    other = client_of(user)
    store_recording(io.BytesIO(LOG.encode()), "access.log", None, "Mine", who_of(other, user))
    run = create_run(Scenario.objects.get(owner=user).document, who_of(other, user))
    assert secrets_in(read(other, address_of(run))[1]) == list(ENDPOINTS)


def test_challenge_rejects_recording_and_submission_needs_confirmation(owner):
    document = challenges()["slow-server"].document()
    with pytest.raises(Mistake, match="cannot use a recording"):
        save_challenge(document | {"scenario": owner.replay.document}, owner.who)
    assignment = create_assignment("Week 1", [Challenge.objects.create(key="slow", document=document)], owner.who)
    body = {"challenge": "slow", "run": str(create_run(owner.replay.document, owner.who).pk), "name": "Ada"}
    assert owner.post(f"/api/assignments/{assignment.pk}/hand-ins/", body, "application/json").json()["field"] == "confirm"
