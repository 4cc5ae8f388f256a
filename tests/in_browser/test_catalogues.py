"""The catalogues that the browser's packages add to the main one."""

from importlib import import_module

from simulator.reports.language import translator


def test_a_text_without_a_translation_stays_as_it_is_when_two_packages_add_the_same_catalogue():
    import_module("simulator.browser_engine.editor")
    import_module("simulator.browser_engine.studies")
    assert translator("zh-hans")("in no catalogue") == "in no catalogue"
