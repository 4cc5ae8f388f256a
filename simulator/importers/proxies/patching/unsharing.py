"""Gives an upstream its own copy of settings that it shares with others, so that a patch can leave the others as they are."""

import posixpath
import re
from collections.abc import Iterator
from textwrap import dedent, indent

from simulator.importers.proxies.caddy.syntax import Node, parse
from simulator.importers.proxies.nginx.placement import list_changed_blocks
from simulator.importers.proxies.patching.text import Files, Source, Splice
from simulator.importers.proxies.plan import Plan, Step
from simulator.importers.proxies.setup import MAIN
from simulator.importers.proxies.traefik import document
from simulator.importers.proxies.traefik.edits import owner_of
from simulator.importers.proxies.traefik.services import named
from simulator.scenarios.proxy_origin import ProductKey

_ARGUMENT = re.compile(r"\{args(?:\[([0-9]+)\]|\.([0-9]+)|\[:\])\}")


def list_copies(product: ProductKey, plan: Plan, files: Files) -> Iterator[Files]:
    """Versions of the files that should mean the same, each with a copy of what `plan` changes. They need to be verified."""
    copy = {"nginx": _inline_includes, "caddy": _inline_snippets, "traefik": _copy_definitions}.get(product)
    return copy(plan, files) if copy else iter(())


def _find_line(text: str, line: int) -> int:
    return len(text) - len(text.split("\n", line - 1)[-1])


def _keep_comment(rest: str) -> str:
    """What follows a directive on its line, as a line of its own."""
    return rest.lstrip()


def _inline_includes(plan: Plan, files: Files) -> Iterator[Files]:
    """NGINX refuses a directive that a location has twice, so one from an included file cannot be overridden there."""
    changed = [step for step in plan.steps if step.is_changed and step.directive.scope == "route"]
    splices: dict[str, dict[Splice, None]] = {}
    for header, steps in list(list_changed_blocks(plan)) or [(plan.header("route", "location", "server_block"), changed)]:
        if header:
            splices.setdefault(header.original.file, {}).update(dict.fromkeys(_inline_in_block(header, steps, files)))
    yield files | {path: Source(files[path]).apply(list(own)) for path, own in splices.items()}


def _inline_in_block(header: Step, steps: list[Step], files: Files) -> Iterator[Splice]:
    text = Source(files[header.original.file]).text
    for included in sorted({step.original.file for step in steps if not step.is_added} - {header.original.file}):
        line = re.compile(rf"""^([ \t]*)include\s+["']?(?:\S*/)?{re.escape(posixpath.basename(included))}["']?\s*;(.*\n)""", re.M)
        if found := line.search(text, _find_line(text, header.directive.line)):
            yield Splice(*found.span(), indent(_keep_comment(found[2]) + dedent(Source(files[included]).text), found[1]))


def _inline_snippets(plan: Plan, files: Files) -> Iterator[Files]:
    """One version for each import of a snippet with a changed line. A directive does not record which import it came from."""
    steps = [step for step in plan.steps if not step.is_added and (step.is_changed or step in plan.find("handler", "transport"))]
    sources = {path: Source(content) for path, content in files.items()}
    for path in dict.fromkeys(step.original.file for step in steps if step.directive.scope == "inherited"):
        lines = {step.directive.line for step in steps if step.original.file == path}
        for snippet in parse(sources[path].text):
            if snippet.name.startswith("(") and lines & set(range(snippet.line, snippet.line + snippet.whole_text.count("\n"))):
                yield from (files | {own: each.apply([splice])} for own, each in sources.items() for splice in _expand(snippet, each.text))


def _expand(snippet: Node, text: str) -> Iterator[Splice]:
    body = dedent(snippet.whole_text.partition("\n")[2].rpartition("\n")[0] + "\n")
    for found in re.finditer(rf"^([ \t]*)import[ \t]+{re.escape(snippet.name[1:-1])}(?!\S)([^#\n]*)(.*\n)", text, re.M):
        yield Splice(*found.span(), indent(_keep_comment(found[3]) + _fill(body, found[2].split()), found[1]))


def _fill(body: str, arguments: list[str]) -> str:
    return _ARGUMENT.sub(lambda found: " ".join(arguments[int(index) :][:1] if (index := found[1] or found[2]) else arguments), body)


def _copy_definitions(plan: Plan, files: Files) -> Iterator[Files]:
    """Traefik's middlewares and transports."""
    source, splices = Source(files[MAIN]), list[Splice]()
    section = document.load(source.text).at("http")
    for owner in dict.fromkeys(owner_of(step) for step in plan.steps if step.is_changed and step.directive.scope == "inherited"):
        kind, key = ("serversTransports", "serversTransport") if owner == "transport" else ("middlewares", "router.middlewares")
        for reference, own in zip(plan.find(key), plan.find(owner), strict=False):
            name = _find_transport(reference) if owner == "transport" else own.original.words[-1].removesuffix("@file")
            if definition := named(section.at(kind), name):
                new = plan.choose_name(f"{name}-copy")
                splices += _repeat(source.text, definition.line, definition.source, name, new)
                for user in (reference, *(step for sibling in plan.siblings.values() for step in sibling.plan.find(key))):
                    splices += _rename(source.text, user, name, new)
    yield {MAIN: source.apply(splices)}


def _find_transport(reference: Step) -> str:
    return reference.original.text.removeprefix(reference.original.layout.opening).strip("\"'").removesuffix("@file")


def _repeat(text: str, line: int, definition: str, name: str, new: str) -> Iterator[Splice]:
    """In YAML the name is the first key, and in TOML a part of each header."""
    line_start = _find_line(text, line)
    start = text.index(definition, line_start)
    key = rf"""(\A["']?|^[ \t]*\[+http\.\w+\.["']?){re.escape(name)}(?![\w-])"""
    end = text.index("\n", start + len(definition)) + 1
    yield Splice(end, end, text[line_start:start] + re.sub(key, lambda found: found[1] + new, definition, flags=re.M) + "\n")


def _rename(text: str, reference: Step, name: str, new: str) -> Iterator[Splice]:
    start = text.index(reference.original.text, _find_line(text, reference.directive.line))
    word = re.compile(rf"(?<![\w-]){re.escape(name)}(?![\w-])")
    for found in word.finditer(text, start + len(reference.original.layout.opening), start + len(reference.original.text)):
        yield Splice(*found.span(), new)
