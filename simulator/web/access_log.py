"""Daphne's access log as JSON. Daphne writes these lines straight to a stream, past the logging configuration."""

import logging
from datetime import datetime
from typing import TextIO

from daphne.access import AccessLogGenerator
from pythonjsonlogger.json import JsonFormatter


class JsonAccessLog(AccessLogGenerator):
    """Writes one JSON object for each request and each event of a socket, to the stream that Daphne chose."""

    def __init__(self, stream: TextIO, formatter: logging.Formatter) -> None:
        super().__init__(stream)
        self._handler = logging.StreamHandler(stream)
        self._handler.setFormatter(formatter)

    def write_entry(self, host: str | None, date: datetime, request: str, status: int | None = None, length: int | None = None) -> None:
        """Write one line. The formatter adds the time."""
        method, _, path = request.partition(" ")
        self._handler.handle(
            logging.makeLogRecord(
                {
                    "name": "daphne.access",
                    "levelno": logging.INFO,
                    "levelname": "INFO",
                    "msg": f"{request} {status}" if status else request,
                    "client": host,
                    "method": method,
                    "path": path,
                    "status": status,
                    "bytes": length,
                }
            )
        )


def in_configured_format(access_log: AccessLogGenerator | None) -> AccessLogGenerator | None:
    """Daphne's access log, or a JSON one in its place if the rest of the log is JSON."""
    for handler in logging.getLogger().handlers:
        if access_log and isinstance(handler.formatter, JsonFormatter):
            return JsonAccessLog(access_log.stream, handler.formatter)
    return access_log
