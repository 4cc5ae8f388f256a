"""An EXPERIMENT as a page describes it above its report. All texts in the language in force.

FACTS: {"lead" ("4 × 8 cells, 10 seeds each"), "axes": [{"title", "values": "a, b, c"}], "share" (0..1 done), "going": bool}
"""

from django.utils.formats import number_format

from simulator.reports.language import gettext as _
from simulator.studies.experiment.exports.labels import amount, unit_of


UNFINISHED = ("queued", "running")
SHORT = 6


def facts_of(experiment: dict) -> dict:
    """The FACTS of an EXPERIMENT."""
    axes = experiment["axes"]
    product = " × ".join(_number(len(axis["values"])) for axis in axes) or "1"
    seeds = _number(experiment["seeds"])
    lead = (_("Sizing: up to {seeds} seeds per value tested").format(seeds=seeds) if experiment["sizing"]
            else _("{product} configurations, each with {seeds} seeds and a pilot run").format(product=product, seeds=seeds)
            if experiment["total"] > experiment["cells_total"] * experiment["seeds"]
            else _("{product} configurations, {seeds} seeds each").format(product=product, seeds=seeds))
    return {
        "lead": lead, "axes": [{"title": axis["title"], "values": _values(axis)} for axis in axes],
        "share": experiment["done"] / max(1, experiment["total"]), "going": experiment["state"] in UNFINISHED,
    }


def _values(axis: dict) -> str:
    labels = [value["label"] for value in axis["values"]]
    shown = labels if len(labels) <= SHORT else [*labels[:3], "…", labels[-1]]
    return amount(_(", ").join(shown), unit_of(axis))


def _number(value: int) -> str:
    return number_format(value, use_l10n=True, force_grouping=True)
