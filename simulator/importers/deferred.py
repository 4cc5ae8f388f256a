"""The importers, each loaded on first use. They are a tenth of a server's start, and most of its processes never read a user's file."""

from importlib import import_module
from typing import TYPE_CHECKING

__all__ = ["detection", "logs", "proxies", "uploads"]


class _DeferredModule:
    """Unlike importlib's LazyLoader in Python 3.11, this is thread-safe."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __getattr__(self, attribute: str) -> object:
        return getattr(import_module(self._name), attribute)


if TYPE_CHECKING:
    from simulator.importers import detection, logs, proxies, uploads
else:
    detection = _DeferredModule("simulator.importers.detection")
    logs = _DeferredModule("simulator.importers.logs")
    proxies = _DeferredModule("simulator.importers.proxies")
    uploads = _DeferredModule("simulator.importers.uploads")
