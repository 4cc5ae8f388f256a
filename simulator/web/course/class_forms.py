"""The forms with which a teacher sets up a class and a learner joins it."""

from collections.abc import Mapping
from datetime import date

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _

from simulator.runs.course import content, outlines
from simulator.runs.course.lesson_steps import lesson_outlines


class ClassForm(forms.Form):
    """A title, and a checkbox and a due date for each chapter of a course."""

    title = forms.CharField(max_length=200)

    def __init__(self, data: QueryDict | None, course: outlines.Outline, title: str, assigned: Mapping[str, str | None]) -> None:
        """`title` and `assigned`, as in CourseClass, are the initial values."""
        super().__init__(data, initial={"title": title})
        self.chapters = course.chapters
        for chapter in course.chapters:
            self.fields[f"assign-{chapter.key}"] = forms.BooleanField(required=False, initial=chapter.key in assigned)
            self.fields[f"due-{chapter.key}"] = forms.DateField(required=False, initial=assigned.get(chapter.key))

    def clean(self) -> None:
        """Reject a due date for a chapter that is not selected, which would be lost."""
        for chapter in self.chapters:
            if self.cleaned_data.get(f"due-{chapter.key}") and not self.cleaned_data.get(f"assign-{chapter.key}"):
                self.add_error(f"due-{chapter.key}", _("Select this chapter, or clear its due date."))

    def rows(self) -> list[dict[str, object]]:
        """The chapters with their bound fields."""
        lessons = lesson_outlines()
        return [
            {
                "title": content.chapter(chapter.key).title,
                "lesson": lessons.get(chapter.key),
                "concepts": [content.listed(key).title for key in chapter.concepts],
                "assign": self[f"assign-{chapter.key}"],
                "due": self[f"due-{chapter.key}"],
            }
            for chapter in self.chapters
        ]

    def assigned(self) -> dict[str, date | None]:
        """The selected chapters and their due dates."""
        given = self.cleaned_data
        return {chapter.key: given[f"due-{chapter.key}"] for chapter in self.chapters if given[f"assign-{chapter.key}"]}


class JoinForm(forms.Form):
    """The name of a learner without an account."""

    name = forms.CharField(required=False)


class RemovalForm(forms.Form):
    """The membership to remove."""

    learner = forms.IntegerField(min_value=1, max_value=2**63 - 1)


class RunForm(forms.Form):
    """The run to submit or to withdraw."""

    run = forms.UUIDField()
