"""The admin for courses, which are edited here, and for classes, which are set up on the main site."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

from django import forms
from django.contrib import admin, messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs import Mistake
from simulator.runs.course import class_changes, content, courses, outlines
from simulator.runs.course.classes import with_learner_count
from simulator.runs.course.courses import ChapterEntry
from simulator.runs.models import Course, CourseClass
from simulator.web.admin.lists import Listed
from simulator.web.admin.revisions import RevisionAdmin


class ChaptersWidget(forms.Widget):
    """Reads the editor's checkboxes. A browser submits them in document order, which is the order of the course."""

    def value_from_datadict(self, data: QueryDict, files: object, name: str) -> list[ChapterEntry]:
        """The selected chapters, each with its selected concepts."""
        return [{"key": key, "concepts": data.getlist(f"concepts-{key}")} for key in data.getlist("chapter")]

    def value_omitted_from_data(self, data: QueryDict, files: object, name: str) -> bool:
        """An empty selection is a value too."""
        return False


class CourseForm(forms.ModelForm):
    """A course. `site_default` is not a model field, whose constraint would reject a second default instead of replacing the first."""

    chapters = forms.Field(label=__("chapters"), widget=ChaptersWidget, required=False)
    site_default = forms.BooleanField(label=__("site default"), required=False)

    class Meta:
        model = Course
        fields = ("title", "chapters")

    def __init__(self, *args: object, **more: object) -> None:
        """Start with the stored course, or with the built-in one."""
        super().__init__(*args, **more)
        self.initial |= {"chapters": self.instance.chapters or courses.builtin_chapters(), "site_default": self.instance.is_default}

    def clean_chapters(self) -> list[ChapterEntry]:
        """The chapters, if they are valid."""
        chapters: list[ChapterEntry] = self.cleaned_data["chapters"]
        try:
            courses.validate_chapters(chapters)
        except Mistake as error:
            raise forms.ValidationError(error.say(_)) from error
        return chapters

    def rows(self) -> list[dict[str, object]]:
        """The editor's rows: the selected chapters in order, then the others."""
        builtin = {entry["key"]: entry["concepts"] for entry in courses.builtin_chapters()}
        selected = {entry["key"]: entry["concepts"] for entry in self["chapters"].value() if entry["key"] in builtin}
        classes = class_changes.classes_by_chapter(self.instance) if self.instance.pk else {}
        return [
            {
                "key": key,
                "title": content.chapter(key).title,
                "selected": key in selected,
                "classes": classes.get(key, []),
                "concepts": _concept_rows(key, selected.get(key, builtin[key]), builtin[key]),
            }
            for key in selected | builtin
        ]


def _concept_rows(chapter: str, selected: Sequence[str], builtin: Sequence[str]) -> list[dict[str, object]]:
    available = outlines.available_concepts(chapter)
    return [
        {"key": key, "title": content.listed(key).title, "selected": key in selected, "optional": key not in builtin}
        for key in dict.fromkeys((*selected, *available))
        if key in available
    ]


@admin.register(Course)
class CourseAdmin(RevisionAdmin):
    """A new course starts as a copy of the built-in one."""

    form = CourseForm
    list_display = ("title", "chapter_count", "is_default", "author", "created", "assign")
    list_select_related = ("author",)
    search_fields = ("title", "author__username")
    add_form_template = change_form_template = "admin_course.html"

    @admin.display(description=__("chapters"))
    def chapter_count(self, course: Course) -> int:
        """The number of chapters."""
        return len(course.chapters)

    @admin.display(description=__("classes"))
    def assign(self, course: Course) -> str:
        """A link that creates a class for the course."""
        return format_html('<a href="{}?course={}">{}</a>', reverse("class-new"), course.pk, _("Assign to a class"))

    def get_changeform_initial_data(self, request: HttpRequest) -> dict[str, object]:
        """The query string does not prefill the form."""
        return {}

    def save_model(self, request: HttpRequest, obj: Course, form: CourseForm, change: bool) -> None:
        """Record the author of a new course, and name the classes whose tables change."""
        if not change:
            obj.author = request.user
        with _naming_changed_classes(request, obj):
            courses.save_course(obj, form.cleaned_data["site_default"])

    def delete_model(self, request: HttpRequest, obj: Course) -> None:
        """Delete one course."""
        self.delete_queryset(request, Course.objects.filter(pk=obj.pk))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Course]) -> None:
        """Classes that follow the site's course do not protect it. Name those whose tables change."""
        with _naming_changed_classes(request, None):
            queryset.delete()


@contextmanager
def _naming_changed_classes(request: HttpRequest, course: Course | None) -> Iterator[None]:
    """Warn about each class of `course`, or of the site's course, whose table the block changes."""
    before = class_changes.assigned_now(course)
    yield
    for title, chapters in class_changes.changed_classes(course, before):
        text = _("This changes the progress table of the class “{title}”: {chapters}. The learners' answers are kept.")
        messages.warning(request, text.format(title=title, chapters=" · ".join(content.chapter(key).title for key in chapters)))


@admin.register(CourseClass)
class CourseClassAdmin(Listed):
    """Lists all classes. Only a class's teacher sees its learners, on its page."""

    address = "class"
    list_display = ("titled", "link", "course", "maker", "learners", "created")
    list_select_related = ("owner", "course")
    search_fields = ("title", "owner__username")

    def get_queryset(self, request: HttpRequest) -> QuerySet[CourseClass]:
        """Count the learners."""
        return with_learner_count(super().get_queryset(request))

    @admin.display(description=__("learners"))
    def learners(self, course_class: CourseClass) -> int:
        """The number of learners."""
        return int(course_class.learners)

    def has_add_permission(self, request: HttpRequest) -> bool:
        """Every signed-in user may create a class."""
        return True

    def add_view(self, request: HttpRequest, form_url: str = "", extra_context: object = None) -> HttpResponse:
        """Open the form on the main site."""
        return redirect("class-new")

    def get_deleted_objects(
        self, objs: Iterable[CourseClass], request: HttpRequest
    ) -> tuple[list[str], dict[str, int], set[str], list[str]]:
        """List the classes without the names of their learners."""
        names = [str(course_class) for course_class in objs]
        return names, {str(self.opts.verbose_name_plural): len(names)}, set(), []
