"""The remedies that a real site's files cannot show to be safe. Each gets one sentence, which says what would allow it."""

from collections.abc import Collection
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.traffic_facts import find_guesses
from simulator.studies.stress.balancer.options import get_balancer
from simulator.systems.load_balancer.remedies.base import BalancerRemedy

CONNECTION_LIMITS = ("slot_connections", "double_connections", "queue_connections", "breaker")
REPEATS = ("retry_statuses", "retry_timeouts", "retry_resets", "hedging")

HAS_STREAMS = N_(
    "Connection limits and shorter response timeouts: your files show WebSockets or streams. Give those an upstream of their own."
)
UNKNOWN_METHODS = N_("More retries: your log has no HTTP methods, so it is unknown which requests can be repeated. Add the method to it.")
ERROR_WINDOWS = {"nginx": ("many_fails", "very_many_fails"), "caddy": ("tolerant_ejection",)}
"""By product, the remedies that count errors within a time. At a higher rate than was guessed, usual errors would eject every server."""
GUESSED_RATE = N_("Ejection after many errors: the right number depends on your request rate. Add a log, or state the rate.")
RATE_LIMIT = N_("A higher rate limit: it would also let more unwanted traffic through. Raise it yourself if the tested peak is real.")


class Site(NamedTuple):
    """What the configuration and the logs show. All false for a scenario without either.

    rate_dependent: the remedies whose values would rest on a guessed rate.
    """

    has_streams: bool = False
    lacks_methods: bool = False
    has_file: bool = False
    rate_dependent: tuple[str, ...] = ()


def examine_site(document: ScenarioDocument, logs: Collection[Recording]) -> Site:
    """logs: the scenario's recordings."""
    origin = document.proxy
    return Site(
        has_streams=any(log.upgrades or log.event_streams for log in logs) or bool(origin and origin.reports("upgrades")),
        lacks_methods=not all(log.knows_methods for log in logs),
        has_file=origin is not None,
        rate_dependent=ERROR_WINDOWS.get(origin.product, ()) if origin and "rate_per_s" in find_guesses(document) else (),
    )


def find_health_path(document: ScenarioDocument, logs: Collection[Recording]) -> str:
    """The path that the user gave, or else one of the log that a check can request too. Empty if there is none."""
    origin, given = document.proxy, get_balancer(document).health.path
    # The log's requests had the site's Host header. Without it, an application such as Django refuses every check.
    if given or origin is None or origin.reports("rewrites_path") or not origin.reports("names_host"):
        return given
    return next((log.health_path for log in logs if log.health_path), "")


def explain_withholding(site: Site, remedy: BalancerRemedy) -> str:
    """The template of the sentence, or "" if the remedy may be tried."""
    if site.has_streams and (remedy.key in CONNECTION_LIMITS or remedy.needs == "short_timeouts"):
        return HAS_STREAMS
    if site.lacks_methods and remedy.key in REPEATS:
        return UNKNOWN_METHODS
    if remedy.key in site.rate_dependent:
        return GUESSED_RATE
    return RATE_LIMIT if site.has_file and remedy.key == "rate_limit" else ""
