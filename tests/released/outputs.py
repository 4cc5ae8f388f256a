"""Compares the recorded output of a user's program with the current one, as far as a later release must keep it."""

import json
import re

from tests.released.compare import MISSING, differences
from tests.released.verdicts import report_differences

FIELD_LINE = re.compile(r"^(\S+): (.*)$", re.MULTILINE)
BUILT_IN_TEXT = re.compile(r"document\.(title|text|summary|watch_for|beats|concepts|compare)\b")
"""In a command's output, `document` is a built-in scenario, whose texts may be reworded."""

OPTIONS_OF_A_FIX = re.compile(r"fixes\.config\.")
"""Each strategy has its own options, and some options are omitted at their default."""

DEPENDS_ON_RESULTS = re.compile(r"(^|[._])(values|reached)$")
"""Dictionaries whose keys are the placeholders of a verdict's sentence, or the coverage checks that were reached."""


def stable_differences(before, now, path: str = "stable") -> list[str]:
    """The paths at which `now` differs. Dictionaries may gain keys, and lists of names, such as columns, may gain entries."""
    if isinstance(before, dict) and isinstance(now, dict):
        return [found for key, value in before.items() for found in stable_differences(value, now.get(key, MISSING), f"{path}.{key}")]
    if isinstance(before, list) and isinstance(now, list):
        if before and all(isinstance(name, str) for name in before):
            remaining = iter(now)
            return [] if all(name in remaining for name in before) else [path]
        if len(before) == len(now):
            return [found for place, old in enumerate(before) for found in stable_differences(old, now[place], f"{path}.{place}")]
    return differences(before, now, path, verbatim=True)


def output_differences(name: str, before: str, now: str, same_engine: bool) -> list[str]:
    """For one command. Under another engine, simulated results keep only their fields, and all others everything but their numbers."""
    if not before:
        return ["it is no longer empty"] if now else []
    if not name.endswith(".json"):
        old, new = dict(FIELD_LINE.findall(before)), dict(FIELD_LINE.findall(now))
        assert old, f"{name} has no `key: value` lines"
        return [key for key, value in old.items() if key not in new or (same_engine and " " not in value and value != new[key])]
    if not now:
        return ["it is empty"]
    if '"distviz-fix/1"' in before:
        return search_differences(json.loads(before), json.loads(now))
    if same_engine:
        old, new = json.loads(before), json.loads(now)
        is_ranked = isinstance(old, dict) and (old.get("report") or {}).get("kind") in ("run", "comparison", "experiment")
        found = report_differences(old, new) if is_ranked else differences(old, new)
    elif re.search(r'"(digest|engine_version|events|distviz-stress/1|distviz-edit/1)"', before):
        found = lost_fields(json.loads(before), json.loads(now))
    else:
        found = differences(*(json.loads(text, parse_int=lambda _: 0, parse_float=lambda _: 0) for text in (before, now)))
    return [path for path in found if not BUILT_IN_TEXT.match(path)]


def search_differences(before: dict, now: dict) -> list[str]:
    """A new search may find other fixes under the same engine, so only its format and fields must stay."""
    return differences(before["format"], now.get("format"), "format") + [
        path for path in lost_fields(before, now) if not OPTIONS_OF_A_FIX.match(path)
    ]


def lost_fields(before, now, path: str = "") -> list[str]:
    """The fields that `now` lacks. Depending on the results, a value may be null and a list may have another length."""
    if isinstance(before, list) and isinstance(now, list):
        pairs = zip(before, now, strict=False)
        if path.endswith("findings"):  # each kind has its own evidence, and their order depends on the results
            by_kind = {finding.get("kind"): finding for finding in now}  # those of an edit are all alike
            pairs = [(old, by_kind[old.get("kind")]) for old in before if old.get("kind") in by_kind]
        return sorted({found for old, new in pairs for found in lost_fields(old, new, path)})
    if isinstance(before, dict) and isinstance(now, dict):
        fields = {} if DEPENDS_ON_RESULTS.search(path) else before
        return [found for key, value in fields.items() for found in lost_fields(value, now.get(key, MISSING), f"{path}.{key}".lstrip("."))]
    return [path] if now is MISSING or (isinstance(before, dict | list) and now is not None) else []
