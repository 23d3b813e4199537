"""Who sits where in a body: appointed, leaving, or outside the workspace and in an office."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.rules.facts.findings import Refusal
from bot.services.bodies.appointments import Appoint, Appointed, AppointmentEnded, EndAppointment
from bot.services.bodies.contacts import KeepContact, keep_contact
from bot.services.bodies.handovers import AnswerHandover, HandoverAsked, answer_handover, change_places
from bot.services.bodies.members import MembersBrief, MembersQuery, members
from bot.services.common.fields import FieldErrors
from bot.services.read_models.drafts import DraftsQuery, bodies_in_charge_of
from bot.text import Words, person
from bot.views.bodies import handovers, setup
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.people import contacts
from bot.views.people import members as views


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate members`: of the body whose channel this is, or of all one's bodies."""
    briefs = await desk.read(members, MembersQuery(act=tap.act, channel=tap.channel))
    message = views.members(briefs, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate appoint`, or the button below the members."""
    await ask_in_a_body(desk, tap, "members.appoint", views.appointing)
    return None


async def ask_in_a_body(
    desk: HandlerContext, tap: Interaction, action: str, draw: Callable[[MembersBrief, Words], Block]
) -> None:
    """Open a form on a body that somebody is in charge of: by its button `action`, or here; of several, ask which."""
    said = await desk.words(tap)
    body, appoints = tap.value if tap.name == action else "", action == "members.appoint"
    query = DraftsQuery(act=tap.act, channel=tap.channel, body=body, signatories=appoints)
    found = await desk.read(bodies_in_charge_of, query)
    if len(found) != 1:
        several = [(one.id, one.name) for one in found]
        await desk.open_modal(tap, views.which_body(several, action, said) if found else views.nothing_to_appoint(said))
        return
    (brief,) = await desk.read(members, MembersQuery(act=tap.act, body=found[0].id)) or (None,)
    await desk.open_modal(tap, pages.not_found(said) if brief is None else draw(brief, said))


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    """Somebody takes a place, or leaves it."""
    named = tap.entered("person")
    await fetch_person_if_unknown(desk, tap, named)
    about = {"body": tap.value, "place": tap.entered("place"), "person": named, "agreed": tap.entered("agreed")}
    since = tap.entered("since")
    command: Appoint | EndAppointment
    if tap.entered("what") == "leaves":
        command = EndAppointment(act=tap.act, since=since, **about)
    else:
        command = Appoint(act=tap.act, since=since, until=tap.entered("until"), **about)
    result = await desk.run(change_places, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    said = await desk.words(tap)
    told = handovers.receipt(result, said) if isinstance(result, HandoverAsked) else _recorded(result, said)
    return await desk.confirm(tap, note([told]))


async def second(desk: HandlerContext, tap: Interaction) -> Answer:
    """The second person agrees that a place changes hands, or does not; the message that asked is drawn anew."""
    command = AnswerHandover(act=tap.act, handover=tap.value, agree=tap.name == "handover.agree")
    await desk.run(answer_handover, command)
    return None


async def not_recorded(desk: HandlerContext, tap: Interaction, result: FieldErrors | Refusal) -> Answer:
    """Why a form about a body's people changed nothing: what is wrong at its field, or the clause in the way."""
    said = await desk.words(tap)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, tap.view, said)}
    return {"response_action": "update", "view": await render_refusal_page(desk, tap, result.finding)}


def _recorded(result: Appointed | AppointmentEnded, said: Words) -> str:
    key = "appointed" if isinstance(result, Appointed) else "appointment-ended"
    day = said.due(date.fromisoformat(result.since))
    return said.say(f"{key}-{'now' if result.now else 'later'}", who=person(result.person), day=day)


async def ask_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate outside`, or the button below the members."""
    await ask_in_a_body(desk, tap, "members.outside", contacts.keeping)
    return None


async def keep_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """Somebody is entered, changed, or leaves."""
    who = tap.entered("contact")
    command = KeepContact(
        act=tap.act,
        body=tap.value,
        contact="" if who == contacts.NEW else who,
        leaves=tap.entered("what") == "leaves",
        office=tap.entered("office"),
        name=tap.entered("name"),
        email=tap.entered("email"),
        agreed=tap.entered("agreed"),
    )
    result = await desk.run(keep_contact, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    said = await desk.words(tap)
    return await desk.confirm(tap, note([contacts.kept(result, said)]))


ACTIONS = {
    "members.appoint": ask,
    "members.outside": ask_outside,
    "handover.agree": second,
    "handover.decline": second,
}
VIEWS = {
    "members.appoint": record,
    "members.outside": keep_outside,
}
VERBS = {
    "members": show,
    "appoint": ask,
    "outside": ask_outside,
}
