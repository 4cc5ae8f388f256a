"""What a server does for the pages, done in a browser's worker under Pyodide. It also runs natively, for the export and the tests.

The pages of an interactive site call the usual REST paths, and static/distviz/site/backend.js hands the calls to entry.py. routes.py
finds each one's function in simulator/routes/table.py. Nothing is stored here: a run's id is its link (links.py), from which
laboratory.py can compute it again at any time (computation.py). The worker may therefore be replaced whenever a page is.

editor/ has the entry module of the page "Test a config", which also keeps a session.

runtime/ builds the download that runs this package in a browser, and interactive_file.py packs it into one HTML file with a run.
"""
