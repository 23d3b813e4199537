"""The Fen cluster. Members are away with and without cover, beside an open vote and an agenda that has been sent."""

from contextlib import contextmanager

from bot.handlers.core.meeting_answers import answer_and_store, approve_and_store, send_and_store
from bot.rules.facts.record import Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.absences import NameDeputy, ReportAbsence, name_deputy, report_absence
from bot.services.meetings.officer_cover import RecordAbsence, RecordApologies, record_absence, record_apologies
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.corrections import AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from storage.facts import ItemState, Person
from tests.storage.released.moor import map_items
from tests.storage.released.voting import LATER, ORDINARY
from tests.support.services.meeting_world import LEAD, agree, called, look
from tests.support.services.past_meeting_world import start
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, TEAM

CHOSE_NO_ONE, NAMED_LATER, WITHOUT_DEPUTY, COVERED = "dental", "medicines", "nursing", "ahp"
"""These members are away from 3 to 18 December."""
SENT_APOLOGIES, RULED_OUT = "optometry", "pharmacy"
DEPUTIES = {CHOSE_NO_ONE: "U81", NAMED_LATER: "U82", COVERED: "U83", SENT_APOLOGIES: "U84", RULED_OUT: "U85"}
LEAVE = {"first": "2026-12-03", "last": "2026-12-18"}

OPEN_VOTE, TO_RATIFY = "A shared rota for bank holidays", "A boiler for the hub"
NOT_REACHED = "Winter plans"
VOTED = ("lead", "gp")
PARKING, CORRECTION = "Parking at the hub", "There are six spaces, not five."
PRESCRIBING, AUDIT, SWITCH = "Prescribing scheme", "To note the audit", "To agree next year’s scheme"
AGENDA = f"""\
1. Apologies
2. Declarations of interest
3. Minutes of the last meeting
4. {PRESCRIBING}
{AUDIT}
{SWITCH}
5. Any other business
"""


@contextmanager
def as_forms_do(world, body):
    """Switch to this body, and send commands as the forms do, not as old programs did."""
    could_ask, world.can_ask = world.can_ask, True
    with world.within(body):
        yield
    world.can_ask = could_ask


async def begin(world):
    """Play 24 November, and return the arguments for `finish`."""
    body = (await world.adopt(key="fen", name="Fen Cluster", channel="C0FEN", meetings=())).body
    for deputy in DEPUTIES.values():
        profile = Person(team=TEAM, id=deputy, name=f"Person {deputy}")
        await world.do(remember_person, RememberPerson, deputy, person=profile)
    with as_forms_do(world, body):
        for seat in (CHOSE_NO_ONE, COVERED, SENT_APOLOGIES, RULED_OUT):
            await add_named_deputy(world, seat)
        first = await called(world, time="10:00", matters=PARKING)
        second = await called(world, kind="ordinary", matters=NOT_REACHED)
        spending = await world.opened(title=TO_RATIFY, text="That we replace the boiler.", amount="£2,400")
        await world.votes(spending, SEATS[:9])
    return body, first, second


async def finish(world, body, first, second):
    """Play 3 December."""
    with as_forms_do(world, body):
        await hold_meetings(world, first, second)
        rota = await world.opened(title=OPEN_VOTE, text="That we share one rota.", **ORDINARY, **LATER)
        await world.votes(rota, VOTED)
        await prepare_meeting(world, await called(world, kind="ordinary", date="2026-12-17", matters=AGENDA))
        await go_on_leave(world)


async def add_named_deputy(world, seat):
    deputy = DEPUTIES[seat]
    await world.do(name_deputy, NameDeputy, PEOPLE[seat], body=world.body, person=deputy)
    (named,) = (mandate for mandate in await world.look(lambda tx: tx.mandates(world.body)) if mandate.seat == seat)
    await world.do(answer_mandate, AnswerMandate, deputy, mandate=named.id, accept=True)


async def hold_meetings(world, first, second):
    """The secretary accepts a correction to the first meeting's minutes, and the second meeting approves them.

    The ratification and the second meeting's own item are not reached, so Quorate adds them to the next agenda.
    """
    parking = (await map_items(world, first))[PARKING]
    await start(world, first, SEATS)
    noted = {"outcome": ItemState.DONE, "note": "Five spaces are free."}
    await world.do(settle_item, SettleItem, SECRETARY, item=parking, **noted)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=first, confirmed=True)
    await world.do(send_and_store, SendMinutes, SECRETARY, meeting=first)
    await world.do(correct, Correct, PEOPLE["gp"], meeting=first, words=CORRECTION)
    (request,) = (await look(world, first)).corrections
    accepted = {"correction": request.id, "taken": True, "notes": {parking: "Six spaces are free."}}
    await world.do(answer_and_store, AnswerCorrection, SECRETARY, meeting=first, **accepted)

    await start(world, second, SEATS)
    await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=second, confirmed=True)


async def prepare_meeting(world, meeting):
    """A ruling lets a deputy vote on one item, and the secretary takes apologies. Version 0.6.0 told neither deputy."""
    item = (await map_items(world, meeting))[PRESCRIBING]
    interest = {"kind": "financial", "nature": "My pharmacy is in the scheme"}
    declared = await world.do(declare_on_item, DeclareOnItem, PEOPLE[RULED_OUT], item=item, **interest)
    await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.SEND_ALTERNATE)
    await world.do(record_apologies, RecordApologies, SECRETARY, meeting=meeting, people=(PEOPLE[SENT_APOLOGIES],))
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)


async def go_on_leave(world):
    """Three members choose no cover, and one of them then names a deputy. The secretary records a fourth's absence.

    Version 0.6.0 started cover only for the fourth.
    """
    for seat in (CHOSE_NO_ONE, NAMED_LATER, WITHOUT_DEPUTY):
        await world.do(report_absence, ReportAbsence, PEOPLE[seat], body=world.body, target="period", **LEAVE)
    await add_named_deputy(world, NAMED_LATER)
    absence = {"body": world.body, "member": PEOPLE[COVERED], "reason": "She phoned to say that she is on leave."}
    await world.do(record_absence, RecordAbsence, SECRETARY, **absence, **LEAVE)
