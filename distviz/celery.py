"""The Celery application: worker processes that simulate. Settings are Django's, with the prefix CELERY_."""

import gc
import os
import time

from billiard import current_process
from celery import Celery, bootsteps
from celery.concurrency import get_implementation
from celery.signals import task_postrun, task_prerun, worker_init, worker_process_init
from kombu.transport import TRANSPORT_ALIASES

from distviz.kernel_preload import preload_kernels
from distviz.parent import terminate_with_parent

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "distviz.settings")
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # a buffer for each core would count against a job's memory limit
os.environ.setdefault("CELERY_SKIP_CHECKS", "1")  # Django's system checks import every page

_began = [0.0]  # the task of this pool child

# The worker's way to Redis, for whoever names it by the address alone: broker.py says why.
TRANSPORT_ALIASES |= dict.fromkeys(("redis", "rediss"), "distviz.broker:Transport")

app = Celery("distviz")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks()


class Presence(bootsteps.StartStopStep):
    """Has the worker say that it is there, from the loop in which it takes its tasks."""

    requires = ("celery.worker.consumer.tasks:Tasks",)

    def start(self, consumer):
        """As soon as it is connected, and every few seconds from then on."""
        from simulator.python_api.cores import usable_cores
        from simulator.runs.scheduling import workers

        name = f"{consumer.hostname}/{os.getpid()}"
        cores = min(consumer.controller.concurrency, usable_cores())
        workers.heartbeat(name, cores)
        consumer.timer.call_repeatedly(workers.EVERY_S, workers.heartbeat, (name, cores))


app.steps["consumer"].add(Presence)


@worker_init.connect
def _warm(**_):
    # In the parent, before it forks: so a pool child that takes the place of a killed one is warm at once.
    # On macOS nothing is forked, and each job process loads what it needs.
    import django

    django.setup()
    from simulator.engine import system
    from simulator.scenarios.play import GARBAGE_AFTER

    system.registered()
    preload_kernels()
    gc.set_threshold(GARBAGE_AFTER, *gc.get_threshold()[1:])  # as in `simulate`: the search takes a sixth of a large run
    gc.freeze()  # what is there now stays: no pool child looks through it for garbage, nor gets a copy of its own by doing so


@worker_init.connect
def _add_a_process_for_short_jobs(sender, **_):
    from simulator.runs.jobs import slots

    if not isinstance(sender.concurrency, int):  # "auto", which Celery would resolve only after this signal
        sender.pool_cls = get_implementation(sender.pool_cls)
        sender._resolve_auto_concurrency()
    slots.provide(sender.concurrency)
    sender.concurrency += 1


@task_prerun.connect
def _note_the_time(**_):
    _began[0] = time.monotonic()


@task_postrun.connect
def _count_the_time(task, **_):
    from simulator.runs.scheduling import workers

    workers.spend(task.name, time.monotonic() - _began[0])


@worker_process_init.connect
def _end_with_the_worker(**_):
    # Celery does this on Linux only. On SIGTERM a pool process kills the job that it is running.
    if worker := current_process()._parent_pid:  # the solo pool has no processes
        terminate_with_parent(worker)


@worker_process_init.connect
def _supervise_jobs(**_):
    from simulator.runs.jobs import supervisor

    supervisor.enable()
