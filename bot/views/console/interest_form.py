"""The form on top of "Run meeting" that records an interest which a member declared aloud."""

from __future__ import annotations

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS, NOT_DESCRIBED
from bot.services.agenda.order import is_listed
from bot.services.read_models.items import ItemBrief
from bot.services.read_models.meeting import MeetingBrief
from bot.text import Words, body_words, person, strong, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.console.screen import number_item
from bot.views.meetings.item_conflicts import list_what_happened
from bot.views.people.declaration_form import MAX_NATURE_LENGTH
from storage.facts import ItemConflict

CALLBACK = "console.declare"
WHEN, BEFORE = "when", "before"
CHANGE = "console.change-interest"
NONE = "none"
_MAX_RECORDED = 5
_DECLARABLE = ("matter", "ratification")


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
        return form.modal(CALLBACK, title, blocks, close=words.say("close-page"))
    current = items[0] if len(items) == 1 else brief.current
    blocks = [
        *_ask_details(brief, items, current.item.id if current else "", known, words),
        _ask_what_happened(brief, words),
        *_offer_abstention(brief, words),
        *recorded,
    ]
    return form.modal(
        CALLBACK, title, blocks, close=words.say("close-form"), submit=words.say("submit-save"), about=brief.meeting.id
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
    return form.modal(CALLBACK, title, blocks, close=close, submit=submit, about=meeting)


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


def _offer_abstention(brief: MeetingBrief, words: Words) -> list[Block]:
    item, reader = brief.current, brief.reader
    if item is None or reader is None or not reader.presides or not brief.terms.conflicts.can_chair_rule:
        return []
    own_interests = (entry for entry in item.declared if entry.declared_by == reader.person)
    if not _takes_votes(item) or any(entry.ruling is not Ruling.TAKE_PART for entry in own_interests):
        return []
    return [actions("abstain", button("abstain.ask", words.say("title-abstain"), item.item.id))]
