"""Histories: consistency checks of an uploaded file or a run."""
