"""Entering a meeting afterwards: the time limits, the proxies that count and the notes."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.rules.terms.titles import elsewhere_of
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.votes.show_of_hands import HandsQuery, find_show_of_hands
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meeting_world import HELD, SEVEN, called, gathered, put
from tests.support.services.world import PEOPLE, SECRETARY

SECOND = timedelta(seconds=1)


async def test_members_are_asked_for_18_hours_and_hands_are_listed_at_any_time(world):
    decision = (await put(world, await gathered(world))).decision
    online, recorded = HELD + timedelta(hours=18), HELD + timedelta(days=60)
    for moment in (online - SECOND, online, online + SECOND, recorded):
        world.now = moment
        listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=decision)
        assert {hand.key for hand in listed.hands} == {"lead", *SEVEN}
        asked = await world.look(lambda tx: owing(tx.terms_on(vote := tx.decision(decision)), load_facts(tx, vote)))
        assert bool(asked) == (moment <= online)


@pytest.mark.parametrize(("days_after", "counted"), [(0, ["medicines"]), (2, [])])
async def test_a_proxy_counts_if_it_covers_the_meeting_and_not_the_day_of_entry(world, days_after, counted):
    meeting, day = await called(world), (HELD + timedelta(days=days_after)).date().isoformat()
    await answer(world, await lodge(world, "gp", "medicines", Choice.FOR, scope="period", first=day, last=day), "gp")
    await sits(world, meeting, seats=SEVEN, at=HELD)
    world.now = HELD + timedelta(days=2)
    decision = (await put(world, meeting)).decision
    assert [proxy.grantor for proxy in await world.look(lambda tx: tx.proxies(decision))] == counted


@pytest.mark.parametrize(("typed", "kept"), [("", "Croeso."), ("Helo.", "Croeso.\nHelo.")])
async def test_a_translation_that_was_saved_while_the_form_was_open_is_kept(world, typed, kept):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, PEOPLE["lead"], meeting=meeting, confirmed=True)
    item = (await world.look(lambda tx: tx.items(meeting)))[0].id
    form = {"meeting": meeting, "notes": {item: "Welcome."}, "shown": {f"note.{item}": "", f"note-cy.{item}": ""}}
    await world.do(amend_notes, AmendNotes, PEOPLE["lead"], elsewhere={item: {"cy": "Croeso."}}, **form)
    result = await world.do(amend_notes, AmendNotes, SECRETARY, elsewhere={item: {"cy": typed}}, **form)
    assert result.has_joined_notes == bool(typed)
    assert elsewhere_of((await world.look(lambda tx: tx.item(item))).note) == {"cy": kept}
