"""Threats as operations: what stands before a call that somebody attacks, and at the beginning of an endpoint that defends itself.

Without a threat there is no such operation. All of them stand before the call: nothing need be known of what follows it.
"""

from collections.abc import Iterable
from typing import Any

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import NEVER, S
from simulator.engine.words import N_
from simulator.parts.load import laws
from simulator.parts.load.options import DeterministicService
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.threats import active

REFUSES, REFRESHES, REPLAYS = "(refuses)", "(refreshes)", "(replays)"
"""Endpoints: a part refuses what is not genuine, or gives somebody a new token; somebody sends again what was recorded."""
BELIEVES_ALL = "believes_all"


def constant_time(ms: float) -> DeterministicService:
    """Not validated: the options of threats allow shorter times than those of services, down to 0."""
    return DeterministicService.model_construct(mean_ms=ms)


def endpoints(program: Any, part: Any, offered: Iterable[str]) -> list[str]:
    """Those that a part has because of threats; offered: by the part whose messages are replayed from here."""
    if not active(program.threats):
        return []
    replayed = [f"{REPLAYS} {name}" for name in offered] if program.threats.replayed.source == part.name else []
    return replayed if part.kind == "clients" else [REFUSES, REFRESHES, *replayed]


def write(program: Any, part: Any, name: str) -> bool:
    """Operations of such an endpoint; False where it is none."""
    threats = program.threats
    if name == REFUSES:
        guard(program, part)
        program.op(at.FAIL)
    elif name == REFRESHES:
        program.work(constant_time(threats.stolen.refresh_ms))
        program.op(at.DONE)
    elif name.startswith(REPLAYS):
        program.endpoints[part.name, name]["threaded"] = 0
        program.work(constant_time(threats.replayed.after_s * 1000), at.PAUSE)
        sent = program.call(part.name, threats.replayed.target, name.removeprefix(f"{REPLAYS} "), persistent=at.ONCE)
        program.ops[sent]["otherwise"] = sent + 1
        program.op(at.DONE)
    return name in (REFUSES, REFRESHES) or name.startswith(REPLAYS)


def guard(program: Any, part: Any) -> None:
    """What a part does for each call before anything else: it compares a code, or looks into a list."""
    threats = program.threats
    work_ms = threats.changed.check_ms if threats.changed.coded and threats.changed.target == part.name else 0.0
    if threats.stolen.thieves and threats.stolen.revoked_s is not None and part.name in _doors(program):
        work_ms += threats.stolen.look_ms
    if work_ms:
        program.work(constant_time(work_ms))


def _doors(program: Any) -> set[str]:
    """The parts that clients ask."""
    first = next(part.name for part in program.config.parts if part.kind != "clients")
    return {ask.part if ask else first for part in program.config.parts if part.kind == "clients" for ask in part.asks or [None]}


def before_call(program: Any, source: str, target: str, wanted: str, share: float) -> int:
    """Operations before a call that is made in this share of the cases; the one that leads past the call, -1: none does."""
    threats = program.threats
    if not active(threats) or wanted.startswith("(") or program.where.partition("/")[2].startswith(REPLAYS):
        return -1
    link, again = (source, target), (source, f"{REPLAYS} {wanted}")
    if link == (threats.replayed.source, threats.replayed.target) and again in program.endpoints:
        tossed = _toss(program, share * threats.replayed.share, f"replayed/{target}.{wanted}")
        program.op(at.SPAWN, endpoint=program.number(*again))
        program.ops[tossed]["otherwise"] = len(program.ops)
    if link == (threats.changed.source, threats.changed.target):
        _change(program, threats.changed, share)
    _show_token(program, source, target)
    return _forge(program, threats.forged, share) if link == (threats.forged.source, threats.forged.target) else -1


def _toss(program: Any, share: float, name: str) -> int:
    """What follows happens in this share of the cases: in the same ones whether there is a defence or not."""
    return int(program.op(at.TOSS, share=1.0 - share, key=key(program.seed, name)))


def _change(program: Any, changed: Any, share: float) -> None:
    """A message that does not fit its code is refused, and sent again."""
    believed = not changed.coded or program.config.faulty == BELIEVES_ALL
    tossed = _toss(program, share * changed.share, f"changed/{changed.target}")
    program.op(at.NOTE, branch=at.CHANGED, times=int(believed))
    if not believed:
        refused = program.call(changed.source, changed.target, REFUSES, persistent=at.ONCE)
        program.ops[refused]["otherwise"] = refused + 1
    program.ops[tossed]["otherwise"] = len(program.ops)


def _show_token(program: Any, source: str, target: str) -> None:
    """Thieves show a stolen token, and are refused where it is no longer good; others get a new one now and then."""
    asker, thieves = program.parts[source], program.threats.stolen.thieves
    if not thieves or asker.kind != "clients" or (asker.hostile and source != thieves):
        return
    steals = source == thieves
    shown = program.op(at.TOKEN if steals else at.REFRESH, times=int(program.config.faulty != BELIEVES_ALL))
    first = program.call(source, target, REFUSES if steals else REFRESHES, persistent=at.ONCE)
    program.ops[first]["otherwise"] = -1 if steals else first + 1
    program.ops[shown]["otherwise"] = len(program.ops)


def _forge(program: Any, forged: Any, share: float) -> int:
    """Who believes a false answer does not make the call any more."""
    if forged.authenticated and forged.check_ms:
        program.work(constant_time(forged.check_ms), at.PAUSE, persistent=at.STUBBORN)  # or a saga is left half done
    believed = not forged.authenticated or program.config.faulty == BELIEVES_ALL
    tossed = _toss(program, share * forged.share, f"forged/{forged.target}")
    program.op(at.NOTE, branch=at.FORGED, times=int(believed))
    past = program.op(at.JUMP) if believed else -1
    program.ops[tossed]["otherwise"] = len(program.ops)
    return int(past)


def ask_many(program: Any, source: str, store: str, share: float = 1.0, **fields: Any) -> int:
    """A read of several instances at the same time; the last operation, which counts the answers."""
    lying = program.threats.lying
    tossed = program.op(at.TOSS, share=1.0 - share) if share < 1.0 else -1
    first = len(program.branches)
    split = program.op(at.SPLIT, branch=first, times=lying.asked)
    over = program.op(at.JUMP)
    program.branches += [0] * lying.asked
    for number in range(lying.asked):
        program.branches[first + number] = len(program.ops)
        asked = program.ask(source, store, "read", branch=number)
        program.op(at.BALLOT)
        program.ops[asked]["otherwise"] = program.op(at.JOIN)
    program.ops[over]["branch"] = len(program.ops)
    made: int = program.op(at.TALLY, branch=split, **fields)
    if tossed >= 0:
        program.ops[tossed]["otherwise"] = made + 1
    return made


def arrays(program: Any, seed: int, people: int) -> dict[str, at.Array]:
    """What the kernel knows of threats, and the last token of each person."""
    stolen, lying = program.threats.stolen, program.threats.lying
    threats = np.zeros(at.KINDS, at.THREAT)
    threats["equal"] = 1 if program.config.faulty == BELIEVES_ALL else lying.equal
    threats["liars"], threats["life"] = lying.count, laws.whole(stolen.life_s * S)
    threats["since"] = laws.whole(stolen.at_s * S)
    threats["until"] = NEVER if stolen.revoked_s is None else laws.whole((stolen.at_s + stolen.revoked_s) * S)
    threats["key"] = key(seed, "tokens")
    return {"threats": threats, "tokens": np.full(at.STRANGER + 1 + people if stolen.thieves else 0, -1, np.int64)}


COUNTED = {
    at.FORGED: ("forged", N_("Spoofed responses accepted")), at.CHANGED: ("changed", N_("Tampered messages accepted")),
    at.LYING: ("lying", N_("Forged values read")), at.STOLEN: ("stolen", N_("Stolen-token requests served")),
}


def metrics(run: Any, span_s: float) -> list[tuple[str, str, Any, str]]:
    """What attackers have reached, what they were refused, and how many requests of honest people were answered."""
    threats, threatened = run.state.threats, run.program.threats
    if not active(threatened):
        return []
    honest = [not client.hostile for client in run.config.parts if client.kind == "clients"]
    answered = run.state.outcomes[np.array(honest)[run.state.asks["client"]], at.OK].sum()
    used = {"forged": threatened.forged.source, "changed": threatened.changed.source, "lying": threatened.lying.store,
            "stolen": threatened.stolen.thieves}
    found: list[tuple[str, str, Any, str]] = [("goodput", N_("Legitimate requests served"), int(answered) / span_s if span_s else 0.0,
                                               "1/s")]
    found += [(name, title, int(threats["believed"][kind]), "") for kind, (name, title) in COUNTED.items() if used[name]]
    if threatened.replayed.source:
        twice = np.maximum(run.state.deeds["done"] - run.state.deeds["undone"] - 1, 0).sum()
        found.append(("twice", N_("Duplicate side effects"), int(twice), ""))
    return [*found, ("refused", N_("Forgeries rejected"), int(threats["refused"].sum()), "")]
