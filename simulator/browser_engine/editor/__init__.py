"""The page "Test a config" in the browser. Its worker starts from entry.py, with the importers; see ../runtime/contents.py."""

from simulator.reports.language import ENGLISH, LANGUAGES, catalogue

# In the browser, the texts of the studies and of the importers come with their packages. Elsewhere the main catalogue has them.
for _language in set(LANGUAGES) - {ENGLISH}:
    for _domain in ("studies", "editor"):
        catalogue(_language).add_fallback(catalogue(_language, _domain))
