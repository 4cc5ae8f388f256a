"""A user's program for the Python API. Run in a small copy, it prints results that must stay (`stable`) or depend on the `engine`."""

import json

import distviz

BRIEF = {"duration_s": 2, "warm_up_s": 0, "arrivals.rate_per_s": 30, "servers.0.count": 5}
ATTRIBUTES = {
    "Scenario": "title heading description system seed options",
    "Run": "verdict warnings ok summary digest seed scenario violations table_names metrics",
    "Comparison": "verdict warnings runs summary table metrics",
    "Experiment": "verdict warnings summary cells replications differences ranking scenario url",
    "Hunt": "verdict ok summary scenario url seeds violations rate interval unchecked table violation failing_seed schedule",
    "Check": "verdict ok summary table operations",
    "Log": "summary warnings requests endpoints",
    "ProxyConfig": "summary warnings directives",
}


def describe(result) -> dict:
    """The columns of each documented table of a result. Reading its other documented attributes shows that they exist."""
    values = {name: getattr(result, name) for name in ATTRIBUTES[type(result).__name__].split()}
    return {name: list(value.columns) for name, value in values.items() if isinstance(value, distviz.Table)}


def load_balancer(stable: dict, engine: dict) -> None:
    scenario = distviz.load_scenario("calm", BRIEF, seed=5, objective="p99 <= 5000 ms, at most 50 % errors")
    stable["scenario"] = [describe(scenario), scenario.system, scenario.seed, scenario.options["arrivals.rate_per_s"]]
    run = distviz.simulate(scenario.to_dict(), actions=[(1, "crash", "server-0")])
    stable["run"] = [describe(run), sorted(run.summary), list(run.requests.columns), len(run.table("servers"))]
    engine["run"] = [run.digest, run.metric("latency_ms.p50"), len(run.requests), run.requests[0]]
    comparison = distviz.compare("calm", ["random", "least_connections"], options=BRIEF)
    stable["comparison"] = [describe(comparison), len(comparison.table)]
    engine["comparison"] = {label: lane.digest for label, lane in comparison.runs.items()}
    grid = distviz.experiment("calm", {"servers": [5, 8]}, options=BRIEF, seeds=2, duration_s=2, warm_up_s=0, jobs=1)
    stable["experiment"] = [describe(grid), list(grid.cells["servers.0.count"]), len(grid.replications)]
    engine["experiment"] = list(grid.replications["sent"])
    try:
        distviz.load_scenario("calm", {"servers.0.count": -1})
    except distviz.DistvizError as error:
        stable["error"] = error.field


def protocols(stable: dict, engine: dict) -> None:
    run = distviz.simulate("paxos-lost-disk")
    stable["violation"] = [run.ok, run.violations[0].invariant, list(run.explain("agreement").columns), list(run.messages.columns)]
    engine["violation"] = [run.digest, run.violations[0].at_ns]
    try:
        run.assert_ok()
    except distviz.InvariantViolation:
        stable["raises"] = True
    hunt = distviz.hunt("paxos-duel", seeds=3, jobs=1)
    stable["hunt"] = [describe(hunt), hunt.ok, hunt.seeds, hunt.violations]
    engine["hunt"] = list(hunt.table["seeds"])
    check = distviz.check("inputs/history.edn", ["sequential", "linearizable"])
    stable["check"] = [describe(check), check.holds("sequential"), check.holds("linearizable"), len(check.operations)]


def readers(stable: dict) -> None:
    config, log = distviz.read_proxy_config("inputs/nginx.conf"), distviz.read_log("inputs/log.csv")
    stable["readers"] = [describe(config), describe(log), len(log.requests), distviz.load_scenario(config).options["strategy.name"]]
    stable["listed"] = "paxos-duel" in list(distviz.list_scenarios("paxos")["key"])


def main() -> None:
    stable, engine = {}, {}
    load_balancer(stable, engine)
    protocols(stable, engine)
    readers(stable)
    print(json.dumps({"stable": stable, "engine": engine}))


if __name__ == "__main__":
    main()
