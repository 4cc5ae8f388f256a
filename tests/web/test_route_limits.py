"""Every route has a rate limit, which stops one client but not a lecture hall behind one address."""

import re
import runpy
import sys
from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import pytest
from django.urls import URLResolver

from simulator.runs.access import Who
from simulator.runs.course import live
from simulator.runs.histories import verdicts
from simulator.runs.models import CourseClass
from simulator.studies.single_flight import SingleFlight
from simulator.web import urls
from simulator.web.throttling import Sender
from tests.stack import ROOT
from tests.web.conftest import who_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

HALL, STUDENTS = "192.0.2.1", 1000
SAMPLES = {"uuid": str(uuid4()), "int": "0"}
REGEX_SAMPLES = {"admin/^(?P<app_label>": "admin/auth/", "admin/(?P<url>.*)$": "admin/x"}
UNLIMITED = {"api/^.*$"}
"""The API's 404, which does no work."""


def routes(patterns, prefix=""):
    for entry in patterns:
        route = prefix + str(entry.pattern)
        yield from routes(entry.url_patterns, route) if isinstance(entry, URLResolver) else [route]


def address(route: str) -> str:
    sample = next((sample for start, sample in REGEX_SAMPLES.items() if route.startswith(start)), None)
    return "/" + (sample or re.sub(r"<(?:(\w+):)?\w+>", lambda found: SAMPLES.get(found[1], "1"), route))


@pytest.fixture
def deployed(settings, monkeypatch):
    """The rates of a deployment, under a clock that stands still."""
    monkeypatch.setenv("DISTVIZ_OPEN", "0")
    settings.DISTVIZ_THROTTLES = runpy.run_path(str(ROOT / "distviz" / "settings.py"))["DISTVIZ_THROTTLES"]
    monkeypatch.setattr("simulator.web.throttling.time.time", lambda: 1000.0)
    return settings.DISTVIZ_THROTTLES


@pytest.mark.proof
@pytest.mark.parametrize(("method", "scope"), [("get", "read"), ("post", "write")])
def test_every_route_is_limited(client, settings, method, scope):
    settings.DISTVIZ_THROTTLES = {f"{scope}-visitor": (1, 3600)}
    Sender(Who(), "127.0.0.1").wait_s(scope)
    found = set(routes(urls.urlpatterns)) - UNLIMITED
    assert {"classes/<uuid:id>/join/", "api/course/answers/", "admin/auth/user/"} <= found
    for route in sorted(found):
        response = getattr(client, method)(address(route))
        if response.status_code == 405 and method == "post":  # refused before any work
            continue
        assert response.status_code == 429 and 0 < int(response["Retry-After"]) <= 3600, route
        assert "Too many requests: try again in" in response.text, route


def test_a_hall_fits_into_the_rates_of_a_deployment(deployed):
    for scope, each in {"read": 8, "write": 2, "heavy": 1, "code": 2}.items():
        assert {f"{scope}-{role}" for role in ("visitor", "member", "address")} <= set(deployed)
        assert deployed[f"{scope}-address"][0] >= STUDENTS * each + deployed[f"{scope}-visitor"][0]  # beside one abusive browser
    assert deployed["read-visitor"][0] >= 3 * STUDENTS  # first visits and embedded stages have no cookie
    guesses, seconds = deployed["code-address"]
    assert guesses / seconds >= 50  # or a few wrong codes a second would lock the hall out


def test_one_client_is_limited_with_one_cookie_with_none_and_with_many(deployed):
    def allowed(browsers) -> int:
        return sum(not Sender(Who(), HALL, browser).wait_s("heavy") for browser in browsers)

    assert allowed(["abusive"] * 100) == allowed([""] * 100) == 60
    assert allowed(f"student-{number}" for number in range(STUDENTS)) == STUDENTS
    assert allowed(f"rotated-{number}" for number in range(500)) == 1500 - STUDENTS - 2 * 60
    assert not Sender(Who(), "192.0.2.2").wait_s("heavy")


def test_pages_and_rest_tell_browsers_apart_and_count_members_by_account(settings, client_of, person):
    settings.DISTVIZ_OPEN = False
    settings.DISTVIZ_THROTTLES = {"read-visitor": (2, 3600), "read-address": (5, 3600), "read-member": (1, 3600)}
    first, second, member = client_of(), client_of(), client_of(person())
    assert first.get("/follow/").status_code == second.get("/follow/").status_code == 200  # these set the cookies
    assert [first.get(url).status_code for url in ("/follow/", "/api/", "/follow/", "/api/")] == [200, 200, 429, 429]
    assert [second.get("/api/").status_code for _ in range(2)] == [200, 429]  # the address's limit
    assert [member.get("/follow/").status_code for _ in range(2)] == [200, 429]


def test_an_ipv6_network_is_one_address(settings):
    settings.DISTVIZ_THROTTLES = {"read-visitor": (1, 3600)}
    assert [bool(Sender(Who(), one).wait_s("read")) for one in ("2001:db8::1", "2001:db8::2", "2001:db8:1::1")] == [False, True, False]


def test_concurrent_requests_do_not_exceed_the_limit(settings):
    settings.DISTVIZ_THROTTLES = {"read-visitor": (300, 10**9)}
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        with ThreadPoolExecutor(4) as pool:
            assert sum(pool.map(lambda _: sum(not Sender(Who(), HALL).wait_s("read") for _ in range(150)), range(4))) == 300
    finally:
        sys.setswitchinterval(interval)


def test_only_a_trace_that_must_be_computed_is_heavy(settings, client, monkeypatch, django_assert_num_queries):
    settings.DISTVIZ_THROTTLES = {"read-visitor": (100, 3600), "heavy-visitor": (1, 3600)}
    monkeypatch.setattr(live, "_traces", SingleFlight(2))
    monkeypatch.setattr(live, "_question_trace", lambda run: b"trace")
    with django_assert_num_queries(0):
        responses = [client.get("/learn/leader-election/trace/0/") for _ in range(3)]
    assert [(response.content, "Cookie" in response["Vary"]) for response in responses] == [(b"trace", False)] * 3
    refused = client.get("/learn/quorum/trace/0/")
    assert refused.status_code == 429 and int(refused["Retry-After"]) > 0


def test_cached_verdicts_are_not_heavy(settings, visitor, run_of, monkeypatch):
    run = run_of(who_of(visitor))
    settings.DISTVIZ_THROTTLES = {"heavy-visitor": (1, 3600)}
    Sender(Who(), "127.0.0.1").wait_s("heavy")
    monkeypatch.setattr(verdicts, "_kept", SingleFlight(1))
    assert visitor.get(f"/api/runs/{run.pk}/verdicts/").status_code == 429
    verdicts._kept.do(run.pk, dict)
    assert visitor.get(f"/api/runs/{run.pk}/verdicts/").status_code == 409  # admitted; a load balancer has no history


def test_tables_of_a_class_and_saving_a_challenge_are_heavy(settings, client_of, person):
    teacher, learner = client_of(user := person()), client_of(other := person())
    key = CourseClass.objects.create(title="Monday", owner=user, visibility="unlisted").pk
    settings.DISTVIZ_THROTTLES = {"heavy-member": (1, 3600)}
    for account in (user, other):
        Sender(Who(account), HALL).wait_s("heavy")
    for url in (f"/classes/{key}/", f"/api/classes/{key}/progress.csv", f"/api/classes/{key}/programs.csv"):
        assert teacher.get(url).status_code == 429
    assert teacher.post("/challenges/new/").status_code == 429
    assert learner.get(f"/classes/{key}/").status_code == 200
