"""The store's options as the nodes of the `transactions` design see them, for type checking."""

from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from simulator.systems.replicated_store.designs.transactions import Transactional


class Options(Protocol):
    """The fields of the store's Config that transactions use, with `replication` narrowed to this design."""

    replication: "Transactional"
    keys: int
    read_share: float
    write_until_s: float | None
