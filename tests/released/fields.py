"""Compares two OpenAPI documents field by field to find breaking changes."""

from collections.abc import Iterator

METHODS = ("get", "post", "put", "patch", "delete")


def lost(old: dict, new: dict) -> list[str]:
    """Routes, parameters and fields of `old` that `new` lacks, and those that only `new` requires."""
    found = []
    for path, methods in old["paths"].items():
        for method in (method for method in METHODS if method in methods):
            name, now = f"{method.upper()} {path}", new["paths"].get(path, {}).get(method)
            if now is None:
                found.append(name)
            else:
                found += [f"{name} {what}" for what in _of_operation(Reader(old), methods[method], Reader(new), now)]
    return found


def _of_operation(old: "Reader", before: dict, new: "Reader", now: dict) -> Iterator[str]:
    asked, asks = _parameters(before), _parameters(now)
    yield from (f"parameter {name}" for name in asked if name not in asks)
    yield from (f"parameter {name} is required" for name, needed in asks.items() if needed and not asked.get(name))
    yield from _missing("takes", old.fields(before.get("requestBody", {})), fields := new.fields(now.get("requestBody", {})))
    required = {name for name, (_kinds, needed) in fields.items() if needed}
    yield from (f"takes {name}: it is required" for name in sorted(required - old.required(before.get("requestBody", {}))))
    for status, answer in before["responses"].items():
        if status not in now["responses"]:
            yield f"answers {status}"
        else:
            yield from _missing(f"answers {status}", old.fields(answer), new.fields(now["responses"][status]))


def _parameters(operation: dict) -> dict[str, bool]:
    return {f"{parameter['name']} in {parameter['in']}": parameter.get("required", False) for parameter in operation.get("parameters", ())}


def _missing(where: str, before: dict, now: dict) -> Iterator[str]:
    for name, (kinds, _needed) in before.items():
        if name not in now:
            yield f"{where} {name}"
        elif not kinds <= now[name][0]:
            yield f"{where} {name}: no longer {', '.join(sorted(kinds - now[name][0]))}"


class Reader:
    """Resolves the references of one OpenAPI document."""

    def __init__(self, document: dict):
        self._schemas = document.get("components", {}).get("schemas", {})

    def fields(self, body: dict) -> dict[str, tuple[set[str], bool]]:
        """{"text/csv", "application/json results[].id", ...: (types and enum values, whether required)} for a request or response body."""
        found: dict[str, tuple[set[str], bool]] = {}
        for media, content in body.get("content", {}).items():
            for name, kinds, needed in self._walk(content.get("schema", {}), media, True, ()):
                known = found.get(name, (set(), False))
                found[name] = (known[0] | kinds, known[1] or needed)
        return found

    def required(self, body: dict) -> set[str]:
        """The required fields of a body."""
        return {name for name, (_kinds, needed) in self.fields(body).items() if needed}

    def _walk(self, schema: dict, name: str, needed: bool, inside: tuple[str, ...]) -> Iterator[tuple[str, set[str], bool]]:
        if "$ref" in schema:
            shape = schema["$ref"].rpartition("/")[2]
            if shape not in inside:
                yield from self._walk(self._schemas[shape], name, needed, (*inside, shape))
            return
        kinds = {schema["type"]} if "type" in schema else set()
        yield name, kinds | {f"{word!r}" for word in schema.get("enum", ())}, needed
        for part in (*schema.get("allOf", ()), *schema.get("oneOf", ()), *schema.get("anyOf", ())):
            yield from self._walk(part, name, needed, inside)
        for field, inner in schema.get("properties", {}).items():
            yield from self._walk(inner, f"{name} {field}", needed and field in schema.get("required", ()), inside)
        if "items" in schema:
            yield from self._walk(schema["items"], f"{name} []", False, inside)
