"""My work: one row for each diagram, scenario, log or program that a user has worked on.

Every run, comparison, experiment, hunt, saved scenario, recording and diagram gets a `WorkItem` (models.py) that names its row.
grouping.py creates the items when they are first needed, so creating a run or a branch costs nothing extra.
listing.py queries only this narrow table. changes.py renames, shares, keeps and deletes a whole row. diagrams.py saves a diagram.
"""
