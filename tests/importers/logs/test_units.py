"""The unit of a bare duration is right, or it is a question: never a guess that is 1,000 times off."""

from random import Random

import pytest

from simulator.scenarios.mistake import Mistake
from tests.importers.logs.applications import js
from tests.importers.logs.reading import read
from tests.importers.logs.written import BEGIN_MS, clf, iso

pytestmark = pytest.mark.slow

FORMS = {
    "seconds": lambda ms: round(ms / 1000, 6),
    "milliseconds": round,
    "fractional milliseconds": lambda ms: round(ms, 2),
    "microseconds": lambda ms: round(ms * 1000),
    "nanoseconds": lambda ms: round(ms * 1e6),
}
TOMCAT = '%h %l %u %t "%r" %s %b %D'


def requests(mean_ms, seed=1, count=400):
    """(start, duration) in ms, in order of completion, with about four requests in flight and at least ten seconds of them."""
    rng = Random(seed)
    span = max(count * mean_ms / 4, 10_000)
    return sorted(((BEGIN_MS + int(rng.random() * span), mean_ms * rng.gammavariate(2, 0.5)) for _ in range(count)), key=sum)


def mean_or_question(text, mapping=None):
    try:
        return read(text, mapping).duration_ns.mean() / 1e6
    except Mistake as question:
        assert question.field == "mapping.duration_factor"
        return None


def access_log(mean_ms, form):
    return "".join(f'10.0.1.9 - - {clf(start)} "GET / HTTP/1.1" 200 5 {FORMS[form](took)}\n' for start, took in requests(mean_ms))


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("mean_ms", [2, 8, 30, 100, 400, 1500, 5000])
def test_a_bare_duration_is_read_correctly_or_asked_about(form, mean_ms):
    lines = [js(time=iso(int(start + took)), duration=FORMS[form](took)) for start, took in requests(mean_ms)]
    found = mean_or_question("\n".join(lines))
    assert found == pytest.approx(mean_ms, rel=0.1) or (found is None and not 30 <= mean_ms <= 100)


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("mean_ms", [3, 100, 9000])
@pytest.mark.parametrize("evidence", ["start column", "start line", "text column"])
def test_other_cells_settle_the_unit(form, mean_ms, evidence):
    lines = []
    for number, (start, took) in enumerate(requests(mean_ms, count=80)):
        more = {
            "start column": {"request_start": iso(start)},
            "start line": {"request_id": f"r{number}"},
            "text column": {"latency_human": f"{took:.3f}ms"},
        }[evidence]
        lines += [js(time=iso(start), msg="started", **more)] * (evidence == "start line")
        lines.append(js(time=iso(round(start + took)), msg="done", status=200, latency=FORMS[form](took), **more))
    assert mean_or_question("\n".join(lines)) == pytest.approx(mean_ms, rel=0.2)


@pytest.mark.parametrize("mapping", [None, {"format": "pattern", "pattern": TOMCAT}], ids=["detected", "pasted"])
@pytest.mark.parametrize(
    ("form", "mean_ms"),
    [("milliseconds", mean) for mean in (3, 20, 80, 400, 3000)] + [("microseconds", mean) for mean in (0.5, 3, 80, 3000)],
)
def test_tomcats_milliseconds_are_told_from_apaches_microseconds(form, mean_ms, mapping):
    found = mean_or_question(access_log(mean_ms, form), mapping)
    assert found == pytest.approx(mean_ms, rel=0.1) or (found is None and mean_ms < 1)


def test_the_question_shows_both_readings_and_can_be_answered():
    text = "".join(js(time=iso(start), duration=round(took / 1000, 3)) + "\n" for start, took in sorted(requests(4000)))
    with pytest.raises(Mistake, match=r"ambiguous.* ms if the values are milliseconds, and .* s if they are seconds"):
        read(text)
    assert read(text, {"format": "jsonl", "time": "time", "duration": "duration", "duration_factor": 1}).duration_ns.mean() > 3e9


def test_slow_nginx_requests_are_in_seconds():
    text = "".join(js(time_iso8601=iso(int(start + took)), request_time=f"{took / 1000:.3f}") + "\n" for start, took in requests(30_000))
    assert mean_or_question(text) == pytest.approx(30_000, rel=0.1)
