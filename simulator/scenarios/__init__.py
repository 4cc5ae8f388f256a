"""Scenarios: named setups as data files, how they are checked and run, and the searches and studies built on them.

Plain Python without Django: the command line, REST, the workers and the tests all come through here.

1. document.py parses a scenario, from a user or from the built-in files (files.py, library.py). checked.py and action_validation.py
   turn anything invalid into a Mistake: one translatable sentence that names the field. wants.py words it from the JSON Schema that
   also generates the form, and warnings.py notes what is valid but has no effect.
2. size.py and limits.py reject a run that could not finish, before it starts.
3. play.py builds the system, merges the scenario's actions with the user's journal, and advances the kernel. The same document, seed
   and journal give the same trace. probing.py collects the timeline for the report on the way.

Most subpackages run a scenario many times: hunts/ over seeds, experiments/ over configs and seeds, questions/ over edits of a diagram,
and conformance/ over faults. action_effect.py runs it with and without one action. These compute steps and merge their results, and
leave storage and scheduling to the caller, so a server and the Python API share them. recordings/ prepares logged traffic for replay,
and challenges/, course/ and exercises/ hold the teaching material.
"""
