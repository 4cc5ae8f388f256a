"""Compiled code is reused until something changes that it was made from."""

from types import ModuleType

import pytest
import wasmtime

from simulator.parts.jit.fingerprints import fingerprint
from simulator.parts.jit.wasm import cache
from simulator.parts.jit.wasm.wasmtime_host import load_module

HELPERS = """
from enum import IntEnum
from simulator.parts.jit.inner import inline, plain

LIMIT, UNUSED = 10, 20
Phase = IntEnum("Phase", {"BUSY": 30})

def deepest(number):
    return number + LIMIT + Phase.BUSY + 40

@plain
def helper(number):
    return deepest(number)
"""


def compute_fingerprint(source):
    namespace = {"helpers": ModuleType("helpers")}
    exec(source, vars(namespace["helpers"]))
    exec("def run(number): return helpers.helper(number)", namespace)
    return fingerprint(namespace["run"])


@pytest.mark.parametrize(("old", "new"), [("10", "11"), ("10", "10.0"), ("30", "31"), ("40", "41"), ("+ L", "- L"), ("@plain", "@inline")])
def test_a_change_in_any_callee_changes_the_fingerprint(old, new):
    assert compute_fingerprint(HELPERS.replace(old, new)) != compute_fingerprint(HELPERS)


def test_comments_and_unused_constants_do_not():
    assert compute_fingerprint("# A comment.\n" + HELPERS.replace("20", "21")) == compute_fingerprint(HELPERS)


@pytest.mark.parametrize(("condition", "compilations"), [("intact", 1), ("incompatible", 2), ("unwritable", 2)])
def test_a_module_is_compiled_again_only_if_the_cache_cannot_serve_it(tmp_path, monkeypatch, condition, compilations):
    generated = []

    def generate():
        generated.append(wasmtime.wat2wasm('(module (func (export "run")))'))
        return generated[-1]

    monkeypatch.setattr(cache, "folder", lambda: tmp_path / "modules")
    if condition == "unwritable":
        cache.folder().touch()
    load_module("key", generate)
    if condition == "incompatible":
        cache.write("key", b"code for another processor")
    assert [export.name for export in load_module("key", generate).exports] == ["run"]
    assert len(generated) == compilations
