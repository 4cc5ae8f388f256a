"""The locks of participants, which are those of parts/locks.py."""

from simulator.parts.locks import Lock, Waiting, free, granted, next_grantable, released, is_compatible

__all__ = ["Lock", "Waiting", "free", "granted", "next_grantable", "released", "is_compatible"]

next_in_turn, suits = next_grantable, is_compatible  # the names in earlier releases
