"""The report's warnings, and its lines to change in a proxy configuration."""

from collections.abc import Sequence
from typing import TypedDict

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import gettext as _


class ProxyChanges(TypedDict):
    """The fields of one entry of an experiment's `changes` that the report shows."""

    title: str
    suitable: bool
    exact: bool
    text: str
    notes: list[str]


def warnings(sentences: Sequence[str]) -> SafeString:
    """The warnings as HTML. Empty if there are none."""
    items = format_html_join("", "<li>{}</li>", ((sentence,) for sentence in sentences))
    return format_html('<ul class="warnings" aria-label="{}">{}</ul>', _("Warnings"), items) if sentences else mark_safe("")


def changes(choices: Sequence[ProxyChanges]) -> SafeString:
    """The section as HTML, with the best configuration expanded. Empty without a proxy configuration."""
    if not choices:
        return mark_safe("")
    unsuitable = format_html(
        '<p class="unstable">{}</p>', _("This configuration was unstable, exceeded the error limit or missed the SLO.")
    )
    entries = format_html_join(
        "\n",
        "<details{}><summary>{}</summary>{}{}{}</details>",
        (
            (
                " open" if choice is choices[0] else "",
                _title(choice),
                "" if choice["suitable"] else unsuitable,
                format_html("<pre>{}</pre>", choice["text"]) if choice["text"] else "",
                format_html_join("", "<p>{}</p>", ((note,) for note in choice["notes"])),
            )
            for choice in choices
        ),
    )
    order = _("Sorted by result, best first, with exact matches ahead of the others. Differences may be within random variation.")
    return format_html("<h2>{}</h2>{}{}", _("Lines to change"), format_html("<p>{}</p>", order) if len(choices) > 1 else "", entries)


def _title(choice: ProxyChanges) -> str:
    if choice["exact"]:
        return choice["title"]
    return format_html('{} <span class="unstable">({})</span>', choice["title"], _("lines differ from the simulation"))
