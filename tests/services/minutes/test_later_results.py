"""A meeting's messages follow what happens to a motion afterwards, while its approved minutes keep their text."""

from datetime import timedelta
from functools import partial

import pytest

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import approve_and_store, send_and_store
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.chairing import Begin, begin
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.text import words
from bot.views.messages import render
from bot.views.papers.downloads import drawn
from bot.views.papers.minute_summaries import in_short
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.corrections.helpers.next_meeting import start_next
from tests.services.decisions.helpers.rescinding import rescind
from tests.services.meetings.helpers.write_up_messages import RECEIPT, deliver, find, text
from tests.services.minutes.helpers.later_results import VETO
from tests.services.minutes.stored_world import begin_next_meeting
from tests.support.services.corrections.correcting import TEN, confirm, correct, hold_meeting, never_there
from tests.support.services.deciding import TALKS
from tests.support.services.decisions.spending import carry
from tests.support.services.meeting_world import HELD, LEAD, attended, called, gathered, look
from tests.support.services.meetings.following import ratifies
from tests.support.services.running.own_terms import at, where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import LATER, MEMBERS, SPENDING, enter_motion, finish_meeting

EN, GP = words("en"), PEOPLE["gp"]
FINAL = "Carried and final"


async def write_up_spending(world, **terms):
    """Close a meeting whose spending is carried, and send its messages."""
    await where(world, **terms)
    meeting = await gathered(world, MEMBERS)
    world.now = HELD + LATER
    decision = await enter_motion(world, meeting, title="Flu clinics", **SPENDING)
    await finish_meeting(world, meeting)
    posts, _ = await deliver(world)
    assert "Carried, not yet final: Flu clinics, £6,000 (item" in text(find(posts, "meeting-over", TALKS))
    return meeting, decision


async def approve_minutes(world, meeting):
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    await begin_next_meeting(world)
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=meeting))
    await deliver(world)


async def answer_request(world, decision, *, signed):
    accepted(
        await world.do(sign, Sign, SIGNATORY, decision=decision, signed=signed, reason="" if signed else "Too dear")
    )


async def read_message(world, meeting, kind):
    return text(render(kind, await look(world, meeting), {}, (EN,)))


async def read_minutes(world, meeting):
    query = partial(DocumentQuery, document=Document.MINUTES, body=world.body, about=meeting)
    return said_in(drawn(await world.ask(document, query, SECRETARY), EN))


async def check_messages(world, meeting, summary, result):
    """Check the edited summary and receipt, and the meeting's panel."""
    _, edits = await deliver(world)
    assert f"{summary} (item" in text(find(edits, "meeting-over", TALKS))
    assert f"£6,000 · {result} · " in text(find(edits, RECEIPT, GP))
    ending = ": Carried and final (by a vote)." if result == FINAL else f": {result}."
    assert ending in await read_message(world, meeting, "meeting-panel")


@pytest.mark.parametrize("is_approved", [False, True])
async def test_messages_follow_a_refusal_and_then_a_signature(world, is_approved):
    meeting, decision = await write_up_spending(world)
    if is_approved:
        await approve_minutes(world, meeting)
    await answer_request(world, decision, signed=False)
    await check_messages(world, meeting, "Signature declined: Flu clinics, £6,000", "Signature declined")
    await answer_request(world, decision, signed=True)
    await check_messages(world, meeting, "Carried: Flu clinics, £6,000", FINAL)
    assert ("Carried, subject to signature" in await read_minutes(world, meeting)) is is_approved


@pytest.mark.parametrize(("is_vetoed", "result"), [(True, "Vetoed"), (False, "Carried")])
async def test_messages_follow_a_veto_or_the_end_of_its_period(world, is_vetoed, result):
    meeting, decision = await write_up_spending(world, signature=VETO)
    if is_vetoed:
        await answer_request(world, decision, signed=False)
    else:
        await at(world, world.now + timedelta(days=11))
    await check_messages(world, meeting, f"{result}: Flu clinics, £6,000", result if is_vetoed else FINAL)


async def test_the_summary_shows_a_motion_that_was_rescinded_after_the_minutes_were_approved(world):
    meeting, decision = await write_up_spending(world)
    await answer_request(world, decision, signed=True)
    await approve_minutes(world, meeting)
    await rescind(world, decision)
    _, edits = await deliver(world)
    assert "Later rescinded: Flu clinics" in text(find(edits, "meeting-over", TALKS))
    assert "Later rescinded:" not in str(in_short(await look(world, meeting), EN))


async def ratify_unsigned_spending(world, **proposal):
    await where(world)
    meeting = await called(world)
    decision = await carry(world, 6000, title="Flu clinics", **proposal)
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, MEMBERS)
    accepted(await ratifies(world, decision))
    await finish_meeting(world, meeting)
    await deliver(world)
    return meeting, decision


async def test_messages_show_a_late_refusal_to_sign_what_the_meeting_ratified(world):
    meeting, decision = await ratify_unsigned_spending(world)
    await approve_minutes(world, meeting)
    await answer_request(world, decision, signed=False)
    _, edits = await deliver(world)
    assert "Flu clinics, £6,000, signature declined (item" in text(find(edits, "meeting-over", TALKS))
    assert "£6,000 – ratified, signature declined" in await read_message(world, meeting, "meeting-panel")
    assert "declined" not in await read_minutes(world, meeting)


async def test_the_channel_sees_the_status_of_a_confidential_ratification(world):
    meeting, decision = await ratify_unsigned_spending(world, confidential="Commercial")
    assert "– ratified, awaiting signature" in await read_message(world, meeting, "meeting-panel")
    await answer_request(world, decision, signed=False)
    panel = await read_message(world, meeting, "meeting-panel")
    assert "(confidential: Commercial) – ratified, signature declined" in panel
    assert "£6,000" not in panel


async def test_a_ratification_is_to_be_confirmed_while_its_correction_waits(world):
    meeting, decision = await ratify_unsigned_spending(world)
    await answer_request(world, decision, signed=True)
    assert await correct(world, meeting, ResultChange(decision=decision, how=HowDecided.REFUSED))
    _, edits = await deliver(world)
    assert "To be confirmed: Flu clinics, £6,000 (item" in text(find(edits, "meeting-over", TALKS))
    assert "£6,000 – to be confirmed" in await read_message(world, meeting, "meeting-panel")
    accepted(await confirm(world, meeting))
    _, edits = await deliver(world)
    assert "Not ratified: Flu clinics, £6,000 (item" in text(find(edits, "meeting-over", TALKS))


async def test_a_later_meetings_summary_shows_that_what_it_ratified_relied_on_a_corrected_result(world):
    meeting, motion = await hold_meeting(world)
    proposal = SPENDING | {"amount": "5000", "title": "Less", "text": "That we spend less."}
    later = await world.opened(after=motion, date="2026-12-18", **proposal)
    await world.votes(later, ("lead", *TEN))
    await world.close(later, HELD + timedelta(days=20))
    following = await start_next(world, meeting)
    accepted(await ratifies(world, later))
    await finish_meeting(world, following)
    assert await correct(world, meeting, never_there("medicines"))
    await deliver(world)
    accepted(await confirm(world, meeting))
    _, edits = await deliver(world)
    summaries = [text(shown) for kind, _, shown in edits if kind == "meeting-over"]
    assert any("To be confirmed: Less, £5,000 (item" in summary for summary in summaries)
