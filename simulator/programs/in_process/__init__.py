"""Runs a Python program that uses the kit's adapter inside this interpreter, for the course's editor in a browser.

node.py stands in for a process, host.py is the lock-step host of such nodes, and entry.py is what the browser's worker calls.

Nothing here confines the program, which can change the host. The browser does that: every test gets a new interpreter in a sandbox
(static/distviz/programs/sandbox.js), and another interpreter replays and checks the recording.
"""
