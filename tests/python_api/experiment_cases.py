"""One small experiment of each kind, and a custom system whose metrics are known in advance."""

import random
from pathlib import Path

import distviz
from tests.own_folder import example

RING = (
    example("add-a-system.md").replace(
        "        planted_bugs=",
        """\
        metrics=lambda world: [("lap_ms", "Lap <b>time</b>", lap_ms(world), "ms")],
        experiment_metrics=("lap_ms",), planted_bugs=""",
    )
    + """

def lap_ms(world):
    members = world.of(Member)
    return len(members) / (1 / members[0].options.work_ms)  # fails for 0
"""
)
"""The manual's token ring with a metric."""

STRATEGIES = {"strategy.name": ["round_robin", "least_connections"]}
CASES = {
    "grid with pilots": dict(
        scenario="calm", axes=STRATEGIES | {"arrivals.rate_per_s": [100, 170, 260]}, seeds=4, duration_s=20, objective="p99 <= 900 ms"
    ),
    "grid of objects with a crash": dict(
        scenario="one-slow-server",
        seeds=3,
        first_seed=7,
        duration_s=10,
        actions=[(2, "crash", "server-1")],
        axes={"strategy": [{"name": "random"}, {"name": "power_of_two", "choices": 3}]},
    ),
    "sizing": dict(scenario="calm", axes=STRATEGIES, sizing={"low": 10, "high": 30, "below_ms": 760, "lost": 1}, seeds=15, duration_s=15),
    "highest load": dict(
        scenario="calm",
        sizing={"servers": "arrivals.rate_per_s", "low": 100, "high": 220, "below_ms": 900},
        seeds=5,
        duration_s=10,
        warm_up_s=1,
    ),
    "metrics": dict(scenario="mapreduce-slow-disk", axes={"backups.on": [False, True]}, seeds=3),
    "custom system": dict(scenario="token_ring", axes={"faulty": ["none", "makes_a_new_token"], "nodes": [3, 5]}, seeds=2, duration_s=2),
    "resampled log": dict(axes=STRATEGIES, seeds=6),
    "exact log": dict(axes=STRATEGIES, seeds=2, options={"arrivals.resampled": False}),
}
"""Those without a scenario replay `queued_log`."""

NGINX = "http { upstream shop { server 10.0.0.1; server 10.0.0.2; } server { location / { proxy_pass http://shop; } } }"


def arguments(name: str, folder: Path) -> dict:
    """The arguments of a case. Its files are written to `folder`."""
    return CASES[name] if "scenario" in CASES[name] else CASES[name] | {"scenario": queued_log(folder)}


def queued_log(folder: Path, seed: int = 1) -> "distviz.Log":
    """The log of two single-worker servers behind NGINX. Its durations include queueing, so its service times are estimated."""
    rng, now, free, lines = random.Random(seed), 1_700_000_000.0, [0.0, 0.0], ["time,duration,path"]
    for number in range(1500):
        now += rng.expovariate(30)
        free[number % 2] = max(now, free[number % 2]) + rng.expovariate(1 / 0.04)
        lines.append(f"{now:.4f},{free[number % 2] - now:.4f},/{rng.choice(['cart', 'search'])}")
    (folder / "requests.csv").write_text("\n".join(lines))
    (folder / "nginx.conf").write_text(NGINX)
    mapping = {"format": "csv", "time": "time", "duration": "duration", "duration_factor": 1, "path": "path"}
    return distviz.read_log(folder / "requests.csv", mapping, proxy_config=distviz.read_proxy_config(folder / "nginx.conf"), workers=1)
