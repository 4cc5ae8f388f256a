"""Power of two choices: look at a few random servers, take the least loaded of them."""

from typing import Literal

from simulator.engine.chance import below
from simulator.engine.words import N_
from simulator.parts.balancing.distinct import another
from simulator.parts.balancing.forest import CELLS_PER_SERVER
from simulator.parts.balancing.strategies import Index, strategy
from simulator.parts.balancing.weighted_draw import least_loaded
from simulator.parts.options import Option, quantity

MITZENMACHER = "M. Mitzenmacher, The power of two choices in randomized load balancing, IEEE TPDS 12(10), 2001"


class PowerOfTwo(Option):
    name: Literal["power_of_two"] = "power_of_two"
    choices: int = quantity(2, N_("Choices"), ge=1, le=16, source=MITZENMACHER,
                            about=N_("How many servers are sampled at random and compared for each request."))
    replacement: bool = quantity(
        False, N_("With replacement"),
        about=N_("On: the same server can be sampled twice. Off: the sampled servers are distinct."),
    )
    weighted: bool = quantity(False, N_("Always use weights"), only_set=True, source="NGINX 1.27, ngx_http_upstream_module, random", about=N_(
        "Servers are sampled in proportion to their weights and compared by in-flight requests per weight. Off: only if a weight is set "
        "explicitly."))


@strategy(
    config=PowerOfTwo,
    title=N_("Power of two choices"),
    family=N_("Load-based"),
    description=N_("Samples two servers at random and picks the one with fewer in-flight requests. Almost as good as scanning all "
                   "servers."),
    source=MITZENMACHER,
    params=lambda config: (config.choices, config.replacement + 2 * config.weighted),
    index=Index(follows_load=False, cells_per_server=CELLS_PER_SERVER),
)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    if params[0] == 2.0 and params[1] == 0.0 and count > 1:  # what most ask for, at once
        best, other = below(key, k * 64, count), below(key, k * 64 + 1, count - 1)
        best, other = servers[best], servers[other + (other >= best)]
        return other if in_flight[other] < in_flight[best] else best
    if params[1] >= 2.0:
        return least_loaded(key, k * 64, servers, count, in_flight, weight, shared, int(params[0]), params[1] == 3.0)
    replacement = params[1] == 1.0
    choices = int(params[0]) if replacement else min(int(params[0]), count)
    best = servers[another(key, k * 64, shared, 0, count)]
    for j in range(1, choices):
        server = servers[below(key, k * 64 + j, count) if replacement else another(key, k * 64 + j, shared, j, count)]
        best = server if in_flight[server] < in_flight[best] else best
    return best
