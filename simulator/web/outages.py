"""Detection and logging of database and broker outages."""

import logging

from django.core.exceptions import DisallowedHost
from django.db.utils import InterfaceError, OperationalError
from redis.exceptions import RedisError

from simulator.runs.disk.failures import is_disk_full

OUTAGE_ERRORS = (OperationalError, InterfaceError, RedisError)
"""The exceptions raised while the database or the broker is down."""


class OneLine(logging.Filter):
    """Logs errors with an external cause, such as an outage, a full disk or a disallowed host, as one line."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Replace the traceback with the cause."""
        cause = record.exc_info and record.exc_info[1]
        if isinstance(cause, (*OUTAGE_ERRORS, DisallowedHost)) or (cause and is_disk_full(cause)):
            line, reason = record.getMessage(), str(cause).strip().partition("\n")[0]
            record.msg, record.args = line if reason in line else f"{line}: {reason}", ()
            record.exc_info = record.exc_text = None
        return True
