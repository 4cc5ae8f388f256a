"""Titles of chapters, concepts, scenarios and challenges in the active language."""

from django.utils.translation import get_language

from simulator.runs import told
from simulator.runs.models import Challenge, Scenario
from simulator.scenarios.concepts import concepts
from simulator.scenarios.content import in_language
from simulator.scenarios.course import library


def chapter_title(key: str) -> str:
    """The title of a built-in chapter."""
    return str(in_language(library.chapters()[key].title, get_language() or "en"))


def concept_title(key: str) -> str:
    """The usual term for a concept, or its key if the glossary lacks it."""
    return str(in_language(concepts()[key].terms, get_language() or "en")[0]) if key in concepts() else key


def stored_title(model: type[Scenario | Challenge], key: str) -> str:
    """The title of a built-in scenario or challenge, or its key if it is not loaded."""
    document = model.objects.filter(key=key, builtin=True).values_list("document", flat=True).first()
    return told.in_language(document["title"]) if document else key
