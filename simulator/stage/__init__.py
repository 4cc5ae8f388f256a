"""Everything that a stage needs, from plain data: page data, segments, verdicts, explanations and the HTML file.

The server, the commands and the Python API show the same stage, so it is built here, without a database. data.py describes a run and a
comparison. The server passes its models, which have the same attributes, and adds ownership, URLs and redaction. The others get their
runs from lanes.py, which simulates a scenario, a seed and a journal in this process.

From such a run, page_data.py assembles what the page's script starts with: the run and its system (run_json.py), its reports
(run_reports.py) and its links to concepts. explanation.py answers "Why?" by computing the run again and following its causes.

A served page then fetches its segments (codec.py) and modules. html_file.py instead embeds the page data, all segments (bundle.py) and
every module that the system's entry points import (system_modules.py, browser_modules.py), so that the file plays offline.
"""
