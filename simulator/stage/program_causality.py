"""Why? for a recorded program, of which only the messages, the log lines and the reported state are known."""

from collections.abc import Mapping, Sequence
from functools import cached_property

from simulator.engine.causality import MOST, Causality, Reason
from simulator.engine.chronicle import Chronicle, Event, Message
from simulator.engine.news import told_news
from simulator.engine.rows import DELIVERED, IN_FLIGHT, WAITING
from simulator.engine.system import System
from simulator.engine.tracing.narration import narrate
from simulator.engine.words import N_
from simulator.maelstrom.config import SERVER
from simulator.maelstrom.values import Json, excerpt
from simulator.reports.program import Check, checks_of

Sentence = tuple[str, dict[str, object]]

MAX_OPERATIONS = 4
"""Of a counterexample, so that each keeps a few events."""
MAX_LISTED = 2
"""Changed fields, and undelivered messages, of one event."""
MAX_BODY = 100

RECEIVED = N_("{dst} received {message} from {src}.")
TIMER = N_("The timer {timer} of {node} fired.")
TIMED_OUT = N_("{node} timed out waiting for a reply.")
NO_SETUP_REPLY = N_("{node} did not reply to its setup request in time.")
SCHEDULED = N_("The test took the next step of its schedule.")
CHANGED = N_("Its field {field} became {value}.")
UNDELIVERED = N_("It sent {message} to {dst}, which was never delivered.")
LOGGED = N_("It logged: {line}")


def causality_of(story: Chronicle, facts: System, summary: Mapping[str, object] | None) -> Causality:
    """The causality of a run of any system."""
    display = facts.display
    return ProgramCausality(story, checks_of(summary)) if facts.replays_program else Causality(story, display.times, display.story)


class ProgramCausality(Causality):
    """Shows each message with its body, and explains a violation by the operations of its counterexample."""

    def __init__(self, story: Chronicle, checks: Sequence[Check]) -> None:
        super().__init__(story)
        self._checks = checks

    def why(self, event: int, watch: tuple[str, ...] = (), most: int = MOST) -> list[Reason]:
        """See Causality. The steps of the test's own schedule, such as the arrival of an operation, explain nothing."""
        return [reason for reason in super().why(event, watch, most) if reason.what != "write" or reason.event == event]

    def why_broken(self, breach: dict[str, object], watch: tuple[str, ...]) -> list[Reason]:
        """The decisive operation in full. Of the others in the counterexample, only their replies and the messages that were lost."""
        own = super().why_broken(breach, watch)
        if not own:
            return own
        ends = [event for event in self._counterexample(breach) if self._place[event] < self._place[own[-1].event]]
        context = [reason for event in ends for reason in self._outline(event, str(breach["node"]))]
        reasons = {reason.event: reason for reason in (*context, *self.why(own[-1].event, (), MOST - len(context)))}
        reasons[own[-1].event] = own[-1]
        return sorted(reasons.values(), key=lambda reason: self._place[reason.event])

    def _outline(self, end: int, node: str) -> list[Reason]:
        """The end of an operation, after the last event in its past whose message did not reach `node`, or else any other node."""
        *past, reply = self.why(end, (), MOST // 2)
        lossy = [reason for reason in past if reason.event in self._undelivered]
        direct = [reason for reason in lossy if any(lost.dst == node for lost in self._undelivered[reason.event])]
        return [*(direct or lossy)[-1:], reply]

    def _counterexample(self, breach: Mapping[str, object]) -> list[int]:
        """The events that completed its last operations."""
        conflict = next((check["conflict"] for check in self._checks if check["template"] == breach["template"]), None)
        wanted = sorted(conflict or ())[-MAX_OPERATIONS:]
        rows = [row for row in self.story.operations if row["id"] in wanted] if wanted else []
        ends = (
            next((event for event in self._lines.get(row["client"], ()) if self.story.at_ns(event) == row["completed_ns"]), None)
            for row in rows
        )
        return [event for event in ends if event is not None]

    @cached_property
    def _undelivered(self) -> dict[int, list[Message]]:
        """By the event that sent them."""
        found: dict[int, list[Message]] = {}
        for message in self.story.messages(without=(DELIVERED, IN_FLIGHT, WAITING)):
            found.setdefault(message.cause, []).append(message)
        return found

    def _reason(self, number: int, watch: tuple[str, ...]) -> Reason:
        assert self._why is not None
        event = self.story.event(number)
        said = [self._opening(event)]
        said += [
            (CHANGED, {"field": name, "value": told_news(before, after, name)})
            for name, before, after in self._why.news.of(number)[:MAX_LISTED]
            if self.story.nodes.get(event.node) == SERVER
        ]
        said += [(UNDELIVERED, {"message": _message(lost), "dst": lost.dst}) for lost in self._undelivered.get(number, ())[:MAX_LISTED]]
        said += [(LOGGED, note["values"]) for note in self.story.notes.get(number, ())[:MAX_LISTED]]
        return Reason(number, event.at_ns, event.node, event.src, event.what, said)

    def _opening(self, event: Event) -> Sentence:
        if event.what == "deliver":
            return RECEIVED, {"dst": event.node, "message": _message(event), "src": event.src}
        if event.what == "write":
            return SCHEDULED, {}
        if event.what == "timer" and event.kind == "reply":
            return (NO_SETUP_REPLY if self.story.nodes[event.node] == SERVER else TIMED_OUT), {"node": event.node}
        if event.what == "timer":
            return TIMER, {"timer": excerpt(event.body.get("about"), MAX_BODY), "node": event.node}
        target = self.story.action(event.id).get("target", "")
        template, values = narrate(event, target, [], {}, ()) or self._dry(event, [])
        return template, {**values}


def _message(message: Event | Message) -> str:
    """Such as `broadcast {"message": 28}`."""
    body: Json = {name: value for name, value in message.body.items() if name not in ("msg_id", "in_reply_to")}
    return f"{message.kind} {excerpt(body, MAX_BODY)}" if body else message.kind
