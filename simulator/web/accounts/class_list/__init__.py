"""Reads a class list: a CSV export of a learning platform, a table saved by a spreadsheet, or plain e-mail addresses.

The reader runs in the web process. Its time and memory are linear in the size of the file, and the limits of `table` are checked first.
"""

from simulator.web.accounts.class_list.accounts import create_accounts, read
from simulator.web.accounts.class_list.people import MAX_PEOPLE, ClassList, Person, parse
from simulator.web.accounts.class_list.table import MAX_BYTES

__all__ = ["MAX_BYTES", "MAX_PEOPLE", "ClassList", "Person", "create_accounts", "parse", "read"]
