from __future__ import annotations

from collections import Counter

from bot.handlers import ACTIONS, VERBS
from bot.text import words
from bot.views.components.help import ALIASES, FIRST, GROUPS, IN_WELSH, MEANT, first, page
from bot.views.duties.home import PAGES
from tests.text.written import parsed
from tests.views.reading import buttons


def test_every_sub_verb_stands_in_the_help_once_and_no_other():
    told = [verb for verbs in GROUPS.values() for verb in verbs]
    wrong = [f"add {verb} to GROUPS in bot/views/components/help.py" for verb in VERBS if verb not in {*told, *ALIASES}]
    wrong += [f"bot/handlers has nothing that answers {verb}" for verb in (*told, *ALIASES) if verb not in VERBS]
    wrong += [f"{verb} stands in the help twice" for verb, times in Counter([*told, *ALIASES]).items() if times > 1]
    assert not wrong, "\n".join(["not every /quorate ... is in the help once", *wrong])


def test_the_help_says_in_both_languages_what_each_sub_verb_is_for():
    missing = [
        f"add help-{group}-{verb} to bot/text/{language}/help.ftl"
        for language in ("en", "cy")
        for group, verbs in GROUPS.items()
        for verb in verbs
        if f"help-{group}-{verb}" not in parsed(language)
    ]
    assert not missing, "\n".join(["the help does not say what it is for", *missing])


def test_the_help_shows_each_sub_verb_in_both_languages():
    for language in ("en", "cy"):
        text = page(words(language)).text
        assert all(f"/quorate {verb}" in text for verbs in GROUPS.values() for verb in verbs), language


def test_the_help_begins_with_what_most_people_want_each_with_its_button():
    shown = first(words())
    assert "vote, duties, decisions, open, meeting, alternate." in shown.text
    tapped = [(one["action_id"], one["value"]) for one in buttons(shown.blocks)]
    assert tapped == [*((action, verb) for verb, action in FIRST.items()), ("home.help", "all")]
    assert {action for action, _ in tapped} <= ACTIONS.keys()
    for row in shown.blocks[1:]:
        assert len({one["action_id"] for one in row["elements"]}) == len(row["elements"]), "Slack takes each once a row"


def test_what_was_not_understood_is_named_with_the_nearest():
    assert "“/quorate votte”, so nothing was done. Did you mean /quorate vote?" in first(words(), "votte").text
    near = first(words(), "vot", "cluster-2026-1")
    assert near.text == (
        "I do not know “/quorate vot”, so nothing was done. Did you mean /quorate vote cluster-2026-1?"
    )
    assert [(one["action_id"], one["value"]) for one in buttons(near.blocks)] == [
        ("decision.chosen", "vote cluster-2026-1"),
        ("home.help", "all"),
    ]
    welsh = buttons(first(words("cy"), "cyfarfd").blocks)[0]
    assert (welsh["text"]["text"], welsh["value"]) == ("/quorate cyfarfod", "meeting")
    assert first(words(), "xyzzy").text.startswith("I do not know “/quorate xyzzy”, so nothing was done. What would")


def test_what_people_call_a_sub_verb_is_none_itself_and_leads_to_one():
    assert set(MEANT.values()) <= VERBS.keys()
    assert not MEANT.keys() & {*VERBS, *IN_WELSH}


def test_every_page_that_the_home_tab_offers_can_be_opened():
    assert {f"home.{name}" for name in PAGES} == {name for name in ACTIONS if name.startswith("home.")}
