"""Turns planned keys into edits of a YAML or TOML file, in the style of the block that each goes into."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from typing import TypeAlias

from simulator.engine.words import N_
from simulator.importers.proxies.plan import Edit, Plan, Step
from simulator.importers.proxies.redaction import example_address
from simulator.importers.proxies.selection import Layout, Original, Words
from simulator.importers.proxies.traefik import vocabulary
from simulator.scenarios.mistake import Phrase

Keys: TypeAlias = "dict[str, Keys | str]"
"""New keys. A string is a value as the file has to write it."""

NEW_TRANSPORT = "pool-transport"
NEW_MIDDLEWARES = {"retry": "pool-retry", "inFlightReq": "pool-in-flight", "rateLimit": "pool-rate-limit"}
_SECTIONS = ("middlewares", "serversTransports", "http", "tcp")
_BLOCKS = (*vocabulary.BLOCKS, "loadBalancer", "router", "transport", *_SECTIONS)


def example(words: Words, index: int) -> Original:
    """A stored key as a file could have it. Its text depends on the file's format, so `edits` supplies that."""
    return Original(["server", f'"http://{example_address(index)}"', *words[2:]] if words[0] == "server" else words, "")


def edits(plan: Plan) -> list[Edit]:
    """The edits of existing keys, then the additions to each block."""
    sections = plan.find("http", "tcp")
    if not sections:
        return []
    syntax = _Syntax(sections[0].directive.words[-1] == "toml", "address" if plan.find("tcp") else "url", plan.file_text)
    steps = [step if step.is_added or step.original.text else syntax.described(step) for step in plan.steps]
    existing = {step.directive.words[0]: step for step in steps if not step.is_added}
    found = [
        syntax.changed(step)
        for step in steps
        if step.is_changed and not step.is_added and not _is_removed(existing.get(step.directive.words[0].rpartition(".")[0]))
    ]
    found = [edit for edit in found if edit.line is not None]
    for path, keys in _additions(plan, existing).items():
        found.append(syntax.added(existing[path], keys))
    found += dict.fromkeys(_references(plan, existing, syntax))  # routers can share a YAML anchor
    if any(step.is_changed and step.directive.scope == "inherited" and owner_of(step) in existing for step in steps):
        everywhere = N_("A changed middleware or serversTransport also applies to everything else that uses it.")
        elsewhere = N_("A changed middleware or serversTransport also applies to its users outside this file, such as Docker labels.")
        plan.notes.append(Phrase(elsewhere if plan.is_patch else everywhere))  # a patch copies it if the file has other users
    return _joined(found)


def _is_removed(step: Step | None) -> bool:
    return step is not None and not step.result


def owner_of(step: Step) -> str:
    """The first part of a key's path, or "transport" for the keys of a serversTransport."""
    first = step.directive.words[0].partition(".")[0]
    return "transport" if first in ("forwardingTimeouts", "maxIdleConnsPerHost") else first


def _joined(found: list[Edit]) -> list[Edit]:
    """Two tables that are added before the same header become one edit."""
    joined: dict[Edit, list[str]] = {}
    for edit in found:
        joined.setdefault(edit._replace(add="") if edit.before else edit, []).append(edit.add)
    return [edit._replace(add="\n".join(added)) for edit, added in joined.items()]


def _additions(plan: Plan, existing: dict[str, Step]) -> dict[str, Keys]:
    """The new keys, by the innermost existing block that they go into."""
    found: dict[str, Keys] = {}

    def put(block: str, path: list[str], value: str) -> None:
        keys = found.setdefault(block, {})
        for name in path[:-1]:
            inner = keys.setdefault(name, {})
            keys = inner if isinstance(inner, dict) else {}
        keys[path[-1]] = value

    def define(section: str, path: list[str], value: str) -> None:
        put(*((section, path) if section in existing else ("http", [section, *path])), value)

    for step in (step for step in plan.steps if step.is_added and step.directive.words[1:]):
        parts, value, owner = step.directive.words[0].split("."), _value(step.directive.words), owner_of(step)
        length = next((length for length in range(len(parts) - 1, 0, -1) if ".".join(parts[:length]) in existing), 0)
        if length:
            put(".".join(parts[:length]), parts[length:], value)
        elif owner in NEW_MIDDLEWARES:
            define("middlewares", [plan.choose_name(NEW_MIDDLEWARES[owner]), *parts], value)
        elif owner == "transport" and owner not in existing:
            define("serversTransports", [plan.choose_name(NEW_TRANSPORT), *parts], value)
            if "serversTransport" not in existing:
                put("loadBalancer", ["serversTransport"], json.dumps(plan.choose_name(NEW_TRANSPORT)))
        else:
            put("transport" if owner == "transport" else "loadBalancer", parts, value)
    return found


def _references(plan: Plan, existing: dict[str, Step], syntax: "_Syntax") -> Iterator[Edit]:
    """The edits that make the router and the service use what was added."""
    owners = dict.fromkeys(owner_of(step) for step in plan.steps if step.is_added and owner_of(step) not in existing)
    if "transport" in owners and (reference := existing.get("serversTransport")):
        yield Edit(
            reference.original.file,
            reference.directive.line,
            reference.original.text,
            reference.original.layout.opening + json.dumps(NEW_TRANSPORT),
        )
        plan.notes.append(Phrase(N_("The new serversTransport replaces one that is not in this file. Copy its settings.")))
        plan.is_incomplete = True
    new = [plan.choose_name(NEW_MIDDLEWARES[owner]) for owner in owners if owner in NEW_MIDDLEWARES]
    gone = [step.original.words[-1] for kind in NEW_MIDDLEWARES if (step := existing.get(kind)) and not step.result]
    yield from _list_middlewares(plan, existing, syntax, new, gone)
    but_retry = [name for name in new if not name.startswith(NEW_MIDDLEWARES["retry"])]
    for sibling in plan.siblings.values() if plan.file_text else ():
        router = {step.directive.words[0]: step for step in sibling.plan.steps if not step.is_added}
        yield from _list_middlewares(plan, router, syntax, but_retry if sibling.is_fixed else new, gone)


def _list_middlewares(plan: Plan, existing: dict[str, Step], syntax: "_Syntax", new: list[str], gone: list[str]) -> Iterator[Edit]:
    """The edit of one router."""
    listed = existing.get("router.middlewares")
    names = list(listed.original.words[1:]) if listed else []
    if gone and not set(gone) <= set(names):
        plan.notes.append(Phrase(N_("Remove the inFlightReq middleware from the list that has it.")))
        plan.is_incomplete |= bool(plan.file_text)  # the names are not stored
    wanted = json.dumps([*(name for name in names if name not in gone), *new], ensure_ascii=False)
    if listed and new and not gone and plan.file_text and names and (extended := _extend(listed, new)):
        yield extended
    elif listed and (new or set(gone) & set(names)):
        yield Edit(listed.original.file, listed.directive.line, listed.original.text, syntax.key_of(listed) + wanted, block="router")
    elif new and "router" in existing:
        yield syntax.added(existing["router"], {"middlewares": wanted})
    elif new:
        plan.notes.append(Phrase(N_("Add {names} to the middlewares of the service's router."), names=", ".join(new)))
        plan.is_incomplete = True


def _extend(listed: Step, new: list[str]) -> Edit | None:
    """The edit that appends to a list and keeps its layout. None for an alias, a string, or a comment before the closing bracket."""
    text, edit = listed.original.text, Edit(listed.original.file, listed.directive.line)
    if last := re.search(r"""\n( *- +)(["']?)[^\n]*\Z""", text):
        return edit._replace(add="\n".join(f"{last[1]}{last[2]}{name}{last[2]}" for name in new), after=text)
    items = text.removesuffix("]").rstrip(", \t\n")
    _, line_end, last_line = items.rpartition("\n")
    if not text.endswith("]") or "#" in last_line:
        return None
    separator = line_end + last_line.removesuffix(last_line.lstrip()) or " "
    return edit._replace(remove=items, add=items + "".join(f",{separator}{json.dumps(name)}" for name in new))


def _value(words: Words) -> str:
    """YAML and TOML both accept JSON's strings and lists."""
    if words[0] == "retry.status":
        return json.dumps(list(words[1:]))
    return words[-1] if words[-1].lstrip("-").isdecimal() or words[-1] in ("true", "false") else json.dumps(words[-1], ensure_ascii=False)


class _Syntax:
    """Writes YAML or TOML. Lines after an edit's first have the indentation that they need in the file.

    With `file_text`, keys go to the end of their block. Its whole text is then the edit's place, which is too long to show.
    """

    def __init__(self, is_toml: bool, address_key: str, file_text: str) -> None:
        indented = re.search(r"^ +(?=[^\s#])", file_text, re.M)
        self._appends, self._unit = bool(file_text), len(indented[0]) if indented else 2
        self._is_toml, self._address_key, self._sign = is_toml, address_key, " = " if is_toml else ": "

    def described(self, step: Step) -> Step:
        """A stored step with a plausible text."""
        words = step.original.words
        name = words[0].rpartition(".")[2]
        if words[0] == "server":
            words = [word.replace("http://", "") for word in words] if self._address_key == "address" else words
            layout = Layout("table", "[[….loadBalancer.servers]]") if self._is_toml else Layout("block", indent=2, prefix="- ")
            text = self._server(words, layout)
        elif words[0] in _BLOCKS:
            text = f"[….{name}]" if self._is_toml else f"{name}:"
            layout = Layout("table", text) if self._is_toml else Layout("block", text, 2)
        else:
            text, layout = name + self._sign + _value(words), Layout(opening=name + self._sign)
        return replace(step, original=Original(words, text, step.original.file, layout))

    def key_of(self, step: Step) -> str:
        """The text before a value."""
        return step.original.layout.opening.rstrip("[ ") + " "

    def changed(self, step: Step) -> Edit:
        """The edit of an existing key or server. It has no line if the router's list is edited instead."""
        old, layout, edit = step.original.text, step.original.layout, Edit(step.original.file, step.directive.line)
        if not step.result:
            return Edit("", None) if step.directive.words[0] in NEW_MIDDLEWARES else edit._replace(remove=old + layout.comma)
        if step.directive.words[0] != "server":
            return edit._replace(remove=old, add=self.key_of(step) + _value(step.result[0]))
        entries = [old if list(words) == list(step.original.words) else self._server(words, layout) for words in step.result]
        is_inline = layout.style == "flow" and not layout.prefix
        separator = ", " if is_inline else "\n" + " " * (layout.indent - len(layout.prefix))
        if entries[0] == old and not is_inline:
            return edit._replace(add=separator[1:] + separator.join(entries[1:]), after=old)
        return edit._replace(remove=old, add=separator.join(entries), block="servers")

    def _server(self, words: Words, layout: Layout) -> str:
        keys = [self._address_key + self._sign + words[1], *(word.replace("=", self._sign, 1) for word in words[2:])]
        if layout.style == "flow":
            return f"{layout.prefix}{{{', '.join(keys)}}}"
        return "\n".join([layout.opening, *keys]) if self._is_toml else layout.prefix + ("\n" + " " * layout.indent).join(keys)

    def added(self, block: Step, keys: Keys) -> Edit:
        """The edit that adds keys to a block."""
        layout, text, edit = block.original.layout, block.original.text, Edit(block.original.file, block.directive.line)
        if layout.style == "flow":
            is_empty = not text.removeprefix(layout.opening).strip(" \n}")
            inline = ", ".join(self._dotted(keys) if self._is_toml else self._flow(keys))
            return edit._replace(remove=layout.opening, add=layout.opening + inline + ("" if is_empty else ", "))
        if self._appends and layout.style in ("table", "implicit") and block.directive.words[0] in _SECTIONS:
            return edit._replace(add="\n".join(self._tables(keys, layout.prefix or layout.opening.strip("[] \t"))), after=text)
        if layout.style == "implicit":
            return edit._replace(add="\n".join([f"[{layout.prefix}]", *self._dotted(keys)]), before=layout.opening)
        lines = self._dotted(keys, layout.prefix) if self._is_toml else self._block(keys, layout.indent)
        return edit._replace(add="\n".join(lines), after=text if self._appends and not self._is_toml else layout.opening)

    def _tables(self, keys: Keys, name: str) -> Iterator[str]:
        values = [f"{key} = {value}" for key, value in keys.items() if isinstance(value, str)]
        yield from ["", f"[{name}]", *values] if values else ()
        for key, value in keys.items():
            yield from () if isinstance(value, str) else self._tables(value, f"{name}.{key}")

    def _dotted(self, keys: Keys, prefix: str = "") -> Iterator[str]:
        for name, value in keys.items():
            yield from [f"{prefix}{name} = {value}"] if isinstance(value, str) else self._dotted(value, f"{prefix}{name}.")

    def _flow(self, keys: Keys) -> list[str]:
        return [f"{name}: {value if isinstance(value, str) else '{' + ', '.join(self._flow(value)) + '}'}" for name, value in keys.items()]

    def _block(self, keys: Keys, indent: int) -> Iterator[str]:
        for name, value in keys.items():
            yield f"{' ' * indent}{name}:" + (f" {value}" if isinstance(value, str) else "")
            yield from () if isinstance(value, str) else self._block(value, indent + self._unit)
