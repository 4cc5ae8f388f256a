"""Checks that what `@actors` declares matches the node classes: messages, timers, durable and watched fields, planted bugs."""

import re
from collections.abc import Iterator
from typing import get_args

from simulator.conformance.calls import call_arguments, misspelt_attributes
from simulator.conformance.explanations import from_node_error
from simulator.conformance.report import Finding, failure, warning
from simulator.conformance.runner import running
from simulator.conformance.strict import handlers
from simulator.conformance.subject import Subject
from simulator.engine.actor import Node, snake
from simulator.engine.custom.checked_calls import wrong_signature
from simulator.engine.custom.checked_declarations import EVENTS, accepts, reserved_assignments
from simulator.engine.custom.reserved_names import RESERVED
from simulator.scenarios.spelling import did_you_mean

NODE_ID = re.compile(r"[^\s,|][^,|]*-\d{1,5}")
THEN = re.compile(r"""then=f?["'](?:\{[^}]*\})?(\w+)["']""")
"""The handler that `persist` is to call, or the end of its name."""


def check_declarations(subject: Subject) -> Iterator[Finding]:
    """All checks of this module. Those that start a run come last, and only if the others have found no failure."""
    findings = list(collections_are_tuples(subject))
    if not findings:
        checks = (
            reserved_names,
            roles_and_ids,
            messages_have_handlers,
            timers_have_handlers,
            handlers_are_called,
            planted_bugs_match,
            points_are_reached,
            call_arguments,
            misspelt_attributes,
        )
        findings = [finding for check in checks for finding in check(subject)]
    yield from findings
    if not any(finding.severity == "failure" for finding in findings):
        yield from durable_fields_exist(subject)
        yield from watched_fields_exist(subject)


def collections_are_tuples(subject: Subject) -> Iterator[Finding]:
    """A tuple of one item has its trailing comma."""
    source, advice = subject.source, "A tuple of one item needs a trailing comma."
    for keyword in ("messages", "timers"):
        if isinstance(getattr(subject.system.actors, keyword), (str, type)):
            yield failure(f"{keyword}= is not a tuple.", advice, source.keyword(keyword))
    for declared in (declared for declared in subject.system.actors.properties if isinstance(declared.watch, str)):
        yield failure(f"watch= of {declared.key} is not a tuple.", advice, source.function(declared.check))
    for role in (role for role in subject.roles if isinstance(vars(role).get("durable"), str)):
        yield failure(f"{role.__name__}.durable is not a tuple.", advice, source.definition("durable", role.__name__))


def reserved_names(subject: Subject) -> Iterator[Finding]:
    """No node assigns an attribute of the engine, or initialises its fields in `__init__`."""
    names = (*RESERVED, "role", *([] if subject.system.actors.check_nodes else ["state"]))
    for role in () if subject.is_built_in else subject.roles:
        first = {name: (code, line) for name, code, line in reversed([*reserved_assignments(role, names)])}
        for name, (code, line) in reversed(first.items()):
            because = " while check_nodes is False" if name == "state" else ""
            yield failure(
                f"{code.co_qualname.split('.')[-2:][0]}.{name} is reserved by the engine{because}.",
                "Choose another name.",
                subject.source.at(code.co_filename, line),
            )
        if "__init__" in vars(role) and not vars(role).get("__slots__"):
            yield failure(
                f"{role.__name__} has an __init__, whose fields would be missing after a crash.",
                "Initialise them in begin().",
                subject.source.function(vars(role)["__init__"]),
            )


def roles_and_ids(subject: Subject) -> Iterator[Finding]:
    """Every node has a role, and an id that a network partition can name."""
    nodes = subject.nodes_of(subject.cases[0])
    for role in dict.fromkeys(role for role in nodes.values() if not role.role):
        yield failure(
            f"{role.__name__} has no role.",
            f'Add a class attribute such as role = "{snake(role.__name__)}".',
            subject.source.definition(role.__name__),
        )
    for id in [id for id in nodes if not NODE_ID.fullmatch(str(id))][:1]:
        yield failure(
            f"The node id {id!r} is not of the form <role>-<n>, so network partitions would be refused.",
            f'Use "{nodes[id].role or "node"}-0".',
            subject.source.definition(subject.source.entry.__name__),
        )


def messages_have_handlers(subject: Subject) -> Iterator[Finding]:
    """Some node handles each message, with the right parameters."""
    for message in subject.system.actors.messages:
        name, handler = message.__name__, f"on_{snake(message.__name__)}"
        receivers = [role for role in subject.roles if hasattr(role, handler)]
        if not receivers:
            yield failure(
                f"No node handles the message {name}.",
                f"Define {handler}(self, m, src) in the class that receives it.",
                subject.source.definition(name),
            )
        for role in receivers if handler not in ("on_start", "on_restart") else ():
            if handler in vars(role) and not accepts(getattr(role, handler), 3):
                yield from_node_error(wrong_signature(role, handler, 2), subject.source.function(getattr(role, handler)))


def timers_have_handlers(subject: Subject) -> Iterator[Finding]:
    """Some node handles each timer."""
    for timer in subject.system.actors.timers:
        if not any(hasattr(role, f"on_{timer}_timeout") for role in subject.roles):
            yield failure(
                f"No node handles the timer {timer!r}.",
                f"Define on_{timer}_timeout(self) in the class that sets it.",
                subject.source.keyword("timers"),
            )


def handlers_are_called(subject: Subject) -> Iterator[Finding]:
    """Each method that is named like a handler has a message, timer or write to handle."""
    system, text = subject.system, subject.source.text
    known = [
        *(f"on_{snake(message.__name__)}" for message in system.actors.messages),
        *(f"on_{name}_timeout" for name in system.actors.timers),
        "begin",
        "on_start",
        "on_restart",
    ]
    missing = [name for name in known if not any(name in vars(role) for role in subject.roles)]
    endings = tuple(THEN.findall(text))
    for role in subject.roles:
        for name in handlers(role):
            if name in known or name.startswith("do_") or name.endswith(endings) or _owner(role, name) not in (role, None):
                continue
            if subject.is_built_in or not re.search(rf"\.{name}\b", text):
                yield warning(
                    f"{role.__name__}.{name} is never called.",
                    did_you_mean(name, missing) or "Declare its message in messages= or its timer in timers=.",
                    subject.source.function(getattr(role, name)),
                )


def planted_bugs_match(subject: Subject) -> Iterator[Finding]:
    """The option `faulty` offers "none", which is its default, and exactly the planted bugs."""
    bugs, option, source = subject.system.actors.twins, subject.config.model_fields.get("faulty"), subject.source
    wanted = f"faulty: Literal[{', '.join(map(repr, ['none', *bugs]))}]"
    if option is None:
        if bugs:
            yield failure(
                "The config has no option that selects a planted bug.", f"Add {wanted}.", source.definition(subject.config.__name__)
            )
        return
    choices = get_args(option.annotation)
    if not choices:
        yield warning("The option faulty accepts any value, also a misspelt one.", f"Declare it as {wanted}.", source.definition("faulty"))
    elif missing := [bug for bug in ("none", *bugs) if bug not in choices]:
        yield failure(f"The option faulty does not offer {', '.join(missing)}.", f"Declare it as {wanted}.", source.definition("faulty"))
    if undeclared := [str(choice) for choice in choices if choice != "none" and choice not in bugs]:
        yield warning(
            f"planted_bugs= does not describe {', '.join(undeclared)}.",
            "Add a sentence that names the missing rule.",
            source.keyword("planted_bugs"),
        )
    if option.default != "none":
        yield failure(f"The default of faulty is {option.default!r}.", 'Make it "none", the correct version.', source.definition("faulty"))


def points_are_reached(subject: Subject) -> Iterator[Finding]:
    """The code marks each crash point."""
    for point in subject.system.actors.points:
        mentions = len(re.findall(rf"""["']{re.escape(point)}["']""", subject.source.text))
        if not re.search(rf"""\(["']{re.escape(point)}["']""", subject.source.text) and (subject.is_built_in or mentions < 2):
            yield warning(
                f"No handler marks the crash point {point!r}.", f"Call self.reach({point!r}) there.", subject.source.keyword("points")
            )


def durable_fields_exist(subject: Subject) -> Iterator[Finding]:
    """`begin` initialises every durable field."""
    for role, fields in _initial_fields(subject):
        for name in (name for name in role.durable if name not in fields):
            yield failure(
                f"{role.__name__}.durable names {name}, which is not a field.",
                did_you_mean(name, fields) or "Initialise it in begin().",
                subject.source.definition("durable", role.__name__),
            )


def watched_fields_exist(subject: Subject) -> Iterator[Finding]:
    """Every property watches something, and only fields that exist."""
    fields = [*EVENTS, *dict.fromkeys(name for _role, names in _initial_fields(subject) for name in names)]
    knows_all_nodes = subject.is_built_in and subject.scenarios  # otherwise a handler may assign it first, or another config's node
    for declared in subject.system.actors.properties:
        if not declared.watch:
            yield failure(
                f"{declared.key} watches nothing, so it is never checked.",
                "List the fields that it reads in watch=.",
                subject.source.function(declared.check),
            )
        for name in (name for name in declared.watch if name not in fields):
            if knows_all_nodes or not re.search(rf"\.{re.escape(name)}\b", subject.source.text):
                yield failure(
                    f"{declared.key} watches {name}, which no node has.",
                    did_you_mean(name, fields) or "Initialise it in begin().",
                    subject.source.function(declared.check),
                )


def _initial_fields(subject: Subject) -> list[tuple[type[Node], tuple[str, ...]]]:
    found: dict[tuple[type[Node], tuple[str, ...]], None] = {}
    for case in subject.distinct_configs:
        with running(subject, case, case.document.seed) as run:
            found |= dict.fromkeys((type(node), tuple(vars(node))) for node in run.cluster.ordered)
    return list(found)


def _owner(role: type[Node], name: str) -> type | None:
    """The node class that defines the method, or None if a mixin does."""
    return next((base for base in role.__mro__ if name in vars(base) and issubclass(base, Node)), None)
