"""`experiment`: validates the arguments, and runs the experiment on local cores or on a server."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import TypeAlias, cast

from simulator.python_api.arguments import ActionLike, Options, as_json, check_progress, check_token
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.experiment_axes import expanded_axis
from simulator.python_api.experiment_results import Experiment
from simulator.python_api.job import Job
from simulator.python_api.pool import Progress
from simulator.python_api.scenarios import Scenario, Source, find_recordings, load_scenario, variable
from simulator.python_api.studies import run_job
from simulator.python_api.tables import flattened
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.spelling import did_you_mean
from simulator.studies.experiment import plan as planning
from simulator.studies.experiment.axes import options as axis_options
from simulator.studies.experiment.kinds import kind_of
from simulator.studies.experiment.results import Axis, AxisOption
from simulator.studies.experiment.study import ExperimentStudy

Axes: TypeAlias = Mapping[str, Iterable[object]]
"""The values to test, by the dotted path of their option."""

_AXIS_FIELD = re.compile(r"axes\.(\d+)(?:\.path|\.values(?:\.(\d+))?)")


def experiment(
    scenario: Source,
    axes: Axes | None = None,
    *,
    options: Options | None = None,
    seeds: int | None = None,
    first_seed: int = 1,
    objective: str | Mapping[str, object] | None = None,
    duration_s: float | None = None,
    warm_up_s: float | None = None,
    sizing: Mapping[str, object] | None = None,
    actions: Iterable[ActionLike] = (),
    jobs: int | None = None,
    server: str | None = None,
    token: str | None = None,
    progress: Progress | None = None,
) -> Experiment:
    """Run every combination of the axes' values with the same seeds, and estimate each metric with its 95 % confidence interval.

    axes: values by dotted path, such as {"arrivals.rate_per_s": [100, 200]}. By default, those that the browser's form proposes.
        For a load balancer, "strategy" also takes names and "servers" numbers.
    options, objective, duration_s, actions: change the scenario first, as in `load_scenario`.
    seeds: per configuration. The default is 10, and for a sizing at most 30.
    warm_up_s: the time that is not measured. By default a pilot run of each configuration finds it.
    sizing: search for the fewest servers that meet the SLO, such as {"low": 2, "high": 16, "below_ms": 500, "lost": 1}.
    jobs: the number of processes, by default one per core. server, token: use that server's workers instead. Results are identical.
    """
    check_progress(progress)
    check_token(server, token)
    if sizing is not None and not isinstance(sizing, Mapping):
        raise DistvizError('sizing must be a mapping, such as {"low": 2, "high": 16, "below_ms": 500}.', "sizing")
    loaded = _load(scenario, options, objective, duration_s, warm_up_s, actions)
    with user_errors():
        given = _listed(axes) if axes is not None else [] if sizing is not None else _default_axes(loaded.document)
        expanded = (expanded_axis(loaded.document, axis["path"], axis["values"]) for axis in given)
        listed = [{"path": path, "values": values} for path, values in expanded]
    with _named_axes(loaded.document, given), user_errors():
        # Each seed resamples a replayed log, unless the options say otherwise.
        explicit = any(path.endswith("resampled") for path in flattened(options or {}))
        document = planning.changed(loaded.to_dict(), {"config": loaded.document.config if explicit else {}})
        wanted = {
            "kind": "grid" if sizing is None else "sizing",
            "axes": listed,
            "seeds": seeds,
            "first_seed": first_seed,
            "warm_up_s": warm_up_s,
            "sizing": sizing,
        }
        request = {name: json.loads(as_json(value, name)) for name, value in wanted.items()}
        cells = planning.documents(document, planning.planned(document, request))
        job = Job(ExperimentStudy, document, request, find_recordings(loaded, *cells), progress)
        data = run_job(job, jobs, server, token)
        return Experiment(Scenario(replace(loaded.inputs, document=document, journal=(), seed=None)), data, job.url)


def _load(
    scenario: Source,
    options: Options | None,
    objective: str | Mapping[str, object] | None,
    duration_s: float | None,
    warm_up_s: float | None,
    actions: Iterable[ActionLike],
) -> Scenario:
    more: dict[str, object] = {} if duration_s is None else {"duration_s": duration_s}
    sets_duration = duration_s is not None or (isinstance(options, Mapping) and "duration_s" in options)
    if sets_duration and warm_up_s is not None:  # the scenario's own warm-up may be longer than the new duration
        more["warm_up_s"] = warm_up_s
    if isinstance(objective, Mapping):
        more["objective"], objective = objective, None
    if options is None or isinstance(options, Mapping):  # load_scenario rejects anything else
        options = {**(options or {}), **more}
    return variable(load_scenario(scenario, options, objective=objective, actions=actions))


def _listed(axes: Axes) -> list[Axis]:
    if not isinstance(axes, Mapping) or not all(isinstance(path, str) for path in axes):
        raise DistvizError('axes must map dotted paths to lists of values, such as {"arrivals.rate_per_s": [100, 200]}.', "axes")
    for path, values in axes.items():
        if isinstance(values, str | bytes | Mapping | set | frozenset) or not isinstance(values, Iterable):
            raise DistvizError(f'axes["{path}"] must be a list of values, not {type(values).__name__}.', "axes")
    return [{"path": path.removeprefix("config."), "values": json.loads(as_json(list(values), "axes"))} for path, values in axes.items()]


def _default_axes(document: ScenarioDocument) -> list[Axis]:
    if not document.facts.has_experiments:
        return []  # the plan reports it
    axes, _for_sizing = kind_of(document).default_axes(document, cast(list[AxisOption], axis_options(document)))
    if not axes:
        raise DistvizError("This scenario has no default axes. Pass axes: a list of values for each option's dotted path.", "axes")
    return axes


@contextmanager
def _named_axes(document: ScenarioDocument, axes: list[Axis]) -> Iterator[None]:
    """Rewrite REST's name for an axis value, axes.0.values.1, as the Python expression axes["path"][1]."""

    def named(found: re.Match[str]) -> str:
        return f'axes["{axes[int(found[1])]["path"]}"]' + (f"[{found[2]}]" if found[2] else "") if int(found[1]) < len(axes) else found[0]

    try:
        yield
    except DistvizError as error:
        if not (found := _AXIS_FIELD.match(error.field)):
            raise
        path = axes[int(found[1])]["path"]
        if found[0] == error.field and (str(error).startswith("Unknown field") or str(error).endswith("does not exist.")):
            hint = did_you_mean(path, (option["path"] for option in axis_options(document)), partial=True)
            raise DistvizError(f"The axis {path} is not an option of this scenario. {hint}".strip(), error.field) from None
        raise DistvizError(_AXIS_FIELD.sub(named, str(error)), error.field) from None
