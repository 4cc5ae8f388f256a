"""Presentations: the join page, and the websocket handling for teachers and followers. Routes and messages call one a `lesson`."""
