"""The report of `simulate` on a terminal: the verdict, the checks, the figures, and what to type next."""

import shutil
from collections.abc import Iterable, Sequence

from simulator.reports.units import number, quantity
from simulator.scenarios.content import in_language
from simulator.scenarios.document import ScenarioDocument
from simulator.terminal.fields import Fields
from simulator.terminal.page import Page, Styled
from simulator.terminal.run_verdict import Finding


def write_findings(page: Page, found: Sequence[Finding]) -> None:
    """The first finding stands out."""
    for index, finding in enumerate(found):
        (page.item if index else page.verdict)(finding.tone, finding.sentence)
        if finding.detail:
            page.prose(finding.detail, indent=2)


def write_context(page: Page, document: ScenarioDocument, *more: str, like: Sequence[ScenarioDocument] = ()) -> None:
    """A line that says what was simulated, without what differs in one of the variants `like`."""
    parts = [part for part in _described(document) if all(part in _described(other) for other in like)]
    page.section()
    page.prose(Styled((" · " if page.screen.is_terminal else "; ").join(dict.fromkeys([*parts, *more])), "dim"))


def write_ending(page: Page, verdict: Finding, commands: Iterable[tuple[str, str]]) -> None:
    """The commands to type next, each after its purpose. The verdict is repeated if it has scrolled out of sight."""
    page.section("Next")
    for purpose, command in commands:
        page.command(purpose, command)
    if page.screen.is_terminal and len(page) + 2 > shutil.get_terminal_size().lines:
        page.section()
        write_findings(page, [verdict])


def action_text(action: Fields) -> str:
    """An action's kind, target and parameters."""
    params = (f"{name}={number(value, 6) if isinstance(value, float) else value}" for name, value in action.part("params").raw.items())
    return " ".join(filter(None, (action.text("kind"), action.text("target"), *params)))


def _described(document: ScenarioDocument) -> list[str]:
    title, bug = in_language(document.title, "en"), document.config.get("faulty", "none")
    return [
        *[title] * (title != "Untitled"),
        *[document.facts.title] * (document.facts.title not in title),
        *[f"planted bug {bug}"] * (bug != "none"),
        f"{quantity(document.duration_s, 's')} simulated",
    ]
