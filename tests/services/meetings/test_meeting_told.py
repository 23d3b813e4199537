"""What a card, a result and minutes say of decisions at a meeting is what happened in the room."""

import re

from bot.rules.facts.record import Choice
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, give_standing_proxy
from bot.services.briefs.meeting import meeting_of_item
from bot.services.briefs.meeting_lists import MeetingsQuery, minutes_meant
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import TakeItem, take_item
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.participants.meeting_facts import ItemQuery
from bot.views.decisions.card import card
from bot.views.decisions.result import result
from bot.views.meetings.closing import closing
from bot.views.meetings.notice import panel
from bot.views.papers.minutes import note
from bot.views.votes import explanation as pages
from bot.views.votes.signature import signature_request
from storage.facts import ItemState, MinutesState, PresenceState
from tests.services.meetings.helpers.meeting_told import SAY, end, minuted
from tests.support.services.meeting_world import LEAD, SEVEN, attended, close, gathered, here, look, matters, put
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SECRETARY, refused
from tests.support.views.meetings.consoles import motion_step
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

MONEY = {"decision_class": "financial", "amount": "2400", "text": "Buy a dressings fridge for £2,400."}


async def test_a_decision_by_consensus_names_those_who_were_there_and_nobody_as_silent(world):
    meeting = await gathered(world)
    brief = await world.brief((await put(world, meeting, consensus="agreed", **MONEY)).decision)
    said = read(pages.explanation(brief, SAY)["blocks"])
    assert "Consensus: 7 members took part, and no one objected." in said
    assert "Did not vote" not in said
    away = said[said.index("Absent") + 1 :]
    assert away[0].split(", ") == [
        f"Person {PEOPLE[seat]}"
        for seat in ("third-sector", "mental-health", "medicines", "senior-manager", "development-manager")
    ]
    for shown, text in (
        (result(brief, SAY), "Agreed by consensus, 7 present"),
        (signature_request(brief, {}, SAY), "agreed by consensus, with 7 of 12 voting members present"),
    ):
        assert text in shown.text
        assert "0 members" not in str(shown)


async def test_the_card_of_a_vote_at_a_meeting_asks_those_who_are_there(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    shown = card(await world.brief(decision), SAY)
    for said in ("0 of 7 have voted", "Vote now"):
        assert said in " ".join(read(shown.blocks))
        assert said in shown.text
    assert "Not quorate" not in shown.text
    await world.votes(decision, ("lead", "gp"))
    assert "2 of 7 have voted." in card(await world.brief(decision), SAY).text


async def test_whoever_was_there_and_did_not_vote_is_told_apart_from_whoever_was_away(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN[:5]), Choice.FOR)
    await close(world, decision)
    said = read(pages.explanation(await world.brief(decision), SAY)["blocks"])
    silent, away = said.index("Did not vote"), said.index("Absent")
    assert said[silent + 1 : away] == [f"Person {PEOPLE['ahp']}"]
    assert len(said[away + 1].split(", ")) == 5


async def test_a_vote_that_cannot_be_carried_by_those_there_is_told_before_it_is_put_and_while_it_is_open(world):
    meeting = await gathered(world)
    assert [line for line in await form(world, meeting) if "present can vote" in line] == [
        f"- {name}: needs 9 in favour, but only 7 present can vote."
        for name in ("Financial", "Agreed in the plan (IMTP)")
    ]
    decision = (await put(world, meeting, **MONEY)).decision
    told = "Needs 9 in favour, but only 7 present can vote"
    assert told in panel(await look(world, meeting), {}, SAY).text
    for seat in ("third-sector", "medicines"):
        await here(world, meeting, seat)
    assert told not in panel(await look(world, meeting), {}, SAY).text
    await close(world, decision)
    said = await form(world, meeting)
    assert not [line for line in said if "present can vote" in line]
    assert "- “Flu clinics on Saturdays” (cluster-2026-1): Not carried (by a vote)." in said


async def test_a_proxy_counts_towards_what_those_there_can_carry(world):
    meeting = await gathered(world, [*SEVEN, "third-sector"])
    assert "present can vote" in str(await form(world, meeting))
    facts = {"holder_person": PEOPLE["gp"], "instruction": Choice.FOR, "scope": "period", "last": "2027-03-01"}
    given = await world.do(give_standing_proxy, GiveStandingProxy, PEOPLE["medicines"], body=world.body, **facts)
    await world.do(answer_mandate, AnswerMandate, PEOPLE["gp"], mandate=given.mandate, accept=True)
    assert "present can vote" not in str(await form(world, meeting))


async def form(world, meeting):
    """The form that puts a decision under the first item."""
    item = (await matters(world, meeting))[0]
    found = await world.ask(meeting_of_item, ItemQuery, LEAD, about=item.id)
    return read(motion_step(*found, SAY)["blocks"])


async def test_an_item_that_was_decided_is_done_when_the_meeting_closes_and_not_on_the_next_agenda(world):
    meeting = await gathered(world)
    await put(world, meeting, consensus="agreed")
    await end(world, meeting)
    states = {item.title: item.state for item in await matters(world, meeting)}
    assert states == {"Winter pressures": ItemState.DONE, "Flu clinics": ItemState.ACCEPTED}
    said = await minuted(world, meeting)
    assert "Not reached at this meeting." not in under(said, "Winter pressures")
    assert "Not reached at this meeting." in under(said, "Flu clinics")
    assert [one.title for one in await matters(world, await following(world))] == ["Flu clinics"]


async def test_a_matter_that_was_put_without_a_quorum_was_taken_and_goes_on_the_next_agenda(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    for seat in ("gp", "ahp"):
        await here(world, meeting, seat, PresenceState.LEFT)
    assert (await close(world, decision)).result == "inquorate"
    await end(world, meeting)
    _, result, *rest = under(await minuted(world, meeting), "Winter pressures")
    assert result.startswith("NO DECISION (not quorate)")
    assert not {"DEFERRED.", "DEFERRED to the next meeting.", "Not reached at this meeting."}.intersection(rest)
    assert len(await matters(world, await following(world))) == 2


async def test_whoever_closes_a_meeting_says_what_became_of_the_item_in_hand(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0]
    await world.do(take_item, TakeItem, LEAD, item=item.id)
    asked = "Outcome of the current item: Winter pressures"
    assert asked in read(closing(await look(world, meeting), SAY)["blocks"])
    await end(world, meeting, taken=True)
    assert (await matters(world, meeting))[0].state is ItemState.DONE


async def test_minutes_quote_what_was_decided_with_its_sum_the_votes_and_who_was_absent(world):
    meeting = await gathered(world, [*SEVEN, "third-sector", "medicines"])
    await here(world, meeting, "mental-health", PresenceState.APOLOGIES)
    decision = (await put(world, meeting, **MONEY)).decision
    await world.votes(decision, ("lead", *SEVEN), Choice.FOR)
    await world.votes(decision, ("medicines",), Choice.AGAINST)
    await close(world, decision)
    await end(world, meeting)
    said = await minuted(world, meeting)
    item = under(said, "Winter pressures")
    assert item[1:] == ["NOT CARRIED (7 for, 1 against; 9 required): Buy a dressings fridge for £2,400."]
    assert f"{item[1]} (cluster-2026-1)" in lines(note(await look(world, meeting), SAY))
    (absent,) = (line for line in said if line.startswith("Absent: "))
    assert PEOPLE["senior-manager"] in absent
    assert PEOPLE["development-manager"] in absent
    assert PEOPLE["mental-health"] not in absent
    assert PEOPLE["gp"] not in absent


async def test_notes_can_be_put_right_until_the_members_have_the_draft(either):
    meeting = await gathered(either)
    await end(either, meeting)
    first, second = await matters(either, meeting)
    facts = {"meeting": meeting, "notes": {first.id: "The ward is full."}}
    refused(await either.do(amend_notes, AmendNotes, PEOPLE["gp"], **facts), "not-running-it")
    assert (await either.do(amend_notes, AmendNotes, SECRETARY, **facts)).changed == 1
    assert (await either.do(amend_notes, AmendNotes, SECRETARY, **facts)).changed == 0
    assert [one.note for one in await matters(either, meeting)] == ["The ward is full.", second.note]
    too_long = {"meeting": meeting, "notes": {second.id: "x" * 20_001}}
    assert list((await either.do(amend_notes, AmendNotes, SECRETARY, **too_long)).errors) == [f"note.{second.id}"]
    await either.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    refused(await either.do(amend_notes, AmendNotes, SECRETARY, **facts), "minutes-sent-already")


async def test_minutes_are_approved_by_a_meeting_with_a_quorum_only(world):
    meeting = await gathered(world)
    await end(world, meeting)
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    world.now = MEETING
    later = await following(world)
    await world.do(begin, Begin, LEAD, meeting=later)
    refused(await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting), "inquorate", "5.2")
    assert (await look(world, meeting)).sitting.minutes is MinutesState.DRAFT
    await attended(world, later)
    assert (await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)).meeting == meeting


async def test_the_last_minutes_are_those_of_the_last_meeting_that_is_over(world):
    async def last():
        return await world.ask(minutes_meant, MeetingsQuery, LEAD, channel=CHANNEL)

    meeting = await gathered(world)
    assert await last() == ()
    await end(world, meeting)
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=await following(world))
    assert [brief.meeting.id for brief in await last()] == [meeting]


async def following(world):
    return (await world.look(lambda tx: tx.meetings(world.body)))[-1].id


def under(said, title):
    """The lines under an item of the agenda."""
    numbered = [at for at, line in enumerate(said) if re.match(r"\d+\. ", line)]
    begins = next(at for at in numbered if said[at].endswith(title))
    return said[begins : next((at for at in numbered if at > begins), None)]
