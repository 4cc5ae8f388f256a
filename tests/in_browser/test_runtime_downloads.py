"""Fetching and caching the runtime's packages, with stand-ins for npm, pip and Node."""

import os
import re
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256
from importlib.metadata import requires
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from simulator.browser_engine.runtime import cache, downloads
from simulator.browser_engine.runtime.bundle import cached_engine_files
from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
from simulator.browser_engine.runtime.node import find_node
from simulator.browser_engine.runtime.pins import EDITOR_LIBRARIES, LIBRARIES, Pin

pytestmark = pytest.mark.slow

DIGEST = sha256(b"genuine").hexdigest()
PINS = {"npm": Pin("toy-1.2.tgz", DIGEST), "pip": Pin("toy-1.2-py3-none-any.whl", DIGEST)}
each_tool = pytest.mark.parametrize("tool", PINS)


@pytest.fixture(autouse=True)
def install(tmp_path, monkeypatch):
    """An empty cache and an empty PATH, and a function that puts a shell script there."""
    monkeypatch.setenv(cache.VARIABLE, str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(downloads, "find_spec", lambda _name: None)

    def write(name, script):
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        (tmp_path / name).chmod(0o755)

    return write


def delivering(tool, content):
    return f'for last; do :; done; printf {content} > "$last/{PINS[tool].file}"'


def test_the_wheels_have_the_locked_versions_and_include_pydantics_dependencies():
    locked = (Path(__file__).parents[2] / "requirements.txt").read_text(encoding="utf-8").splitlines()
    pins = *LIBRARIES, *EDITOR_LIBRARIES
    assert [pin.file for pin in pins if f"{pin.name}=={pin.version}" not in locked] == [], "update browser_engine/runtime/pins.py"
    assert {needed.name for needed in map(Requirement, requires("pydantic")) if not needed.marker} <= {pin.name for pin in LIBRARIES}


@each_tool
def test_concurrent_downloads_leave_one_file_that_later_needs_no_tool(install, tool):
    install(tool, delivering(tool, "genuine"))
    with ThreadPoolExecutor(4) as pool:
        assert set(pool.map(downloads.package, [PINS[tool]] * 4)) == {b"genuine"}
    install(tool, "exit 1")
    assert downloads.package(PINS[tool]) == b"genuine"
    assert os.listdir(cache.folder()) == [PINS[tool].file]


@each_tool
def test_a_download_with_another_hash_is_rejected_and_not_kept(install, tool):
    install(tool, delivering(tool, "other"))
    with pytest.raises(RuntimeUnavailableError, match=f"instead of {DIGEST}"):
        downloads.package(PINS[tool])
    assert not cache.folder().exists()


def test_a_changed_file_in_the_cache_is_rejected():
    cache.write_atomically(cache.folder() / PINS["npm"].file, b"other")
    with pytest.raises(RuntimeUnavailableError, match="does not have the pinned SHA-256"):
        downloads.package(PINS["npm"])


@each_tool
def test_a_missing_or_failing_tool_is_named_with_the_offline_alternative(install, tool):
    with pytest.raises(RuntimeUnavailableError, match=f"{tool} was not found.*copy {PINS[tool].file} to {re.escape(str(cache.folder()))}"):
        downloads.package(PINS[tool])
    install(tool, "echo no route >&2; exit 1")
    with pytest.raises(RuntimeUnavailableError, match=f"{tool} failed. Check the network.*\n  no route"):
        downloads.package(PINS[tool])


def test_a_missing_or_old_node_is_named(install):
    with pytest.raises(RuntimeUnavailableError, match="`node` was not found"):
        find_node()
    install("node", "echo v18.19.0")
    with pytest.raises(RuntimeUnavailableError, match=r"20 or later.*v18\.19\.0"):
        find_node()


def test_a_server_gets_no_engine_from_an_empty_cache():
    assert cached_engine_files() is None


def test_a_damaged_result_is_built_again_and_an_unused_one_is_removed():
    used, unused = cache.key_of("a", "bc"), cache.key_of("ab", "c")
    cache.store(used, b"first")
    cache.store(unused, b"old")
    path = cache.folder() / "built" / used
    path.write_bytes(path.read_bytes()[:-1])
    assert cache.cached(used, lambda: b"second") == b"second"
    for key in (used, unused):
        os.utime(path.with_name(key), (0, 0))
    assert cache.cached(used, lambda: b"third") == b"second"
    cache.remove_unused()
    assert os.listdir(path.parent) == [used]
