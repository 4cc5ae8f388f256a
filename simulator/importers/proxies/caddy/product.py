"""Caddy as a Product: the functions that read and write its configuration."""

from simulator.importers.proxies.caddy import options, selection, vocabulary, writing
from simulator.importers.proxies.derivation import MAX_COUNT
from simulator.importers.proxies.products import Product

PRODUCT = Product(
    max_weight=MAX_COUNT,
    strategies={
        f"lb_policy {name}": options.strategy_of(name.split()) for name in ("random", "round_robin", "least_conn", "random_choose 2")
    },
    parse=selection.Configuration,
    key=vocabulary.key,
    read=options.derive,
    write=writing.write,
    example=writing.example,
    edits=writing.edits,
)
