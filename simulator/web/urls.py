"""Every address of the product. The socket's own is in socket/routing.py."""

from django.conf import settings
from django.contrib import admin
from django.contrib.auth import views as auth
from django.urls import include, path
from django.views.generic import RedirectView
from django.views.i18n import JavaScriptCatalog

from simulator.web import home, new_scenario, pages
from simulator.web.accounts import organisation
from simulator.web.accounts import pages as account_pages
from simulator.web.challenges import pages as challenge_pages
from simulator.web.course import class_pages
from simulator.web.course import lesson_pages as course_lessons
from simulator.web.course import pages as course_pages
from simulator.web.experiments import pages as experiment_pages
from simulator.web.histories import pages as history_pages
from simulator.web.hunts import pages as hunt_pages
from simulator.web.presentations import pages as lesson_pages
from simulator.web.my_work.api import WorkRow
from simulator.web.my_work.pages import my_work
from simulator.web.sharing import embed, open_link
from simulator.web.signing import SignIn
from simulator.web.workbench import pages as workbench_pages
from simulator.web.workbench.diagrams import DiagramDocument

admin.autodiscover()

urlpatterns = [
    path("", pages.gallery, name="gallery"),
    path("texts/", home.texts, name="texts"),
    path("search-index/", home.index, name="search-index"),
    path("demonstration/", home.demonstrate, name="demonstration"),
    path("scenarios/<slug:key>/", pages.scenario, name="scenario"),
    path("new/", new_scenario.choose_system, name="system-choice"),
    path("new/<slug:key>/", pages.scenario_new, name="scenario-new"),
    path("learn/", course_pages.overview, name="learn"),
    path("learn/glossary/", course_pages.glossary, name="learn-glossary"),
    path("learn/lessons/<slug:chapter>/", course_lessons.lesson, name="learn-lesson"),
    path("learn/lessons/<slug:chapter>/<slug:language>/steps/<slug:step>/", course_lessons.late_step, name="learn-lesson-step"),
    path("learn/lessons/<slug:chapter>/<slug:language>/runs/<slug:step>/", course_lessons.runs, name="learn-lesson-runs"),
    path("learn/lessons/<slug:chapter>/<slug:language>/start/<int:index>/", course_lessons.start, name="learn-lesson-start"),
    path("learn/<slug:key>/", course_pages.concept, name="learn-concept"),
    path("learn/<slug:key>/start/", course_pages.start, name="learn-start"),
    path("learn/<slug:key>/trace/<int:lane>/", course_pages.trace, name="learn-trace"),
    path("test/", pages.editor, name="editor"),
    path("draw/", workbench_pages.draw, name="draw"),
    path("draw/<uuid:id>/", workbench_pages.draw, name="diagram"),
    path("draw/<uuid:id>/document/", DiagramDocument.as_view(), name="diagram-document"),
    path("runs/", my_work, name="runs"),
    path("runs/rows/<uuid:key>/", WorkRow.as_view(), name="work-row"),
    path("runs/<uuid:id>/", pages.run, name="run"),
    path("open/", open_link.open_page, name="open-link"),
    path("open/preview/", open_link.LinkPreview.as_view()),
    path("open/runs/", open_link.LinkedRuns.as_view()),
    *(path(f"{code}/run.html", RedirectView.as_view(pattern_name="open-link", query_string=True)) for code, _name in settings.LANGUAGES),
    path("compare/new/", pages.compare_new, name="compare-new"),
    path("compare/<uuid:id>/", pages.compare, name="compare"),
    path("follow/", lesson_pages.code, name="follow"),
    path("follow/<str:code>/", lesson_pages.lesson, name="follow-lesson"),
    path("embed/runs/<uuid:id>/", embed.run, name="embed-run"),
    path("embed/compare/<uuid:id>/", embed.compare, name="embed-compare"),
    path("hunts/", hunt_pages.hunts, name="hunts"),
    path("hunts/new/", hunt_pages.new, name="hunt-new"),
    path("hunts/<uuid:id>/", hunt_pages.hunt, name="hunt"),
    path("hunts/<uuid:id>/cancel/", hunt_pages.cancel, name="hunt-cancel"),
    path("hunts/<uuid:id>/run/", hunt_pages.run, name="hunt-run"),
    path("experiments/", experiment_pages.experiments, name="experiments"),
    path("experiments/new/", experiment_pages.new, name="experiment-new"),
    path("experiments/<uuid:id>/", experiment_pages.experiment, name="experiment"),
    path("judge/", history_pages.judge, name="judge"),
    path("challenges/", challenge_pages.challenges, name="challenges"),
    path("challenges/new/", challenge_pages.new, name="challenge-new"),
    path("challenges/<slug:key>/", challenge_pages.challenge, name="challenge"),
    path("challenges/<slug:key>/edit/", challenge_pages.edit, name="challenge-edit"),
    path("challenges/<slug:key>/delete/", challenge_pages.delete, name="challenge-delete"),
    path("assignments/new/", challenge_pages.assignment_new, name="assignment-new"),
    path("assignments/<uuid:id>/", challenge_pages.assignment, name="assignment"),
    path("classes/", class_pages.classes, name="classes"),
    path("classes/new/", class_pages.edit, name="class-new"),
    path("classes/<uuid:id>/", class_pages.course_class, name="class"),
    path("classes/<uuid:id>/edit/", class_pages.edit, name="class-edit"),
    path("classes/<uuid:id>/join/", class_pages.join, name="class-join"),
    path("classes/<uuid:id>/leave/", class_pages.leave, name="class-leave"),
    path("classes/<uuid:id>/remove/", class_pages.remove, name="class-remove"),
    path("classes/<uuid:id>/submit-run/", class_pages.submit_run, name="class-submit-run"),
    path("classes/<uuid:id>/withdraw-run/", class_pages.withdraw_run, name="class-withdraw-run"),
    path("classes/<uuid:id>/delete/", class_pages.delete, name="class-delete"),
    path("recordings/", pages.recordings, name="recordings"),
    path("recordings/<slug:key>/", pages.recording, name="recording"),
    path("systems/<slug:key>/", pages.system, name="system"),
    path("accounts/login/", SignIn.as_view(), name="login"),
    path("accounts/", account_pages.account, name="account"),
    path("accounts/tokens/", account_pages.new_token, name="token-new"),
    path("accounts/tokens/<str:key>/revoke/", account_pages.revoke_token, name="token-revoke"),
    path("accounts/password/", account_pages.Password.as_view(), name="password"),
    path("accounts/forgotten/", account_pages.ForgottenPassword.as_view(), name="forgotten"),
    path("accounts/reset/<uidb64>/<token>/", account_pages.NewPassword.as_view(), name="password_reset_confirm"),
    path("accounts/organisation/", organisation.ask, name="organisation"),
    path("accounts/organisation/callback/", organisation.callback, name="organisation-callback"),
    path("accounts/logout/", auth.LogoutView.as_view(), name="logout"),
    path("i18n/", include("django.conf.urls.i18n")),
    path("jsi18n/", JavaScriptCatalog.as_view(packages=["simulator.web"]), name="jsi18n"),
    path("api/", include("simulator.web.api.urls")),
    path("admin/login/", RedirectView.as_view(pattern_name="login", query_string=True)),
    path("admin/", admin.site.urls),
]

handler400 = "simulator.web.errors.bad_request"
handler403 = "simulator.web.errors.forbidden"
handler404 = "simulator.web.errors.not_found"
handler500 = "simulator.web.errors.server_error"
