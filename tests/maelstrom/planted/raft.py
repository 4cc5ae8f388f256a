"""lin-kv: Raft. A read waits until the log that preceded it is applied and a majority has confirmed the leader."""

from common import chosen_bug, execute, forward
from distviz_node import Message, Node

BUG = chosen_bug("figure-8", "stale-append-truncates", "unconfirmed-leader-read")
HEARTBEAT_MS, ELECTION_MS = 100, 500
node = Node()


class Raft:
    """A log entry is a term and an operation. Indexes count from 1, and each round of heartbeats has a number."""

    def __init__(self) -> None:
        self.role, self.term, self.voted_for, self.leader = "follower", 0, None, None
        self.log, self.commit, self.applied, self.data = [], 0, 0, {}
        self.votes, self.sent_from, self.matched, self.confirmed = set(), {}, {}, {}
        self.writes, self.reads = {}, []
        self.round = self.timer = 0
        for kind in ("read", "write", "cas"):
            node.on(kind)(self._request)
        node.on("init")(lambda _: self._reset_timer())
        node.on("vote")(self._vote)
        node.on("voted")(self._voted)
        node.on("append")(self._append)
        node.on("appended")(self._appended)
        node.every(HEARTBEAT_MS, self._replicate)

    async def _request(self, request: Message) -> None:
        if self.role != "leader":
            await forward(node, request, self.leader)
            return
        if request.body.type == "read":
            self.reads.append((len(self.log), self.round + 1, request))
            self._serve_reads()
        else:
            self.log.append([self.term, vars(request.body)])
            self.writes[len(self.log), self.term] = request
        self._replicate()

    def _term_at(self, index: int) -> int:
        return self.log[index - 1][0] if index else 0

    def _position(self) -> list[int]:
        return [self._term_at(len(self.log)), len(self.log)]

    def _become(self, role: str) -> None:
        self.role, self.leader, self.reads = role, None, []
        node.state(role=role, term=self.term)

    def _is_current(self, message: Message) -> bool:
        """Adopts a higher term first."""
        if message.body.term > self.term:
            self.term, self.voted_for = message.body.term, None
            self._become("follower")
        return message.body.term == self.term

    def _reset_timer(self) -> None:
        node.cancel(self.timer)
        self.timer = node.after(node.random.uniform(ELECTION_MS, 2 * ELECTION_MS), self._campaign)

    def _campaign(self) -> None:
        self._reset_timer()
        if self.role == "leader":
            return
        self.term, self.voted_for, self.votes = self.term + 1, node.id, {node.id}
        self._become("candidate")
        for peer in node.peers:
            node.send(peer, {"type": "vote", "term": self.term, "position": self._position()})

    def _vote(self, message: Message) -> None:
        granted = self._is_current(message) and self.voted_for in (None, message.src) and message.body.position >= self._position()
        if granted:
            self.voted_for = message.src
            self._reset_timer()
        node.send(message.src, {"type": "voted", "term": self.term, "granted": granted})

    def _voted(self, message: Message) -> None:
        if not self._is_current(message) or self.role != "candidate" or not message.body.granted:
            return
        self.votes.add(message.src)
        if len(self.votes) > len(node.node_ids) // 2:
            self._become("leader")
            self.sent_from = dict.fromkeys(node.peers, len(self.log))
            self.matched, self.confirmed = dict.fromkeys(node.peers, 0), dict.fromkeys(node.peers, 0)
            self._replicate()

    def _replicate(self) -> None:
        if self.role != "leader":
            return
        self.round += 1
        for peer, previous in self.sent_from.items():
            suffix = {"previous": previous, "previous_term": self._term_at(previous), "entries": self.log[previous:]}
            node.send(peer, {"type": "append", "term": self.term, "round": self.round, "commit": self.commit, **suffix})

    def _append(self, message: Message) -> None:
        body, is_current = message.body, self._is_current(message)
        if is_current:
            self._become("follower")
            self.leader = message.src
            self._reset_timer()
        success = is_current and body.previous <= len(self.log) and self._term_at(body.previous) == body.previous_term
        end = body.previous + len(body.entries)
        if success:
            if BUG == "stale-append-truncates" or self.log[body.previous : end] != body.entries:
                self.log[body.previous :] = body.entries
            self._commit(min(body.commit, end))
        index = end if success else max(0, min(self.commit, len(self.log), body.previous - 1))
        node.send(message.src, {"type": "appended", "term": self.term, "round": body.round, "success": success, "index": index})

    def _appended(self, message: Message) -> None:
        if not self._is_current(message) or self.role != "leader":
            return
        body, peer = message.body, message.src
        self.confirmed[peer] = max(self.confirmed[peer], body.round)
        if body.success:
            self.sent_from[peer] = self.matched[peer] = max(self.matched[peer], body.index)
        else:
            self.sent_from[peer] = min(self.sent_from[peer], body.index)
        replicated = _reached_by_majority(self.matched)
        if BUG == "figure-8" or self._term_at(replicated) == self.term:
            self._commit(replicated)
        self._serve_reads()

    def _commit(self, index: int) -> None:
        self.commit = max(self.commit, index)
        for term, operation in self.log[self.applied : self.commit]:
            self.applied += 1
            self.data[operation["key"]], reply = execute(self.data.get(operation["key"]), operation)
            if request := self.writes.pop((self.applied, term), None):
                node.reply(request, reply)

    def _serve_reads(self) -> None:
        while self.reads:
            index, needed_round, request = self.reads[0]
            is_confirmed = BUG == "unconfirmed-leader-read" or _reached_by_majority(self.confirmed) >= needed_round
            if index > self.applied or not is_confirmed:
                return
            del self.reads[0]
            node.reply(request, execute(self.data.get(request.body.key), vars(request.body))[1])


def _reached_by_majority(by_peer: dict[str, int]) -> int:
    return sorted(by_peer.values())[-(len(node.node_ids) // 2)]


Raft()
node.run()
