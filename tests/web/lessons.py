"""The messages that a teacher's stage sends, for lesson tests."""

import uuid

SHOWN = {
    "runs": [str(uuid.uuid4())],
    "comparison": None,
    "t_ns": 4.21e9,
    "said_ms": 1000.5,
    "playing": True,
    "speed": 2,
    "stretches": [],
    "tab": "topology",
    "selection": {"node": "n2"},
    "why": None,
}


class Teacher:
    """The browser that leads a lesson. It keeps its lesson state across reconnects."""

    def __init__(self, browser, lesson: str = "", key: str = "", window: str = "one"):
        self.browser, self.lesson, self.key, self.window, self.number = browser, lesson, key, window, 0

    async def show(self, take: bool = False, again: bool = False, **changed) -> dict:
        """Send the stage's state with the given changes and return the server's reply. `again`: nothing changed but the clock."""
        self.number += not again
        await self.browser.say(
            do="lead",
            lesson=self.lesson,
            key=self.key,
            window=self.window,
            take=take,
            number=self.number,
            shown=SHOWN | changed,
            tag="lead",
        )
        while (told := await self.browser.hear())["is"] not in ("led", "error"):
            pass
        if told["is"] == "led":
            self.lesson, self.key = told["lesson"], told["key"]
        return told
