"""The Python names that the first release documented."""

OFFERED = {
    "distviz.asgi": "application",
    "distviz.celery": "app",
    "simulator.engine.actor": "Crashed Node",
    "simulator.engine.chance": "below uniform",
    "simulator.engine.clock": "MS NEVER S",
    "simulator.engine.properties": "Breach always sometimes",
    "simulator.engine.protocol": "actors",
    "simulator.engine.words": "N_",
    "simulator.parts.options": "ActorConfig Option quantity",
    "simulator.systems.load_balancer.distinct": "another",
    "simulator.systems.load_balancer.hashing": "hashed",
    "simulator.systems.load_balancer.strategies": "BUSY_UNTIL LOAD NOTES SLOTS WORKED WORKED_AT strategy",
}
"""Importable names documented in the released README and in the files it links to for strategy and protocol authors."""
