"""A planted word and cost reach nothing that a secretary who is kept out can open, download, search or be refused."""

from datetime import UTC, datetime

import pytest

from bot.handlers import ACTIONS, VERBS
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import answer_and_store, approve_and_store, send_and_store
from bot.rules.facts.findings import Refusal
from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from bot.services.agenda.papers import AddPaper, UploadPaper, add_paper, upload_paper
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.decisions.proposals import Propose, propose
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.corrections import AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from storage.facts import ItemState
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, HELD, LEAD, add, called, put
from tests.support.services.reminded import jumps_to
from tests.support.services.secrecy.months import accepted, begin_with, carry, do
from tests.support.services.secrecy.outsiders import Outsiders, RecordingSlack, as_text
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY

pytestmark = pytest.mark.e2e

WORD = "Quokka"
PLANTED = ("quokka", "7,777", "777700", "6,666", "666600", "53,334", "45,557")
"""The word, the two costs, and what they leave of a budget of £60,000."""
KEPT = {"confidential": "Staffing", "kept_from": (SECRETARY,)}
VOTERS, GP = SEATS[:10], PEOPLE["gp"]
BUTTONS = (
    *("agenda.bring", "agenda.edit-item", "agenda.part-one", "agenda.leave-out", "agenda.remove", "meeting.settle"),
    *("decision.again", "decision.withdraw", "decision.correct", "decision.change", "decision.rescind"),
    *("decision.confidential", "decision.kept-from", "decision.disclose", "decision.explain", "decision.needed"),
    *("meeting.close-vote", "ratification.ratified", "signature.sign", "proposal.take", "proposal.edit"),
    *("proposal.decline", "decision.papers", "correct.open", "minutes.show"),
)
PDF = {"title": f"{WORD} appraisal", "ending": "pdf", "data": b"%PDF-1.7", "pages": 1}


def propose_spending(what, amount):
    return {"title": f"{WORD} {what}", "text": f"That {WORD} gets the {what}.", "amount": amount}


def find_planted(seen):
    return {name: secret for name, text in seen.items() for secret in PLANTED if secret in text.lower()}


async def run_handler(world, person, handler, **facts):
    slack = RecordingSlack()
    context = HandlerContext(world.store, slack)
    answer = await handler(context, Interaction(act=world.act(person), trigger="t", channel=CHANNEL, **facts))
    await context.wait_for_background_tasks()
    return as_text([answer, *slack.shown])


async def look_everywhere(reader, stage):
    world, (person,) = reader.world, reader.people
    await reader.look_in_slack(stage)
    await reader._download(person, world.body)
    for verb, text in (("find", "gets the"), ("decisions", "gets the"), ("actions", "")):
        reader.seen[f"{stage}: {verb}"] = await run_handler(world, person, VERBS[verb], name=verb, text=text)


async def read_hidden(world):
    def read(tx):
        items = [item for meeting in tx.meetings(world.body) for item in tx.items(meeting.id)]
        decisions = tx.decisions(body=world.body, limit=99)
        return [row for row in (*items, *decisions) if row.confidential]

    return await world.look(read)


async def press_everything(reader, stage, *others):
    """Press the buttons of each piece of hidden business, as if she still had them. None may change anything."""
    world, before = reader.world, await read_hidden(reader.world)
    for ident in (*(row.id for row in before), *others):
        for action in BUTTONS:
            shown = await run_handler(world, SECRETARY, ACTIONS[action], name=action, value=ident)
            reader.seen[f"{stage}: {action} {ident}"] = shown
    assert await read_hidden(world) == before
    await reader.read_messages(stage)


async def prepare(world):
    """Return a meeting, its two hidden items, a vote that awaits ratification there, and a member's proposal."""
    accepted(await enters(world, amount="60,000"))
    meeting = await called(world, matters="Flu clinics")
    pay = accepted(await add(world, meeting, "gp", f"{WORD} pay", words=f"About {WORD}.", **KEPT)).item
    grievance = accepted(await add(world, meeting, "gp", f"{WORD} grievance", if_asked="different", **KEPT)).item
    assert (await world.do(upload_paper, UploadPaper, SECRETARY, item=pay, **PDF)).finding.code == "item-hidden"
    link = {"item": pay, "title": "Scales", "link": f"https://example.org/{WORD}"}
    assert isinstance(await world.do(add_paper, AddPaper, SECRETARY, **link), Refusal)
    await do(world, upload_paper, UploadPaper, LEAD, item=pay, **PDF)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await do(world, agree_agenda, AgreeAgenda, person, meeting=meeting)
    vote = await world.opened(**propose_spending("settlement", "6,666"), if_asked="different", **KEPT)
    answers = {"confidential": "Staffing", "kept_from": SECRETARY}
    proposal = await do(world, propose, Propose, GP, body=world.body, answers=answers, **propose_spending("car", ""))
    return meeting, pay, grievance, vote, proposal.proposal


async def correct_minutes(world, meeting, pay):
    asked = await do(world, correct, Correct, GP, meeting=meeting, words=f"{WORD} did not speak.")
    assert [asked.officer] == [message["to"] for message in await world.parcels("minutes-correction")] == [LEAD]
    (correction,) = await world.look(lambda tx: tx.corrections(meeting))
    answer = {"meeting": meeting, "correction": correction.id, "taken": True, "notes": {pay: f"{WORD} wrote."}}
    assert isinstance(await world.do(answer_and_store, AnswerCorrection, SECRETARY, **answer), Refusal)
    await do(world, answer_and_store, AnswerCorrection, LEAD, **answer)


async def test_nothing_reaches_her_from_the_agenda_to_approved_minutes(world):
    reader = Outsiders(world, CHANNEL, (SECRETARY,))
    meeting, pay, grievance, vote, proposal = await prepare(world)
    await world.votes(vote, VOTERS)
    await reader.read_messages("before")
    await press_everything(reader, "before", proposal)
    await world.close(vote)
    await do(world, sign, Sign, SIGNATORY, decision=vote, signed=True)

    await begin_with(world, meeting, HELD, LEAD, VOTERS)
    motion = {**propose_spending("rise", "7,777"), "decision_class": "financial", "if_asked": "different"}
    assert (await put(world, meeting, SECRETARY, pay)).finding.code == "item-hidden"
    await carry(world, meeting, LEAD, VOTERS, item=pay, **motion)
    action = {"words": f"Write to {WORD}", "due": "2026-12-04", "owner": GP}
    await do(world, add_action, AddAction, LEAD, meeting=meeting, item=pay, **action)
    await look_everywhere(reader, "during")
    await press_everything(reader, "during")
    settled = {"item": pay, "outcome": ItemState.DONE, "note": f"{WORD} spoke."}
    assert isinstance(await world.do(settle_item, SettleItem, SECRETARY, **settled), Refusal)
    await do(world, settle_item, SettleItem, LEAD, **settled)
    await do(world, settle_item, SettleItem, LEAD, item=grievance, outcome=ItemState.DEFERRED, note=WORD)
    ratified = {"decision": vote, "ratified": True, "declared": "Everyone was asked.", "present": VOTERS}
    assert isinstance(await world.do(ratify, Ratify, SECRETARY, **ratified), Refusal)
    await do(world, ratify, Ratify, LEAD, note=f"{WORD} is content.", **ratified)
    await do(world, close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)

    await correct_minutes(world, meeting, pay)
    for day in (4, 7):  # The action falls due, and is then overdue.
        await jumps_to(world, datetime(2026, 12, day, 7, 45, tzinfo=UTC))
        await jumps_to(world, datetime(2026, 12, day, 9, 0, tzinfo=UTC))
    await look_everywhere(reader, "in draft")
    await press_everything(reader, "in draft", meeting)

    await jumps_to(world, MEETING)
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await begin_with(world, following, MEETING, LEAD, VOTERS)
    await do(world, approve_and_store, ApproveMinutes, LEAD, meeting=meeting)
    rescission = {"after": vote, "rescinds": True, "decision_class": "ordinary", "date": "2026-12-18"}
    await world.opened(**propose_spending("reverse", ""), if_asked="different", **rescission)
    await world.opened(**{**URGENT, **propose_spending("locum", "10")}, if_asked="different", **KEPT)
    await look_everywhere(reader, "approved")

    assert find_planted(reader.seen) == {}
    minutes = reader.seen[f"approved: {SECRETARY} downloads minutes"]
    assert "Flu clinics" in minutes
    assert "declared an interest" not in minutes
    evidence = await world.ask(document, DocumentQuery, SECRETARY, document=Document.EVIDENCE, body=world.body)
    assert evidence.finding.code == "file-kept-from-you"

    chair = Outsiders(world, CHANNEL, (LEAD,))
    await look_everywhere(chair, "approved")
    found = find_planted(chair.seen)
    assert {"approved: find", *(f"approved: {LEAD} downloads {kind}" for kind in ("minutes", "agenda", "log"))} <= {
        *found
    }
