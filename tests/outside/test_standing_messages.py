"""Each person has one message about a confidential vote, and it never swallows a request or a notice."""

import json
from datetime import UTC, datetime

import pytest

from bot.delivery import outbox
from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.confidentiality import Disclose, MarkDecision, disclose, mark_decision
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from bot.services.votes.consensus import AnswerConsensus, MoveToVote, answer_consensus, move_to_vote
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from storage.facts import Notices, Said
from tests.support.outside.post_room import open_post_room
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.deciding import seeking_agreement
from tests.support.services.meeting_world import LEAD, SEVEN, gathered, matters, put
from tests.support.services.meetings.proxy_world import GP
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS
from tests.support.views.reading import buttons, read

LABEL = "Confidential: Staffing · cluster-2026-1"
NEEDED, VOTED = f"Your vote is needed by Tue 1 Dec, 5pm\n{LABEL}", f"You’ve voted.\n{LABEL}"
VOTING, BY_PROXY = ["For", "Against", "Abstain"], ["For by proxy", "Against by proxy", "Abstain by proxy"]
NURSE = PEOPLE["nursing"]


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:

        async def is_in_channel(_message):
            return True

        monkeypatch.setattr(type(room.delivery.card_links), "is_in_channel", staticmethod(is_in_channel))
        yield room


async def list_messages(room, person, **later):
    await room.deliver(**later)
    return [text for text in room.slack.list_texts(person) if "cluster-2026-1" in text]


async def open_window(room, person):
    """Return the lines and the buttons of the window that the person's newest message opens."""
    await room.deliver()
    window = json.loads((await room.open_messages(person))[-1])
    assert window["callback_id"] == "page.needed"
    lines = [line for line in read(window["blocks"]) if not line.startswith("Open until")]
    return lines, [button["text"]["text"] for button in buttons(window["blocks"])]


async def mark(world, decision):
    accepted(await world.do(mark_decision, MarkDecision, LEAD, decision=decision, reason="Staffing"))


@pytest.mark.parametrize("marked", ["at the start", "before delivery", "after delivery", "after voting"])
async def test_one_message_goes_from_the_request_to_the_result(room, marked):
    world = room.world
    decision = await world.opened(confidential="Staffing" if marked == "at the start" else "")
    if marked in ("after delivery", "after voting"):
        await room.deliver()
    if marked in ("before delivery", "after delivery"):
        await mark(world, decision)
    if marked != "after voting":
        assert await list_messages(room, GP) == [NEEDED]
        assert "Read and vote" in room.slack.list_contents(GP)[-1]

    await world.vote(decision, GP, Choice.AGAINST)
    if marked == "after voting":
        await room.deliver()
        await mark(world, decision)
    assert await list_messages(room, GP) == [VOTED]
    await world.vote(decision, GP, Choice.FOR)
    assert await list_messages(room, GP) == [VOTED]
    lines, labels = await open_window(room, GP)
    assert lines[:4] == [
        "Wound clinic at the hub",
        "Confidential: Staffing · £12,500 · Closes Tue 1 Dec, 5pm",
        "> That we fund a wound clinic at the hub for a year.",
        "You voted For.",
    ]
    assert labels[:3] == ["Change vote", "Declare an interest", "Deputy or proxy"]

    await world.votes(decision, [seat for seat in SEATS if seat != "gp"])
    await world.close(decision)
    (result,) = await list_messages(room, GP)
    assert result.startswith(f"Carried, not yet final\n{LABEL}\nDo not spend")
    window = (await room.open_messages(GP))[-1]
    assert "That we fund a wound clinic" in window
    assert "page.explanation" in window


async def test_a_request_that_was_waiting_for_the_morning_is_not_sent_after_the_copy(room):
    room.world.now = datetime(2026, 11, 26, 23, tzinfo=UTC)
    decision = await room.world.opened()
    assert await list_messages(room, GP) == []
    await mark(room.world, decision)
    assert await list_messages(room, GP) == [NEEDED]
    assert await list_messages(room, GP, hours=11) == [NEEDED]


async def test_a_reminder_is_a_new_message_and_only_for_those_who_have_not_voted(room):
    world = room.world
    decision = await world.opened(confidential="Staffing")
    await world.vote(decision, NURSE)
    await room.deliver()
    accepted(await world.do(remind_now, RemindNow, LEAD, decision=decision))
    assert (await list_messages(room, GP), await list_messages(room, NURSE)) == ([NEEDED, NEEDED], [VOTED])
    await world.vote(decision, GP)
    assert await list_messages(room, GP) == [VOTED, VOTED]


async def test_the_result_is_news_for_someone_who_asked_for_everything(room):
    world = room.world
    await world.do(choose_notices, ChooseNotices, GP, notices=Notices.ALL)
    decision = await world.opened(confidential="Staffing")
    await room.deliver()
    await world.close(decision)
    assert [len(await list_messages(room, person)) for person in (GP, NURSE)] == [2, 1]


async def test_a_vote_that_is_made_public_still_says_who_has_voted(room):
    world = room.world
    decision = await world.opened(confidential="Staffing")
    await world.vote(decision, GP)
    await room.deliver()
    accepted(await world.do(disclose, Disclose, LEAD, decision=decision))
    await room.deliver()
    assert ["vote.for" in room.slack.list_contents(person)[-1] for person in (GP, NURSE)] == [False, True]
    assert room.slack.list_texts(GP)[-1].startswith("You’ve voted")


async def test_a_deputy_has_one_message_and_a_holder_in_reserve_can_vote_unasked(room):
    world = room.world
    accepted(await answer(world, await name(world, COLLEAGUE, scope="period", last="2026-12-31"), COLLEAGUE))
    accepted(await answer(world, await lodge(world), "gp"))
    decision = await world.opened(confidential="Staffing")
    member = f"Person {PEOPLE['dental']}"
    on_behalf = f"You’re voting on behalf of {member}."
    assert await list_messages(room, COLLEAGUE) == [f"{NEEDED}\n{on_behalf}"]
    lines, labels = await open_window(room, COLLEAGUE)
    assert (lines[4], labels[:3]) == (on_behalf, VOTING)

    assert await list_messages(room, GP) == [NEEDED]
    lines, labels = await open_window(room, GP)
    assert (lines[4], labels[:6]) == (f"Proxy for {member}: not cast", VOTING + BY_PROXY)

    await world.vote(decision, COLLEAGUE)
    assert await list_messages(room, COLLEAGUE) == [VOTED]
    assert (await open_window(room, COLLEAGUE))[0][3] == f"You voted For on behalf of {member}."
    assert not set(BY_PROXY) & set((await open_window(room, GP))[1])


async def test_the_request_to_cast_a_proxy_is_a_message_of_its_own_that_opens_the_same_window(room):
    world = room.world
    accepted(await answer(world, await lodge(world), "gp"))
    decision = await world.opened(confidential="Staffing")
    await room.deliver()
    first, second = (await room.open_messages(GP))[-2:]
    assert first == second
    assert all("Confidential: Staffing" in text for text in room.slack.list_texts(GP)[-2:])
    count = len(room.slack.list_texts(GP))

    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy.id, choice=Choice.AGAINST))
    lines, labels = await open_window(room, GP)
    assert lines[4] == f"You voted Against as Person {PEOPLE['dental']}’s proxy."
    assert (labels[:4], len(room.slack.list_texts(GP))) == ([*VOTING, "Change proxy vote"], count)
    offers = {"Proxy vote recorded" in text: "Read and vote" in text for text in room.slack.list_contents(GP)[-2:]}
    assert offers == {True: False, False: True}


async def test_a_response_changes_the_one_message_and_the_move_to_a_vote_asks_once(room):
    world = await seeking_agreement(room.world)
    decision = await world.opened(confidential="Staffing")

    async def list_leads():
        await room.deliver()
        return [text.splitlines()[0] for text in room.slack.list_texts(GP) if "talks-2026-1" in text]

    assert await list_leads() == ["Your response is needed by Tue 1 Dec, 5pm"]
    assert (await open_window(room, GP))[1][:2] == ["Agree", "Raise a concern"]
    accepted(await world.do(answer_consensus, AnswerConsensus, GP, decision=decision, answer=Said.AGREE))
    assert await list_leads() == ["You’ve responded."]
    lines, labels = await open_window(room, GP)
    assert (lines[3], labels[0]) == ("You agreed.", "Change response")

    accepted(await world.do(move_to_vote, MoveToVote, LEAD, decision=decision))
    _, request = await list_leads()
    assert "Earlier responses don’t count as votes." in request
    assert (await open_window(room, GP))[1][:3] == VOTING


async def test_a_motion_has_one_message_and_a_latecomer_still_has_the_buttons(room):
    world = room.world
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    decision = (await put(world, meeting)).decision
    assert await list_messages(room, GP) == [f"Your vote is needed\n{LABEL}"]
    await world.vote(decision, GP)
    assert await list_messages(room, GP) == [VOTED]
    late = next(PEOPLE[seat] for seat in SEATS if seat not in ("lead", *SEVEN))
    assert await list_messages(room, late) == [f"Open to members present\n{LABEL}"]
    lines, labels = await open_window(room, late)
    assert labels[:3] == VOTING, lines
    assert lines[3] == "You can vote once you’re recorded as present."
