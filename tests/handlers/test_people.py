"""People as Slack knows them: listed in the background at the start, and looked up before they are given a part."""

import asyncio
from types import SimpleNamespace

import aiohttp
import pytest
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.handlers.core import people
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.people import fetch_all_people, fetch_person_if_unknown, read_person
from bot.services.bodies.languages import ChooseLanguage, Language, choose_language
from bot.services.bodies.profiles import PersonQuery, is_known
from bot.services.consequences import open_store
from storage.facts import Act, PersonKind
from tests.support.databases import sqlite_url
from tests.support.waiting import TIMEOUT_SECONDS

TEAM = "T1"
TAP = SimpleNamespace(act=Act(team=TEAM, person="U1"))


class Slack:
    """Answers as it is told to; an answer that is an error is raised."""

    def __init__(self, *answers):
        self.answers = list(answers)
        self.asked = []

    async def users_info(self, **asked):
        return self._next(asked)

    async def users_list(self, **asked):
        return self._next(asked)

    def _next(self, asked):
        self.asked.append(asked)
        answer = self.answers.pop(0)
        if isinstance(answer, Exception):
            raise answer
        return answer


def profile(ident, **more):
    return {"id": ident, "name": ident.lower(), "team_id": TEAM, **more}


def refused(status, code="ratelimited", **headers):
    said = {"ok": False, "error": code}
    return SlackApiError(
        "no", AsyncSlackResponse(client=None, http_verb="", api_url="", req_args={}, data=said, headers=headers, status_code=status)
    )  # fmt: skip


@pytest.fixture
async def store(tmp_path):
    made = open_store(sqlite_url(tmp_path))
    await made.start()
    yield made
    await made.stop()


async def _known(store, person):
    return await store.read(is_known, PersonQuery(act=TAP.act, person=person))


async def test_somebody_unknown_is_looked_up_once_and_then_known(store):
    slack = Slack({"user": profile("U9")})
    context = HandlerContext(store, slack)
    context.begin()
    await fetch_person_if_unknown(context, TAP, "U9")
    await fetch_person_if_unknown(context, TAP, "U9")
    assert slack.asked == [{"user": "U9", "include_locale": True}]
    assert await _known(store, "U9")


@pytest.mark.parametrize("trouble", [refused(429), aiohttp.ClientConnectionError(), TimeoutError()])
async def test_where_slack_does_not_answer_they_stay_unknown_and_nothing_breaks(store, trouble):
    await fetch_person_if_unknown(HandlerContext(store, Slack(trouble)), TAP, "U9")
    assert not await _known(store, "U9")


async def test_a_change_of_language_or_time_zone_in_one_process_reaches_the_next_request_in_another(store):
    first, second = HandlerContext(store, Slack()), HandlerContext(store, Slack())

    async def set_zone(zone):
        await people.on_user_change(first, SimpleNamespace(act=TAP.act, event={"user": profile("U1", tz=zone)}))

    async def read_in_new_request():
        second.begin()
        words = await second.words(TAP)
        return words.language, words.reader_zones

    await asyncio.create_task(set_zone("Europe/London"))
    assert await asyncio.create_task(read_in_new_request()) == ("en", {"Europe/London"})
    await asyncio.create_task(set_zone("Asia/Tokyo"))
    await first.run(choose_language, ChooseLanguage(act=TAP.act, language=Language.WELSH))
    assert await asyncio.create_task(read_in_new_request()) == ("cy", {"Asia/Tokyo"})


async def test_all_pages_are_read_and_what_slack_refuses_is_asked_again(store, monkeypatch):
    pauses = []

    async def pause(seconds):
        pauses.append(seconds)

    monkeypatch.setattr(people.asyncio, "sleep", pause)
    first = {"members": [profile("U1"), profile("U2")], "response_metadata": {"next_cursor": "two"}}
    last = {"members": [profile("U3", is_restricted=True)], "response_metadata": {"next_cursor": ""}}
    slack = Slack(first, refused(429, **{"Retry-After": "7"}), aiohttp.ClientConnectionError(), last)
    await asyncio.wait_for(fetch_all_people(HandlerContext(store, slack), TEAM), TIMEOUT_SECONDS)
    assert [asked["cursor"] for asked in slack.asked] == ["", "two", "two", "two"]
    assert pauses == [people.PAGE_PAUSE, 7.0, people.RETRY_SECONDS]
    assert all([await _known(store, one) for one in ("U1", "U2", "U3")])


async def test_a_list_whose_place_slack_has_forgotten_is_read_again_from_its_first_page(store, monkeypatch):
    async def pause(_):
        pass

    monkeypatch.setattr(people.asyncio, "sleep", pause)
    first = {"members": [profile("U1")], "response_metadata": {"next_cursor": "two"}}
    last = {"members": [profile("U2")], "response_metadata": {"next_cursor": ""}}
    cut_off = SlackApiError("half an answer", SimpleNamespace(status=200, headers={}))
    slack = Slack(first, cut_off, refused(200, "invalid_cursor"), first, last)
    await asyncio.wait_for(fetch_all_people(HandlerContext(store, slack), TEAM), TIMEOUT_SECONDS)
    assert [asked["cursor"] for asked in slack.asked] == ["", "two", "two", "", "two"]


@pytest.mark.parametrize(
    ("more", "kind"),
    [
        ({}, PersonKind.MEMBER),
        ({"deleted": True, "is_restricted": True}, PersonKind.DEACTIVATED),
        ({"is_bot": True}, PersonKind.BOT),
        ({"is_stranger": True}, PersonKind.STRANGER),
        ({"team_id": "T2"}, PersonKind.STRANGER),
        ({"is_restricted": True}, PersonKind.GUEST),
        ({"is_ultra_restricted": True}, PersonKind.GUEST),
    ],
)
def test_what_somebody_is_follows_from_their_profile(more, kind):
    assert read_person(TEAM, profile("U1", **more)).kind is kind


@pytest.mark.parametrize(
    ("locale", "language"), [("cy-GB", "cy"), ("cy", "cy"), ("en-GB", "en"), ("fr-FR", "en"), (None, "en")]
)
def test_slacks_own_locale_is_the_first_guess_at_the_language(locale, language):
    assert read_person(TEAM, profile("U9", locale=locale)).language == language


@pytest.mark.parametrize(
    ("given", "name"),
    [
        ({"real_name": "Anita Desai", "profile": {"real_name": "A. Desai"}}, "Anita Desai"),
        ({"deleted": True, "profile": {"real_name": "Anita Desai"}}, "Anita Desai"),
        ({"deleted": True, "profile": {"real_name": ""}}, "u1"),
    ],
)
def test_somebody_keeps_their_name_when_their_account_is_closed(given, name):
    assert read_person(TEAM, profile("U1", **given)).name == name
