"""A fake stage whose server supports lessons: it accepts the teacher's updates and sends followers the state that a test supplies."""

import json
import time

from tests.front.fake_stage import FakeStage
from tests.front.site import told
from tests.front.synthetic import S

CODE = "K7P2QX"


class FakeLesson(FakeStage):
    """A single 20 s run. `refusal` is the confirmation prompt returned before the run can be shared."""

    def __init__(self, refusal: str = "", **run):
        super().__init__([("", {"seconds": 20})], **run)
        self.refusal, self.patched, self.followers = refusal, [], 0

    def shown(self, **changed) -> dict:
        """The teacher's stage state, paused at 5 s, with `changed` as overrides."""
        return {
            "runs": [self.first[0]["id"]],
            "comparison": None,
            "t_ns": 5 * S,
            "said_ms": time.time() * 1000,
            "playing": False,
            "speed": 1,
            "stretches": [],
            "tab": "topology",
            "selection": None,
            "why": None,
        } | changed

    def tell(self, state: str = "led", **changed) -> None:
        """Send a lesson update."""
        message = {"is": "lesson", "lesson": CODE, "state": state, "age_ms": 0, "shown": self.shown(**changed)}
        self.sockets[-1].send(json.dumps(message))

    def _rest(self, asked):
        if asked.method != "PATCH":
            return super()._rest(asked)
        self.patched.append(asked.json()["visibility"])
        if self.refusal and "confirm=true" not in asked.path:
            return told({"error": self.refusal, "field": "confirm"}, 409)
        changed = self.runs[asked.path.split("/")[3]]
        changed |= asked.json()
        return told(changed)

    def _answer(self, socket, message):
        if message["do"] == "lead":
            socket.send(json.dumps({"is": "led", "lesson": CODE, "key": "key", "followers": self.followers}))
        elif message["do"] == "follow":
            self.tell()
        elif message["do"] == "ping":
            socket.send(json.dumps({"is": "pong"}))
        else:
            super()._answer(socket, message)
