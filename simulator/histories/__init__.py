"""Reads histories of client operations and checks them."""
