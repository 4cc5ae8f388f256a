"""Traefik as a Product: the functions that read and write its configuration."""

from simulator.importers.proxies.derivation import MAX_COUNT
from simulator.importers.proxies.products import Product
from simulator.importers.proxies.traefik import edits, options, selection, vocabulary, writing

PRODUCT = Product(
    max_weight=MAX_COUNT,
    strategies={f"strategy: {name}": options.STRATEGIES[name] for name in ("wrr", "p2c", "leasttime")},
    parse=selection.Configuration,
    key=vocabulary.key,
    read=options.derive,
    write=writing.write,
    example=edits.example,
    edits=edits.edits,
)
