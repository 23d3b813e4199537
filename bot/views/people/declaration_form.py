"""The "Declare an interest" form, for a vote, an agenda item or the register."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.parsing.motion_titles import get_full_title
from bot.rules.terms.interests import KINDS, NOTHING
from bot.text import body_words, own, own_lines, plainly
from bot.views.components import fields, form
from bot.views.components.blocks import LABEL, context, plain
from bot.views.components.committee_field import render_committee
from bot.views.components.form import Field, question

if TYPE_CHECKING:
    from bot.services.conflicts.declaration_options import DeclarationOptions
    from bot.services.conflicts.items_ahead import ItemToDeclareOn
    from bot.text import Words
    from bot.views.components.blocks import Block

Values = Mapping[str, str]

CALLBACK = "interest.submit"
VOTE, MEETING, REGISTER = "vote", "meeting", "register"
"""The values of the `about` field are `vote:DECISION_ID`, `meeting:MEETING_ID` and `register`."""
MAX_NATURE_LENGTH, MAX_ORGANISATION_LENGTH = 500, 150
MAX_RADIO_BUTTONS = 10


def render_form(options: DeclarationOptions, words: Words, entered: Values | None = None) -> Block:
    """Render the form. Unless `entered` chooses a subject, preset the only open vote, or else the next meeting.

    With several open votes nothing is preset, because an interest is easily declared in the wrong one.
    """
    values = entered or {}
    subjects = _list_subjects(options, words)
    wanted = values.get("about", "")
    about = next((value for value, _, _ in subjects if wanted in {value, value.partition(":")[0]}), subjects[0][0])
    if about.startswith(VOTE) and about != wanted and len(options.votes) > 1:
        about = ""
    scope, _, subject = about.partition(":")
    blocks = [render_committee(options.committees, options.body, "interest.body", words)]
    if wanted.startswith(MEETING) and wanted not in {about, scope}:
        blocks.append(context(words.say("interest-no-items")))
    blocks.append(_render_subjects(subjects, about, words))
    if scope in {VOTE, ""}:
        vote = next((vote for vote in options.votes if vote.decision.id == subject), options.votes[0])
        blocks += _render_interest(
            values,
            "interest-nature.hint",
            words,
            own_ruling=vote.own_ruling,
            confidential=bool(scope) and vote.decision.confidential is not None,
        )
    elif scope == MEETING:
        blocks += _render_item_fields([item for item in options.items if item.meeting == subject], values, words)
    else:
        blocks += render_register_fields(values, words, within_days=options.within_days, allow_nothing=True)
    return form.sheet(CALLBACK, "interest", blocks, words, about=options.body)


def prefill(kind: str, nature: str, organisation: str, words: Words) -> dict[str, str]:
    """Return the form values that declare a registered interest on a vote."""
    if organisation:
        named = words.say("interest-organisation.named", organisation=own(organisation, MAX_ORGANISATION_LENGTH))
        nature = f"{nature}\n{plainly(named)}".strip()
    return {"kind": kind, "nature": nature}


def render_register_fields(
    values: Values, words: Words, *, within_days: int | None = None, allow_nothing: bool = False
) -> list[Block]:
    """Render the fields of an entry in the register. `allow_nothing` offers "Nothing to declare" as a type."""
    hint = words.say("interest-within", days=within_days) if within_days is not None else ""
    starts = Field(name="starts_on", label=words.say("interest-starts_on"), hint=hint, optional=True)
    return [
        _render_kind(values, words, allow_nothing=allow_nothing),
        _render_nature(values, "interest-nature.hint", words, optional=allow_nothing),
        _render_organisation(values, words),
        form.day(starts, entered=values.get("starts_on", "")),
        form.day(question("ends_on", "interest-ends_on", words, optional=True), entered=values.get("ends_on", "")),
    ]


def _list_subjects(options: DeclarationOptions, words: Words) -> list[tuple[str, str, str]]:
    """List the (value, label, description) of each answer to "What is it about?"."""

    def describe(scope: str, *, own_ruling: bool) -> str:
        whose = options.terms.conflicts.directors_decide if options.terms else None
        if not own_ruling and (whose == "all" or (whose and options.is_chair)):
            return words.say("directors-will")
        who = "own" if own_ruling else "other" if options.is_chair else "chair"
        return words.say(f"interest-about-{scope}.{who}", **body_words(options.terms))

    subjects = [
        (
            f"{VOTE}:{vote.decision.id}",
            words.say("interest-about-vote", title=own(words.called(get_full_title(vote.decision.title)), LABEL)),
            describe(VOTE, own_ruling=vote.own_ruling),
        )
        for vote in options.votes
    ]
    subjects += [
        (
            f"{MEETING}:{meeting}",
            words.say("interest-about-meeting", day=words.due(item.held_at, item.zone)),
            describe(MEETING, own_ruling=item.own_ruling),
        )
        for meeting, item in {item.meeting: item for item in options.items}.items()
    ]
    return [*subjects, (REGISTER, words.say("interest-about-register"), words.say("interest-about-register.gloss"))]


def _render_subjects(subjects: list[tuple[str, str, str]], about: str, words: Words) -> Block:
    field = Field(name="about", label=words.say("interest-about"), action="interest.about")
    if len(subjects) > MAX_RADIO_BUTTONS:
        return form.chosen(field, [(value, label) for value, label, _ in subjects], entered=about, at_once=True)
    return {**form.picked(field, subjects, entered=about), "dispatch_action": True}


def _render_item_fields(items: list[ItemToDeclareOn], values: Values, words: Words) -> list[Block]:
    """Render the fields for an agenda item, preselecting the item under discussion or the only one."""
    chosen = next((item for item in items if item.item == values.get("item")), None)
    chosen = chosen or next((item for item in items if item.now or len(items) == 1), None)
    choices = [
        (item.item, words.say("item-ratification", decision=title) if item.ratifies else title)
        for item in items
        for title in [own(item.title, LABEL)]
    ]
    field = Field(name="item", label=words.say("item-which"))
    confidential = all(item.confidential for item in items)
    return [
        form.chosen(field, choices, entered=chosen.item if chosen else ""),
        *_render_interest(
            values, "interest-nature.minutes", words, own_ruling=items[0].own_ruling, confidential=confidential
        ),
    ]


def _render_interest(values: Values, hint: str, words: Words, *, own_ruling: bool, confidential: bool) -> list[Block]:
    """Render the fields for a vote or an item. More people read the register, so confidential business stays out."""
    blocks = [
        _render_kind(values, words, allow_nothing=False),
        _render_nature(values, "interest-nature.confidential" if confidential else hint, words, optional=False),
        *([fields.own_ruling(words)] if own_ruling else []),
    ]
    if confidential:
        return blocks
    option = {"text": plain(words.say("interest-register-too"), LABEL), "value": "yes"}
    checkbox: Block = {"type": "checkboxes", "action_id": "interest.register", "options": [option]}
    if values.get(REGISTER):
        checkbox["initial_options"] = [option]
    label = plain(words.say("button-interests"), LABEL)
    blocks.append(
        {
            "type": "input",
            "block_id": REGISTER,
            "label": label,
            "element": checkbox,
            "optional": True,
            "dispatch_action": True,
        }
    )
    return [*blocks, _render_organisation(values, words)] if values.get(REGISTER) else blocks


def _render_kind(values: Values, words: Words, *, allow_nothing: bool) -> Block:
    kinds = [(kind, words.say(f"conflict-kind-{kind}")) for kind in KINDS]
    kinds += [(NOTHING, words.say("button-nothing"))] if allow_nothing else []
    return form.chosen(Field(name="kind", label=words.say("interest-kind")), kinds, entered=values.get("kind", ""))


def _render_nature(values: Values, hint: str, words: Words, *, optional: bool) -> Block:
    field = Field(name="nature", label=words.say("interest-nature"), hint=words.say(hint), optional=optional)
    entered = own_lines(values.get("nature", ""), MAX_NATURE_LENGTH)
    return form.typed(field, entered=entered, lines=True, most=MAX_NATURE_LENGTH)


def _render_organisation(values: Values, words: Words) -> Block:
    field = question("organisation", "interest-organisation", words, optional=True)
    entered = own(values.get("organisation", ""), MAX_ORGANISATION_LENGTH)
    return form.typed(field, entered=entered, most=MAX_ORGANISATION_LENGTH)
