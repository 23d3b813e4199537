"""A committee with a casting vote and no signatory, whose secretary enters its meeting."""

import io
from datetime import timedelta

from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.console.commands import FinishItem, finish_item
from bot.services.decisions.confirming import AnswerEntries, answer_entries
from bot.services.meetings.motions import record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from tests.support.evidence import tampering
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import HELD, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY

MEMBERS = [seat for seat in SEATS if seat != "lead"]
SPENDING = {"decision_class": "financial", "amount": "£6,000"}
LATER = timedelta(days=2)


async def start_write_up(world, delay=LATER, seats=MEMBERS, *, chair_confirms=False, unchecked=()):
    """Return the ID of a meeting that the Lead chaired. The GP is the Vice Chair."""
    terms, fill = casting_terms()
    if unchecked:
        terms["unchecked"] = list(unchecked)
    if not chair_confirms:
        del terms["confirmation"]
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms, seats=PEOPLE, fill=fill, meetings=())
    meeting = await gathered(world, seats)
    world.now = HELD + delay
    return meeting


async def record_hands(world, decision, against=(), by=SECRETARY):
    listed = await world.ask(find_show_of_hands, HandsQuery, by, decision=decision)
    entered = HandsEntered(
        fingerprint=listed.fingerprint, most="for", exceptions={"against": tuple(against)}, names_shown=True
    )
    facts = {"decision": decision, "entered": entered, "closes_for_chair": True}
    return accepted(await world.do(record_show_of_hands, RecordHands, by, **facts))


async def enter_motion(world, meeting, number=0, against=(), by=SECRETARY, **motion):
    """Put a motion under one of the two items, record its show of hands and return its ID."""
    item = (await matters(world, meeting))[number]
    words = {"title": item.title, "text": f"That we fund {item.title.lower()}."}
    decision = accepted(await put(world, meeting, by, item.id, **{**words, **motion})).decision
    await record_hands(world, decision, against, by)
    return decision


async def finish_meeting(world, meeting):
    for item in await matters(world, meeting):
        accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item.id))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))


async def answer(world, by, *decisions, is_correct=True):
    return await world.do(answer_entries, AnswerEntries, PEOPLE.get(by, by), decisions=decisions, is_correct=is_correct)


async def get_result(world, decision):
    outcome = (await world.brief(decision)).outcome
    return (outcome.result.value, *sorted(wait.value for wait in outcome.waiting_for))


async def audit(world, folder, change=lambda _log: None):
    """Run both verifiers, and return what the auditor's says is wrong, or "" if nothing is."""
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=folder))
    change(log)
    out = io.StringIO()
    status = auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), out)
    return out.getvalue() if status else ""
