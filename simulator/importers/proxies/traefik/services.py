"""Resolves a service of Traefik into the load balancers that its requests end up at."""

from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import integer
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import OMITTED, number
from simulator.importers.proxies.source import syntax_error
from simulator.importers.proxies.traefik import vocabulary
from simulator.importers.proxies.tree import Value
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import Finding

MAX_DEPTH, MAX_REFERENCES, MAX_FINDINGS = 20, 2000, 30_000
_WEIGHTED, _COMPOSED = ("weighted", "highestRandomWeight"), ("weighted", "highestRandomWeight", "failover", "mirroring")


class Leaf(NamedTuple):
    """A loadBalancer. share: of the requests, or of those that go to the backups."""

    balancer: Value
    share: float
    is_backup: bool


def record(findings: list[Finding], found: Finding) -> None:
    """Add a finding. Their number is limited, because every reference to a definition repeats those of its keys."""
    if len(findings) >= MAX_FINDINGS:
        raise Mistake("file", N_("The configuration is too large."), status=413)
    findings.append(found)


def named(section: Value, reference: str) -> Value | None:
    """What a reference means. One to another provider, such as `name@docker`, is not in the file."""
    return section.fields.get(reference.removesuffix("@file"))


def children(service: Value) -> list[str]:
    """The services that a service passes requests to."""
    weighted = [item.at("name") for kind in _WEIGHTED for item in service.at(kind, "services").listed()]
    single = [service.at("failover", "service"), service.at("failover", "fallback"), service.at("mirroring", "service")]
    mirrors = [item.at("name") for item in service.at("mirroring", "mirrors").listed()]
    return [value.text.removesuffix("@file") for value in (*weighted, *single, *mirrors) if value.text]


@dataclass
class Resolution:
    """`middlewares`: the lists that services have of their own. `members`: the names of the services below the first."""

    services: Value
    leaves: list[Leaf] = field(default_factory=list)
    middlewares: list[Value] = field(default_factory=list)
    findings: list[Finding] = field(default_factory=list)
    visited: list[Value] = field(default_factory=list)
    members: list[str] = field(default_factory=list)

    def add(self, service: Value, share: float = 1, is_backup: bool = False, depth: int = 0) -> None:
        """Add the load balancers below a service."""
        self.visited.append(service)
        if depth > MAX_DEPTH or len(self.visited) > MAX_REFERENCES:
            raise syntax_error("", service.line, N_("services or middlewares refer to each other too often, or in a circle."))
        for name, value in service.fields.items():
            kind = next((kind for kind in _COMPOSED if kind.lower() == name.lower()), None)
            if name.lower() == "loadbalancer":
                self.leaves.append(Leaf(value, share, is_backup))
            elif name.lower() == "middlewares" and depth == 0:
                self.middlewares.append(value)
            elif kind:
                for reference, part, is_fallback in self._parts(kind, value):
                    if child := named(self.services, reference.text):
                        self.members.append(reference.text.removesuffix("@file"))
                        self.add(child, share * part, is_backup or is_fallback, depth + 1)
                    else:
                        self._note(f"{kind} {OMITTED}", "defined_elsewhere", reference)
            else:
                self._note(f"{vocabulary.path_of('', name)} {OMITTED}", "not_modelled" if name == "middlewares" else "unknown", value)

    def _parts(self, kind: str, block: Value) -> list[tuple[Value, float, bool]]:
        """The reference to each child, its share, and whether it is the fallback."""
        parts: list[tuple[Value, float, bool]] = []
        for name, value in block.fields.items():
            path = vocabulary.path_of(f"{kind}.", name)
            if kind in _WEIGHTED and name.lower() == "services":
                parts += self._weighted(kind, value)
            elif kind not in _WEIGHTED and name.lower() in ("service", "fallback"):
                parts.append((value, 1, name.lower() == "fallback"))
                self._note(f"{path} {OMITTED}", "fallback" if name.lower() == "fallback" else "selects", value)
            elif kind == "weighted" and name.lower() == "sticky":
                self._note(path, "not_modelled", value)
            else:
                self._note(
                    f"{path} {OMITTED}", "minor" if name.lower() == "healthcheck" else vocabulary.IGNORED.get(path, "unknown"), value
                )
        return parts

    def _weighted(self, kind: str, services: Value) -> list[tuple[Value, float, bool]]:
        weights = []
        if kind != "weighted":
            self.findings.append(finding(kind, "not_modelled", "", services.line))
        for item in services.listed():
            given = item.get("weight")
            weight = integer(given.text) if given else 1
            weights.append(1 if weight is None else weight)
            self._note(f"{kind}.services {OMITTED}", "selects", item)
            if given:
                self._note(f"{kind}.services.weight {number(given.text)}", "unreadable" if weight is None else "service_weight", given)
            for name, value in item.fields.items():
                if name.lower() not in ("name", "weight"):
                    self._note(f"{vocabulary.path_of(f'{kind}.services.', name)} {OMITTED}", "unknown", value)
        total = sum(weights) or 1
        return [(item.at("name"), weight / total, False) for item, weight in zip(services.listed(), weights, strict=True)]

    def _note(self, text: str, reason: str, value: Value) -> None:
        record(self.findings, finding(text, reason, "", value.line))
