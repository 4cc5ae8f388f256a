"""Compares keep-alive policies on recorded function invocations."""

from collections.abc import Iterable
from typing import TypedDict

from simulator.importers.logs.functions import POLICIES, functions_scenario, policy_config
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.scenarios.recordings.recording import Recording


class PolicyResult(TypedDict):
    """The result of one policy.

    cold: invocations that started an execution environment.
    waited: invocations that waited for an environment that was being pre-warmed.
    idle_gb_s: the memory of idle environments, integrated over time.
    """

    policy: str
    title: str
    calls: int
    cold: int
    waited: int
    idle_gb_s: float


def compared(recording: Recording, start_ms: float | None = None, policies: Iterable[str] = POLICIES) -> list[PolicyResult]:
    """Simulate each policy. `start_ms` overrides the cold start time."""
    document = functions_scenario(recording)
    if start_ms is not None:
        document["config"]["parts"][1]["start"] = {"law": "deterministic", "mean_ms": start_ms}
    found: list[PolicyResult] = []
    for policy in policies:
        chosen = parse(document | {"config": document["config"] | policy_config(document, policy)})
        summary = play.simulate(chosen, 1, (), {recording.key: recording})
        metrics = {row["key"].removeprefix("functions_"): row["value"] for row in summary["metrics"]}
        calls = summary["operations"]["ok"] + summary["operations"]["fail"] + summary["operations"]["open"]
        found.append(
            {
                "policy": policy,
                "title": POLICIES[policy][0],
                "calls": calls,
                "cold": round(metrics["cold"] * calls),
                "waited": round(metrics.get("waited", 0.0) * calls),
                "idle_gb_s": metrics["idle_memory"],
            }
        )
    return found
