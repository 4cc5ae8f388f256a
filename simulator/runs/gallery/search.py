"""Text search in titles, in both languages, and in other fields such as the source scenario."""

from typing import TypeVar

from django.db.models import Model, Q, QuerySet

Row = TypeVar("Row", bound=Model)
LANGUAGES = ("en", "zh-hans")
MAX_WORDS = 10


def matching(rows: QuerySet[Row], words: str, *others: str, title: str = "document__title") -> QuerySet[Row]:
    """The rows that contain each of the `words` in their title or in one of the text fields `others`."""
    for word in words.replace("\0", "").split()[:MAX_WORDS]:
        rows = rows.filter(_titled(title, word) | Q(*(_contains(field, word) for field in others), _connector=Q.OR))
    return rows


def _titled(title: str, word: str) -> Q:
    """Match a plain title, or the translations in a bilingual one. The JSON keys of a bilingual title must not match."""
    alone = Q(_contains(title, word), (f"{title}__{LANGUAGES[0]}__isnull", True))
    return Q(*(_contains(f"{title}__{language}", word) for language in LANGUAGES), _connector=Q.OR) | alone


def _contains(field: str, word: str) -> tuple[str, object]:
    return f"{field}__icontains", word
