"""The forms that open on top of "Run meeting", and the messages that send someone back to it."""

from collections.abc import Mapping, Sequence
from itertools import batched, takewhile
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS, NOT_DESCRIBED
from bot.rules.terms.offices import map_attached_offices
from bot.services.agenda.adding_items import map_main_items
from bot.services.agenda.order import find_elected_office, is_listed
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT, REASON_LIMIT
from bot.services.console.changing_motions import EnteredMotion
from bot.services.console.commands import can_undo_deferral
from bot.services.console.screen import Console
from bot.services.decisions.budgets import sum_written
from bot.services.meetings.running import can_reopen
from bot.services.participants.kept_out import (
    KeptOutChoices,
)
from bot.text import Words, body_words, own, person, plainly, strong, title_of
from bot.views.components import form
from bot.views.components.blocks import (
    OPTIONS,
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    message,
    paragraph,
    primary,
    rich,
    row_button,
    section,
    split_text,
)
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.console.motions import SLACK
from bot.views.console.parts import MAX_QUOTED, render_quote
from bot.views.console.screen import number_item
from bot.views.decisions.layout import join_facts
from bot.views.meetings.confidentiality import mark
from bot.views.meetings.forms import AMOUNT, TEXT, list_way_choices
from bot.views.meetings.interests import list_what_happened
from bot.views.meetings.items import TITLE, cite_item, item_line, recalled, render_numbered
from bot.views.meetings.notice import render_message, which
from bot.views.meetings.pages import waiting
from bot.views.people.interests import MAX_NATURE_LENGTH
from storage.facts import Decision, ItemConflict, ItemKind, ItemState, StandingItem

UNDEFER = "undefer:"
"""The prefix of a choice that undoes an item's deferral before going to it."""

DECLARE_CALLBACK = "console.declare"
WHEN, BEFORE = "when", "before"
CHANGE = "console.change-interest"
NONE = "none"
_MAX_RECORDED = 5
MAX_BOXES = 10
"""The most checkboxes that Slack shows in one field."""
_DECLARABLE = ("matter", "ratification")

CHANGE_CALLBACK = "console.change"
MAX_LISTED, MAX_WORDING = 90, 100


def render_agenda(brief: MeetingBrief, words: Words, notice: str = "") -> Block:
    """Render the agenda, with a menu of the items that can be taken or reopened. A vote in progress hides the menu."""
    words = words.in_currency(brief.terms.currency)
    words, meeting = words.naming(brief.held), brief.meeting.id
    choices = [
        (item.item.id, number_item(item, brief, words))
        for item in brief.items
        if item.item.state == "accepted" and item.item.id != brief.sitting.item and not brief.open_votes
    ]
    first = choices[0][0] if choices else ""  # An item that was skipped, or else the next.
    choices += [
        (f"{UNDEFER}{item.item.id}", words.say("console-undefer", item=number_item(item, brief, words)))
        for item in brief.items
        if can_undo_deferral(item.item, has_result=any(motion.outcome for motion in item.put))
        if not (brief.open_votes or item.is_withheld)
    ]
    choices += [
        (item.item.id, words.say("console-reopen", item=number_item(item, brief, words)))
        for item in brief.items
        if can_reopen(item.item, (motion.outcome for motion in item.put)) and not brief.open_votes
    ]
    blocks = [section(notice)] if notice else []
    blocks += (
        [form.chosen(Field(name="go_to", label=words.say("column-item")), choices, entered=first)] if choices else []
    )
    blocks.append(actions("agenda", button("agenda.add", words.say("submit-item"), meeting), *mark(brief, words)))
    blocks += render_numbered([(item, item_line(item, brief, words)) for _, item in brief.agenda], brief)
    left_off = [item_line(item, brief, words) for item in brief.left_off]
    blocks += [rich(bullets(left_off))] if left_off else []
    blocks += [*waiting(brief, words), *recalled(brief, words)]
    submit = words.say("console-go-to-item") if choices else ""
    title, close = words.say("title-agenda"), words.say("close-form" if choices else "close-page")
    return form.modal("console.agenda", title, blocks, close=close, submit=submit, about=meeting)


def describe_appointment(brief: MeetingBrief, words: Words, motion: str = "") -> dict[str, Any]:
    """Return what the appointment form starts with after a motion: the meeting's day, the minute and any vacancy.

    The role is the office that the motion seems to fill. Otherwise none is chosen if the vacant ones differ.
    """
    day = brief.meeting.held_at.astimezone(ZoneInfo(brief.terms.time_zone)).date()
    moved_under = (put.item for item in brief.items for put in item.put if put.decision.id == motion)
    ident = next(moved_under, brief.sitting.item)
    cited = plainly(cite_item(ident, brief, words)) if ident in brief.labels else ""
    key = "console-appointed-at" if cited else "console-appointed-at.no-item"
    agreed = words.say(key, day=words.plain_day(day), item=cited)
    vacant = [seat for seat in brief.terms.seats if brief.holders.get(seat.id) is None]
    place = f"seat:{vacant[0].id}" if len({seat.kind or seat.id for seat in vacant}) == 1 else ""
    attached = {seat: f"office:{office}" for office, seat in map_attached_offices(brief.terms).items()}
    for item in brief.items:
        for put in (put for put in item.put if put.decision.id == motion):
            office = find_elected_office(brief.terms, put.decision.text, item.item.title)
            place = attached.get(office, f"seat:{office}") if office else place
    return {"since": day.isoformat(), "agreed": agreed, "place": place, "can_sit": bool(vacant)}


def render_unsaved_notes(notes: str, words: Words) -> Message:
    lead = words.say("console-notes-unsaved")
    return message([lead], [section(lead), *map(render_quote, split_text(notes, MAX_QUOTED))])


def list_unsaved_messages(notes: str, words: Words) -> list[Message]:
    """Return as many messages as it takes to send back the whole of some notes."""
    return [render_unsaved_notes(part, words) for part in split_text(notes, 3 * MAX_QUOTED)]


def render_joined_notes(screen: Mapping[str, Any], words: Words) -> Message:
    """Say that two versions of the notes were kept, and name the item that `screen` shows."""
    lead = words.say("notes-joined")
    titles = [render_quote(block["text"]["text"]) for block in screen["blocks"] if block["type"] == "header"]
    return message([lead], [section(lead), *titles])


def render_declarer(brief: MeetingBrief, words: Words, conflict: str = "") -> Block:
    """Ask whose interest it is, and what happened. The person in the chair can instead ask a member to abstain.

    The form starts from the interest whose ID is `conflict`, if there is one.
    """
    known = _find_interest(brief, conflict)
    words = words.naming(brief.held)
    title, items = words.say("title-interest"), [item for item in brief.items if _takes_votes(item)]
    recorded = [] if known else _list_recorded(brief, words)
    if not items:
        blocks = [section(words.say("interest-no-items")), *recorded]
        return form.modal(DECLARE_CALLBACK, title, blocks, close=words.say("close-page"))
    current = items[0] if len(items) == 1 else brief.current
    blocks = [
        *_ask_details(brief, items, current.item.id if current else "", known, words),
        _ask_what_happened(brief, words),
        *([_ask_whether_open(words)] if any(item.confidential is not None for item in items) else []),
        *_offer_abstention(brief, words),
        *recorded,
    ]
    return form.modal(
        DECLARE_CALLBACK,
        title,
        blocks,
        close=words.say("close-form"),
        submit=words.say("submit-save"),
        about=brief.meeting.id,
    )


def render_change(brief: MeetingBrief, words: Words, conflict: str) -> Block:
    """Show a recorded interest as it was entered, with a further answer that removes it."""
    known = _find_interest(brief, conflict)
    if known is None:
        return render_declarer(brief, words)
    words = words.naming(brief.held)
    items = [
        item
        for item in brief.items
        if item.item.id == known.item or (item.item.kind in _DECLARABLE and is_listed(item.item))
    ]
    answers = [*list_what_happened(brief.terms, words), (NONE, words.say("correct-no-interest"), "")]
    happened = form.picked(
        Field(name="ruling", label=words.say("console-happened")), answers, entered=known.ruling or ""
    )
    fields = [*_ask_details(brief, items, known.item, known, words), happened]
    for field in fields:  # With the same action IDs, Slack would keep the answers of the form that this replaces.
        field["element"]["action_id"] += f".{conflict}"
    return form.modal(
        CHANGE,
        words.say("correct-title-interest"),
        fields,
        close=words.say("close-form"),
        submit=words.say("submit-save"),
        about=f"{brief.meeting.id} {conflict}",
    )


def _find_interest(brief: MeetingBrief, conflict: str) -> ItemConflict | None:
    return next((entry for item in brief.items for entry in item.declared if entry.id == conflict), None)


def _ask_details(
    brief: MeetingBrief, items: list[ItemBrief], current: str, known: ItemConflict | None, words: Words
) -> list[Block]:
    member, kind_given, nature_given = (known.declared_by, known.kind, known.nature) if known else ("", "", "")
    choices = [(item.item.id, number_item(item, brief, words)) for item in items]
    kinds = [(kind, words.say(f"conflict-kind-{kind}"), "") for kind in KINDS]
    nature = question("nature", "console-nature", words, optional=True)
    return [
        form.one_of(question("member", "console-declarer", words), _list_members(brief, known, words), entered=member),
        form.chosen(Field(name="item", label=words.say("item-which")), choices, entered=current),
        form.picked(Field(name="kind", label=words.say("interest-kind"), optional=True), kinds, entered=kind_given),
        form.typed(
            nature, entered="" if nature_given == NOT_DESCRIBED else nature_given, lines=True, most=MAX_NATURE_LENGTH
        ),
    ]


def _list_recorded(brief: MeetingBrief, words: Words) -> list[Block]:
    """List interests with a button to change each: those in the current item, and then the latest."""
    items = {item.item.id: item for item in brief.items}
    entries = [
        entry
        for item in brief.items
        for entry in item.declared
        if not (entry.interest or entry.raised_by or entry.in_error)
    ]
    entries.sort(key=lambda entry: (entry.item == brief.sitting.item, entry.declared_at), reverse=True)
    rows = [
        section(
            person(entry.declared_by),
            number_item(items[entry.item], brief, words),
            accessory=button(CHANGE, words.say("button-change-action"), f"{brief.meeting.id} {entry.id}"),
        )
        for entry in entries[:_MAX_RECORDED]
    ]
    return [section(strong(words.say("attendance-mistake"))), *rows] if rows else []


def render_when(meeting: str, item: str, member: str, words: Words) -> Block:
    """Ask whether a member stood back before a decision that was entered ahead of their interest."""
    choices = [
        (f"{BEFORE} {item} {member}", words.say("console-when-before"), words.say("console-when-before.hint")),
        (f"after {item} {member}", words.say("console-when-after"), words.say("console-when-after.hint")),
    ]
    field = Field(name=WHEN, label=words.say("console-when"))
    blocks = [section(words.say("console-when-intro")), form.picked(field, choices)]
    title, close, submit = words.say("title-interest"), words.say("close-form"), words.say("submit-save")
    return form.modal(DECLARE_CALLBACK, title, blocks, close=close, submit=submit, about=meeting)


def _takes_votes(item: ItemBrief) -> bool:
    return item.item.kind in _DECLARABLE and item.item.state == "accepted"


def _list_members(brief: MeetingBrief, known: ItemConflict | None, words: Words) -> list[tuple[str, str]]:
    """List the members present. An interest that is being changed may be that of someone who has since left."""
    states = ("present", "acting", "left") if known else ("present", "acting")
    seats = {entry.person: entry.seat for entry in brief.presences if entry.state in states}
    if known:
        seats.setdefault(known.declared_by, known.seat)
    return [
        (who, carrier(brief.names.get(who, ""), title_of(brief.terms, seat), words))
        for who, seat in seats.items()
        if seat in brief.terms.seat_ids
    ]


def _ask_what_happened(brief: MeetingBrief, words: Words) -> Block:
    """The answer is optional if someone else rules, because they may not have done so yet."""
    is_ruled = not brief.terms.conflicts.members_decide
    key = "console-happened.write-up" if brief.is_recorded_afterwards else "console-happened.hint"
    hint = words.say(key, **body_words(brief.terms)) if is_ruled else ""
    if is_ruled and brief.terms.conflicts.directors_decide:
        everyone = "no" if brief.terms.conflicts.can_chair_rule else "yes"
        hint = words.say("directors-ask.happened", all=everyone, **body_words(brief.terms))
    field = Field(name="ruling", label=words.say("console-happened"), hint=hint, optional=is_ruled)
    return form.picked(field, list_what_happened(brief.terms, words))


def _ask_whether_open(words: Words) -> Block:
    field = Field(name="openly", label=words.say("console-openly"), optional=True)
    return form.ticked(field, [("yes", words.say("console-openly.yes"), words.say("console-openly.gloss"))])


def _offer_abstention(brief: MeetingBrief, words: Words) -> list[Block]:
    item, reader = brief.current, brief.reader
    if item is None or reader is None or not reader.presides or not brief.terms.conflicts.can_chair_rule:
        return []
    own_interests = (entry for entry in item.declared if entry.declared_by == reader.person)
    if not _takes_votes(item) or any(entry.ruling is not Ruling.TAKE_PART for entry in own_interests):
        return []
    return [actions("abstain", button("abstain.ask", words.say("title-abstain"), item.item.id))]


def render_change_decision(
    entries: Sequence[EnteredMotion], brief: MeetingBrief, words: Words, questions: Sequence[Block] = ()
) -> Block:
    """`questions` are those that the new wording or cost has raised."""
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    entry = entries[0]
    submit = ""
    if len(entries) > 1:
        blocks = [
            section(words.say("slip-which")),
            *(_offer(other.decision, brief, words) for other in entries[-MAX_LISTED:]),
        ]
    elif entry.can_enter_again:
        blocks = [*questions, *_ask_again(entry, brief, words), *_offer_removal(entry, brief, words)]
        submit = words.say("submit-save")
    else:
        blocks = [
            render_quote(entry.decision.text),
            *_offer_corrections(entry, words),
            *_offer_removal(entry, brief, words),
        ]
    return form.modal(
        CHANGE_CALLBACK,
        words.say("change-decision"),
        blocks,
        close=words.say("close-page"),
        submit=submit,
        about=entry.form.item if len(entries) > 1 else entry.decision.id,
    )


def write_cost(motion: Decision, brief: MeetingBrief, words: Words) -> str:
    """Return a motion's cost as it would be typed."""
    return words.say("cost-not-stated") if motion.lacks_cost else sum_written(motion.amount_pence, brief.terms.currency)


def _offer(motion: Decision, brief: MeetingBrief, words: Words) -> Block:
    wording = own(motion.text, MAX_WORDING)
    return section(
        wording,
        write_cost(motion, brief, words),
        accessory=row_button("console.change", "change-decision", motion.id, wording, words),
    )


def _ask_again(entry: EnteredMotion, brief: MeetingBrief, words: Words) -> list[Block]:
    offered = (item for _, item in brief.agenda if item.item.id == entry.form.item or _takes_motion(item))
    items = [(item.item.id, number_item(item, brief, words)) for item in offered]
    ways = [way for way in list_way_choices(brief, words) if way[0] != SLACK]
    cost = Field(name="amount", label=words.say("open-amount"), optional=True)
    return [
        form.typed(Field(name="text", label=words.say("put-text")), entered=entry.decision.text, lines=True, most=TEXT),
        form.typed(cost, entered=write_cost(entry.decision, brief, words), most=AMOUNT),
        form.picked(
            Field(name="how", label=words.say("consensus-asked"), hint=words.say("slip-count-next")),
            ways,
            entered=entry.way,
        ),
        form.chosen(Field(name="item", label=words.say("slip-item")), items, entered=entry.form.item, most=len(items)),
    ]


def _takes_motion(entry: ItemBrief) -> bool:
    is_open = entry.item.state is ItemState.ACCEPTED or can_reopen(entry.item, (put.outcome for put in entry.put))
    return is_open and entry.item.kind is ItemKind.MATTER and not entry.is_withheld


def _offer_corrections(entry: EnteredMotion, words: Words) -> list[Block]:
    rows = []
    for kind in ("result", "support") if entry.has_own_votes else ("result", "wording", "support"):
        what = words.say(f"correct-what-{kind}")
        value = f"{entry.meeting} {kind} {entry.decision.id}"
        rows.append(section(what, accessory=row_button("correct.entry", "button-correct", value, what, words)))
    return rows


def _offer_removal(entry: EnteredMotion, brief: MeetingBrief, words: Words) -> list[Block]:
    if not entry.is_slip:
        return [context(words.say("slip-is-correction"))]
    remove = button("console.remove-decision", words.say("slip-remove"), entry.decision.id)
    moving = [] if entry.can_enter_again else [context(words.say("slip-enter-again"))]
    has_notes = any(row.item.note for row in brief.items if row.item.id == entry.form.item)
    notes = [section(words.say("slip-notes-stay"))] if has_notes else []
    return [*notes, actions("remove", remove), *moving, context(words.say("slip-unsent"))]


def render_missing_item(brief: MeetingBrief, words: Words, kept_out: KeptOutChoices) -> Block:
    """Ask for an item's title and place. At first it follows the rest of the public business."""
    main = map_main_items(brief.labels)
    items = [entry for _, entry in brief.agenda if entry.item.id in main]
    public = (entry.item for entry in items if entry.confidential is None)
    business = [item.id for item in takewhile(lambda item: item.standing != StandingItem.OTHER_BUSINESS, public)]
    last = business[-1] if business else ""
    places = [(entry.item.id, number_item(entry, brief, words)) for entry in items[-OPTIONS:]]
    fields = [
        _ask_title(words),
        form.chosen(question("after", "write-up-after", words), places, entered=last),
        form.typed(question("confidential", "item-public-title", words, optional=True), most=REASON_LIMIT),
        *ask_who_is_kept_out(kept_out, words),
    ]
    return form.sheet("console.add-item", "item", fields, words, about=brief.meeting.id)


def render_sub_item(brief: MeetingBrief, words: Words) -> Block:
    """Ask for the title of a sub-item of the current item."""
    entry = brief.current
    blocks = [rich(paragraph(number_item(entry, brief, words), bold=True))] if entry else []
    blocks.append(_ask_title(words))
    return form.sheet("console.sub-item", "item", blocks, words, about=brief.sitting.item)


def render_minutes_date(brief: MeetingBrief, words: Words) -> Block:
    """Ask which meeting's minutes the current item is for."""
    day = form.day(question("day", "write-up-minutes-date", words))
    return form.sheet("console.minutes", "minutes-date", [day], words, about=brief.sitting.item)


def _ask_title(words: Words) -> Block:
    return form.typed(question("title", "item-title", words), most=ITEM_TITLE_LIMIT)


@renders("close-request")
def render_close_request(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask the Chair to close a vote whose show of hands someone else recorded, until it is closed."""
    if all(motion.decision.id != text_of(data, "motion") for motion in brief.open_votes):
        return render_message(brief, words, words.say("console-vote-closed"), [])
    request = words.say("console-close-request", who=person(text_of(data, "by")))
    run = primary(button("meeting.run", words.say("button-run"), brief.meeting.id))
    return render_message(brief, words, words.say("title-close-vote"), [request], [run])


@renders("hidden-item-request")
def render_hidden_item_request(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask for the outcome of the items that are kept from the person who tried to close the meeting."""
    if brief.sitting.state != "sitting":
        return render_message(brief, words, words.say("hidden-item-request.closed"))
    request = words.say("hidden-item-request.how", who=person(text_of(data, "by")))
    run = primary(button("meeting.run", words.say("button-run"), brief.meeting.id))
    return render_message(brief, words, words.say("hidden-item-request"), [request], [run])


@renders("notes-unsaved")
def render_unsaved_warning(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Say that a draft of notes could not be saved. Its words stay out of the outbox, as they may be confidential."""
    run = button("meeting.run", words.say("button-run"), brief.meeting.id)
    return render_message(brief, words, words.say("notes-unsaved-title"), [words.say("notes-unsaved-how")], [run])


def render_ratifying_several(console: Console, words: Words) -> Block:
    """Render a box for each decision that can be ratified without a count. None is ticked."""
    brief = console.meeting
    words = words.in_currency(brief.terms.currency)
    choices = [
        (
            entry.item.id,
            own(about.title, TITLE),
            join_facts(words.money(about.amount_pence) if about.amount_pence else "", about.ref),
        )
        for entry in brief.items
        if entry.item.id in console.ratifiable and (about := entry.about)
    ]
    blocks = [which(brief, words)]
    for number, group in enumerate(batched(choices, MAX_BOXES, strict=False)):
        field = question(f"items.{number}" if number else "items", "ratify-several", words, optional=True)
        blocks.append(form.ticked(field, group))
    return form.sheet("console.ratify-several", "ratify-several", blocks, words, about=brief.meeting.id)
