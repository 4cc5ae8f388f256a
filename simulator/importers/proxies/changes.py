"""The lines to change in the user's configuration to get other options. The result is read back, and any difference is reported."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Generic, TypedDict

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies.comparison import Matcher, behaviour, fates, flat, servers_of
from simulator.importers.proxies.derivation import Derived, name_of, nested
from simulator.importers.proxies.new_ports import adopt_ports
from simulator.importers.proxies.nginx.outline import drop_outline
from simulator.importers.proxies.plan import Edit, Goal, Plan
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.releases import note_requirement
from simulator.importers.proxies.report import Text
from simulator.importers.proxies.responsibility import changed_facts, without_directive
from simulator.importers.proxies.returning_clients import count_clients
from simulator.importers.proxies.scenario import config_of
from simulator.importers.proxies.selection import Original
from simulator.importers.proxies.setup import ProxySetup
from simulator.importers.proxies.source import place_of
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import PRODUCT_NAMES, Directive, ProductKey, ProxyOrigin
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.ignored import ignores_weights

NOTHING = N_("The configuration already has these settings: there is nothing to change.")
_NO_STRATEGY = N_("{product} has no strategy like {strategy}, so the strategy is not changed.")
_NEAREST = N_("{product} has no exact equivalent of {strategy} here. The lines give {directive}, which is simulated as {actual}.")
_UNWEIGHTED = N_(
    "{strategy} ignores the weights, but {directive} in {product} uses them. To simulate what the lines give, choose {actual}."
)
_OPTIONS_LISTED = 8
_READ_LATER = (
    ("retries", "statuses"),
    ("retries", "idempotent_only"),
    ("retries", "connect_timeout_ms"),
    ("outliers", "statuses"),
    ("outliers", "window_ms"),
    ("sessions", "max_age_s"),
)
"""Options that a scenario from an earlier release lacks, although its directives or their defaults set them."""


class EditJson(TypedDict, Generic[Text]):
    """An edit. `remove` and `add` may be empty or have several lines."""

    file: str
    line: int | None
    place: Text
    remove: str
    add: str


class ChangesJson(TypedDict, Generic[Text]):
    """The changes as JSON. `text` has the edits only, with comments in English."""

    product: str
    edits: list[EditJson[Text]]
    notes: list[Text]
    exact: bool
    text: str


@dataclass(frozen=True)
class Changes:
    """`exact`: the edited file gives the wanted options. Otherwise `notes` say what differs."""

    product: ProductKey
    edits: tuple[Edit, ...]
    notes: tuple[Phrase, ...]
    exact: bool

    def document(self, render: Callable[[Phrase], Text]) -> ChangesJson[Text]:
        """The changes with their sentences rendered."""
        edits: list[EditJson[Text]] = [
            {"file": edit.file, "line": edit.line, "place": render(_place(edit)), "remove": edit.remove, "add": edit.add}
            for edit in self.edits
        ]
        return {
            "product": self.product,
            "edits": edits,
            "notes": [render(note) for note in self.notes],
            "exact": self.exact,
            "text": "\n".join(self._lines(str)),
        }

    def text(self, render: Callable[[Phrase], str] = str) -> str:
        """The edits in the style of a diff, then the notes as comments."""
        return "\n".join([*self._lines(render), *(f"# {render(note)}" for note in self.notes)])

    def _lines(self, render: Callable[[Phrase], str]) -> list[str]:
        return [
            line
            for edit in self.edits
            for line in (
                f"# {render(_place(edit))}",
                *(f"- {old}" for old in edit.remove.splitlines()),
                *(f"+ {new}" for new in edit.add.splitlines()),
            )
        ]


def lines_to_change(document: ScenarioDocument, wanted: Mapping[str, object], setup: ProxySetup | None = None) -> Changes | None:
    """The edits that turn the scenario's configuration into `wanted`, a whole load balancer config. None if it has none.

    With `setup`, the edits quote the user's lines. Without it, documentation addresses stand for the servers.
    """
    origin = document.proxy
    if origin is None or document.system != "load_balancer":
        return None
    product, config = PRODUCTS[origin.product], config_of(wanted)
    setup = setup and setup.follow_origin(origin)
    origin = origin.model_copy(update={"directives": drop_outline(origin.directives)})  # only a patch covers the other routes
    has_file = setup is not None and setup.product == origin.product and _list_located(setup) == origin.directives
    originals = setup.selection.originals if setup and has_file else list_examples(origin)
    originals = [own._replace(file=own.file or stored.file) for own, stored in zip(originals, origin.directives, strict=False)]
    plan = Plan(origin.directives, originals, product.key)
    plan.learn(origin, setup.selection if setup and has_file else None)
    try:
        goal, in_file = make_goal(origin, config)
        has_strategy = product.write(plan, goal)
        adopt_ports(plan)
        edits = sorted(product.edits(plan), key=lambda edit: (edit.line is None, edit.file, edit.line))
        differences = _differences(origin, plan, goal, in_file, has_strategy)
    except Mistake:  # the field was edited by hand
        invalid = N_("The scenario's record of the configuration is not valid. Read the file again.")
        return Changes(origin.product, (), (Phrase(invalid),), False)
    if plan.refused:
        return Changes(origin.product, (), (plan.refused,), False)
    notes = [*differences, *plan.notes, *note_requirement(origin, plan, goal)]
    notes += [*_reminders(plan, goal, has_file), *_pairing(origin, document, goal)]
    return Changes(origin.product, tuple(edits), tuple(dict.fromkeys(notes if notes or edits else [Phrase(NOTHING)])), not differences)


def _list_located(setup: ProxySetup) -> list[Directive]:
    return setup.selection.places.relocate(drop_outline(setup.selection.directives))


def make_goal(origin: ProxyOrigin, wanted: Config, match: Matcher = fates) -> tuple[Goal, Config]:
    """What a writer is to achieve, and the options that the directives give today. `match` pairs today's servers with the wanted ones."""
    product, today = PRODUCTS[origin.product], config_of(origin.options)
    in_file = _config(product.derive(origin.directives, count_clients(origin, wanted)), today)
    today, wanted = _completed(today, wanted, in_file)
    servers = flat(servers_of(today, product.max_weight))
    return Goal(today, wanted, servers, match(today, wanted, product.max_weight, origin.product == "haproxy")), in_file


def list_examples(origin: ProxyOrigin) -> list[Original]:
    """The stored directives as a file could have them."""
    product, originals, servers = PRODUCTS[origin.product], [], 0
    for directive in origin.directives:
        originals.append(product.example(directive.words, servers)._replace(file=directive.file))
        servers += product.key(directive.words) in ("server", "endpoint")
    return originals


def _place(edit: Edit) -> Phrase:
    if edit.line is None:
        return Phrase(N_("Add to the block that this directive belongs in; it is not in the file"))
    place, anchor = place_of(edit.file, edit.line), " ".join((edit.after or edit.before).split())
    if edit.before:
        return Phrase(N_("{place}: add before “{text}”"), place=place, text=anchor)
    if edit.after and edit.block == "lb_endpoints":
        return Phrase(N_("{place}: add after this endpoint"), place=place)
    if edit.after:
        return Phrase(N_("{place}: add after “{text}”"), place=place, text=anchor)
    return Phrase(N_("{place}, in {block}"), place=place, block=edit.block.rstrip(" {")) if edit.block else place


def _config(derived: Derived, fallback: Config) -> Config:
    """The options that directives give. Servers that are discovered at run time stay as they are."""
    servers = list(dict.fromkeys(derived.servers))
    groups = [{"count": 1, **server._asdict()} for server in servers] or [group.model_dump(mode="json") for group in fallback.servers]
    configs = [config_of(nested(derived.options) | {"servers": groups[start : start + 100]}) for start in range(0, len(groups), 100)]
    checked = dict(zip(servers, (group for config in configs for group in config.servers), strict=False))
    return configs[0].model_copy(update={"servers": [checked[server] for server in derived.servers] or fallback.servers})


def _completed(today: Config, wanted: Config, in_file: Config) -> tuple[Config, Config]:
    """Both with what the file says about options that were not read at the time, so that rewritten lines keep it."""
    for group, name in _READ_LATER:
        stored, value, actual = (getattr(getattr(config, group), name) for config in (today, wanted, in_file))
        today = _with(today, group, name, actual)
        wanted = _with(wanted, group, name, actual if value == stored else value)
    return today, wanted


def _with(config: Config, group: str, name: str, value: object) -> Config:
    return config.model_copy(update={group: getattr(config, group).model_copy(update={name: value})})


def _differences(origin: ProxyOrigin, plan: Plan, goal: Goal, in_file: Config, has_strategy: bool) -> list[Phrase]:
    """Where the edited directives do not give the wanted options. Only what the user or the edits changed is compared."""
    product = PRODUCTS[origin.product]
    result = product.derive(plan.directives(), count_clients(origin, goal.wanted))
    after = behaviour(_config(result, goal.today))
    paths = _list_missed_options(goal, behaviour(in_file), after)
    notes = []
    if "strategy" in paths:
        paths.remove("strategy")
        notes.append(_explain_strategy(PRODUCT_NAMES[origin.product], goal, result, has_strategy))
    names = _name_differences(paths, behaviour(goal.wanted), after) + without_directive(goal.today, goal.wanted)
    if names:
        sentence = N_("With these lines, {product} still differs from the simulated setup in: {options}.")
        notes.append(Phrase(sentence, product=PRODUCT_NAMES[origin.product], options=name_list(names, _OPTIONS_LISTED)))
    return notes + _explain_retries(names, goal, after)


def _list_missed_options(goal: Goal, before: Mapping[str, object], after: Mapping[str, object]) -> list[str]:
    """The paths of the options that the edited file (`after`) does not give as wanted."""
    today, wanted = behaviour(goal.today), behaviour(goal.wanted)
    missed = []
    for path in {**wanted, **after}:
        is_changed_by_user = wanted.get(path) != today.get(path)
        is_changed_by_edits = after.get(path) != before.get(path)
        if after.get(path) != wanted.get(path) and (is_changed_by_user or is_changed_by_edits):
            missed.append(path)
    if ignores_weights(goal.wanted) and "strategy" not in missed and wanted["servers.weight"] == today["servers.weight"]:
        return [path for path in missed if path != "servers.weight"]  # Caddy's weights are arguments of the policy, and go with it
    return missed


def _name_differences(paths: list[str], wanted: Mapping[str, object], after: Mapping[str, object]) -> list[str]:
    """The paths without those that only follow from another difference."""
    if "servers.count" in paths:  # then every list with a value for each server differs too
        paths = [path for path in paths if path == "servers.count" or not path.startswith("servers.")]
    groups = {path: path.partition(".")[0] for path in paths}
    # A group that only one side has, such as the health check, is named once and not by each of its options.
    one_sided = {groups[path] for path in paths if (path in wanted) != (path in after)}
    names = [group if group in one_sided else path for path, group in groups.items()]
    return list(dict.fromkeys(names))


def _explain_strategy(product: str, goal: Goal, result: Derived, has_strategy: bool) -> Phrase:
    if not has_strategy:
        sentence = _NO_STRATEGY
    elif ignores_weights(goal.wanted):
        sentence = _UNWEIGHTED
    else:
        sentence = _NEAREST
    actual = name_of(result.options["strategy"])
    return Phrase(sentence, product=product, strategy=goal.wanted.strategy.name, directive=result.strategy, actual=actual)


def _explain_retries(names: list[str], goal: Goal, after: Mapping[str, object]) -> list[Phrase]:
    notes = []
    settings = [_format_setting(name, after[name]) for name in names if name.startswith("retries.") and name in after]
    if settings:
        notes.append(Phrase(N_("To simulate the retries that the lines give, set {settings}."), settings=", ".join(settings)))
    retries = goal.wanted.retries
    conditions_differ = "retries.retry_on" in names or "retries.statuses" in names
    wants_only_one = ("rejected" in retries.retry_on) != (503 in retries.statuses)
    if conditions_differ and wants_only_one:
        notes.append(Phrase(N_("A rejected request is a 503 response to a proxy, so it retries both or neither.")))
    return notes


def _format_setting(path: str, value: object) -> str:
    """As `--set` takes it."""
    return f"{path}={json.dumps(sorted(value) if isinstance(value, set) else value, separators=(',', ':'))}"


def _pairing(origin: ProxyOrigin, document: ScenarioDocument, goal: Goal) -> list[Phrase]:
    """A log has addresses, so it does not say which host name belongs to a slow server."""
    differ = len({(group.speed, group.slots) for group in goal.today.servers}) > 1
    replaced = any(fate[:1] != [server] for server, fate in zip(goal.servers, goal.fates, strict=True))
    if not (differ and replaced and document.recordings() and any(found.reason == "host_name" for found in origin.report)):
        return []
    return [Phrase(N_("The log has addresses and the configuration has host names. Check that these are the servers you mean."))]


def _reminders(plan: Plan, goal: Goal, has_file: bool) -> list[Phrase]:
    notes = []
    changed = [step for step in plan.find("server", "endpoint") if step.is_changed]
    if any(step.directive.words[0] == "server-template" for step in changed):
        notes.append(Phrase(N_("A server template gets only as many servers as DNS returns.")))
    if changed and not has_file:
        outline = N_("These lines are an outline. Keep the addresses and other parameters that yours have, and replace any 192.0.2.x.")
        notes.append(Phrase(outline))
    elif any(step.result[1:] for step in changed if step.directive.words[0] != "server-template"):
        notes.append(Phrase(N_("Replace 192.0.2.x with the addresses of the new servers.")))
    capacities = [{(group.speed, group.slots) for group in config.servers} for config in (goal.today, goal.wanted)]
    if not capacities[1] <= capacities[0]:
        notes.append(Phrase(N_("The speed and the workers of a server are not proxy settings: change them on the servers.")))
    if facts := changed_facts(goal.today, goal.wanted):
        notes.append(Phrase(N_("These options describe the servers, so no lines set them: {options}."), options=", ".join(facts)))
    return notes
