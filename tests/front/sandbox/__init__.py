"""The product's pages in a browser without layout, painting or a real clock, so that all they show can be compared with a recording.

server.py   the Django application and its worker, on a database of their own
visitor.py  the Python side: opens pages and takes steps
main.js     the browser side; each of its modules replaces one source of nondeterminism, or takes steps

A transcript has one entry per step, which lists what changed:

    > press Crash node-0    the step
      ! POST /api/runs/     a side effect; below it, how its body differs from the previous one
      @ 5 s                 a moment within the step
      inspector:            a region of the page (outline.js), with texts, [controls] and {attributes}
        + ...               a line that this test has not seen yet
        ~ ...               lines that differ from earlier ones only in their numbers
        = ...               lines that are back
        - ...               lines that are gone
      canvas lane 960x560:  one layer of a picture (marks.js): all of it when it first has this size, later new styles and changed texts
        9 × rect r5 fill surface in 77,9..952,508       count, shape and corner radius, paint, colour token, bounding box

One late moment of each scan has all marks, and all lines with new numbers.
Whatever is abbreviated ("…", "and 3 more") is not compared, nor are dash patterns or the position of a mark inside its bounding box.
"""
