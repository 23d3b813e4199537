"""A committee with one person in each kind of role, from the Chair to a stranger."""

from copy import deepcopy

from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.checks.permissions import Role
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import (
    ATTENDING,
    COLLEAGUE,
    GUEST,
    OTHER,
    PEOPLE,
    SECRETARY,
    SIGNATORY,
    STRANGER,
    terms_data,
)

TREASURER, NEIGHBOUR = "U71", "U81"
WHO = {
    "a member": (PEOPLE["gp"], {Role.HOLDER}),
    "the chair, who is to preside": (LEAD, {Role.HOLDER, Role.CHAIR, Role.PRESIDING}),
    "the secretary": (SECRETARY, {Role.SECRETARIAT}),
    "the signatory": (SIGNATORY, {Role.SIGNATORY}),
    "somebody in attendance": (ATTENDING["finance"], {Role.ATTENDEE}),
    "an alternate for good": (COLLEAGUE, {Role.ALTERNATE}),
    "an alternate on one decision": (OTHER, {Role.INVOLVED}),
    "who only gets copies": (TREASURER, {Role.OFFICER}),
    "who is invited for one item": (GUEST, {Role.INVITED}),
    "a member of another body": (NEIGHBOUR, set()),
    "a stranger": (STRANGER, set()),
}


async def adopt_with_every_role(world):
    """Give everyone their role, except those that need a decision or an agenda item."""
    terms = deepcopy(terms_data())
    next(duty for duty in terms["duties"] if duty.get("to"))["to"] = "treasurer"
    officers = {"signatory": (SIGNATORY,), "secretariat": (SECRETARY,), "treasurer": (TREASURER,)}
    outside = {"treasurer": (("A treasurer", "private@example.org"),)}
    adopted = await world.adopt(key="south", channel="C0SOUTH", terms=terms, officers=officers, outside=outside)
    world.body = adopted.body
    facts = {"seats": {"lead": NEIGHBOUR}, "attendees": {}, "officers": {}, "meetings": ()}
    await world.adopt(key="north", channel="C0NORTH", **facts)
    named = {"body": world.body, "person": COLLEAGUE, "scope": "standing", "seat": "dental"}
    mandate = (await world.do(name_alternate, NameAlternate, PEOPLE["dental"], **named)).mandate
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=mandate, accept=True)
