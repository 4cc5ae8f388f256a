"""Every route in simulator/routes/table.py gives the same replies on a server and in the browser's engine, also to invalid requests.

A new route needs no entry here: its cases are derived from its request's declaration and example (request_cases.py).
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from importlib import import_module

import pytest

from simulator.browser_engine import routes as browser_routes
from simulator.routes import challenges, results, runs, workbench
from simulator.routes.table import SHARED, SITE_ONLY, Route
from simulator.runs import Mistake
from simulator.studies.api_requests import NewStudy
from simulator.studies.stress.api_requests import StressPosition, StressSource
from simulator.studies.study import Limits
from simulator.web.api.docs import document
from simulator.web.api.errors import first
from simulator.web.api.request_serializers import serializer_of
from tests.in_browser.both_sides import BALANCER, CRASH, LANES, RAFT, SCENARIO, SUBJECTS_BY_NOUN, BrowserSide, ServerSide
from tests.in_browser.parity import differences
from tests.in_browser.request_cases import UNKNOWN_ID, Case, derive_cases
from tests.in_browser.server import server_fixture  # noqa: F401

pytestmark = pytest.mark.slow

SERVER_ONLY = {
    r"GET (runs|comparisons|scenarios|challenges)/(\{key\}/)?": "A site's pages contain the built-in ones; My work is in the browser.",
    r"(PATCH|DELETE) (runs|comparisons)/\{id\}/": "A link is not stored, so it has no visibility and cannot be deleted.",
    r"(POST|PATCH|DELETE) (scenarios|challenges)/(\{key\}/)?": "Saving needs a database.",
    r"GET challenges/\{key\}/document.json": "Only a stored challenge has an author who may export it.",
    r"GET runs/\{id\}/(segments/.*|summary/)": "The engine sends these to the page that watches the run.",
    r"POST runs/(import|\{id\}/anew)/": "A link is always computed by the current engine.",
    r"GET (runs|comparisons)/\{id\}/file.html": "The engine has no network, so the page posts the files that it needs.",
    r"GET (systems/.*)?": "A site's pages contain the systems' descriptions.",
    r"\w+ (hunts|experiments|repeats|questions|fixes)/.*": "These need workers.",
    r"\w+ (recordings|judge)/.*": "The browser's download has no readers for uploads.",
    r"\w+ (assignments|classes|course)/.*": "These need accounts or sessions.",
}
"""The reason for each operation of the OpenAPI document that the table lacks."""

SCENARIO_CASES = [
    Case("a key", {"scenario": SCENARIO}),
    Case("a key and a document", {"scenario": SCENARIO, "document": RAFT}, ""),
    Case("a key and an empty document", {"scenario": SCENARIO, "document": {}}, ""),
    Case("an unknown key", {"scenario": "no-such-key"}),
    Case("an invalid document", {"document": RAFT | {"config": {"servers": 0}}}, "config.servers"),
    Case("another SLO", {"document": BALANCER, "objective": {"percentile": 99, "below_ms": 50}}),
    Case("an invalid SLO", {"document": BALANCER, "objective": {"below_ms": -1}}),
]
STRESS_SOURCES = {"document": BALANCER, "run": "{branch}", "comparison": "{comparison}", "stress_test": "{stress_test}"}
TWO_LANES = {"lanes": [{"title": "a"}, {"title": "b"}]}

FURTHER_CASES = {
    runs.NewRun: [
        *SCENARIO_CASES,
        Case("an unknown target", {"document": RAFT, "journal": [CRASH | {"target": "nobody"}]}, "journal.0.target"),
        Case("too many actions", {"document": RAFT, "journal": [CRASH] * 201}),
    ],
    runs.NewComparison: [
        *(case._replace(request=case.request | TWO_LANES) for case in SCENARIO_CASES),
        Case("a journal, which is ignored", {"document": BALANCER, "lanes": LANES, "journal": [CRASH]}),
        Case("an unknown option", {"document": BALANCER, "lanes": [LANES[0], {"title": "b", "config": {"x": 1}}]}, "lanes.1.config.x"),
    ],
    runs.DocumentOnly: [Case("an empty document", {"document": {}})],
    runs.Branching: [Case("an unknown kind", {"at_ns": 0, "action": {"kind": "nothing"}}, "action.kind")],
    runs.NewLanes: [Case("a third lane", {"lanes": [{"lane": 0}, {"lane": 2}]}, "lanes.1.lane")],
    workbench.LayoutChange: [Case("invalid positions", {"positions": {"api": "here"}}), Case("positions", {"positions": {"api": [1, 2]}})],
    challenges.Begin: [
        Case("a fixed option", {"options": {"servers": 1}}, "options.servers"),
        *(Case(f"the option {value}", {"options": {"retry_ms": value}}) for value in (300, -1, "300", [], None)),
    ],
    challenges.Judging: [Case("another run", {"run": "{run}"}), Case("an unknown run", {"run": UNKNOWN_ID})],
    StressSource: [
        Case("a key and a document", {"scenario": SCENARIO, "document": BALANCER}, "scenario"),
        Case("a protocol", {"scenario": SCENARIO}, "system"),
        Case("an unknown key", {"scenario": "no-such-key"}),
        Case("an unknown run", {"run": UNKNOWN_ID}),
        Case("a pool of one server", {"pool": {"servers": 1, "rate_per_s": 1, "service_ms": 1}}, "pool.servers"),
        *(Case(f"from a {name}", {name: source, "tests": ["crash"], "seeds": 2}) for name, source in STRESS_SOURCES.items()),
        Case("an unknown upstream", {"document": BALANCER, "upstream": "pool-2"}),
        Case("a recording, which only a server has", {"recording": "no-such-key"}),
    ],
}
"""What a schema cannot tell: rules across fields, and values that only the layers below refuse."""


def name_route(route: Route) -> str:
    return f"{route.method} {route.path}"


@pytest.fixture
def sides(server, monkeypatch):
    monkeypatch.setattr("simulator.runs.scheduling.task_queue.queue_experiment", lambda *_arguments, **_named: None)
    monkeypatch.setattr("simulator.browser_engine.studies.computation.LIMITS", Limits())  # a browser has time for fewer seeds
    return ServerSide(), BrowserSide()


def compare_route(route: Route, sides: tuple[ServerSide, BrowserSide]) -> Iterator[str]:
    """A sentence for each way in which the sides differ from each other, or from the declaration."""
    cases = [Case("no request", {})]
    if declared := route.load_request():
        cases = [*derive_cases(declared, is_query=route.method == "GET"), *FURTHER_CASES.get(declared, ())]
    has_placeholder = "{" in route.path
    subjects = SUBJECTS_BY_NOUN[route.path.partition("/")[0]] if has_placeholder else [""]
    # The first case goes to each subject and the others only to the first, in both languages in turn.
    exchanges = [(subject, cases[0], language) for subject in subjects for language in ("en", "zh-hans")]
    exchanges += [(subjects[0], case, ("en", "zh-hans")[number % 2]) for number, case in enumerate(cases[1:])]
    if has_placeholder:
        exchanges.append(("{unknown}", cases[0]._replace(name="an unknown id"), "en"))

    has_succeeded = False
    for subject, case, language in exchanges:
        served, local = (side.send(route, subject, case.request, language) for side in sides)
        name = f"{subject} {case.name}".strip()
        has_succeeded |= case is cases[0] and served.status == route.status
        if case.field is not None and (served.status, served.content.get("field")) != (400, case.field):
            yield f"{name}: expected a 400 for {case.field!r}, but the server gave {served!r:.200}"
        if served.status == local.status == 404 and served.content["field"] == local.content["field"] == "":
            continue  # the sentences must differ: a server hides what exists, and a browser explains its links
        if served.status != local.status:
            yield f"{name}: the server gave {served!r:.200}, and the browser {local!r:.200}"
            continue
        for path, ours, theirs in differences("reply", sort_keys(served._asdict()), sort_keys(local._asdict())):
            yield f"{name}: {path} is {ours!r:.200} on the server, and {theirs!r:.200} in the browser"
    if not has_succeeded:
        yield f"No subject answers {cases[0].name} with {route.status}. Give the request an example, or add to SUBJECTS_BY_NOUN."


def sort_keys(value: object) -> object:
    """PostgreSQL does not keep the order of an object's keys."""
    if isinstance(value, dict):
        return {name: sort_keys(value[name]) for name in sorted(value)}
    return [sort_keys(item) for item in value] if isinstance(value, list) else value


def group_routes() -> dict[str, list[Route]]:
    """Routes of the same noun share their subjects, which take most of the time. Those that only read come first.

    A route that starts a study is alone, because its example is also the subject of the others.
    """
    groups = defaultdict(list)
    for route in sorted(SHARED, key=lambda route: route.method != "GET"):
        is_alone = route.load_request() in (NewStudy, StressSource)
        groups[name_route(route) if is_alone else route.path.partition("/")[0]].append(route)
    return groups


@pytest.mark.proof_rows("POST stress-tests/", "comparisons")
@pytest.mark.parametrize("group", group_routes())
def test_both_sides_give_the_same_replies(group, sides):
    found = [f"{name_route(route)}: {sentence}" for route in group_routes()[group] for sentence in compare_route(route, sides)]
    assert not found, "\n".join(found)


class EitherSource(runs.NewRun):
    @classmethod
    def check_combination(cls, given):
        """The browser once ignored a document beside a key."""


@pytest.mark.parametrize(
    ("path", "name", "planted", "expected"),
    [
        ("runs/", "run_routes.NewRun", EitherSource, "a key and a document: the server gave Reply(status=400"),
        ("runs/{id}/verdicts/", "result_routes.translated_verdicts", lambda _verdicts: {}, "{run} no request: reply.content is"),
    ],
)
def test_a_planted_difference_is_found(sides, monkeypatch, path, name, planted, expected):
    monkeypatch.setattr(f"simulator.browser_engine.{name}", planted)
    (route,) = (route for route in SHARED if route.path == path)
    assert any(expected in sentence for sentence in compare_route(route, sides))


def list_operations() -> dict[str, dict]:
    paths = document()["paths"]
    return {f"{method.upper()} {path.removeprefix('/api/')}": paths[path][method] for path in paths for method in paths[path]}


def test_a_route_on_one_side_only_has_a_reason():
    served, shared = list_operations().keys(), set(map(name_route, SHARED))
    assert shared - served == set()
    assert [name for name in served - shared if not any(re.fullmatch(pattern, name) for pattern in SERVER_ONLY)] == []
    assert [pattern for pattern in SERVER_ONLY if not any(re.fullmatch(pattern, name) for name in served - shared)] == []
    assert [route for route in SITE_ONLY if route.server or not route.why_no_server or name_route(route) in served] == []
    assert len(browser_routes.ROUTES) == len(SHARED) + len(SITE_ONLY)
    for route in SITE_ONLY:
        module, _dot, function = route.browser.rpartition(".")
        assert callable(getattr(import_module(f"simulator.browser_engine.{module}"), function))


@pytest.mark.parametrize("route", SHARED, ids=name_route)
def test_the_openapi_document_has_the_declared_fields_and_status(route):
    operation = list_operations()[name_route(route)]
    documented = {parameter["name"] for parameter in operation.get("parameters", ()) if parameter["in"] == "query"}
    documented -= {"confirm"}  # only a server has private data, whose sharing needs consent
    if "requestBody" in operation:
        name = operation["requestBody"]["content"]["application/json"]["schema"]["$ref"].rpartition("/")[2]
        documented |= document()["components"]["schemas"][name]["properties"].keys()
    declared = route.load_request()
    models = [declared, declared.load_other_fields()] if declared else []
    assert documented == {name for model in models if model for name in model.model_fields}
    assert str(route.status) in operation["responses"]


ONCE_SERIALIZERS = [
    *(runs.DocumentOnly, runs.NewRun, runs.Branching, runs.NewComparison, runs.NewLanes, workbench.LayoutChange),
    *(results.ChosenAlternative, challenges.Begin, challenges.Judging, StressSource, StressPosition),
]
"""Django REST framework validated these bodies before, and clients may rely on its conversions. A new request need not be listed."""


@pytest.mark.parametrize("declared", ONCE_SERIALIZERS)
def test_a_declaration_accepts_and_converts_what_rest_frameworks_fields_do(declared):
    for case in derive_cases(declared):
        if "server_names" in case.name:  # no serializer ever had it
            continue
        body = case.request
        if isinstance(body, dict) and str(body.get("run")).startswith("{"):
            body = body | {"run": UNKNOWN_ID}
        serializer = serializer_of(declared)(data=body)
        if declared is StressPosition:
            serializer.fields["row"].trim_whitespace = False  # a JSON Schema cannot say so
        try:
            expected = as_json(serializer.validated_data) if serializer.is_valid() else first(serializer.errors)[0]
        except Mistake as mistake:
            expected = mistake.field
        try:
            found = declared.read(body).model_dump(exclude_unset=True)
        except Mistake as mistake:
            found = mistake.field
        assert is_part_of(found, expected), case.name


def as_json(validated: dict) -> dict:
    return json.loads(json.dumps(validated, default=str))


def is_part_of(given: object, with_defaults: object) -> bool:
    if isinstance(given, dict) and isinstance(with_defaults, dict):
        return all(is_part_of(value, with_defaults[name]) for name, value in given.items())
    if isinstance(given, list) and isinstance(with_defaults, list):
        return len(given) == len(with_defaults) and all(map(is_part_of, given, with_defaults))
    return type(given) is type(with_defaults) and given == with_defaults


def test_a_server_refuses_a_link_as_an_id(sides):
    (route,) = (route for route in SHARED if route.load_request() is StressSource)
    reply = sides[0].send(route, "", {"run": "raft.eNo1"}, "en")
    assert (reply.status, reply.content) == (400, {"error": "run must be a UUID.", "field": "run"})
