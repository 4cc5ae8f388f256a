"""How `rewrite`, `uri`, `method` and `try_files` change a request. Source: modules/caddyhttp/rewrite/rewrite.go."""

import re
from collections.abc import Sequence

from simulator.importers.proxies.caddy.matchers import State, clean

NAMES = ("rewrite", "uri", "method", "try_files")
_MAX_LENGTH = 16_384
_PLACEHOLDER = re.compile(r"\{[^{}]*\}")
_SHORT_NAMES = {
    "{http.request.uri.path}": "{path}",
    "{http.request.uri}": "{uri}",
    "{http.request.uri.query}": "{query}",
    "{http.request.uri.prefixed_query}": "{prefixed_query}",
    "{?query}": "{prefixed_query}",
}


def rewrite(name: str, arguments: Sequence[str], state: State) -> list[State]:
    """What a directive may make of a request. A part that is not evaluated is no longer known."""
    match [name, *arguments]:
        case ["rewrite", target]:
            return [_set_uri(target, state)]
        case ["method", method]:
            return [state._replace(method="" if "{" in method else method.upper())]
        case ["try_files", *files]:
            return [state, *(found for file in files if not file.startswith("=") for found in _try_file(file, state))]
        case ["uri", "query", *_]:
            return [state._replace(query=None)]
        case ["uri", "strip_prefix" | "strip_suffix" | "path_regexp" as operation, text, *_]:
            return [state._replace(path=_strip(operation, text, state.path))]
        case ["uri", "replace", old, new, *limit] if re.fullmatch("[0-9]{0,9}", "".join(limit)):
            return [_replace(old, new, int("".join(limit) or 0) or -1, state)]
    return [state._replace(path=None, query=None)]


def _set_uri(target: str, state: State) -> State:
    """Only the parts that the target has are replaced."""
    shortened = _PLACEHOLDER.sub(lambda found: _SHORT_NAMES.get(found[0], found[0]), target)
    path_template, has_query, query_template = shortened.partition("#")[0].partition("?")
    prefixed_query = state.query and f"?{state.query}"
    uri = None if state.path is None else (state.path or "/") + (prefixed_query or "")
    filled = _fill(path_template, {"{path}": state.path, "{uri}": uri, "{prefixed_query}": prefixed_query or ""})
    if path_template:
        state = state._replace(path=filled and filled.partition("?")[0])
    if has_query:
        is_injected = not query_template and "{" in path_template.replace("{path}", "")
        state = state._replace(query=None if is_injected else _fill(query_template, {"{query}": state.query}))
    return state


def _fill(template: str, values: dict[str, str | None]) -> str | None:
    filling = [values.get(name) for name in _PLACEHOLDER.findall(template)]
    if None in filling or sum(len(value or "") for value in filling) > _MAX_LENGTH:
        return None
    return _PLACEHOLDER.sub(lambda found: values[found[0]] or "", template)


def _try_file(file: str, state: State) -> list[State]:
    """The new path has a leading slash unless the root is the working directory."""
    found = _set_uri(file, state)
    if found.path is None or re.search(r"[*\[]", file):
        return [found._replace(path=None)]
    path = clean(f"/{found.path}/").removesuffix("/") + "/" * file.partition("?")[0].endswith("/") or "/"
    return [found._replace(path=path), found._replace(path=path[1:])]


def _strip(operation: str, text: str, path: str | None) -> str | None:
    """Caddy compares escapes in ways that differ with their place."""
    if path is None or operation == "path_regexp" or re.search("[{%]|//", text):
        return None
    path = clean(path)
    if operation == "strip_suffix":
        end = path[max(0, len(path) - len(text)) :]
        return None if "%" in path else path.removesuffix(end) if end.lower() == text.lower() else path
    prefix = "/" + text.removeprefix("/") if text else ""
    start = path[: len(prefix)]
    if "%" in start and prefix.lower().startswith(start.partition("%")[0].lower()):
        return None
    return path.removeprefix(start) if start.lower() == prefix.lower() else path


def _replace(old: str, new: str, limit: int, state: State) -> State:
    def replace_in(text: str | None) -> str | None:
        return None if text is None or text.count(old) * len(new) + len(text) > _MAX_LENGTH else text.replace(old, new, limit)

    if "{" in old + new or "//" in old or not old:
        return state._replace(path=None, query=None)
    return state._replace(path=replace_in(None if state.path is None else clean(state.path)), query=replace_in(state.query))
