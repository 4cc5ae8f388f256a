"""The course's interface for pages, REST and the admin."""

from simulator.runs.course.learners import Progress, is_right, progress, record_answer, record_story, reset_progress
from simulator.runs.course.outlines import Outline, OutlineChapter, builtin_outline, outline

__all__ = [
    "Outline", "OutlineChapter", "Progress", "builtin_outline", "is_right", "outline", "progress", "record_answer", "record_story",
    "reset_progress",
]
