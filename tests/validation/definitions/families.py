"""The cases that are predicted from an access log."""

from dataclasses import dataclass, replace

from tests.validation.definitions.common import PAIRS, TWO, with_options
from tests.validation.setups import Server, Setup


@dataclass(frozen=True)
class Family:
    """Today's setup, whose access log is kept, and the changed setups that are predicted from that log."""

    name: str
    today: Setup
    changed: tuple[Setup, ...]

    @property
    def setups(self) -> tuple[Setup, ...]:
        return (self.today, *self.changed)


def family(today: Setup, other_name: str, other_balance: str) -> Family:
    """Another strategy, one server fewer and two more, with the same requests."""

    def variant(suffix: str, description: str, balance: str = today.balance, servers: tuple[Server, ...] = today.servers) -> Setup:
        runs = 3 if "least" in balance or "random" in balance else 1  # the others choose the same servers in every run
        return replace(today, name=f"{today.name}-{suffix}", description=description, balance=balance, servers=servers, runs=runs)

    return Family(
        today.name,
        variant("today", today.description),
        (
            variant(other_name, f"`{other_balance}`" if other_balance else "round robin", balance=other_balance),
            variant("minus1", "one server fewer", servers=today.servers[:-1]),
            variant("plus2", "two more servers", servers=today.servers + today.servers[-1:] * 2),
        ),
    )


SIX = (Server(),) * 6
KNOWN_FAMILIES = (
    family(Setup("b-nginx", "6 servers at 75 %, round robin", "nginx", "", SIX, 45, 90, seed=2), "least", "least_conn"),
    family(Setup("b-haproxy", "6 servers at 75 %, `roundrobin`", "haproxy", "roundrobin", SIX, 45, 90, seed=2), "least", "leastconn"),
    family(Setup("b-haproxy-12", "12 servers at 75 %", "haproxy", "roundrobin", SIX * 2, 90, 90, seed=4), "least", "leastconn"),
    family(
        Setup(
            "b-nginx-3workers", "5 servers of 3 workers, lognormal work", "nginx", "", (Server(workers=3),) * 5, 112.5, 90, "lognormal", 3
        ),
        "least",
        "least_conn",
    ),
    family(
        Setup("b-haproxy-lognormal", "6 servers, lognormal work", "haproxy", "roundrobin", SIX, 45, 90, "lognormal", 6),
        "least",
        "leastconn",
    ),
    family(
        Setup(
            "p-nginx-msec",
            "7 servers, bimodal work; the log has `$msec`",
            "nginx",
            "",
            (Server(),) * 7,
            45,
            90,
            "bimodal",
            61,
            log_format="msec",
        ),
        "two",
        TWO,
    ),
    family(
        Setup(
            "p-nginx-no-server",
            "6 servers at 70 %; the log names no server",
            "nginx",
            "",
            SIX,
            42,
            90,
            "lognormal",
            62,
            log_format="no_server",
        ),
        "least",
        "least_conn",
    ),
    family(Setup("p-nginx-least", "6 servers at 70 %, logged under `least_conn`", "nginx", "least_conn", SIX, 42, 90, seed=63), "rr", ""),
    family(
        Setup(
            "p-haproxy-least", "4 servers of 2 workers, logged under `leastconn`", "haproxy", "leastconn", PAIRS, 52, 90, "lognormal", 64
        ),
        "rr",
        "roundrobin",
    ),
    family(
        Setup(
            "p-haproxy-unequal",
            "one of 6 servers at 60 % of the speed, equal weights",
            "haproxy",
            "roundrobin",
            (Server(speed=0.6), *SIX[1:]),
            26,
            90,
            seed=65,
        ),
        "least",
        "leastconn",
    ),
    family(
        Setup(
            "p-nginx-weights",
            "2 of 6 servers twice as fast, with weight 2",
            "nginx",
            "",
            (Server(speed=2, weight=2),) * 2 + SIX[2:],
            54,
            90,
            "lognormal",
            66,
        ),
        "least",
        "least_conn",
    ),
    family(
        Setup(
            "p-haproxy-maxconn",
            "6 servers with `maxconn 1`: requests queue in the proxy",
            "haproxy",
            "roundrobin",
            with_options("maxconn 1", SIX),
            44,
            90,
            seed=67,
        ),
        "least",
        "leastconn",
    ),
    family(
        Setup(
            "p-nginx-hash",
            "5 servers of 2 workers, Zipf paths, `hash $request_uri`",
            "nginx",
            "hash $request_uri",
            (Server(workers=2),) * 5,
            40,
            90,
            seed=68,
            skewed_paths=True,
        ),
        "least",
        "least_conn",
    ),
)
"""Their logs were available while the fit was developed."""

BLIND_FAMILIES = (
    family(
        Setup("u-nginx-4workers", "4 servers of 4 workers, bimodal work", "nginx", "", (Server(workers=4),) * 4, 100, 90, "bimodal", 91),
        "least",
        "least_conn",
    ),
    family(
        Setup("u-nginx-two", "8 servers, logged under `random two least_conn`", "nginx", TWO, (Server(),) * 8, 56, 90, "lognormal", 92),
        "least",
        "least_conn",
    ),
    family(
        Setup(
            "u-nginx-processes",
            "6 servers of 2 workers, 4 worker processes without `zone`",
            "nginx",
            "",
            PAIRS + PAIRS[:2],
            84,
            90,
            seed=93,
            processes=4,
        ),
        "two",
        TWO,
    ),
    family(
        Setup("u-haproxy-random", "6 servers, logged under `random(2)`", "haproxy", "random(2)", SIX, 40, 90, seed=94), "rr", "roundrobin"
    ),
    family(
        Setup(
            "u-haproxy-weights",
            "2 of 6 servers 1.5 times as fast, weights 3:2",
            "haproxy",
            "roundrobin",
            (Server(speed=1.5, weight=3),) * 2 + (Server(weight=2),) * 4,
            46,
            90,
            "lognormal",
            95,
        ),
        "least",
        "leastconn",
    ),
    family(
        Setup(
            "u-haproxy-maxconn",
            "5 servers of 2 workers with `maxconn 2`",
            "haproxy",
            "leastconn",
            with_options("maxconn 2", PAIRS + PAIRS[:1]),
            68,
            90,
            seed=96,
        ),
        "rr",
        "roundrobin",
    ),
)
"""Chosen and measured after the fit was finished."""
