"""Keep the words that were typed after a command: fill in the form, or pass them on through a chooser."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from bot.text import clean, cut, one_line, own, own_lines, width
from bot.views.components.blocks import PARAGRAPH, paragraph, quote, rich

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.text import Words
    from bot.views.components.blocks import Block

FIELDS_BY_FORM: Mapping[str, tuple[str, ...]] = {
    **dict.fromkeys(("decision.open", "decision.urgent", "decision.propose"), ("title", "text")),
    **dict.fromkeys(("agenda.add", "report.up"), ("title", "words")),
    **dict.fromkeys(("meeting.request", "petition.ask", "matter.mark"), ("title",)),
    **dict.fromkeys(("decision.withdraw", "meeting.move", "money.say"), ("reason",)),
    **dict.fromkeys(("consensus.concern", "consensus.block", "position.state", "vote.object"), ("words",)),
    **dict.fromkeys(("away.send", "record.erase"), ("words",)),
    **dict.fromkeys(("duty.done", "result.confirm"), ("note",)),
    **dict.fromkeys(("members.outside", "group.keep", "setup.terms", "meeting.invite"), ("name",)),
    "interest.submit": ("nature",),
    "meeting.call": ("matters",),
    "vote.record": ("evidence",),
}
"""By callback ID, the field that takes the words. A second field takes them whole if they do not fit the first."""
LEADING_TO_FORMS = frozenset(
    {
        *("decision.chosen", "meeting.move", "agenda.show", "agenda.add", "matter.mark", "group.new"),
        *("members.outside", "record.erase", "setup.new", "meeting.invite", "members.appoint"),
    }
)
"""The buttons between a command and its form."""
_CHOOSER = "decision.new"
_MARK = "\ntyped:"
MAX_VALUE, _MAX_METADATA, _MAX_QUOTED = 2000, 3000, 150
_PERSON = re.compile(r"<@(\w+)>")
_END_OF_SENTENCE = re.compile(r"(?<=\w{3})[.?!] |\n")


def split_words(value: str) -> tuple[str, str]:
    """Split a button's value or a modal's metadata into its ID and the words that it passes on."""
    subject, _, typed = value.partition(_MARK)
    return subject, typed


def pass_words_on(blocks: Sequence[Block], typed: str) -> list[Block]:
    """Add the words to each button that leads to a form. Slack does not send back the rest of a private message."""
    return [_add_to_buttons(block, typed) for block in blocks]


def _add_to_buttons(node: Block, typed: str) -> Block:
    if node.get("action_id") in LEADING_TO_FORMS:
        return {**node, "value": cut(f"{node['value']}{_MARK}{typed}", MAX_VALUE)}
    if "accessory" in node:
        return {**node, "accessory": _add_to_buttons(node["accessory"], typed)}
    return {**node, "elements": pass_words_on(node["elements"], typed)} if node["type"] == "actions" else node


def keep_words(view: Mapping[str, Any], typed: str, words: Words) -> Block:
    """Return a modal that is filled in with the words, or that passes them on."""
    if view.get("callback_id") == _CHOOSER:
        # Not on its buttons, because the chosen committee may offer none.
        metadata = cut(f"{view['private_metadata']}{_MARK}{typed}", _MAX_METADATA)
        return {**view, "private_metadata": metadata, "blocks": [rich(quote(own(typed, _MAX_QUOTED))), *view["blocks"]]}
    if person := _PERSON.fullmatch(typed):
        return {**view, "blocks": [_preset_person(block, person[1]) for block in pass_words_on(view["blocks"], typed)]}
    names = FIELDS_BY_FORM.get(view.get("callback_id", ""), ())
    fields = [block for block in view["blocks"] if block["type"] == "input" and block["block_id"] in names]
    if not fields:
        return {**view, "blocks": pass_words_on(view["blocks"], typed)}
    filled = _fill_fields(fields, clean(typed), words)
    return {**view, "blocks": [new for old in view["blocks"] for new in filled.get(old.get("block_id"), [old])]}


def _preset_person(block: Block, person: str) -> Block:
    if block.get("element", {}).get("type") != "users_select":
        return block
    return {**block, "element": {**block["element"], "initial_user": person}}


def _fill_fields(fields: Sequence[Block], typed: str, words: Words) -> dict[str, list[Block]]:
    """Return the blocks that replace each field. Words that do not fit are quoted below it, not silently lost."""
    field, filled = fields[0], {}
    if len(fields) > 1 and ("\n" in typed or width(typed) > field["element"]["max_length"]):
        filled[field["block_id"]] = [_fill(field, _END_OF_SENTENCE.split(typed)[0])[0]]
        field = fields[1]
    block, rest = _fill(field, typed)
    warning = [rich(paragraph(words.say("typed-too-long")), quote(own_lines(rest, PARAGRAPH)))] if rest else []
    return filled | {field["block_id"]: [block, *warning]}


def _fill(field: Block, typed: str) -> tuple[Block, str]:
    """Return the field with as many whole words as fit, and the rest."""
    element = field["element"]
    text = typed if element["multiline"] else one_line(typed)
    kept = cut(text, element["max_length"], "")
    if kept != text and not text[len(kept)].isspace():
        kept = kept.rpartition(" ")[0] or kept
    return {**field, "element": {**element, "initial_value": kept}}, text[len(kept) :].strip()
