"""Handlers for a committee's members and officers, its parent and sub-groups, and its risks."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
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


async def show_members(context: HandlerContext, interaction: Interaction) -> Answer:
    """List the members of this channel's committee, or of all the user's committees (`/quorate members`)."""
    briefs = await context.read(members, MembersQuery(act=interaction.act, channel=interaction.channel))
    message = member_views.members(briefs, await context.words(interaction))
    return build_ephemeral(message.text, message.blocks)


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the appointment form. From "Run meeting", it is filled in from that meeting."""
    is_at_meeting = interaction.view.get("callback_id") == RUN_MEETING
    brief = (
        await read_meeting_brief(context, interaction, interaction.view["private_metadata"]) if is_at_meeting else None
    )
    body, _, motion = (
        interaction.value.partition(":") if interaction.name == "members.appoint" else (interaction.value, "", "")
    )
    entered = describe_appointment(brief, await context.words(interaction), motion) if brief else {}
    draw = partial(member_views.appointing, **entered, motion=motion)
    await ask_in_a_body(context, replace(interaction, value=body), "members.appoint", draw)
    return None


async def ask_in_a_body(
    context: HandlerContext, interaction: Interaction, action: str, draw: Callable[[MembersBrief, Words], Block]
) -> None:
    """Open the form that `draw` renders, for a committee that the user is in charge of.

    The committee comes from the button whose action ID is `action`, or else from the channel. If several match, ask
    which.
    """
    words = await context.words(interaction)
    body, appoints = interaction.value if interaction.name == action else "", action == "members.appoint"
    query = DraftsQuery(act=interaction.act, channel=interaction.channel, body=body, signatories=appoints)
    bodies = await context.read(bodies_in_charge_of, query)
    if len(bodies) != 1:
        choices = [(match.id, match.name) for match in bodies]
        await context.open_modal(
            interaction,
            member_views.which_body(choices, action, words) if bodies else member_views.nothing_to_appoint(words),
        )
        return
    (brief,) = await context.read(members, MembersQuery(act=interaction.act, body=bodies[0].id)) or (None,)
    await context.open_modal(interaction, pages.not_found(words) if brief is None else draw(brief, words))


def _read_change(interaction: Interaction) -> Appoint | EndAppointment:
    fields = {name: interaction.entered(name) for name in ("place", "person", "agreed", "since", "until")}
    takes_part = bool(interaction.entered("is_present"))
    body, _, motion = interaction.value.partition(":")
    if interaction.entered("what") == "leaves":
        return EndAppointment(act=interaction.act, body=body, takes_part=takes_part, **fields)
    fields["decision"] = motion
    fields["outgoing"] = interaction.entered("outgoing") or (
        UNANSWERED if "outgoing" in interaction.all_entered else ""
    )
    return Appoint(act=interaction.act, body=body, takes_part=takes_part, **fields)


async def _describe_check(context: HandlerContext, interaction: Interaction) -> Check | None:
    """Say who would lose a role. A change that a second person must approve is shown to that person instead."""
    command = _read_change(interaction)
    result = await run_for_person(context, interaction, change_places, command, is_rehearsal=True)
    if isinstance(result, FieldErrors | Refusal):
        return None
    typed = interaction.entered("person") if interaction.entered(f"person{EMAIL}") else ""
    briefs = await context.read(members, MembersQuery(act=interaction.act, body=command.body))
    return member_views.describe_check(result, briefs[0], await context.words(interaction), typed) if briefs else None


async def record(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that someone is appointed to a role or leaves it, from the submitted form."""
    command = _read_change(interaction)
    result = await run_for_person(context, interaction, record_change, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    text = handovers.receipt(result, words) if isinstance(result, HandoverAsked) else _describe_change(result, words)
    if not isinstance(result, AppointmentEnded) and (address := describe_typed_address(interaction, words)):
        text = f"{text} {address}"
        if not context.can_email:
            text = f"{text} {words.say('email-off', who=own(interaction.entered('person'), 100))}"
    if isinstance(result, Appointed) and result.succession is None and interaction.entered("is_present"):
        act = replace(interaction.act, request=f"{interaction.act.request}:present")
        seated = await context.run(
            take_seat, TakeSeat(act=act, meeting=get_meeting_below(interaction), person=result.person)
        )
        text = f"{text} {words.say('appoint-present.done' if isinstance(seated, Noted) else 'appoint-present.not-yet')}"
    answer, meeting = await context.confirm(interaction, note([text])), get_meeting_below(interaction)
    if meeting and await refresh_parent_modal(context, interaction, f"{words.say('office-saved')} {text}", meeting):
        return None  # The message in the channel is hidden behind "Run meeting".
    return answer


async def second(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record whether the second person agrees to a role being handed over. The request message is then updated."""
    command = AnswerHandover(
        act=interaction.act, handover=interaction.value, agree=interaction.name == "handover.agree"
    )
    await context.run(answer_handover, command)
    return None


async def not_recorded(context: HandlerContext, interaction: Interaction, result: FieldErrors | Refusal) -> Answer:
    """Respond to a form that was not saved, with errors on its fields or a page that explains the refusal."""
    words = await context.words(interaction)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, interaction.view, words)}
    return {"response_action": "update", "view": await render_refusal_page(context, interaction, result.finding)}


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
    day = date.fromisoformat(result.since)
    if isinstance(result, AppointmentEnded):
        day -= timedelta(days=1)  # `since` is their first day without the role.
    return words.say(f"{key}-{'now' if result.now else 'later'}", who=person(result.person), day=words.due(day))


async def ask_to_check(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form about members who hold both an office and an ordinary place."""
    cases, words = (
        await context.read(read_double_roles, CheckMembers(act=interaction.act, body=interaction.value)),
        await context.words(interaction),
    )
    view = (
        member_views.nothing_to_appoint(words)
        if cases is None
        else member_views.render_check_form(interaction.value, cases, words)
    )
    await context.open_modal(interaction, view)
    return None


async def record_check(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        check_members, CheckMembers(act=interaction.act, body=interaction.value, answers=interaction.all_entered)
    )
    if isinstance(result, Refusal):
        return await not_recorded(context, interaction, result)
    return await context.confirm(
        interaction, note(member_views.describe_checked(result, await context.words(interaction)))
    )


async def ask_outside(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for officers outside Slack, from `/quorate outside` or the button below the members."""
    await ask_in_a_body(context, interaction, "members.outside", member_views.keeping)
    return None


async def keep_outside(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add, change or remove an officer who is outside Slack, from the submitted form."""
    who = interaction.entered("contact")
    command = KeepContact(
        act=interaction.act,
        body=interaction.value,
        contact="" if who == member_views.NEW else who,
        leaves=interaction.entered("what") == "leaves",
        office=interaction.entered("office"),
        name=interaction.entered("name"),
        email=interaction.entered("email"),
        agreed=interaction.entered("agreed"),
    )
    result = await context.run(keep_contact, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    return await context.confirm(interaction, note([member_views.kept(result, words)]))


async def ask_report(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for a report to the parent committee, from `/quorate report` or a task's button."""
    body, _, duty = interaction.value.partition(":") if interaction.name == "report.up" else ("", "", "")
    brief = await context.read(
        sending, SendingQuery(act=interaction.act, channel=interaction.channel, body=body, duty=duty)
    )
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else parent_reports.sending(brief, words)
    )
    return None


async def report(context: HandlerContext, interaction: Interaction) -> Answer:
    """Send the submitted report to the parent committee."""
    body, _, duty = interaction.value.partition(":")
    brief = await context.read(
        sending, SendingQuery(act=interaction.act, body=body, duty=duty or interaction.entered("duty"))
    )
    command = SendUp(
        act=interaction.act,
        body=body,
        duty=duty or interaction.entered("duty"),
        title=interaction.entered("title"),
        words=interaction.entered("words"),
        attention=interaction.entered("attention"),
        concern=interaction.entered("concern"),
        known=parent_reports.known(brief, await context.words(interaction)) if brief is not None else "",
        asks=interaction.entered("asks"),
    )
    result = await context.run(send_up, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    return {"response_action": "update", "view": parent_reports.went(result, await context.words(interaction))}


async def ask_parent(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that names the parent committee (`/quorate parent`). If several committees match, ask which."""
    words = await context.words(interaction)
    body = interaction.value if interaction.name == "parent.ask" else ""
    bodies = await context.read(
        bodies_in_charge_of, DraftsQuery(act=interaction.act, channel=interaction.channel, body=body)
    )
    if len(bodies) != 1:
        choices = [(match.id, match.name) for match in bodies]
        await context.open_modal(
            interaction, which_body(choices, "parent.ask", words) if bodies else nothing_to_appoint(words)
        )
        return None
    brief = await context.read(parent_brief, ParentQuery(act=interaction.act, body=bodies[0].id))
    await context.open_modal(interaction, pages.not_found(words) if brief is None else setup.naming(brief, words))
    return None


async def name(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the parent committee, to which reports go from now on."""
    fields = {
        "parent": interaction.entered("parent"),
        "name": interaction.entered("above_name"),
        "email": interaction.entered("above_email"),
    }
    result = await context.run(name_parent, NameParent(act=interaction.act, body=interaction.value, **fields))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    return await context.confirm(interaction, note([words.say("parent-named", name=own(result.name))]))


async def show_risks(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the risks and matters for attention, from `/quorate risks` or the button below an agenda."""
    brief = await context.read(
        matters,
        MattersQuery(
            act=interaction.act, channel=interaction.channel, body=_get_value_for(interaction, "matters.show")
        ),
    )
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else risks_and_sub_groups.matters(brief, words)
    )
    return None


async def ask_mark(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that adds a risk or matter for attention."""
    brief = await context.read(matters, MattersQuery(act=interaction.act, body=interaction.value))
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else risks_and_sub_groups.marking(brief, words)
    )
    return None


async def mark(context: HandlerContext, interaction: Interaction) -> Answer:
    fields = {field: interaction.entered(field) for field in ("calls", "item", "title", "person", "whom")}
    return await _respond(
        context,
        interaction,
        await context.run(mark_matter, MarkMatter(act=interaction.act, body=interaction.value, **fields)),
        "matter-kept",
    )


async def ask_close(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(
        interaction, risks_and_sub_groups.closing(interaction.value, await context.words(interaction))
    )
    return None


async def close(context: HandlerContext, interaction: Interaction) -> Answer:
    """Close a risk or matter for attention, with a note."""
    result = await context.run(
        close_matter, CloseMatter(act=interaction.act, mark=interaction.value, note=interaction.entered("note"))
    )
    return await _respond(context, interaction, result, "matter-over")


async def _respond(context: HandlerContext, interaction: Interaction, result: object, key: str) -> Answer:
    """Respond to a form with field errors, a refusal, or the confirmation whose message key is `key`."""
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    return await context.confirm(interaction, note([words.say(key)]))


async def show_groups(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the committee's sub-groups (`/quorate groups`)."""
    brief = await context.read(sub_groups, SubGroupsQuery(act=interaction.act, channel=interaction.channel))
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else risks_and_sub_groups.groups(brief, words)
    )
    return None


async def ask_group(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that adds a sub-group or changes an existing one."""
    query = SubGroupsQuery(
        act=interaction.act,
        body=_get_value_for(interaction, "group.new"),
        group=_get_value_for(interaction, "group.change"),
    )
    brief = await context.read(sub_groups, query)
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else risks_and_sub_groups.keeping(brief, words)
    )
    return None


async def keep_group(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save a new or changed sub-group."""
    body, _, group = interaction.value.partition(":")
    people = tuple(filter(None, interaction.entered("people").split(",")))
    fields = {field: interaction.entered(field) for field in ("name", "purpose", "ends_on")}
    command = KeepSubGroup(act=interaction.act, body=body, group=group, people=people, **fields)
    return await _respond(context, interaction, await context.run(keep_sub_group, command), "group-kept")


async def end_group(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(end_sub_group, EndSubGroup(act=interaction.act, group=interaction.value))
    words = await context.words(interaction)
    if isinstance(result, Refusal):
        await context.open_modal(interaction, pages.refusal(result.finding, None, words))
    elif interaction.view.get("callback_id") != "page.groups":
        await context.confirm(interaction, note([words.say("group-ended", name=own(result.name, 100))]))
    elif brief := await context.read(
        sub_groups, SubGroupsQuery(act=interaction.act, body=interaction.view.get("private_metadata", ""))
    ):
        await context.update_modal(interaction, risks_and_sub_groups.groups(brief, words))
    return None


def _get_value_for(interaction: Interaction, action: str) -> str:
    """Return the button's value if its action ID is `action`, and otherwise ""."""
    return interaction.value if interaction.name == action else ""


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
