"""The output of `hunt` for pipes."""

from simulator.studies.hunt.verdict import Search, schedule_advice, unchecked_reason
from simulator.studies.hunt.unchecked import unchecked_seeds
from simulator.scenarios.mistake import counted
from simulator.rendering.told import told


def lines(found: dict, search: Search):
    """What was found, for a person."""
    document = search.document
    low, high = found["interval"]
    seeds = counted(found["done"], "seed")
    yield f"violations: {found['violations']:,} of {seeds} ({found['rate']:.3%}; 95 % CI: {low:.3%} to {high:.3%})"
    if unchecked := unchecked_seeds(found):
        yield f"unchecked: {unchecked:,} of {seeds} ({unchecked_reason(found['model'])})"
    yield f"events: {found['events']:,}"
    if found["model"]:
        yield f"histories that violate {found['model']}: {found['violations']:,}"
    for one in document.facts.actors.properties:
        if one.always and found["model"]:
            continue  # it was not looked at
        count = found["properties" if one.always else "reached"].get(one.key, 0)
        kind, outcome = ("invariant", "violated") if one.always else ("coverage check", "reached")
        yield f"{kind} {one.key}: {outcome} in {count:,} of {seeds}" if count else f"{kind} {one.key}: not {outcome}"
    small = found["shrunk"]
    if small is None:
        return
    worst = found["earliest"][0]
    yield f"failing seed: {worst['seed']}: {told(worst)} (at {worst['at_ns'] / 1e9:.9f} s)"
    if small["state"] == "lost":
        yield "minimal schedule: none; the violation does not recur when the faults are replayed without the nemesis"
        return
    if told(small["breach"]) != told(worst):
        yield f"violation with only the minimal schedule: {told(small['breach'])} (at {small['breach']['at_ns'] / 1e9:.9f} s)"
    actions, attempts = counted(len(small["schedule"]), "action"), counted(small["tried"], "attempt")
    if advice := schedule_advice(search.shrinking, search.stop_at_first):
        yield f"{'shrinking incomplete' if small['state'] == 'exhausted' else 'long schedule'}: {advice}"
    yield f"minimal schedule: {len(small['actions'])} of {actions}, after {attempts}"
    for action in small["actions"]:
        params = " ".join(f"{name}={value}" for name, value in action["params"].items())
        yield f"  {action['at_ns'] / 1e9:.9f} s  {' '.join(filter(None, (action['kind'], action['target'], params)))}"
