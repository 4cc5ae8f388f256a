"""Rewords a validation error for a form that the server renders, with the form's labels in place of field names.

controls/field_names.js does the same for the forms that the browser renders.
"""

import re
from collections.abc import Mapping

from django.http import QueryDict
from django.utils.translation import gettext as _

from simulator.runs import Mistake
from simulator.scenarios.typed_numbers import read_number

_NAME = re.compile(r"^[a-z]+(?![\w.])|(?<![\w.“\"'/-])[a-z]+(?:[._]\w+)+(?![\w=])", re.ASCII)
"""The first word of a sentence, or a path anywhere in it."""


def describe_refusal(error: Mistake, labels: Mapping[str, str]) -> str:
    """`labels`: by the last part of a field's path. A name without a label stays."""

    def quote_label(found: re.Match[str]) -> str:
        label = labels.get(found[0].rpartition(".")[2])
        return _("“{title}”").format(title=label) if label else found[0]

    return _NAME.sub(quote_label, error.say(_))


def check_commas(posted: QueryDict, labels: Mapping[str, str]) -> None:
    """Raise Mistake if a comma makes one of these number fields unreadable. Validation would only state its bounds."""
    for name, label in labels.items():
        text = posted.get(name, "")
        if "," in text and read_number(text) is None:
            advice = _("Enter a number without thousands separators, such as 1500 or 1.5.")
            raise Mistake(name, _("{field}: {error}").format(field=label, error=advice))
