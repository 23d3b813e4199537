"""The question about an earlier matter that has more than one decision in force."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.currencies import STERLING
from bot.services.record.matter_links import DIFFERENT, REPLACES, REPLACES_OTHER, RESCINDS, SAME
from bot.text import own
from bot.views.components import form

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.text import Words
    from bot.views.components.blocks import Block

MAX_OPTION_TITLE = 60
MAX_RADIO_BUTTONS = 10


def ask_among_several(name: str, finding: Finding, words: Words) -> Block:
    """Ask whether this is the same matter as one with several decisions in force, any of which it may replace."""
    facts = finding.facts
    choices = _list_replacements(finding, words.in_currency(str(facts.get("currency") or STERLING)))
    if facts.get("can_rescind") and not facts.get("is_later"):
        label = words.say("same-matter-rescinds", ref=str(facts["carried"]))
        choices.append((RESCINDS, label, words.say("same-matter-rescinds.gloss")))
    keys = {SAME: "same-matter-all-stand", DIFFERENT: "same-matter-no"}
    separate = [(answer, words.say(key), words.say(f"{key}.gloss")) for answer, key in keys.items()]
    hint = words.say("replaced-question.hint") if facts["has_costs"] else ""
    field = form.Field(name=name, label=words.say("same-matter-question"), hint=hint)
    preset = str(facts.get("preset", ""))
    if len(choices) + len(separate) <= MAX_RADIO_BUTTONS:
        return form.picked(field, [*choices, *separate], entered=preset)
    options = [(answer, label) for answer, label, _ in separate]
    options += [(answer, f"{label}: {description}") for answer, label, description in choices]
    return form.chosen(field, options, entered=preset)


def _list_replacements(finding: Finding, words: Words) -> list[tuple[str, str, str]]:
    columns = {key: column for key, column in finding.facts.items() if isinstance(column, tuple)}
    choices = []
    for ident, ref, title, cost in zip(*(columns[key] for key in ("ids", "refs", "titles", "costs")), strict=True):
        answer = REPLACES if ref == finding.facts["carried"] else REPLACES_OTHER + ident
        key = "same-matter-overtaken" if ident in columns.get("later", ()) else "same-matter-replaces"
        wording = own(words.called(title), MAX_OPTION_TITLE)
        choices.append((answer, words.say(key, ref=ref), f"{words.money(int(cost))} · {wording}" if cost else wording))
    return choices
