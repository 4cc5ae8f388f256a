"""`--open`: shows tests in the browser while they run, and takes faults, branches and repeats from there.

The command's process runs the tests (viewer_link.py). A second process, the viewer, simulates them again for the stage and serves the
page (viewer.py), so that neither delays the host. The page can only refer to the command's own tests, by number.
"""
