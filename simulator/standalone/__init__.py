"""What the server, the Python API and the terminal share. Nothing here imports Django or needs a service.

inputs/ turns a user's files and options into a scenario, and custom_systems/ loads the systems and strategies in their folder. kernels.py
compiles the kernels in advance, or for large local work. stage/ turns a run into page data or an offline HTML file, with segments
encoded by codec.py, and advice/ adds warnings and predictions. experiments/ computes an experiment's slots and results, which
experiment_report/ renders as HTML. what_if/ words the answers to questions about a diagram. histories/ reads and checks histories.
told.py and words.py put texts into the reader's language.

Everything works on plain data. The server passes its stored objects and adds ownership, URLs and redaction; the others pass objects in
memory. All three therefore show the same results.
"""
