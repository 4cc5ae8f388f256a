"""A run embedded in a third-party page: framing is allowed, and the view is read-only and anonymous."""

import re

import pytest

from simulator.runs.models import State
from simulator.runs.runs.creation import create_comparison
from simulator.runs.shelf import set_visibility
from tests.web.conftest import DOCUMENT, who_of
from tests.web.test_pages import data_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
NOBODY = "00000000-0000-4000-8000-000000000000"


@pytest.fixture
def shared(visitor, run_of):
    """An unlisted Run owned by `visitor`: anyone with the link can see it."""
    return run_of(who_of(visitor), 3, State.DONE, visibility="unlisted")


def frameable(answer) -> bool:
    """Whether any page may frame this response."""
    return "X-Frame-Options" not in answer and "frame-ancestors" not in answer["Content-Security-Policy"]


def test_any_page_may_frame_a_shared_run_and_no_cookie_is_set(client, shared):
    answer = client.get(f"/embed/runs/{shared.pk}/?t=4.21")
    assert answer.status_code == 200 and frameable(answer) and not answer.cookies
    assert "Cookie" not in answer["Vary"], "it does not even look for one"
    policy = answer["Content-Security-Policy"]
    assert "script-src 'self'" in policy and "connect-src 'self'" in policy and "unsafe" not in policy
    data = data_of(answer)
    assert data["read_only"] and data["t_ns"] == 4_210_000_000 and data["original"] == f"/runs/{shared.pk}/"


def test_embed_is_anonymous_even_for_the_owner(visitor, shared):
    data = data_of(visitor.get(f"/embed/runs/{shared.pk}/"))
    (run,) = data["runs"]
    assert not (run["mine"] or run["can_act"] or data["who"]["may_create"] or data["trial"])


def test_a_comparison_is_framed_with_all_its_lanes(client, visitor):
    lanes = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
    made = create_comparison(DOCUMENT, lanes, who_of(visitor))
    assert client.get(f"/embed/compare/{made.pk}/").status_code == 404
    set_visibility(made, "unlisted", who_of(visitor))
    answer = client.get(f"/embed/compare/{made.pk}/")
    assert frameable(answer) and [run["lane_title"] for run in data_of(answer)["runs"]] == ["a", "b"]


def test_private_or_missing_run_shows_error_inside_the_frame(visitor, run_of):
    private = run_of(who_of(visitor), 3, State.DONE)
    for id in (private.pk, NOBODY):
        answer = visitor.get(f"/embed/runs/{id}/")
        text = re.sub(r"<head>.*</head>|<[^>]+>", "", answer.content.decode(), flags=re.DOTALL).strip()
        assert answer.status_code == 404 and frameable(answer) and text == "This run is private or no longer exists."


def test_nothing_else_may_be_framed(visitor, shared):
    for url in (f"/runs/{shared.pk}/", "/", "/runs/", f"/api/runs/{shared.pk}/", f"/embed/runs/{shared.pk}", "/accounts/login/"):
        assert not frameable(visitor.get(url)), url
    assert visitor.post(f"/embed/runs/{shared.pk}/").status_code == 405
