"""Opens a concept's page and answers its question."""

from simulator.scenarios.course import library
from tests.browser.conftest import CONCEPT


def open_concept(page, address):
    page.goto(address)
    page.locator(".live-transport:not([inert])").wait_for()


def answer(page, right):
    question = library.page(CONCEPT).question
    choice = next(choice for choice in question.choices if (choice.key == question.answer) == right)
    page.get_by_role("radio", name=choice.label.en, exact=True).check()
    page.get_by_role("button", name="Run it and see").click()
