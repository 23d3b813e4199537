"""Open and edit the Agenda page, check a pasted agenda, and invite guests. Each change is saved at once."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from slack_sdk.errors import SlackApiError

from bot.handlers.core.answers import ask_about_matters, read_matter_answers, rehearse, render_refusal_page
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.kept_out import offer_kept_out, read_kept_from, read_kept_out_change
from bot.handlers.core.meeting_answers import (
    make_meeting_handler,
    notify_if_unseen,
    read_meeting_brief,
    refuse_if_forbidden,
    render_agenda_page,
    resolve_meeting,
    respond_to_meeting_form,
)
from bot.handlers.core.people import fetch_person_if_unknown
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.guests import Invite, TakeBack, invite, take_back, why_not_invite
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, meeting_of_item
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.console.agenda_preview import AgendaCheckBrief, describe_check
from bot.services.meetings import agenda_editing as editing
from bot.services.meetings.agenda_check import (
    DECISIONS,
    PUBLIC_TITLE,
    ROLE_PREFIX,
    ROLES,
    ROW_PREFIX,
    UNCHECKED,
    LineAnswers,
)
from bot.services.meetings.agenda_editing import AddItems, EditHeading, SendAgenda, edit_heading, send_agenda
from bot.services.meetings.attendance import InviteGuest, invite_guest
from bot.services.meetings.calling import CallMeeting, DatesQuery, DraftMeeting, where_to_call
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.text import Words
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.console.screen import CALLBACK
from bot.views.console.screen import CALLBACK as RUN_MEETING
from bot.views.meetings import agenda_editing, guests
from bot.views.meetings.agenda import brought
from bot.views.meetings.agenda_check import PAGES, START, add_check
from bot.views.meetings.agenda_editing import add_last_agenda
from bot.views.meetings.confidentiality import describe_marking
from bot.views.votes.answers import knowing
from storage.facts.proposals import PART_TWO

_STEPS = {"agenda.move-up": -1, "agenda.move-down": 1}


def read_line_answers(interaction: Interaction) -> LineAnswers:
    """Return the answers on this page of the check, with those that it carries from the other pages."""
    blocks = {block.get("block_id", ""): block for block in interaction.view.get("blocks", ())}
    version = next((name.removeprefix(START) for name in blocks if name.startswith(START)), "")
    carried = blocks[PAGES]["elements"][0]["value"].partition(" ")[2] if PAGES in blocks else ""
    shown = {name.removeprefix(ROW_PREFIX): interaction.entered(name) for name in blocks if name.startswith(ROW_PREFIX)}
    roles = {ROLE_PREFIX + line: role for role in ROLES for line in interaction.entered(role).split(",") if line}
    shown |= {DECISIONS: interaction.entered(DECISIONS)} if DECISIONS in blocks else {}
    titles = (name for name in blocks if name.startswith(PUBLIC_TITLE))
    return LineAnswers(
        version=version,
        chosen={**LineAnswers.decode(carried).chosen, **shown, **roles},
        part_two=tuple(filter(None, interaction.entered(PART_TWO).split(","))),
        public_titles={name.removeprefix(PUBLIC_TITLE): interaction.entered(name) for name in titles},
        kept_from=read_kept_from(interaction),
    )


def find_shown_row(interaction: Interaction) -> str:
    """Return the key of a row on the page of the check that is open, or "" if it has none."""
    return next((name.removeprefix(ROW_PREFIX) for name in interaction.all_entered if name.startswith(ROW_PREFIX)), "")


async def ask_about_lines(
    context: HandlerContext, interaction: Interaction, command: AddItems | CallMeeting, result: object
) -> Answer:
    """Show the page of the check that the service's result calls for. Return None if it calls for none."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    wrong_rows = [name for name in errors if name.startswith(ROW_PREFIX)]
    if on_page := interaction.all_entered.keys() & wrong_rows:
        shown = FieldErrors(errors={name: errors[name] for name in wrong_rows if name in on_page})
        return await respond_to_meeting_form(context, interaction, shown, "")
    if wrong_rows:
        view = await render_check(
            context, interaction, command, wrong_rows[0].removeprefix(ROW_PREFIX), errors[wrong_rows[0]]
        )
    elif any(error.code == UNCHECKED for error in errors.values()):
        view = await render_check(context, interaction, command)
    else:
        return None
    return {"response_action": "update", "view": view} if view else None


async def render_check(
    context: HandlerContext,
    interaction: Interaction,
    command: AddItems | CallMeeting,
    showing: str = "",
    error: Finding | None = None,
) -> Block | None:
    """Render the open form with the page that has the row `showing`, and any error in that row."""
    brief = await rehearse(context, describe_check, command)
    if brief is None:
        return None
    words = await context.words(interaction)
    answers = command.line_answers or LineAnswers()
    message = words.field_error(error, brief.meeting.terms) if error else ""
    submit = _name_button(command, brief)
    return add_check(interaction.view, brief, answers, words, submit=submit, showing=showing, error=message)


def _name_button(command: AddItems | CallMeeting, brief: AgendaCheckBrief) -> str:
    if isinstance(command, AddItems):
        return "submit-add-items"
    if isinstance(command, DraftMeeting):
        return "submit-draft-meeting"
    return "submit-enter-meeting" if brief.check.meeting.sitting.outside_notice else "submit-call"


async def show_agenda(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(
        interaction, await render_agenda_page(context, interaction, await read_meeting_brief(context, interaction))
    )
    return None


async def show_next_agenda(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await resolve_meeting(context, interaction, "agenda.show")
    if not isinstance(result, MeetingBrief):
        return result
    await context.open_modal(interaction, await render_agenda_page(context, interaction, result))
    return None


async def open_editor(context: HandlerContext, interaction: Interaction) -> Answer:
    """Enter any missing standing items, and open the page. It replaces Run meeting, to leave room for a form."""
    brief = await read_meeting_brief(context, interaction)
    if (
        brief is not None
        and brief.reader is not None
        and brief.reader.edits_agenda
        and (brief.is_agenda_past or not brief.items)
    ):
        await context.run(editing.prepare_agenda, editing.PrepareAgenda(act=interaction.act, meeting=interaction.value))
        brief = await read_meeting_brief(context, interaction)
    show = (
        context.update_modal if interaction.view.get("callback_id") in ("page.agenda", CALLBACK) else context.open_modal
    )
    await show(interaction, await render_agenda_page(context, interaction, brief))
    return None


async def _refresh(context: HandlerContext, interaction: Interaction, result: object, key: str = "") -> None:
    """Show the result of a button or menu choice on the screen where it was made."""
    brief = await read_meeting_brief(context, interaction, str(interaction.view.get("private_metadata", "")))
    if brief is None or interaction.view.get("type") != "modal":
        return
    words = await context.words(interaction)
    outcome = words.say(key) if key else ""
    if isinstance(result, Refusal):
        outcome = knowing(words, brief).reason(result.finding, brief.terms)
    view = await render_agenda_page(context, interaction, brief, outcome, interaction.value)
    await notify_if_unseen(context, interaction, result, shown=await context.update_modal(interaction, view))


async def move(context: HandlerContext, interaction: Interaction) -> Answer:
    command = editing.MoveItem(act=interaction.act_on_page, item=interaction.value, by=_STEPS[interaction.name])
    await _refresh(context, interaction, await context.run(editing.move_item, command))
    return None


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(send_agenda, SendAgenda(act=interaction.act_on_page, meeting=interaction.value))
    await _refresh(context, interaction, result, "" if isinstance(result, Refusal) else f"agenda-sent-{result.sent}")
    return None


def _make_form_opener(render: Callable[[MeetingBrief, ItemBrief, Words], Block]) -> Handler:
    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        meeting_item = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
        words = await context.words(interaction)
        if meeting_item is None:
            await context.open_modal(interaction, pages.not_found(words))
        elif not await refuse_if_forbidden(context, interaction, meeting_item[0], editing.EDIT):
            await context.open_modal(interaction, render(*meeting_item, words))
        return None

    return handle


def _make_kept_out_opener(render: Callable[..., Block]) -> Handler:
    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        kept_out = await offer_kept_out(context, interaction, interaction.value)
        return await _make_form_opener(partial(render, kept_out=kept_out))(context, interaction)

    return handle


async def _respond(
    context: HandlerContext, interaction: Interaction, result: object, key: str, meeting: str = "", **facts: str
) -> Answer:
    """Answer a form. If it was saved, it closes and the screen beneath shows the change."""
    if not meeting and (
        meeting_item := await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    ):
        meeting = meeting_item[0].meeting.id
    parent = interaction.view.get("previous_view_id")
    if parent and not isinstance(result, Refusal | FieldErrors):
        words = await context.words(interaction)
        view = await render_agenda_page(
            context,
            interaction,
            await read_meeting_brief(context, interaction, meeting),
            words.say(key, **facts),
            interaction.value,
        )
        with suppress(SlackApiError, TimeoutError):
            await context.call_with_deadline(context.client.views_update(view_id=str(parent), view=view))
            return None
    return await respond_to_meeting_form(context, interaction, result, key, meeting, **facts)


async def turn_page(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show another page of a long agenda, on the screen that is open."""
    brief = await read_meeting_brief(context, interaction, str(interaction.view.get("private_metadata", "")))
    await context.update_modal(
        interaction, await render_agenda_page(context, interaction, brief, showing=interaction.value)
    )
    return None


async def ask_for_items(context: HandlerContext, interaction: Interaction) -> Answer:
    lines = await context.read(find_last_agenda, LastAgendaQuery(act=interaction.act, meeting=interaction.value))
    return await make_meeting_handler(partial(agenda_editing.add_items, has_last_agenda=bool(lines)), editing.EDIT)(
        context, interaction
    )


async def use_last_agenda(context: HandlerContext, interaction: Interaction) -> Answer:
    """Fill Add items with the last meeting's agenda, to be changed before it is added."""
    meeting, words = str(interaction.view.get("private_metadata", "")), await context.words(interaction)
    if (brief := await read_meeting_brief(context, interaction, meeting)) is not None:
        lines = await context.read(find_last_agenda, LastAgendaQuery(act=interaction.act, meeting=meeting))
        entered = interaction.all_entered | {"titles": add_last_agenda(interaction.entered("titles"), lines, words)}
        await context.update_modal(interaction, agenda_editing.add_items(brief, words, entered))
    return None


async def save_heading(context: HandlerContext, interaction: Interaction) -> Answer:
    name, opening_words = interaction.entered("name"), interaction.entered("opening_words")
    command = EditHeading(act=interaction.act, meeting=interaction.value, name=name, opening_words=opening_words)
    return await _respond(
        context, interaction, await context.run(edit_heading, command), "agenda-heading-saved", interaction.value
    )


def read_added_items(interaction: Interaction) -> editing.AddItems:
    return editing.AddItems(
        act=interaction.act,
        meeting=interaction.value,
        titles=interaction.entered("titles"),
        minutes_date=interaction.entered("minutes_date"),
        line_answers=read_line_answers(interaction),
    )


async def add_items(context: HandlerContext, interaction: Interaction) -> Answer:
    command = read_added_items(interaction)
    result = await context.run(editing.add_items, command)
    key = "agenda-items-added"
    if isinstance(result, Refusal):  # Shown on the form, so that what was pasted is not lost.
        result = FieldErrors(errors={"": result.finding})
    elif isinstance(result, editing.AgendaEdited) and result.needs_agreement:
        key = "agenda-items-late"
    elif isinstance(result, editing.AgendaEdited) and result.has_waiting_title:
        key = "agenda-titles-wait"
    return await ask_about_lines(context, interaction, command, result) or await _respond(
        context, interaction, result, key, interaction.value
    )


async def edit_item(context: HandlerContext, interaction: Interaction) -> Answer:
    changes = _read_changes(interaction)
    if presenter := changes.get("presenter"):
        await fetch_person_if_unknown(context, interaction, presenter)
    command = editing.EditItem(
        act=interaction.act,
        item=interaction.value,
        title=changes.get("title"),
        label=changes.get("label"),
        leaves_heading=changes.get("leaves_heading"),
        position=changes.get("position"),
        presenter=changes.get("presenter"),
        minutes=changes.get("minutes"),
        papers=changes.get("papers"),
        kept_out=read_kept_out_change(interaction, is_refilled=bool(read_matter_answers(interaction))),
        same_matter=read_matter_answers(interaction),
    )
    result = await context.run(editing.edit_item, command)
    key = "agenda-title-waits" if getattr(result, "needs_agreement", False) else "agenda-item-saved"
    return await ask_about_matters(context, interaction, result) or await _respond(context, interaction, result, key)


def _read_changes(interaction: Interaction) -> dict[str, str]:
    """Return the fields that this user changed, so that saving does not undo what someone else did meanwhile.

    A form that has gained a question was refilled with what was typed, so all of its fields count as changed.
    """
    entered = interaction.all_entered
    if read_matter_answers(interaction):
        return entered
    initial = {}
    for block in interaction.view["blocks"]:
        element = block.get("element", {})
        chosen = element.get("initial_option", {}).get("value", "")
        initial[block.get("block_id")] = element.get("initial_value") or element.get("initial_user") or chosen
    return {name: value for name, value in entered.items() if value != initial.get(name)}


async def show_extent(context: HandlerContext, interaction: Interaction) -> Answer:
    """Redraw "Move to Part II" with the lines that it would now cover."""
    meeting_item = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    if meeting_item and not await refuse_if_forbidden(context, interaction, meeting_item[0], editing.EDIT):
        kept_out = await offer_kept_out(context, interaction, interaction.value)
        view = agenda_editing.move_to_part_two(
            *meeting_item, await context.words(interaction), kept_out, interaction.entered("down_to")
        )
        await context.update_modal(interaction, view)
    return None


async def change_part(context: HandlerContext, interaction: Interaction) -> Answer:
    reason, to_part_two = interaction.entered("reason"), interaction.name == "agenda.part-two"
    # Without a reason the service would move the item to Part I.
    error = check_words(clean_text(reason), name="reason", limit=REASON_LIMIT, required=to_part_two)
    if error is not None:
        return await _respond(context, interaction, FieldErrors(errors={"reason": error}), "agenda-item-saved")
    command = KeepConfidential(
        act=interaction.act,
        item=interaction.value,
        reason=reason,
        down_to=interaction.entered("down_to"),
        kept_out=read_kept_out_change(interaction),
    )
    result = await context.run(keep_confidential, command)
    key, facts = describe_marking(result, await context.words(interaction))
    return await _respond(context, interaction, result, key, **facts)


async def ask_to_remove(context: HandlerContext, interaction: Interaction) -> Answer:
    """Ask for confirmation only if the item can be removed."""
    refusal = await context.read(editing.check_removal, ItemQuery(act=interaction.act, about=interaction.value))
    if refusal is None or interaction.view.get("type") != "modal":
        return await _make_form_opener(agenda_editing.remove_item)(context, interaction)
    await _refresh(context, interaction, refusal)
    return None


async def remove(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(editing.remove_item, editing.RemoveItem(act=interaction.act, item=interaction.value))
    return await _respond(context, interaction, result, "agenda-item-removed", getattr(result, "meeting", ""))


async def bring(context: HandlerContext, interaction: Interaction) -> Answer:
    """Put a decision on the next meeting's agenda. Confirm it in the open modal, or else in an ephemeral message."""
    result = await context.run(
        bring_to_meeting, BringToMeeting(act=interaction.act_on_page, decision=interaction.value)
    )
    on_page = interaction.act_on_page.on_page
    show = context.open_modal if interaction.view.get("callback_id") == RUN_MEETING else context.update_modal
    if isinstance(result, Refusal):
        if on_page:
            await show(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    decision = await context.read(brief, BriefQuery(act=interaction.act, decision=interaction.value, outlook=False))
    calls = (
        await context.read(where_to_call, DatesQuery(act=interaction.act, body=decision.body.id)) if decision else ""
    )
    words = await context.words(interaction)
    text, row = brought(result, calls, words)
    if on_page:
        page = pages.receipt(text, words)
        await show(interaction, {**page, "blocks": [*page["blocks"], *row]})
    else:
        await context.send_ephemeral(interaction, text, note([text], *row).blocks)
    return None


async def invite_now(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the invitation form for the current or next meeting (`/quorate invite` or `/quorate uninvite`)."""
    brief = await resolve_meeting(context, interaction, "meeting.invite", ahead=True)
    if not isinstance(brief, MeetingBrief):
        return brief
    await _open_form(context, interaction, brief)
    return None


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the invitation form from the button below an agenda or in "Run meeting"."""
    await _open_form(context, interaction, await read_meeting_brief(context, interaction))
    return None


async def _open_form(context: HandlerContext, interaction: Interaction, brief: MeetingBrief | None) -> None:
    """Open the invitation form, or show the refusal if the user cannot invite anyone."""
    words = await context.words(interaction)
    if brief is None:
        await context.open_modal(interaction, pages.not_found(words))
        return
    finding = await context.read(why_not_invite, MeetingQuery(act=interaction.act, meeting=brief.meeting.id))
    page = guests.inviting(brief, words) if finding is None else pages.refusal(finding, brief.terms, words)
    await context.open_modal(interaction, page)


async def send_invitation(context: HandlerContext, interaction: Interaction) -> Answer:
    """Invite someone to one agenda item, or as a guest for the whole meeting."""
    if interaction.entered("person"):
        await fetch_person_if_unknown(context, interaction, interaction.entered("person"))
    if interaction.entered("item") == guests.WHOLE or not interaction.entered("person"):
        guest = InviteGuest(
            act=interaction.act,
            meeting=interaction.value,
            person=interaction.entered("person"),
            name=interaction.entered("name"),
        )
        return await respond_to_meeting_form(
            context, interaction, await context.run(invite_guest, guest), "invite-guest-done"
        )
    facts = {name: interaction.entered(name) for name in ("item", "person")}
    command = Invite(act=interaction.act, access=interaction.entered("access") == "yes", **facts)
    return await respond_to_meeting_form(context, interaction, await context.run(invite, command), "invite-done")


async def withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    """Withdraw an invitation, and render the form again without it."""
    result = await context.run(take_back, TakeBack(act=interaction.act_on_page, invitation=interaction.value))
    if interaction.view.get("type") != "modal":
        return None
    words = await context.words(interaction)
    brief = await read_meeting_brief(context, interaction, str(interaction.view.get("private_metadata", "")))
    if isinstance(result, Refusal):
        page = pages.refusal(result.finding, brief.terms if brief else None, words)
        await notify_if_unseen(context, interaction, result, shown=await context.update_modal(interaction, page))
    elif brief is not None:
        await context.update_modal(interaction, guests.inviting(brief, words, words.say("take-back-done")))
    return None


VERBS = {"agenda": show_next_agenda, "invite": invite_now, "uninvite": invite_now}
ACTIONS = {
    "agenda.show": show_agenda,
    "agenda.edit": open_editor,
    "agenda.add-items": ask_for_items,
    "agenda.use-last": use_last_agenda,
    "agenda.heading": make_meeting_handler(agenda_editing.edit_heading, editing.EDIT),
    "agenda.earlier-items": turn_page,
    "agenda.later-items": turn_page,
    "agenda.edit-item": _make_kept_out_opener(agenda_editing.edit_item),
    "agenda.part-two": _make_kept_out_opener(agenda_editing.move_to_part_two),
    "agenda.down-to": show_extent,
    "agenda.part-one": _make_form_opener(agenda_editing.move_to_part_one),
    "agenda.remove": ask_to_remove,
    "agenda.move-up": move,
    "agenda.move-down": move,
    "agenda.send": send,
    "agenda.papers-out": send,
    "agenda.bring": bring,
    "meeting.invite": ask,
    "meeting.take-back": withdraw,
}
VIEWS = {
    "agenda.add-items": add_items,
    "agenda.heading": save_heading,
    "agenda.edit-item": edit_item,
    "agenda.part-two": change_part,
    "agenda.part-one": change_part,
    "agenda.remove": remove,
    "meeting.invite": send_invitation,
}
