import re
from collections import Counter

import pytest

from bot.handlers import VERBS
from bot.services.participants.body_roles import Standing
from bot.text import words
from bot.views.components.help import ALIASES, GROUPS, IN_WELSH, MEANT, UNLISTED, first, page
from tests.support.text.written import parsed
from tests.support.views.reading import buttons, read


def test_every_sub_verb_stands_in_the_help_once_and_no_other():
    told = [verb for verbs in GROUPS.values() for verb in verbs]
    wrong = [f"add {verb} to GROUPS in bot/views/components/help.py" for verb in VERBS if verb not in {*told, *ALIASES}]
    wrong += [f"bot/handlers has nothing that answers {verb}" for verb in (*told, *ALIASES) if verb not in VERBS]
    wrong += [f"{verb} stands in the help twice" for verb, times in Counter([*told, *ALIASES]).items() if times > 1]
    assert not wrong, "\n".join(["not every /quorate ... is in the help once", *wrong])


def list_commands(message):
    return re.findall(r"^`/quorate (\S+)`", "\n".join(read(message.blocks)), re.MULTILINE)


@pytest.mark.parametrize(
    ("standing", "commands"),
    [
        (Standing.NONE, "setup"),
        (Standing.MEMBER, "vote declare away meetings decisions todo"),
        (Standing.OFFICER, "vote declare away meetings decisions todo new run admin"),
    ],
)
def test_help_lists_the_commands_of_a_role(standing, commands):
    assert list_commands(first(words(), standing=standing)) == commands.split()
    assert [IN_WELSH[name] for name in list_commands(first(words("cy"), standing=standing))] == commands.split()


@pytest.mark.parametrize("language", ["en", "cy"])
def test_the_full_list_describes_every_listed_command(language):
    listed = [IN_WELSH.get(name, name) for name in list_commands(page(words(language)))]
    assert sorted(listed) == sorted(verb for verbs in GROUPS.values() for verb in verbs if verb not in UNLISTED)
    assert [verb for verb in listed if f"help-{verb}" not in parsed(language)] == []


def test_help_links_to_home_and_to_the_full_list():
    home, everything = buttons(first(words(), home_url="slack://app?tab=home").blocks)
    assert (home["text"]["text"], home["url"]) == ("Open Home", "slack://app?tab=home")
    assert (everything["text"]["text"], everything["action_id"]) == ("All commands", "home.help")


def test_an_unknown_command_is_named_above_the_help_with_a_button_for_the_nearest():
    message = first(words(), "vot", "cluster-2026-1")
    assert read(message.blocks)[:2] == ["There’s no command called “vot”.", "What do you want to do?"]
    nearest = buttons(message.blocks)[0]
    assert (nearest["action_id"], nearest["value"]) == ("decision.chosen", "vote cluster-2026-1")
    welsh = buttons(first(words("cy"), "cyfarfd").blocks)[0]
    assert (welsh["text"]["text"], welsh["value"]) == ("/quorate cyfarfod", "meeting")
    assert [button["action_id"] for button in buttons(first(words(), "xyzzy").blocks)] == ["home.help"]


@pytest.mark.parametrize("typed", ["start", "schedule", "postpone", "export", "are", "unpublish", "meetins"])
def test_nothing_is_suggested_for_another_word_or_if_two_commands_are_as_near(typed):
    assert [button["action_id"] for button in buttons(first(words(), typed, "meeting").blocks)] == ["home.help"]


@pytest.mark.parametrize(("typed", "command"), [("calender", "calendar"), ("decison", "decisions")])
def test_two_spellings_of_one_command_are_one_suggestion(typed, command):
    assert buttons(first(words(), typed).blocks)[0]["text"]["text"] == f"/quorate {command}"


def test_what_people_call_a_sub_verb_is_none_itself_and_leads_to_one():
    assert set(MEANT.values()) <= VERBS.keys()
    assert not MEANT.keys() & {*VERBS, *IN_WELSH}
