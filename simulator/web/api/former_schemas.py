"""Keeps the schema names of earlier releases in the OpenAPI document, because generated clients name their types after them."""

from copy import deepcopy

FORMER_NAMES = {
    "DiffShape": "ExperimentPairedDifference",
    "Estimate": "ExperimentEstimate",
    "LoadShape": "ExperimentLoadLimit",
    "MetricPair": "ExperimentMetricPair",
    "MetricPoint": "ExperimentMetricPoint",
    "MetricShape": "ExperimentMetric",
    "PairShape": "ExperimentLatencyPair",
    "PointShape": "ExperimentLatencyPoint",
    "PoolShape": "ExperimentPoolSize",
    "ProbeShape": "ExperimentProbe",
    "RankShape": "ExperimentRank",
    "SizeShape": "ExperimentSize",
    "WorstSeed": "ExperimentWorstSeed",
}
"""The name up to 0.3.0 -> the name since 0.4.0."""


def add_former_names(result: dict[str, object], **_context: object) -> dict[str, object]:
    """A postprocessing hook of drf-spectacular. It adds copies, because a generator may emit no type for a bare reference."""
    components = result["components"]
    assert isinstance(components, dict)
    schemas = components["schemas"]
    for former, current in FORMER_NAMES.items():
        assert former not in schemas, f"{former} is the former name of {current}"
        schemas[former] = deepcopy(schemas[current]) | {"description": f"The former name of `{current}`."}
    return result
