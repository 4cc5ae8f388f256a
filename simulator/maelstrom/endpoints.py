"""The engine's nodes of a test. Each only passes events on, so that a program's state can have any field names."""

from collections.abc import Hashable
from typing import TYPE_CHECKING

from simulator.engine.actor import Node
from simulator.maelstrom.config import CLIENT, SERVER, SERVICE, SERVICES, Config
from simulator.maelstrom.messages import Message

SETUP_CLIENT = "c0"
"""Sends init and the topology. The clients of the workload follow it."""
TIMERS = ("program", "reply", "silence")


class Behaviour:
    """What an endpoint does. By default it ignores an event."""

    def start(self) -> None:
        """The node starts, or restarts."""

    def receive(self, message: Message) -> None:
        """A message arrives."""

    def timeout(self, timer: str, about: Hashable) -> None:
        """One of TIMERS fires."""


class _Role:
    """A class attribute that a field of the same name cannot hide."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, _node: object, _owner: object = None) -> str:
        return self._name

    def __set__(self, _node: object, _value: object) -> None:
        raise AttributeError("role")


class Endpoint(Node[Config]):
    """A node with a `behaviour`, which the simulation assigns before the first event."""

    __slots__ = ("behaviour",)
    behaviour: Behaviour

    def on_start(self) -> None:
        """See Behaviour."""
        self.behaviour.start()

    on_restart = on_start

    def on_message(self, message: Message, _sender: str) -> None:
        """See Behaviour."""
        self.behaviour.receive(message)

    def on_program_timeout(self, about: Hashable) -> None:
        """See Behaviour."""
        self.behaviour.timeout("program", about)

    def on_reply_timeout(self) -> None:
        """See Behaviour."""
        self.behaviour.timeout("reply", None)

    def on_silence_timeout(self) -> None:
        """See Behaviour."""
        self.behaviour.timeout("silence", None)


class ServerNode(Endpoint):
    """Runs the program."""

    role = SERVER if TYPE_CHECKING else _Role(SERVER)


class ClientNode(Endpoint):
    """Invokes operations."""

    role = CLIENT


class ServiceNode(Endpoint):
    """One of Maelstrom's services."""

    role = SERVICE


def cast(config: Config) -> dict[str, type[Endpoint]]:
    """The nodes in order. A program's index is therefore its place in `config.nodes`."""
    nodes: dict[str, type[Endpoint]] = dict.fromkeys(config.nodes, ServerNode)
    return nodes | dict.fromkeys(client_ids(config), ClientNode) | dict.fromkeys(SERVICES, ServiceNode)


def client_ids(config: Config) -> list[str]:
    """SETUP_CLIENT and the clients of the workload."""
    return [f"c{number}" for number in range(config.clients + 1)]
