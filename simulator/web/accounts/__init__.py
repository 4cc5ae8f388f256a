"""Accounts: passwords, API tokens, class lists and single sign-on."""
