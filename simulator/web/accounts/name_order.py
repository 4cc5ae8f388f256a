"""Keeps Chinese, Japanese and Korean names in their order. Django shows every first name before the last name."""

import re

_EAST_ASIAN = re.compile("[ 々\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af\U00020000-\U0003134f]+")


def is_family_name_first(name: str) -> bool:
    """Whether the name is written in a script that puts the family name first."""
    return bool(_EAST_ASIAN.fullmatch(name))


def order_name(given: str, family: str) -> tuple[str, str]:
    """The first and last name to store. A name that begins with the family name is stored whole, as the last name."""
    whole = family + given
    return ("", whole) if is_family_name_first(whole) else (given, family)
