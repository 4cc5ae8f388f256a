"""lin-kv: a quorum register for each key, with the prepare and accept phases of CASPaxos."""

from common import Fields, chosen_bug, execute
from distviz_node import TEMPORARILY_UNAVAILABLE, TIMEOUT, Body, Future, Message, Node, RpcError

BUG = chosen_bug("read-without-write-back", "accept-keeps-old-ballot")
ATTEMPTS, BACKOFF_MS, NO_BALLOT = 3, 50, [0, ""]
node = Node()
promised, accepted, rounds = {}, {}, {}


def _acceptor(body: Body) -> Fields:
    highest = promised.get(body.key, NO_BALLOT)
    if body.ballot < highest:
        return {"granted": False, "round": highest[0]}
    if body.type == "prepare" or BUG != "accept-keeps-old-ballot":
        promised[body.key] = body.ballot
    if body.type == "accept":
        accepted[body.key] = body.ballot, body.value
    return {"granted": True, "round": body.ballot[0], "accepted": accepted.get(body.key, (NO_BALLOT, None))}


async def _quorum(body: Fields) -> list[Body]:
    """The first majority of grants, or an empty list."""
    decided, grants, refusals = Future(), [], []

    async def call(name: str) -> None:
        try:
            reply = Body(**_acceptor(Body(**body))) if name == node.id else await node.rpc(name, body)
        except RpcError:
            reply = Body(granted=False, round=0)
        rounds[body["key"]] = max(rounds[body["key"]], reply.round)
        side = grants if reply.granted else refusals
        side.append(reply)
        if len(side) == len(node.node_ids) // 2 + 1:
            decided._resolve(Body(grants=list(grants) if reply.granted else []))

    for name in node.node_ids:
        node.spawn(call(name))
    return (await decided).grants


async def _propose(request: Message) -> None:
    key = request.body.key
    for _ in range(ATTEMPTS):
        rounds[key] = max(rounds.get(key, 0), promised.get(key, NO_BALLOT)[0]) + 1
        proposal = {"key": key, "ballot": [rounds[key], node.id]}
        if grants := await _quorum({"type": "prepare", **proposal}):
            break
        await node.sleep(node.random.uniform(0, BACKOFF_MS))
    else:
        raise RpcError(TEMPORARILY_UNAVAILABLE, "no quorum")
    value, reply = execute(max(grants, key=lambda grant: grant.accepted[0]).accepted[1], vars(request.body))
    skips_accept = BUG == "read-without-write-back" and request.body.type == "read"
    if not skips_accept and not await _quorum({"type": "accept", "value": value, **proposal}):
        raise RpcError(TIMEOUT, "a later proposer may still adopt the value")
    node.reply(request, reply)


for kind in ("prepare", "accept"):
    node.on(kind)(lambda request: node.reply(request, _acceptor(request.body)))
for kind in ("read", "write", "cas"):
    node.on(kind)(_propose)
node.run()
