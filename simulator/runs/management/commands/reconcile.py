"""Queues unfinished Runs again when nobody is at work on them; with --every, for ever."""

import logging
import time

import redis
from django.core.checks import Tags
from django.core.management.base import BaseCommand
from django.db import Error as DatabaseTrouble
from django.db import close_old_connections

from simulator.runs.disk import failures, upkeep
from simulator.runs.management.full_disk import reporting_full_disk
from simulator.runs.models import Run
from simulator.runs.reconcile import reconcile
from simulator.runs.owners.retention import delete_expired

TIDY_EVERY_S = 3600

log = logging.getLogger("simulator.runs.reconcile")


class Command(BaseCommand):
    """One pass, or one every few seconds."""

    help = "Requeue unfinished work that no worker is processing, and delete expired work (DISTVIZ_KEEP_DAYS)."
    requires_system_checks = (Tags.security,)  # the others import every page, which would more than double its memory

    def add_arguments(self, parser):
        """--every SECONDS."""
        parser.add_argument("--every", type=float, metavar="SECONDS", help="repeat forever at this interval")

    @reporting_full_disk("the database")
    def handle(self, *args, every=None, **options):
        """Print how many were queued, or loop."""
        self._disk = upkeep.DiskWatch()
        if every is None:
            self.stdout.write(f"{reconcile()} requeued")
            delete_expired()
            self._disk.check()
            return
        troubled, tidied = False, None
        while True:
            due = tidied is None or time.monotonic() - tidied > TIDY_EVERY_S
            troubled = self._look(troubled, due)
            if due and not troubled:
                tidied = time.monotonic()
            time.sleep(every)

    def _look(self, troubled: bool, due: bool) -> bool:
        """One pass, with what is `due` once an hour; whether there was trouble. Trouble that goes on is logged once."""
        if not upkeep.is_low():
            close_old_connections()
        try:
            self._disk.check()
            reconcile()
            if due:
                delete_expired()
        except (redis.RedisError, DatabaseTrouble) as trouble:
            if failures.is_disk_full(trouble):
                failures.react(trouble)
                failures.vacuum(Run)
            if not troubled:
                log.warning("reconciliation failed, will retry: %s", trouble)
            return True
        if troubled:
            log.info("reconciliation resumed")
        return False
