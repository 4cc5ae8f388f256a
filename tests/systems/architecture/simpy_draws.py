"""Lets the retries of a call in `simpy_model.py` repeat what its first attempt drew."""

from collections import Counter


class Draws:
    """What one attempt draws for its request. `known` is shared by all attempts of the call, so a retry gets the same values."""

    def __init__(self, known=None):
        self.known, self.used = {} if known is None else known, Counter()

    def take(self, place, draw):
        self.used[place] += 1
        entry = place, self.used[place]
        if entry not in self.known:
            self.known[entry] = draw()
        return self.known[entry]


class Call:
    """The caller's request, with the draws that are `known` to the callee."""

    def __init__(self, request, known):
        self.request, self.known = request, known

    def __getattr__(self, name):
        return getattr(self.request, name)
