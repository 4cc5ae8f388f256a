"""Resolves the services of a Compose file: merging, `extends` and variable interpolation."""

import posixpath
import re
from collections.abc import Mapping

from simulator.engine.words import N_
from simulator.importers.compose.variables import interpolated
from simulator.importers.diagram.common import name_list, shortened
from simulator.importers.report.fields import tracked
from simulator.importers.yaml_files.expansion import Budget
from simulator.importers.yaml_files.loader import ReplacingList, ReplacingMapping
from simulator.scenarios.mistake import Mistake, Phrase

Service = dict[str, object]

MAX_SERVICES = 99
_READ = (
    "image",
    "build",
    "deploy",
    "scale",
    "cpus",
    "cpu_count",
    "cpu_quota",
    "cpu_period",
    "mem_limit",
    "profiles",
    "depends_on",
    "links",
    "networks",
    "hostname",
    "container_name",
    "restart",
)
"""The service keys that are read, besides the environment, the labels, the commands and the ports."""

_REPLACED = ("command", "entrypoint")
_MAPPED = ("environment", "depends_on", "networks", "labels")
_ADDRESS = re.compile(r"(\w+?)_(?:SERVICE_)?(?:ADDR|ADDRESS|HOST|HOSTNAME|URL|URI|ENDPOINT)")


def services(
    documents: list[dict[str, object]], variables: Mapping[str, str], remarks: list[Phrase], file_name: str = ""
) -> dict[str, Service]:
    """The resolved services by name, tracked for the import report.

    Appends a remark for each reference that the file, called `file_name`, does not resolve.
    """
    declared: dict[str, Service] = {}
    values = Budget()
    for document in documents:
        for name, service in _declared(document).items():
            earlier = {} if isinstance(service, ReplacingMapping) else declared.get(str(name), {})
            declared[str(name)] = merged(earlier, _mapping(service), values)
            if isinstance(service, ReplacingMapping) and not service:
                del declared[str(name)]
        if isinstance(others := document.get("include"), list):
            names = ", ".join(_name_file(entry if isinstance(entry, str) else _mapping(entry).get("path")) for entry in others)
            remarks.append(Phrase(N_("The file includes other files that were not imported: {names}."), names=shortened(names)))
    if not declared:
        raise _no_compose_file(documents)
    if len(declared) > MAX_SERVICES:
        sentence = N_("The file defines {count:,} services, but a diagram is limited to {most:,} components.")
        raise Mistake("file", Phrase(sentence, count=len(declared), most=MAX_SERVICES), status=413)
    resolver = _ExtendsResolver(declared, remarks, values, file_name)
    found = {name: resolver.service(name) for name in declared}
    if with_files := [name for name, service in found.items() if service.get("env_file")]:
        sentence = N_("These services have an env_file that was not imported, so calls to addresses in it are missing: {names}.")
        remarks.append(Phrase(sentence, names=shortened(", ".join(with_files))))
    interpolator = _Interpolator(variables, found, values)
    found = {name: tracked(service | interpolator.service(service)) for name, service in found.items()}
    if interpolator.unset:
        remarks.append(Phrase(N_("Undefined variables: {names}."), names=name_list(sorted(interpolator.unset), 10)))
    if interpolator.guessed:
        sentence = N_("Guessed from their names: these undefined variables are the addresses of services: {names}.")
        remarks.append(Phrase(sentence, names=name_list(interpolator.guessed, 10)))
    return found


def merged(base: Service, over: Service, values: Budget) -> Service:
    """Merge `over` into `base` by Compose's rules for multiple files and `extends`."""
    values.take(len(base) + len(over))
    result = dict(base)
    for name, value in over.items():
        if isinstance(value, (ReplacingMapping, ReplacingList)):
            result[name] = value
        elif name in _MAPPED:
            result[name] = merged(as_mapping(base.get(name)), as_mapping(value), values)
        else:
            result[name] = value if name in _REPLACED or name not in base else _merged_value(base[name], value, values)
    return result


def _merged_value(base: object, over: object, values: Budget) -> object:
    if isinstance(base, list) and isinstance(over, list):
        values.take(len(base) + len(over))
        return base + over
    return merged(base, over, values) if isinstance(base, dict) and isinstance(over, dict) else over


def as_mapping(value: object) -> dict[str, object]:
    """Convert a list of names or NAME=value strings to the equivalent mapping."""
    if isinstance(value, list):
        pairs = (str(item).partition("=") for item in value if not isinstance(item, (dict, list)))
        return {name.strip(): text if equals else None for name, equals, text in pairs}
    return _mapping(value)


def _mapping(value: object) -> dict[str, object]:
    return value if isinstance(value, dict) else {}


def _name_file(path: object) -> str:
    """For a remark. A remote file keeps only its last segment, because the rest of its URL may hold credentials."""
    if isinstance(path, list):
        return ", ".join(_name_file(str(item)) for item in path)
    if "://" not in str(path):
        return str(path)
    location = str(path).rpartition("@")[2].rpartition("://")[2].partition("?")[0]
    return "…/" + location.partition("/")[2].rpartition("/")[2]


def _declared(document: dict[str, object]) -> dict[str, object]:
    """The services in `document`. Version 1 files have them at the top level."""
    if "services" in document:
        return _mapping(document["services"])
    bare = all(isinstance(service, dict) and ("image" in service or "build" in service) for service in document.values())
    return document if bare else {}


def _no_compose_file(documents: list[dict[str, object]]) -> Mistake:
    if any("apiVersion" in document and "kind" in document for document in documents):
        return Mistake("file", N_("This is a Kubernetes manifest. Import a Compose file instead."))
    if any(document.get("include") for document in documents):
        return Mistake("file", N_("This Compose file only includes other files. Import the output of docker compose config instead."))
    return Mistake("file", N_("This is not a Compose file: it defines no services."))


class _ExtendsResolver:
    """Resolves `extends`, each service once, and counts every service with all that it inherits."""

    def __init__(self, declared: dict[str, Service], remarks: list[Phrase], values: Budget, file_name: str):
        self.declared, self.remarks, self.values, self.file_name = declared, remarks, values, file_name
        self.resolved: dict[str, Service] = {}

    def service(self, name: str, heirs: tuple[str, ...] = ()) -> Service:
        """The service with its inherited settings. `heirs` is the chain of services that are being resolved through it."""
        if name not in self.resolved:
            self.resolved[name] = self._extended(name, heirs)
            self.values.take_all(self.resolved[name])
        return self.resolved[name]

    def _extended(self, name: str, heirs: tuple[str, ...]) -> Service:
        service, shown = self.declared[name], shortened(name)
        field = f"services.{shown}.extends"
        if name in heirs:
            raise Mistake(field, Phrase(N_("{name} extends itself: {names}."), name=shown, names=shortened(" → ".join((*heirs, name)))))
        extends = service.get("extends")
        if not extends:
            return service
        file, base = (extends.get("file"), str(extends.get("service", ""))) if isinstance(extends, dict) else (None, str(extends))
        is_this_file = re.sub(r"\.ya?ml$", "", posixpath.normpath(str(file))) == re.sub(r"\.ya?ml$", "", self.file_name)
        if file and not (is_this_file and base in self.declared and base != name):
            sentence = N_("{name} extends a service in {file}, which was not imported.")
            self.remarks.append(Phrase(sentence, name=shown, file=shortened(_name_file(file))))
            return service
        if base not in self.declared:
            raise Mistake(field, Phrase(N_("{name} extends {base}, which is not defined in the file."), name=shown, base=shortened(base)))
        own = {key: value for key, value in service.items() if key != "extends"}
        return merged(self.service(base, (*heirs, name)), own, self.values)


class _Interpolator:
    """Interpolates variables into service settings. Undefined ones go to `guessed` if taken for addresses, or else to `unset`."""

    def __init__(self, variables: Mapping[str, str], names: Mapping[str, Service], values: Budget):
        self.variables, self.names, self.values = variables, names, values
        self.unset: set[str] = set()
        self.guessed: dict[str, None] = {}

    def service(self, service: Service) -> Service:
        """The relevant settings of a service, interpolated."""
        known = set(self.unset)
        found: Service = {name: self.interpolate(service[name]) for name in _REPLACED if name in service}
        environment = as_mapping(service.get("environment"))  # a name without a value inherits the host's variable
        found["environment"] = self.interpolate({name: f"${{{name}}}" if value is None else value for name, value in environment.items()})
        found["labels"] = self.interpolate(as_mapping(service.get("labels")))
        found |= {name: self.interpolate(service[name]) for name in ("ports", "expose") if name in service}
        if isinstance(deploy := service.get("deploy"), dict) and "labels" in deploy:
            service = service | {"deploy": deploy | {"labels": as_mapping(deploy["labels"])}}
        self.unset = known  # undefined variables in the environment, labels, commands and ports are not reported
        return found | {name: self.interpolate(service[name]) for name in _READ if name in service}

    def interpolate(self, value: object) -> object:
        """`value` with its variables interpolated, recursively."""
        if isinstance(value, dict):
            return {name: self.interpolate(inner) for name, inner in value.items()}
        if isinstance(value, list):
            return [self.interpolate(item) for item in value]
        return interpolated(value, self.variables, self.missing, self.values) if isinstance(value, str) else value

    def missing(self, name: str) -> str:
        """The substitute for an undefined variable: CART_ADDR becomes `cart` if that service exists; any other is left as written."""
        address = _ADDRESS.fullmatch(name)
        host = address[1].lower().replace("_", "-") if address else ""
        if host in self.names:
            self.guessed[name] = None
            return host
        self.unset.add(name)
        return f"${{{name}}}"
