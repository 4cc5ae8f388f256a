"""The mechanisms of a Kafka cluster that may cause a run's problem."""

from collections.abc import Iterator

from simulator.engine.suspect import Suspect
from simulator.engine.words import N_
from simulator.systems.replicated_log.config import Config


def list_suspects(config: Config) -> Iterator[Suspect]:
    """Weaker acks are not tried: they are always quicker, whatever the problem is."""
    consumers = config.consumers
    if consumers.protocol == "classic" and consumers.assignor == "range":
        yield Suspect("assignor", N_("With the round-robin assignor"), {"consumers": {"assignor": "round_robin"}})
    if consumers.protocol == "classic" and consumers.assignor != "cooperative_sticky":
        yield Suspect("cooperative", N_("With the cooperative sticky assignor"), {"consumers": {"assignor": "cooperative_sticky"}})
    if consumers.protocol == "consumer" and config.coordinators.assignor == "range":
        yield Suspect("assignor", N_("With the uniform assignor"), {"coordinators": {"assignor": "uniform"}})
    if config.producers.acks != "all":
        yield Suspect("acks", N_("With acks=all"), {"producers": {"acks": "all"}})
    elif not config.producers.idempotence:
        yield Suspect("idempotence", N_("With an idempotent producer"), {"producers": {"idempotence": True}})
    if config.topics.unclean_election:
        yield Suspect("no_unclean_election", N_("Without unclean leader election"), {"topics": {"unclean_election": False}})
