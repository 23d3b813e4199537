"""The form on top of "Run meeting" that records an interest which a member declared aloud."""

from __future__ import annotations

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS, NOT_DESCRIBED
from bot.services.read_models.items import ItemBrief
from bot.services.read_models.meeting import MeetingBrief
from bot.text import Words, body_words, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.console.parts import list_choices
from bot.views.console.screen import number_item
from bot.views.people.declaration_form import MAX_NATURE_LENGTH

CALLBACK = "console.declare"
WHEN, BEFORE = "when", "before"
_RULINGS = (Ruling.TAKE_PART, Ruling.SPEAK, Ruling.WITHDRAW)


def render_declarer(brief: MeetingBrief, words: Words, conflict: str = "") -> Block:
    """Ask whose interest it is, and what happened. The person in the chair can instead ask a member to abstain.

    The form starts from the interest whose ID is `conflict`, if there is one.
    """
    known = next((entry for item in brief.items for entry in item.declared if entry.id == conflict), None)
    member, kind_given, nature_given = (known.declared_by, known.kind, known.nature) if known else ("", "", "")
    words = words.naming(brief.held)
    title, items = words.say("title-interest"), [item for item in brief.items if _takes_votes(item)]
    if not items:
        return form.modal(CALLBACK, title, [section(words.say("interest-no-items"))], close=words.say("close-page"))
    current = brief.current if brief.current in items else items[0] if len(items) == 1 else None
    choices = [(item.item.id, number_item(item, brief, words)) for item in items]
    kinds = [(kind, words.say(f"conflict-kind-{kind}"), "") for kind in KINDS]
    nature = Field(
        name="nature", label=words.say("console-nature"), hint=words.say("console-nature.hint"), optional=True
    )
    blocks = [
        form.one_of(question("member", "console-declarer", words), _list_members_present(brief, words), entered=member),
        form.chosen(
            Field(name="item", label=words.say("item-which")), choices, entered=current.item.id if current else ""
        ),
        form.picked(Field(name="kind", label=words.say("interest-kind")), kinds, entered=kind_given),
        form.typed(
            nature, entered="" if nature_given == NOT_DESCRIBED else nature_given, lines=True, most=MAX_NATURE_LENGTH
        ),
        _ask_what_happened(brief, words),
        *_offer_abstention(brief, words),
    ]
    return form.modal(
        CALLBACK, title, blocks, close=words.say("close-form"), submit=words.say("submit-save"), about=brief.meeting.id
    )


def render_when(meeting: str, item: str, member: str, words: Words) -> Block:
    """Ask whether a member stood back before a decision that was entered ahead of their interest."""
    choices = [
        (f"{BEFORE} {item} {member}", words.say("console-when-before"), words.say("console-when-before.hint")),
        ("after", words.say("console-when-after"), words.say("console-when-after.hint")),
    ]
    field = Field(name=WHEN, label=words.say("console-when"))
    blocks = [section(words.say("console-when-intro")), form.picked(field, choices)]
    title, close, submit = words.say("title-interest"), words.say("close-form"), words.say("submit-save")
    return form.modal(CALLBACK, title, blocks, close=close, submit=submit, about=meeting)


def _takes_votes(item: ItemBrief) -> bool:
    return item.item.kind in ("matter", "ratification") and item.item.state == "accepted"


def _list_members_present(brief: MeetingBrief, words: Words) -> list[tuple[str, str]]:
    seats = {entry.person: entry.seat for entry in brief.presences if entry.state in ("present", "acting")}
    return [
        (person, carrier(brief.names.get(person, ""), title_of(brief.terms, seat), words))
        for person, seat in seats.items()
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
    return form.picked(field, list_choices("console-happened", (ruling.value for ruling in _RULINGS), words))


def _offer_abstention(brief: MeetingBrief, words: Words) -> list[Block]:
    item, reader = brief.current, brief.reader
    if item is None or reader is None or not reader.presides or not brief.terms.conflicts.can_chair_rule:
        return []
    own_interests = (entry for entry in item.declared if entry.declared_by == reader.person)
    if not _takes_votes(item) or any(entry.ruling is not Ruling.TAKE_PART for entry in own_interests):
        return []
    return [actions("abstain", button("abstain.ask", words.say("title-abstain"), item.item.id))]
