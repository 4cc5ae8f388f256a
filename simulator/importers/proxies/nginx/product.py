"""NGINX as a Product: the functions that read and write its configuration."""

from simulator.importers.proxies.derivation import MAX_COUNT
from simulator.importers.proxies.nginx import options, selection, vocabulary, writing
from simulator.importers.proxies.products import Product

PRODUCT = Product(
    max_weight=MAX_COUNT,
    strategies={title: options.strategy_of(title.split()) for title in ("round robin", "least_conn", "random two least_conn", "random")},
    parse=selection.Configuration,
    key=vocabulary.key,
    read=options.derive,
    write=writing.write,
    example=writing.example,
    edits=writing.edits,
)
