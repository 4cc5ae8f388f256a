"""HAProxy as a Product: the functions that read and write its configuration."""

from simulator.importers.proxies.haproxy import options, selection, vocabulary, writing
from simulator.importers.proxies.products import Product

PRODUCT = Product(
    max_weight=options.MAX_WEIGHT,
    strategies={
        f"balance {name}": options.strategy_of(["balance", name]) for name in ("roundrobin", "leastconn", "random(2)", "random(1)")
    },
    parse=selection.Configuration,
    key=vocabulary.key,
    read=options.derive,
    write=writing.write,
    example=writing.example,
    edits=writing.edits,
)
