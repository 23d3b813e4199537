"""The Valley cluster, whose chair has a casting vote: repeated votes, approved minutes and the rarer commands.

It is a body of its own so that the other bodies end in the same state in every kept database.
"""

from datetime import UTC, datetime

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.agenda.adding_items import BringToMeeting, LeaveOut, bring_to_meeting, leave_out
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import AddPaper, add_paper
from bot.services.alternates.at_meetings import AnswerReturn, AskToReturn, answer_return, ask_to_return
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.alternates.stand_ins import NameStandIn, name_stand_in
from bot.services.bodies.appointments import Appoint, EndAppointment, end_appointment
from bot.services.bodies.channels import (
    ChannelBack,
    ChannelTrouble,
    MoveBody,
    channel_back,
    channel_trouble,
    move_body,
)
from bot.services.bodies.erasure import Erase, erase
from bot.services.bodies.handovers import AnswerHandover, answer_handover, change_places
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import AskToAbstain, ask_to_abstain
from bot.services.decisions.casting_vote import ConfirmResult, GiveCastingVote, confirm_result, give_casting_vote
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.decisions.proposals import DeclineProposal, Propose, decline, propose
from bot.services.decisions.reminders import RemindNow, remind_now
from bot.services.duties.marking_done import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from bot.services.interests.declarations import DeclareInterest, EndInterest, declare_interest, end_interest
from bot.services.meetings.attendance import InviteGuest, NoteActing, invite_guest, note_acting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, NobodyDeclares, close_meeting, nobody_declares
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.reminders.calendars import MakeFeed, StopFeed, make_feed, stop_feed
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import RevokeProxy, revoke_proxy
from bot.services.votes.typed_votes import TypedWords, nudge
from storage.facts.decisions import Notices
from tests.storage.released.voting import LATER, ORDINARY, proxy
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import casting_terms
from tests.support.services.meeting_world import LEAD, add, agree, attended, close, matters, put
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, STRANGER, World

FIRST_MEETING = datetime(2026, 12, 2, 10, 0, tzinfo=UTC)
SECOND_MEETING = datetime(2026, 12, 4, 9, 0, tzinfo=UTC)
CANCELLED_MEETING = datetime(2027, 1, 14, 10, 0, tzinfo=UTC)
NEXT_MEETING = datetime(2027, 2, 11, 10, 0, tzinfo=UTC)
TIED, PUT_AGAIN, AMENDED = "Parking at the surgery", "Prescription deliveries", "Blood pressure monitors"
ERASED_WORDS = "Mrs Sample of 1 Example Street"
GP, DENTIST, NURSE = PEOPLE["gp"], PEOPLE["dental"], PEOPLE["nursing"]


async def adopt(world):
    terms, fill = casting_terms()
    terms["channels"]["remote"]["amended"] = {"clause": "9"}
    dates = (FIRST_MEETING, SECOND_MEETING, CANCELLED_MEETING, NEXT_MEETING)
    meetings = tuple(("ordinary", date.isoformat()) for date in dates)
    named = {"key": "valley", "name": "Valley Cluster", "channel": "C0OLDVALLEY"}
    return (await world.adopt(**named, terms=terms, fill=fill, meetings=meetings)).body


async def administer(world):
    """Change the body's channel, members and settings, mostly by making something and then ending it."""
    body = {"body": world.body}
    await world.do(channel_trouble, ChannelTrouble, "U00", channel="C0OLDVALLEY", why="archived")
    await world.do(channel_back, ChannelBack, "U00", channel="C0OLDVALLEY")
    await world.do(move_body, MoveBody, SECRETARY, key="valley", channel="C0VALLEY")
    await world.do(set_public, SetPublic, SECRETARY, **body, public=True)
    await world.do(end_appointment, EndAppointment, SECRETARY, **body, place="seat:senior-manager", agreed="Minute 2")
    change = {"place": "seat:lead", "person": "U64", "agreed": "Minute 3"}
    asked = await world.do(change_places, Appoint, SECRETARY, **body, **change)
    await world.do(answer_handover, AnswerHandover, GP, handover=asked.handover, agree=False)
    proposed = await world.do(propose, Propose, GP, **body, title="A second kettle", text="That we buy a kettle.")
    await world.do(decline, DeclineProposal, LEAD, proposal=proposed.proposal, reason="The first one works")
    shares = {"kind": "financial", "organisation": "Sample Supplies Ltd", "nature": "Shares"}
    declared = await world.do(declare_interest, DeclareInterest, NURSE, **body, **shares)
    await world.do(end_interest, EndInterest, NURSE, interest=declared.interest)
    done = await world.do(say_duty_done, SayDutyDone, SECRETARY, **body, duty="spending-plan:2027-03-31")
    await world.do(take_back_duty, TakeBackDuty, LEAD, done=done.done)
    await world.do(make_feed, MakeFeed, NURSE, **body, digest="1" * 64)
    await world.do(stop_feed, StopFeed, NURSE, **body)
    await world.do(choose_notices, ChooseNotices, "U25", notices=Notices.DIGEST)


async def start_votes(world):
    """Start four votes that end in the story: two ties, one that is lost after a ruling and one with no quorum."""
    ties = []
    for title in (TIED, "Saturday opening"):
        tie = await world.opened(title=title, text=f"That we agree the plan: {title}.", **ORDINARY)
        await world.votes(tie, ("lead", "pharmacy", "optometry"))
        await world.votes(tie, ("gp", "nursing", "ahp"), Choice.AGAINST)
        ties.append(tie)

    lost = await world.opened(title=PUT_AGAIN, text="That prescriptions are delivered daily.", **ORDINARY)
    await rule(world, await declare(world, lost, nature=f"I deliver to {ERASED_WORDS}"))
    await world.votes(lost, ("lead", "gp", "optometry", "nursing", "ahp", "medicines"), Choice.AGAINST)
    await takes_down(world, lost, "dental")

    ignored = await world.opened(title="Staffing", text="That we review it.", **ORDINARY, confidential="It names staff")
    await world.do(disclose, Disclose, LEAD, decision=ignored)
    await world.do(ask_to_abstain, AskToAbstain, LEAD, about=ignored, seat="dental", reason="You employ them")
    nominated = await world.do(nominate_alternate, NominateAlternate, NURSE, decision=ignored, person=OTHER)
    await world.do(answer_nomination, AnswerNomination, OTHER, nomination=nominated.nomination, accept=True)
    await world.do(revoke_proxy, RevokeProxy, PEOPLE["ahp"], proxy=await proxy(world, ignored, "ahp", None))
    await world.do(close_decision, CloseDecision, "", decision=ignored)

    # These two answers are stored too. `World.do` skips the story's check that nothing is refused.
    refusal = await World.do(world, cast_ballot, CastBallot, STRANGER, decision=lost, choice=Choice.FOR)
    errors = await World.do(world, propose, Propose, GP, body=world.body, title="", text="")
    assert (type(refusal), type(errors)) == (Refusal, FieldErrors)
    return ties[1], lost, ignored


async def follow_up_votes(world, tie, lost, ignored):
    """After the deadline, break one of the ties and put the lost decision again."""
    await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=tie, choice=Choice.FOR)
    await world.do(confirm_result, ConfirmResult, LEAD, decision=tie)
    await world.do(object_to_vote, ObjectToVote, DENTIST, decision=lost, words="I did not phone")
    await world.do(withdraw_objection, WithdrawObjection, DENTIST, decision=lost)
    await world.do(bring_to_meeting, BringToMeeting, GP, decision=ignored)
    erasure = {"words": ERASED_WORDS, "person": "", "reason": "It names a patient", "instead": "[erased]"}
    await world.do(erase, Erase, SECRETARY, body=world.body, **erasure)
    text = "That prescriptions are delivered weekly."
    again = await world.opened(title=PUT_AGAIN, text=text, **ORDINARY, **LATER, after=lost)
    await world.votes(again, ("lead", "gp"))
    await world.opened(title=f"{PUT_AGAIN} (revised)", text="That it is tried for a month.", **ORDINARY, **LATER)
    return again


async def prepare_meetings(world):
    first, second, cancelled, ahead = await world.look(lambda tx: [meeting.id for meeting in tx.meetings(world.body)])
    for title in ("Flu clinics", "A complaint", "Biscuits"):
        await add(world, first, title=title)
    clinics, complaint, biscuits = [item.id for item in await matters(world, first)]
    await world.do(add_paper, AddPaper, GP, item=clinics, title="Clinic plan", link="https://example.org/plan")
    await world.do(keep_confidential, KeepConfidential, GP, item=complaint, reason="It names staff")
    await world.do(leave_out, LeaveOut, LEAD, item=biscuits)
    for seat in ("lead", "development-manager"):
        await agree(world, first, seat)
    await world.do(invite_guest, InviteGuest, LEAD, meeting=first, name="Sample Guest")
    await world.do(stand_down, StandDown, LEAD, meeting=cancelled, reason="No room")
    await world.do(name_stand_in, NameStandIn, LEAD, meeting=ahead, person=NURSE)
    return first, second


async def hold_first_meeting(world, meeting):
    """An alternate attends until the member returns. One motion is carried, and the draft minutes are sent."""
    named = await world.do(name_alternate, NameAlternate, DENTIST, body=world.body, scope="standing", person=COLLEAGUE)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    voters = ("gp", "pharmacy", "optometry", "nursing", "ahp")
    await attended(world, meeting, voters)
    await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=COLLEAGUE)
    await world.do(nobody_declares, NobodyDeclares, LEAD, meeting=meeting)
    await world.do(ask_to_return, AskToReturn, DENTIST, mandate=named.mandate)
    await world.do(answer_return, AnswerReturn, LEAD, mandate=named.mandate, agree=True)
    await world.do(end_mandate, EndMandate, DENTIST, mandate=named.mandate)
    clinics = (await matters(world, meeting))[0].id
    motion = (await put(world, meeting, item=clinics)).decision
    await world.votes(motion, ("lead", *voters))
    await close(world, motion)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await world.do(
        amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes={clinics: "The hall is free."}, elsewhere={}
    )
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)


async def hold_second_meeting(world, meeting, previous):
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=previous)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)


async def amend_vote(world):
    """Amend an open decision after a vote and a ruling. Its successor inherits the ruling and stays open."""
    facts = {"title": AMENDED, **ORDINARY, **LATER}
    original = await world.opened(text="That we lend out ten monitors.", **facts)
    await world.vote(original, "gp")
    await rule(world, await declare(world, original, nature="My shop sells them"))
    form = OpenDecision(
        act=world.act(""), body="", text="That we lend out twenty.", zone="Europe/London", can_ask=False, **facts
    )
    amended = await world.do(correct_decision, CorrectDecision, LEAD, decision=original, form=form)
    await world.vote(amended.decision, "lead")


async def remind_voters(world, decision):
    await world.do(remind_now, RemindNow, LEAD, decision=decision)
    card = await world.look(lambda tx: tx.message(f"card:{decision}"))
    assert await world.do(nudge, TypedWords, NURSE, channel=card.sent_channel, thread=card.sent_ts)
