"""Re-exports encoding detection for the web layer, which may import only from `runs`."""

from simulator.importers.encoding import CODE_PAGES, code_page, unicode_encoding

__all__ = ["CODE_PAGES", "code_page", "unicode_encoding"]
