"""The options that a scenario would have if its proxy's file were patched and imported again. The stored directives are enough."""

from collections.abc import Collection, Mapping, Sequence

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.changes import list_examples, make_goal
from simulator.importers.proxies.comparison import match_by_position
from simulator.importers.proxies.derivation import Derived
from simulator.importers.proxies.following import add_siblings
from simulator.importers.proxies.new_ports import adopt_ports
from simulator.importers.proxies.nginx.selection import server_hash
from simulator.importers.proxies.plan import Goal, Plan
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.redaction import example_address
from simulator.importers.proxies.releases import find_requirement
from simulator.importers.proxies.responsibility import without_directive
from simulator.importers.proxies.returning_clients import count_clients
from simulator.importers.proxies.route_settings import RouteReader, limit_timeout
from simulator.importers.proxies.scenario import Clients, combine, config_of
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import PRODUCT_NAMES, Directive, ProxyOrigin
from simulator.scenarios.withheld import Withheld
from simulator.systems.load_balancer.config import STORED_NEVER_MS, Config

_ROUNDS = 4


def read_back(document: ScenarioDocument, wanted: Mapping[str, object]) -> dict[str, JsonValue]:
    """The whole config that a patch towards `wanted` gives, with the traffic and the machines of `wanted`. Raises Mistake.

    What the proxy cannot do is missing from the result. A patch towards the result gives the result again.
    """
    config, origin = _drop_unwritable(document, config_of(wanted)), origin_of(document)
    for _ in range(_ROUNDS):
        plan, goal = plan_patch(document, config)
        result = import_again(document, config, plan.directives(), [sibling.plan.directives() for sibling in plan.siblings.values()])
        if result == config:
            if goal.adds_servers:  # they are comments at first, so a writer must also accept the rest without them
                plan_patch(document, config, adds_servers=False)
            return result.model_dump(mode="json")
        config = result
    sentence = N_("These options cannot be written as a configuration of {product}.")
    raise Mistake("config", Phrase(sentence, product=PRODUCT_NAMES[origin.product]))


def find_needed_version(document: ScenarioDocument, config: Config) -> str:
    """Such as "3.6" for a patch towards `config`. Raises Mistake if there is no such patch.

    Empty if common releases handle the patch rightly, or if the file already has a directive of the release that it needs.
    """
    plan, goal = plan_patch(document, config)
    needed = find_requirement(origin_of(document), plan, goal)
    return needed.version if needed else ""


def origin_of(document: ScenarioDocument) -> ProxyOrigin:
    """What the scenario keeps of its proxy's file. Raises Mistake if it has none."""
    if document.proxy is None or document.system != "load_balancer":
        raise Mistake("scenario", N_("This scenario was not imported from a proxy configuration, so there is no file to patch."))
    return document.proxy


def plan_patch(
    document: ScenarioDocument,
    config: Config,
    setup: ProxySetup | None = None,
    adds_servers: bool = True,
    taken_names: Collection[str] = (),
) -> tuple[Plan, Goal]:
    """The changes of directives that give `config`, in the user's own words if there is a `setup`. taken_names: see Plan."""
    origin = origin_of(document)
    product = PRODUCTS[origin.product]
    if setup:
        plan = Plan(setup.selection.directives, setup.selection.originals, product.key)
    else:
        plan = Plan(origin.directives, list_examples(origin), product.key)
    plan.is_patch, plan.taken_names = True, taken_names
    plan.balancers = _get_options(document).balancers.count
    plan.file_text = b"\n".join(setup.files.values()).decode("latin-1") if setup else ""
    plan.learn(origin, setup.selection if setup else None)
    goal, _in_file = make_goal(origin, config, match_by_position)
    if not adds_servers:
        goal = goal._replace(fates=[fate[:1] for fate in goal.fates])
    add_siblings(plan, goal, origin, setup.selection if setup else None)
    product.write(plan, goal)
    adopt_ports(plan)
    edits = product.edits(plan)
    if plan.withheld:
        raise Withheld(plan.withheld)
    if any(edit.line is None for edit in edits) or plan.is_incomplete:
        raise Mistake("config", N_("These options belong in a part of the configuration that is not in the file."))
    return plan, goal


def import_again(
    document: ScenarioDocument, config: Config, directives: Sequence[Directive], routes: Sequence[Sequence[Directive]]
) -> Config:
    """The patched file's options with the traffic and the machines of `config`. Raises Mistake if their servers or routes do not match.

    routes: the directives of each simulated route besides the main one.
    """
    origin, count = origin_of(document), sum(group.count for group in config.servers)
    derived = PRODUCTS[origin.product].derive(directives, count_clients(origin, config))
    if len(routes) != len(config.routes):
        raise Mistake("config", N_("The scenario has other routes than its configuration. Import the file again."))
    if derived.servers and len(derived.servers) != count:
        raise Mistake("config", N_("The patched configuration would have another number of servers than the scenario."))
    strategy = derived.options["strategy"]
    if isinstance(strategy, dict) and strategy.get("method") == "consistent":
        strategy["server_hashes"] = _list_hashes(origin, count)
    if origin.product == "nginx" and not _gains_zone(origin, derived):
        derived.options |= {f"balancers.{name}": getattr(_get_options(document).balancers, name) for name in ("count", "placement")}
    if config.detection_ms == STORED_NEVER_MS:  # no directive sets it, and another spelling would appear as a change
        derived.options["detection_ms"] = STORED_NEVER_MS
    clients = Clients(_find_client_timeout(origin, config), has_keys=bool(origin.options.get("recorded_sources")))
    if routes:
        reader = RouteReader(origin.product, directives)
        limits = [clients.timeout_ms if origin.product == "envoy" else route.timeout_ms for route in config.routes]
        derived.other_routes = [limit_timeout(reader.read(own).route, limit) for own, limit in zip(routes, limits, strict=True)]
    return combine(config, derived, clients, has_actions=True, findings=[])


def _get_options(document: ScenarioDocument) -> Config:
    assert isinstance(document.options, Config), "it has an origin"
    return document.options


def _gains_zone(origin: ProxyOrigin, derived: Derived) -> bool:
    """Otherwise the number of NGINX's balancers is a fact, which the user knows better than the file."""
    has_zone = any(directive.words[0] == "zone" for directive in origin.directives)
    return not has_zone and any(found.reason == "shared_state" for found in derived.findings)


def _list_hashes(origin: ProxyOrigin, count: int) -> str:
    """NGINX places servers on its ring by their addresses. Their hashes are stored only if the file had a ring and the log its keys.

    The addresses of new servers are not known yet, so examples stand for them.
    """
    strategy = origin.options.get("strategy")
    stored = str(strategy.get("server_hashes", "")).split() if isinstance(strategy, dict) else []
    new = [server_hash(example_address(index)) for index in range(len(stored), count)] if stored else []
    return " ".join([*stored, *new][:count])


def _find_client_timeout(origin: ProxyOrigin, config: Config) -> float | None:
    """Only Envoy has a timeout for the whole request. A scenario has the shorter of that and the clients' own."""
    if origin.product != "envoy":
        return config.timeout_ms
    reader = RouteReader("envoy", origin.directives)
    in_file = [reader.main, *(reader.read(route.directives) for route in origin.routes[1:])]
    pairs = zip(config_of(origin.options).list_routes(), in_file, strict=False)
    return next((stored.timeout_ms for stored, own in pairs if stored.timeout_ms != own.route.timeout_ms), None)


def _drop_unwritable(document: ScenarioDocument, wanted: Config) -> Config:
    """`wanted` with the scenario's own values for the options that no proxy sets, such as load shedding at the servers."""
    own = _get_options(document)
    for path in without_directive(own, wanted):
        group, _, name = path.partition(".")
        value = getattr(own, group)
        if group == "servers":
            values = [getattr(value[min(index, len(value) - 1)], name) for index in range(len(wanted.servers))]
            value = [servers.model_copy(update={name: each}) for servers, each in zip(wanted.servers, values, strict=True)]
        wanted = wanted.model_copy(update={group: value})
    return wanted
