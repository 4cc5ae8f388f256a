"""Collects what the settings of each component refer to: other components, or addresses outside the file."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.compose.addresses import hosts_in_setting
from simulator.importers.compose.composition import Component, Evidence, Link
from simulator.importers.compose.endpoints import addresses
from simulator.importers.diagram.common import name_list
from simulator.scenarios.mistake import Phrase

_JOBS_SETTING = re.compile(r"QUEUE|SQS|BROKER|CELERY|SIDEKIQ|BULL|(?<![A-Z])(?:JOBS?|RQ)(?![A-Z])", re.I)
_SETTING_NAME = re.compile(r"[\w.-]{1,100}", re.A)
_MAX_LISTED = 10


class Reference(NamedTuple):
    """`target` is None if the address leads to no component. `setting` is the name of the variable or file that has the address."""

    target: str | None
    evidence: Evidence
    setting: str = ""
    scheme: str = ""


References = dict[str, list[Reference]]


def references_in(setting: str, value: str, evidence: Evidence, resolve: Callable[[str], str | None]) -> Iterator[Reference]:
    """The references in the value of a setting. `resolve` finds the component that has a host name."""
    for host in dict.fromkeys(hosts_in_setting(setting, value)):
        if target := resolve(host):
            yield Reference(target, evidence, setting)
    for host, scheme in addresses(setting, value):
        yield Reference(resolve(host), evidence, setting, scheme)


def links_from(source: str, references: Iterable[Reference]) -> list[Link]:
    """One link for each other component that is referred to, with all the evidence for it."""
    by_target: dict[str, list[Reference]] = {}
    for reference in references:
        if reference.target and reference.target != source:
            by_target.setdefault(reference.target, []).append(reference)
    return [
        Link(
            source,
            target,
            tuple(dict.fromkeys(reference.evidence for reference in found)),
            tuple(dict.fromkeys(reference.scheme for reference in found if reference.scheme)),
            {bool(_JOBS_SETTING.search(reference.setting)) for reference in found if reference.evidence == "environment"} == {True},
        )
        for target, found in by_target.items()
    ]


def outside_remarks(components: Sequence[Component], references: References) -> list[Phrase]:
    """Report the settings whose addresses lead to no component. Only their names are shown: values may be secret."""
    listed = []
    for component in components:
        outside = [reference.setting for reference in references.get(component.name, ()) if reference.target is None]
        names = dict.fromkeys(name if _SETTING_NAME.fullmatch(name) else "?" for name in outside)
        if names and not component.is_omitted and component.kind in ("service", "proxy"):
            listed.append(f"{component.name} ({name_list(names, _MAX_LISTED)})")
    sentence = N_("These settings have addresses that are undefined or outside the file, so any calls to them are missing: {names}.")
    return [Phrase(sentence, names=name_list(listed, _MAX_LISTED))] if listed else []
