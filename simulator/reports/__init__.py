"""Reports: the one place where results become verdicts. Every interface only renders them.

1. result.py holds what the report of a run is made from.
2. The `*_facts.py` modules derive facts (facts.py) from it, each with a severity, a claim and a quantity to chart (quantities.py).
3. run.py sorts them, worst first, into the findings of a Report (model.py). Its headline (headline.py) is the main claim, and the faults
   and guesses that it rests on (assumptions.py) go below that. tables.py adds tables, whose columns have a unit and a direction
   (columns.py).
4. comparison.py compares lanes (lanes.py) by their measures (measures.py). judges/ordering.py orders them, and conclusion.py words the
   result.

Each other kind of result has a module of its name. Each sentence is written once, from translatable clauses (sentences.py) and formatted
numbers (units.py), and language.py translates it without Django.
"""
