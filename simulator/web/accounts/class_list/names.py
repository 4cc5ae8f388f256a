"""First and last name from the name columns of a row."""

_PARTICLES = frozenset(
    {
        "von",
        "vom",
        "van",
        "zu",
        "zum",
        "zur",
        "de",
        "del",
        "della",
        "der",
        "den",
        "di",
        "da",
        "das",
        "dos",
        "du",
        "la",
        "le",
        "ter",
        "ten",
        "bin",
        "ibn",
        "al",
        "el",
    }
)
_SUFFIXES = frozenset({"jr", "jr.", "sr", "sr.", "ii", "iii", "iv"})


def first_and_last(cells: dict[str, str]) -> tuple[str, str]:
    """The first and last name from a row's `cells`, which are keyed by field. No word of the name is dropped."""
    first = cells.get("first_name", "")
    last = f"{cells.get('last_name', '')} {cells.get('second_last_name', '')}".strip()
    if first and last:
        return first, last
    whole = cells.get("name") or cells.get("full_name") or cells.get("reversed_name", "")
    if not whole:
        return first, last
    if first:
        return first, _without(whole, first) or whole
    if last:
        return _without(whole, last) or whole, last
    if cells.get("name") and not cells.get("full_name") and cells.keys() & {"first_name", "last_name"} and "," not in whole:
        if "last_name" not in cells:
            return "", whole
        if "first_name" not in cells:
            return whole, ""
    whole = cells.get("full_name") or whole
    return _split(whole, last_first=whole == cells.get("reversed_name"))


def _without(whole: str, part: str) -> str:
    """The rest of a name that begins or ends with `part`; otherwise all of it."""
    if whole.startswith((f"{part} ", f"{part},")):
        return whole[len(part) :].strip(" ,")
    if whole.endswith((f" {part}", f",{part}")):
        return whole[: -len(part)].strip(" ,")
    return whole


def _split(name: str, last_first: bool) -> tuple[str, str]:
    """Splits "Lovelace, Ada", "Ada Lovelace", "Max von Test", "DUPONT Marie" and "Sam Roe, Jr."."""
    before, comma, after = (part.strip() for part in name.partition(","))
    suffix, second_comma, rest = (part.strip() for part in after.partition(","))
    if second_comma and suffix.lower() in _SUFFIXES:  # "Roe, Jr., Sam"
        return rest, f"{before}, {suffix}"
    if comma and after.lower() not in _SUFFIXES:
        return after, before
    words = name.split()
    start = next((index for index, word in enumerate(words) if not word.isupper()), 0)
    if any(len(word) > 2 and "." not in word for word in words[:start]):  # capitals, but no initials
        return " ".join(words[start:]), " ".join(words[:start])
    if last_first:
        return (words[1], words[0]) if len(words) == 2 else ("", name)
    start = len(words) - (2 if len(words) > 2 and words[-1].lower() in _SUFFIXES else 1)
    start = next((index for index in range(start) if words[index] in _PARTICLES), start)
    return " ".join(words[:start]), " ".join(words[start:])
