"""The product's pages in a browser without layout, painting or a real clock, so that all they show can be compared with a recording.

server.py   the Django application and its worker, on a database of their own
visitor.py  the Python side: opens pages and takes steps
main.js     the browser side; each of its modules replaces one source of nondeterminism, or takes steps

A recording has one entry per step: `> the step`, then `! side effects`, texts that the test has not seen yet, `~ texts drawn on a canvas`,
and `# checksums` of the regions and canvases that changed. A checksum covers every text, attribute and drawing call.
"""
