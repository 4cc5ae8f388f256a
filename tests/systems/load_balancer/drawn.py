"""Random options of resilience, small enough for runs of two seconds to meet them all."""

import random


def drawn_resilience(draw: random.Random) -> dict:
    """Health checks, outliers, panic, slow start, breakers and a rate limit, each there half of the time."""
    found = {"panic_share": draw.choice([0.0, 0.0, 0.5, 0.9])}
    if draw.random() < 0.5:
        found["health"] = {"on": True, "interval_ms": draw.choice([50, 100]), "timeout_ms": draw.choice([50, 7, 2]),
                           "rise": draw.randint(1, 3), "fall": draw.randint(1, 3), "answer_ms": draw.choice([0, 0, 3])}
    if draw.random() < 0.5:
        found["outliers"] = {"on": True, "consecutive": draw.choice([2, 5]), "interval_ms": draw.choice([100, 200]),
                             "base_ejection_ms": draw.choice([50, 150]), "max_ejection_ms": 300, "max_ejection_share": draw.choice([0.1, 0.5, 1]), "always_one": draw.random() < 0.5,
                             "stdev_factor": draw.choice([0.5, 1.9]), "minimum_hosts": draw.choice([2, 5]),
                             "request_volume": draw.choice([3, 10]), "check_unejects": draw.random() < 0.5}
    if draw.random() < 0.5:
        found["slow_start"] = {"window_ms": draw.choice([200, 1500]), "aggression": draw.choice([1.0, 2.0, 0.5])}
    if draw.random() < 0.3:
        found["breakers"] = {"max_requests": draw.choice([0, 5, 30]), "max_retries": draw.choice([None, 0, 3])}
    if draw.random() < 0.3:
        found["rate_limit"] = {"rate_per_s": draw.choice([100, 600]), "burst": draw.choice([1, 20])}
    if draw.random() < 0.4:
        found["shedding"] = {"after_ms": draw.choice([0, 5, 20]), "interval_ms": draw.choice([None, 30])}
    if draw.random() < 0.4:
        found["drain_limit_ms"] = draw.choice([1, 20, 200])
    if draw.random() < 0.3:
        found["zones"] = {"count": draw.choice([2, 3]), "cross_ms": draw.choice([0, 2]), "routing": draw.choice(["any", "local", "aware", "aware"]),
                          "min_cluster_size": draw.choice([1, 6])}
    return found


def drawn_proxy(draw: random.Random, options: dict) -> dict:
    """`options` with a random mix of what NGINX and HAProxy do."""
    servers = [group | {"max_connections": draw.choice([None, 1, 2, 4]), "backup": index > 0 and draw.random() < 0.4,
                        "disabled": index > 0 and draw.random() < 0.15, "unchecked": draw.random() < 0.2,
                        "max_fails": draw.choice([None, None, 0, 3]), "fail_timeout_ms": draw.choice([None, None, 0])}
               for index, group in enumerate(options["servers"])]
    found = options | {
        "servers": servers, "equal_weights": draw.random() < 0.5, "first_backup_only": draw.random() < 0.5,
        "queue": {"on": draw.random() < 0.6, "limit": draw.choice([None, None, 0, 8]), "timeout_ms": draw.choice([None, 3, 40]),
                  "max_in_flight": draw.choice([None, None, 4, 20])},
        "passive": {"on": draw.random() < 0.5, "max_fails": draw.choice([1, 2]), "fail_timeout_ms": draw.choice([0, 1000])}}
    if "fan_out" not in options:
        found["retries"] = {"retries": draw.choice([1, 3, 10])} | options.get("retries", {}) | {
            "target": draw.choice(["any", "untried", "same", "redispatch"]), "wait_ms": draw.choice([None, 15]),
            "redispatch_every": draw.choice([-1, -2, 0, 2]), "within_ms": draw.choice([None, None, 25])}
        found["retries"]["wait_always"] = found["retries"]["redispatch_every"] in (-2, 0)
    if "health" in options:
        found["health"] = options["health"] | {name: draw.random() < 0.6 for name in ("after_result", "connect_only", "fail_on_refusal")} | {
            "fast_interval_ms": draw.choice([None, 10]), "down_interval_ms": draw.choice([None, 150])}
        found["health"]["rise_interval_ms"] = 30 if found["health"]["rise"] == 3 else None
    if draw.random() < 0.2:
        found["balancers"] = options["balancers"] | {"count": 3, "placement": "in_runs"}
    return found


def drawn_routes(draw: random.Random, options: dict) -> dict:
    """`options` with three more routes, some with a longer timeout than the main one or none, and a class on each."""
    routes = [{"timeout_ms": draw.choice([None, 8, 30, 400]), "retries": {
        "retries": draw.choice([0, 1, 3]), "try_timeout_ms": draw.choice([None, 4, 20]), "backoff_ms": draw.choice([0, 5]),
        "retry_on": draw.sample(["timeout", "crashed", "refused", "rejected"], 3), "wait_ms": draw.choice([None, 15]),
        "target": draw.choice(["any", "untried", "same", "redispatch"]), "redispatch_every": draw.choice([-1, 0, 2]),
        "within_ms": draw.choice([None, 25])}} for _route in range(3)]
    classes = [{"route": route, "demand": draw.choice([0.5, 1, 2]), "non_idempotent_share": draw.choice([None, 0, 1])} for route in range(4)]
    return options | {"routes": routes, "classes": classes, "fan_out": 1}
