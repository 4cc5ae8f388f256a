"""The two ways in which a request names a scenario: by its key, or as a whole document."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

SCENARIO_KEY = N_("The key of a stored scenario, such as calm; /api/scenarios/ lists them. Give either this or document.")
SCENARIO_DOCUMENT = N_(
    "A whole scenario as JSON: format, system, config, duration_s, seed and actions. The document in /api/scenarios/calm/ is an example."
)


class Document(s.DictField):
    """A complete scenario document. Validation errors name the invalid field."""

    child = s.JSONField(allow_null=True)
