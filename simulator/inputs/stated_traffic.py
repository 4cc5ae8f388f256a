"""Applies --rate, --service-time and --workers to the example traffic of a proxy's configuration."""

from simulator.inputs.errors import InputError
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import FACT_FLAGS


def with_stated_traffic(document: ScenarioDocument, rate: float | None, service_ms: float | None, workers: int | None) -> ScenarioDocument:
    """None: not given. Raises InputError."""
    stated = {fact: value for fact, value in zip(FACT_FLAGS, (rate, service_ms, workers), strict=True) if value is not None}
    if not stated:
        return document
    from simulator.scenarios.traffic_facts import state_traffic  # it loads the load balancer

    try:
        return state_traffic(document, {str(fact): value for fact, value in stated.items()})
    except Mistake as mistake:
        if mistake.field == "traffic":
            raise InputError(_explain_refusal(FACT_FLAGS[next(iter(stated))])) from None
        sentence = str(mistake.sentence)
        for fact, flag in FACT_FLAGS.items():
            sentence = sentence.replace(f"traffic.{fact}", flag)
        raise InputError(sentence.replace(" or null.", ".")) from None


def _explain_refusal(flag: str) -> str:
    if flag == "--workers":
        return "--workers needs --recording LOG, or --proxy-config FILE alone. To change a scenario, use --set servers.0.slots=4."
    return f"{flag} describes the traffic of --proxy-config FILE without a log or a scenario. To change those, use --set."
