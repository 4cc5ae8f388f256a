"""A section that accepts requests: its listeners, and its rules that choose a backend."""

import re
from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from simulator.importers.proxies.haproxy.computed_names import ComputedNames
from simulator.importers.proxies.haproxy.conditions import ALWAYS, OPEN, Acls
from simulator.importers.proxies.haproxy.rules import REQUEST_FIELDS, Passage, RequestRules, read_from, split_condition
from simulator.importers.proxies.haproxy.samples import Format, Sample, Samples, State, remove_port
from simulator.importers.proxies.haproxy.syntax import Line, Section
from simulator.importers.proxies.routing import Request, Unevaluated
from simulator.importers.proxies.rule_table import Condition, Group, Matches, RuleTable, Texts, list_tests

_WEB_PORTS = {("80",), ("443",)}


class Switch(NamedTuple):
    """A `use_backend` or `default_backend` rule, or the header of a `listen` section. computed: the backend's name, if it varies."""

    line: Line
    condition: Condition[Sample]
    computed: Format | None = None
    causes: frozenset[Unevaluated] = frozenset()

    @property
    def backend(self) -> str:
        """Its name as it is written."""
        return "".join(self.line.words[1:2])

    @property
    def is_default(self) -> bool:
        """Whether it takes the requests that no `use_backend` does."""
        return self.line.words[0] != "use_backend"


class Listener(NamedTuple):
    """What rules can see of a `bind` line."""

    tls: Texts = None
    port: Texts = None


class Trace(NamedTuple):
    """How a request passes a frontend. matches: None if it ends before a backend is chosen. names: those that rules computed."""

    frontend: "Frontend"
    passage: Passage
    matches: Matches | None = None
    names: tuple[tuple[int, Texts], ...] = ()


class Frontend:
    """A `frontend` or `listen` section."""

    def __init__(self, section: Section, samples: Samples) -> None:
        self.section = section
        lines = section.list_all_lines()
        self.acls = Acls(lines, samples)
        self.computed_names = ComputedNames(lines, samples)
        self.is_tcp = [line.words[1:] for line in lines if line.words[0] == "mode"][-1:] == [["tcp"]]
        self._fields = ("hello", "hello_sni") if self.is_tcp else REQUEST_FIELDS
        listeners = [listener for line in lines if line.words[0] == "bind" for listener in _list_listeners(line)] or [Listener()]
        known = [name for name in Listener._fields if all(getattr(listener, name) for listener in listeners)]
        self.rules = RequestRules(lines, self.acls, samples, [*self._fields, *known, *(["sni"] if "tls" in known else [])])
        self.switches = self._list_switches(lines, samples)
        self.defaults = [number for number, switch in enumerate(self.switches) if switch.is_default]
        certain = next((index for index, number in enumerate(self.defaults) if not self.switches[number].line.is_conditional), None)
        self.has_default = certain is not None
        del self.defaults[len(self.defaults) if certain is None else certain + 1 :]
        self.bind_line = next((line.number for line in lines if line.words[0] == "bind"), section.header.number)
        self._table = RuleTable([switch.condition for switch in self.switches])
        self._computed = {number: switch.computed for number, switch in enumerate(self.switches) if switch.computed}
        self._unset: State = {name: () for name in self.rules.variables if name.startswith(("txn.", "req."))}
        read = self._list_read_fields()
        self.may_get_http = not self.is_tcp or bool(read & {"sni", "hello_sni"}) or any(each.port in _WEB_PORTS for each in listeners)
        self.reads_request = not read <= {"tls", "port"}
        tells_tls, tells_port = bool(read & {"tls", "sni"}), "port" in read
        self.listeners = list(dict.fromkeys(Listener(tls if tells_tls else None, port if tells_port else None) for tls, port in listeners))

    def trace(self, request: Request, listener: Listener) -> tuple[Trace, State | None]:
        """Also returns the request as its backend gets it."""
        state, passage = self.rules.run(self._describe(request, listener))
        if state is None:
            return Trace(self, passage), None
        matches = self._table.match(partial(read_from, state))
        met = (number for number in matches.list_numbers() if number in self._computed) if self._computed else ()
        return Trace(self, passage, matches, tuple((number, self._computed[number].read(state)) for number in met)), state

    def is_name_open(self, switch: Switch) -> bool:
        """Whether the name that a rule computes depends on something that is not evaluated, such as a missing map."""
        return switch.computed is not None and bool(self.rules.doubts.explain(switch.line, ALWAYS, switch.computed.samples))

    def _describe(self, request: Request, listener: Listener) -> State:
        name = (remove_port(request.host),) if request.host else None
        server_name = name if listener.tls == ("1",) else () if listener.tls else None
        state = {**self._unset, **listener._asdict(), "sni": server_name}
        if self.is_tcp:
            return state | {"hello": ("1",), "hello_sni": name}
        state |= {"host": (request.host,) if request.host else None, "method": (request.method,) if request.method else None}
        path, mark, query = request.target.partition("?")
        return state | ({"path": (path,), "query": (mark + query,)} if path.startswith("/") else {"path": None, "query": None})

    def _list_switches(self, lines: Sequence[Line], samples: Samples) -> list[Switch]:
        """The defaults come last, and the latest of them first."""
        uses, defaults = ([line for line in lines if line.words[0] == key and line.words[1:]] for key in ("use_backend", "default_backend"))
        switches = []
        for line in (*uses, *reversed(defaults)):
            condition = self.acls.parse_condition(split_condition(line.words[2:])[1])
            if line.is_conditional:
                condition = Group("all", [condition, OPEN])
            computed = samples.parse_format(line.words[1]) if re.search("[%$]", line.words[1]) else None
            switches.append(
                Switch(line, condition, computed, self.rules.doubts.explain(line, condition, computed.samples if computed else ()))
            )
        return switches + [Switch(self.section.header, ALWAYS)] * (self.section.kind == "listen")

    def _list_read_fields(self) -> set[str]:
        conditions = [*(rule.condition for rule in self.rules.rules), *(switch.condition for switch in self.switches)]
        values = [*self._computed.values(), *(value for rule in self.rules.rules for _, value in rule.changes)]
        samples = {sample for condition in conditions for test in list_tests(condition) for sample in test.subjects}
        samples.update(sample for value in values for sample in (value.samples if isinstance(value, Format) else [value]) if sample)
        return {field for sample in samples for field in sample.fields}


def _list_listeners(line: Line) -> list[Listener]:
    """A variable among its options may stand for `ssl`."""
    options = line.words[2:]
    tls = ("1",) if "ssl" in options else None if any(word.startswith("$") for word in options) else ("0",)
    ports = (re.search(":([0-9]{1,5})$", address) for address in "".join(line.words[1:2]).split(","))
    return [Listener(tls, (port[1],) if port else None) for port in ports]
