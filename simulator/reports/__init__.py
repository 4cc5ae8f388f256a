"""Reports: the one place where results become verdicts. Every interface only renders them.

    model.py                 what a report is, and its JSON
    run.py, comparison.py    the reports of a run and of several lanes
    *_facts.py               what can be said about a run; each sentence is written once
    assumptions.py           the faults and guesses that a verdict rests on
    columns.py, tables.py    each column with its unit and direction, and the tables of a run
    sentences.py, units.py   clauses, lists and numbers

Each other kind of result has a module of its name.
"""
