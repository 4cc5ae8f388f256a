"""Presentations: a teacher's stage is broadcast to everyone who has its code. Released names call one a `Lesson`."""
