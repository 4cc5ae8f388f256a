"""The dictionary of `Scenario.options`, in which every path into the system's config can be read."""

from collections.abc import Iterator, Mapping, Sequence

from yaml.representer import BaseRepresenter

from simulator.python_api.tables import flattened
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.option_paths import default_of
from simulator.scenarios.wants import chosen, followed, member, schema_of

Schema = dict[str, object]


class OptionsByPath(dict[str, object]):
    """Lists the system's options, with a list as one value. Items of lists and groups can be read too.

    Those are not listed because they overlap: given back as options, they would undo a change to a listed one.
    """

    _config: Mapping[str, object] = {}
    _config_schema: Schema = {}
    _listed: frozenset[str] = frozenset()

    @classmethod
    def of(cls, document: ScenarioDocument) -> "OptionsByPath":
        """The options of `document`."""
        config = document.document()["config"]
        options = cls(flattened(config))
        options._config, options._config_schema, options._listed = config, schema_of(document.facts.config), frozenset(options)
        return options

    def __missing__(self, path: object) -> object:
        if not isinstance(path, str) or path == "config" or path in self._listed:  # a listed one has been deleted
            raise KeyError(path)
        try:
            return _read(self._config, path.removeprefix("config.").split("."), self._config_schema, self._config_schema)
        except KeyError:
            raise KeyError(path) from None

    def __contains__(self, path: object) -> bool:
        absent = object()
        return self.get(path, absent) is not absent

    def get(self, path: object, default: object = None, /) -> object:
        """The value at `path`, or `default` if there is no such option or its whole group is None, as in earlier releases."""
        if not isinstance(path, str):
            return default
        try:
            value = self[path]
        except KeyError:
            return default
        return default if value is None and not super().__contains__(path) else value


def _read(value: object, steps: Sequence[str], schema: Schema, root: Schema) -> object:
    """The value at `steps` below `value`. An option of a group that is turned off is None. Raises KeyError."""
    if not steps:
        return value
    step, rest = steps[0], steps[1:]
    if isinstance(value, list) and step.isdecimal() and int(step) < len(value):
        return _read(value[int(step)], rest, member(chosen(schema, root, value), int(step)), root)
    if isinstance(value, dict) and step in value:
        return _read(value[step], rest, member(chosen(schema, root, value), step), root)
    if isinstance(value, dict | None):
        for group in _alternatives(chosen(schema, root, value), root):
            if "properties" in group and (inner := member(group, step)):
                return _read(None if value is None else default_of(inner, root), rest, inner, root)
    raise KeyError(step)


def _alternatives(schema: Schema, root: Schema) -> Iterator[Schema]:
    resolved = followed(schema, root)
    yield resolved
    for other in (*resolved.get("anyOf", ()), *resolved.get("oneOf", ())):
        yield from _alternatives(other, root)


def _dump_as_dict(representer: type[BaseRepresenter]) -> None:
    """PyYAML looks up the exact type of a value, in a table that each subclass either inherits or has copied."""
    if represent := vars(representer).get("yaml_representers", {}).get(dict):
        representer.add_representer(OptionsByPath, represent)
    for subclass in representer.__subclasses__():
        _dump_as_dict(subclass)


_dump_as_dict(BaseRepresenter)
