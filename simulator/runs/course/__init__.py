"""The course as learners and teachers use it: outlines, progress and classes.

The built-in chapters and concept pages are data in `simulator.scenarios.course`. A teacher can store another selection as a course
(courses.py), and assign its chapters to a class, which learners join by link (classes.py). outlines.py resolves which course a learner
sees, and content.py, exercise_content.py and listings.py prepare its pages in the active language. A chapter's main path is its
lesson (lesson_steps.py), and its concept pages are the glossary. Either completes the chapter, together with its challenge.
lesson_cache.py builds the steps of a lesson on demand, and lesson_prefetch.py those that a reader needs next.

learners.py records answers and finished stories, and combines them with solved challenges into a learner's progress. class_progress.py
gives the teacher the same for a whole class. Submitted runs of programs (program_submissions.py) are shown but not counted, because a
recording can be forged.

Reading needs no account or worker: live.py computes the pages' pictures without storing a run, and sequence.py chooses the next step
without a database. The static site is exported with the same code.
"""
