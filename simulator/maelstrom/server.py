"""A node that runs the user's program: passes its input on, and turns its output into messages, notes, fields and timers."""

from collections.abc import Callable, Hashable, Sequence
from typing import cast

from simulator.engine.actor import Node
from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.maelstrom.config import HOST
from simulator.maelstrom.endpoints import SETUP_CLIENT, Behaviour, Endpoint
from simulator.maelstrom.messages import MAX_NAME, Message, envelope, shown
from simulator.maelstrom.outputs import Log, Output, Problem, Programs, Send, State, Timer
from simulator.maelstrom.post import Post
from simulator.maelstrom.problems import problem
from simulator.maelstrom.values import Body, Json

LOG_LINE = N_("{line}")
MAX_STATE_FIELDS = 32
MAX_REQUESTS = 2000
"""Requests that are remembered for each node, to find the cause of a reply."""


class Server(Behaviour):
    """`fail` ends the test. `started` is called whenever a new process needs its init."""

    def __init__(
        self, node: Endpoint, post: Post, programs: Programs, fail: Callable[[Problem], None], started: Callable[["Server"], None]
    ) -> None:
        self.node, self._post, self._programs, self._fail, self._started = node, post, programs, fail, started
        self.listener: Callable[[str, Json, Sequence[Output]], None] | None = None
        """Gets the node's name, each input and its output in a deterministic run."""
        self.process_state = "down"
        self.stopped = self.is_ready = False
        self._hears_peers = self._was_paused = False
        self._awaited = "init"
        self._held: list[Message] = []
        self._requests: dict[tuple[str, int], int] = {}
        self._last_event = -1
        self._fields: dict[str, None] = {}

    def start(self) -> None:
        """Start a process, which has nothing of its predecessor's state."""
        if self.stopped:
            return
        self.process_state, self.is_ready, self._hears_peers, self._held, self._requests = "up", False, False, [], {}
        self._last_event = self.node.cluster.event
        vars(self.node).update(self._fields)
        self._programs.start(self.node.index)
        self._started(self)

    def follow_engine(self) -> None:
        """Kill, pause or resume the process if a fault has done that to the node. A restart comes as an event."""
        state = self.node.engine_state
        if state != self.process_state and self.process_state != "down" and not self.stopped:
            self.process_state, self._was_paused = state, True
            self._programs.set_state(self.node.index, state)

    def receive(self, message: Message) -> None:
        """Deliver `message`. Until the node is ready, only its setup is delivered, and then the messages that it may be waiting for.

        Many libraries handle each message in its own thread, so one that closely follows init can be handled before the node knows its id.
        """
        if self.is_ready:
            self._deliver(message)
        elif message.src == SETUP_CLIENT and isinstance(message.body, dict):
            self._awaited, self._was_paused = str(message.body.get("type")), False
            timeout_ns = ns_from_s(self.node.options.init_timeout_s)
            Node.set_timer(self.node, "reply", timeout_ns)
            self._deliver(message)
            if self.node.options.deterministic:
                self._hear_peers()
            elif not self._hears_peers:
                Node.set_timer(self.node, "silence", timeout_ns // 2)
        elif self._hears_peers and message.src[0] != "c":
            self._deliver(message)
        else:
            self._held.append(message)

    def ready(self) -> None:
        """The program has answered init and the workload's setup request."""
        self.is_ready = True
        Node.cancel_timer(self.node, "reply")
        Node.cancel_timer(self.node, "silence")
        self._release()
        self._post.cluster._after(self.node)

    def timeout(self, timer: str, about: Hashable) -> None:
        """One of the program's timers fires, or the program has not answered its setup in time."""
        seconds = self.node.options.init_timeout_s
        if timer == "program":
            self._deliver(envelope(HOST, self.node.id, {"type": "timer", "timer": cast(Json, about)}))
        elif timer == "silence":
            self._hear_peers()
        elif self._was_paused:
            self._was_paused = False
            Node.set_timer(self.node, "reply", ns_from_s(seconds))
        else:
            kind = "no_init_ok" if self._awaited == "init" else "no_setup_reply"
            self._fail(problem(kind, node=self.node.id, request=self._awaited, seconds=f"{seconds:g}"))

    def emit_later(self, outputs: Sequence[Output]) -> None:
        """Handle real-time output. A reply is attributed to its request, and everything else to the node's latest input."""
        if self.process_state == "down":
            return
        cluster = self._post.cluster
        cluster.node = self.node
        for output in outputs:
            cluster.event = self._last_event
            if type(output) is Send and type(output.body) is dict and type(answered := output.body.get("in_reply_to")) is int:
                cluster.event = self._requests.pop((output.dest, answered), self._last_event)
            self._emit(output)
        cluster.event = self._last_event
        if not self.is_ready and any(type(output) is Send and output.dest != SETUP_CLIENT for output in outputs):
            self._hear_peers()
        cluster._after(self.node)

    def _hear_peers(self) -> None:
        """The program has sent a request during its setup, or has been silent for long, so it may need another node to finish."""
        self._hears_peers = True
        self._release()

    def _release(self) -> None:
        held, self._held = self._held, []
        for message in held:
            self.receive(message)

    def _deliver(self, message: Message) -> None:
        if self.stopped:
            return
        cluster, body = self._post.cluster, message.body
        event = self._last_event = cluster.event
        if type(body) is dict and type(number := body.get("msg_id")) is int:
            if len(self._requests) >= MAX_REQUESTS:
                self._requests = dict(list(self._requests.items())[MAX_REQUESTS // 2 :])
            self._requests[message.src, number] = event
        outputs = self._programs.deliver(self.node.index, message, event, cluster.now_ns, Node.clock(self.node))
        if self.listener:
            self.listener(self.node.id, body, outputs)
        for output in outputs:
            self._emit(output)

    def _emit(self, output: Output) -> None:
        if self.stopped:
            return
        if isinstance(output, Send):
            self._post.send(self.node, *output)
        elif isinstance(output, Log):
            self._post.cluster.note(self.node, LOG_LINE, {"line": output.text})
        elif isinstance(output, State):
            self._report(output.fields)
        elif not isinstance(output, Timer):
            self._fail(output)
        elif output.after_ns is None:
            Node.cancel_timer(self.node, "program", output.timer)
        else:
            Node.set_timer(self.node, "program", output.after_ns, output.timer)

    def _report(self, fields: Body) -> None:
        for key, value in fields.items():
            name = key.lstrip("_")[:MAX_NAME]  # the engine hides fields that begin with an underscore
            name += "_" * (name in ("begin", "durable"))
            if name and (name in self._fields or len(self._fields) < MAX_STATE_FIELDS):
                self._fields[name] = None
                vars(self.node)[name] = shown(value)
