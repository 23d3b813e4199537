"""Someone who can't read confidential business gets the same from a real act, whether or not its words match."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.decisions.opening import AnswerMatterQuestion, answer_matter_question
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings import calling
from bot.services.meetings.agenda_editing import EditItem, RemoveItem, edit_item, remove_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.participants.kept_out import KeptOutChange
from bot.services.results.facts import is_vote_called
from storage.facts import DecisionState, ItemState
from tests.services.agenda.helpers.agenda_check import Check
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, add, attended, called, look, matters, put
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.barred_chair import VOTERS, call_meeting, start_vote
from tests.support.services.secrecy.months import WHY, accepted, begin_with, do
from tests.support.services.secrecy.outsiders import Outsiders, as_text
from tests.support.services.secrecy.played_twice import ZEBRA, check_alike, play_twice
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import CHANNEL, COLLEAGUE, MEETING, SEATS, SECRETARY, terms_data

GUESS = ZEBRA.proposal("settlement")
"""It is right in one play, and wrong in the other."""
GUESSED = "Zebra pay"
NEXT = {"kind": "ordinary", "date": "2026-12-09"}
PLANNED = GUESS | {"decision_class": "planned", "plan_line": "IMTP 4.2"}


async def note(outsiders, stage, reply=None):
    """Keep the reply to an act, with the person's messages and Home after it."""
    (person,) = outsiders.people
    await outsiders.read_messages(stage)
    outsiders.seen[stage] = as_text([reply, await outsiders.world.ask(home_of, HomeQuery, person)])


async def lose_without_the_lead(world, secrets):
    await naming.answer(world, await naming.name(world, by="lead", scope="named"))
    vote = await start_vote(world, secrets)
    await world.votes(vote, (COLLEAGUE, *VOTERS), Choice.AGAINST)
    await world.close(vote)


async def call_different(world, person=SECRETARY):
    for question in await world.look(lambda tx: tx.open_matter_questions(world.body)):
        await do(world, answer_matter_question, AnswerMatterQuestion, person, question=question.id, same=False)


@pytest.mark.parametrize("is_over", [True, False])
async def test_a_chairs_action_waits_whatever_it_says(tmp_path, monkeypatch, is_over):
    async def play(world, secrets):
        outsiders = Outsiders(world, CHANNEL, (LEAD,))
        await (lose_without_the_lead if is_over else call_meeting)(world, secrets)
        held = await world.open(**ZEBRA.proposal("complaint settlement"), **URGENT, if_asked="different")
        await note(outsiders, "acts", held)
        await call_different(world)
        await note(outsiders, "is answered")
        outsiders.seen["waits"] = str(isinstance(held, ActionHeld))
        return outsiders

    seen = check_alike(*await play_twice(play, tmp_path, monkeypatch))
    assert "waits\nTrue" in seen
    assert "confirmed that it’s a different matter" in seen
    assert "similar" not in seen


@pytest.mark.parametrize("is_cleared", [True, False])
async def test_planned_spending_needs_a_check_whatever_it_says(tmp_path, monkeypatch, is_cleared):
    async def play(world, secrets):
        outsiders = Outsiders(world, CHANNEL, (LEAD,))
        await lose_without_the_lead(world, secrets)
        planned = await world.opened(**PLANNED, date="2026-12-09", can_ask=True)
        await note(outsiders, "proposes")
        if is_cleared:
            await call_different(world)
        await world.close(planned, MEETING)
        await note(outsiders, "at the deadline")
        outsiders.seen["state"] = await world.look(lambda tx: tx.decision(planned).state.value)
        return outsiders

    state = DecisionState.CLOSED if is_cleared else DecisionState.OPEN
    assert f"state\n{state.value}" in check_alike(*await play_twice(play, tmp_path, monkeypatch))


async def test_a_planned_motion_is_a_vote_whatever_it_says_and_no_overdue_review_shows(tmp_path, monkeypatch):
    async def play(world, secrets):
        outsiders = Outsiders(world, CHANNEL, (SECRETARY,))
        meeting = await called(world, matters="Premises")
        lost = await world.opened(**secrets.proposal("settlement"), confidential=WHY, kept_from=(SECRETARY,))
        await world.votes(lost, SEATS, Choice.AGAINST)
        await world.close(lost)
        world.now = max(world.now, HELD)
        await do(world, begin, Begin, LEAD, meeting=meeting)
        await attended(world, meeting)
        motion = accepted(await put(world, meeting, by=SECRETARY, **PLANNED))
        await note(outsiders, "puts", motion)
        outsiders.seen["vote"] = str(is_vote_called(await world.look(lambda tx: tx.steps(motion.decision))))
        world.now += timedelta(days=30)
        await note(outsiders, "a month later")
        return outsiders

    assert "vote\nTrue" in check_alike(*await play_twice(play, tmp_path, monkeypatch))


async def test_an_item_gains_nothing_from_a_hidden_title_in_the_notice(tmp_path, monkeypatch):
    async def play(world, secrets):
        outsiders = Outsiders(world, CHANNEL, (SECRETARY,))
        kinds = {name: kind | {"names_matters": True} for name, kind in terms_data()["meetings"]["kinds"].items()}
        await where(world, meetings={"kinds": kinds})
        meeting = await called(world, matters=f"Premises\n{secrets.word} pay")
        hidden, kept_out = (await matters(world, meeting))[1].id, KeptOutChange(added=(SECRETARY,))
        await do(world, keep_confidential, KeepConfidential, LEAD, item=hidden, reason=WHY, kept_out=kept_out)
        renamed = accepted(await add(world, meeting, SECRETARY, "Parking")).item
        await note(
            outsiders, "renames", await world.do(edit_item, EditItem, SECRETARY, item=renamed, title="Zebra pay")
        )
        for stage, more in (("adds", {}), ("adds in confidence", {"confidential": WHY})):
            added = accepted(await add(world, meeting, SECRETARY, "Zebra pay", if_asked="different", **more))
            await note(outsiders, stage, await look(world, meeting, SECRETARY))
            await note(
                outsiders, f"{stage}, removes", await world.do(remove_item, RemoveItem, SECRETARY, item=added.item)
            )
        unnamed = {brief.item.id: bool(brief.unnamed) for brief in (await look(world, meeting, LEAD)).items}
        outsiders.seen["can't be decided"] = str([unnamed[hidden], unnamed[renamed]])
        return outsiders

    assert "can't be decided\n[False, True]" in check_alike(*await play_twice(play, tmp_path, monkeypatch))


async def defer_in_confidence(world, title):
    """Close a meeting with a deferred item that is kept from the secretary, so that it waits for the next one."""
    meeting = await called(world, matters=title)
    item, kept_out = (await matters(world, meeting))[0].id, KeptOutChange(added=(SECRETARY,))
    await do(world, keep_confidential, KeepConfidential, LEAD, item=item, reason=WHY, kept_out=kept_out)
    await begin_with(world, meeting, HELD, LEAD, SEVEN)
    await do(world, settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED)
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return item


async def test_a_callers_own_line_stays_in_the_notice_beside_a_hidden_item_that_is_carried_forward(
    tmp_path, monkeypatch
):
    async def play(world, secrets):
        outsiders = Outsiders(world, CHANNEL, (SECRETARY,))
        kinds = terms_data()["meetings"]["kinds"]
        kinds["ordinary"]["called_by"].append("secretariat")
        await where(world, meetings={"kinds": kinds})
        await defer_in_confidence(world, f"{secrets.word} pay")
        meeting = await called(world, by=SECRETARY, **NEXT, matters="Premises\nZebra pay")
        await note(outsiders, "calls", await look(world, meeting, SECRETARY))
        own = next(entry.item for entry in (await look(world, meeting, SECRETARY)).items if entry.item.title == GUESSED)
        await do(world, edit_item, EditItem, SECRETARY, item=own.id, title="Parking")
        await note(outsiders, "renames", await look(world, meeting, SECRETARY))
        await do(world, remove_item, RemoveItem, SECRETARY, item=own.id)
        await note(outsiders, "removes", await look(world, meeting, SECRETARY))
        outsiders.seen["notice"] = (await look(world, meeting, SECRETARY)).sitting.matters
        return outsiders

    assert "notice\nPremises\nZebra pay" in check_alike(*await play_twice(play, tmp_path, monkeypatch))


async def call_with_carried_item(world, time="14:00"):
    """The Lead, who can read the item, gives it a line in the notice."""
    await defer_in_confidence(world, GUESSED)
    form = {"body": world.body, "time": time, "place": "Town hall", "matters": f"Premises\n{GUESSED}", **NEXT}
    check = await Check(world, LEAD, calling.call_meeting, calling.CallMeeting, **form).show()
    return accepted(await check.answer()).meeting


async def test_a_line_for_a_carried_item_stays_hidden_when_another_item_takes_its_title(world):
    meeting = await call_with_carried_item(world)
    titles = {item.title: item for item in await matters(world, meeting)}
    assert [item.confidential for item in titles.values()].count(WHY) == len(titles) - 1 == 1
    await do(world, edit_item, EditItem, SECRETARY, item=titles["Premises"].id, title=GUESSED)
    assert (await look(world, meeting, SECRETARY)).sitting.matters == "Premises\nIt names members of staff (Part II)"


async def test_a_line_for_a_carried_item_stays_hidden_when_the_item_moves_to_an_earlier_meeting(world):
    meeting = await call_with_carried_item(world, time="16:00")
    earlier = await called(world, **NEXT, matters="Parking")
    assert GUESSED in [entry.item.title for entry in (await look(world, earlier, LEAD)).items]
    assert (await look(world, meeting, SECRETARY)).sitting.matters == "Premises\nIt names members of staff (Part II)"
