"""Recipes for the guides to the course, classes, assignments, live presentations and the admin."""

import re
from collections.abc import Iterator
from contextlib import closing, contextmanager

from playwright.sync_api import expect

from simulator.course.library import lesson
from tests.front.hands import choose_from
from tests.tools.doc_pictures.visit import SECOND_NS, Visit

CHAPTERS = ("basics", "failures", "load-balancing")
STEPS_DONE = {"Student 1": 30, "Student 2": 17, "Student 3": 10, "Student 4": 3}
CHALLENGE = "raft-two-leaders"
ATTEMPTS = {"Student 1": ["isolate"], "Student 2": ["crash", "isolate"], "Student 3": ["crash"]}
"""The faults that each student tries on the leader. Isolating it solves the challenge."""


def take_lesson(visit: Visit) -> bytes:
    visit.page.emulate_media(reduced_motion="reduce")  # a picture opens at its question
    visit.page.goto("/learn/lessons/load-balancing/")
    step = visit.page.locator("#unequal-cost")
    step.locator("figure").wait_for()
    visit.page.wait_for_function("() => !document.querySelector('.figure-pending')", polling=500)
    visit.scroll_to(step)
    return visit.photograph()


def follow_class(visit: Visit) -> bytes:
    page = visit.page
    page.goto("/classes/new/")
    page.get_by_label("Title").fill("Distributed systems, spring term")
    for number in range(len(CHAPTERS)):
        page.get_by_role("checkbox").nth(number).check()
    visit.press("Create link")
    page.wait_for_url(re.compile("/classes/[0-9a-f-]{36}/"))
    steps = [(chapter, step) for chapter in CHAPTERS for step in lesson(chapter, "en").steps]
    for name, count in STEPS_DONE.items():
        with _meet_student(visit) as student:
            student.page.goto(page.url)
            student.page.get_by_label("Your name").fill(name)
            student.press("Join the class")
            student.page.wait_for_url("**/learn/")
            for chapter, step in steps[:count]:
                student.post("course/answers", concept=f"{chapter}/{step.key}", choice=step.answer or "_done")
    page.reload()
    return visit.photograph(height=640)


def collect_submissions(visit: Visit) -> bytes:
    assignment = visit.post("assignments", title="Week 3: consensus", challenges=[CHALLENGE, "paxos-stop-the-vote"])
    for number, (name, faults) in enumerate(ATTEMPTS.items()):
        with _meet_student(visit) as student:
            start = student.post(f"challenges/{CHALLENGE}/runs")
            student.wait_until_done(f"runs/{start['id']}")
            at_ns = 2 * SECOND_NS + number * SECOND_NS // 10  # identical runs would be marked as copies
            for fault in faults:
                run = student.compute(f"runs/{start['id']}/branch", at_ns=at_ns, action={"kind": fault, "target": "server-0"})
                student.post(f"assignments/{assignment['id']}/hand-ins", challenge=CHALLENGE, run=run["id"], name=name)
    visit.page.goto(f"/assignments/{assignment['id']}/")
    return visit.photograph(height=620)


def present_run(visit: Visit) -> bytes:
    run = visit.compute("runs", scenario="raft-log-repair")
    visit.open_stage(run["url"], 2.02)
    choose_from(visit.page, "Share", "Present to a class")
    expect(visit.page.locator(".lesson-large")).not_to_be_empty()
    return visit.photograph()


def write_scenario(visit: Visit) -> bytes:
    page = visit.page
    (password,) = re.findall(r"with the password (\S+)", "\n".join(visit.stack.lines))
    page.goto("/accounts/login/?next=/admin/runs/scenario/")
    page.get_by_label("Username").fill("admin")
    page.get_by_label("Password", exact=True).fill(password)
    page.get_by_role("main").get_by_role("button", name="Sign in").click()
    page.get_by_role("link", name="Add scenario").click()
    page.get_by_label("Start from a copy of").select_option(label="Raft: leader in a minority partition")
    visit.press("Start")
    page.get_by_label("Title English", exact=True).fill("Raft: a partition among seven servers")
    servers = page.get_by_label("Servers", exact=True)
    servers.fill("7")
    page.get_by_text("2 changes").click()
    visit.scroll_to(servers, margin=56)
    return visit.photograph()


@contextmanager
def _meet_student(teacher: Visit) -> Iterator[Visit]:
    with closing(Visit(teacher.browser, teacher.stack)) as student:
        yield student
