"""The causes of a run's problem, for terminals and pipes."""

from simulator.studies.causes.verdict import Causes
from simulator.terminal.page import Page, Tone
from simulator.terminal.screen import Screen


def causes_page(screen: Screen, causes: Causes) -> str:
    """The section that follows the report on a terminal."""
    page = Page(screen)
    page.section("Causes")
    for cause in causes.causes:
        page.item(Tone.WARNING, cause.sentence)
    for note in causes.notes:
        page.item(Tone.NOTE, note.sentence)
    others = f"No better: {'; '.join(other.title for other in causes.others)}." if causes.others else ""
    page.aside(causes.basis, others, *causes.untried)
    return page.render()


def causes_lines(causes: Causes) -> list[str]:
    """The `key: value` lines for a pipe."""
    return [
        *(f"cause: {cause.sentence}" for cause in causes.causes),
        *(f"tried: {other.sentence}" for other in (*causes.notes, *causes.others)),
        *(f"untried: {sentence}" for sentence in causes.untried),
    ]
