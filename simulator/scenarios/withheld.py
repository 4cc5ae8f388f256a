"""A change that the user's files cannot show to be safe."""

from simulator.scenarios.mistake import Mistake


class Withheld(Mistake):
    """Its sentence names the change and says what would allow it. The search lists it instead of trying the change."""

    def __init__(self, sentence: str) -> None:
        super().__init__("config", sentence)
