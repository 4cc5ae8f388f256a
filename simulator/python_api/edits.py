"""`stress_edit`: reads two versions of a proxy's configuration, and compares them on local cores."""

import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from urllib.parse import quote

from simulator.engine.words import N_
from simulator.importers.proxies.edits.versions import Version
from simulator.inputs.simulation_inputs import read_proxy_setup
from simulator.inputs.wrong_files import reject_other_kind
from simulator.python_api.arguments import File, check_progress, file_name
from simulator.python_api.edit_results import EditStress
from simulator.python_api.edit_runner import run_edit
from simulator.python_api.errors import user_errors
from simulator.python_api.pool import Progress
from simulator.python_api.suite_requests import Json, add_params, build_request
from simulator.reports.sentences import shortlist
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.baseline import LogFile
from simulator.studies.edit.opening import Source, open_baseline, read_versions
from simulator.studies.edit.request import read_request
from simulator.studies.stress.request import select_shared

PIPED = "stdin"
_SHARED_FILES = N_("Both versions include the same files, so changes in these are not compared: {names}. Give the base its own folder.")


def stress_edit(
    proxy_config: File,
    base: File,
    tests: Iterable[str | Mapping[str, object]] | None = None,
    *,
    log: File | None = None,
    mapping: Mapping[str, object] | None = None,
    upstream: str | None = None,
    traffic: Mapping[str, float | str] | None = None,
    params: Mapping[str, float] | None = None,
    objective: str | Mapping[str, object] | None = None,
    load: float = 1,
    fault_s: float | None = None,
    seeds: int | None = None,
    first_seed: int = 1,
    jobs: int | None = None,
    progress: Progress | None = None,
) -> EditStress:
    """Test what an edit of a proxy's configuration makes better or worse. Both versions get the same requests and faults.

    proxy_config, base: the file or folder with the edit, and without it.
    log: an access log that the base wrote. mapping: its columns, as in `read_log`. upstream: the only pool to test.
    traffic: what you know of "rate_per_s", "service_ms" and "workers"; with a log, only "workers". The rest is guessed.
        For a Deployment also "propagation_s", "startup_s" and "on_sigterm".
    tests, params, objective, load, fault_s, seeds, first_seed and jobs are as in `stress`.
    """
    check_progress(progress)
    with user_errors():
        stated = {"mapping": mapping, "upstream": upstream, "traffic": traffic}
        request = build_request(tests, objective, **stated, load=load, fault_s=fault_s, seeds=seeds, first_seed=first_seed)
        log_name = None if log is None else file_name(log)
        return compare_files(file_name(proxy_config), file_name(base), log_name, request, params, jobs, progress)


def compare_files(
    edited: str, base: str, log: str | None, request: Json, params: Mapping[str, float] | None, jobs: int | None, progress: Progress | None
) -> EditStress:
    """The files are given as on the command line. request: an EditRequest. Raises Mistake and InputError."""
    upstream = read_request(request).upstream
    old_source, new_source = (Source(_name_file(name), partial(read_proxy_setup, name, upstream)) for name in (base, edited))
    old, new = read_versions(old_source, new_source)
    with _open_log(log, request) as file, compile_on_demand():  # reading a log also simulates
        baseline = open_baseline(old, file, read_request(request))
        if params is not None:  # which tests apply is known only now
            request = request | add_params(params, baseline.document, select_shared(request), baseline.inputs)
            baseline = open_baseline(old, file, read_request(request))
        result = run_edit(baseline, new, jobs, progress)
    old_files, new_files = _locate_files(old, base), _locate_files(new, edited)
    if shared := [path for path, file in new_files.items() if file in old_files.values() and old_files != new_files]:
        result = replace(result, warnings=(Phrase(_SHARED_FILES, names=shortlist(shared)), *result.warnings))
    folder = Path(edited) if Path(edited).is_dir() else Path(edited).parent
    removed = {path: folder.resolve() / path for path in old.texts if path not in new.texts and path != old.main}
    uris = {path: _write_uri(file) for path, file in (new_files | removed).items()}
    return EditStress(result, uris, partial(new.read, upstream))


def _name_file(name: str) -> str:
    """The name of a pipe, such as 63, would mean nothing to a reader."""
    return Path(name).name if name != "-" and Path(name).is_file() else PIPED


def _locate_files(version: Version, name: str) -> dict[str, Path]:
    """Where each of them is on the disk. Links are followed, since a repository has the lines in their target."""
    if version.main == PIPED:
        return {PIPED: Path(PIPED).absolute()}
    folder = Path(name).parent if version.main else Path(name)
    return {path: (folder / path).resolve() for path in version.texts}


def _write_uri(file: Path) -> str:
    """Code scanning needs it relative to the repository's root, which in CI is the working directory."""
    return quote(os.fsencode(file.relative_to(Path.cwd()))) if file.is_relative_to(Path.cwd()) else file.as_uri()


@contextmanager
def _open_log(name: str | None, request: Json) -> Iterator[LogFile | None]:
    if name is None:
        yield None
        return
    if "mapping" not in request:
        reject_other_kind(name, "log")
    with open(name, "rb") as file:
        yield LogFile(Path(name).name, file)
