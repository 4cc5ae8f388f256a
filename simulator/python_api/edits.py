"""`stress_edit`: reads two versions of a proxy's configuration, and compares them on local cores."""

from collections.abc import Iterable, Mapping
from pathlib import Path

from simulator.importers.proxies.edits.versions import Version
from simulator.inputs.simulation_inputs import read_proxy_setup
from simulator.inputs.wrong_files import reject_other_kind
from simulator.python_api.arguments import File, check_progress, file_name
from simulator.python_api.edit_results import EditStress
from simulator.python_api.edit_runner import run_edit
from simulator.python_api.errors import user_errors
from simulator.python_api.pool import Progress
from simulator.python_api.suite_requests import Json, add_params, build_request
from simulator.scenarios.kernels import compile_on_demand
from simulator.studies.edit.baseline import Baseline, LogFile
from simulator.studies.edit.opening import Side, name_version, open_baseline
from simulator.studies.edit.request import read_request
from simulator.studies.stress.request import select_shared


def stress_edit(
    proxy_config: File,
    base: File,
    tests: Iterable[str | Mapping[str, object]] | None = None,
    *,
    log: File | None = None,
    mapping: Mapping[str, object] | None = None,
    upstream: str | None = None,
    traffic: Mapping[str, float] | None = None,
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
    old, new = _read_version(base, "base", upstream), _read_version(edited, "proxy_config", upstream)
    with compile_on_demand():  # reading a log also simulates
        baseline = _open(old, log, request)
        if params is not None:  # which tests apply is known only now
            baseline = _open(old, log, request | add_params(params, baseline.document, select_shared(request), baseline.inputs))
        return EditStress(run_edit(baseline, new, jobs, progress))


def _read_version(name: str, side: Side, upstream: str | None) -> Version:
    with name_version(side):
        return Version.from_setup(read_proxy_setup(name, upstream), Path(name).name)


def _open(base: Version, log: str | None, raw: Json) -> Baseline:
    request = read_request(raw)
    if log is None:
        return open_baseline(base, None, request)
    if request.mapping is None:
        reject_other_kind(log, "log")
    with open(log, "rb") as file:
        return open_baseline(base, LogFile(Path(log).name, file), request)
