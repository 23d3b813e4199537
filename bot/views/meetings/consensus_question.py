"""The question that a form gains when everyone is in favour, but too few are present to carry a vote."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.forecast.unanimous import UNANIMOUS_BUT_SHORT
from bot.services.votes.show_of_hands import CONSENSUS_FIELD, ConsensusReply
from bot.text import Words
from bot.views.components import form
from bot.views.components.blocks import Block
from bot.views.components.form import Field

_REPLIES = {ConsensusReply.YES.value: "hands-consensus-yes", ConsensusReply.NO.value: "hands-consensus-no"}


def read_reply(value: str) -> ConsensusReply:
    return ConsensusReply(value) if value in _REPLIES else ConsensusReply.UNANSWERED


def render_questions(errors: Mapping[str, Finding], words: Words, *, is_ratification: bool) -> list[Block]:
    """Render the question for each of a service's errors that asks it. Neither answer is preselected."""
    kind, blocks = "ratification" if is_ratification else "motion", []
    for name, finding in errors.items():
        if finding.code == UNANIMOUS_BUT_SHORT:
            label = words.say("hands-consensus", needed=finding.facts["needed"])
            choices = [(value, words.say(key), words.say(f"{key}.gloss", kind=kind)) for value, key in _REPLIES.items()]
            blocks.append(form.picked(Field(name=name, label=label, hint=words.say("hands-consensus.hint")), choices))
    return blocks


def add_to_ratification_form(view: Mapping[str, Any], errors: Mapping[str, Finding], words: Words) -> Block | None:
    """Return the form with each question below its decision's votes, or None if the errors hold anything else."""
    questions = render_questions(errors, words, is_ratification=True)
    if len(questions) < len(errors):
        return None
    blocks = form.list_filled_blocks(view)
    for question in questions:
        abstained = question["block_id"].replace(CONSENSUS_FIELD, "abstained")
        names = [block.get("block_id") for block in blocks]
        blocks.insert(names.index(abstained) + 1 if abstained in names else len(blocks), question)
    return form.replace_blocks(view, blocks)
