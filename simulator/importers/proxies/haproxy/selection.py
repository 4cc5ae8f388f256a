"""Finds the backends of an HAProxy configuration, and collects the directives that apply to one of them."""

from collections import Counter
from collections.abc import Collection
from functools import cache
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.haproxy import versions, vocabulary
from simulator.importers.proxies.haproxy.frontends import Switch
from simulator.importers.proxies.haproxy.patterns import PatternFiles
from simulator.importers.proxies.haproxy.routes import describe_requests, find_signs
from simulator.importers.proxies.haproxy.routing import Routing
from simulator.importers.proxies.haproxy.samples import Samples
from simulator.importers.proxies.haproxy.syntax import Line, Section, parse
from simulator.importers.proxies.included_files import IncludedFiles
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED
from simulator.importers.proxies.report import condensed
from simulator.importers.proxies.routing import Choice, Request, Route, Unevaluated
from simulator.importers.proxies.selection import Original, Selection, Words, check_server_count, choose, may_hide_servers
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import Scope

_REPEATED = ("rule", vocabulary.NO_L7_RETRY, "redirect", "tune", "use-server", "http-check", "tcp-check")
_REPEATS_KEPT = 20
_SWITCHES = {"use_backend", "default_backend"}


class Configuration:
    """A whole configuration, or some of its sections. HAProxy has no includes, but files of patterns."""

    def __init__(self, text: str, include_root: Path | None = None, files: dict[str, bytes] | None = None) -> None:
        self._sections, self._conditions = parse(text)
        self._backends: dict[str, Section] = {}
        for section in self._sections:
            if section.kind in ("backend", "listen") and any(_key(line) == "server" for line in section.lines):
                if section.name in self._backends:
                    raise syntax_error("", section.header.number, N_("an upstream with this name is already defined."))
                self._backends[section.name] = section
        pattern_files = PatternFiles(IncludedFiles(include_root, {} if files is None else files))
        self._routing = Routing(self._sections, self._backends, Samples(pattern_files))
        self._globals = [section for section in self._sections if section.kind == "global"]
        self._version = versions.version_of(self._sections)
        self._log_formats = _list_log_formats(self._sections)
        self._summarize = cache(_Front)

    def names(self) -> list[str]:
        """The `backend` and `listen` sections that have servers."""
        if not self._backends:
            raise Mistake("file", N_("The HAProxy configuration has no backend with servers."))
        return list(self._backends)

    def list_serverless(self) -> dict[str, str]:
        """The backends with routes that lead to no server, each with the cause."""
        rejecting = dict.fromkeys(self._routing.rejecting, N_("The backend passes no request to its servers."))
        return dict.fromkeys(self._routing.serverless, N_("The backend has no server lines.")) | rejecting

    def list_routes(self) -> list[Route]:
        """The `use_backend` and `default_backend` rules and the `listen` sections that lead to servers."""
        return self._routing.list_routes()

    def choose_route(self, request: Request) -> Choice:
        """As HAProxy would."""
        return self._routing.choose_route(request)

    def list_unevaluated(self) -> list[Unevaluated]:
        """The rules that can leave a choice open."""
        return self._routing.list_unevaluated()

    def select(self, wanted: str | None, position: int | None = None) -> Selection:
        """The directives of one backend, of its defaults, of the frontend of one of its routes, and of the global section."""
        backend = self._backends[wanted if wanted in self._backends else choose(self.names(), wanted)]
        ways = self._routing.ways.get(backend.name, [])
        main = min(ways, key=lambda way: way.route.kind, default=None) if position is None or not ways else ways[position]
        sections = [way.frontend for way in (main, *ways) if way] or [backend] * (backend.kind == "listen")
        fronts = [self._summarize(section) for section in dict.fromkeys(sections)]
        selection = Selection(backend.name, position=main.route.position if main else None)
        selection.log_formats = [*(text for front in fronts for text in front.log_formats), *self._log_formats]
        self._add_process(selection)
        for front in fronts[:1]:
            front.add_to(selection, [way.switch for way in ways if way.frontend is front.section])
        for front in fronts[1:]:
            selection.findings.append(finding(f"{front.section.kind} {NAME}", "other_frontend", "", front.section.header.number))
        if main and all(way.is_assumed for way in ways):
            selection.findings.append(finding(f"{main.switch.line.words[0]} {OMITTED}", "assumed_in_use", "", main.switch.line.number))
        _add_backend(selection, backend)
        concerned = {None, *self._globals, *sections[:1], *backend.with_defaults()}
        selection.findings += [
            found for section, found in self._conditions if section in concerned or found.lines[0] < backend.header.number
        ]
        others = islice((other for other in self._backends.values() if other is not backend), _REPEATS_KEPT)
        selection.findings += [finding(f"{other.kind} {OMITTED}", "other_upstream", "", other.header.number) for other in others]
        _drop_guards(selection, _list_partial_guards(backend, fronts))
        describe_requests(selection, backend, [front.signs for front in fronts], [main, *ways] if main else [])
        return selection

    def _add_process(self, selection: Selection) -> None:
        for section in self._globals:
            _add_lines(selection, "process", section, vocabulary.GLOBAL)
            _add_unread(selection, section, vocabulary.GLOBAL)
        if self._version:
            version, keyword, line = self._version
            _add(selection, "process", line, [versions.KEY, keyword, version])


class _Front:
    """What a frontend contributes to each of its pools. It is read once, since it may have thousands of lines."""

    def __init__(self, frontend: Section) -> None:
        self.section = frontend
        self.log_formats = _list_log_formats([frontend])
        self.signs = find_signs(frontend)
        self.guards, self.own_guards = _split_guards(frontend.with_defaults()), _split_guards([frontend])[0]
        self._switches = {
            line.words[1]: line
            for section in frontend.with_defaults()
            for line in section.lines
            if _key(line) in _SWITCHES and line.words[1:]
        }
        self._shared = Selection("")
        _add(self._shared, "route", frontend.header, [frontend.kind, NAME])
        for section in frontend.with_defaults():
            _add_lines(self._shared, "route" if section is frontend else "inherited", section, vocabulary.FRONTEND.keys() - _SWITCHES)
            is_own = section.kind == "frontend"  # defaults and listen sections also hold the settings of backends
            _add_unread(self._shared, section, {*vocabulary.FRONTEND, *(("mode", "stick-table") if is_own else vocabulary.BACKEND)})
        self._shared.findings = condensed(self._shared.findings)

    def add_to(self, selection: Selection, switches: list[Switch]) -> None:
        """Of the rules for other backends, one is enough to show that the frontend is shared."""
        own = [switch.line for switch in switches if switch.line is not self.section.header][:_REPEATS_KEPT]
        other = islice((line for name, line in self._switches.items() if name != selection.name), 1)
        rules = Selection(selection.name)
        for line in {line.number: line for line in (*own, *other)}.values():
            scope: Scope = "route" if line.number > self.section.header.number else "inherited"
            _add(rules, scope, line, [_key(line), NAME if line.words[1:] == [selection.name] else OMITTED])
        pairs = [pair for each in (self._shared, rules) for pair in zip(each.directives, each.originals, strict=True)]
        for directive, original in [pairs[0], *sorted(pairs[1:], key=lambda pair: pair[0].line)]:
            selection.add(directive.scope, directive.words, ("", directive.line), original)
        selection.findings += self._shared.findings


def _list_log_formats(sections: list[Section]) -> list[str]:
    return list(dict.fromkeys(" ".join(line.raw) for section in sections for line in section.lines if line.words[0] == "log-format"))


def _add_backend(selection: Selection, backend: Section) -> None:
    _count_servers(selection, backend)
    selection.label = redaction.identifier(backend.name, selection.addresses)
    _add(selection, "pool", backend.header, [backend.kind, selection.label])
    in_front = {"rule", "redirect", vocabulary.NO_L7_RETRY} if backend.kind == "listen" else set()
    for section in backend.with_defaults():
        _add_lines(selection, "pool" if section is backend else "inherited", section, vocabulary.BACKEND.keys() - in_front)
        _add_unread(selection, section, {*vocabulary.BACKEND, *(() if section.kind == "backend" else vocabulary.FRONTEND)})


def _key(line: Line) -> str:
    return vocabulary.key(vocabulary.normalized(line.words))


def _list_partial_guards(backend: Section, fronts: list[_Front]) -> list[Line]:
    """The rules against retries that some of the backend's requests do not pass."""
    own, skipped = _split_guards(backend.with_defaults())
    if not fronts:
        return skipped
    first, skipped_in_front = fronts[0].guards
    others = (front.own_guards for front in fronts[1:])
    if all(any(vocabulary.guards_writes(line.words) for line in guards) for guards in others):
        return [*skipped, *skipped_in_front]
    numbers = {line.number for line in own}
    return [*skipped, *skipped_in_front, *(line for line in first if line.number not in numbers)]


def _split_guards(sections: list[Section]) -> tuple[list[Line], list[Line]]:
    """The rules against retries before and after the first `allow`, which skips the remaining rules."""
    lines = [line for section in sections for line in section.lines]
    end = next((index for index, line in enumerate(lines) if line.words[:2] == ["http-request", "allow"]), len(lines))
    before, after = ([line for line in part if _key(line) == vocabulary.NO_L7_RETRY] for part in (lines[:end], lines[end:]))
    return before, after


def _drop_guards(selection: Selection, guards: list[Line]) -> None:
    """They become findings, so that they do not count as complete."""
    numbers = {line.number for line in guards}
    for index, directive in reversed(list(enumerate(selection.directives))):
        if directive.line in numbers:
            selection.findings.append(finding(" ".join(directive.words), "partial_guard", "", directive.line))
            del selection.directives[index], selection.originals[index]


def _add(selection: Selection, scope: Scope, line: Line, words: Words) -> None:
    selection.add(scope, words, ("", line.number), Original(line.raw, line.text))


def _add_lines(selection: Selection, scope: Scope, section: Section, keys: Collection[str]) -> None:
    seen: Counter[str] = Counter()
    for line in section.lines:
        words = vocabulary.normalized(line.words)
        key = vocabulary.key(words)
        if key == "server" and section.kind == "defaults":
            raise syntax_error("", line.number, N_("a server must be in a backend or listen section."))
        if key in keys:
            seen[key] += 1
            safe = vocabulary.redacted(words)
            if key in _REPEATED and seen[key] > _REPEATS_KEPT and "expect" not in safe:
                selection.findings.append(finding(" ".join(safe), vocabulary.REPORTED[key], "", line.number))
            else:
                _add(selection, scope, line, safe)


def _add_unread(selection: Selection, section: Section, read: Collection[str]) -> None:
    """Report the lines whose keys are neither read nor known to be harmless."""
    for line in section.lines:
        key = _key(line)
        if key == "bind" and {"maxconn", "backlog"} & set(line.words):
            selection.findings.append(finding(f"bind {OMITTED}", "not_modelled" if "maxconn" in line.words else "minor", "", line.number))
        elif key not in read and not vocabulary.UNRELATED.fullmatch(key):
            name = " ".join(map(redaction.keyword, key.split()[:2]))
            selection.findings.append(finding(name, vocabulary.REPORTED.get(key, "unknown"), "", line.number))


def _count_servers(selection: Selection, backend: Section) -> None:
    for line in (line for line in backend.lines if _key(line) == "server"):
        length = vocabulary.head_length(line.words)
        if len(line.words) < length:
            raise syntax_error("", line.number, N_("a server needs a name and an address."))
        names = [line.words[1]]
        if line.words[0].lower() == "server-template":
            numbers = vocabulary.template_range(line.words[2])
            if not numbers:
                raise syntax_error("", line.number, N_("server-template needs a number or a range of servers."))
            check_server_count(len(numbers))
            names = [f"{line.words[1]}{number}" for number in numbers]
        for name in names:
            selection.add_server(line.words[length - 1], f"{backend.name}/{name}", name)
        if may_hide_servers(_find_host(line.words[length - 1])):
            selection.findings.append(finding(f"server {ADDRESS}", "host_name", "", line.number))


def _find_host(address: str) -> str:
    """Empty for a socket, and for `*`, which is the address that the client connected to."""
    family, _, rest = address.rpartition("@")
    if rest.startswith(("/", "*")) or family.startswith(("unix", "abns", "fd", "sockpair")):
        return ""
    return (rest.rpartition(":")[0] if ":" in rest else rest).strip("[]")
