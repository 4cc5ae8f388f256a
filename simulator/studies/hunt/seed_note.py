"""Records on an exception which seed of a hunt raised it."""

from simulator.engine.runtime.failure import place_of


def note_seed(error: Exception, seed: int, shrinking: bool = False) -> None:
    """Record `seed` for `seed_of`, and add a note unless the handler's own note already says enough."""
    vars(error)["hunt_seed"] = seed
    if shrinking:
        error.add_note(f"Raised while shrinking the fault schedule of seed {seed}.")
    elif not place_of(error):
        error.add_note(f"Raised with seed {seed}.")


def seed_of(error: BaseException) -> int | None:
    """The seed that raised `error`, or None if it did not come from a hunt's seed."""
    seed = vars(error).get("hunt_seed")
    return seed if isinstance(seed, int) else None
