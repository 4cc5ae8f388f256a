"""Components and steps without randomness, for results that can be worked out by hand."""

from tests.systems.architecture.diagrams import constant


def users(rate_per_s, **more):
    """The first request comes after one interval."""
    return {"kind": "clients", "arrivals": {"law": "deterministic", "rate_per_s": rate_per_s}, **more}


def pause(ms):
    return {"do": "pause", "time": constant(ms)}


def call(part, **more):
    return {"do": "call", "part": part, **more}


def app(*steps, name="app", errors=0.0, deed="", **more):
    return {"kind": "service", "name": name, "endpoints": [{"steps": steps, "errors": errors, "deed": deed}], **more}


def db(ms=1, **more):
    return {"kind": "store", "name": "db", "read": constant(ms), "write": constant(ms), **more}
