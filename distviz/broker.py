"""Kombu's Redis transport, changed so that running tasks survive a restart of Redis.

Kombu restores unacknowledged messages when the connection breaks. While Redis is down, that raises AttributeError and ends the worker.
"""

from contextlib import suppress
from typing import Any

from kombu.transport import redis


class Channel(redis.Channel):
    """A channel that can still acknowledge its deliveries after its connection has been discarded."""

    def __init__(self, *arguments: object, **options: object) -> None:
        self._known: dict[bool, dict[str, object]] = {}
        super().__init__(*arguments, **options)

    def _connparams(self, asynchronous: bool = False) -> dict[str, object]:
        if self.connection is not None and self.connection.client is not None:
            self._known[asynchronous] = super()._connparams(asynchronous)
        return dict(self._known[asynchronous])


class Transport(redis.Transport):
    """The Redis transport with that channel class."""

    Channel = Channel
    cycle: Any

    def _collect(self, _connection: object) -> None:
        """Close the channels of a broken connection without restoring the messages of running tasks."""
        for channel in [*self.channels, *self._avail_channels]:
            channel.do_restore = False
            with suppress(*self.connection_errors, *self.channel_errors):
                channel.close()
        self.cycle.close()
