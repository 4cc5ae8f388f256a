"""Finds how long the shell script of a lifecycle hook sleeps."""

import re
from collections.abc import Mapping

from simulator.importers.durations import sleep_s

_SHELL = re.compile(r"\A(?:\S*/)?(?:env )?(?:ba|a|da)?sh (?:-\w+ )+")
_VARIABLE = re.compile(r"\$[({]?(\w{1,253})[)}]?")
_ASSIGNMENT = re.compile(r"(\w+)=(\S*)")
_UNAWAITED = re.compile(r"\|\||(?<![&>])&(?![&>])")
_NESTING = dict.fromkeys(("while", "until", "for", "if", "case"), 1) | dict.fromkeys(("done", "fi", "esac"), -1)


def slept_s(script: str, environment: Mapping[str, str]) -> tuple[float, str]:
    """The sum of the sleeps that always run, and the reason that says in the import report how complete that is."""
    variables, depth, times, is_bound, has_others = dict(environment), 0, [], False, False
    for command in re.split(r"&&|[;\n]", re.sub("[\"']", "", _SHELL.sub("", script))):
        words = _VARIABLE.sub(lambda found: variables.get(found[1], "")[:20] or "$", command).split()
        words = words[1:] if words[:1] in (["do"], ["then"], ["else"], ["export"]) else words
        if not words or words[0].startswith("#"):
            continue
        depth += _NESTING.get(words[0], 0)
        durations = [sleep_s(word) for word in words[1:]] if words[0].rpartition("/")[2] == "sleep" else []
        if depth or None in durations or ("sleep" in command and _UNAWAITED.search(command)):
            is_bound = True
        elif durations:
            times += durations
        elif assigned := _ASSIGNMENT.fullmatch(" ".join(words)):
            variables[assigned[1]] = assigned[2]
        else:
            has_others = True
    return sum(filter(None, times)), "hook" if not times else "hook_bound" if is_bound else "partial_hook" if has_others else "sets"
