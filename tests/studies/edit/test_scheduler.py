"""An editor's requests: their order, who cancels whom, their errors, and that the numbers are those of a direct comparison."""

import json
from itertools import pairwise

import pytest

from simulator.reports import language
from simulator.studies.edit.editor import bodies, comparing
from simulator.studies.edit.editor.scheduler import Scheduler
from simulator.studies.edit.editor.session import Allowance, Session
from simulator.studies.fix.balancer import offers
from simulator.studies.stress.balancer import cells
from tests.studies.edit.comparing import SHOP, compare, write_log
from tests.studies.edit.scheduling import HASTY, LOG, SMALL, ask, drain, files, list_results, open_shop

pytestmark = pytest.mark.slow


def write_pools(count):
    pools = [f"upstream p{n} {{ server 10.0.{n}.1; server 10.0.{n}.2 weight={n + 1}; }}\n" for n in range(count)]
    routes = [f"location /p{n} {{ proxy_pass http://p{n}; proxy_read_timeout {n + 10}s; }}\n" for n in range(count)]
    return "".join([*pools, "server {\n", *routes, "}\n"])


@pytest.fixture
def counting(monkeypatch):
    """A scheduler whose requests each reply twice."""
    monkeypatch.setattr(Session, "answer", lambda session, kind, body: iter([{"n": 1}, None, {"n": 2}]))
    return Scheduler()


@pytest.fixture
def observed(monkeypatch):
    """The seed of each run of a table's cell."""
    seeds, observe = [], cells.observe
    monkeypatch.setattr(cells, "observe", lambda config, seed, *more: seeds.append(seed) or observe(config, seed, *more))
    return seeds


@pytest.mark.parametrize(
    ("kind", "finishing"), [("open", {9}), ("edit", {0, 3, 9}), ("fix", {0, 1, 3, 9}), ("play", {0, 1, 2, 9}), ("patch", {0, 1, 2, 3, 9})]
)
def test_a_request_cancels_those_that_it_makes_stale(counting, kind, finishing):
    for number, earlier in enumerate(["open", "edit", "fix", "play"]):
        counting.ask(number, earlier, {})
    counting.ask(9, kind, {})
    messages = drain(counting)
    assert {message["id"] for message in messages} == {message["id"] for message in messages if "done" in message} == finishing


def test_a_patch_outlasts_an_open(counting):
    counting.ask(0, "patch", {})
    counting.ask(1, "open", {})
    assert [message["id"] for message in drain(counting) if "done" in message] == [1, 0]


def test_searches_wait_for_the_edit_that_they_refer_to(counting):
    for number, kind in enumerate(["edit", "note", "fix"]):
        counting.ask(number, kind, {})
    assert [message["id"] for message in drain(counting)][:3] == [0, 0, 0]


def test_requests_take_turns_once_the_base_is_open(counting):
    for number, kind in enumerate(["open", "edit", "play"]):
        counting.ask(number, kind, {})
    assert [message["id"] for message in drain(counting)] == [0, 0, 0, 1, 2, 1, 2, 1, 2]


@pytest.mark.soak_except("log")
@pytest.mark.parametrize("log", [None, LOG], ids=["example", "log"])
def test_the_final_result_is_that_of_a_direct_comparison(log):
    scheduler = Scheduler()
    open_shop(scheduler, log=log)
    first, *_others, last = list_results(ask(scheduler, "edit", files(HASTY)))
    assert all(cell["is_provisional"] for cell in first["rows"][0]["cells"])
    assert last["is_regression"]
    assert last == compare(SHOP, HASTY, log and write_log(), **SMALL).document()


def test_a_newer_edit_interrupts_a_run_and_leaves_no_trace_of_it(observed):
    def type_on():
        if len(observed) == 4 and not typed:  # in the second seed of the first full cell
            typed.append(scheduler.ask(2, "edit", files(HASTY)))

    typed = [None]
    scheduler = Scheduler(type_on)
    open_shop(scheduler)
    del observed[:], typed[:]
    scheduler.ask(1, "edit", files(HASTY))
    while not typed:
        scheduler.step()
    assert len(scheduler.session.outcomes) == 2, "only the previews were completed"
    messages = drain(scheduler)
    assert {message["id"] for message in messages} == {2}
    assert list_results(messages)[-1] == compare(SHOP, HASTY, **SMALL).document()


def test_rows_fill_in_and_only_an_edited_pool_is_run_again(observed):
    scheduler, text = Scheduler(), write_pools(3)
    open_shop(scheduler, text)
    first = list_results(ask(scheduler, "edit", files(text)))[0]
    assert [row["cells"][0]["state"] == "pending" for row in first["rows"]] == [False, True, True]
    observed.clear()
    ask(scheduler, "edit", files(text.replace("timeout 11s", "timeout 21s")))
    assert sorted(observed) == [1, 1, 2, 2, 3, 3], "two tests, in which the preview's seed is not run twice"


def test_a_warm_up_runs_cells_but_keeps_nothing(observed):
    scheduler = Scheduler()
    assert ask(scheduler, "warm", {}) == [{"id": 1, "done": True}]
    assert observed
    assert (scheduler.session.baseline, scheduler.session.outcomes) == (None, {})


@pytest.mark.parametrize("kind", ["open", "edit"])
def test_a_syntax_error_has_its_place(kind):
    scheduler = Scheduler()
    open_shop(scheduler)
    with language.override("zh-hans"):
        [message] = ask(scheduler, kind, files(SHOP.replace("10s;", "10s")))
    assert message["error"] | {"message": ""} == {"message": "", "field": "file", "status": 400, "file": "main.conf", "line": 11}
    assert not message["error"]["message"].isascii()


def test_a_failed_open_leaves_no_base():
    scheduler = Scheduler()
    open_shop(scheduler)
    open_shop(scheduler, "}")
    assert ask(scheduler, "edit", files(SHOP))[0]["error"]["status"] == 409


def test_the_slo_may_be_text():
    scheduler = Scheduler()
    open_shop(scheduler, objective="p95 <= 400 ms")
    objective = scheduler.session.baseline.pools[0].objective
    assert (objective.percentile, objective.below_ms) == (0.95, 400)


@pytest.mark.parametrize(
    ("body", "field", "status"),
    [
        ({"files": None}, "files", 400),
        ({"files": {}}, "files", 400),
        ({"files": {"a.conf": 1}}, "files.a.conf", 400),
        ({"files": {"a\n": SHOP}}, "files", 400),
        ({"files": {"": SHOP}}, "files", 400),
        ({"files": dict.fromkeys(map(str, range(bodies.MAX_FILES + 1)), "")}, "files", 400),
        ({"files": {"a.conf": "é" * (bodies.MAX_BYTES // 2 + 1)}}, "files", 413),
        (files("\ud800"), "", 400),
        ({"log": "text"}, "log", 400),
        ({"log": LOG | {"content": "é!"}}, "log", 400),
        ({"log": LOG | {"content": "AAAA" * 400_000}}, "log", 413),
        ({"log": LOG | {"content": ""}}, "log", 400),
        ({"conditions": []}, "conditions", 400),
        ({"conditions": {"objective": "fast"}}, "objective", 400),
        ({"conditions": {"lode": 2}}, "lode", 400),
        ({"conditions": {"load": 1000}}, "load", 413),
        ({"conditions": {"seeds": 100}}, "upstream", 413),
    ],
)
def test_a_wrong_or_excessive_body_is_refused(body, field, status):
    *_log_is_kept, message = ask(Scheduler(allowance=Allowance(1 << 20, runs=500, requests=5_000_000)), "open", files(SHOP) | body)
    assert (message["error"]["field"], message["error"]["status"]) == (field, status)


def test_an_include_never_reads_the_hosts_files(tmp_path):
    (tmp_path / "pool.conf").write_text("server 10.0.0.1; server 10.0.0.2;")
    text = f"upstream a {{ include {tmp_path}/pool.conf; }} server {{ location / {{ proxy_pass http://a; }} }}"
    assert "error" in open_shop(Scheduler(), text)
    assert "done" in open_shop(Scheduler(), text.replace(f"include {tmp_path}/pool.conf;", (tmp_path / "pool.conf").read_text()))


def test_a_bug_is_logged_without_the_users_text_and_ends_only_its_request(monkeypatch, caplog):
    scheduler, marker = Scheduler(), "marker" + "-7f3a"
    with monkeypatch.context() as patch:
        patch.setattr(comparing, "Baseline", lambda version, *more: {}[version.texts["main.conf"]])
        message = open_shop(scheduler, marker)
    assert message["error"]["status"] == 500
    assert "KeyError" in caplog.text
    assert "open_base" in caplog.text
    assert marker not in caplog.text + json.dumps(message)
    assert "done" in open_shop(scheduler)


def test_a_step_of_the_notes_checks_at_most_one_remedy(monkeypatch):
    """No beat interrupts the checks, and a browser's worker gets a new edit only between steps."""
    checked, scheduler = [], Scheduler()
    monkeypatch.setattr(offers, "_is_offered", lambda *_arguments: checked.append(1))
    open_shop(scheduler, HASTY)
    scheduler.ask(2, "edit", files(HASTY))
    scheduler.ask(3, "note", {"pool": "pool-1", "test": "crash"})
    counts = [0]
    while len(checked) < 5:
        scheduler.step()
        counts.append(len(checked))
    assert max(after - before for before, after in pairwise(counts)) == 1
