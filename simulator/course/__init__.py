"""The course's lessons, from a Markdown file (docs/reference/lesson-format.md) to the data of a page.

parser        reads a file into a `Lesson` (document, outline, yaml_block, figure_checks), and simulates nothing
translations  gives a translation the setup of its original; `complete_text` writes the two as one file
build         simulates every control value (setups, run_data, rows), checks the claims and renders the prose; `built` is its result
scenes        turns a run into the data of a picture (picture_options)
scope         fills in templates and placeholders from a run (expressions, work)
library       finds the built-in and the custom files
"""
