"""The causes of a run's problem: the same run without each fault, and with each suspect changed.

This is no Study. Its runs are not independent, because each may use only the events that the earlier ones have left. It starts from a
finished run instead of a request, and is neither queued nor stored: the answer comes within the call that asks for it.
"""
