"""The command line for people: verdicts, tables and progress bars on a terminal, and the commands built on the Python API.

Each module in management/commands/ is one argparse class on the base in command.py. Django lists it as a management command, but it runs
without importing Django, which keeps startup short.

A command reads its inputs (arguments.py, inputs.py, lanes.py), has the layers below compute a result, and prints it. It decides no
verdict itself: those come from `simulator.reports`. The output has two forms, and screen.py says which one a stream can show:

- On a terminal, a `*_report` module collects what to show, report_page.py adds the typed report, and page.py lays it out with Rich.
- A pipe gets plain lines or JSON, mostly from the `*_text` modules.

Progress goes to standard error, and errors.py reduces a user's error to one sentence. `--open` saves the stage as an HTML file
(browser.py). On Linux, `hunt` and `experiment` fork their workers, and idle ones run the next attempts of shrinking. The Python API,
and a process with other threads, start fresh interpreters and shrink on one core.
"""
