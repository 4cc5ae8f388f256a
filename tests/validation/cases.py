"""The cases. `REPLAYS` are simulated with the true arrivals and work; `FAMILIES` are predicted from an access log."""

from dataclasses import dataclass, replace

from tests.validation.setups import Fault, Server, Setup


def outage(start: float, end: float, *servers: int) -> tuple[Fault, ...]:
    return tuple(Fault(at, kind, server) for at, kind in ((start, "crash"), (end, "restart")) for server in servers)


def hang(start: float, end: float, server: int) -> tuple[Fault, ...]:
    return Fault(start, "pause", server), Fault(end, "resume", server)


def with_options(options: str, servers: tuple[Server, ...] = (Server(),) * 5) -> tuple[Server, ...]:
    return tuple(replace(server, options=options) for server in servers)


RUNS = 5
"""For a setup whose result varies from run to run."""

SLOW = (Server(speed=1 / 3), *[Server()] * 4)
MIXED = (Server(speed=2, weight=4), Server(speed=1.5, weight=3), *[Server(speed=0.5)] * 3)
ONE_BACKUP = (Server(workers=2), Server(workers=2), Server(workers=4, options="backup"))
TWO_BACKUPS = (Server(workers=2), Server(workers=2), *with_options("backup", (Server(workers=3),) * 2))
IN_TURN = (Fault(20, "crash", 0), Fault(25, "crash", 1), Fault(45, "restart", 0), Fault(45, "restart", 1))
DIES = {"rate": 30, "faults": outage(20, 40, 2), "runs": RUNS}
HANGS = {"rate": 25, "faults": hang(20, 40, 2), "runs": RUNS}
ALL_DIE = {"rate": 30, "faults": outage(20, 35, *range(5)), "runs": RUNS}
TWO = "random two least_conn"
REDISPATCH = "option redispatch"

FIRST_SERIES = (
    Setup("a1-nginx-rr", "5 equal servers at 80 %; round robin", "nginx", ""),
    Setup("a1-nginx-least", "`least_conn`", "nginx", "least_conn", runs=RUNS),
    Setup("a1-nginx-two", "`random two least_conn`", "nginx", TWO, runs=RUNS),
    Setup("a1-haproxy-rr", "`roundrobin`", "haproxy", "roundrobin"),
    Setup("a1-haproxy-least", "`leastconn`", "haproxy", "leastconn", runs=RUNS),
    Setup("a1-haproxy-two", "`random(2)`", "haproxy", "random(2)", runs=RUNS),
    Setup("a2-nginx-rr", "one server 3 times slower; round robin overloads it", "nginx", "", SLOW, 20, 60),
    Setup("a2-nginx-least", "`least_conn` at 74 %", "nginx", "least_conn", SLOW, 32, runs=RUNS),
    Setup("a2-nginx-least-other-day", "the same, other requests", "nginx", "least_conn", SLOW, 32, seed=5, runs=RUNS),
    Setup("a2-nginx-two", "`random two least_conn`", "nginx", TWO, SLOW, 32, runs=RUNS),
    Setup("a2-haproxy-least", "`leastconn`", "haproxy", "leastconn", SLOW, 32, runs=RUNS),
    Setup("a2-haproxy-two", "`random(2)`", "haproxy", "random(2)", SLOW, 32, runs=RUNS),
    Setup(
        "a2-haproxy-two-weight100",
        "the same, all weights 100",
        "haproxy",
        "random(2)",
        tuple(replace(server, weight=100) for server in SLOW),
        32,
        runs=RUNS,
    ),
    Setup("a3-nginx-rr", "weights and speeds 4:3:1:1:1 at 70 %; round robin", "nginx", "", MIXED, 35, 60),
    Setup("a3-nginx-least", "`least_conn`", "nginx", "least_conn", MIXED, 35, runs=RUNS),
    Setup("a3-nginx-two", "`random two least_conn`", "nginx", TWO, MIXED, 35, runs=RUNS),
    Setup("a3-haproxy-rr", "`roundrobin`", "haproxy", "roundrobin", MIXED, 35, 60),
    Setup("a3-haproxy-least", "`leastconn`", "haproxy", "leastconn", MIXED, 35, runs=RUNS),
    Setup("a3-haproxy-two", "`random(2)`", "haproxy", "random(2)", MIXED, 35, runs=RUNS),
    Setup("a4-nginx", "one server dead from 20 to 40 s at 60 %; defaults", "nginx", "", **DIES),
    Setup("a4-nginx-least", "`least_conn`", "nginx", "least_conn", **DIES),
    Setup("a4-haproxy", "`roundrobin`, `check`", "haproxy", "roundrobin", **DIES),
    Setup("a4-haproxy-redispatch", "with `option redispatch`", "haproxy", "roundrobin", directives=(REDISPATCH,), **DIES),
    Setup("a4-haproxy-two", "`random(2)`", "haproxy", "random(2)", **DIES),
    Setup(
        "a5-nginx",
        "one server hangs from 20 to 40 s at 50 %; `proxy_read_timeout 2s`",
        "nginx",
        "",
        directives=("proxy_read_timeout 2s",),
        **HANGS,
    ),
    Setup(
        "a5-haproxy-tcpcheck",
        "`timeout server 2s`, plain `check`",
        "haproxy",
        "roundrobin",
        directives=("timeout server 2s",),
        **HANGS | {"runs": 1},
    ),
    Setup(
        "a5-haproxy-httpchk", "with `option httpchk`", "haproxy", "roundrobin", directives=("timeout server 2s", "option httpchk"), **HANGS
    ),
    Setup("a6-haproxy-maxconn-rr", "`maxconn 1`, `roundrobin` at 80 %", "haproxy", "roundrobin", with_options("maxconn 1")),
    Setup("a6-haproxy-maxconn-least", "`maxconn 1`, `leastconn`", "haproxy", "leastconn", with_options("maxconn 1")),
    Setup("a6-nginx-maxconns", "`max_conns=2`", "nginx", "", with_options("max_conns=2"), runs=RUNS),
    Setup("a6-nginx-backup", "two servers die in turn, a `backup` takes over", "nginx", "", ONE_BACKUP, 30, faults=IN_TURN, runs=RUNS),
    Setup("a7-nginx-4workers", "4 worker processes, `least_conn`, no `zone`, at 80 %", "nginx", "least_conn", processes=4, runs=RUNS),
    Setup("a7-nginx-4workers-reuseport", "with `reuseport`", "nginx", "least_conn", processes=4, listen="reuseport", runs=RUNS),
    Setup(
        "a7-nginx-4workers-zone",
        "with `reuseport` and `zone`",
        "nginx",
        "zone pool 64k; least_conn",
        processes=4,
        listen="reuseport",
        runs=RUNS,
    ),
    Setup("a8-nginx-hash", "`hash $request_uri consistent`, 500 paths, one server dead", "nginx", "hash $request_uri consistent", **DIES),
    Setup("a8-haproxy-uri", "`balance uri`, one server dead", "haproxy", "uri", **DIES),
    Setup("a9-nginx", "all servers dead from 20 to 35 s", "nginx", "", **ALL_DIE),
    Setup("a9-haproxy", "the same", "haproxy", "roundrobin", **ALL_DIE),
    Setup(
        "a9-nginx-one-server", "an upstream of one server, dead for 2 s", "nginx", "", (Server(workers=5),), 30, faults=outage(20, 22, 0)
    ),
)
"""The cases that first showed where the model was wrong. It was corrected with their results at hand."""

PAIRS = (Server(workers=2),) * 4
SECOND_DIES = {"rate": 28, "seconds": 60, "faults": outage(15, 35, 1), "runs": RUNS}
SECOND_HANGS = {"rate": 24, "seconds": 60, "faults": hang(15, 35, 1), "runs": RUNS}
SKEWED = {"servers": PAIRS, "rate": 36, "seconds": 60, "skewed_paths": True}
BY_CLIENT = {"servers": PAIRS, "rate": 45, "seconds": 60, "many_clients": True}

SECOND_SERIES = (
    Setup(
        "n1-haproxy-httpchk-timeout",
        "a hang; `httpchk`, `inter 1s`, `timeout check 500ms`, `fall 2`",
        "haproxy",
        "roundrobin",
        seed=21,
        directives=("timeout server 3s", "option httpchk GET /health", "timeout check 500ms", "default-server inter 1s fall 2"),
        **SECOND_HANGS,
    ),
    Setup(
        "n1-haproxy-httpchk-least",
        "a hang; `httpchk`, `leastconn`",
        "haproxy",
        "leastconn",
        seed=22,
        directives=("timeout server 2s", "option httpchk"),
        **SECOND_HANGS,
    ),
    Setup(
        "n1-haproxy-fastinter",
        "a crash; `inter 3s fastinter 500ms downinter 5s`",
        "haproxy",
        "roundrobin",
        seed=23,
        directives=("default-server inter 3s fastinter 500ms downinter 5s",),
        **SECOND_DIES,
    ),
    Setup(
        "n1-haproxy-retry-on",
        "a hang; `retry-on all-retryable-errors`, `option redispatch 1`",
        "haproxy",
        "roundrobin",
        seed=24,
        directives=("timeout server 2s", "retry-on all-retryable-errors", "option redispatch 1"),
        **SECOND_HANGS,
    ),
    Setup(
        "n2-haproxy-redispatch-least",
        "a crash; `option redispatch`, `leastconn`",
        "haproxy",
        "leastconn",
        seed=25,
        directives=(REDISPATCH,),
        **SECOND_DIES,
    ),
    Setup(
        "n2-haproxy-redispatch-random",
        "`option redispatch`, `random(2)`",
        "haproxy",
        "random(2)",
        seed=26,
        directives=(REDISPATCH,),
        **SECOND_DIES,
    ),
    Setup(
        "n2-haproxy-redispatch-uri",
        "`option redispatch`, `balance uri`",
        "haproxy",
        "uri",
        seed=27,
        directives=(REDISPATCH,),
        **SECOND_DIES,
    ),
    Setup("n2-haproxy-least-dies", "`leastconn` without redispatch", "haproxy", "leastconn", seed=28, **SECOND_DIES),
    Setup("n2-haproxy-retries0", "`retries 0`, `roundrobin`", "haproxy", "roundrobin", seed=29, directives=("retries 0",), **SECOND_DIES),
    Setup(
        "n3-nginx-maxfails3",
        "a hang; `max_fails=3 fail_timeout=5s`",
        "nginx",
        "",
        with_options("max_fails=3 fail_timeout=5s"),
        seed=30,
        directives=("proxy_read_timeout 1500ms",),
        **SECOND_HANGS,
    ),
    Setup(
        "n3-nginx-maxfails0",
        "a crash; `max_fails=0`, `least_conn`",
        "nginx",
        "least_conn",
        with_options("max_fails=0"),
        seed=31,
        **SECOND_DIES,
    ),
    Setup(
        "n3-nginx-next-off",
        "a crash; `proxy_next_upstream off`, `max_fails=3 fail_timeout=2s`",
        "nginx",
        "",
        with_options("max_fails=3 fail_timeout=2s"),
        seed=32,
        directives=("proxy_next_upstream off",),
        **SECOND_DIES,
    ),
    Setup(
        "n3-nginx-next-tries",
        "three servers crash; `proxy_next_upstream_tries 2`, `max_fails=0`",
        "nginx",
        "",
        with_options("max_fails=0", (Server(workers=2),) * 5),
        seed=33,
        directives=("proxy_next_upstream_tries 2",),
        **SECOND_DIES | {"faults": outage(15, 35, 1, 2, 3)},
    ),
    Setup(
        "n3-nginx-next-error-only",
        "a hang; `proxy_next_upstream error`",
        "nginx",
        "",
        seed=34,
        directives=("proxy_read_timeout 2s", "proxy_next_upstream error"),
        **SECOND_HANGS,
    ),
    Setup(
        "n4-haproxy-backup",
        "both servers die in turn; the first of two `backup` servers takes over",
        "haproxy",
        "roundrobin",
        TWO_BACKUPS,
        22,
        60,
        seed=35,
        faults=IN_TURN,
        runs=RUNS,
    ),
    Setup(
        "n4-haproxy-allbackups",
        "with `option allbackups`",
        "haproxy",
        "roundrobin",
        TWO_BACKUPS,
        22,
        60,
        seed=35,
        faults=IN_TURN,
        directives=("option allbackups",),
        runs=RUNS,
    ),
    Setup(
        "n5-haproxy-timeout-queue",
        "`maxconn 1`, `timeout queue 300ms` at 96 %",
        "haproxy",
        "roundrobin",
        with_options("maxconn 1"),
        48,
        60,
        seed=36,
        directives=("timeout queue 300ms",),
        runs=RUNS,
    ),
    Setup(
        "n5-haproxy-maxconn-random",
        "`maxconn 2`, `random(2)`",
        "haproxy",
        "random(2)",
        with_options("maxconn 2"),
        42,
        60,
        seed=37,
        runs=RUNS,
    ),
    Setup("n5-haproxy-maxconn-uri", "`maxconn 1`, `balance uri`", "haproxy", "uri", with_options("maxconn 1"), 32, 60, seed=38),
    Setup(
        "n5-haproxy-maxconn-dies",
        "a crash; `maxconn 1`, `option redispatch`",
        "haproxy",
        "roundrobin",
        with_options("maxconn 1"),
        seed=39,
        directives=(REDISPATCH,),
        **SECOND_DIES,
    ),
    Setup("n5-haproxy-first", "`balance first`, `maxconn 2`", "haproxy", "first", with_options("maxconn 2"), 32, 60, seed=40, runs=RUNS),
    Setup("n6-nginx-random-weights", "weights and speeds 4:3:1:1:1; `random`", "nginx", "random", MIXED, 28, 60, seed=41, runs=RUNS),
    Setup(
        "n6-haproxy-random1-weights",
        "`random(1)`, weights 40:30:10:10:10",
        "haproxy",
        "random(1)",
        tuple(replace(server, weight=10 * server.weight) for server in MIXED),
        28,
        60,
        seed=42,
        runs=RUNS,
    ),
    Setup("n6-haproxy-static-rr", "`static-rr`, bimodal work", "haproxy", "static-rr", MIXED, 30, 60, "bimodal", 43),
    Setup("n7-nginx-ip-hash", "300 clients; `ip_hash`", "nginx", "ip_hash", seed=44, **BY_CLIENT),
    Setup("n7-haproxy-source", "`balance source`", "haproxy", "source", seed=45, **BY_CLIENT),
    Setup("n7-nginx-hash-skewed", "Zipf paths; `hash $request_uri`", "nginx", "hash $request_uri", seed=46, **SKEWED),
    Setup("n7-nginx-consistent-skewed", "`hash $request_uri consistent`", "nginx", "hash $request_uri consistent", seed=47, **SKEWED),
    Setup("n7-haproxy-uri-skewed", "`balance uri`", "haproxy", "uri", seed=48, **SKEWED),
    Setup(
        "n7-haproxy-consistent-skewed",
        "`balance uri`, `hash-type consistent`",
        "haproxy",
        "uri",
        seed=49,
        directives=("hash-type consistent",),
        **SKEWED,
    ),
    Setup(
        "n8-nginx-4workers-hang",
        "a hang; 4 worker processes without `zone`",
        "nginx",
        "",
        seed=50,
        processes=4,
        directives=("proxy_read_timeout 2s",),
        **SECOND_HANGS,
    ),
    Setup(
        "n8-nginx-4workers-dies",
        "a crash; 4 worker processes, `reuseport`, `proxy_next_upstream off`",
        "nginx",
        "",
        seed=51,
        processes=4,
        listen="reuseport",
        directives=("proxy_next_upstream off",),
        **SECOND_DIES,
    ),
    Setup(
        "n8-haproxy-2threads",
        "2 threads, `leastconn`, servers of 2 workers, lognormal work",
        "haproxy",
        "leastconn",
        PAIRS,
        64,
        60,
        "lognormal",
        52,
        processes=2,
        runs=RUNS,
    ),
)
"""Other options and other traffic, chosen before the corrected model was run on any of them."""

WEIGHTED = (Server(workers=4, weight=100), Server(workers=2, weight=50), Server(workers=2, weight=50), Server(weight=20))
LONGER_HANG = {"rate": 40, "seconds": 60, "faults": hang(12, 42, 0), "runs": RUNS}
TWO_CRASHES = {"rate": 42, "seconds": 60, "faults": (*outage(10, 25, 0), *outage(30, 45, 3)), "runs": RUNS}
FLAPS = {"rate": 40, "seconds": 60, "faults": tuple(fault for at in (10, 22, 34, 46) for fault in outage(at, at + 5, 2)), "runs": RUNS}

THIRD_SERIES = (
    Setup("t1-haproxy-weights", "workers 4:2:2:1, weights 100:50:50:20; `roundrobin`", "haproxy", "roundrobin", WEIGHTED, 68, 60, seed=71),
    Setup(
        "t1-haproxy-weights-dies",
        "two crashes; `option redispatch`",
        "haproxy",
        "roundrobin",
        WEIGHTED,
        seed=72,
        directives=(REDISPATCH,),
        **TWO_CRASHES,
    ),
    Setup("t1-haproxy-weights-least", "`leastconn`, bimodal work", "haproxy", "leastconn", WEIGHTED, 66, 60, "bimodal", 73, runs=RUNS),
    Setup("t1-nginx-weights-dies", "two crashes; round robin", "nginx", "", WEIGHTED, seed=74, **TWO_CRASHES),
    Setup(
        "t1-nginx-weights-hang",
        "the largest server hangs; `least_conn`, `proxy_read_timeout 1s`",
        "nginx",
        "least_conn",
        WEIGHTED,
        seed=75,
        directives=("proxy_read_timeout 1s",),
        **LONGER_HANG | {"rate": 30},
    ),
    Setup("t2-haproxy-flaps", "a server is dead for 5 s of every 12; defaults", "haproxy", "roundrobin", PAIRS, seed=76, **FLAPS),
    Setup(
        "t2-haproxy-flaps-fast",
        "`inter 500ms rise 1 fall 2`, `retries 1`, `leastconn`",
        "haproxy",
        "leastconn",
        PAIRS,
        seed=77,
        directives=("default-server inter 500ms rise 1 fall 2", "retries 1"),
        **FLAPS,
    ),
    Setup("t2-nginx-flaps", "defaults", "nginx", "", PAIRS, seed=78, **FLAPS),
    Setup(
        "t2-nginx-flaps-two",
        "`random two least_conn`, `max_fails=2 fail_timeout=3s`",
        "nginx",
        TWO,
        with_options("max_fails=2 fail_timeout=3s", PAIRS),
        seed=79,
        **FLAPS,
    ),
    Setup(
        "t3-haproxy-maxconn-hang",
        "a hang; `maxconn 2`, `timeout server 3s`",
        "haproxy",
        "roundrobin",
        with_options("maxconn 2", PAIRS),
        seed=80,
        directives=("timeout server 3s",),
        **LONGER_HANG,
    ),
    Setup(
        "t3-haproxy-maxconn-overload",
        "`maxconn 3`, `timeout queue 1s` at 115 %",
        "haproxy",
        "leastconn",
        with_options("maxconn 3", PAIRS),
        92,
        60,
        seed=81,
        directives=("timeout queue 1s",),
        runs=RUNS,
    ),
    Setup(
        "t3-haproxy-maxconn-slow",
        "one server 3 times slower; `maxconn 2`",
        "haproxy",
        "roundrobin",
        with_options("maxconn 2", SLOW),
        33,
        60,
        seed=82,
        runs=RUNS,
    ),
    Setup(
        "t3-nginx-maxconns-backup",
        "`max_conns=3` and a `backup` at 95 %",
        "nginx",
        "least_conn",
        (*with_options("max_conns=3", PAIRS), Server(workers=2, options="backup")),
        76,
        60,
        seed=83,
        runs=RUNS,
    ),
    Setup(
        "t3-nginx-timeout-overload",
        "`proxy_read_timeout 1s`, `proxy_next_upstream off`, `max_fails=0`; one slow server",
        "nginx",
        "",
        with_options("max_fails=0", SLOW),
        22,
        60,
        seed=84,
        directives=("proxy_read_timeout 1s", "proxy_next_upstream off"),
        runs=RUNS,
    ),
    Setup(
        "t4-nginx-ip-hash-dies",
        "two crashes; `ip_hash`",
        "nginx",
        "ip_hash",
        PAIRS,
        seed=85,
        many_clients=True,
        **TWO_CRASHES | {"rate": 36},
    ),
    Setup(
        "t4-haproxy-source-hang",
        "a hang; `balance source`, `hash-type consistent`, `httpchk`",
        "haproxy",
        "source",
        PAIRS,
        seed=86,
        many_clients=True,
        directives=("hash-type consistent", "option httpchk", "timeout server 2s"),
        **LONGER_HANG | {"rate": 32},
    ),
    Setup(
        "t4-nginx-hash-weights",
        "Zipf paths, weights; `hash $request_uri consistent`",
        "nginx",
        "hash $request_uri consistent",
        tuple(replace(server, weight=server.workers) for server in WEIGHTED),
        40,
        60,
        seed=87,
        skewed_paths=True,
    ),
    Setup(
        "t5-nginx-2workers-zone",
        "two crashes; 2 worker processes with `zone`, `least_conn`",
        "nginx",
        "zone pool 64k; least_conn",
        PAIRS,
        seed=88,
        processes=2,
        **TWO_CRASHES,
    ),
    Setup(
        "t5-nginx-8workers",
        "8 worker processes, `reuseport`, round robin",
        "nginx",
        "",
        PAIRS,
        60,
        60,
        "lognormal",
        89,
        processes=8,
        listen="reuseport",
        runs=RUNS,
    ),
    Setup(
        "t5-haproxy-random3",
        "`random(3)`, weights 100, lognormal work",
        "haproxy",
        "random(3)",
        (Server(weight=100),) * 8,
        66,
        60,
        "lognormal",
        90,
        runs=RUNS,
    ),
)
"""Chosen and measured after the model was finished."""

SERIES = {"first": FIRST_SERIES, "second": SECOND_SERIES, "third": THIRD_SERIES}
REPLAYS = FIRST_SERIES + SECOND_SERIES + THIRD_SERIES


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

FAMILIES = KNOWN_FAMILIES + BLIND_FAMILIES
SETUPS = {setup.name: setup for setup in (*(setup for each in FAMILIES for setup in each.setups), *REPLAYS)}
LOGGED = frozenset(each.today.name for each in FAMILIES)
"""The setups whose access log is kept."""
