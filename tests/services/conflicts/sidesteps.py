"""A cluster meeting at which the GP must withdraw from "Minibus". Spending needs 9 of 12, or 9 of 11 (clause 3.2.4)."""

from bot.rules.facts.record import Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.text import words
from bot.views.messages import render
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import LEAD, attended, called, matters
from tests.support.services.meetings.proxy_world import (
    GP,
    count_hands,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SEATS, SIGNATORY, terms_data
from tests.support.views.reading import read

NATURE = "His brother sells them"
MINIBUS = {"title": "Minibus", "text": "That we buy a minibus."}
REWORDED = {"title": "Patient transport", "text": "That we pay Valley Motors for a vehicle."}
BARRED = "Person U02 took part, and is now ruled out of this matter."
DIFFERENT = "Person U02 took part, and is ruled out of business that was said to be a different matter: Minibus"
OTHER_ITEM = "Person U02 took part, and is ruled out of another item, under which nothing was carried: Minibus"
WITHDRAWN = "Person U02 took part. Their declaration of an interest in this matter was withdrawn."
REGISTER = "Person U02 took part and declared no interest. Their entry in the register of interests may relate to this."


async def rule_on(world, item, member=GP, ruling=Ruling.WITHDRAW):
    declared = await world.do(declare_on_item, DeclareOnItem, member, item=item.id, kind="financial", nature=NATURE)
    accepted(await world.do(rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=ruling))
    return declared.conflict


async def plan(world, agenda="5. Minibus\n6. Finance report", member=GP, ruling=Ruling.WITHDRAW):
    """Return the meeting's ID, followed by its items."""
    meeting = await called(world, kind="ordinary", matters=agenda)
    items = await matters(world, meeting)
    if ruling:
        await rule_on(world, next(item for item in items if item.title == "Minibus"), member, ruling)
    return meeting, *items


async def spend(world, meeting, item, **motion):
    return await count_hands(world, meeting, item.id, can_ask=True, **{**REWORDED, **motion})


async def register(world, member=GP):
    entry = {"kind": "financial", "nature": NATURE, "organisation": "Valley Motors"}
    accepted(await world.do(declare_interest, DeclareInterest, member, body=world.body, **entry))


def pick_notes(text):
    """Return the lines on who took part, without an item's number and date."""
    assert NATURE not in text
    return [line.partition(" (item ")[0] for line in text.splitlines() if "took part" in line]


async def read_request(world, decision):
    request = render("signature-request", await world.brief(decision, SIGNATORY), {}, (words().at(world.now),))
    assert "signature.sign" in str(request.blocks), request.text
    return "\n".join(read(request.blocks))


async def read_notes(world, decision):
    return pick_notes(await read_request(world, decision))


async def start_with_deputy(world, meeting):
    """Start the meeting with every member but the GP, whose deputy is there."""
    named = await world.do(name_alternate, NameAlternate, GP, body=world.body, scope="standing", person=COLLEAGUE)
    accepted(await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True))
    await start(world, meeting, 1)
    await attended(world, meeting, SEATS[2:])
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="gp", person=COLLEAGUE))


async def make_ballots_secret(world):
    terms = terms_data()
    terms["ballots"] |= {"shown": "never"}
    await adopt(world, terms, meetings=())
