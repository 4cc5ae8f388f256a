"""The rules that a request passes in a section before it gets a backend or a server. Source: src/stream.c and src/http_ana.c."""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import Literal, NamedTuple

from simulator.importers.proxies.haproxy.conditions import OPEN, Acls
from simulator.importers.proxies.haproxy.samples import Format, Sample, Samples, State
from simulator.importers.proxies.haproxy.syntax import Line
from simulator.importers.proxies.routing import Unevaluated
from simulator.importers.proxies.rule_table import Condition, Group, RuleTable, Texts, list_tests
from simulator.importers.proxies.selection import Words

REQUEST_FIELDS = ("host", "path", "query", "method")
Effect = Literal["answer", "to_https", "may_answer", "allow", "change"]

_STAGES = ("tcp-request connection", "tcp-request session", "tcp-request content", "monitor-uri", "http-request", "stats", "redirect")
_ANSWERS = ("deny", "reject", "tarpit", "silent-drop", "auth", "return", "redirect", "use-service")
_SET_VARIABLE = re.compile(r"(set-var|set-var-fmt|unset-var)\(([^,)]*)(,?).*")
_UNKNOWN = Format(("", ""), (None,))
_ABSENT = Sample(converters=(lambda _: (),))
_DEFAULT_STATS_URI = "/haproxy?stats"
_BUFFER_SIZE = 16_384
_REPLACED = {"replace-path": "path", "replace-pathq": "pathq", "replace-uri": "url"}


class Rule(NamedTuple):
    """changes: the new value of each field; a Sample may also have none. causes: the rules that can leave it open."""

    effect: Effect
    condition: Condition[Sample]
    changes: tuple[tuple[str, Format | Sample], ...] = ()
    causes: frozenset[Unevaluated] = frozenset()

    @property
    def may_answer(self) -> bool:
        """Whether it can end a request."""
        return self.effect not in ("allow", "change")


class Passage(NamedTuple):
    """What a section's rules do to a request. A redirect to HTTPS is no answer, since the client repeats its request."""

    may_answer: bool = False
    may_redirect_to_https: bool = False
    causes: frozenset[Unevaluated] = frozenset()


class Doubts:
    """Tracks, rule by rule, which fields depend on what is not evaluated."""

    def __init__(self, known: Iterable[str]) -> None:
        self._causes = dict.fromkeys(known, frozenset[Unevaluated]())

    def explain(self, line: Line, condition: Condition[Sample], samples: Iterable[Sample | None] = ()) -> frozenset[Unevaluated]:
        """The rule itself if it reads something that is not evaluated, and those that wrote such a thing into a field that it reads."""
        tests = list(list_tests(condition))
        read = {*samples, *(sample for test in tests for sample in test.subjects)}
        fields = {field for sample in read if sample for field in sample.fields}
        is_open = None in read or any(test.is_open for test in tests) or not fields <= self._causes.keys()
        own = [Unevaluated(line.words[0], "", line.number)] if is_open else []
        return frozenset(own).union(*(self._causes.get(field, ()) for field in fields))

    def record(self, field: str, causes: frozenset[Unevaluated]) -> None:
        """A rule writes the field. Its first doubtful rule stands for all, so that the lists stay short."""
        self._causes[field] = self._causes.get(field) or causes


class RequestRules:
    """Those of one section. `known`: the fields that its requests may have a value for."""

    def __init__(self, lines: Sequence[Line], acls: Acls, samples: Samples, known: Iterable[str]) -> None:
        self._acls, self._samples = acls, samples
        self.doubts = Doubts(known)
        self.variables: set[str] = set()
        staged: dict[str, list[Rule]] = {}
        for stage, line, words in sorted(_list_actions(lines), key=lambda action: _STAGES.index(action[0])):
            if rule := self._parse_rule(line, words):
                staged.setdefault(stage, []).append(rule)
        self._stages = [(rules, RuleTable([rule.condition for rule in rules])) for rules in staged.values()]
        self.rules = [rule for rules in staged.values() for rule in rules]

    def run(self, state: State) -> tuple[State | None, Passage]:
        """The request after all rules, or None if it surely ends here."""
        met: list[tuple[Rule, bool]] = []
        current: State | None = state
        for rules, table in self._stages:
            current = current and _run_stage(rules, table, current, met)
        effects = {rule.effect for rule, _ in met}
        causes = frozenset[Unevaluated]().union(*(rule.causes for rule, is_certain in met if not is_certain))
        return current, Passage(not effects.isdisjoint(("answer", "may_answer")), "to_https" in effects, causes)

    def _parse_rule(self, line: Line, words: Words) -> Rule | None:
        """None for a rule that cannot affect the route."""
        action, written = split_condition(words)
        changes = tuple(self._list_changes(action)) if action else ()
        effect = "change" if changes else _find_effect(action) if action else None
        if effect is None:
            return None
        condition = self._acls.parse_condition(written)
        if action[0] == "redirect" and _leads_to_https("".join(action[2:3]), condition):
            effect = "to_https"
        if action[0] == "cache-use":
            condition = Group("all", [condition, self._acls.parse_condition(["if", "{", "method", "GET", "HEAD", "}"])])
        if subject := _REPLACED.get(action[0]):
            pattern = "".join(action[-2:-1])
            condition = Group("all", [condition, self._acls.parse_condition(["if", "{", subject, "-m", "reg", "--", pattern, "}"])])
        if line.is_conditional or effect == "may_answer":
            condition = Group("all", [condition, OPEN])
        read = [sample for _, value in changes for sample in (value.samples if isinstance(value, Format) else [value])]
        causes = self.doubts.explain(line, condition, read)
        for field, _ in changes:
            self.doubts.record(field, causes)
        return Rule(effect, condition, changes, causes)

    def _list_changes(self, action: Words) -> Iterator[tuple[str, Format | Sample]]:
        name, value = action[0], action[-1]
        if found := _SET_VARIABLE.fullmatch(name):
            self.variables.add(found[2])
            parsed = self._samples.parse_format(value) if found[1] == "set-var-fmt" else self._samples.parse(value)
            yield found[2], _ABSENT if found[1] == "unset-var" else parsed if parsed and not found[3] else _UNKNOWN
        elif name == "set-path":
            yield "path", self._samples.parse_format(value)
        elif name == "set-method":  # in 2.6, ACLs still see the old one, which the manual does not promise
            yield "method", _UNKNOWN
        elif name in ("set-pathq", "set-uri", "replace-pathq", "replace-uri", "normalize-uri"):
            yield from (("path", _UNKNOWN), ("query", _UNKNOWN))
        elif name == "set-query":
            yield "query", self._samples.parse_format(f"?{value}")
        elif name == "replace-path":
            yield "path", _UNKNOWN
        elif re.fullmatch("(?:set|add|del|replace)-(?:header|value)", name) and "".join(action[1:2]).lower() == "host":
            yield "host", self._samples.parse_format(value) if name == "set-header" else _UNKNOWN


def split_condition(words: Words) -> tuple[Words, Words]:
    """What comes before a rule's condition, and the condition."""
    start = next((index for index, word in enumerate(words) if word in ("if", "unless")), len(words))
    return words[:start], words[start:]


def read_from(state: State, sample: Sample) -> Texts:
    """For `RuleTable.match`."""
    return sample.read(state)


def _list_actions(lines: Sequence[Line]) -> Iterator[tuple[str, Line, Words]]:
    """The stage of each rule, its line, and its action with the condition. Other directives that answer are written as rules."""
    last = {" ".join(line.words[:2]) if line.words[0] == "stats" else line.words[0]: line for line in lines}
    for line in lines:
        first, *rest = line.words
        if first == "http-request":
            yield first, line, rest
        elif first == "tcp-request" and (stage := " ".join(line.words[:2])) in _STAGES:
            yield stage, line, rest[1:]
        elif first == "redirect":
            yield first, line, line.words
        elif first == "block":
            yield "http-request", line, ["deny", *rest]
        elif re.fullmatch("reqi?(?:deny|tarpit)", first):
            yield "http-request", line, ["deny", "if", "{", "}"]
        elif re.fullmatch("reqi?rep", first):
            yield "http-request", line, ["set-uri"]
    if monitor := last.get("monitor-uri"):
        yield "monitor-uri", monitor, ["return", "if", "{", "pathq", "--", *monitor.words[1:2], "}"]
    if stats := last.get("stats uri") or next((line for key, line in last.items() if key.startswith("stats ")), None):
        prefix = "".join(stats.words[2:3]) if "stats uri" in last else _DEFAULT_STATS_URI
        yield "stats", stats, ["return", "if", "{", "pathq", "-m", "beg", "--", prefix, "}", "{", "method", "GET", "HEAD", "POST", "}"]


def _leads_to_https(target: str, condition: Condition[Sample]) -> bool:
    """Whether a redirect sends the client to the same site with TLS."""
    tests_tls = any("tls" in sample.fields for test in list_tests(condition) for sample in test.subjects)
    return target == "https" or target.startswith("https://%[") or (target.startswith("https://") and tests_tls)


def _find_effect(action: Words) -> Effect | None:
    if action[0] in _ANSWERS:
        return "answer"
    if action[0] in ("allow", "accept"):
        return "allow"
    return "may_answer" if action[0] == "cache-use" or action[0].startswith("lua.") else None


def _run_stage(rules: Sequence[Rule], table: RuleTable[Sample], state: State, met: list[tuple[Rule, bool]]) -> State | None:
    """Adds the rules that may answer or allow to `met`, each with whether it surely holds. Returns the request as it may leave."""
    allowed: State | None = None
    start = 0
    while True:
        matches = table.match(partial(read_from, state), start)
        for number in matches.list_numbers():
            rule, is_certain = rules[number], number == matches.certain
            if rule.effect == "change":
                changed = _apply_changes(rule, state)
                state, start = changed if is_certain else _merge(state, changed), number + 1
                break
            met.append((rule, is_certain))
            if rule.effect == "allow":
                allowed = _merge(state, allowed)
            if is_certain:
                return allowed
        else:
            return _merge(state, allowed)


def _apply_changes(rule: Rule, state: State) -> State:
    """A sample without a value leaves a variable as it is."""
    changed = dict(state)
    for field, value in rule.changes:
        texts = value.read(state)
        if value is _ABSENT:
            changed[field] = ()
        elif texts != ():
            changed[field] = _limit(texts)
    return changed


def _limit(texts: Texts) -> Texts:
    """Rules that repeat a field within itself would make it grow exponentially."""
    return texts[:1] if texts and len(texts[0]) <= _BUFFER_SIZE else None


def _merge(state: State, other: State | None) -> State:
    """What both have in common."""
    return (
        state
        if other is None or other is state
        else {field: texts if other.get(field) == texts else None for field, texts in state.items()}
    )
