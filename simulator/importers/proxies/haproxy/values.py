"""The forms of HAProxy's values: times, options that can be negated, and server parameters."""

import re
from typing import NamedTuple

from simulator.importers.proxies.derivation import DAY_MS, Range, Reader, accepted
from simulator.scenarios.proxy_origin import Directive

_UNITS_MS = {"us": 0.001, "ms": 1, "": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": DAY_MS}


def milliseconds(word: str) -> float | None:
    """A time such as `30s`. A number without a unit means milliseconds."""
    found = re.fullmatch(r"([0-9]{1,12})(us|ms|[smhd]|)", word)
    return int(found[1]) * _UNITS_MS[found[2]] if found else None


def signed(word: str) -> float | None:
    """A whole number that may be negative."""
    return int(word) if re.fullmatch("-?[0-9]{1,12}", word) else None


_LONGEST_MS = 2**31 - 1
TIMES = accepted(Range(milliseconds, 0, DAY_MS), 0, _LONGEST_MS)
POSITIVE_TIMES = accepted(Range(milliseconds, 1, DAY_MS), _UNITS_MS["us"], _LONGEST_MS)


class Member(NamedTuple):
    """A server with its parameters, those of `default-server` included."""

    directive: Directive
    parameters: dict[str, str]

    @property
    def is_checked(self) -> bool:
        """Whether it has health checks, its own or another server's."""
        return "check" in self.parameters or "track" in self.parameters


def enabled(reader: Reader, key: str, option: str) -> Directive | None:
    """The effective directive of an option, unless `no` or `default` turns it off."""
    directive = reader.last(key)
    if directive is None:
        return None
    is_on = directive.words[0] == "option"
    reader.note(directive, "sets" if is_on else "off", option=option)
    return directive if is_on else None


def number(reader: Reader, member: Member, name: str, bounds: Range) -> float | None:
    """A server's numeric parameter; None if it is missing or unreadable."""
    word = member.parameters.get(name)
    return None if word is None else reader.value(member.directive, word, bounds, f"{name} {word}")


def shared(reader: Reader, members: list[Member], name: str, bounds: Range) -> float | None:
    """A parameter that the simulator has once for all servers."""
    default = {"inter": 2000, "rise": 2, "fall": 3, "error-limit": 10}.get(name)
    values = [number(reader, member, name, bounds) or default for member in members]
    if default and not any(name in member.parameters for member in members):
        reader.assume(f"{name} {'2s' if name == 'inter' else default}")
    return reader.common(values, members[0].directive, name)
