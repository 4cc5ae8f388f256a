"""The changed blocks of Kubernetes manifests can be reverted one by one, and their grey lines have no effect."""

from itertools import combinations

import pytest
import yaml

from simulator.importers.proxies.edits.differences import list_hunks, revert, split_hunk
from simulator.importers.proxies.edits.inert_lines import list_inert_lines
from simulator.importers.proxies.edits.versions import Version
from tests.studies.edit.manifests import HOOK, INGRESS, READINESS, ROUTE, SAFE, add_to_spec

pytestmark = pytest.mark.slow

LIVENESS = READINESS.replace("readiness", "liveness")
ENV = "          env:\n          - name: PAUSE\n            value: '9'\n"
EDITS = [
    lambda text: text.replace(READINESS, ""),
    lambda text: text.replace(
        "periodSeconds: 5\n          lifecycle", "periodSeconds: 5\n            timeoutSeconds: 3\n          lifecycle"
    ),
    lambda text: text.replace(HOOK, ENV),
    lambda text: add_to_spec(text, "  strategy:\n    type: Recreate"),
    lambda text: text.replace(ROUTE, INGRESS),
]


def wrap(text):
    return Version({"shop.yaml": text})


def load(version):
    return list(yaml.safe_load_all(version.texts["shop.yaml"]))


@pytest.mark.parametrize("edits", list(combinations(EDITS, 2)))
def test_each_block_is_reverted_without_disturbing_the_others(edits):
    base = SAFE.replace(HOOK, LIVENESS + HOOK)
    edited = wrap(edits[1](edits[0](base)))
    parts = [part for hunk in list_hunks(wrap(base), edited) for part in split_hunk(hunk)]
    assert load(revert(edited, parts)) == load(wrap(base))
    for part in parts:
        reverted = revert(edited, [part])
        left = [other for hunk in list_hunks(wrap(base), reverted) for other in split_hunk(hunk)]
        assert len(load(reverted)) == 3 and len(left) == len(parts) - 1


def test_indentation_is_a_change_only_if_it_moves_a_key():
    assert not list_hunks(wrap(SAFE), wrap(SAFE.replace("    - port: 80\n      target", "  - port: 80\n    target")))
    assert list_hunks(wrap(SAFE), wrap(SAFE.replace("  periodSeconds", "periodSeconds")))


def list_grey(text):
    lines = list_inert_lines(wrap(text), wrap(text).read())["shop.yaml"]
    return [text.split("\n")[number - 1].strip() for number in lines]


def test_the_image_and_variables_are_grey_unless_they_may_be_read():
    text = "---\n" + SAFE.replace(HOOK, ENV + HOOK)
    assert list_grey(text) == ["image: example/shop:1.4.2", "env:", "- name: PAUSE", "value: '9'"]
    assert not list_grey(text.replace("sleep:\n                seconds: 15", "exec: {command: [sh, -c, sleep $PAUSE]}"))
    assert not list_grey(text.replace(HOOK, f"{HOOK}        - name: proxy\n          image: nginx\n"))
