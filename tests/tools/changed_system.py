"""Copies a System with some of its keywords changed."""

from dataclasses import replace

from simulator.engine.system import PARTS, System


def changed_system(system: System, **keywords: object) -> System:
    parts = {
        name: getattr(system, name)._replace(**{key: keywords.pop(key) for key in part._fields if key in keywords})
        for name, part in PARTS.items()
    }
    return replace(system, **keywords, **parts)
