"""Studies: questions about a scenario that many independent runs answer. study.py is their protocol, and registry.py lists them.

Each has a folder, in which the same names do the same jobs. A part that has grown is a package.

    request   what a user can choose
    plan      what is decided before anything runs
    tasks     the independent pieces of work
    verdict   what their results show
    exports   the result as files and tables
    study     the class that joins these for every interface

causes/ has the same parts, but is no Study: see there.
"""
