"""Finds the backends of an HAProxy configuration, and collects the directives that apply to one of them."""

from collections import Counter
from collections.abc import Collection
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.haproxy import versions, vocabulary
from simulator.importers.proxies.haproxy.routes import describe_requests
from simulator.importers.proxies.haproxy.syntax import Line, Section, parse
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS, NAME, OMITTED
from simulator.importers.proxies.selection import Original, Selection, Words, check_server_count, choose, may_hide_servers
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import Scope

_REPEATED = ("rule", vocabulary.NO_L7_RETRY, "redirect", "tune", "use_backend", "use-server", "http-check", "tcp-check")
_REPEATS_KEPT = 20


class Configuration:
    """A whole configuration, or some of its sections. HAProxy has no includes."""

    def __init__(self, text: str, include_root: Path | None = None, files: dict[str, bytes] | None = None) -> None:
        self._sections, self._conditions = parse(text)
        self._backends: dict[str, Section] = {}
        for section in self._sections:
            if section.kind in ("backend", "listen") and any(_key(line) == "server" for line in section.lines):
                if section.name in self._backends:
                    raise syntax_error("", section.header.number, N_("an upstream with this name is already defined."))
                self._backends[section.name] = section

    def names(self) -> list[str]:
        """The `backend` and `listen` sections that have servers."""
        if not self._backends:
            raise Mistake("file", N_("The HAProxy configuration has no backend with servers."))
        return list(self._backends)

    def select(self, wanted: str | None) -> Selection:
        """The directives of one backend, of its defaults, of the first frontend that uses it, and of the global section."""
        backend = self._backends[choose(self.names(), wanted)]
        selection = Selection(backend.name)
        frontends = self._frontends(backend)
        selection.log_formats = [
            " ".join(line.raw) for section in (*frontends, *self._sections) for line in section.lines if line.words[0] == "log-format"
        ]
        globals_ = [section for section in self._sections if section.kind == "global"]
        for section in globals_:
            _add_lines(selection, "process", section, vocabulary.GLOBAL)
            _add_unread(selection, section, vocabulary.GLOBAL)
        if evidence := versions.version_of(self._sections):
            version, keyword, line = evidence
            _add(selection, "process", line, [versions.KEY, keyword, version])
        for frontend in frontends[:1]:
            _add(selection, "route", frontend.header, [frontend.kind, NAME])
            for section in frontend.with_defaults():
                _add_lines(selection, "route" if section is frontend else "inherited", section, vocabulary.FRONTEND)
                is_own = section.kind == "frontend"  # defaults and listen sections also hold the settings of backends
                _add_unread(selection, section, {*vocabulary.FRONTEND, *(("mode", "stick-table") if is_own else vocabulary.BACKEND)})
        for other in frontends[1:]:
            selection.findings.append(finding(f"{other.kind} {NAME}", "other_frontend", "", other.header.number))
        _count_servers(selection, backend)
        selection.label = redaction.identifier(backend.name, selection.addresses)
        _add(selection, "pool", backend.header, [backend.kind, selection.label])
        for section in backend.with_defaults():
            keys = vocabulary.BACKEND.keys() - (
                {"rule", "redirect", vocabulary.NO_L7_RETRY} if backend.kind == "listen" else set()
            )  # reported with its frontend half
            _add_lines(selection, "pool" if section is backend else "inherited", section, keys)
            _add_unread(selection, section, {*vocabulary.BACKEND, *(() if section.kind == "backend" else vocabulary.FRONTEND)})
        concerned = {id(section) for section in (None, *globals_, *frontends[:1], *backend.with_defaults())}
        selection.findings += [
            found for section, found in self._conditions if id(section) in concerned or found.lines[0] < backend.header.number
        ]
        selection.findings += [
            finding(f"{other.kind} {OMITTED}", "other_upstream", "", other.header.number)
            for other in self._backends.values()
            if other is not backend
        ]
        _drop_guards(selection, _list_partial_guards(backend, frontends))
        describe_requests(selection, backend, frontends)
        return selection

    def _frontends(self, backend: Section) -> list[Section]:
        """The sections that accept requests for `backend`. If none names it, those that compute a backend's name, as from a map."""
        if backend.kind == "listen":
            return [backend]
        targets = [
            (id(section), line.words[1])
            for section in self._sections
            for line in section.lines
            if line.words[0].lower() in ("use_backend", "default_backend") and len(line.words) > 1
        ]
        naming = {owner for owner, name in targets if name == backend.name} or {owner for owner, name in targets if "%[" in name}
        return [
            section
            for section in self._sections
            if section.kind in ("frontend", "listen") and (id(section) in naming or id(section.defaults) in naming)
        ]


def _key(line: Line) -> str:
    return vocabulary.key(vocabulary.normalized(line.words))


def _list_partial_guards(backend: Section, frontends: list[Section]) -> list[Line]:
    """The rules against retries that some of the backend's requests do not pass."""
    own, skipped = _split_guards(backend.with_defaults())
    if not frontends:
        return skipped
    first, skipped_in_front = _split_guards(frontends[0].with_defaults())
    others = (_split_guards([frontend])[0] for frontend in frontends[1:])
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
            safe = [key, NAME] if key.endswith("_backend") and words[1:] == [selection.name] else vocabulary.redacted(words)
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
            selection.add_server(line.words[length - 1], f"{backend.name}/{name}")
        if may_hide_servers(_find_host(line.words[length - 1])):
            selection.findings.append(finding(f"server {ADDRESS}", "host_name", "", line.number))


def _find_host(address: str) -> str:
    """Empty for a socket, and for `*`, which is the address that the client connected to."""
    family, _, rest = address.rpartition("@")
    if rest.startswith(("/", "*")) or family.startswith(("unix", "abns", "fd", "sockpair")):
        return ""
    return (rest.rpartition(":")[0] if ":" in rest else rest).strip("[]")
