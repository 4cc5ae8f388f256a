"""The client that sends init and the workload's setup request to each new process."""

from collections.abc import Callable

from simulator.engine.chance import Stream
from simulator.maelstrom.endpoints import Behaviour, Endpoint
from simulator.maelstrom.messages import Message
from simulator.maelstrom.outputs import Problem
from simulator.maelstrom.post import Post
from simulator.maelstrom.problems import problem
from simulator.maelstrom.server import Server
from simulator.maelstrom.values import Body, excerpt

SEEDS = 2**32


class SetupClient(Behaviour):
    """`ready` is called whenever a process has answered both requests. Each process sees the message ids 1 and 2.

    The servers ask for their init and keep its timers, because a crash cancels them.
    """

    def __init__(
        self, node: Endpoint, post: Post, request: Body | None, fail: Callable[[Problem], None], ready: Callable[[], None]
    ) -> None:
        self._node, self._post, self._request, self._fail, self._ready = node, post, request, fail, ready
        self._open: dict[str, tuple[Server, Body]] = {}
        self._seeds: dict[str, Stream] = {}

    def initialise(self, server: Server) -> None:
        """Send init to a new process."""
        config, name = self._node.options, server.node.id
        body: Body = {"type": "init", "node_id": name, "node_ids": [*config.nodes], "msg_id": 1}
        if config.deterministic:
            body["seed"] = self._seeds.setdefault(name, Stream(self._node.cluster.seed, f"program/{name}")).below(SEEDS)
        self._send(server, body)

    def receive(self, message: Message) -> None:
        """Check a reply, and send the next request. Other messages are ignored, as in Maelstrom."""
        if message.src not in self._open or not isinstance(reply := message.body, dict):
            return
        server, request = self._open[message.src]
        values = {"node": message.src, "request": request["type"], "reply": excerpt(reply), "wanted": request["msg_id"]}
        is_ok, answered = reply.get("type") == f"{request['type']}_ok", reply.get("in_reply_to")
        if type(answered) is not int or answered != request["msg_id"]:
            if is_ok:
                self._fail(problem("bad_in_reply_to", **values))
        elif not is_ok:
            self._fail(problem("bad_setup_reply", **values))
        elif request["type"] == "init" and self._request:
            self._send(server, self._request | {"msg_id": 2})
        else:
            del self._open[message.src]
            if server.process_state != "down":
                server.ready()
                self._ready()

    def _send(self, server: Server, body: Body) -> None:
        self._open[server.node.id] = server, body
        self._post.send(self._node, self._node.id, server.node.id, body)
