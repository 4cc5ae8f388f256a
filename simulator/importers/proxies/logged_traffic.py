"""The facts about a log's traffic that depend on the proxy: which requests it does not repeat, and which responses outlast its timeout."""

from collections.abc import Collection, Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS
from simulator.importers.proxies.caddy import retry_match
from simulator.importers.proxies.envoy.failures import METHODS as ENVOY_METHODS
from simulator.importers.proxies.haproxy.retries import list_spared_methods
from simulator.importers.proxies.methods import IDEMPOTENT as WRITTEN_FOR_ENVOY
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.proxy_origin import Directive, ProductKey, ProxyOrigin
from simulator.scenarios.recordings.methods import IDEMPOTENT, measure_unrepeated, round_share
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.workload import RequestClass

_WITH_BODY = ("PUT", "PROPFIND", "PROPPATCH")

Rows = NDArray[np.bool_]


def mark_methods(config: Config, setup: ProxySetup, others: Sequence[int], log: Recording, earlier: ProxyOrigin | None) -> Config:
    """`config` with the share of `log` that the proxy does not repeat, unless the user has stated one.

    others: the positions of `config.routes`. earlier: the proxy that the scenario had before.
    """
    imported = {0, round_share(log.non_idempotent_share)}
    if earlier:
        imported.add(_measure_share(log, earlier.product, earlier.directives))
    if log.methods and config.non_idempotent_share in imported:
        selection = setup.selection
        share = _measure_share(log, setup.product, selection.directives)
        routes = [selection, *(selection.routes[position] if selection.routes else selection for position in others)]
        classes = [_mark_unrepeated(each, setup.product, routes[each.route].directives) for each in config.classes]
        config = config.model_copy(update={"non_idempotent_share": share, "classes": classes})
    return config


def _mark_unrepeated(request_class: RequestClass, product: ProductKey, directives: Sequence[Directive]) -> RequestClass:
    if not request_class.method:
        return request_class
    is_repeated = request_class.method in set(IDEMPOTENT) & set(_list_repeated(product, directives))
    return request_class.model_copy(update={"non_idempotent_share": float(not is_repeated)})


def mark_streams(config: Config, log: Recording) -> Config:
    """`config` must be the setup that wrote `log`. With several routes, each class is judged by its own route's timeout."""
    if config.service.law != "recorded":
        return config
    limits_ms = [route.retries.try_timeout_ms for route in config.list_routes()]
    if not config.routes:
        is_streamed = _outlasts(log, np.ones(log.rows, np.bool_), limits_ms[0])
        return config.model_copy(update={"streamed_above_ms": limits_ms[0]}) if is_streamed else config
    classes = []
    for request_class in config.classes:
        limit_ms = limits_ms[request_class.route]
        is_streamed = _outlasts(log, select_rows(log, request_class, config.classes), limit_ms)
        classes.append(request_class.model_copy(update={"streamed_above_ms": limit_ms if is_streamed else None}))
    return config.model_copy(update={"classes": classes})


def select_rows(log: Recording, request_class: RequestClass, classes: Sequence[RequestClass]) -> Rows:
    """The requests that a class may get."""
    rows = np.zeros(log.rows, np.bool_)
    for other in [request_class] if request_class.is_recorded() else classes:
        if other.kind is not None:
            rows |= log.kind == other.kind
        elif other.endpoint:
            rows |= log.endpoint == log.place_of(other.endpoint)
    return rows if request_class.is_recorded() else ~rows


def _measure_share(log: Recording, product: ProductKey, directives: Sequence[Directive]) -> float:
    return round_share(measure_unrepeated(log.methods, set(IDEMPOTENT) & set(_list_repeated(product, directives))))


def _list_repeated(product: ProductKey, directives: Sequence[Directive]) -> Collection[str]:
    """The methods that the proxy repeats after a server has received the request, if it retries at all."""
    if product == "haproxy":  # it can replay a body only if that fits its buffer and arrived with the headers
        return set(IDEMPOTENT) - set(_WITH_BODY) - list_spared_methods(directives)
    if product == "caddy":
        return _list_repeated_by_caddy(directives)
    if product == "envoy":
        lists = [directive.words[-1].split(",") for directive in directives if directive.words[0] == ENVOY_METHODS]
        return lists[-1] if lists and "GET" in lists[-1] else WRITTEN_FOR_ENVOY
    return IDEMPOTENT  # NGINX and Traefik spare POST, PATCH and LOCK


def _list_repeated_by_caddy(directives: Sequence[Directive]) -> Collection[str]:
    """A method counts only if it is retried after every failure that some rule names."""
    stored = [directive.words for directive in directives if directive.words[0] == retry_match.NAME]
    rules = [rule for words in stored for rule in retry_match.stored_rules(words)] or [retry_match.DEFAULT]
    failures = {failure for rule in rules for failure in rule.failures}
    by_failure = [{method for rule in rules if failure in rule.failures for method in rule.methods} for failure in failures]
    return set(IDEMPOTENT).intersection(*by_failure)


def _outlasts(log: Recording, rows: Rows, timeout_ms: float | None) -> bool:
    """Whether one of `rows` succeeded with a service time above the timeout, so that its response must have begun earlier.

    No proxy's per-attempt timeout limits the whole response: it is an idle time, or ends with the headers.
    """
    if timeout_ms is None or log.demand_ns is None:
        return False
    if log.duration_ns is None and log.failures is None:  # a list of work does not show that any of it was answered
        return False
    times_ns = [column for column in (log.demand_ns, log.duration_ns) if column is not None]
    successes = rows if log.failures is None else rows & ~log.failures
    return all(column[successes].max(initial=0) > timeout_ms * MS for column in times_ns)
