"""How large a Run will be, so that one which no machine should be asked for is refused at once."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase, TooMuchWork

MAX_REQUESTS = 1_000_000_000
MAX_EVENTS = 100_000_000
"""The same of a system whose protocol really runs: an event there costs about forty times as much."""

SENTENCES = {
    "traffic": N_("The scenario needs about {count:,} requests, but the simulator's hard limit is {most:,}. Reduce the rate or duration_s."),
    "actors": N_("The scenario needs about {count:,} events, but the simulator's hard limit is {most:,}. Reduce the load or duration_s."),
}


def find_hard_limit(document) -> int:
    """The most requests or events of one run."""
    return MAX_EVENTS if document.facts.kernel == "actors" else MAX_REQUESTS


def check_size(document, actions: Iterable[Action], inputs: Mapping) -> None:
    """Mistake, status 413, where more than MAX_REQUESTS (MAX_EVENTS) are expected. What an earlier release accepted passes."""
    kernel, actions = document.facts.kernel, list(actions)
    most = find_hard_limit(document)
    if document.facts.admission.parse_estimate and _work(document.facts.admission.parse_estimate, document, actions, inputs) <= most:
        return
    expected = expected_work(document, actions, inputs)
    if expected > most:
        raise TooMuchWork("duration_s", Phrase(SENTENCES[kernel], count=round(expected), most=most))


def expected_work(document, actions: Iterable[Action], inputs: Mapping) -> float:
    """Requests (events, where a protocol runs) that the system expects of its Config, times the mean load that `rate` Actions make.

    document: a ScenarioDocument. inputs: the Recordings that its Config names, by key; Mistake where
    the Config does not suit them.
    """
    return _work(document.facts.admission.estimate, document, actions, inputs)


def _work(estimate: Callable, document, actions: Iterable[Action], inputs: Mapping) -> float:
    with naming_fields():
        expected = estimate(document.options, document.duration_ns, inputs)
    return expected * find_amplification(document, actions, inputs)


def find_amplification(document, actions: Iterable[Action], inputs: Mapping) -> float:
    """By how much `rate` Actions and the replay of a Recording multiply the load of the Config."""
    return mean_load(actions, document.duration_ns) * _times_as_many(document, inputs)


@contextmanager
def naming_fields() -> Iterator[None]:
    """Turns a system's ValueError about one of its fields into a Mistake."""
    try:
        yield
    except ValueError as wrong:
        field = getattr(wrong, "field", None)  # a system names the field of the Config that its inputs do not suit
        if field is None:
            raise
        raise Mistake(field, Phrase("{field}: {said}", field=field, said=str(wrong))) from None


def _times_as_many(document, inputs: Mapping) -> float:
    """By how much the way in which the Config replays a Recording changes the number of its requests."""
    factor = 1.0
    for key, how in document.replays().items():
        if key in inputs and not document.facts.replays_program:
            from simulator.scenarios.recordings.resampling import expected_requests  # imports NumPy

            until_ns = round(document.duration_ns * how.get("speed_up", 1.0))
            factor *= expected_requests(inputs[key], how, until_ns) / expected_requests(inputs[key], {}, until_ns)
    return factor


def mean_load(actions: Iterable[Action], duration_ns: int) -> float:
    """The mean over the Run of the factor that `rate` Actions set; 1 without any."""
    changes = sorted((action.at_ns, action.params.get("factor", 1.0)) for action in actions if action.kind == "rate")
    times = [0, *(at_ns for at_ns, _factor in changes), duration_ns]
    factors = [1.0, *(factor for _at_ns, factor in changes)]
    return sum((until - since) * factor for since, until, factor in zip(times[:-1], times[1:], factors, strict=True)) / duration_ns
