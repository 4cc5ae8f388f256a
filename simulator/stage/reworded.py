"""Shows the sentences in traces of earlier versions in today's wording."""

from simulator.engine.tracing.recorded_words import reworded
from simulator.reports.language import gettext


def reworded_sentences(system: str) -> dict[str, str]:
    """{former wording: today's text in the current language} for the notes and violations of this system."""
    return {former: gettext(current) for former, current in reworded(system).items()}
