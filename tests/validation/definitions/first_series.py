"""The first series of replays: strategies, weights, crashes, hangs and connection limits."""

from dataclasses import replace

from tests.validation.definitions.common import IN_TURN, MIXED, REDISPATCH, RUNS, SLOW, TWO, hang, outage, with_options
from tests.validation.setups import Server, Setup

ONE_BACKUP = (Server(workers=2), Server(workers=2), Server(workers=4, options="backup"))
DIES = {"rate": 30, "faults": outage(20, 40, 2), "runs": RUNS}
HANGS = {"rate": 25, "faults": hang(20, 40, 2), "runs": RUNS}
ALL_DIE = {"rate": 30, "faults": outage(20, 35, *range(5)), "runs": RUNS}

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
