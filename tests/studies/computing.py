"""Computes any study in this process, one task after the other."""

from simulator.studies.study import Limits, copy_as_json


def plan_study(kind, document, request=None, inputs=None, limits=None):
    """The plan passes through JSON, as it does on a server."""
    plan = kind.make_plan(document, request or {}, inputs or {}, limits or Limits())
    return kind(document, copy_as_json(plan), inputs)


def perform(study, task, setup=None):
    return study.perform(task, setup, lambda: None).result


def compute_stage(study, results, tasks):
    setup = study.find_setup(results)
    study.add(results, [(task, perform(study, task, setup)) for task in tasks])


def compute_all(study, is_wanted=lambda task: True):
    results = study.start()
    while tasks := [task for task in study.list_tasks(results).tasks if is_wanted(task)]:
        compute_stage(study, results, tasks)
    return results
