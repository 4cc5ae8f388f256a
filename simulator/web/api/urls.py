"""Addresses of the REST floor."""

from django.urls import path, re_path

from simulator.web.api import docs, scenarios, systems
from simulator.web.api.keyed_routes import share_with_keys
from simulator.web.api.shared_routes import list_shared_urls
from simulator.web.challenges import api as challenges
from simulator.web.course import api as course
from simulator.web.experiments import api as experiments, downloads, questions_api as questions, repeats_api as repeats
from simulator.web.experiments import tables_api as tables
from simulator.web.histories import api as histories
from simulator.web.hunts import api as hunts
from simulator.web.recordings import api as recordings, edit_api, proxy_api
from simulator.web.runs import api as runs
from simulator.web.sharing import api as sharing
from simulator.web.workbench import api as workbench

SCENARIO = path("scenarios/<slug:key>/", scenarios.OneScenario.as_view())

ROUTES = [
    *list_shared_urls(),  # those that an interactive site answers too: simulator/routes/table.py
    path("", docs.Root.as_view(), name="api"),
    path("schema/", docs.Schema.as_view(), name="api-schema"),
    path("docs/", docs.page, name="api-docs"),
    path("systems/", systems.Systems.as_view()),
    path("systems/<slug:key>/", systems.OneSystem.as_view()),
    path("systems/<slug:key>/schema/", systems.ConfigSchema.as_view()),
    path("scenarios/", scenarios.Scenarios.as_view()),
    SCENARIO,
    path("runs/import/", runs.Import.as_view()),
    path("runs/<uuid:id>/anew/", runs.Anew.as_view()),
    path("runs/<uuid:id>/segments/", runs.Segments.as_view()),
    path("runs/<uuid:id>/segments/<int:number>/", runs.OneSegment.as_view(), name="api-segment"),
    path("runs/<uuid:id>/segments/<int:number>/ahead/", workbench.SegmentAhead.as_view()),
    path("runs/<uuid:id>/summary/", runs.Summary.as_view()),
    path("runs/<uuid:id>/file.html", sharing.RunFile.as_view(), name="api-run-file"),
    path("comparisons/<uuid:id>/file.html", sharing.ComparisonFile.as_view(), name="api-comparison-file"),
    path("hunts/", hunts.Hunts.as_view()),
    path("hunts/<uuid:id>/", hunts.OneHunt.as_view()),
    path("hunts/<uuid:id>/cancel/", hunts.Cancel.as_view()),
    path("experiments/", experiments.Experiments.as_view()),
    path("experiments/proposal/", experiments.Proposal.as_view()),
    path("experiments/<uuid:id>/", experiments.OneExperiment.as_view()),
    path("experiments/<uuid:id>/cancel/", experiments.Cancel.as_view()),
    path("experiments/<uuid:id>/cells/<int:number>/", experiments.OneCell.as_view()),
    path("experiments/<uuid:id>/cells/<int:number>/run/", experiments.RunCell.as_view()),
    *downloads.URLS,
    path("repeats/", repeats.Repeats.as_view()),
    path("repeats/<uuid:id>/", repeats.OneRepeats.as_view()),
    path("questions/", questions.Questions.as_view()),
    path("questions/<uuid:id>/", questions.OneQuestion.as_view()),
    path("questions/<uuid:id>/run/", questions.OpenRun.as_view()),
    path("questions/<uuid:id>/compare/", questions.Compare.as_view()),
    path("questions/<uuid:id>/apply/", questions.Apply.as_view()),
    path("questions/<uuid:id>/results.csv", questions.ResultsCSV.as_view()),
    path("fixes/", tables.Searches.as_view()),
    path("fixes/<uuid:id>/", tables.OneSearch.as_view()),
    path("fixes/<uuid:id>/watch/", tables.WatchFix.as_view()),
    path("fixes/<uuid:id>/scenario/", tables.FixedScenario.as_view()),
    path("fixes/<uuid:id>/patch/", tables.Patch.as_view()),
    path("fixes/<uuid:id>/results.json", tables.FixJSON.as_view()),
    path("fixes/<uuid:id>/report.html", tables.FixReport.as_view()),
    path("judge/", histories.Judge.as_view(), name="api-judge"),
    path("challenges/", challenges.Challenges.as_view()),
    path("challenges/<slug:key>/", challenges.OneChallenge.as_view()),
    path("challenges/<slug:key>/document.json", challenges.ChallengeFile.as_view()),
    path("assignments/", challenges.Assignments.as_view()),
    path("assignments/<uuid:id>/", challenges.OneAssignment.as_view()),
    path("assignments/<uuid:id>/hand-ins/", challenges.HandIns.as_view()),
    path("assignments/<uuid:id>/results.csv", challenges.ResultsCSV.as_view()),
    path("course/progress/", course.OwnProgress.as_view()),
    path("course/answers/", course.Answers.as_view()),
    path("course/scenarios/", course.Stories.as_view()),
    path("classes/<uuid:id>/progress.csv", course.ClassCSV.as_view(), name="api-class-csv"),
    path("classes/<uuid:id>/programs.csv", course.ProgramsCSV.as_view(), name="api-class-programs-csv"),
    path("recordings/", recordings.Recordings.as_view()),
    path("recordings/preview/", recordings.Preview.as_view()),
    path("recordings/architecture/", recordings.Architecture.as_view()),
    path("recordings/proxy-config/", proxy_api.ProxyConfig.as_view()),
    path("recordings/proxy-config/preview/", proxy_api.ProxyPreview.as_view()),
    path("recordings/proxy-config/stress-test/", edit_api.EditStressTest.as_view()),
    path("recordings/<slug:key>/", recordings.OneRecording.as_view()),
    re_path("^.*$", docs.Nowhere.as_view()),
]
urlpatterns = share_with_keys(ROUTES, SCENARIO)
