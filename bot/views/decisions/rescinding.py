"""The button, form fields and wording for a motion to rescind a decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.read_models.earlier_decision import FollowedBrief
from bot.services.record.matter_links import DIFFERENT, REPLACES, RESCINDS
from bot.text import own, plainly
from bot.views.components import form
from bot.views.components.form import Field
from bot.views.decisions import buttons

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

RELATION = "relation"
"""The field that says how a new vote relates to a decision in force: `REPLACES`, `RESCINDS` or `SEPARATE`."""
SEPARATE = "separate"
PRESET = "preset"
"""In a form's values and metadata, it says that the form was opened with a reason for confidentiality."""
MAX_TITLE, MAX_OPTION_TITLE = 120, 50


def offer_rescinding(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the Move to rescind button, if the decision is in force and the reader is a member or an officer."""
    reader, outcome = brief.reader, brief.outcome
    if reader is None or outcome is None or brief.decision.rescinds or brief.withheld or reader.has_no_role:
        return []
    is_carried = outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for
    has_ended = brief.dispute is not None and brief.dispute.overtaken
    if not is_carried or has_ended or not (reader.is_chair or reader.is_secretariat or reader.seats):
        return []
    return [buttons.about(brief, "decision.rescind", words.say("button-rescind"), words)]


def to_rescind(original: DecisionBrief, words: Words) -> dict[str, str]:
    """Return the form values for rescinding a decision. A confidential one stays so unless the field is cleared."""
    title = own(words.called(original.decision.title), MAX_TITLE)
    return {
        RELATION: RESCINDS,
        "title": plainly(words.say("rescind-title", title=title)),
        "text": plainly(words.say("rescind-text", ref=original.decision.ref, title=title)),
        **preset_reason(original),
    }


def preset_reason(earlier: DecisionBrief) -> dict[str, str]:
    """Return the form values that keep a confidential decision's reason, and record that the form was given it."""
    return {
        "confidential": earlier.decision.confidential or "",
        PRESET: PRESET if earlier.decision.confidential else "",
    }


def ask_relation(followed: FollowedBrief | None, entered: str, words: Words) -> list[Block]:
    """Ask whether a new vote replaces a decision in force, rescinds it or is separate from it."""
    if followed is None or not followed.in_force:
        return []
    label = words.say("relation-question", ref=followed.in_force_ref)
    choices = [(name, words.say(f"relation-{name}")) for name in (REPLACES, RESCINDS, SEPARATE)]
    hint = words.say("relation-rescinds.hint") if entered == RESCINDS else ""
    field = Field(name=RELATION, label=label, hint=hint, action="open.relation")
    return [form.chosen(field, choices, entered=entered, at_once=True)]


def ask_what_is_rescinded(name: str, finding: Finding, words: Words) -> Block:
    """Ask which decision a proposal rescinds, because its wording speaks of rescinding."""
    columns = (column for key in ("ids", "refs", "titles") if isinstance(column := finding.facts[key], tuple))
    choices = [
        (ident, words.say("colon", label=ref, said=own(words.called(title), MAX_OPTION_TITLE)))
        for ident, ref, title in zip(*columns, strict=True)
    ]
    field = Field(name=name, label=words.say("rescinded-question"), hint=words.say("relation-rescinds.hint"))
    return form.chosen(field, [*choices, (DIFFERENT, words.say("rescinded-question.none"))])
