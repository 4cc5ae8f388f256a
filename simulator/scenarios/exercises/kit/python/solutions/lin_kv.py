#!/usr/bin/env python3
"""A linearizable key-value store on Raft: leader election and log replication, without snapshots or membership changes.

Term, vote and log are only in memory, so the store tolerates partitions and pauses, but not restarts.
"""

from distviz_node import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TEMPORARILY_UNAVAILABLE, Body, Message, Node, RpcError

HEARTBEAT_MS, ELECTION_TIMEOUT_MS, MAX_ENTRIES = 150, 600, 64
Command = dict[str, object]

node = Node()


class Raft:
    """One server. The log's entries are pairs of a term and a command; index 0 is a placeholder."""

    def __init__(self) -> None:
        self.role, self.term = "follower", 0
        self.voted_for: str | None = None
        self.leader: str | None = None
        self.votes: set[str] = set()
        self.log: list[tuple[int, Command]] = [(0, {})]
        self.commit_index = 0
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        self.waiting: dict[int, Message] = {}
        self.store: dict[object, object] = {}
        self.election_timer = 0
        self.requests: set[tuple[str, int]] = set()

    async def on_client(self, request: Message) -> None:
        """The leader serves a client, and a follower forwards the request once."""
        if (request.src, request.body.msg_id) in self.requests:
            return  # duplicated by the network; a write must not be applied twice
        self.requests.add((request.src, request.body.msg_id))
        command = {name: value for name, value in vars(request.body).items() if name != "msg_id"}
        if self.role == "leader":
            self.waiting[len(self.log)] = request
            self.append(command)
        elif self.leader and request.src not in node.node_ids:
            reply = await node.rpc(self.leader, command)
            node.reply(request, {name: value for name, value in vars(reply).items() if name != "msg_id"})
        else:
            raise RpcError(TEMPORARILY_UNAVAILABLE, "no known leader")

    def execute(self, command: Command) -> Command:
        """Apply a command to the state machine, and return the reply's body."""
        kind, key = command["type"], command.get("key")
        if kind in ("read", "cas") and key not in self.store:
            return {"type": "error", "code": KEY_DOES_NOT_EXIST}
        if kind == "cas" and self.store[key] != command["from"]:
            return {"type": "error", "code": PRECONDITION_FAILED}
        if kind in ("write", "cas"):
            self.store[key] = command["value" if kind == "write" else "to"]
        return {"value": self.store[key]} if kind == "read" else {}

    def reset_election_timer(self) -> None:
        """Random timeouts make split votes rare."""
        node.cancel(self.election_timer)
        self.election_timer = node.after(ELECTION_TIMEOUT_MS * node.random.uniform(1, 2), self.campaign)

    def campaign(self) -> None:
        """Start an election in a new term."""
        self.role, self.term, self.voted_for, self.leader, self.votes = "candidate", self.term + 1, node.id, None, set()
        self.reset_election_timer()
        for peer in node.peers:
            node.send(peer, {"type": "request_vote", "term": self.term, "last_term": self.log[-1][0], "length": len(self.log)})
        self.count_vote(node.id)
        self.report()

    def count_vote(self, voter: str) -> None:
        """Become the leader with a majority."""
        self.votes.add(voter)
        if len(self.votes) > len(node.node_ids) // 2:
            self.role, self.leader = "leader", node.id
            node.cancel(self.election_timer)
            self.next_index, self.match_index = dict.fromkeys(node.peers, len(self.log)), dict.fromkeys(node.peers, 0)
            self.append({"type": "noop"})  # commits the entries of earlier terms

    def on_peer(self, message: Message) -> None:
        """Any message of a later term makes this server a follower."""
        body = message.body
        if body.term > self.term:
            if self.role == "leader":
                self.reset_election_timer()
            self.role, self.term, self.voted_for, self.leader = "follower", body.term, None, None
            self.waiting.clear()  # their outcome is unknown, so the clients time out
        if body.term == self.term:
            getattr(self, f"on_{body.type}")(message.src, body)
        elif body.type == "append_entries":
            node.send(message.src, {"type": "append_result", "term": self.term, "success": False, "index": 0})
        self.report()

    def on_request_vote(self, candidate: str, body: Body) -> None:
        """Vote once a term, for a candidate whose log is at least as up to date."""
        if self.voted_for in (None, candidate) and (body.last_term, body.length) >= (self.log[-1][0], len(self.log)):
            self.voted_for = candidate
            self.reset_election_timer()
            node.send(candidate, {"type": "vote", "term": self.term})

    def on_vote(self, voter: str, body: Body) -> None:
        """A vote after the election has no effect."""
        if self.role == "candidate":
            self.count_vote(voter)

    def append(self, command: Command) -> None:
        """Add a command to the leader's log, and replicate it."""
        self.log.append((self.term, command))
        self.replicate()
        self.commit_replicated()
        self.report()

    def replicate(self) -> None:
        """Send each follower the entries that it has not been sent. Without any, this is the heartbeat."""
        for peer in node.peers if self.role == "leader" else []:
            start = self.next_index[peer]
            entries = self.log[start : start + MAX_ENTRIES]
            self.next_index[peer] += len(entries)
            node.send(
                peer,
                {
                    "type": "append_entries",
                    "term": self.term,
                    "prev_index": start - 1,
                    "prev_term": self.log[start - 1][0],
                    "entries": entries,
                    "commit_index": self.commit_index,
                },
            )

    def on_append_entries(self, leader: str, body: Body) -> None:
        """Accept entries that continue the log. Otherwise ask for everything after the committed prefix."""
        self.role, self.leader = "follower", leader
        self.reset_election_timer()
        if body.prev_index >= len(self.log) or self.log[body.prev_index][0] != body.prev_term:
            node.send(leader, {"type": "append_result", "term": self.term, "success": False, "index": self.commit_index})
            return
        for index, (term, command) in enumerate(body.entries, body.prev_index + 1):
            if index == len(self.log) or self.log[index][0] != term:
                self.log[index:] = [(term, command)]
        matched = body.prev_index + len(body.entries)
        self.commit(min(body.commit_index, matched))
        node.send(leader, {"type": "append_result", "term": self.term, "success": True, "index": matched})

    def on_append_result(self, follower: str, body: Body) -> None:
        """Record a follower's progress, or go back in its log."""
        if self.role != "leader":
            return
        if body.success:
            self.match_index[follower] = max(self.match_index[follower], body.index)
            self.commit_replicated()
        else:
            self.next_index[follower] = max(self.match_index[follower], body.index) + 1

    def commit_replicated(self) -> None:
        """Commit the last entry that a majority has, if it is of the current term."""
        index = sorted([len(self.log) - 1, *self.match_index.values()], reverse=True)[len(node.node_ids) // 2]
        if self.log[index][0] == self.term:
            self.commit(index)

    def commit(self, index: int) -> None:
        """Apply the log up to an index, and reply to the clients that wait for it."""
        while self.commit_index < index:
            self.commit_index += 1
            reply = self.execute(self.log[self.commit_index][1])
            if self.commit_index in self.waiting:
                node.reply(self.waiting.pop(self.commit_index), reply)

    def report(self) -> None:
        """Update the node's card."""
        node.state(role=self.role, term=self.term, leader=self.leader, last_index=len(self.log) - 1, commit_index=self.commit_index)


raft = Raft()
node.on("init")(lambda request: raft.reset_election_timer())
for kind in ("read", "write", "cas"):
    node.on(kind)(raft.on_client)
for kind in ("request_vote", "vote", "append_entries", "append_result"):
    node.on(kind)(raft.on_peer)
node.every(HEARTBEAT_MS, raft.replicate)
node.run()
