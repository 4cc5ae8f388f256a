"""A scenario whose component names need escaping."""

from tests.systems.architecture.diagrams import clients, constant, service

NAMES = ["订单服务", "Orders DB", "cart-service", "api.v2", "=1+1", "<b>", "{0} 100%", "a-0", ">\"'\\", "ж" * 40]


def scenario():
    chain = [service(name, constant(1), *NAMES[number + 1 : number + 2], instances=2) for number, name in enumerate(NAMES)]
    actions = [(kind, f"{name}-1", {}) for name in NAMES for kind in ("crash", "restart")]
    actions += [("cut", f"{name}-0->{NAMES[-1]}-1", {}) for name in NAMES]
    actions += [("partition", "", {"groups": "|".join(",".join(f"{name}-{side}" for name in NAMES) for side in (0, 1))}), ("heal", "", {})]
    return {
        "format": "distviz-scenario/1",
        "system": "architecture",
        "duration_s": 2,
        "config": {"parts": [clients(10), *chain]},
        "actions": [
            {"at_ns": 10**9 + number * 10**6, "kind": kind, "target": target, "params": params}
            for number, (kind, target, params) in enumerate(actions)
        ],
    }
