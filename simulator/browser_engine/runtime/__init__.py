"""Builds the `engine/` folder of an interactive site: Python for WebAssembly (Pyodide), its packages and the code of distviz.

pins.py names the third-party packages, and downloads.py fetches them. contents.py selects the files, bytecode.py compiles them with
Pyodide under Node (node.py), and bundle.py packs them (archives.py). static/distviz/engine loads the result.
"""
