"""Parses diagrams whose components have default options."""

from simulator.scenarios.document import parse

CLIENTS, STORE, CACHE = {"kind": "clients"}, {"kind": "store"}, {"kind": "cache"}


def read(*parts, **more):
    return parse({"format": "distviz-scenario/1", "system": "architecture", "config": {"parts": [CLIENTS, *parts], **more}})
