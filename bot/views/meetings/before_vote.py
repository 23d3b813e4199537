"""Said before a vote at a meeting is held or closed: who may not vote, who has not yet, and what cannot be carried."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, holder_of, own
from bot.views.components import form
from bot.views.components.blocks import Block, bullets, paragraph, rich, spaced
from bot.views.components.form import Field
from bot.views.decisions.money import MONEY
from bot.views.decisions.one_line import put_line
from bot.views.meetings.who_is_there import quorum_line

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.meetings.closing_checks import Unheard
    from bot.services.meetings.quorum import TooFew
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief


def before_putting(one: ItemBrief, terms: Terms, words: Words) -> list[Block]:
    """What was decided on this item already, and which kinds of decisions no vote can carry here."""
    lines = [put_line(put, words) for put in one.put]
    lines += [too_few(short, terms, words) for short in one.out_of_reach]
    if one.out_of_reach and terms.consensus is not None:
        lines.append(words.say("reach-consensus"))
    if one.out_of_reach and terms.channels[Channel.REMOTE].allowed:
        lines.append(words.say("reach-remote"))
    return [rich(paragraph(words.say("reach-label"), bold=True), bullets(lines))] if lines else []


def dispute_line(one: ItemBrief, terms: Terms, words: Words) -> str:
    """That the dispute procedure deals with the matter; or, once that has ended, that a vote ends the dispute."""
    dispute = one.in_dispute
    if dispute is None:
        return ""
    ref, clause = dispute.decision.ref, "" if terms.failure is None else terms.failure.clause
    if dispute.ended is None:
        return words.say("item-in-dispute", ref=ref, cited=words.cited(clause))
    said = words.say("card-ends-dispute", ref=ref, title=own(dispute.decision.title))
    noted = dispute.ended.note
    return (
        words.say("pair", first=said, second=words.say("item-dispute-ended", note=own(noted, 300))) if noted else said
    )


def too_few(short: TooFew, terms: Terms, words: Words) -> str:
    """Financial: 7 can vote here, and 9 must vote for it."""
    title = own(terms.decision_class(short.decision_class).title, 80)
    return words.say("reach-too-few", kind=title, votes=short.votes, needed=short.needed)


def unheard(left: Unheard, decision: str, words: Words) -> Block:
    """To send this form says that they were asked, and closes the vote without them.

    Where it commits no money after all, what is chosen is the word of which the reader was told.
    """
    words = words.naming({**words.held, **left.deputies}, words.mine, words.people)
    said = [
        words.say("pair", first=words.finding(one, left.terms, marked=True), second=words.bare(one, left.terms, "next"))
        for one in left.findings
    ]
    blocks = [rich(*(paragraph(line) for line in spaced(said)))]
    if left.money:
        planned = any(one.facts.get("planned") for one in left.findings)
        field = Field(name=MONEY, label=words.say("money-others-plan" if planned else "money-others"))
        blocks.append(form.picked(field, [(left.money, words.say("money-others-none"), "")]))
    return form.sheet("meeting.close-vote", "close-vote", blocks, words, about=decision)


def recused_line(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Empty where nobody is recused, or the meeting is not being held."""
    if one.quorum is None:
        return ""
    seats = words.listing([holder_of(brief.terms, seat, words) for seat in one.recused])
    said = words.say("vote-quorum", said=quorum_line(brief, one.quorum, words))
    return words.say("item-and", first=words.say("item-recused", seats=seats), second=said) if one.recused else said
