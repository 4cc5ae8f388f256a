"""The search alone, on made-up systems whose best fix is known. Each is a function from remedies to the failing share of each test.

The keys "TEST:failed" and "TEST:posts" give the shares of errors, and of the POSTs that failed or were late.
"""

import json
import random

import pytest

from simulator.engine.round_numbers import round_count, round_up
from simulator.scenarios.mistake import Mistake
from simulator.studies.fix.locks import breaks_lock, check_locks
from simulator.studies.fix.search.course import search
from simulator.studies.fix.search.evidence import Evidence
from simulator.studies.fix.search.harm import find_harm, require_any_harm
from simulator.studies.fix.tasks import SETUP, Task, read_task
from tests.proof import single_seeds

pytestmark = pytest.mark.slow

TESTS = {"none": "first", "crash": "goal", "hang": "goal", "spike": "goal", "storm": "check"}
SEEDS = {"screen": 1, "search": 2, "confirm": 10}
FINE, REQUESTS = 0.001, 100_000


def item(key, *companions, setting=None, added=0):
    return {"key": key, "setting": setting or key, "companions": list(companions), "added": added}


def ladder(most):
    return [item(f"+{count}", setting="servers", added=count) for count in range(1, most + 1)]


def count_added(remedies):
    return sum(int(key) for key in remedies if key.startswith("+"))


def measure(system, task):
    shares = system(set(task.candidate), task.phase)
    if shares is None:
        return None
    measured = []
    for test in task.tests:
        share, noise = shares.get([*TESTS][test], FINE), random.Random(f"{task.phase}{test}")
        harmed = [round(REQUESTS * share * noise.uniform(0.97, 1.03)) for _seed in range(SEEDS[task.phase])]
        passes = sum(harmed) <= 0.01 * REQUESTS * len(harmed)
        counted, key = [REQUESTS] * len(harmed), [*TESTS][test]
        failed, posts = (round(sum(counted) * shares.get(f"{key}:{part}", 0)) for part in ("failed", "posts"))
        measured.append({"counted": counted, "harmed": harmed, "failed": failed, "passes": passes, "attempts": 1, "p99_ms": 1})
        if posts:
            measured[-1]["unrepeatable"] = [sum(counted) // 5, posts // 5]
    return measured


def run(system, menu, load=0.7, outcomes=None, selected=TESTS, rest=(), **setup):
    tests = [{"key": key, "role": role if key in selected else "check", "suite_role": role} for key, role in TESTS.items()]
    tests = [{"key": test["key"], "role": "rest"} if test["key"] in rest else test for test in tests]
    setup |= {"menu": menu, "tests": tests, "objective": {"below_ms": 100, "failure_share": 0.01}, "load": load, "details": {}}
    results = {SETUP: setup}
    while (outcome := search(results)).tasks:
        assert not results.keys() & outcome.tasks
        results |= {read_task(json.loads(json.dumps(task))): measure(system, task) for task in outcome.tasks}
        if outcomes is not None:
            outcomes.append(outcome)
    return outcome


def two_faults(remedies, _phase):
    return {"crash": FINE if "retry" in remedies else 0.05, "hang": FINE if "least" in remedies else 0.08}


def test_nothing_is_tried_if_everything_passes():
    outcome = run(lambda _remedies, _phase: {}, [item("retry"), *ladder(3)])
    assert (outcome.settings, outcome.servers, outcome.evidence.count_candidates()) == (None, None, 0)


def test_a_fix_has_only_the_changes_that_a_test_needs():
    outcome = run(two_faults, [item("idle"), item("least"), item("useless"), item("retry"), *ladder(3)])
    assert outcome.settings.candidate == ("least", "retry") and outcome.servers is None
    assert outcome.settings.needs == {"least": ("fails", (2,)), "retry": ("fails", (1,))}


def test_a_cell_that_is_not_searched_on_is_still_confirmed_and_counted():
    outcome = run(two_faults, [item("retry")], rest=["hang"])
    whole = outcome.evidence.cover_table()
    assert (whole.goals, whole.list_passed("confirm", outcome.settings.candidate)) == ([0, 1, 2, 3], [0, 1, 3])
    assert outcome.evidence.find("search", ("retry",), 2) is None


def test_harm_in_such_a_cell_withdraws_the_fix():
    def system(remedies, _phase):
        return {"crash": FINE if "retry" in remedies else 0.05, "spike": 0.3 if "retry" in remedies else FINE}

    assert run(system, [item("retry")], rest=["spike"]).settings is None


def test_such_a_cell_is_searched_on_if_nothing_else_fails():
    assert run(two_faults, [item("least"), item("retry")], rest=["crash", "hang"]).settings.candidate == ("least", "retry")


def test_of_equal_remedies_the_first_on_the_menu_wins():
    def system(remedies, _phase):
        return {"hang": 0.0011 if "usual" in remedies else FINE if "rare" in remedies else 0.08}

    assert run(system, [item("usual", setting="strategy"), item("rare", setting="strategy")]).settings.candidate == ("usual",)


def test_remedies_that_work_only_together_are_found_through_their_companions():
    def system(remedies, _phase):
        return {"hang": FINE if {"timeout", "eject"} <= remedies else 0.08}

    assert run(system, [item("timeout", "eject"), item("eject")]).settings.candidate == ("timeout", "eject")
    assert run(system, [item("timeout"), item("eject")]).settings is None


def test_a_remedy_is_also_tried_with_only_the_companion_that_it_requires():
    def system(remedies, _phase):
        if "statuses" in remedies and "retry" not in remedies:
            return None
        return {"crash": FINE if "statuses" in remedies else 0.05, "hang": 0.9 if "unchecked" in remedies else FINE}

    menu = [item("retry"), item("statuses", "retry", "unchecked") | {"requires": "retry"}, item("unchecked")]
    outcome = run(system, menu)
    assert outcome.settings.candidate == ("retry", "statuses")
    assert outcome.evidence.find("screen", ("statuses",), 1) is None and outcome.evidence.find("screen", ("retry", "statuses"), 1)


def test_a_remedy_that_causes_a_storm_is_rejected_for_a_harmless_one():
    def system(remedies, _phase):
        return {
            "hang": FINE if "retry" in remedies else 0.005 if "least" in remedies else 0.08,
            "storm": 0.75 if "retry" in remedies else 0.02,
        }

    outcome = run(system, [item("retry"), item("least")])
    assert outcome.settings.candidate == ("least",) and outcome.alternative is None


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"storm": 0.02}, {"storm": 0.03}),
        ({"spike": 0.05}, {"spike": 0.06}),
        ({"none": 0.001}, {"none": 0.004}),
        ({"spike": 0.009}, {"spike": 0.011}),
        ({"spike": 0.16}, {"spike": 0.07, "spike:posts": 0.31}),
        ({"storm": 0.28}, {"storm": 0.09, "storm:failed": 0.09}),
    ],
    ids=["check", "goal", "usual load", "lost pass", "POSTs", "errors for late responses"],
)
def test_no_gain_makes_up_for_a_harm_so_the_trade_is_only_an_alternative(before, after):
    def system(remedies, _phase):
        return after if remedies else {"crash": 0.9, "hang": 0.9} | before

    outcome = run(system, [item("limit")])
    assert outcome.settings is None and outcome.alternative.candidate == ("limit",)


def test_a_rise_within_the_tolerance_is_no_harm():
    def system(remedies, _phase):
        return {"storm": 0.023} if remedies else {"hang": 0.9, "storm": 0.02}

    outcome = run(system, [item("least")])
    assert outcome.settings.candidate == ("least",) and outcome.alternative is None


def test_a_collapse_in_one_run_is_harm():
    def measure_storm(harmed):
        return [{"counted": [1000] * 10, "harmed": harmed, "failed": 0, "passes": False, "attempts": 1, "p99_ms": 1}]

    results = {
        SETUP: {"menu": [], "tests": [{"key": "storm", "role": "check"}], "objective": {"below_ms": 100}},
        Task("confirm", (), (0,)): measure_storm([20] * 10),
        Task("confirm", ("retry",), (0,)): measure_storm([900] + [20] * 9),
    }
    assert find_harm(Evidence(results), "confirm", ("retry",), 0) == (0, "failed_or_late", 0.02, 0.108, None)


def test_a_harmful_candidate_is_repaired_by_a_change_that_is_useless_alone():
    def system(remedies, _phase):
        is_storm = "retry" in remedies and "budget" not in remedies
        return {"hang": FINE if "retry" in remedies else 0.08, "storm": 0.75 if is_storm else 0.02}

    assert run(system, [item("retry"), item("budget")]).settings.candidate == ("retry", "budget")


def test_settings_beside_servers_that_are_added_by_hand_are_harmless_without_them():
    def system(remedies, _phase):
        has_room = count_added(remedies) >= 2
        is_storm = "retry" in remedies and not has_room
        return {"hang": FINE if "retry" in remedies else 0.08, "spike": FINE if has_room else 0.2, "storm": 0.75 if is_storm else 0.02}

    menu = [item("retry"), *ladder(4)]
    assert run(system, menu).servers.candidate == ("retry", "+2")
    assert run(system, menu, adds_by_hand=True).servers.candidate == ("+2",)


def test_a_candidate_that_only_the_fresh_seeds_defeat_is_no_alternative():
    def system(remedies, phase):
        helps = "timeout" in remedies and phase != "confirm"
        return {
            "crash": FINE if "retry" in remedies else 0.05,
            "hang": FINE if helps else 0.08,
            "storm": 0.05 if "timeout" in remedies else 0.02,
        }

    outcome = run(system, [item("retry"), item("timeout")])
    assert outcome.settings.candidate == ("retry",) and outcome.alternative is None


def test_a_change_is_kept_if_it_prevents_the_harm_of_another():
    def system(remedies, _phase):
        is_storm = "retry" in remedies and "budget" not in remedies
        return {"hang": FINE if "retry" in remedies else 0.08, "storm": 0.75 if is_storm else 0.02}

    outcome = run(system, [item("retry", "budget"), item("budget")])
    assert outcome.settings.needs == {"retry": ("fails", (2,)), "budget": ("harm", (4,))}


def test_what_helps_only_on_the_seeds_of_the_search_is_dropped():
    def system(remedies, phase):
        return two_faults(remedies, phase) | {"spike": FINE if "lucky" in remedies and phase != "confirm" else 0.05}

    assert run(system, [item("least"), item("lucky"), item("retry")]).settings.candidate == ("least", "retry")


def test_harm_that_only_the_fresh_seeds_show_withdraws_the_fix():
    def system(remedies, phase):
        return {"hang": FINE if remedies else 0.08, "storm": 0.9 if remedies and phase == "confirm" else 0.02}

    assert run(system, [item("retry")]).settings is None


def test_the_next_best_candidate_takes_the_place_of_one_that_the_fresh_seeds_withdraw():
    def system(remedies, phase):
        return two_faults(remedies, phase) | {"storm": 0.9 if "retry" in remedies and phase == "confirm" else 0.02}

    assert run(system, [item("least"), item("retry")]).settings.candidate == ("least",)


def test_a_search_whose_candidates_are_all_withdrawn_runs_again_without_their_remedies():
    def system(remedies, phase):
        is_strong = "strong" in remedies
        hang = FINE if is_strong else 0.03 if "modest" in remedies else 0.08
        return {"hang": hang, "storm": 0.9 if is_strong and phase == "confirm" else 0.02}

    menu = [*(item(f"with{number}", "strong") for number in range(4)), item("strong"), item("modest")]
    assert run(system, menu).settings.candidate == ("modest",)


@pytest.mark.parametrize("needed", [1, 2, 7, 20])
def test_the_second_fix_has_the_fewest_servers(needed):
    def system(remedies, phase):
        return two_faults(remedies, phase) | {"spike": FINE if count_added(remedies) >= needed else 0.2}

    outcome = run(system, [item("least"), item("retry"), *ladder(20)])
    assert (outcome.settings.candidate, outcome.servers.candidate) == (("least", "retry"), ("least", "retry", f"+{needed}"))


def test_a_milder_failure_that_needs_more_servers_decides():
    def system(remedies, _phase):
        needs = {"none": (2, 0.5), "crash": (3, 0.4), "hang": (9, 0.02)}
        return {test: share for test, (servers, share) in needs.items() if count_added(remedies) < servers}

    assert run(system, ladder(12)).servers.candidate == ("+9",)


@pytest.mark.parametrize("searched", [0, 3])
def test_a_server_is_added_if_the_fresh_seeds_need_it(searched):
    def system(remedies, phase):
        return {"spike": FINE if count_added(remedies) >= searched + (phase == "confirm") else 0.2}

    assert run(system, ladder(8)).servers.candidate == (f"+{searched + 1}",)


@pytest.mark.parametrize(("menu", "fix"), [([], ("+5",)), ([item("retry")], ("retry", "+2"))])
def test_a_test_that_fails_only_in_between_needs_a_setting_or_more_servers(menu, fix):
    def system(remedies, _phase):
        is_awkward = 0 < count_added(remedies) < 5 and "retry" not in remedies
        return {"spike": FINE if count_added(remedies) >= 2 else 0.2, "crash": 0.03 if is_awkward else FINE}

    assert run(system, [*menu, *ladder(8)]).servers.candidate == fix


def test_an_overload_gets_servers_first_and_the_setting_with_the_most_timely_responses():
    def system(remedies, _phase):
        share = FINE if count_added(remedies) >= 4 else 0.2 if "shed" in remedies else 0.85 if "shuffle" in remedies else 0.9
        return dict.fromkeys(TESTS, share)

    outcomes = []
    outcome = run(system, [item("shuffle"), item("shed"), *ladder(10)], load=1.2, outcomes=outcomes)
    assert outcome.servers.candidate == ("+4",) and [(key, need.kind) for key, need in outcome.settings.needs.items()] == [
        ("shed", "worse")
    ]
    assert next(step for step in outcomes if step.settings or step.servers).settings is None


def test_remedies_that_do_not_go_together_are_skipped():
    def system(remedies, phase):
        return None if {"least", "retry"} <= remedies else two_faults(remedies, phase)

    assert run(system, [item("least"), item("retry")]).settings.candidate == ("least",)


@pytest.mark.parametrize("seed", single_seeds(4, soak=20))
def test_on_any_system_the_search_ends_and_its_fixes_are_confirmed(seed):
    def system(remedies, phase):
        noise = random.Random(f"{seed}{sorted(remedies)}")
        if remedies and noise.random() < 0.1:
            return None
        return {
            test: noise.choice([FINE, 0.009, 0.05, 0.5]) * random.Random(f"{noise.random()}{phase}").uniform(0.5, 1.5) for test in TESTS
        }

    outcomes = []
    outcome = run(system, [*map(item, "abcdef"), *ladder(6)], load=[0.7, 1.2][seed % 2], outcomes=outcomes)
    progress = [step.progress for step in (*outcomes, outcome)]
    assert len(outcomes) < 150 and progress == sorted(progress) and progress[-1] == 1
    for found in filter(None, (outcome.settings, outcome.servers)):
        assert found.candidate and set(found.needs) == set(found.candidate)
        assert not require_any_harm(outcome.evidence, "confirm", found.candidate)
    assert outcome.settings is None or not count_added(outcome.settings.candidate)
    assert outcome.servers is None or count_added(outcome.servers.candidate)


def test_fewer_tests_keep_a_fix_that_only_the_other_tests_lead_to():
    def system(remedies, _phase):
        return {"hang": FINE if "least" in remedies else 0.08, "crash": FINE if {"least", "retry"} <= remedies else 0.05}

    assert run(system, [item("least"), item("retry")], selected=["crash"]).settings.candidate == ("least", "retry")


@pytest.mark.parametrize("seed", single_seeds(5, soak=30))
def test_fewer_tests_never_lose_a_fix_that_the_whole_suite_finds(seed):
    draw = random.Random(seed)
    cures = {test: set(draw.sample("abcde", draw.randint(1, 2))) for test in ("crash", "hang", "spike")}
    culprit, guard = draw.sample("abcde", 2)

    def system(remedies, _phase):
        shares = {test: FINE if cure <= remedies else 0.08 for test, cure in cures.items()}
        return shares | {"storm": 0.5 if culprit in remedies and guard not in remedies else 0.02}

    menu = [item(key) for key in "abcde"]
    whole = run(system, menu)
    for test in whole.evidence.list_passed("confirm", whole.settings.candidate if whole.settings else ())[1:]:
        narrow = run(system, menu, selected=[[*TESTS][test]])
        assert narrow.evidence.list_passed("confirm", narrow.settings.candidate) == [test]


def test_values_are_round():
    assert [round_up(value) for value in (0.011, 1, 1.2, 290, 300, 301, 690, 5001)] == [0.015, 1, 1.5, 300, 300, 500, 1000, 10_000]
    assert [round_count(value) for value in (0, 1.1, 4, 12)] == [1, 2, 5, 15]


def test_a_lock_names_a_kind_or_an_option_of_any_item():
    before = {"parts": [{"name": "shop", "threads": 4}, {"name": "db", "threads": 8}], "timeout_ms": 5}
    after = before | {"parts": [{"name": "shop", "threads": 4}, {"name": "db", "threads": 9}]}
    locks = ("parts", "parts.threads", "parts.db.threads", "parts.1", "parts.shop", "config.timeout_ms")
    assert [breaks_lock([lock], before, after) for lock in locks] == [True, True, True, True, False, False]
    assert breaks_lock(["limit"], [{"limit": 1}, {"limit": 2}, {"limit": 1}], [{"limit": 1}, {"limit": 2}, {"limit": 2}])
    assert not breaks_lock(["limit"], [{"limit": 1}], [{"limit": 1}, {"limit": 1}])
    check_locks([*locks, "retries"], ["retries"], before)
    with pytest.raises(Mistake, match="no setting"):
        check_locks(["parts.cache"], ["retries"], before)
