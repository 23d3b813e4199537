"""The questions that a form gains when the hands settle nothing: all are in favour but too few, or they are tied."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.forecast.unanimous import UNANIMOUS_BUT_SHORT
from bot.services.record.ratification_casting import RATIFICATION_TIED
from bot.services.votes.show_of_hands import ConsensusReply
from bot.text import Words
from bot.views.components import form
from bot.views.components.blocks import Block
from bot.views.components.form import Field
from bot.views.meetings.casting_question import render_casting_question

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
        elif finding.code == RATIFICATION_TIED:
            blocks.append(render_casting_question(name, finding, words))
    return blocks


def add_to_ratification_form(view: Mapping[str, Any], errors: Mapping[str, Finding], words: Words) -> Block | None:
    """Return the form with each question below its decision's votes, or None if the errors hold anything else."""
    questions = render_questions(errors, words, is_ratification=True)
    if len(questions) < len(errors):
        return None
    blocks = form.list_filled_blocks(view)
    for question in questions:
        _, separator, decision = question["block_id"].partition(".")
        abstained = f"abstained{separator}{decision}"
        names = [block.get("block_id") for block in blocks]
        blocks.insert(names.index(abstained) + 1 if abstained in names else len(blocks), question)
    return form.replace_blocks(view, blocks)
