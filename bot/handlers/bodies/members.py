"""Handlers for a committee's members and officers, its parent and sub-groups, and its risks."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial

from bot.handlers.core.answers import check_first, render_refusal_page
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import RUN_MEETING, Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import read_meeting_brief, refresh_parent_modal
from bot.handlers.core.people import describe_typed_address, run_for_person
from bot.rules.facts.findings import Refusal
from bot.services.bodies.appointments import Appoint, Appointed, AppointmentEnded, EndAppointment
from bot.services.bodies.handovers import AnswerHandover, HandoverAsked, answer_handover, change_places, record_change
from bot.services.bodies.members import (
    CheckMembers,
    KeepContact,
    MembersBrief,
    MembersQuery,
    check_members,
    keep_contact,
    members,
    read_double_roles,
)
from bot.services.bodies.parents import NameParent, ParentQuery, name_parent, parent_brief
from bot.services.bodies.risks import CloseMatter, MarkMatter, MattersQuery, close_matter, mark_matter, matters
from bot.services.bodies.seating import UNANSWERED
from bot.services.bodies.sub_groups import (
    EndSubGroup,
    KeepSubGroup,
    SubGroupsQuery,
    end_sub_group,
    keep_sub_group,
    sub_groups,
)
from bot.services.briefs.setup import DraftsQuery, bodies_in_charge_of
from bot.services.checks.fields import FieldErrors
from bot.services.console.commands import TakeSeat, take_seat
from bot.services.duties.parent_reports import SendingQuery, SendUp, send_up, sending
from bot.services.meetings.attendance import Noted
from bot.text import Words, own, person
from bot.views.bodies import handovers, risks_and_sub_groups, setup
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.components.fields import EMAIL
from bot.views.components.form import Check
from bot.views.console.forms import describe_appointment
from bot.views.duties import parent_reports
from bot.views.people import members as member_views
from bot.views.people.members import nothing_to_appoint, which_body


async def show_members(desk: HandlerContext, tap: Interaction) -> Answer:
    """List the members of this channel's committee, or of all the user's committees (`/quorate members`)."""
    briefs = await desk.read(members, MembersQuery(act=tap.act, channel=tap.channel))
    message = member_views.members(briefs, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the appointment form. From "Run meeting", it is filled in from that meeting."""
    is_at_meeting = tap.view.get("callback_id") == RUN_MEETING
    brief = await read_meeting_brief(desk, tap, tap.view["private_metadata"]) if is_at_meeting else None
    body, _, motion = tap.value.partition(":") if tap.name == "members.appoint" else (tap.value, "", "")
    entered = describe_appointment(brief, await desk.words(tap), motion) if brief else {}
    draw = partial(member_views.appointing, **entered, motion=motion)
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
            tap, member_views.which_body(choices, action, words) if bodies else member_views.nothing_to_appoint(words)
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
    return member_views.describe_check(result, briefs[0], await desk.words(tap), typed) if briefs else None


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
            lines = handovers.describe_succession(replace(succession, outgoing=""), who, title, words)
        return " ".join(
            [
                *handovers.describe_chair(succession, who, words),
                *lines,
                *handovers.describe_outgoing(succession, words),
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
    view = (
        member_views.nothing_to_appoint(words)
        if cases is None
        else member_views.render_check_form(tap.value, cases, words)
    )
    await desk.open_modal(tap, view)
    return None


async def record_check(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(check_members, CheckMembers(act=tap.act, body=tap.value, answers=tap.all_entered))
    if isinstance(result, Refusal):
        return await not_recorded(desk, tap, result)
    return await desk.confirm(tap, note(member_views.describe_checked(result, await desk.words(tap))))


async def ask_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for officers outside Slack, from `/quorate outside` or the button below the members."""
    await ask_in_a_body(desk, tap, "members.outside", member_views.keeping)
    return None


async def keep_outside(desk: HandlerContext, tap: Interaction) -> Answer:
    """Add, change or remove an officer who is outside Slack, from the submitted form."""
    who = tap.entered("contact")
    command = KeepContact(
        act=tap.act,
        body=tap.value,
        contact="" if who == member_views.NEW else who,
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
    return await desk.confirm(tap, note([member_views.kept(result, words)]))


async def ask_report(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for a report to the parent committee, from `/quorate report` or a task's button."""
    body, _, duty = tap.value.partition(":") if tap.name == "report.up" else ("", "", "")
    brief = await desk.read(sending, SendingQuery(act=tap.act, channel=tap.channel, body=body, duty=duty))
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else parent_reports.sending(brief, words))
    return None


async def report(desk: HandlerContext, tap: Interaction) -> Answer:
    """Send the submitted report to the parent committee."""
    body, _, duty = tap.value.partition(":")
    brief = await desk.read(sending, SendingQuery(act=tap.act, body=body, duty=duty or tap.entered("duty")))
    command = SendUp(
        act=tap.act,
        body=body,
        duty=duty or tap.entered("duty"),
        title=tap.entered("title"),
        words=tap.entered("words"),
        attention=tap.entered("attention"),
        concern=tap.entered("concern"),
        known=parent_reports.known(brief, await desk.words(tap)) if brief is not None else "",
        asks=tap.entered("asks"),
    )
    result = await desk.run(send_up, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    return {"response_action": "update", "view": parent_reports.went(result, await desk.words(tap))}


async def ask_parent(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that names the parent committee (`/quorate parent`). If several committees match, ask which."""
    words = await desk.words(tap)
    body = tap.value if tap.name == "parent.ask" else ""
    bodies = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act, channel=tap.channel, body=body))
    if len(bodies) != 1:
        choices = [(match.id, match.name) for match in bodies]
        await desk.open_modal(tap, which_body(choices, "parent.ask", words) if bodies else nothing_to_appoint(words))
        return None
    brief = await desk.read(parent_brief, ParentQuery(act=tap.act, body=bodies[0].id))
    await desk.open_modal(tap, pages.not_found(words) if brief is None else setup.naming(brief, words))
    return None


async def name(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the parent committee, to which reports go from now on."""
    fields = {"parent": tap.entered("parent"), "name": tap.entered("above_name"), "email": tap.entered("above_email")}
    result = await desk.run(name_parent, NameParent(act=tap.act, body=tap.value, **fields))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    words = await desk.words(tap)
    return await desk.confirm(tap, note([words.say("parent-named", name=own(result.name))]))


async def show_risks(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the risks and matters for attention, from `/quorate risks` or the button below an agenda."""
    brief = await desk.read(
        matters, MattersQuery(act=tap.act, channel=tap.channel, body=_get_value_for(tap, "matters.show"))
    )
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else risks_and_sub_groups.matters(brief, words))
    return None


async def ask_mark(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that adds a risk or matter for attention."""
    brief = await desk.read(matters, MattersQuery(act=tap.act, body=tap.value))
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else risks_and_sub_groups.marking(brief, words))
    return None


async def mark(desk: HandlerContext, tap: Interaction) -> Answer:
    fields = {field: tap.entered(field) for field in ("calls", "item", "title", "person", "whom")}
    return await _respond(
        desk, tap, await desk.run(mark_matter, MarkMatter(act=tap.act, body=tap.value, **fields)), "matter-kept"
    )


async def ask_close(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, risks_and_sub_groups.closing(tap.value, await desk.words(tap)))
    return None


async def close(desk: HandlerContext, tap: Interaction) -> Answer:
    """Close a risk or matter for attention, with a note."""
    result = await desk.run(close_matter, CloseMatter(act=tap.act, mark=tap.value, note=tap.entered("note")))
    return await _respond(desk, tap, result, "matter-over")


async def _respond(desk: HandlerContext, tap: Interaction, result: object, key: str) -> Answer:
    """Respond to a form with field errors, a refusal, or the confirmation whose message key is `key`."""
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    words = await desk.words(tap)
    return await desk.confirm(tap, note([words.say(key)]))


async def show_groups(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the committee's sub-groups (`/quorate groups`)."""
    brief = await desk.read(sub_groups, SubGroupsQuery(act=tap.act, channel=tap.channel))
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else risks_and_sub_groups.groups(brief, words))
    return None


async def ask_group(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that adds a sub-group or changes an existing one."""
    query = SubGroupsQuery(
        act=tap.act, body=_get_value_for(tap, "group.new"), group=_get_value_for(tap, "group.change")
    )
    brief = await desk.read(sub_groups, query)
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(words) if brief is None else risks_and_sub_groups.keeping(brief, words))
    return None


async def keep_group(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save a new or changed sub-group."""
    body, _, group = tap.value.partition(":")
    people = tuple(filter(None, tap.entered("people").split(",")))
    fields = {field: tap.entered(field) for field in ("name", "purpose", "ends_on")}
    command = KeepSubGroup(act=tap.act, body=body, group=group, people=people, **fields)
    return await _respond(desk, tap, await desk.run(keep_sub_group, command), "group-kept")


async def end_group(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(end_sub_group, EndSubGroup(act=tap.act, group=tap.value))
    words = await desk.words(tap)
    if isinstance(result, Refusal):
        await desk.open_modal(tap, pages.refusal(result.finding, None, words))
    elif tap.view.get("callback_id") != "page.groups":
        await desk.confirm(tap, note([words.say("group-ended", name=own(result.name, 100))]))
    elif brief := await desk.read(sub_groups, SubGroupsQuery(act=tap.act, body=tap.view.get("private_metadata", ""))):
        await desk.update_modal(tap, risks_and_sub_groups.groups(brief, words))
    return None


def _get_value_for(tap: Interaction, action: str) -> str:
    """Return the button's value if its action ID is `action`, and otherwise ""."""
    return tap.value if tap.name == action else ""


ACTIONS = {
    "members.appoint": ask,
    "members.check": ask_to_check,
    "members.outside": ask_outside,
    "handover.agree": second,
    "handover.decline": second,
    "report.up": ask_report,
    "parent.ask": ask_parent,
    "matters.show": show_risks,
    "matter.mark": ask_mark,
    "matter.close": ask_close,
    "group.new": ask_group,
    "group.change": ask_group,
    "group.end": end_group,
}
VIEWS = {
    "members.appoint": check_first(record, _describe_check),
    "members.check": record_check,
    "members.outside": keep_outside,
    "report.up": report,
    "parent.name": name,
    "matter.mark": mark,
    "matter.close": close,
    "group.keep": keep_group,
}
VERBS = {
    "members": show_members,
    "appoint": ask,
    "outside": ask_outside,
    "report": ask_report,
    "parent": ask_parent,
    "risks": show_risks,
    "groups": show_groups,
}
