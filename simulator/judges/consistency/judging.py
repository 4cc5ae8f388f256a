"""Holds a History against every model, strongest first.

What a stronger model explains, a weaker one does: linearizable implies sequential, that implies causal, that the session
guarantees. So a witness is handed down, and what is broken below is broken above.
"""

from collections.abc import Sequence
from functools import partial

from simulator.engine.words import N_
from simulator.judges.consistency import by_key, by_program, by_reads
from simulator.judges.consistency.convergence import ends_of
from simulator.judges.consistency.history import History, named
from simulator.judges.consistency.objects import judging as of_objects
from simulator.judges.consistency.objects.kind import LOG, REGISTER, recognised
from simulator.judges.consistency.sessions import GUARANTEES
from simulator.judges.consistency.specification import unknown_kinds
from simulator.judges.consistency.verdict import MODELS, NO, UNKNOWN, YES, Verdict
from simulator.judges.delivery import judging as of_logs

STEPS = 400_000
"""Configurations that a search may look at before it answers "unknown": some seconds, some 100 MB."""


def judge(history: History, models: Sequence[str] = MODELS, steps: int = STEPS) -> list[Verdict]:
    """A Verdict of each of `models`, strongest first; of what is no register, only of those that fit, unless some are asked for."""
    kind = history.kind or recognised(history.operations)
    if kind != REGISTER:
        return _of_object(history, kind, models, steps)
    unsupported = unknown_kinds(history.operations) or _mixed(history)
    if unsupported:
        template = N_("These operation types cannot be checked: {kinds}.")
        return [Verdict(model, UNKNOWN, template, {"kinds": ", ".join(unsupported)}) for model in MODELS if model in models]
    found: dict[str, Verdict] = {}
    if "convergence" in models:
        found["convergence"] = _convergence(history)
    if any(model != "convergence" for model in models):
        _by_strength(history, [model for model in models if model != "convergence"], steps, found)
    return [found[model] for model in MODELS if model in models]


def _of_object(history: History, kind: str, models: Sequence[str], steps: int) -> list[Verdict]:
    fitting = of_objects.MODELS[kind]
    asked = [model for model in MODELS if model in models]
    unsupported = of_objects.unsupported(history, kind)
    if unsupported:
        template = N_("These operation types cannot be checked: {kinds}.")
        return [Verdict(model, UNKNOWN, template, {"kinds": ", ".join(unsupported)}) for model in asked if model in fitting or len(asked) < len(MODELS)]
    judged = of_logs.as_queue if kind == LOG else partial(of_objects.judge, kind=kind, max_steps=steps)
    found = {"linearizable": judged(history)} if "linearizable" in asked else {}
    if "convergence" in asked and "convergence" in fitting:
        found["convergence"] = _convergence(of_objects.comparable(history, kind))
    if len(asked) < len(MODELS):
        for model in asked:
            found.setdefault(model, Verdict(model, UNKNOWN, N_("This consistency model can be checked only for register histories.")))
    return [found[model] for model in asked if model in found]


def _by_strength(history: History, models: Sequence[str], steps: int, found: dict[str, Verdict]) -> None:
    """Each model down to the weakest that is asked for."""
    found["linearizable"] = by_key.judge(history, steps)
    if list(models) == ["linearizable"]:
        return
    reads = by_reads.Reads(history)
    found["sequential"] = _implied(found["linearizable"], "sequential") or _sequential(reads, steps, found)
    if "causal" not in found:
        found["causal"] = _implied(found["sequential"], "causal")
    for guarantee in GUARANTEES:
        found[guarantee] = _implied(found["causal"], guarantee) or by_reads.session(reads, guarantee)


def _sequential(reads: by_reads.Reads, steps: int, found: dict) -> Verdict:
    """What is not causal is not sequential; else a search."""
    history = reads.history
    found["causal"] = by_reads.causal(reads)
    if found["causal"].verdict == NO:
        return by_program.refused_as(found["causal"], history)
    verdict = by_program.judge(history, steps)
    if verdict.verdict == YES:
        del found["causal"]
    return verdict


def _implied(stronger: Verdict, model: str) -> Verdict | None:
    """Yes, because the stronger model says so."""
    if stronger.verdict != YES:
        return None
    because = {"linearizable": N_("Implied by linearizability: the linearization order satisfies this model too."),
               "sequential": N_("Implied by sequential consistency: the same order of operations satisfies this model too."),
               "causal": N_("Implied by causal consistency.")}
    template = stronger.template if stronger.template in because.values() else because[stronger.model]
    return Verdict(model, YES, template, witness=stronger.witness)


def _mixed(history: History) -> list[str]:
    """Kinds that stand beside an append on one key."""
    for operations in by_key.keyed(history.operations).values():
        kinds = dict.fromkeys(one.f for one in operations if one.outcome != "fail")
        if "append" in kinds and any(kind not in ("append", "read", "nop") for kind in kinds):
            return [" + ".join(kinds)]
    return []


def _convergence(history: History) -> Verdict:
    """No where the last reads of a key differ; unknown where no key was read by two clients in the end."""
    compared, witness, open_ = 0, [], []
    for key, operations in by_key.keyed(history.operations).items():
        ends = ends_of(operations)
        if len(ends.reads) < 2:
            continue
        if not ends.agreed and not ends.quiet:
            open_.append(key)
            continue
        compared += 1
        witness += [one.id for one in ends.reads]
        if not ends.agreed:
            last = ends.reads[-1]
            other = next(one for one in reversed(ends.reads) if named(one.result) != named(last.result))
            values = {"key": key, "client": other.client, "value": named(other.result), "other": last.client, "last": named(last.result)}
            template = N_("After all writes had completed, {client} read {value}, but {other} read {last}.") if key is None else N_(
                "{key}: after all writes had completed, {client} read {value}, but {other} read {last}.")
            return Verdict("convergence", NO, template, values, key=key, conflict=(other.id, last.id), steps=len(history.operations))
    if open_:
        template = N_("The final reads differ, but a write with an unknown outcome may still have been spreading.")
        return Verdict("convergence", UNKNOWN, template, key=open_[0], steps=len(history.operations))
    if not compared:
        template = N_("No key was read by two clients after its last write had completed.")
        return Verdict("convergence", UNKNOWN, template, steps=len(history.operations))
    template = N_("After the last writes, all clients eventually read the same values.")
    return Verdict("convergence", YES, template, {"keys": compared}, witness=tuple(sorted(witness)), steps=len(history.operations))
