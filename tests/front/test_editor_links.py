"""What a link to "Test a config" holds: all conditions that the page shows, and no value of a Secret."""

import json
import re
import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from random import Random

import pytest
import yaml

from simulator.scenarios.traffic_facts import StatedTraffic
from simulator.studies.edit.editor.session import Session
from tests.front.site import ROOT
from tests.proof import seeds
from tests.released.browser_modules import evaluate

pytestmark = pytest.mark.slow

MANIFESTS = (ROOT / "static/distviz/editor/samples/kubernetes.yaml").read_text()
OBJECTS = list(yaml.safe_load_all(MANIFESTS))
BATCH = 400
MARK = "PLANTED"
"""In every word of every value."""
VALUES = {
    "data": {"password": "PLANTEDa==", "name": "PLANTEDb", "kind": "PLANTEDc"},
    "stringData": {"url": 'PLANTEDd://u:PLANTEDe@h/#"{PLANTEDf}, PLANTEDg', "app.yaml": "user: PLANTEDh\n# PLANTEDi\n\n- PLANTEDj\n"},
}
PLAIN_SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, **VALUES}
LAST_APPLIED = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(PLAIN_SECRET) + "\n"}
MANAGED = [{"fieldsV1": {"f:data": {".": {}, "f:password": {}}, "f:type": {}}, "manager": "kubectl"}]
SECRET = PLAIN_SECRET | {"metadata": {"name": "db", "annotations": LAST_APPLIED, "managedFields": MANAGED}}
CONFIG_MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"mode": "visible"}}
ALL = [OBJECTS[0], SECRET, CONFIG_MAP, *OBJECTS[1:]]
LIST = {"apiVersion": "v1", "kind": "List", "items": ALL}
WRITTEN = """---
apiVersion: v1
kind: "Secret" # PLANTEDa
metadata: {name: db}
stringData: &values
  # was: PLANTEDb
  one: |+ # PLANTEDc
    PLANTEDd
    kind: PLANTEDe
  two: 'PLANTEDf
    PLANTEDg'
data: *values
"""
FORMS = {
    "documents": yaml.safe_dump_all(ALL),
    "list": yaml.safe_dump(LIST),
    "flow": yaml.safe_dump(LIST, default_flow_style=True),
    "json": json.dumps(LIST, indent=2),
    "json line": json.dumps(LIST, separators=(",", ":")),
    "json objects": "\n".join(json.dumps(one, indent=1) for one in ALL),
    "secret list": yaml.safe_dump_all([*OBJECTS, CONFIG_MAP, {"kind": "SecretList", "items": [{"metadata": {"name": "db"}, **VALUES}]}]),
    "written": f"{MANIFESTS}---\n{yaml.safe_dump(CONFIG_MAP)}{WRITTEN}",
}
SHARE = "return await Promise.all(given.map((texts) => link.writeLink(draft.adoptTexts(texts))));"
READ = "return await Promise.all(given.map((fragment) => link.readLink(fragment)));"


def share(drafts):
    """What the link of each draft holds."""
    urls = evaluate(["editor/link", "editor/draft"], SHARE, drafts)
    return [json.loads(zlib.decompress(urlsafe_b64decode(url.partition("=")[2] + "=="))) for url in urls]


def read(values):
    packed = (urlsafe_b64encode(zlib.compress(json.dumps(value).encode())).decode().rstrip("=") for value in values)
    return evaluate(["editor/link"], READ, [f"#config={text}" for text in packed])


def describe(base, edited, **others):
    return {"base": {"a.yaml": base}, "files": {"a.yaml": edited}, **others}


def compute_result(draft):
    session, files = Session(), draft["base"] | draft["files"]
    list(session.answer("open", {"files": draft["base"], "conditions": {"tests": ["deploy"], "seeds": 2}}))
    for reply in session.answer("edit", {"files": files}):
        if reply and reply.get("result", {}).get("stage") == "done":
            return {key: reply["result"][key] for key in ("headline", "is_regression", "rows", "findings")}
    raise AssertionError("no result")


def damage(text, rng):
    """One error, such as typing leaves. A Secret's own key `kind` is renamed: outside its block, it cannot be told from an object's."""
    text = re.sub(rf"kind(?=\W+{MARK})", "sort", text)
    lines = text.split("\n")
    index, position = rng.randrange(len(lines)), rng.randrange(len(text))
    while MARK in text[max(0, position - len(MARK)) : position + len(MARK)]:
        position = rng.randrange(len(text))
    replacement = rng.choice([[], [lines[index].lstrip()], ["   " + lines[index]], ["---", lines[index]], ["# " + lines[index]]])
    typed = text[:position] + rng.choice(["", "", *"\"'{}[]\n\t"]) + text[position + 1 :]
    return rng.choice(["\n".join([*lines[:index], *replacement, *lines[index + 1 :]]), typed, text[:position]])


def test_every_stated_fact_reaches_the_reader():
    traffic = dict.fromkeys(StatedTraffic.model_fields, 2) | {"on_sigterm": "exit"}
    conditions = {"objective": {"percentile": 0.9, "below_ms": 50, "failure_share": 0.1}, "traffic": traffic}
    (opened,) = read(share([describe("a", "b", conditions=conditions | {"mapping": {"time": "ts"}}, isBaseRead=True)]))
    assert (opened["conditions"], opened["isBaseRead"]) == (conditions, True)


def test_a_condition_that_the_page_cannot_show_is_refused():
    hidden = [{"seeds": 100}, {"tests": ["none"]}, {"load": 0.001}, {"upstream": "a"}, {"mapping": {}}]
    odd = [{"traffic": {"constructor": 1}}, {"traffic": {"workers": {}}}, {"traffic": None}, {"objective": "p1"}, []]
    opened = read([describe("a", "b", format="distviz-config/1", conditions=conditions) for conditions in [{}, *hidden, *odd]])
    assert [bool(draft) for draft in opened] == [True] + [False] * 10


def test_a_link_of_the_former_release_keeps_its_line_ends_for_the_patch():
    (opened,) = read([describe("\ufeffa\r\n", "\ufeffb\r\n", format="distviz-config/1", conditions={})])
    assert (opened["base"], opened["files"]) == ({"a.yaml": "a\n"}, {"a.yaml": "b\n"})
    assert opened["brought"] == {"a.yaml": {"text": "\ufeffa\r\n", "encoding": "utf-8"}}


def test_secrets_are_hidden_and_the_same_lines_differ():
    drafts = [describe(text, text.replace("PLANTEDb", "PLANTEDz")) for text in FORMS.values()]
    for name, draft, shared in zip(FORMS, drafts, share(drafts), strict=True):
        assert MARK not in json.dumps(shared), name
        assert "visible" in shared["base"]["a.yaml"], name
        before, after = ([one[side]["a.yaml"].split("\n") for side in ("base", "files")] for one in (draft, shared))
        assert [old == new for old, new in zip(*before, strict=True)] == [old == new for old, new in zip(*after, strict=True)], name


@pytest.mark.proof
@pytest.mark.parametrize("form", FORMS)
def test_the_reader_gets_the_senders_verdict(form):
    text = FORMS[form]
    draft = describe(text, text.replace("PLANTEDb", "PLANTEDz").replace("readinessProbe", "livenessProbe"))
    assert compute_result(share([draft])[0]) == compute_result(draft)


def test_files_without_a_secret_stay_as_they_are():
    others = [MANIFESTS + f"---\n{yaml.safe_dump(CONFIG_MAP)}", 'add_header CSP "img-src data:";', "services:\n  data:\n    url: a\n"]
    others.append("""location / {\n  return 200 '{"kind":"ok","data":[]}';\n}\n""")
    route = "kind: Gateway\nspec:\n  certificateRefs:\n  - kind: Secret\n    name: tls\n  port: 443\n"
    assert [shared["base"]["a.yaml"] for shared in share([describe(text, text) for text in [*others, route]])] == [*others, route]


@pytest.mark.parametrize("tried", seeds(50, 300, soak=4000))
def test_no_error_in_the_text_reveals_a_value(tried):
    texts = [damage(text, Random(seed)) for text in FORMS.values() for seed in tried]
    for start in range(0, len(texts), BATCH):
        batch = texts[start : start + BATCH]
        for text, shared in zip(batch, share([describe(text, text) for text in batch]), strict=True):
            assert MARK not in json.dumps(shared), text
            assert shared["base"]["a.yaml"].count("\n") == text.count("\n")
