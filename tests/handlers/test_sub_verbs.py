"""What is typed after /quorate in Welsh, or as if it were a vote, finds its way."""

import pytest

from bot.handlers import VERBS
from bot.handlers.core.commands import make_fallback_handler
from bot.handlers.core.interactions import Interaction
from bot.text import words
from bot.views.components.help import IN_WELSH
from storage.facts import Act


class Reader:
    """A handler context that knows the language of whoever types, and no body."""

    def __init__(self, language="en"):
        self.said = words(language)

    async def words(self, _tap):
        return self.said

    async def read(self, _query, _command):
        return ()


async def taken(name, text="", language="en"):
    """The sub-verb that is carried out, with what stands after it."""
    found = []

    def by(verb):
        async def handler(_context, tap):
            found.append((verb, tap.name, tap.text))

        return handler

    act = Act(team="T1", person="U1", request="r", via="command")
    await make_fallback_handler({verb: by(verb) for verb in VERBS})(
        Reader(language), Interaction(act=act, name=name, text=text)
    )
    (one,) = found
    return one


async def test_sub_verbs_are_known_in_welsh():
    assert set(IN_WELSH.values()) <= set(VERBS)
    assert not IN_WELSH.keys() & VERBS.keys()
    for typed, verb in (("cymorth", "help"), ("cyfarfod", "meeting"), ("cofnodion", "minutes"), ("penderfyniadau", "decisions")):  # fmt: skip
        assert await taken(typed, "x") == (verb, verb, "x")


@pytest.mark.parametrize(("name", "text"), [("yes", ""), ("i", "agree"), ("cytuno", "")])
async def test_a_vote_typed_as_a_sub_verb_brings_the_buttons_and_that_it_is_none(name, text):
    assert await taken(name, text) == ("vote", "vote", f"{name} {text}".strip())


@pytest.mark.parametrize(
    ("name", "text", "language", "verb"),
    [
        ("your", "votes", "en", "votes"),
        ("deputies", "and proxies", "en", "acting"),
        ("register", "of interests", "en", "interests"),
        ("log", "penderfyniadau", "cy", "decisions"),
        # Labels from earlier versions of Home.
        ("my", "votes", "en", "votes"),
        ("who", "acts for whom", "en", "acting"),
        ("declared", "interests", "en", "interests"),
        ("cofrestr", "", "cy", "decisions"),
    ],
)
async def test_what_stands_on_a_button_of_the_home_tab_can_be_typed(name, text, language, verb):
    assert await taken(name, text, language) == (verb, verb, "")


async def test_what_people_call_it_otherwise_is_understood_and_all_else_brings_help():
    assert await taken("why", "cluster-2026-1") == ("explain", "explain", "cluster-2026-1")
    assert await taken("nonsense") == ("help", "nonsense", "")
