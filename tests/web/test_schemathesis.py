"""The OpenAPI document against the code: invented requests, in-process, with a fixed seed. No server error, no lie."""

import json
from functools import cache

import pytest
import schemathesis
from django.core.wsgi import get_wsgi_application
from hypothesis import HealthCheck, Phase, given, seed
from hypothesis import settings as hypothesis
from hypothesis.strategies import booleans
from schemathesis import GenerationMode, checks

from simulator.runs.challenges.submissions import create_assignment
from simulator.runs.experiments.creation import create_experiment
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.runs.studies.creation import create_study
from simulator.runs.studies.repeats import create_repeats
from simulator.runs.scheduling import task_queue
from simulator.runs.models import Challenge, Experiment, Hunt, Run, State
from simulator.runs.runs import worker
from simulator.scenarios.challenges.library import challenges
from simulator.web.api.docs import document
from tests.runs.conftest import PROTOCOL
from tests.studies.questions import single
from tests.web.conftest import DOCUMENT, who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
checks.load_all_checks()
CHECKS = checks.CHECKS.get_by_names(
    ["not_a_server_error", "status_code_conformance", "content_type_conformance", "response_schema_conformance"])


def operations() -> list[tuple[str, str]]:
    """(method, path) of every operation in the document."""
    return [(method.upper(), path) for path, facts in document()["paths"].items()
            for method in ("get", "post", "patch", "delete") if method in facts]


def protocol(path: str) -> bool:
    """Whether the operation is about a run of a protocol, and of no other."""
    return any(word in path for word in ("/why/", "/messages.", "/history.", "/shiviz.", "/chrome-trace.", "/verdicts/"))


@cache
def loaded():
    """The document with the application behind it: what schemathesis reads from the sources is read once."""
    schema = schemathesis.openapi.from_dict(json.loads(json.dumps(document())))
    schema.app = get_wsgi_application()
    return schema


@pytest.fixture
def known(visitor, scenario_of, run_of, recording_of, monkeypatch, settings, path):
    """The id or key of one of what the path is about; every Run is done at once and nobody asks too often."""
    monkeypatch.setattr(task_queue, "queue", lambda run_id: Run.objects.filter(pk=run_id).update(state=State.DONE))
    monkeypatch.setattr(task_queue, "queue_hunt", lambda hunt_id, generation, chains=1: Hunt.objects.filter(pk=hunt_id).update(state=State.DONE))
    monkeypatch.setattr(task_queue, "queue_experiment", lambda experiment_id, generation, chains=1: (
        Experiment.objects.filter(pk=experiment_id).update(state=State.DONE)))
    settings.DISTVIZ_THROTTLES = {}
    who = who_of(visitor)

    def run() -> str:
        if path.endswith("/file.html"):  # the interactive file needs a real summary
            return str(compute_run().pk)
        made = create_run(PROTOCOL, who) if protocol(path) else run_of(who, 2, State.DONE)
        Run.objects.filter(pk=made.pk).update(state=State.DONE)
        return str(made.pk)

    def compute_run() -> Run:
        made = run_of(who, duration_s=1)
        worker.execute(made.pk, "test")
        return Run.objects.get(pk=made.pk)

    def repeats() -> str:
        return str(create_repeats(compute_run(), who).pk)

    def challenge() -> Challenge:
        return Challenge.objects.create(key="commit-in-doubt", document=challenges()["commit-in-doubt"].document(), **who.marks())

    make = {
        "runs": run, "repeats": repeats,
        "challenges": lambda: challenge().key, "assignments": lambda: str(create_assignment("Week 3", [challenge()], who).pk),
        "comparisons": lambda: str(create_comparison(DOCUMENT, [{"title": "a", "config": {}}, {"title": "b", "config": {}}], who).pk),
        "hunts": lambda: str(create_hunt(PROTOCOL, who, 10).pk),
        "experiments": lambda: str(create_experiment(DOCUMENT, who, {"axes": [{"path": "servers.0.count", "values": [1, 2]}], "seeds": 2}).pk),
        "questions": lambda: str(create_study("question", single(10), {"key": "down", "component": "api"}, who).pk),
        "stress-tests": lambda: str(create_study("stress", DOCUMENT, {"seeds": 2}, who).pk),
        "studies": lambda: str(create_study("hunt", PROTOCOL, {"seeds": 10}, who).pk),
        "fixes": lambda: str(create_study("fix", DOCUMENT, {"seeds": 2}, who).pk),
        "scenarios": lambda: scenario_of(who).key, "recordings": lambda: recording_of(who).key, "systems": lambda: "load_balancer",
    }
    return make.get(noun_of(path), str)()


def noun_of(path: str) -> str:
    """What the path is about; "" for the root."""
    return path.split("/")[2] if path.count("/") > 2 else ""


def list_cases():
    """Parameter values: one valid request for each operation, and many valid and invalid ones in the soak."""
    for method, path in operations():
        rounds = [(GenerationMode.POSITIVE, 1, [] if method in ("POST", "PATCH") else pytest.mark.proof)]
        rounds += [(mode, 20, pytest.mark.soak) for mode in GenerationMode]
        for mode, examples, marks in rounds:
            yield pytest.param(method, path, mode, examples, id=f"{mode.value}-{examples}-{method} {path}", marks=marks)


@pytest.mark.parametrize(("method", "path", "mode", "examples"), list(list_cases()))
def test_invented_requests(visitor, known, method, path, mode, examples):
    operation = loaded()[path][method]
    cookies = {name: cookie.value for name, cookie in visitor.cookies.items()}
    headers = {"X-CSRFToken": cookies["csrftoken"]}

    @seed(20)
    @hypothesis(max_examples=examples, deadline=None, database=None, phases=[Phase.explicit, Phase.generate],
                suppress_health_check=list(HealthCheck))
    @given(case=operation.as_strategy(generation_mode=mode), whole=booleans())
    def invented(case, whole):
        for name in case.path_parameters:
            case.path_parameters[name] = 1 if name == "number" else known
        if whole and isinstance(case.body, dict) and "document" in case.body:
            case.body["document"] = PROTOCOL if noun_of(path) == "hunts" else DOCUMENT  # what is invented never gets past the check of documents
        case.call_and_validate(headers=headers, cookies=cookies, checks=CHECKS)

    invented()
