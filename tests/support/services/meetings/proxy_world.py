"""A cluster meeting with two items, which the dentist will miss."""

from datetime import timedelta

from bot.services.agenda.items import enter_item, set_title
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.late_entries import lodge_and_recount
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.proxy_votes import RecordProxyVotes
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from storage.facts import ItemKind, ReceivedBy
from tests.support.services.meeting_world import HELD, called, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import record_hands

DENTIST, NURSE, GP = PEOPLE["dental"], PEOPLE["nursing"], PEOPLE["gp"]
OTHERS = [seat for seat in SEATS if seat not in ("lead", "dental", "nursing")]
SPENDING = {"decision_class": "financial", "amount": "£6,000"}
WAITING, SIGNATURE = ("undetermined", "confirmation"), ("carried", "signature")


async def plan(world):
    meeting = await called(world)
    return meeting, *(item.id for item in await matters(world, meeting))


async def instruct(world, meeting, answers, member=DENTIST, holder=GP):
    facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": "proxy", "person": holder}
    return await world.do(report_absence, ReportAbsence, member, answers=answers, **facts)


async def lodge(world, meeting, answers, by=SECRETARY, **changes):
    facts = {"member": DENTIST, "holder": GP, "received": ReceivedBy.EMAIL, "received_on": "2026-11-24", **changes}
    return await world.do(lodge_and_recount, RecordProxyVotes, by, meeting=meeting, answers=answers, **facts)


async def start(world, meeting, present, *, late=timedelta()):
    """Start the meeting with this many members present, counting the Lead."""
    world.now = HELD + late
    accepted(await world.do(begin, Begin, SECRETARY, meeting=meeting))
    seats = dict.fromkeys(("lead", *OTHERS[: present - 1]), "present")
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=seats))
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="lead")


async def count_hands(world, meeting, item, **motion):
    """Put spending to the vote, with everyone present in favour."""
    decision = accepted(await put(world, meeting, SECRETARY, item, **{**SPENDING, **motion})).decision
    await record_hands(world, decision)
    return decision


async def agree(world, meeting, item, **motion):
    return await put(world, meeting, SECRETARY, item, consensus="agreed", **{**SPENDING, **motion})


async def get_confirmers(world, decision):
    return await world.look(lambda tx: list_confirmers(tx, load_facts(tx, tx.decision(decision))))


def list_errors(result):
    assert isinstance(result, FieldErrors), result
    return {name.partition(".")[0]: finding.code for name, finding in result.errors.items()}


async def plan_ratification(world, **proposal):
    meeting = await called(world, kind="ordinary")
    decision = await world.opened(**{"decision_class": "ordinary", "amount": "", **proposal})
    await world.votes(decision, ("lead", *OTHERS[:8]))
    await world.close(decision)
    items = (entry.item for entry in (await look(world, meeting)).items)
    return decision, meeting, next(item.id for item in items if item.kind is ItemKind.RATIFICATION)


async def ask_to_ratify(world, decision, **facts):
    return await world.do(ratify, Ratify, SECRETARY, decision=decision, ratified=True, declared="All asked.", **facts)


async def write(world, work):
    await world.do(lambda tx, _: work(tx), MeetingQuery, SECRETARY, meeting="")


async def add_under(world, meeting, heading, title):
    """Add an agreed item under a heading, or under none, and return its ID."""

    def enter(tx):
        item = enter_item(tx, load_meeting(tx, meeting), tx.now(), title=title)
        tx.update_item(item.id, heading=heading)

    await write(world, enter)
    return next(item.id for item in await matters(world, meeting) if item.title == title)


async def plan_parts(world):
    """Call an ordinary meeting with a heading and two parts."""
    meeting = await called(world, kind="ordinary")
    heading = await add_under(world, meeting, None, "Physio")
    return meeting, heading, *[await add_under(world, meeting, heading, title) for title in ("Rooms", "Staff")]


async def rename(world, titles):
    """Rename items in one transaction, as a pasted agenda does."""

    def set_titles(tx):
        for item, title in titles.items():
            set_title(tx, tx.item(item), title)
            tx.update_item(item, renamed_at=tx.now())

    await write(world, set_titles)
