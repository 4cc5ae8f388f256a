"""Scenarios: named setups as data files, and how they are checked and run.

Plain Python without Django: the command line, REST, the workers and the tests all come through here.

1. document.py parses a scenario, from a user or from the built-in files (files.py, library.py). checked.py and action_validation.py
   turn anything invalid into a Mistake: one translatable sentence that names the field. wants.py words it from the JSON Schema that
   also generates the form, and warnings.py notes what is valid but has no effect.
2. size.py and limits.py reject a run that could not finish, before it starts.
3. play.py builds the system, merges the scenario's actions with the user's journal, and advances the kernel. The same document, seed
   and journal give the same trace. probing.py collects the timeline for the report on the way.

replication.py runs one seed for its numbers only, and action_effect.py a scenario with and without one action; whatever needs more
runs is in `simulator.studies`. recordings/ prepares logged traffic for replay, and challenges/, course/ and exercises/ hold the
teaching material.
"""
