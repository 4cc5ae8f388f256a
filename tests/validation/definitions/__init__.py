"""The definitions of the cases, one file for each series. cases.py collects them."""
