"""A log without durations, or a sampled one, gets no verdict and no table, but the way to a better log."""

from io import BytesIO, StringIO

import pytest

import distviz
from simulator.importers import logs
from simulator.inputs.exported_columns import recording_from
from simulator.inputs.exported_facts import exported_facts
from simulator.scenarios.mistake import Mistake
from simulator.studies.stress.verdict.log_gaps import describe_gap
from simulator.terminal.fix_report import write_search
from simulator.terminal.page import Page
from simulator.terminal.screen import Screen
from simulator.terminal.stress_report import write_stress

pytestmark = pytest.mark.slow

COMBINED = "".join(f'10.1.1.1 - - [14/Dec/2026:09:30:{at // 3:02} +0000] "GET /a HTTP/1.1" 200 2 "-" "x"\n' for at in range(170))
SAMPLED = "time,duration_ms,sample_rate\n" + "".join(f"{at / 3:.3f},{10 + at % 7},10\n" for at in range(170))
ZEROS = "time,duration_ms\n" + "".join(f"{at / 3:.3f},0\n" for at in range(170))
HAPROXY = "backend app\n  mode http\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n"
QUICK = {"tests": ["none"], "seeds": 2, "jobs": 1}


@pytest.fixture
def load(tmp_path):
    def load(log: str, proxy: str | None = None, options: dict | None = None) -> distviz.Scenario:
        (tmp_path / "access.log").write_text(log)
        (tmp_path / "proxy").write_text(proxy or "")
        config = distviz.read_proxy_config(tmp_path / "proxy") if proxy else None
        return distviz.load_scenario(distviz.read_log(tmp_path / "access.log", proxy_config=config), options)

    return load


@pytest.mark.parametrize("run", [distviz.stress, distviz.fix])
@pytest.mark.parametrize(
    ("log", "proxy", "word"),
    [(COMBINED, None, "log_format"), (COMBINED, HAPROXY, "option"), (SAMPLED, None, ""), (ZEROS, HAPROXY, "")],
    ids=["nginx by its format", "haproxy by its file", "sampled", "zeros"],
)
def test_no_verdict_and_no_table(load, run, log, proxy, word):
    found = run(load(log, proxy), **QUICK)
    result = found.result
    assert (found.passed, found.ok, result.tests, result.rows, found.report.tables) == (None, False, (), (), ())
    assert " ".join(found.summary["log_lines"]).partition(" ")[0] == word
    assert "<table" not in found.html() and word in found.html()
    page = Page(Screen.of(StringIO()))
    if run is distviz.stress:
        write_stress(page, result, result.measures[0])
    else:
        write_search(page, found)
    first_lines = [line.strip() for line in page.render().splitlines()[:6]]
    assert all(line in first_lines and line in repr(found) for line in result.log_lines)


@pytest.mark.parametrize(
    ("log", "options"), [(COMBINED, {"service.mean_ms": 20}), (SAMPLED, {"arrivals.growth": 10})], ids=["time", "rate"]
)
def test_scenario_may_state_what_the_log_lacks(load, log, options):
    assert distviz.stress(load(log, None, options), **QUICK).passed is not None


def test_other_servers_do_not_make_the_guess_a_statement(load):
    assert distviz.stress(load(COMBINED, None, {"servers.0.count": 13}), **QUICK).passed is None


def test_suggested_nginx_format_is_read_with_durations_methods_and_servers():
    pattern = describe_gap({"kind": "no_durations", "product": "nginx"}).lines[0].split("'")[1]
    values = {
        "remote_addr": "10.1.1.1",
        "time_local": "14/Dec/2026:09:30:00 +0000",
        "msec": "1797240600.{at:03}",
        "request_time": "0.012",
        "request": "GET /healthz HTTP/1.1",
        "status": "200",
        "body_bytes_sent": "2",
        "upstream_addr": "10.0.0.1:80",
        "upstream_response_time": "0.011",
    }
    for name, value in values.items():
        pattern = pattern.replace(f"${name}", value)
    log = logs.read(BytesIO("".join(pattern.format(at=20 * at) + "\n" for at in range(40)).encode()), "log")
    assert (log.duration_ns.max(), log.methods, log.health_path) == (12_000_000, {"GET": 40}, "/healthz")


def test_export_keeps_the_sampling_and_only_the_owner_gets_the_other_facts():
    log = logs.read(BytesIO(b"time,method,sample_rate\n0,GET,10\n1,POST,10\n"), "log")
    shared, own = (recording_from({"arrival_ns": [0]} | exported_facts(log, is_own), "log") for is_own in (False, True))
    assert (shared.facts, own.facts) == ({"is_sampled": True}, log.facts)
    with pytest.raises(Mistake):
        recording_from({"arrival_ns": [0], "facts": {"health_path": "/a\n  server x"}}, "log")
