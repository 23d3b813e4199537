"""The story's meetings: one is minuted, one has its minutes copied, one is still sitting and one is yet to come."""

from datetime import UTC, datetime

from bot.rules.facts.record import Ruling
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.agenda.guests import Invite, TakeBack, invite, take_back
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.meetings.running import CloseMeeting, SettleItem, TakeItem, close_meeting, settle_item, take_item
from bot.services.minutes.actions import AddAction, FinishAction, add_action, finish_action
from bot.services.minutes.copies import CopyMinutes, copy_minutes
from bot.services.minutes.corrections import AnswerCorrection, Correct, answer_correction, correct
from bot.services.minutes.minutes import SendMinutes, WitnessRecord, send_minutes, witness_record
from storage.facts import ItemState, PresenceState
from storage.facts.around_meetings import Denies
from tests.support.services.meeting_world import LEAD, agree, attended, called, close, here, look, matters, put
from tests.support.services.meetings.following import ratifies
from tests.support.services.minutes.copying import copying
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.world import OTHER, PEOPLE, SECRETARY, terms_data

PARTNERS_MET = datetime(2026, 12, 1, 9, 30, tzinfo=UTC)
GROUP_SITS = datetime(2026, 12, 4, 10, 0, tzinfo=UTC)
JABS, BUS, PLAN = "Clinigau ffliw ar fore Sadwrn", "Bws mini’r hyb", "Cynllun y gaeaf"
"""Decided by a vote, agreed by consensus, and still open when the story ends."""
MINUTE = {"text": "Bod hynny’n cael ei wneud.", "declared": "Gofynnwyd i bawb ar y dechrau."}


async def call(world):
    """A meeting is called, moved by some hours, and prepared."""
    meeting = await called(world, time="10:00", place="Neuadd y Dref", matters=f"{JABS}\n{BUS}")
    flood = {"date": "2026-12-03", "time": "14:00", "reason": "Mae’r neuadd dan ddŵr"}
    await world.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, **flood)
    jabs, bus = [one.id for one in await matters(world, meeting)]
    await world.do(declare_nothing, DeclareNothing, PEOPLE["gp"], meeting=meeting)
    kin = {"kind": "personal", "nature": "Fy chwaer yw’r gyrrwr"}
    declared = await world.do(declare_on_item, DeclareOnItem, PEOPLE["pharmacy"], item=bus, **kin)
    await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.SPEAK)
    await here(world, meeting, "ahp", PresenceState.APOLOGIES)
    await world.do(share_view, ShareView, PEOPLE["ahp"], meeting=meeting, item=jabs, words="O blaid – ‘ar unwaith’.")
    await world.do(invite, Invite, LEAD, item=jabs, person=OTHER, access=True)
    mistaken = await world.do(invite, Invite, LEAD, item=bus, person="U64")
    await world.do(take_back, TakeBack, LEAD, invitation=mistaken.invitation)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    return meeting


async def sit(world, meeting):
    """Record attendance, with two alternates of whom one is unconfirmed, and take an item that has a guest."""
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, ("gp", "pharmacy", "dental", "optometry", "nursing", "third-sector", "medicines"))
    for seat, person in (("mental-health", "U61"), ("senior-manager", "U62")):
        await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat=seat, person=person)
    sending = next(p for p in await world.parcels("alternate-noted") if p["to"] == PEOPLE["mental-health"])
    await world.do(answer_sending, AnswerSending, sending["to"], sending=sending["data"]["sending"], sent=True)
    await world.do(take_item, TakeItem, LEAD, item=(await matters(world, meeting))[0].id)


async def decide(world, meeting, ratified):
    """Hold a vote, record a consensus that one member disputes, and ratify an earlier decision."""
    jabs, bus = [one.id for one in await matters(world, meeting)]
    voted = (await put(world, meeting, item=jabs, title=JABS, **MINUTE)).decision
    await world.votes(voted, ("lead", "gp", "pharmacy", "dental", "optometry", "nursing", "medicines"))
    await close(world, voted)
    await world.do(settle_item, SettleItem, LEAD, item=jabs, outcome=ItemState.DONE, note="Cytunwyd.")
    agreed = (await put(world, meeting, item=bus, title=BUS, consensus="agreed", **MINUTE)).decision
    await world.do(deny, Deny, PEOPLE["nursing"], decision=agreed, said=Denies.AGREEING, words="Roeddwn i yn erbyn.")
    await ratifies(world, ratified)


async def minute(world, meeting):
    """Send draft minutes with one accepted and one open correction, and two actions of which one is done."""
    for owner, words in ((LEAD, "Ffonio’r neuadd"), (PEOPLE["gp"], "Ysgrifennu at yr hyb")):
        facts = {"meeting": meeting, "words": words, "owner": owner, "due": "2026-12-09"}
        added = await world.do(add_action, AddAction, LEAD, **facts)
    await world.do(finish_action, FinishAction, PEOPLE["gp"], action=added.action)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await world.do(witness_record, WitnessRecord, SECRETARY, meeting=meeting)
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    await world.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words="Roeddwn i yno o’r dechrau.")
    (asked,) = (await look(world, meeting)).corrections
    await world.do(answer_correction, AnswerCorrection, SECRETARY, meeting=meeting, correction=asked.id, taken=True)
    await world.do(correct, Correct, PEOPLE["dental"], meeting=meeting, words="‘Bws mini’, nid ‘bws’.")


async def partners(world):
    """Adopt a partnership group whose minutes go to two outsiders, and return its meeting."""
    home, world.body = world.body, ""
    await world.adopt(
        key="pmg", name="Grŵp Rheoli’r Bartneriaeth", channel="C0PMG", terms=terms_data("pmg"),
        fill={"approved_on": "2017-04-26", "authorised_officers": "The two directors", "monitoring": "Yearly"},
        seats={"council-chief-executive": "U63", "ccg-chief-finance-officer": "U62"}, attendees={},
        officers={"secretariat": (SECRETARY,), "authorised-officers": (OTHER,)},
        outside={"authorised-officers": (("Cyfarwyddwr Cyllid", "cyllid@example.org"),)},
        meetings=(("ordinary", PARTNERS_MET.isoformat()),),
    )  # fmt: skip
    (one,) = await world.look(lambda tx: tx.meetings(world.body))
    world.body = home
    return one.id


async def copy(world, meeting):
    """Hold the partners' meeting and copy its minutes to one of the two outsiders."""
    await world.do(begin, Begin, "U63", meeting=meeting)
    await world.do(close_meeting, CloseMeeting, "U63", meeting=meeting)
    first, _ = (await copying(world, meeting)).missing
    await world.do(copy_minutes, CopyMinutes, SECRETARY, meeting=meeting, recipients=(first.key,), way="email")


async def call_group(world):
    """Call the planning group's next meeting."""
    group = next(one.id for one in await world.store.bodies() if one.key == "pcpg")
    with world.within(group):
        return await called(world, by=CHAIR, kind="ordinary", date="2026-12-04", time="10:00", matters=PLAN)


async def group_sits(world, meeting):
    """Some of its members have voted, and the chair has not closed the vote."""
    await world.do(begin, Begin, CHAIR, meeting=meeting)
    await world.do(note_others, NoteOthers, CHAIR, meeting=meeting, seats=dict.fromkeys(PCPG, "present"))
    (plan,) = await matters(world, meeting)
    decision = (await put(world, meeting, by=CHAIR, item=plan.id, title=PLAN, **MINUTE)).decision
    for seat in ("county-director", "cluster-lead"):
        await world.vote(decision, PCPG[seat])
