"""Takes the manual's pictures on a server of its own: `python -m tests.tools.doc_pictures [PAGE ...]`. Needs Chromium.

A recipe is a function that brings a new visitor's browser into the state that a page of the manual is about, and returns the
picture's bytes. `RECIPES` in `catalogue.py` names each one after its file in docs/images. To add a picture, write its recipe, list it
there, and show the file on its page; tests/test_doc_pictures.py checks that the three agree.
"""
