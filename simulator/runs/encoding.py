"""Decompression and encoding detection for the web layer, which may not import the importers."""

from simulator.importers.compression import decompress
from simulator.importers.encoding import CODE_PAGES, detect_encoding

__all__ = ["CODE_PAGES", "decompress", "detect_encoding"]
