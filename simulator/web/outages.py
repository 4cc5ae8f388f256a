"""Services that do not answer, and what the log says of them."""

import logging

from django.core.exceptions import DisallowedHost
from django.db.utils import InterfaceError, OperationalError
from redis.exceptions import RedisError

AWAY = (OperationalError, InterfaceError, RedisError)
"""What it looks like when the database or the broker is away."""


class OneLine(logging.Filter):
    """Gives one line to an error whose cause lies outside, such as a service that is away or a probe that asks for another host."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Put the cause in place of the trace."""
        cause = record.exc_info and record.exc_info[1]
        if isinstance(cause, (*AWAY, DisallowedHost)):
            line, reason = record.getMessage(), str(cause).strip().partition("\n")[0]
            record.msg, record.args = line if reason in line else f"{line}: {reason}", ()
            record.exc_info = record.exc_text = None
        return True
