"""To whoever does not belong to a body none of its decisions and meetings exists, but what stands in its own channel."""

from types import SimpleNamespace

import pytest

from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.decisions import looking_up as reading
from bot.handlers.votes import voting
from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import ExplainQuery, explain
from bot.services.briefs.meeting import meeting_brief
from bot.services.briefs.register import BriefQuery, brief
from bot.services.briefs.search import LogQuery
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.my_votes import MeantQuery, meant
from storage.transaction import Transaction
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.shown import list_log_lines
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    GUEST,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    STRANGER,
    refused,
)

REF = "cluster-2026-1"
NEIGHBOUR = "U81"
OUTSIDERS = (OTHER, GUEST, STRANGER, NEIGHBOUR)
INSIDERS = (*PEOPLE.values(), *ATTENDING.values(), SIGNATORY, SECRETARY)
NEXT_DOOR = "C0NORTH"


@pytest.fixture
async def decision(world):
    """Open in the cluster; the neighbour leads another body."""
    facts = {"seats": {"lead": NEIGHBOUR}, "attendees": {}, "officers": {}, "meetings": ()}
    await world.adopt(key="north", channel=NEXT_DOOR, **facts)
    return await world.opened(text="That we end the contract of the laundry.")


async def known(world, person, decision, channel=""):
    """By each way in, by its reference and by its id, whether there is a decision for somebody."""
    found = [isinstance(await world.ask(meant, MeantQuery, person, typed=REF, channel=channel), str)]
    for named in (REF, decision):
        found.append(
            await world.ask(brief, BriefQuery, person, decision=named, reader=person, channel=channel) is not None
        )
        if not channel:
            found.append(await world.ask(explain, ExplainQuery, person, ref_or_id=named, reader=person) is not None)
    assert len(set(found)) == 1, (person, found)
    return found[0]


async def test_a_decision_exists_for_those_who_belong_to_its_body_and_for_nobody_else(world, decision):
    await world.votes(decision, SEATS)
    for _ in ("open", "closed"):
        assert [person for person in INSIDERS if not await known(world, person, decision)] == []
        assert [person for person in OUTSIDERS if await known(world, person, decision)] == []
        assert [person for person in OUTSIDERS if await known(world, person, decision, NEXT_DOOR)] == []
        assert [person for person in OUTSIDERS if not await known(world, person, decision, CHANNEL)] == []
        await world.close(decision)


async def test_for_somebody_of_another_workspace_there_is_none_even_in_a_channel_of_that_name(world, decision):
    act = world.act(PEOPLE["lead"], "", team="T2")
    for named in (REF, decision):
        assert await world.store.read(brief, BriefQuery(act=act, decision=named, channel=CHANNEL)) is None
    refused(await world.store.read(meant, MeantQuery(act=act, typed=REF, channel=CHANNEL)), "no-such-reference")
    assert await world.store.read(list_log_lines, LogQuery(act=act, channel=CHANNEL)) == ()


async def test_whoever_is_asked_to_act_knows_of_that_decision_and_of_no_other(world, decision):
    nominated = await nominate(world, decision)
    other = await world.opened(title="Another matter", if_asked="different")
    assert await known(world, COLLEAGUE, decision)
    assert await world.ask(brief, BriefQuery, COLLEAGUE, decision=other, reader=COLLEAGUE) is None
    await answer(world, nominated, accept=False)
    assert not await known(world, COLLEAGUE, decision)


async def test_whoever_voted_can_look_up_what_became_of_it_after_they_left(world, decision):
    await answer(world, await nominate(world, decision))
    await world.vote(decision, COLLEAGUE, Choice.FOR)
    await world.close(decision)
    assert await known(world, COLLEAGUE, decision)


async def test_a_meeting_exists_for_those_who_belong_and_in_the_bodys_own_channel(world, decision):
    (meeting,) = await world.look(lambda tx: tx.meetings(world.body))

    async def there(person, channel=""):
        return await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting.id, reader=person, channel=channel)

    assert [person for person in INSIDERS if await there(person) is None] == []
    assert [person for person in OUTSIDERS if await there(person) or await there(person, NEXT_DOOR)] == []
    assert await there(GUEST, CHANNEL)


async def test_an_outsider_gets_one_answer_whether_or_not_there_is_such_a_decision(world, decision):
    shown = []

    async def views_open(trigger_id, view):
        shown.append(view)

    context = HandlerContext(world.store, SimpleNamespace(views_open=views_open))
    for who in OUTSIDERS:
        for typed in (REF, "cluster-2026-99"):
            tap = Interaction(act=world.act(who, ""), name="vote", text=typed, channel="C0ELSE", trigger="t")
            shown.append(await voting.VERBS["vote"](context, tap))
        for ident in (decision, "nothing"):
            for page in (reading.explain, reading.needed):
                await page(
                    context, Interaction(act=world.act(who, ""), name="decision.explain", value=ident, trigger="t")
                )
    assert "laundry" not in repr(shown)
    assert len({repr(one).replace(f"“{REF}”", "“cluster-2026-99”") for one in shown}) == 2


async def test_an_outsiders_question_asks_the_database_the_same_whether_or_not_there_is_such_a_decision(
    world, decision, monkeypatch
):
    """So that not even the time that the answer takes tells them."""
    asked = []
    for name in (
        "nominations",
        "proxies",
        "ballots",
        "invitations",
        "elector_seats",
        "attendees",
        "seats_of",
        "tabled",
    ):
        whole = getattr(Transaction, name)

        def counted(tx, *given, _name=name, _whole=whole, **named):
            asked.append(_name)
            return _whole(tx, *given, **named)

        monkeypatch.setattr(Transaction, name, counted)
    looked = []
    for typed in (REF, "cluster-2026-99"):
        asked.clear()
        refused(await world.ask(meant, MeantQuery, STRANGER, typed=typed, channel="C0ELSE"), "no-such-reference")
        looked.append(tuple(asked))
    assert looked[0] == looked[1] != ()
