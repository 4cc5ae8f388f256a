"""Fuzzes a reader of uploaded files: `python -m tests.fuzz NAME --minutes N [--seed S]`.

A target is a module `tests/fuzz/NAME.py` with `SEEDS` (small inputs), `TOKENS` (byte strings worth inserting), `read(data)`, which
swallows only the documented refusal, and optionally `mutate(data, rng)` for structure-aware mutation and `TRACED`, the paths below
`simulator/` whose coverage guides the search (default: all).
"""
