"""Stress tests in the browser. This package is downloaded on first use; see ../runtime/contents.py."""

from simulator.reports.language import ENGLISH, LANGUAGES, catalogue

# In the browser, the texts of stress tests come with this package. Elsewhere there is no such catalogue, and the main one has them.
for _language in set(LANGUAGES) - {ENGLISH}:
    catalogue(_language).add_fallback(catalogue(_language, "studies"))
