"""The colours of lanes and lines that are shown together. style/tokens.css declares which strategies have which."""

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import cast

from simulator.rendering import static_files

USUAL, BESIDE_STRATEGIES = (1, 2, 4, 5, 3, 6, 7, 8), (6, 7, 8, 5, 4, 3, 2, 1)
"""Series in the order in which they are lent. Beside strategies, the best-known ones' colours come last."""


def series_colours(strategies: Sequence[str | None]) -> list[str]:
    """The name of a CSS variable for each of `strategies`: a name, "" for an unspecified one, or None where there is no load balancer.

    A strategy that occurs once has its own colour, unless a relative that is declared before it is here too. All others borrow a
    colour that no strategy here has. Beyond eight, colours repeat. lib/series_colours.js does the same.
    """
    here = {series: [name for name in _tokens()[f"--series-{series}-for"].split() if name in strategies] for series in USUAL}
    order = BESIDE_STRATEGIES if any(name is not None for name in strategies) else USUAL
    free = (series for series in order if not here[series])
    colours = []
    for index, name in enumerate(strategies):
        own = next((series for series in USUAL if name in here[series]), None)
        keeps = own is not None and here[own][0] == name and strategies.count(name) == 1
        colours.append(f"--series-{own if keeps else next(free, own or order[index % len(order)])}")
    return colours


def printed_colour(colour: str) -> str:
    """A CSS variable's colour as "#rrggbb" of the light theme, for a file that has no style sheet."""
    return _tokens()[colour]


def strategy_of(config: Mapping[str, object]) -> str | None:
    """The name of the strategy in a configuration."""
    strategy = config.get("strategy")
    return strategy.get("name") if isinstance(strategy, dict) else None


def strategy_at(axes: Sequence[Mapping[str, object]], at: Sequence[int | None]) -> str:
    """The name of the strategy at a position on an experiment's axes; "" if they do not set it."""
    for axis, index in zip(axes, at, strict=True):
        if index is not None and axis["path"] in ("strategy", "strategy.name"):
            value = cast(Sequence[Mapping[str, object]], axis["values"])[index]["value"]
            return str(value.get("name", "") if isinstance(value, dict) else value)
    return ""


@cache
def _tokens() -> dict[str, str]:
    return dict(re.findall(r"(--[\w-]+): ([^;]+);", static_files.read("distviz/style/tokens.css")))
