"""The page "Test a config" in the browser. Its worker starts from entry.py, with the importers; see ../runtime/contents.py."""

from simulator.reports.language import add_catalogues

# In the browser, the texts of the studies and of the importers come with their packages. Elsewhere the main catalogue has them.
add_catalogues("studies")
add_catalogues("editor")
