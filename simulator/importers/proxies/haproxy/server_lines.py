"""Changes the parameters of server lines."""

from functools import partial

from simulator.importers.proxies.haproxy import vocabulary
from simulator.importers.proxies.plan import Change, Plan, Step
from simulator.importers.proxies.selection import Original, Words
from simulator.scenarios.proxy_origin import Directive

Parameters = dict[str, str]
"""By parameter, the words that set it; empty to remove it."""

_SAME_PARAMETER = {"no-check": "check", "no-backup": "backup", "enabled": "disabled"}
_DEFAULTS = ("inter 2s", "rise 2", "fall 3", "error-limit 10")
_SHARED = ("check", "inter", "fastinter", "downinter", "rise", "fall", "maxconn", "slowstart", "observe", "error-limit", "on-error")


def with_parameters(words: Words, changes: Parameters) -> Words:
    """A server line with these parameters replaced, added or removed."""
    rest, result = dict(changes), list(words[: vocabulary.head_length(words)])
    for written, taken in vocabulary.parameters(words):
        name = _SAME_PARAMETER.get(written, written)
        result += rest.pop(name, "").split() if name in changes else taken
    return [*result, *(word for text in rest.values() for word in text.split())]


def shorten_servers(plan: Plan) -> None:
    """Leave out new parameters that repeat HAProxy's defaults, and move those that all servers get to one `default-server` line."""
    servers, defaults = plan.find("server"), plan.find("default-server")
    written = {name for step in servers for name in list_parameters(step.directive.words)}
    inherited = {name for step in defaults for name in list_parameters(step.directive.words)}
    lines = [list_parameters(words) for step in servers if step.change for words in step.change(step.directive.words)]
    common = {name: text for name, text in (lines[0] if lines else {}).items() if all(line.get(name) == text for line in lines)}
    common = {name: text for name, text in common.items() if name in _SHARED and name not in written}
    dropped = [name for name, text in common.items() if text in _DEFAULTS and name not in inherited]
    shared = {name: text for name, text in common.items() if name not in dropped}
    own = [step for step in defaults if step.directive.scope == "pool"]
    if shared and len(servers) > 1 and all(step.directive.line < servers[0].directive.line for step in own):
        dropped += shared
        _set_defaults(plan, shared, own, servers[0])
    for step in servers:
        step.change = step.change and partial(adjust, dict.fromkeys(dropped, ""), step.change)


def list_parameters(words: Words) -> Parameters:
    """Those of a server line."""
    return {_SAME_PARAMETER.get(name, name): " ".join(taken) for name, taken in vocabulary.parameters(words)}


def _set_defaults(plan: Plan, shared: Parameters, own: list[Step], first_server: Step) -> None:
    if own:
        own[-1].change = lambda words: [with_parameters(words, shared)]
        return
    words = list(with_parameters(["default-server"], shared))
    plan.steps.insert(plan.steps.index(first_server), Step(Directive(scope="pool", words=words), Original(words, ""), is_added=True))


def adjust(changes: Parameters, change: Change, words: Words) -> list[Words]:
    """The lines that `change` gives, with these parameters."""
    return [with_parameters(line, changes) for line in change(words)]
