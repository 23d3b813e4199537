"""Two deputies carry and ratify some spending in a cluster, although neither member asked for cover."""

from datetime import timedelta

from bot.rules.facts.findings import Result
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.absences import NameDeputy, ReportAbsence, name_deputy, report_absence
from bot.services.meetings.officer_cover import RecordApologies, record_apologies
from bot.services.meetings.ratification import Ratify, ratify
from tests.support.services.meeting_world import LEAD, agree
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, SIGNATORY

ON_LEAVE, PHONES = "mental-health", "third-sector"
EIGHT = ("lead", "gp", "pharmacy", "optometry", "dental", PHONES, "senior-manager", "development-manager")
FIVE = ("lead", "gp", "pharmacy", "senior-manager", "development-manager")


async def name_and_accept(world, seat, deputy):
    accepted(await world.do(name_deputy, NameDeputy, PEOPLE[seat], body=world.body, person=deputy))
    (request,) = await world.look(lambda tx: [m.id for m in tx.mandates_of(deputy) if m.body == world.body])
    accepted(await world.do(answer_mandate, AnswerMandate, deputy, mandate=request, accept=True))


async def carry_and_ratify_with_deputies(world, meeting, closes_at):
    """Spending needs nine of the twelve members (3.2.4), and the meeting needs six (3.1.1)."""
    await name_and_accept(world, PHONES, OTHER)
    accepted(await world.do(report_absence, ReportAbsence, PEOPLE[ON_LEAVE], body=world.body, target="period"))
    vote = await world.opened(title="Minibus hire", text="That we hire a minibus.", date=closes_at.date().isoformat())
    await world.votes(vote, EIGHT)
    await name_and_accept(world, ON_LEAVE, COLLEAGUE)
    assert (await world.vote(vote, COLLEAGUE)).seat == ON_LEAVE
    await world.close(vote, closes_at)
    assert accepted(await world.do(sign, Sign, SIGNATORY, decision=vote, signed=True)).signed
    assert (await world.look(lambda tx: tx.decision(vote))).outcome.result is Result.CARRIED

    await jumps_to(world, closes_at + timedelta(hours=1))
    if (await world.look(lambda tx: tx.sitting(meeting))).agenda_agreed_at is None:
        for seat in ("lead", "development-manager"):
            accepted(await agree(world, meeting, seat))
    accepted(await world.do(record_apologies, RecordApologies, SECRETARY, meeting=meeting, people=(PEOPLE[PHONES],)))
    assert OTHER in [sent["to"] for sent in await world.parcels("agenda") if sent["data"]["meeting"] == meeting]

    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    accepted(await world.do(start_meeting, StartMeeting, LEAD, meeting=meeting, present=(*FIVE, f"{PHONES}:{OTHER}")))
    accepted(await world.do(ratify, Ratify, SECRETARY, decision=vote, ratified=True, declared="Everyone was asked."))
    assert (await world.look(lambda tx: tx.ratification(vote))).ratified
