"""A script that loads an Experiment from REST: for a notebook, or to go on from."""

from simulator.runs.models import Experiment
from simulator.rendering.spreadsheet import GUARD

SCRIPT = '''"""Loads distviz experiment {id}: `cells` has one row per cell, `replications` one row per seed.

Paste this into a notebook, or run: python distviz-experiment-{id}-notebook.py
"""

import csv
import io
import json
import os
import re
from urllib.request import Request, urlopen

SERVER = "{server}"
EXPERIMENT = "{id}"
TOKEN = os.environ.get("DISTVIZ_TOKEN", "")  # an API token, if the experiment is private: create one under your name in the page header
COOKIE = ""  # or "sessionid=...", if you have no account
GUARD = re.compile({guard!a})  # the apostrophe before text that looks like a formula


def fetch(path):
    """Download `path`, relative to the URL of the experiment."""
    request = Request(f"{{SERVER}}api/experiments/{{EXPERIMENT}}/{{path}}")
    request.add_unredirected_header(*(("Authorization", f"Bearer {{TOKEN}}") if TOKEN else ("Cookie", COOKIE)))
    with urlopen(request) as answer:
        return answer.read()


def table(name):
    """The table "results" or "replications": a pandas DataFrame if pandas is installed, otherwise a list of dicts."""
    rows, file = csv.reader(io.StringIO(fetch(f"{{name}}.csv").decode())), io.StringIO()
    csv.writer(file).writerows([GUARD.sub("", cell) for cell in row] for row in rows)
    text = file.getvalue()
    try:
        import pandas
    except ImportError:
        return list(csv.DictReader(io.StringIO(text)))
    return pandas.read_csv(io.StringIO(text))


experiment = json.loads(fetch("results.json"))
cells = table("results")
replications = table("replications")

if __name__ == "__main__":
    print(experiment["report"]["headline"], experiment["report"]["conditions"], sep="\\n")
    print(*(f"- {{finding['title']}}" for finding in experiment["report"]["findings"]), sep="\\n")
    print(cells)
'''


def script(row: Experiment, server: str) -> str:
    """The script for this Experiment; `server`: the address of this server, with a slash at its end."""
    return SCRIPT.format(id=row.pk, server=server, guard=GUARD)
