"""The exercises of the starter kit: for each, a workload, a solution in `kit/python/`, and a planted bug as one replacement in it.

Their targets and texts are in `pages/`.
"""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Step:
    """With `flags`, the solution is valid and the bug is caught. `old` occurs once in the solution."""

    name: str
    workload: str
    flags: str
    old: str
    new: str
    source: str = ""
    """The solution's path in `kit/python/`, if it is not `solutions/<name>.py`."""


STEPS = (
    Step(
        "echo",
        "echo",
        "--node-count 1 --concurrency 2 --time-limit 5",
        old='''node = Node()


@node.on("echo")
def echo(request: Message) -> None:
    """Reply with the same payload."""
    node.reply(request, {"echo": request.body.echo})
''',
        new='''node = Node()
replies: dict[object, dict[str, object]] = {}


@node.on("echo")
def echo(request: Message) -> None:
    """Reply with the same payload. A duplicate of a request gets the first reply again."""
    node.reply(request, replies.setdefault(request.body.msg_id, {"echo": request.body.echo}))
''',
    ),
    Step(
        "unique_ids",
        "unique-ids",
        "--node-count 12 --rate 100 --time-limit 3 --availability total --nemesis partition",
        old="{node.id}-{number}",
        new="{node.id}{number}",
    ),
    Step(
        "broadcast",
        "broadcast",
        "--node-count 5 --rate 10 --time-limit 20 --nemesis partition --nemesis-interval 4",
        source="broadcast.py",
        old="while True:",
        new="while timeout_ms < MAX_TIMEOUT_MS:",
    ),
    Step(
        "broadcast_batched",
        "broadcast",
        "--node-count 5 --rate 20 --time-limit 20 --nemesis partition --nemesis-interval 4",
        old="next_batch(neighbour).extend(batch)",
        new="next_batch(neighbour)[:] = batch",
    ),
    Step(
        "g_set",
        "g-set",
        "--node-count 3 --rate 30 --time-limit 15 --nemesis partition --nemesis-interval 4",
        old='"elements": sorted(elements)}',
        new='"elements": sorted(elements)[-32:]}',
    ),
    Step(
        "g_counter",
        "g-counter",
        "--node-count 5 --rate 50 --time-limit 3",
        old="""    # seq-kv may serve any state since this node's last operation. Writing a new value moves it to the newest state.
    await node.rpc(STORE, {"type": "write", "key": f"barrier-{node.id}", "value": node.random.getrandbits(48)})
""",
        new="",
    ),
    Step(
        "pn_counter",
        "pn-counter",
        "--node-count 3 --rate 20 --time-limit 5 --latency 100",
        old="= max(totals[sign][name], total)",
        new="= total",
    ),
    Step(
        "lin_kv",
        "lin-kv",
        "--node-count 3 --rate 30 --time-limit 30 --nemesis partition --nemesis-interval 3",
        old="""        if self.role == "leader":
            self.waiting[""",
        new="""        if self.role == "leader" and command["type"] == "read":
            node.reply(request, self.execute(command))
        elif self.role == "leader":
            self.waiting[""",
    ),
    Step(
        "kafka",
        "kafka",
        "--node-count 2 --concurrency 2n --rate 100 --time-limit 3 --latency 5 --latency-dist exponential --key-count 1",
        old="    log = await update(key, EMPTY_LOG, lambda old: [*old, request.body.msg])\n",
        new="    await update(key, EMPTY_LOG, lambda old: [*old, request.body.msg])\n    log = await load(key, EMPTY_LOG)\n",
    ),
    Step(
        "txn_list_append",
        "txn-list-append",
        "--node-count 2 --concurrency 2n --rate 50 --time-limit 2",
        old="if await commit(root, written):",
        new="if not written or await commit(root, written):",
    ),
    Step(
        "txn_rw_register",
        "txn-rw-register",
        "--node-count 2 --concurrency 2n --rate 50 --time-limit 4 --consistency-models read-committed --availability total "
        "--nemesis partition --nemesis-interval 2",
        old="if timestamp >= timestamps",
        new="if timestamp > timestamps",
    ),
)
