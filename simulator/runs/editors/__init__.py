"""The processes behind open editors ("Test a config"). The users' files are only ever in memory.

editor.py lends a page a job process for as long as it asks, and conversation.py is the job that answers there.
"""
