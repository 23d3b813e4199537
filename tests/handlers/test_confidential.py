"""What is confidential stays among the members, wherever others look: channel, messages, and whatever they can type."""

import json
from datetime import datetime

import pytest

from bot.handlers import VERBS
from tests.clauses.cluster.held import NINE, seats
from tests.clauses.room import Room
from tests.support.databases import sqlite_url
from tests.support.handlers.look_ups import find_look_ups, press_in_message, press_on_home
from tests.support.handlers.private_answers import RECORDS
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_workspace

pytestmark = pytest.mark.e2e

ZEBRA = "Zebra"
"""Stands in every word that is not for everybody."""
WHY = "It names members of staff."
MATTER = {"title": f"{ZEBRA} posts", "words": f"{ZEBRA} in three sentences", "papers": f"https://example.org/{ZEBRA}"}
OUTSIDERS = {
    "FINANCE": "is in attendance",
    "GUEST": "is a guest of the channel",
    "ALTERNATE2": "is invited for that very item",
    "PHARMACY": "is a member, and was ruled to take no part",
}
HERE = ("NURSING", *(who for who in NINE if who != "PHARMACY"))


@pytest.fixture
async def room(tmp_path):
    async with open_workspace(sqlite_url(tmp_path)) as workspace:
        now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
        yield Room(workspace, "C0CLUSTER", now)


def _said(room, who):
    """The channel as they see it, every message to them, and the window that they have open."""
    seen = (
        room.slack.messages(room.channel, f"U0{who}"),
        list_dms(room.slack, f"U0{who}"),
        room.slack.view(f"U0{who}"),
    )
    return json.dumps(seen, ensure_ascii=False, default=str)


async def _browse(room, who):
    """Yield the name and content of each screen that they can reach from a message, from Home or by a command."""
    slack, user = room.slack, f"U0{who}"
    yield "without typing anything", _said(room, who)
    home = await slack.home(user)
    yield "home", json.dumps(home, default=str)
    for look_up in find_look_ups(home):
        await press_on_home(slack, user, look_up)
        yield f"home: {look_up}", _said(room, who)
    for place in room.places(who):
        messages = [message for message in slack.messages(place, user) if not message["ephemeral"]]
        newest = {look_up: message for message in messages for look_up in find_look_ups(message)}
        for look_up, message in newest.items():
            await press_in_message(slack, user, place, message, look_up)
            yield f"message: {look_up}", _said(room, who)
    for verb in (verb for verb in VERBS if verb not in RECORDS):
        await slack.command(user, room.channel, f"/quorate {verb}")
        yield verb, _said(room, who)


async def leaks(room, people=tuple(OUTSIDERS)):
    """Return who reads the word, and on which screen first."""
    await room.slack.settled()
    await room.leaves()
    readers = {}
    for who in people:
        async for name, content in _browse(room, who):
            if ZEBRA in content:
                readers.setdefault(who, name)
            await room.leaves(who)
    return readers


async def list_revealing_previews(room):
    """List the notifications and first blocks, in all that members and officers get or ask for, that reveal anything."""
    await room.slack.settled()
    await room.leaves()
    previews = set()
    for who in ("NURSING", "SECRETARY"):
        async for _ in _browse(room, who):
            await room.leaves(who)
    for who in (*HERE, "SECRETARY", "SIGNATORY"):
        for message in (*room.slack.messages(room.channel, f"U0{who}"), *list_dms(room.slack, f"U0{who}")):
            previews |= {message["text"], str((message.get("blocks") or [""])[0])}
    return sorted(preview for preview in previews if ZEBRA in preview or "77,000" in preview)


async def called(room):
    """A meeting ahead with the confidential item, a guest for it, and a member who is to take no part in it."""
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    facts = {"time": "14:00", "place": "Town hall", "matters": "Flu clinics"}
    await room.sends("LEAD", date=room.day(8).isoformat(), **facts)
    await room.types("GP", "/quorate agenda")
    await room.taps("GP", "agenda.add")
    await room.sends("GP", **MATTER, confidential=WHY)
    await room.leaves()
    await room.types("LEAD", "/quorate invite")
    await room.sends("LEAD", item=room.choice("LEAD", ZEBRA), person="U0ALTERNATE2", access="no")
    await room.types("PHARMACY", "/quorate declare item")
    kin = {"kind": "personal", "nature": "My sister holds one of them."}
    await room.sends("PHARMACY", item=room.choice("PHARMACY", ZEBRA), **kin)
    await room.taps_in_confidence("LEAD", "item.rule.withdraw", on="My sister")
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.agree")
    await room.taps("DEVELOPMENTMANAGER", "agenda.agree", on="Agree the agenda")
    await room.said("Agenda and papers")
    await room.leaves()


async def held(room):
    """It is decided on, with an action, a note and a correction; the minutes go out."""
    await room.goes_to(room.at(8, 14))
    await room.console("LEAD").start(*seats(HERE))
    await room.console("LEAD").open_business()
    await room.console("LEAD").go_to(ZEBRA)
    money = {"class": "financial", "amount": "77,000", "plan_line": f"{ZEBRA} 3.1", "project": f"{ZEBRA} survey"}
    await room.console("LEAD").put_in_full(
        title=f"{ZEBRA} pay", text=f"That {ZEBRA} is paid.", consensus="vote", **money
    )
    for who in HERE:
        await room.taps_in_confidence(who, "vote.for", on=f"{ZEBRA} pay")
    await room.said("All 9 have voted")


async def test_nobody_but_the_members_reads_a_confidential_item_before_the_meeting(room):
    await called(room)
    assert f"https://example.org/{ZEBRA}" in await room.reads("NURSING", "Agenda and papers")
    assert ZEBRA in await room.types("NURSING", "/quorate agenda")
    await room.leaves()
    assert await leaks(room) == {}
    agenda = await room.said("Agenda and papers")
    assert "It names members of staff (Part II)" in agenda


async def test_nor_what_is_decided_on_it_nor_its_minutes(room):
    await called(room)
    await held(room)
    assert await leaks(room) == {}
    assert "Confidential vote" in await room.said("All 9 have voted")
    await room.console("LEAD").close_vote()
    result = await room.said("⏳ Carried, not yet final")
    assert "A confidential matter" in result
    assert "77,000" not in result
    assert f"That {ZEBRA} is paid." in await room.reads("NURSING", "Verification code")
    await room.taps_in_confidence("SIGNATORY", "signature.sign", on=f"{ZEBRA} pay")
    await room.types("LEAD", "/quorate run")
    await room.taps("LEAD", "meeting.action")
    await room.sends("LEAD", words=f"Tell {ZEBRA}", owner="U0NURSING")
    await room.console("LEAD").next_item(f"{ZEBRA} was talked about.")
    await room.console("LEAD").close_meeting(confirmed="yes", log=f"{ZEBRA}: all told")
    await room.taps("SECRETARY", "minutes.send", on="Check and send the draft minutes")
    await room.taps("NURSING", "minutes.show", on="Check the draft minutes")
    assert f"{ZEBRA} was talked about." in room.window("NURSING")
    await room.taps("NURSING", "minutes.correct")
    await room.sends("NURSING", words=f"{ZEBRA} was not.")
    await room.wakes_on(room.day(1))
    assert await leaks(room) == {}
    assert await list_revealing_previews(room) == []


async def test_who_marks_it_by_mistake_takes_it_back_and_everybody_reads_it(room):
    await called(room)
    await room.types("GP", "/quorate agenda")
    await room.taps("GP", "agenda.confidential")
    await room.sends("GP", item=room.choice("GP", ZEBRA), reason="")
    await room.sends("GP")
    await room.confirmation("GP", "is not confidential")

    def list_headings():
        agendas = (message["text"] for message in room.slack.messages(room.channel, "U0FINANCE"))
        return [text.partition(":")[0] for text in agendas if f"{ZEBRA} posts" in text]

    await room.workspace.until(lambda: list_headings() == ["Agenda and papers"], "the agenda")
    await room.leaves()
    await room.types("GP", "/quorate agenda")
    await room.taps("GP", "agenda.confidential")
    await room.sends("GP", item=room.choice("GP", ZEBRA), reason=WHY)
    for who in OUTSIDERS:
        await room.workspace.until(lambda who=who: ZEBRA not in _said(room, who), f"no {ZEBRA} before {who}")
    assert await leaks(room) == {}
    await room.types("FINANCE", "/quorate agenda")
    assert "agenda.confidential" not in str(room.slack.view("U0FINANCE"))


async def test_a_remote_decision_is_kept_among_the_members_too(room):
    await room.types("LEAD", "/quorate open")
    await room.taps("LEAD", "open.more")
    deadline = {"date": room.day(2).isoformat(), "time": "12:00"}
    await room.sends("LEAD", title=f"{ZEBRA} rota", text=f"That {ZEBRA} changes.", confidential=WHY, **deadline)
    for who in NINE:
        await room.taps_in_confidence(who, "vote.for", on=f"{ZEBRA} rota")
    told = await room.said("9 of 12 have voted")
    assert "Confidential vote" in told
    assert f"Confidential: {WHY} Members have the details privately." in told
    assert set(await leaks(room)) == {"PHARMACY"}, "no ruling keeps this member out here"
    await room.goes_to(room.at(2, 13))
    assert "A confidential matter" in await room.said("⏳ Carried, not yet final")
    assert set(await leaks(room)) == {"PHARMACY"}, "no ruling keeps this member out here"
    await room.taps("LEAD", "decision.explain", on="Carried")
    await room.taps("LEAD", "decision.disclose")
    await room.sends("LEAD")
    await room.confirmation("LEAD", "This is no longer confidential.")
    await room.said(f"Carried, not yet final: {ZEBRA} rota")
