"""Render the form on top of "Run meeting" in which a meeting settles a doubt about the last one's record."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.motion_titles import repeats_title
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.text import own_lines
from bot.text.marks import own, strong
from bot.views.components import form
from bot.views.components.blocks import section
from bot.views.corrections.overview import render_waiting
from bot.views.corrections.wording import MAX_QUOTED, MAX_TITLE, describe_objection
from bot.views.decisions.layout import join_facts
from bot.views.meetings.meeting import which

if TYPE_CHECKING:
    from bot.services.corrections.settling import Doubt
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import Decision

CALLBACK, ACCEPT, KEEP = "correct.settle", "accept", "keep"


def render_doubt(brief: MeetingBrief, doubt: Doubt, words: Words) -> Block:
    words = words.in_currency(brief.terms.currency)
    prefix, answers = "settle", [ACCEPT, KEEP] if doubt.can_accept else [KEEP]
    if doubt.relied is not None:
        lines = _describe_motion(doubt.relied, "", words)
        about, prefix = [section(*lines, words.say("corrected-relied-why"))], "settle-relied"
    elif (motion := doubt.unconfirmed) is not None:
        about, prefix = [section(*describe_unconfirmed(brief, motion, words))], "settle-relied"
    elif doubt.objection is not None:
        about = [section(*describe_objection(brief, doubt.objection, words), words.say("settle-recounts"))]
    else:
        about = render_waiting(brief, words, can_answer=False)
        about += [section(words.say("settle-partners"))] if doubt.is_partners_own else []
    counts = {"needed": str(doubt.needed), "voters": str(doubt.voters)}
    choices = [(answer, words.say(f"{prefix}-{answer}"), "") for answer in answers]
    fields = [
        form.picked(form.question("answer", "settle-answer", words), choices),
        form.typed(form.question("votes", "settle-votes", words, own=counts), most=4),
        form.typed(form.question("note", "settle-doubt-note", words), lines=True, most=WORDS_LIMIT),
    ]
    blocks = [which(brief, words), *about, *fields]
    return form.sheet(CALLBACK, "settle-doubt", blocks, words, about=f"{brief.meeting.id} {doubt.key}")


def describe_unconfirmed(brief: MeetingBrief, motion: Decision, words: Words) -> list[str]:
    put = next(put for item in brief.items for put in item.put if put.decision.id == motion.id)
    outcome, figures = put.outcome, words.say("correct-how-agreed")
    if outcome is not None and not (put.agreed or put.reached.was_agreed):
        counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
        figures = words.say("figures-votes", **counts)
    return [*_describe_motion(motion, figures, words), words.say("settle-unconfirmed")]


def _describe_motion(motion: Decision, figures: str, words: Words) -> list[str]:
    cost = words.money(motion.amount_pence) if motion.amount_pence else ""
    title, text = own(motion.title, MAX_TITLE) or motion.ref, own_lines(motion.text, MAX_QUOTED)
    return [strong(title), *([] if repeats_title(text, title) else [text]), join_facts(cost, figures, motion.ref)]
