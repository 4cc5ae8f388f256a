"""Envoy as a Product: the functions that read and write its configuration."""

from simulator.importers.proxies.derivation import MAX_COUNT
from simulator.importers.proxies.envoy import edits, options, selection, vocabulary, writing
from simulator.importers.proxies.products import Product

PRODUCT = Product(
    max_weight=MAX_COUNT,
    strategies={f"lb_policy: {name}": {"name": options.STRATEGIES[name]} for name in ("ROUND_ROBIN", "LEAST_REQUEST", "RANDOM")},
    parse=selection.Configuration,
    key=vocabulary.key,
    read=options.derive,
    write=writing.write,
    example=edits.example,
    edits=edits.edits,
)
