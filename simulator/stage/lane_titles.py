"""A lane's title is stored as text. Where it names the lane's strategy, that name follows the reader's language."""

import re
from collections.abc import Mapping

from simulator.rendering.series_colours import strategy_of
from simulator.reports.language import LANGUAGES, catalogue, gettext
from simulator.stage.systems import strategy_titles

SEPARATOR = re.compile("([,;] |[，；])")


def lane_title(stored: str, config: Mapping[str, object]) -> str:
    """`stored` in the active language, as far as it or one of its listed parts is the title of the strategy in `config`."""
    name = strategy_of(config)
    if not (stored and name and (title := strategy_titles().get(name))):
        return stored
    known = {catalogue(language).gettext(title) for language in LANGUAGES}
    return "".join(gettext(title) if part in known else part for part in SEPARATOR.split(stored))
