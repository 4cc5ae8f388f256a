"""The lines of a diagram's fix, and what its changes assume or risk beyond what the model shows."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from pydantic import BaseModel

from simulator.engine.remedy import Remedy
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.studies.fix.verdict.model import DiffLine
from simulator.studies.fix.verdict.option_lines import list_option_lines

FALSE_ALARMS = N_("The model has no false alarms. In a real network, faster detection and failover also react to brief delays.")
UNSAFE = N_("These retries repeat calls that write. A repeated call may take effect twice.")
NO_AFFINITY = N_("A user's calls no longer reach the same instance.")
WARNINGS = {
    "detection": FALSE_ALARMS,
    "failover": FALSE_ALARMS,
    "syn_cookies": N_("SYN cookies stop a SYN flood, but not Slowloris. The model does not tell these attacks apart."),
    "header_timeout": N_("The model has no slow legitimate clients, which a short header timeout would cut off."),
    "rate_limit": N_("Users who share an IP address, as behind a NAT, share the rate limit."),
    "stale_while_revalidate": N_("A cached value can be up to twice as old as its TTL."),
    "more_threads": N_("In the model, more threads cost no CPU time."),
    "more_connections": N_("In the model, more connections cost no memory."),
    "lower_target": N_("A lower target utilisation keeps more instances running."),
}
SAME_COMPONENTS = N_("The components stay as they are. A new one, such as a load balancer or a cache, may do with fewer instances.")
REPEATABLE = N_("A call is taken to be safe to repeat unless it writes, publishes, or has a side effect without an idempotency key.")


def list_lines(before: Mapping[str, BaseModel], after: Mapping[str, BaseModel]) -> Iterator[DiffLine]:
    """The options that differ. Both map a place, such as "link a → b", to its options; those of the whole diagram have the place ""."""
    for place, options in before.items():
        lines = list_option_lines(options, after[place])
        if lines and place:
            yield DiffLine("place", place)
        yield from lines


def list_warnings(remedies: Iterable[Remedy]) -> tuple[str, ...]:
    """Each only once."""
    permitted = {"unsafe_retries": UNSAFE, "no_affinity": NO_AFFINITY}
    templates = [permitted[remedy.needs] if remedy.needs else WARNINGS.get(remedy.key) for remedy in remedies]
    return tuple(Phrase(template) for template in dict.fromkeys(templates) if template)


def list_assumptions(remedies: Sequence[Remedy]) -> tuple[str, ...]:
    """Sentences."""
    assumed = {
        REPEATABLE: any(remedy.setting == "more_retries" and not remedy.needs for remedy in remedies),
        SAME_COMPONENTS: any(remedy.added for remedy in remedies),
    }
    return tuple(Phrase(sentence) for sentence, holds in assumed.items() if holds)
