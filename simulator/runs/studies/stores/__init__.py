"""Where the tasks and results of a study are kept: store.py is the interface, and opening.py chooses one of the three others for a row."""
