"""Slack handlers for membership: listing members, starting and ending appointments, and officers outside Slack."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.check_step import check_first
from bot.handlers.core.context import RUN_MEETING, Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import read_meeting_brief, refresh_parent_modal
from bot.handlers.core.naming import build_ephemeral
from bot.handlers.core.typed_people import describe_typed_address, run_for_person
from bot.rules.facts.findings import Refusal
from bot.services.bodies.appointments import Appoint, Appointed, AppointmentEnded, EndAppointment
from bot.services.bodies.contacts import KeepContact, keep_contact
from bot.services.bodies.double_roles import CheckMembers, check_members, read_double_roles
from bot.services.bodies.handovers import AnswerHandover, HandoverAsked, answer_handover, change_places
from bot.services.bodies.meeting_elections import record_change
from bot.services.bodies.members import MembersBrief, MembersQuery, members
from bot.services.bodies.seating import UNANSWERED
from bot.services.common.fields import FieldErrors
from bot.services.console.commands import TakeSeat, take_seat
from bot.services.meetings.attendance import Noted
from bot.services.read_models.drafts import DraftsQuery, bodies_in_charge_of
from bot.text import Words, own, person
from bot.views.bodies import handovers, setup, successions
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.components.check_step import Check
from bot.views.components.person_field import EMAIL
from bot.views.console.forms import describe_appointment
from bot.views.people import contacts, offices
from bot.views.people import members as views


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """List the members of this channel's committee, or of all the user's committees (`/quorate members`)."""
    briefs = await desk.read(members, MembersQuery(act=tap.act, channel=tap.channel))
    message = views.members(briefs, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the appointment form. From "Run meeting", it is filled in from that meeting."""
    is_at_meeting = tap.view.get("callback_id") == RUN_MEETING
    brief = await read_meeting_brief(desk, tap, tap.view["private_metadata"]) if is_at_meeting else None
    body, _, motion = tap.value.partition(":") if tap.name == "members.appoint" else (tap.value, "", "")
    entered = describe_appointment(brief, await desk.words(tap), motion) if brief else {}
    draw = partial(views.appointing, **entered, motion=motion)
    await ask_in_a_body(desk, replace(tap, value=body), "members.appoint", draw)
    return None


async def ask_in_a_body(
    desk: HandlerContext, tap: Interaction, action: str, draw: Callable[[MembersBrief, Words], Block]
) -> None:
    """Open the form that `draw` renders, for a committee that the user is in charge of.

    The committee comes from the button whose action ID is `action`, or else from the channel. If several match, ask
    which.
    """
    words = await desk.words(tap)
    body, appoints = tap.value if tap.name == action else "", action == "members.appoint"
    query = DraftsQuery(act=tap.act, channel=tap.channel, body=body, signatories=appoints)
    bodies = await desk.read(bodies_in_charge_of, query)
    if len(bodies) != 1:
        choices = [(match.id, match.name) for match in bodies]
        await desk.open_modal(
            tap, views.which_body(choices, action, words) if bodies else views.nothing_to_appoint(words)
        )
        return
    (brief,) = await desk.read(members, MembersQuery(act=tap.act, body=bodies[0].id)) or (None,)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else draw(brief, words))


def _read_change(tap: Interaction) -> Appoint | EndAppointment:
    fields = {name: tap.entered(name) for name in ("place", "person", "agreed", "since", "until")}
    takes_part = bool(tap.entered("is_present"))
    body, _, motion = tap.value.partition(":")
    if tap.entered("what") == "leaves":
        return EndAppointment(act=tap.act, body=body, takes_part=takes_part, **fields)
    fields["decision"] = motion
    fields["outgoing"] = tap.entered("outgoing") or (UNANSWERED if "outgoing" in tap.all_entered else "")
    return Appoint(act=tap.act, body=body, takes_part=takes_part, **fields)


async def _describe_check(desk: HandlerContext, tap: Interaction) -> Check | None:
    """Say who would lose a role. A change that a second person must approve is shown to that person instead."""
    command = _read_change(tap)
    result = await run_for_person(desk, tap, change_places, command, is_rehearsal=True)
    if isinstance(result, FieldErrors | Refusal):
        return None
    typed = tap.entered("person") if tap.entered(f"person{EMAIL}") else ""
    briefs = await desk.read(members, MembersQuery(act=tap.act, body=command.body))
    return views.describe_check(result, briefs[0], await desk.words(tap), typed) if briefs else None


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that someone is appointed to a role or leaves it, from the submitted form."""
    command = _read_change(tap)
    result = await run_for_person(desk, tap, record_change, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    words = await desk.words(tap)
    text = handovers.receipt(result, words) if isinstance(result, HandoverAsked) else _describe_change(result, words)
    if not isinstance(result, AppointmentEnded) and (address := describe_typed_address(tap, words)):
        text = f"{text} {address}"
        if not desk.can_email:
            text = f"{text} {words.say('email-off', who=own(tap.entered('person'), 100))}"
    if isinstance(result, Appointed) and result.succession is None and tap.entered("is_present"):
        act = replace(tap.act, request=f"{tap.act.request}:present")
        seated = await desk.run(take_seat, TakeSeat(act=act, meeting=get_meeting_below(tap), person=result.person))
        text = f"{text} {words.say('appoint-present.done' if isinstance(seated, Noted) else 'appoint-present.not-yet')}"
    answer, meeting = await desk.confirm(tap, note([text])), get_meeting_below(tap)
    if meeting and await refresh_parent_modal(desk, tap, f"{words.say('office-saved')} {text}", meeting):
        return None  # The message in the channel is hidden behind "Run meeting".
    return answer


async def second(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record whether the second person agrees to a role being handed over. The request message is then updated."""
    command = AnswerHandover(act=tap.act, handover=tap.value, agree=tap.name == "handover.agree")
    await desk.run(answer_handover, command)
    return None


async def not_recorded(desk: HandlerContext, tap: Interaction, result: FieldErrors | Refusal) -> Answer:
    """Respond to a form that was not saved, with errors on its fields or a page that explains the refusal."""
    words = await desk.words(tap)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, tap.view, words)}
    return {"response_action": "update", "view": await render_refusal_page(desk, tap, result.finding)}


def _describe_change(result: Appointed | AppointmentEnded, words: Words) -> str:
    if isinstance(result, Appointed) and (succession := result.succession) is not None:
        who = person(result.person)
        lines = [_describe_start(result, words)]
        if succession.waits or succession.is_reelection:
            title = own(result.title, 100) or setup.office_title(result.place.partition(":")[2], words)
            lines = successions.describe_succession(replace(succession, outgoing=""), who, title, words)
        return " ".join(
            [
                *successions.describe_chair(succession, who, words),
                *lines,
                *successions.describe_outgoing(succession, words),
            ]
        )
    return _describe_start(result, words)


def _describe_start(result: Appointed | AppointmentEnded, words: Words) -> str:
    key = "appointed" if isinstance(result, Appointed) else "appointment-ended"
    day = words.due(date.fromisoformat(result.since))
    return words.say(f"{key}-{'now' if result.now else 'later'}", who=person(result.person), day=day)


async def ask_to_check(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form about members who hold both an office and an ordinary place."""
    cases, words = await desk.read(read_double_roles, CheckMembers(act=tap.act, body=tap.value)), await desk.words(tap)
    view = views.nothing_to_appoint(words) if cases is None else offices.render_check_form(tap.value, cases, words)
    await desk.open_modal(tap, view)
    return None


async def record_check(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(check_members, CheckMembers(act=tap.act, body=tap.value, answers=tap.all_entered))
    if isinstance(result, Refusal):
        return await not_recorded(desk, tap, result)
    return await desk.confirm(tap, note(offices.describe_checked(result, await desk.words(tap))))


async def ask_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for officers outside Slack, from `/quorate outside` or the button below the members."""
    await ask_in_a_body(desk, tap, "members.outside", contacts.keeping)
    return None


async def keep_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """Add, change or remove an officer who is outside Slack, from the submitted form."""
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
    words = await desk.words(tap)
    return await desk.confirm(tap, note([contacts.kept(result, words)]))


ACTIONS = {
    "members.appoint": ask,
    "members.check": ask_to_check,
    "members.outside": ask_outside,
    "handover.agree": second,
    "handover.decline": second,
}
VIEWS = {
    "members.appoint": check_first(record, _describe_check),
    "members.check": record_check,
    "members.outside": keep_outside,
}
VERBS = {
    "members": show,
    "appoint": ask,
    "outside": ask_outside,
}
