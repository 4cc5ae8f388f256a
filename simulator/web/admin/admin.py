"""The admin: scenarios are edited here, everything else is looked at."""

import json

from django.contrib import admin, messages
from django.contrib.admin.models import LogEntry
from django.contrib.admin.utils import unquote
from django.core.exceptions import PermissionDenied
from django.forms import CharField, FileField, Form, ModelForm, Textarea, ValidationError
from django.http import HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import path, reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs import Mistake, shelf
from simulator.runs.runs.creation import create_run
from simulator.runs.gallery import search, versions
from simulator.runs.my_work import changes
from simulator.runs.models import Comparison, Experiment, Hunt, Recording, Run, Scenario
from simulator.web.admin import accounts, challenges, courses, editor, home_page, revisions, version_history, work_actions  # noqa: F401  accounts register themselves
from simulator.web.admin.admin_import import documents
from simulator.web.admin.lists import ByMaker, BySystem, Listed, system_of, titled
from simulator.rendering.slo_text import format_slo
from simulator.web.who import who_of

admin.site.site_header = admin.site.site_title = "distviz"
admin.site.enable_nav_sidebar = False


class DocumentField(CharField):
    """A Scenario document as JSON text; the floor below says which field of it is wrong."""

    widget = Textarea(attrs={"rows": 30, "cols": 110, "spellcheck": "false"})

    def prepare_value(self, value):
        """Readable JSON."""
        return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False, indent=2)

    def clean(self, value):
        """The document with every default spelled out."""
        try:
            return shelf.parsed_scenario(json.loads(super().clean(value))).document()
        except (ValueError, RecursionError) as trouble:
            raise ValidationError(trouble.say(_) if isinstance(trouble, Mistake) else _("This is not valid JSON.")) from trouble


class ScenarioForm(ModelForm):
    """A Scenario with its document as text."""

    document = DocumentField(label=__("document"))

    class Meta:
        model = Scenario
        fields = ("key", "document", "owner", "visibility")

    def __init__(self, *args, **more):
        """Only who wants another key than the title's says one."""
        super().__init__(*args, **more)
        if "key" in self.fields:  # not where the form is only looked at
            self.fields["key"].required = False

    def clean(self):
        """An empty key is made from the title."""
        given = super().clean()
        if "document" in given and given.get("key") == "":
            given["key"] = self.instance.key or editor.free_key(given["document"])
        return given


class ImportForm(Form):
    """One file: a Scenario document, or a list of them."""

    file = FileField(label=__("A JSON file: one scenario document, or a list of them"))


@admin.register(Scenario)
class ScenarioAdmin(revisions.RevisionAdmin):
    """Edited in the set-up form, or as JSON; built-in ones come from files and are only looked at."""

    form = ScenarioForm
    list_display = ("title", "key", "system", "objective", "builtin", "visibility", "owner", "created")
    list_filter = ("builtin", BySystem, "visibility")
    list_select_related = ("owner",)
    search_fields = ("key", "owner__username")
    show_facets = admin.ShowFacets.NEVER
    actions = ("run_now", "duplicate", "export")
    change_list_template = "admin_scenarios.html"
    add_form_template = change_form_template = "admin_scenario.html"

    @admin.display(description=__("title"))
    def title(self, scenario):
        """The title in the language in force."""
        return titled(scenario)

    @admin.display(description=__("system"))
    def system(self, scenario):
        """What it simulates."""
        return system_of(scenario)

    def get_search_results(self, request, queryset, search_term):
        """Also by the title, in either language."""
        return search.matching(queryset, search_term, *self.search_fields), False

    @admin.display(description=__("SLO"))
    def objective(self, scenario):
        """What its clients are promised."""
        return format_slo(scenario.document.get("objective"))

    def has_change_permission(self, request, obj=None):
        """Built-in Scenarios stay as their files say."""
        return super().has_change_permission(request, obj) and not (obj and obj.builtin)

    def has_delete_permission(self, request, obj=None):
        """Built-in Scenarios come back with the next start."""
        return super().has_delete_permission(request, obj) and not (obj and obj.builtin)

    def get_deleted_objects(self, objs, request):
        """What would go; its earlier versions go with it, and its runs stay."""
        going = [titled(scenario) for scenario in objs if not scenario.builtin]
        return going, {self.opts.verbose_name_plural: len(going)}, set(), []

    def delete_queryset(self, request, queryset):
        """The list's own action leaves built-in ones alone too."""
        super().delete_queryset(request, queryset.filter(builtin=False))

    def save_model(self, request, scenario, form, change):
        """A new Scenario without an owner is its maker's."""
        if not change:
            scenario.owner = scenario.owner or request.user
            scenario.origin = editor.origin_of(request)
        before = Scenario.objects.get(pk=scenario.pk).document if change else scenario.document
        super().save_model(request, scenario, form, change)
        versions.record_change(scenario, before, who_of(request))

    def get_changeform_initial_data(self, request):
        """A new Scenario begins as the address says."""
        return {"document": editor.first_text(request), "owner": request.user.pk}

    def render_change_form(self, request, context, add=False, change=False, form_url="", obj=None):
        """The set-up form of the site, around the document."""
        editable = self.has_change_permission(request, obj) if obj else True
        more = editor.context(request, obj, context["adminform"].form, editable)
        return super().render_change_form(request, {**context, **more}, add, change, form_url, obj)

    def response_add(self, request, obj, post_url_continue=None):
        """"Save and run" opens the stage."""
        return self._running(request, obj) or super().response_add(request, obj, post_url_continue)

    def response_change(self, request, obj):
        """"Save and run" opens the stage."""
        return self._running(request, obj) or super().response_change(request, obj)

    def _running(self, request, scenario):
        if "_run" not in request.POST:
            return None
        try:
            return redirect("run", id=create_run(scenario.document, who_of(request), scenario=scenario).pk)
        except Mistake as slip:
            self.message_user(request, slip.say(_), messages.ERROR)
            return redirect("admin:runs_scenario_change", scenario.pk)

    def history_view(self, request, object_id, extra_context=None):
        """What it was, and the way back."""
        scenario = self.get_object(request, unquote(object_id))
        if scenario is None:
            return self._get_obj_does_not_exist_redirect(request, self.opts, object_id)
        if not (self.has_change_permission(request, scenario) if request.method == "POST" else self.has_view_permission(request, scenario)):
            raise PermissionDenied
        return version_history.view(request, scenario, {"editable": self.has_change_permission(request, scenario),
                                                       "log": LogEntry.objects.filter(object_id=scenario.pk, content_type__model="scenario")[:50]})

    @admin.action(description=__("Run now"), permissions=["view"])
    def run_now(self, request, queryset):
        """Start a Run of each."""
        for scenario in queryset:
            try:
                run = create_run(scenario.document, who_of(request), scenario=scenario)
            except Mistake as slip:
                self.message_user(request, f"{scenario.key}: {slip.say(_)}", messages.ERROR)
            else:
                link = format_html('<a href="{}">{}</a>', reverse("run", args=[run.pk]), scenario.key)
                self.message_user(request, format_html(_("Started: {link}"), link=link))

    @admin.action(description=__("Duplicate"), permissions=["add"])
    def duplicate(self, request, queryset):
        """A private copy of each, of one's own."""
        for scenario in queryset:
            copy = shelf.save_scenario(editor.build_copy(scenario), who_of(request), origin=scenario)
            self.message_user(request, _("{key} is a copy of {original}.").format(key=copy.key, original=scenario.key))
        return redirect("admin:runs_scenario_change", copy.pk) if len(queryset) == 1 else None

    @admin.action(description=__("Export as JSON"), permissions=["view"])
    def export(self, request, queryset):
        """A file that "Import" reads."""
        rows = [{"key": scenario.key, "document": scenario.document} for scenario in queryset.order_by("key")]
        answer = HttpResponse(json.dumps(rows, ensure_ascii=False, indent=1), content_type="application/json")
        answer["Content-Disposition"] = 'attachment; filename="distviz-scenarios.json"'
        return answer

    def get_urls(self):
        """The import page and that of the home page beside the admin's own."""
        return [path("import/", self.admin_site.admin_view(self.import_view), name="runs_scenario_import"),
                path("home/", self.admin_site.admin_view(home_page.view), name="runs_scenario_home"), *super().get_urls()]

    def import_view(self, request):
        """Upload a JSON file; nothing is kept unless all of it is right."""
        if not self.has_add_permission(request):
            raise PermissionDenied
        form = ImportForm(request.POST or None, request.FILES or None)
        if request.method == "POST" and form.is_valid():
            try:
                made = documents(form.cleaned_data["file"], who_of(request))
            except Mistake as slip:
                form.add_error("file", slip.say(_))
            else:
                self.message_user(request, _("Imported: {keys}").format(keys=", ".join(row.key for row in made)))
                return HttpResponseRedirect(reverse("admin:runs_scenario_changelist"))
        context = {**self.admin_site.each_context(request), "form": form, "title": _("Import scenarios"),
                   "opts": self.model._meta}
        return render(request, "admin_import.html", context)


class LookedAt(work_actions.DeletesWithReserve, Listed):
    """Read-only, but it can be deleted."""

    def get_deleted_objects(self, objs, request):
        """What would go, without its parts: a Run may have thousands."""
        going = work_actions.deletion_summary(objs, who_of(request))
        return going, {self.opts.verbose_name_plural: len(objs)}, set(), work_actions.blocking_links(objs)


class WorkAdmin(LookedAt):
    """What workers compute can be stopped, and removed."""

    actions = ("stop",)
    more = ("identity", "begun_with", "engine_version")
    list_select_related = ("scenario", "owner")
    search_fields = ("id", "owner__username", "scenario__key")

    def get_search_results(self, request, queryset, search_term):
        """Also by the title, in either language."""
        return search.matching(queryset, search_term, *self.search_fields), False

    def render_change_form(self, request, context, *rest, obj=None, **more):
        """Under the title that it has elsewhere."""
        return super().render_change_form(request, {**context, "title": titled(obj), "subtitle": None}, *rest, obj=obj, **more)

    @admin.display(description="ID")
    def identity(self, thing):
        """How REST and addresses call it."""
        return thing.pk

    @admin.display(description=__("scenario"))
    def begun_with(self, thing):
        """The scenario that it came from."""
        return work_actions.linked(thing.scenario)

    @admin.display(description=__("branch of"))
    def branch_of(self, thing):
        """What it branches from."""
        return work_actions.linked(thing.parent)

    @admin.action(description=__("Stop"), permissions=["delete"])
    def stop(self, request, queryset):
        """What was computed stays."""
        stopped = sum(changes.stop(thing, who_of(request)) for thing in queryset)
        self.message_user(request, _("Stopped: {count}").format(count=stopped))

    def delete_model(self, request, obj):
        """Stopped first."""
        self.delete_queryset(request, [obj])

    def delete_queryset(self, request, queryset):
        """Stopped first."""
        for slip in work_actions.remove(queryset, who_of(request)):
            self.message_user(request, slip.say(_), messages.ERROR)


@admin.register(Run)
class RunAdmin(WorkAdmin):
    """Runs, with a link to the stage."""

    address = "run"
    list_display = ("titled", "link", "state", "served", "objective_met", "seed", "maker", "visibility", "created")
    list_filter = ("state", ByMaker, "visibility")
    search_fields = (*WorkAdmin.search_fields, "digest")
    more = ("identity", "begun_with", "branch_of", "lane_of", "digest", "engine_version")

    @admin.display(description=__("comparison"))
    def lane_of(self, run):
        """The comparison that it is a lane of."""
        return work_actions.linked(run.comparison)

    @admin.display(description=__("stable and within the error limit"), boolean=True)
    def served(self, run):
        """Unknown for a protocol."""
        return (run.summary or {}).get("served")

    @admin.display(description=__("SLO met"), boolean=True)
    def objective_met(self, run):
        """Whether its objective was, where it has one."""
        return ((run.summary or {}).get("objective") or {}).get("met")


@admin.register(Recording)
class RecordingAdmin(LookedAt):
    """Recordings."""

    address = "recording"
    list_display = ("key", "link", "name", "rows", "owner", "visibility", "created")
    search_fields = ("key", "name")

    def get_queryset(self, request):
        """Without the arrays, which may be large."""
        return super().get_queryset(request).defer("arrays")


@admin.register(Hunt)
class HuntAdmin(WorkAdmin):
    """Hunts, with a link to what they found."""

    address = "hunt"
    list_display = ("titled", "link", "state", "seeds", "done", "violations", "maker", "visibility", "created")
    list_filter = ("state", "visibility")

    @admin.display(description=__("seeds completed"))
    def done(self, hunt):
        """How many seeds have been searched."""
        return hunt.tally["done"]

    @admin.display(description=__("violations"))
    def violations(self, hunt):
        """Seeds that broke a promise."""
        return hunt.tally["violations"]


@admin.register(Experiment)
class ExperimentAdmin(WorkAdmin):
    """Experiments, with a link to what they say."""

    address = "experiment"
    list_display = ("titled", "link", "state", "done", "total", "maker", "visibility", "created")
    list_filter = ("state", "visibility")


@admin.register(Comparison)
class ComparisonAdmin(WorkAdmin):
    """Comparisons, with a link to the stage."""

    address = "compare"
    list_display = ("titled", "link", "maker", "visibility", "created")
    more = ("identity", "begun_with", "branch_of")
