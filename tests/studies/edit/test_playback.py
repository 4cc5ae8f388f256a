"""The playback of a cell, against the cell's own totals and against theory."""

import json

import pytest

from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.playback import plan_playback
from simulator.studies.edit.editor.playback_lanes import MAX_ROWS
from simulator.studies.edit.editor.session import Session
from simulator.studies.stress.balancer.cells import Runner
from tests.studies.edit.comparing import SHOP, read_base, run_comparison, write_log

pytestmark = pytest.mark.slow

FIRST = "    server 10.0.1.1:80 max_fails=0;\n"
LEAST = SHOP.replace(FIRST, f"    least_conn;\n{FIRST}")


def open_session(base, edited, log=None, **request):
    session = Session()
    session.comparison = run_comparison(read_base(base, log, **request), edited)
    return session


def play(session, test, **body):
    pool = session.comparison.tests[0].pool
    (reply,) = filter(None, session.answer("play", {"pool": pool, "test": test, **body}))
    return json.loads(json.dumps(reply["playback"]))


def write_pool(servers):
    return SHOP.replace(FIRST, "".join(f"server 10.1.{number // 200}.{number % 200}:80;\n" for number in range(servers - 2)))


@pytest.fixture(scope="module")
def session():
    return open_session(SHOP, LEAST, write_log())


@pytest.mark.parametrize("test", ["none", "crash", "unreachable", "hang", "slow", "errors", "deploy", "spike"])
def test_steps_add_up_to_the_cells_own_run(session, test):
    comparison, playback = session.comparison, play(session, test)
    pair = next(pair for pair in comparison.tests if pair.test["key"] == test)
    index = pair.edited.seeds.index(playback["seed"])
    for lane, outcome in zip(playback["lanes"], comparison.get_outcomes(pair), strict=True):
        assert sum(lane["harmed"]) == outcome.result["harmed"][index]
        assert sum(lane["harmed"]) + sum(lane["timely"]) == outcome.result["counted"][index]
    shares = [harmed / counted for harmed, counted in zip(outcome.result["harmed"], outcome.result["counted"], strict=True)]
    assert shares[index] == sorted(shares)[1]


def test_round_robin_gives_a_failing_server_its_third_during_the_band(session):
    playback = play(session, "errors")
    lane, step_ns = playback["lanes"][0], (playback["until_ns"] - playback["from_ns"]) / 60
    first, end = (round((at_ns - playback["from_ns"]) / step_ns) for at_ns in playback["band_ns"])
    (victim,) = (row for row in lane["rows"] if any(row["faults"]))
    assert victim["faults"] == [""] * first + ["errors"] * (end - first) + [""] * (60 - end)
    attempts = sum(sum(row["attempts"][first:end]) for row in lane["rows"])
    assert sum(victim["failed"]) == pytest.approx(attempts / 3, abs=2)


@pytest.mark.parametrize("fault", ["crash", "unreachable", "hang", "slow", "errors"])
def test_added_fault_hits_both_lanes_and_keeps_the_past(session, fault):
    calm = play(session, "none")
    broken = play(session, "none", actions=[{"at_ns": (calm["from_ns"] + calm["until_ns"]) // 2, "server": 1, "fault": fault}])
    for before, after in zip(calm["lanes"], broken["lanes"], strict=True):
        assert [row["faults"] for row in after["rows"]] == [[""] * 60, [""] * 30 + [fault] * 30, [""] * 60]
        assert [row["attempts"][:30] for row in after["rows"]] == [row["attempts"][:30] for row in before["rows"]]
        assert after["rows"] != before["rows"]


@pytest.mark.parametrize("test", ["crash", "hang", "deploy"])
@pytest.mark.parametrize("fault", ["crash", "hang"])
def test_added_fault_leaves_no_action_that_the_stage_would_refuse(session, test, fault):
    actions = [{"at_ns": at_s * 10**9, "server": server, "fault": fault} for server in range(3) for at_s in (1, 12)]
    playback = plan_playback(session.comparison, {"pool": session.comparison.tests[0].pool, "test": test, "actions": actions})
    cell = playback.cells[0]
    (run,) = Runner.from_plan(cell.details, cell.inputs, lambda: None).observe(cell.scenario, [playback.seed])
    assert not run.has_skipped
    assert run.totals.timely < run.totals.sent


def test_load_multiplies_the_requests(session):
    usual, double = (sum(sum(row["attempts"]) for row in play(session, "none", load=load)["lanes"][0]["rows"]) for load in (1, 2))
    assert double == pytest.approx(2 * usual, rel=0.1)


def test_servers_are_paired_by_name():
    session = open_session(SHOP, SHOP.replace(FIRST, ""), tests=["none"])
    playback = play(session, "none", actions=[{"at_ns": 0, "server": server, "fault": "slow"} for server in (0, 2)])
    assert playback["names"] == {"0": "10.0.1.1", "1": "10.0.1.2", "2": "10.0.1.3"}
    assert [[row and row["faults"][0] for row in lane["rows"]] for lane in playback["lanes"]] == [["slow", "", "slow"], [None, "", "slow"]]


def test_comment_leaves_one_lane():
    assert len(play(open_session(SHOP, f"# new\n{SHOP}", tests=["none"]), "none")["lanes"]) == 1


@pytest.mark.parametrize("servers", [7, 120])
def test_large_pool_has_few_rows_with_every_server_once(servers):
    session = open_session(write_pool(servers), write_pool(servers), tests=["crash"], traffic={"rate_per_s": 100})
    playback = play(session, "crash", actions=[{"at_ns": 0, "server": servers - 1, "fault": "slow"}])
    assert len(playback["rows"]) == MAX_ROWS
    assert sorted(server for row in playback["rows"] for server in row) == list(range(servers))
    assert [servers - 1] in playback["rows"]
    rows = playback["lanes"][0]["rows"]
    assert {row["faulty"][20] / row["servers"] for row in rows} == {0, 1}


@pytest.mark.parametrize(
    ("body", "field"),
    [({"test": "other"}, "test"), ({"load": 0}, "load"), ({"actions": [{"at_ns": 0, "server": 0, "fault": "x"}]}, "actions.0.fault")],
)
def test_invalid_request_names_its_field(session, body, field):
    with pytest.raises(Mistake) as error:
        play(session, **{"test": "none"} | body)
    assert error.value.field == field
