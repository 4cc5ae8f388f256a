"""Checks the texts from which the forms, the stage and the model description are built. Runs work without them, so these are warnings."""

from collections.abc import Iterator
from typing import get_args

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from simulator.conformance.report import Finding, warning
from simulator.conformance.sources import Source
from simulator.conformance.subject import Subject

DISCRIMINATORS = ("law", "name", "kind", "do")
"""Fields that select a member of a union. The members have the titles."""
SENTENCE_ENDS = (".", "。")
MODEL_DESCRIPTION = {"sources": "the papers that it follows", "modelled": "what it models", "left_out": "what it leaves out"}


def check_documentation(subject: Subject) -> Iterator[Finding]:
    """All checks of this module."""
    for check in (
        title_and_summary,
        model_description,
        message_docstrings,
        property_sentences,
        both_kinds_of_property,
        bug_sentences,
        action_titles,
        hue_fields,
    ):
        yield from check(subject)
    yield from option_descriptions(subject.config, subject.source)


def title_and_summary(subject: Subject) -> Iterator[Finding]:
    """The system has a title and a one-sentence summary, and every role a title."""
    system, source = subject.system, subject.source
    if not system.title:
        yield warning("The system has no title.", "Set title= to its name.", source.keyword("title"))
    if not system.summary.endswith(SENTENCE_ENDS):
        yield warning("The summary is not a sentence.", "Describe the system in one sentence, with a full stop.", source.keyword("summary"))
    roles = subject.nodes_of(subject.cases[0]).values() if subject.is_protocol else ()
    for role in dict.fromkeys(role.role for role in roles if role.role and not system.roles.get(role.role)):
        yield warning(f"The role {role} has no title.", "Add it to roles=.", source.keyword("roles"))


def model_description(subject: Subject) -> Iterator[Finding]:
    """The system names its sources and its limits."""
    for keyword, content in MODEL_DESCRIPTION.items():
        texts = getattr(subject.system, keyword)
        if not texts or isinstance(texts, str):
            yield warning(
                f"{keyword}= is {'a string' if texts else 'empty'}.",
                f"List {content}, as a tuple of strings.",
                subject.source.keyword(keyword),
            )


def message_docstrings(subject: Subject) -> Iterator[Finding]:
    """Every message says what it is."""
    for message in subject.system.actors.messages if isinstance(subject.system.actors.messages, (tuple, list)) else ():
        name = getattr(message, "__name__", "")
        if isinstance(message, type) and (message.__doc__ or "") in ("", _generated_docstring(message)):
            yield warning(f"The message {name} has no docstring.", "Say in one sentence what it means.", subject.source.definition(name))


def property_sentences(subject: Subject) -> Iterator[Finding]:
    """Every property is described by a sentence."""
    for declared in subject.system.actors.properties:
        if not declared.sentence.endswith(SENTENCE_ENDS):
            yield warning(
                f"The description of {declared.key} is not a sentence.", "End it with a full stop.", subject.source.function(declared.check)
            )


def both_kinds_of_property(subject: Subject) -> Iterator[Finding]:
    """A protocol has an invariant and a coverage check."""
    kinds = {declared.always for declared in subject.system.actors.properties}
    if subject.is_protocol and True not in kinds:
        yield warning(
            "The system has no invariant, so a hunt can find nothing.",
            "Write one with @always and add it to properties=.",
            subject.source.keyword("properties"),
        )
    if subject.is_protocol and False not in kinds:
        yield warning(
            "The system has no coverage check, so a run that does nothing would pass.",
            "Write one with @sometimes and add it to properties=.",
            subject.source.keyword("properties"),
        )


def bug_sentences(subject: Subject) -> Iterator[Finding]:
    """Every planted bug names the missing rule."""
    for bug, sentence in subject.system.actors.twins.items():
        if not sentence.endswith(SENTENCE_ENDS):
            yield warning(
                f"The description of the planted bug {bug} is not a sentence.",
                "Name the missing rule, with a full stop.",
                subject.source.keyword("planted_bugs"),
            )


def action_titles(subject: Subject) -> Iterator[Finding]:
    """Menus and the log have a text for every action and crash point."""
    for point in (point for point, title in subject.system.actors.points.items() if not title):
        yield warning(f"The crash point {point} has no title.", "Add one in points=.", subject.source.keyword("points"))
    for spec in subject.system.actions if subject.is_protocol else ():
        missing = [name for name in ("title", "done", *(["otherwise"] if spec.states else [])) if not getattr(spec, name)]
        if missing:
            yield warning(
                f"The action {spec.kind} has no {' and no '.join(missing)}.",
                "Add the text to its ActionSpec.",
                subject.source.keyword("actions"),
            )


def hue_fields(subject: Subject) -> Iterator[Finding]:
    """`hue` names a field of some message."""
    hue, messages = subject.system.display.hue, subject.system.actors.messages
    if hue and not any(name in hue for message in messages for name in getattr(message, "_fields", ())):
        yield warning(
            "No message has a field that hue= names.", "Name the field that holds the term or ballot.", subject.source.keyword("hue")
        )


def option_descriptions(config: type[BaseModel], source: Source) -> Iterator[Finding]:
    """Every option has a title, a default, a unit, a source and bounds, and unknown options are refused."""
    for model in models(config):
        if model.model_config.get("extra") != "forbid":
            yield warning(f"{model.__name__} accepts unknown options.", "Derive it from Option.", source.definition(model.__name__))
        for name, field in model.model_fields.items():
            if not (get_args(field.annotation) and name in DISCRIMINATORS) and (missing := _missing(field)):
                yield warning(
                    f"The option {model.__name__}.{name} has no {', '.join(missing)}.",
                    "Declare it with quantity(default, title, unit, ge=..., le=...).",
                    source.definition(name, model.__name__),
                )


def models(annotation: object, found: list[type[BaseModel]] | None = None) -> list[type[BaseModel]]:
    """Every pydantic model in a type, including nested ones."""
    found = [] if found is None else found
    if isinstance(annotation, type) and issubclass(annotation, BaseModel) and annotation not in found:
        found.append(annotation)
        for field in annotation.model_fields.values():
            models(field.annotation, found)
    for part in get_args(annotation):
        models(part, found)
    return found


def _missing(field: FieldInfo) -> list[str]:
    extra = field.json_schema_extra if isinstance(field.json_schema_extra, dict) else {}
    present = {"title": bool(field.title)}
    if extra.get("input") != "recording":  # only the user who imported it can name the file
        present["default"] = not field.is_required()
        if not models(field.annotation):
            present |= {"unit": "unit" in extra, "source": bool(extra.get("source"))}
        if any(part in (int, float) for part in get_args(field.annotation) or (field.annotation,)):
            limits = {type(limit).__name__ for limit in field.metadata}
            present |= {"lower bound": bool(limits & {"Ge", "Gt"}), "upper bound": bool(limits & {"Le", "Lt"})}
    return [name for name, is_present in present.items() if not is_present]


def _generated_docstring(message: type) -> str:
    fields = getattr(message, "_fields", ())
    return f"{message.__name__}({', '.join(fields)}{',' * (len(fields) == 1)})"
