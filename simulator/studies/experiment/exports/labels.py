"""Units and titles of an experiment's axes, cells and metrics, from its JSON and in the active language."""

from collections.abc import Mapping, Sequence

from simulator.reports.language import gettext as _
from simulator.reports.language import ngettext
from simulator.studies.experiment.results import LabelledAxis, PoolSize


def unit_of(axis: Mapping[str, object]) -> str:
    """The unit of an axis' values: "/s" for a rate of something other than requests."""
    return "/s" if axis["unit"] == "1/s" and not str(axis["path"]).endswith("rate_per_s") else str(axis["unit"])


def amount(number: str, unit: str) -> str:
    """A number with its unit: "160 requests/s", "12 ms", "3"."""
    return _("{number} requests/s").format(number=number) if unit == "1/s" else f"{number} {unit}".strip()


def servers_title(count: int, pool: PoolSize | None) -> str:
    """The servers of a sizing's cell, with the total if there are several groups."""
    if pool:
        return _("{total} servers in total ({count} in group {group})").format(count=count, **pool)
    return ngettext("{count} server", "{count} servers", count).format(count=count)


def shown_in(unit: str) -> tuple[str, float]:
    """The unit in which a chart shows a metric, and the factor that converts its values."""
    return {"share": ("%", 100), "yes": ("%", 100), "1/s": ("/s", 1)}.get(unit, (unit, 1))


def place(axes: Sequence[LabelledAxis], at: Sequence[int | None]) -> str:
    """The name of a position on the axes. An axis whose index is None is left out."""
    return ", ".join(_name_value(axis, index) for axis, index in zip(axes, at, strict=True) if index is not None)


def _name_value(axis: LabelledAxis, index: int) -> str:
    """The name of an axis value that can be understood without the axis' title."""
    value = axis["values"][index]
    if "setting" in value or not isinstance(value["value"], int | float | None):
        return value.get("setting", value["label"])
    unit = axis["unit"] if type(value["value"]) in (int, float) else ""
    return f"{axis['title']} = {value['label']}" + ("/s" if unit == "1/s" else f" {unit}".rstrip())
