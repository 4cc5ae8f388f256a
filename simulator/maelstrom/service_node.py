"""A service on the network."""

from simulator.engine.chance import Stream
from simulator.maelstrom.endpoints import Behaviour, Endpoint
from simulator.maelstrom.messages import Message, shown
from simulator.maelstrom.post import Post
from simulator.maelstrom.services import service_for


class ServiceBehaviour(Behaviour):
    """Answers every request at once. It has no fields until it is first used."""

    def __init__(self, node: Endpoint, post: Post) -> None:
        self._node, self._post = node, post
        self._service = service_for(node.id, Stream(node.cluster.seed, f"service/{node.id}"))

    def receive(self, message: Message) -> None:
        """Reply to the request's `src`. A reply, such as a node's error for an unexpected message, gets no reply."""
        body = message.body if isinstance(message.body, dict) else {}
        if body.get("type") == "error" or message.src == self._node.id:
            return
        reply = self._service.handle(message.src, body) | {"in_reply_to": body.get("msg_id")}
        vars(self._node).update({name: shown(value) for name, value in self._service.describe().items()})
        self._post.send(self._node, self._node.id, message.src, reply)
