"""No field of a Compose file or manifest is dropped without a word, and the import report says nothing false about one.

Each field is changed and removed. Either the diagram changes, or the report names the field, or it is on the list below.
"""

import json
import re
from copy import deepcopy
from io import BytesIO
from pathlib import Path

import pytest
import yaml

from simulator.importers.compose import read_compose, scenario_of_compose
from simulator.importers.kubernetes import istio, read_manifests
from simulator.importers.report.fields import mark
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

CORPUS = Path(__file__).with_name("corpus")
CASES = Path(__file__).parents[2] / "cases/dropped"
FILES = ("workload", "autoscalers", "istio", "gateway-api", "ingresses", "compose")
WITHOUT_EFFECT = re.compile(
    r"""(apiVersion | name | labels\..* | selector\..* | revisionHistoryLimit | serviceAccountName | ingressClassName | entryPoints
    | (.*\.)?(ports?|tls|volumes|volumeMounts|logging)(\..*)? | x-.* | gatewayClassName | listeners\..* | servers\..*
    | containers\.(name|imagePullPolicy) | scaleTargetRef\.(kind|apiVersion) | to\.kind | routes\.kind | parentRefs\.(group|sectionName)
    | http\.(name|rewrite\..*) | rules\.http\.paths\.pathType | annotations\..*/(revision|rewrite-target))""",
    re.X,
)
"""Names, storage, ports, TLS and rewriting: none decides how many requests go where, or how long they take."""


def imported(documents):
    """(diagram, entries), or (None, []) if the file is refused."""
    text = "\n---\n".join(map(json.dumps, documents))
    try:
        composition = read_compose(BytesIO(text.encode())) if "services" in documents[0] else read_manifests([("", text)])
        scenario = scenario_of_compose(composition, "file")
    except Mistake:
        return None, []
    return scenario["config"], scenario["import_report"]


def nodes(value, path=()):
    yield path, value
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        yield from nodes(inner, (*path, key))


def edited(documents, path, value=None):
    """A copy with another value at `path`, or without it."""
    copy = parent = json.loads(json.dumps(documents))
    for key in path[:-1]:
        parent = parent[key]
    if value is None:
        del parent[path[-1]]
    else:
        parent[path[-1]] = value
    return copy


def changed(value):
    if isinstance(value, bool):
        return not value
    if isinstance(value, int | float):
        return 2 * value + 1
    return re.sub(r"\d+", lambda number: str(2 * int(number[0]) + 1), value) if re.match(r"\d", value) else f"{value}x"


def naming(entries, documents, path):
    """The field as the report writes it, and the entries that name it or something around it."""
    document, keys = documents[path[0]], [key for key in path[1:] if isinstance(key, str)]
    if "services" in document:
        place, field = (keys[1], ".".join(keys[2:])) if keys[:1] == ["services"] and keys[1:] else ("", ".".join(keys))
    else:
        place = f"{document['kind']} {document['metadata']['name']}"
        field = re.sub(r"^(spec\.template\.(spec\.)?|spec\.)?(metadata\.)?", "", ".".join(keys))
    within = {f"[{value}]" for inner, value in nodes(document) if inner[:-1] == path[1 : len(inner)] and isinstance(value, str)}
    within |= {f"[{name}]" for name in (*keys, *(value for inner, value in nodes(document) if inner[-2:] == ("secretRef", "name")))}

    def names(entry):
        own, bracket, label = entry["field"].partition("[")
        is_around = (
            f"{field}.".startswith(f"{own}.") or not own or (entry["reason"] == "conditional" and field.startswith(own.split(".")[0]))
        )
        is_label = field == "labels" and own.startswith("labels.")  # an entry of a list of NAME=value
        return place in entry.get("places", [""]) and (is_label or (is_around and (not bracket or f"[{label}" in within)))

    return field, [*filter(names, entries)]


def faults(documents, first=0):
    """The fields of the documents from `first` on that are dropped in silence, or of which the report says something false."""
    diagram, entries = imported(documents)
    for path, value in nodes(documents):
        if isinstance(value, dict | list) or value is None or path[0] < first:
            continue
        field, named = naming(entries, documents, path)
        is_changed = imported(edited(documents, path, changed(value)))[0] != diagram
        matters = is_changed or imported(edited(documents, path))[0] != diagram
        exact = [entry for entry in named if entry["field"] == field]
        if not (matters or named or WITHOUT_EFFECT.fullmatch(field) or field == "kind"):
            yield f"{field} is dropped"
        elif not matters and exact and all(entry["reason"] == "sets" for entry in exact) and isinstance(value, int | float):
            yield f"{field} sets nothing"
        elif is_changed and exact and all(entry["status"] == "ignored" for entry in named):
            yield f"{field} is not ignored"


def corpus(name):
    """The documents of a file, and the index of the first of its own."""
    names = ["backends", name] if name in ("istio", "gateway-api", "ingresses") else [name]
    files = [list(yaml.safe_load_all((CORPUS / f"{part}.yaml").read_text())) for part in names]
    return [document for documents in files for document in documents], len(files[0]) * (len(files) - 1)


@pytest.mark.soak_except("gateway-api", "workload", "compose")
@pytest.mark.quick_rows("gateway-api")
@pytest.mark.parametrize("name", FILES)
def test_every_field_is_used_or_reported(name):
    assert list(faults(*corpus(name))) == []


@pytest.mark.proof
@pytest.mark.soak_except("argo-rollout-surge", "compose-proxy-shares", "httproute-timeout")
@pytest.mark.parametrize("file", sorted(CASES.glob("*.yaml")), ids=lambda file: file.stem)
def test_every_field_of_the_reported_cases_is_used_or_reported(file):
    assert list(faults(list(yaml.safe_load_all(file.read_text())))) == []


@pytest.mark.parametrize("name", FILES)
def test_a_field_that_no_reader_knows_is_listed_wherever_it_is(name):
    documents, first = corpus(name)
    mappings = [path for path, value in nodes(documents) if isinstance(value, dict) and path[0] >= first and path[1:] != ("services",)]
    planted = deepcopy(json.loads(json.dumps(documents)))
    paths = [(*path, "novel") for path in mappings if not {"labels", "selector"} & set(path)]
    for path in paths:
        planted = edited(planted, path, 7)
    entries = imported(planted)[1]
    named = [naming(entries, planted, path) for path in paths]
    assert {field for field, found in named if not found and not WITHOUT_EFFECT.fullmatch(field)} <= {
        "novel",
        "rules.filters.novel",
        "rules.filters.urlRewrite.novel",
    }


@pytest.mark.proof
def test_a_reader_that_claims_a_field_without_using_it_is_caught(monkeypatch):
    def careless(destination, _default):
        mark(destination, "sets", "weight", option="routes.weight")
        return 1

    monkeypatch.setattr(istio, "weight_of", careless)
    assert "http.route.weight sets nothing" in faults(*corpus("istio"))
