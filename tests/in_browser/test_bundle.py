"""The engine's files: their size, their completeness, and the worker that runs them."""

import gettext
import io
import json
import re
from gzip import decompress
from pathlib import Path

import polib
import pytest

from simulator.browser_engine.runtime import archives, bytecode, cache, contents, third_party
from simulator.browser_engine.runtime.bundle import MANIFEST, cached_engine_files
from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
from simulator.browser_engine.runtime.interpreter import SITE_PACKAGES, STANDARD_LIBRARY
from simulator.browser_engine.runtime.pins import PINS
from simulator.engine.system import system_keys
from tests.in_browser.pyodide import Python, Worker, bundle

pytestmark = pytest.mark.proof

IMPORT_ALL = """
import importlib
for name in {names}:
    try:
        importlib.import_module(name)
    except Exception as error:
        print(name, repr(error))
"""
TRANSLATE_STUDY_TEXT = """
from simulator.reports.language import translator
from simulator.studies.question.verdict.doubts import SETTLE_LOAD
print(translator("zh-hans")(SETTLE_LOAD))
"""
"""This text is only in the catalogue that comes with the studies."""
RENDER_STRESS_PAGE = """
import simulator.browser_engine.studies
from simulator.reports.language import override
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.verdict.model import CellChart, Line, StressCell, StressResult, StressRow, StressTest
cell = StressCell("fail", chart=CellChart("<b>", "share", 1, (Line("<b>", (0.1, 0.2)),)))
with override("zh-hans"):
    print(as_html(StressResult("components", "<b>", {}, (), (StressTest("a", "<b>"),), (StressRow("a", "<b>", (cell,)),))).split())
"""
COUNTER = """
import json
steps = 0
def connect(function):
    global post
    post = function
def receive(text):
    post(json.dumps(eval(json.loads(text))), b"\\0\\xff")
def step():
    global steps
    steps += 1
    return True
"""


@pytest.fixture(scope="module")
def shipped():
    """Every file of the worker's file system, with all optional packages."""
    manifest = json.loads(bundle()[MANIFEST])
    names = [*manifest["archives"], *(name for package in manifest["packages"].values() for name in package)]
    return {path: content for name in names for path, content in archives.unpack(decompress(bundle()[name])).items()}


@pytest.fixture(scope="module")
def python():
    with Python() as started:
        yield started


def test_the_download_is_at_most_9_mb_for_a_protocol_and_14_mb_with_numpy():
    systems = json.loads(bundle()[MANIFEST])["systems"]
    assert len(systems) >= 12 and set(systems) <= set(system_keys())
    for system in systems:
        size = sum(map(len, files_for(bundle(), system).values()))
        assert size <= (14e6 if system in contents.NUMPY_SYSTEMS else 9e6), system


def test_the_editor_downloads_at_most_16_mb_and_no_other_package_has_its_code():
    manifest = json.loads(bundle()[MANIFEST])
    packages = manifest["packages"]
    added = [name for package in manifest["entries"][contents.EDITOR_ENTRY] for name in packages[package]]
    assert sum(len(bundle()[name]) for name in {*files_for(bundle(), "load_balancer"), *added}) <= 16e6
    assert set(added).isdisjoint(packages[contents.MANIFESTS])
    others = [
        *manifest["archives"],
        *(name for package in packages if package not in (contents.EDITOR, contents.MANIFESTS) for name in packages[package]),
    ]
    paths = [path for name in others for path in archives.unpack(decompress(bundle()[name]))]
    found = [path for path in paths if re.search("/(yaml|chardet|studies/edit|importers/proxies|importers/logs)/|/editor.mo", path)]
    assert found == [f"{SITE_PACKAGES}/simulator/{contents.MANIFESTS_FOLDER}/__init__.py"]  # the placeholder that asks for its download


def test_the_shipped_files_can_be_imported_name_no_local_path_and_have_their_licences(shipped, python):
    paths = [path for path in shipped if re.search(r"\.pyc?$", path) and not re.search("__pycache__|__main__|/exercises/kit/", path)]
    names = [re.sub(rf"^({SITE_PACKAGES}|{STANDARD_LIBRARY})/|(/__init__)?\.pyc?$", "", path).replace("/", ".") for path in paths]
    assert {"argparse", "numpy.random", "simulator.browser_engine.entry", "simulator.systems.raft.server"} <= set(names)
    assert python.run(IMPORT_ALL.format(names=sorted(names))) == ""
    assert re.search("[一-鿿]", python.run(TRANSLATE_STUDY_TEXT))
    for local in (contents.ROOT, cache.folder()):
        assert [path for path, content in shipped.items() if str(local).encode() in content] == []
    index = bundle()["licences/README.txt"].decode()
    texts = {Path(name).name for name in bundle() if name.startswith("licences/")}
    assert {"README.txt", *re.findall(r"[\w.-]+\.txt", index)} == texts
    assert [pin for pin in PINS if f"{pin.name} {pin.version}" not in index.lower()] == []


def test_the_engine_renders_the_stress_report_as_an_installation_does(capsys, python):
    exec(RENDER_STRESS_PAGE, {})
    assert python.run(RENDER_STRESS_PAGE).strip() == capsys.readouterr().out.strip()


def test_the_reduced_catalogue_translates_every_text_of_a_shipped_file(shipped):
    path = "web/locale/zh_Hans/LC_MESSAGES/django"
    reduced = gettext.GNUTranslations(io.BytesIO(shipped[f"{SITE_PACKAGES}/simulator/{path}.mo"]))
    for domain in (contents.STUDIES, contents.EDITOR):
        added = shipped[f"{SITE_PACKAGES}/simulator/{path.replace('django', domain)}.mo"]
        reduced.add_fallback(gettext.GNUTranslations(io.BytesIO(added)))
    files = {f"simulator/{file}" for file in contents.own_files()} | {f"simulator/systems/{key}" for key in system_keys()}
    entries = [entry for entry in polib.pofile(contents.ROOT / f"{path}.po") if files & {file for file, _line in entry.occurrences}]
    assert len(entries) > 3000
    assert [entry.msgid for entry in entries if reduced.gettext(entry.msgid) != (entry.msgstr or entry.msgstr_plural[0])] == []


def test_bytecode_does_not_depend_on_what_was_compiled_before(shipped, monkeypatch):
    paths = [f"{SITE_PACKAGES}/simulator/{path}" for path in contents.own_files() if re.fullmatch(r"reports/[a-z]\w+\.py", path)]
    sources = {path: (contents.ROOT / "reports" / Path(path).name).read_bytes() for path in reversed(paths)}
    library = third_party.standard_library()
    monkeypatch.setattr(cache, "load", lambda _key: None)
    monkeypatch.setattr(cache, "store", lambda _key, _content: None)
    compiled = bytecode.compile_all(sources, bytecode.OWN, lambda: library)
    assert paths and [path for path in paths if compiled[path] != shipped[f"{path}c"]] == []


def test_a_server_gets_the_built_files_only_for_the_same_code(monkeypatch):
    assert bundle() == cached_engine_files()
    changed = contents.own_files() | {"engine/clock.py": b""}
    monkeypatch.setattr(contents, "own_files", lambda: changed)
    assert cached_engine_files() is None


def test_a_busy_worker_takes_messages_gets_missing_packages_and_reports_an_exception():
    with Worker("counter", files={"counter.py": COUNTER}) as worker:

        def value_of(expression):
            worker.send(expression)
            return worker.receive()

        assert value_of("'一'") == ("一", b"\0\xff")
        assert value_of("steps")[0] < value_of("steps")[0]
        assert value_of("bool(__import__('simulator.systems.paxos.config'))")[0]
        assert (worker.systems, worker.installed) == (["paxos"], [])
        assert value_of("int(__import__('numpy').arange(5).sum())")[0] == 10
        with pytest.raises(RuntimeUnavailableError, match=r"No module named 'numpy\.absent'"):
            value_of("__import__('numpy.absent')")
        assert worker.installed == ["numpy"]


@pytest.mark.soak_except("architecture-architecture-lying-replica")
@pytest.mark.parametrize(
    ("system", "scenario"),
    [("raft", "raft-first-election"), ("load_balancer", "one-slow-server"), ("architecture", "architecture-lying-replica")],
)
def test_a_run_needs_only_the_packages_that_a_saved_file_has(system, scenario):
    with Worker() as worker:

        def ask(method, path, body=None):
            worker.send({"id": 1, "method": method, "path": f"/api/{path}", "body": body, "language": "zh-hans"})
            head, content = worker.receive()
            assert head["status"] in (200, 201), content
            return json.loads(content)

        run = ask("POST", "runs/", {"scenario": scenario})["id"]
        worker.send({"do": "watch", "run": run, "have": -1})
        while worker.receive()[0]["is"] == "segment":
            pass
        ask("GET", f"stages/{run}/")
        assert re.search("[一-鿿]", ask("GET", f"runs/{run}/report/")["headline"])
        assert worker.systems + worker.installed == json.loads(bundle()[MANIFEST])["systems"][system]


def files_for(files: dict[str, bytes], system: str) -> dict[str, bytes]:
    """The manifest and those of `engine_files()` that `Engine.start(system)` reads."""
    manifest = json.loads(files[MANIFEST])
    optional = [name for package in manifest["systems"].get(system, []) for name in manifest["packages"][package]]
    return {name: files[name] for name in (MANIFEST, manifest["worker"], manifest["wasm"], *manifest["archives"], *optional)}
