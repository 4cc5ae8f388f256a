"""Live lessons: a teacher's stage is broadcast to everyone who has the lesson's code."""
