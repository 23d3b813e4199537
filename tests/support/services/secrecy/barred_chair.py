"""A complaint about the Lead, who must withdraw from it, played with whichever confidential content is given."""

from bot.handlers.core.meeting_answers import answer_and_store, send_and_store
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import AddPaper, UploadPaper, add_paper, upload_paper
from bot.services.bodies.risks import MarkMatter, mark_matter
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.corrections import AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import SendMinutes
from bot.services.votes.statements import AddComment, add_comment
from storage.facts import ItemState
from tests.support.services.alternates import naming
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import HELD, LEAD, called, close, here, matters, put
from tests.support.services.secrecy.months import WHY, Secrets, accepted, do
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY

GP, VOTERS = PEOPLE["gp"], tuple(seat for seat in SEATS if seat != "lead")
RULING = Ruling.SEND_ALTERNATE
"""She withdraws, and her deputy votes. A cluster decides nothing without one of them (clause 3.1.1)."""
SHARED = "Pant Glas"
"""Words that are in the public business and in the confidential business."""
PUBLIC_ITEM = f"Flu clinics at {SHARED}"


async def start_vote(world, secrets: Secrets, what="settlement", **more) -> str:
    """Start a confidential vote, from which the Lead is then ruled to withdraw."""
    vote = await world.opened(**secrets.proposal(what) | {"if_asked": "different"} | more, confidential=WHY)
    declared = await do(world, declare_conflict, DeclareConflict, LEAD, decision=vote, kind="personal", nature="Me")
    await do(world, rule_on_conflict, RuleOnConflict, declared.asked, conflict=declared.conflict, ruling=RULING)
    await do(world, add_comment, AddComment, GP, decision=vote, words=f"{secrets.word} of {SHARED} is right.")
    return vote


async def carry_vote(world, secrets: Secrets) -> str:
    accepted(await enters(world, amount="60,000"))
    vote = await start_vote(world, secrets)
    await world.votes(vote, (COLLEAGUE, *VOTERS))
    await world.close(vote)
    await do(world, sign, Sign, SIGNATORY, decision=vote, signed=True)
    return vote


async def call_meeting(world, secrets: Secrets) -> tuple[str, str]:
    """Call a meeting whose notice names a complaint. Return the IDs of the meeting and of that item."""
    word = secrets.word
    await naming.answer(world, await naming.name(world, by="lead", scope="named"))
    meeting = await called(world, matters=f"{PUBLIC_ITEM}\n{word} complaint at {SHARED}")
    item = (await matters(world, meeting))[1].id
    await do(world, keep_confidential, KeepConfidential, SECRETARY, item=item, reason=WHY)
    declared = await do(world, declare_on_item, DeclareOnItem, LEAD, item=item, kind="personal", nature="Me")
    await do(world, rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=RULING)
    await do(world, add_paper, AddPaper, SECRETARY, item=item, title=f"{word} paper", link=f"https://a.example/{word}")
    await do(world, upload_paper, UploadPaper, SECRETARY, item=item, title=f"{word} letter", ending="pdf", data=b"PDF")
    await do(world, share_view, ShareView, PEOPLE["dental"], meeting=meeting, item=item, words=f"{word} is upset.")
    return meeting, item


async def hold_meeting(world, secrets: Secrets, meeting: str, item: str) -> None:
    """Decide the complaint with the GP in the chair, send the minutes and correct them."""
    word, world.now = secrets.word, HELD
    await do(world, begin, Begin, LEAD, meeting=meeting)
    await do(world, note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(VOTERS, "present"))
    public = (await matters(world, meeting))[0].id
    await do(world, settle_item, SettleItem, LEAD, item=public, outcome=ItemState.DONE, note=f"{SHARED} is ready.")
    accepted(await here(world, meeting, COLLEAGUE))
    await do(world, preside, Preside, SECRETARY, meeting=meeting, seat="gp")
    wording = secrets.proposal("written warning", 222)
    motion = accepted(await put(world, meeting, by=GP, item=item, **wording, if_asked="different")).decision
    await world.votes(motion, (COLLEAGUE, *VOTERS))
    accepted(await close(world, motion, by=GP))
    await do(world, add_action, AddAction, GP, meeting=meeting, item=item, owner=GP, words=f"Write to {word}")
    await do(world, settle_item, SettleItem, GP, item=item, outcome=ItemState.DONE, note=f"{word} of {SHARED} spoke.")
    await do(world, mark_matter, MarkMatter, SECRETARY, body=world.body, calls="attention", item=item, person=GP)
    await do(world, close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True, log=f"{word}: all told")
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)
    await do(world, correct, Correct, GP, meeting=meeting, words=f"{word} did not speak.")
    (correction,) = await world.look(lambda tx: tx.corrections(meeting))
    answer = {"taken": True, "words": f"Right about {word}.", "notes": {item: f"{word} of {SHARED} wrote."}}
    await do(world, answer_and_store, AnswerCorrection, SECRETARY, meeting=meeting, correction=correction.id, **answer)
