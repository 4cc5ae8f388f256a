"""The race on idle upstream connections: its window, its remedies, its rate against theory, and the reference implementation."""

import math
import random

import pytest
from pydantic import ValidationError

from simulator.engine.clock import MS, S
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.ignored import KEEP_ALIVE, ignored_settings
from simulator.systems.load_balancer.layout import RESET, ROW
from tests.proof import fixed_soak_seeds, seeds
from tests.systems.load_balancer.drawn import drawn_proxy
from tests.systems.load_balancer.twins import STRATEGIES, Recording, balancer, compare, do, drawn_actions, drawn_options

pytestmark = pytest.mark.slow

RECORDING = "0" * 16
NGINX_RETRIES = {"retries": 10, "target": "untried", "backoff_ms": 0, "retry_on": ["timeout", "crashed", "refused"]}


def setup(server=None, keep_alive=None, **options):
    """One server that takes 10 ms, 5 ms away, with a keep-alive timeout of 100 ms."""
    return {
        "servers": [{"slots": 50, "keep_alive_s": 0.1} | (server or {})],
        "service": {"law": "deterministic", "mean_ms": 10},
        "server_delay": {"law": "constant", "delay_ms": 5},
        "keep_alive": {"on": True} | (keep_alive or {}),
    } | options


def replayed(sent_ms, options):
    arrivals = {"arrivals": {"law": "recorded", "recording": RECORDING}}
    return balancer(options | arrivals, S, inputs={RECORDING: Recording([round(ms * MS) for ms in sent_ms])})


def summary_of(run):
    run.advance(run.cut.duration_ns)
    return run.summary()


def resets(sent_ms, options):
    return summary_of(replayed(sent_ms, options))["outcomes"]["reset"]


@pytest.mark.parametrize(
    ("second_ms", "delay_ms", "expected"), [(109.9, 0, 0), (110, 0, 1), (119.9, 0, 1), (120, 0, 0), (126.9, 7, 1), (127, 7, 0)]
)
def test_the_window_is_one_round_trip_plus_the_close_delay(second_ms, delay_ms, expected):
    """The first response leaves at 15 ms, so the server closes at 115 ms, and its FIN arrives at 120 ms."""
    assert resets([0, second_ms], setup({"close_delay_ms": delay_ms})) == expected


@pytest.mark.parametrize(("idle_timeout_s", "expected"), [(0.09, 0), (0.1, 1), (None, 1)])
def test_the_balancer_must_close_first_by_a_round_trip(idle_timeout_s, expected):
    assert resets([0, 110], setup(keep_alive={"idle_timeout_s": idle_timeout_s})) == expected


@pytest.mark.parametrize(("pool", "expected"), [({}, 0), ({"reuse": "fifo"}, 1), ({"reuse": "fifo", "pool_size": 1}, 0)])
def test_order_and_size_decide_which_connection_is_reused(pool, expected):
    """Two connections become idle at 20 and 35 ms. At 115 ms only the older one is about to be closed."""
    assert resets([0, 15, 115], setup(keep_alive=pool)) == expected


def test_a_connection_whose_request_timed_out_is_not_reused():
    assert resets([0, 115], setup(timeout_ms=18)) == 0


@pytest.mark.parametrize("target", ["server-0", "balancer-0"])
def test_a_crash_closes_idle_connections(target):
    run = replayed([0, 115], setup(detection_ms=0))
    do(run, 50 * MS, "crash", target)
    do(run, 60 * MS, "restart", target)
    assert summary_of(run)["ok"] == 2


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"retries": NGINX_RETRIES}, 0),
        ({"retries": NGINX_RETRIES, "non_idempotent_share": 1}, 1),
        ({"retries": {"retries": 3, "retry_on": ["refused"]}}, 1),
        ({"retries": {"retries": 1, "retrier": "client"}}, 0),
    ],
)
def test_a_reset_is_retried_like_a_crash_if_the_request_is_idempotent(options, expected):
    found = summary_of(replayed([0, 115], setup(**options)))
    assert (found["outcomes"]["reset"], found["ok"]) == (expected, 2 - expected)


def test_a_reset_counts_towards_max_fails():
    options = setup({"count": 2}, strategy={"name": "round_robin"}, passive={"on": True})
    found = summary_of(replayed([0, 1, 115, 300, 400, 600], options))
    assert [server["sent"] for server in found["servers"]] == [2, 4]


def test_the_rate_of_resets_is_that_of_an_idle_gap_ending_in_the_window():
    """Poisson arrivals and rare overlaps: the previous request was sent between T and T + RTT ago, and was not reset itself."""
    rate, timeout_s, round_trip_s = 20, 0.05, 0.002
    options = setup(
        {"keep_alive_s": timeout_s},
        {"pool_size": 1},
        arrivals={"law": "poisson", "rate_per_s": rate},
        service={"law": "deterministic", "mean_ms": 0.001},
        server_delay={"law": "constant", "delay_ms": round_trip_s * 500},
    )
    found = summary_of(balancer(options, 20_000 * S, keep=False))
    in_window = math.exp(-rate * timeout_s) - math.exp(-rate * (timeout_s + round_trip_s))
    assert found["outcomes"]["reset"] / found["sent"] == pytest.approx(in_window / (1 + in_window), rel=0.06)


def test_without_reuse_results_do_not_mention_resets_and_the_server_timeout_gets_a_warning():
    options = setup(keep_alive={"on": False})
    assert "reset" not in summary_of(replayed([0, 115], options))["outcomes"]
    assert [warning[0] for warning in ignored_settings(Config.model_validate(options))] == [KEEP_ALIVE]


def test_the_pools_are_bounded():
    with pytest.raises(ValidationError, match="4,096"):
        Config.model_validate(setup(keep_alive={"pool_size": 1024}, balancers={"count": 5}))


@pytest.mark.parametrize("tried", [*seeds(4, 0), *fixed_soak_seeds(40)])
def test_kernel_and_oracle_agree(tried):
    seen = 0
    for seed in tried:
        draw = random.Random(f"keep-alive {seed}")
        options = drawn_options(draw, draw.choice(STRATEGIES)) | {"server_delay": {"law": "uniform", "minimum_ms": 0, "maximum_ms": 4}}
        options = drawn_proxy(draw, options) if seed % 2 else options
        servers = [options["servers"][0] | {"count": 1}] if seed % 5 == 1 else options["servers"]
        options |= {
            "servers": [
                group | {"keep_alive_s": draw.choice([0.002, 0.01] + [None] * index), "close_delay_ms": draw.choice([0, 3])}
                for index, group in enumerate(servers)
            ],
            "keep_alive": {
                "on": True,
                "idle_timeout_s": draw.choice([None, 0.009, 1]),
                "pool_size": draw.choice([1, 2, 32]),
                "reuse": draw.choice(["lifo", "fifo"]),
            },
            "non_idempotent_share": draw.choice([0, 0.5]),
        }
        actions = drawn_actions(draw, S, 10)
        compare(options, seed, actions, S)
        run = balancer(options, S // 4, seed)
        summary_of(run)
        seen += sum(row[ROW.index("answer")] == RESET for row in run.finished)
    assert seen > len(tried)
