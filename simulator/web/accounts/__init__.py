"""Accounts: passwords, API tokens, class lists and single sign-on.

Each way of signing in ends at a Django user, which models.py extends with tokens and OpenID Connect identities:

- Passwords: pages.py changes and resets them, and failures.py rate-limits failed sign-ins.
- Single sign-on: organisation.py redirects to the provider and receives the callback. openid.py and client_auth.py complete the exchange,
  and admission.py finds, creates or refuses the account. checks.py validates the settings.
- Tokens: pages.py creates them, and access.py authenticates REST requests and enforces their scope.

Administrators create accounts in bulk through admin_pages.py, which reads a class list (class_list/) and offers password setup links
(links.py).

A token is shown once, and only its digest is stored. An identity is matched by the provider's subject; a verified e-mail address links
it to an existing account only at the first sign-in.
"""
