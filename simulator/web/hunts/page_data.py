"""What the page of a HUNT shows beside its report. All texts in the language in force.

FACTS: {"share" (0..1 done), "tone": "ok" | "failed" | "unknown" | "", "bug": sentence | "", "faults_a_second",
 "faults": [title, ...], "last_seed", "earliest": the FINDINGs of the earliest violations, and of the earliest of each invariant}
"""

TONES = {"violation": "failed", "undecided": "unknown", "ok": "ok"}


def facts_of(hunt: dict, system: dict) -> dict:
    """The FACTS of a HUNT of a SYSTEM."""
    nemesis, severity = hunt["config"]["nemesis"], hunt["report"] and hunt["report"]["severity"]
    titles = {spec["kind"]: spec["title"] for spec in system["actions"]}
    earliest = [*hunt["earliest"], *(found for found in hunt["first"].values() if found not in hunt["earliest"])]
    return {
        "share": hunt["done"] / hunt["seeds"], "tone": "" if hunt["phase"] and not hunt["violations"] else TONES.get(severity, ""),
        "bug": next((twin["sentence"] for twin in system["twins"] if twin["key"] == hunt["faulty"]), ""),
        "faults_a_second": f"{nemesis['rate_per_s']:g}", "faults": [titles.get(fault, fault) for fault in nemesis["faults"]],
        "last_seed": hunt["first_seed"] + hunt["seeds"] - 1, "earliest": sorted(earliest, key=lambda found: found["at_ns"]),
    }
