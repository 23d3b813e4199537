"""Who can be the second person, what they and everyone else are told, and what happens if they never answer."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.objections import Deny, ObjectToVote, deny, object_to_vote
from bot.services.meetings import closing_votes
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.results.second_person import choose_meeting_confirmers
from storage.facts import Step, StepKind
from storage.facts.around_meetings import Denies
from tests.model.counting import PMG_VOTERS
from tests.model.life import Life
from tests.services.meetings.helpers.second_person import CARRIED, LIVE, WAITING, vote_between_meetings
from tests.support.services import past_meeting_world as past
from tests.support.services import planning
from tests.support.services.corrections.correcting import confirm, list_told, save
from tests.support.services.deciding import PARTNERS, partners
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, called, matters, put
from tests.support.services.meetings.to_be_confirmed import HALF, call_next, casts, list_titles
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, TEAM, refused
from tests.support.services.write_up_world import (
    LATER,
    MEMBERS,
    SPENDING,
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

REQUEST = "confirmation-request"
FRAILTY = {"title": "Frailty team", "text": "That we spend £300,000 on a frailty team."}
CCG, COUNCIL = "ccg-chief-finance-officer", "council-chief-executive"


async def close_early(world, meeting, by=SECRETARY):
    accepted(await world.do(close_meeting, CloseMeeting, by, meeting=meeting, confirmed=True))


async def reopen(world, meeting):
    world.now += timedelta(minutes=1)
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon"))


async def test_no_spending_is_confirmed_where_spending_would_have_needed_a_second_person(world, tmp_path):
    meeting = await planning.planning_group(world)
    inbox = Inbox(world, "write-up-receipt", "meeting-over", REQUEST)
    motion = accepted(await put(world, meeting, SECRETARY, consensus="agreed", money="none", **FRAILTY)).decision
    assert await get_result(world, motion) == WAITING
    await close_early(world, meeting)
    promise = "says it involves no spending, though £300,000 is mentioned"
    (receipt,) = await inbox.texts(planning.VICE)
    assert FRAILTY["text"] in receipt
    assert promise in receipt
    assert promise in (await inbox.texts("C0PCPG"))[0]
    assert any("Entered as no spending, though £300,000" in text for text in await inbox.texts(planning.CHAIR))
    accepted(await answer(world, planning.CHAIR, motion))
    assert await get_result(world, motion) == CARRIED
    assert await audit(world, tmp_path) == ""


async def test_a_correction_that_names_an_amount_but_no_spending_is_confirmed_too(world):
    meeting = await planning.planning_group(world)
    motion = accepted(await put(world, meeting, SECRETARY, consensus="agreed")).decision
    assert await get_result(world, motion) == CARRIED
    await close_early(world, meeting)
    form = {"decision": motion, "decision_class": "ordinary", "amount": "", "money": "none", **FRAILTY}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    assert (await save(world, meeting)).is_waiting


async def agree_with_deputy(world):
    """The CCG's voter records the meeting, with a deputy for the council's voter whom he had not named."""
    await partners(world)
    author = PARTNERS[CCG]
    meeting = await called(world, by=SECRETARY, kind="ordinary")
    world.now = HELD + LATER
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=(CCG,)))
    accepted(await world.do(note_acting, NoteActing, SECRETARY, meeting=meeting, seat=COUNCIL, person=COLLEAGUE))
    accepted(await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=CCG))
    motion = await enter_motion(world, meeting, by=author, title="Beds", text="That we buy beds.", amount="£250,000")
    await close_early(world, meeting, author)
    return meeting, motion


async def say_sent(world, meeting, **said):
    world.now += timedelta(days=1)
    (sending,) = await world.look(lambda tx: tx.sendings(meeting))
    accepted(await world.do(answer_sending_and_release, AnswerSending, PARTNERS[COUNCIL], sending=sending.id, **said))


async def list_meeting_confirmers(world, meeting, author):
    """Return who would confirm a ratification or a correction."""
    return await world.look(
        lambda tx: choose_meeting_confirmers(tx, tx.meeting(meeting), tx.sitting(meeting), {author}, lambda _: True)
    )


async def test_a_deputy_is_asked_as_soon_as_the_member_confirms_sending_them(world, tmp_path):
    meeting, motion = await agree_with_deputy(world)
    inbox = Inbox(world, REQUEST)
    assert await list_meeting_confirmers(world, meeting, PARTNERS[CCG]) == ()
    await say_sent(world, meeting, sent=True)
    (request,) = await inbox.texts(COLLEAGUE)
    assert "That we buy beds." in request
    assert f"Recorded as present: @{PARTNERS[CCG]} and @{COLLEAGUE}" in request
    assert await list_meeting_confirmers(world, meeting, PARTNERS[CCG]) == (COLLEAGUE,)
    assert await list_meeting_confirmers(world, meeting, PARTNERS[COUNCIL]) == (PARTNERS[CCG],)
    accepted(await answer(world, COLLEAGUE, motion))
    assert await get_result(world, motion) == CARRIED
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("said", [{"sent": False}, {"sent": True, "attends": True}], ids=["not sent", "no vote"])
async def test_a_deputy_who_was_not_sent_to_vote_cannot_confirm(world, said):
    meeting, motion = await agree_with_deputy(world)
    await say_sent(world, meeting, **said)
    assert await list_meeting_confirmers(world, meeting, PARTNERS[CCG]) == ()
    assert hasattr(await answer(world, COLLEAGUE, motion), "finding")


async def test_a_deputy_is_asked_about_a_correction_that_was_waiting_for_them(world):
    meeting, motion = await agree_with_deputy(world)
    form = {"decision": motion, "decision_class": "ordinary", "title": "Beds", "text": "That we buy beds."}
    accepted(await world.do(draft_wording, DraftWording, PARTNERS[CCG], **form, amount="£260,000"))
    assert (await save(world, meeting, PARTNERS[CCG])).is_waiting
    assert await list_told(world, "correction-request") == []
    await say_sent(world, meeting, sent=True)
    assert await list_told(world, "correction-request") == [COLLEAGUE]
    shown = (await world.parcels("correction-request"))[0]["data"]["shown"]
    assert await Inbox(world, "correction-request").actions(COLLEAGUE)
    assert not accepted(await confirm(world, meeting, COLLEAGUE, shown=shown)).is_waiting


@pytest.mark.parametrize("has_authority", [True, False])
def test_a_named_deputy_confirms_only_with_the_authority_to_vote(has_authority):
    life, (ccg, council) = Life("pmg"), PMG_VOTERS
    assert life.add_item("Falls pilot")
    assert life.open_meeting([], [ccg], [] if has_authority else [ccg])
    tx = life.database.read()
    meeting, sitting = tx.meeting(life.meeting_id), tx.sitting(life.meeting_id)
    deputy = tx.present_seats(meeting.id)[ccg]
    for author, is_asked in ((council, has_authority), (ccg, False)):
        asked = choose_meeting_confirmers(tx, meeting, sitting, {author}, {deputy, ccg}.__contains__)
        assert asked == ((deputy,) if is_asked else ())


@pytest.mark.parametrize("is_refused", [False, True], ids=["lost", "refused"])
async def test_the_request_and_the_minutes_say_that_a_motion_was_put_again_after_reopening(world, is_refused):
    meeting = await start_write_up(world)
    inbox = Inbox(world, REQUEST, "result")
    first = await enter_motion(world, meeting, against=() if is_refused else MEMBERS, **SPENDING)
    if is_refused:
        accepted(await answer(world, "lead", first, is_correct=False))
    await close_early(world, meeting)
    await reopen(world, meeting)
    await close_early(world, meeting)
    assert "was reopened" not in await past.read_minutes(world, meeting)
    await reopen(world, meeting)
    await inbox.deliver()
    await world.do(take_item, TakeItem, SECRETARY, item=(await matters(world, meeting))[0].id, reopen=True)
    await enter_motion(world, meeting, **SPENDING, if_asked="replaces")
    await close_early(world, meeting)
    request = (await inbox.texts(LEAD))[-1]
    assert "Added after the meeting was closed and reopened." in request
    earlier = "Earlier on this item: Not carried · 1 for, 11 against"
    assert ("An earlier record on this item was marked as incorrect." if is_refused else earlier) in request
    assert await inbox.texts("C0TALKS") == []
    await reopen(world, meeting)
    await close_early(world, meeting)
    assert "after it had been closed, and business was added" in await past.read_minutes(world, meeting)


async def test_the_request_says_who_disputes_a_result_but_not_how_they_voted(world):
    meeting = await start_write_up(world)
    inbox = Inbox(world, REQUEST)
    motion = await enter_motion(world, meeting, against=MEMBERS[:3], **SPENDING)
    await finish_meeting(world, meeting)
    (before,) = await inbox.texts(LEAD)
    assert not any(words in before for words in ("Disputed", "reopened", "Earlier", "Recorded as present"))
    voter = PEOPLE[MEMBERS[-1]]
    accepted(await world.do(object_to_vote, ObjectToVote, voter, decision=motion))
    (request,) = await inbox.texts(LEAD)
    assert f"Disputed by @{voter}: “My vote is recorded incorrectly.”" in request


async def test_the_request_says_who_denies_a_consensus(world):
    meeting = await start_write_up(world, seats=MEMBERS)
    inbox = Inbox(world, REQUEST)
    motion = accepted(await put(world, meeting, SECRETARY, consensus="agreed", **SPENDING)).decision
    await finish_meeting(world, meeting)
    for seat in MEMBERS[-6:]:
        accepted(await world.do(deny, Deny, PEOPLE[seat], decision=motion, said=Denies.AGREEING))
    (request,) = await inbox.texts(LEAD)
    assert f"and @{PEOPLE[MEMBERS[-1]]}: “I did not agree.”" in request


@pytest.mark.parametrize(("delay", "told"), [(LIVE, [PEOPLE["gp"]]), (timedelta(days=4), [])], ids=["live", "later"])
async def test_no_one_is_told_that_they_are_in_the_chair_of_a_meeting_that_is_over(world, delay, told):
    await past.set_up(world)
    meeting = await called(world)
    world.now = HELD + delay
    await past.start(world, meeting, MEMBERS)
    assert await list_told(world, "chair-handed") == told


@pytest.mark.parametrize("is_unconfirmed_too", [False, True])
async def test_the_minutes_say_that_the_chair_did_not_confirm_a_casting_vote(world, is_unconfirmed_too):
    meeting = await start_write_up(world, chair_confirms=is_unconfirmed_too)
    motion = await enter_motion(world, meeting, against=HALF)
    accepted(await casts(world, motion, Choice.FOR))
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", motion, is_correct=False))
    minutes = await past.read_minutes(world, meeting)
    for said in ("tied", "6 for, 6 against", "did not confirm the casting vote"):
        assert said in minutes
    assert "in error" not in minutes


@pytest.mark.parametrize(("is_correct", "result"), [(True, CARRIED), (False, ("undetermined",))])
async def test_a_result_that_was_waiting_before_the_upgrade_can_be_answered(
    world, tmp_path, monkeypatch, is_correct, result
):
    def hold_as_released(tx, _meeting, motion, _closes_at):
        """Write the rows of 0.3.0, which held a late entry even if members' own votes carried it."""
        step = Step(team=TEAM, decision=motion.id, kind=StepKind.TO_CONFIRM, seat="", person=SECRETARY, at=tx.now())
        tx.add(step)
        tx.log(motion.body, "slack:entry:to-confirm", {"seat": "", "why": "appointment"}, decision=motion.id)

    meeting = await start_write_up(world)
    with monkeypatch.context() as released:
        released.setattr(closing_votes, "hold_if_unchecked", hold_as_released)
        motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == WAITING
    assert "entry.confirm" in await Inbox(world, REQUEST).actions(LEAD)
    refused(await answer(world, SECRETARY, motion), "not-asked-to-confirm")
    accepted(await answer(world, "lead", motion, is_correct=is_correct))
    assert await get_result(world, motion) == result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_correct", [True, False])
async def test_an_unanswered_vote_between_meetings_joins_the_next_agenda_when_its_time_is_up(world, is_correct):
    vote = await vote_between_meetings(world, 8)
    brief, meeting = await world.brief(vote), await call_next(world)
    due = brief.decision.closed_at + timedelta(days=7)
    for world.now, titles in (
        (due - timedelta(seconds=1), []),
        (due, [brief.decision.title]),
        (due + LIVE, [brief.decision.title]),
    ):
        await world.store.run(check_agendas, CheckAgendas(act=world.act("", ""), body=world.body))
        assert await list_titles(world, meeting) == titles
    accepted(await answer(world, "lead", vote, is_correct=is_correct))
    assert await list_titles(world, meeting) == ([] if is_correct else [brief.decision.title])


async def test_the_next_meeting_can_decide_a_vote_that_was_never_confirmed(world, tmp_path):
    vote = await vote_between_meetings(world, 8)
    meeting = await call_next(world)
    world.now = HELD + timedelta(days=13)
    await past.start(world, meeting)
    motion = await enter_motion(world, meeting, **SPENDING, if_asked="replaces")
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == CARRIED
    assert hasattr(await answer(world, "lead", vote), "finding")
    assert await audit(world, tmp_path) == ""
