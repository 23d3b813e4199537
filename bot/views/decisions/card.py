"""The card in the channel: what is to be decided, until when, what it needs, how to vote. No choice before its time."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, own, own_lines
from bot.views.components.blocks import Block, Message, header, message, paragraph, quote, rich, spaced
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import many_recused
from bot.views.decisions.consensus import concerns, deadline_words, steps_taken, to_answer
from bot.views.decisions.details import by_when, in_place_of, kept, to_read
from bot.views.decisions.funding import paid_from
from bot.views.decisions.hindrances import ending, hindrances
from bot.views.decisions.money import said_by
from bot.views.decisions.periods import is_veto
from bot.views.decisions.presence import so_far
from bot.views.decisions.result import choices
from bot.views.decisions.rule import must
from bot.views.decisions.tallies import ratified_how
from bot.views.decisions.titles import by_names, heading, some
from bot.views.decisions.wording import quorum_so_far, until, withdrawn

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief

TEXT = 900
"""Of the words that are decided on: about what a phone shows at once; all of them are one tap away."""
TEXT_SHORT = 600


def card(brief: DecisionBrief, words: Words) -> Message:
    """The card as it stands now: open, closed or withdrawn."""
    if brief.state == "withdrawn":
        return _withdrawn(brief, words)
    if brief.outcome is None:
        return _open(brief, words)
    return _closed(brief, brief.outcome, words)


def _open(brief: DecisionBrief, words: Words) -> Message:
    """What is decided, until when, what is needed and how it stands; all the rest is behind a button."""
    told = [line for line in (*standing(brief, words), *_rarer(brief, words)) if line]
    until_when, *lines = spaced([by_when(brief, words), *told])
    shown = rich(paragraph(until_when, bold=True), *(paragraph(line) for line in lines))
    blocks = [header(heading(brief, words)), shown, _text(brief, words, "cut-here"), *to_answer(brief, words)]
    how = words.say("card-how-consensus" if brief.consenting else "card-how")
    text = [
        f"{heading(brief, words)}.",
        by_when(brief, words),
        *told,
        own(brief.text, TEXT_SHORT),
        to_read(brief, words),
        "" if brief.periods.discussed_until or brief.needs_no_vote else how,
    ]
    return message(text, blocks)


def _text(brief: DecisionBrief, words: Words, ending: str) -> Block:
    """The words that are decided on, the papers, and who opened it; `ending`: of the words where they are cut."""
    text = quote(own_lines(brief.text, TEXT, words.say(ending))) if brief.text else None
    return rich(
        text, *(paragraph(line) for line in spaced([*filter(None, [to_read(brief, words)]), _opened(brief, words)]))
    )


def _opened(brief: DecisionBrief, words: Words) -> str:
    """Its number, its kind and who opened it; of what commits no money, that this person says so."""
    none = brief.amount_pence == 0 and not brief.terms.classes[brief.decision_class].financial
    key = "card-alone" if brief.terms.channels[brief.channel].alone else "card-about-none" if none else "card-about"
    facts = {"class": own(brief.class_title, 80), "who": by_names(brief, [brief.opened_by], words)}
    return words.say(key, ref=brief.ref, **facts)


def standing(brief: DecisionBrief, words: Words) -> list[str]:
    """What carries it and how many have voted; whether there is a quorum; while agreement is sought, who is against."""
    if brief.needs_no_vote:
        return [must(brief, words)]
    if brief.periods.discussed_until:
        return [words.say("discussion-then", moment=until(brief, words)), must(brief, words)]
    said = [f"{must(brief, words)} {so_far(brief, words)}".strip(), quorum_so_far(brief, words)]
    return [*deadline_words(brief, words)[:1], *concerns(brief, words), *said] if brief.consenting else said


def _conflicts(brief: DecisionBrief, words: Words) -> list[str]:
    """Who declared a conflict on which nobody has ruled, and who may not vote because of one."""
    barred = [seat for seat in brief.seats if seat.recused]
    sent = [seat for seat in barred if seat.awaits_alternate]
    out = {seat.seat for seat in barred}
    waiting = [one.declared_by for one in brief.conflicts if one.ruling is None and one.seat not in out]
    said = [words.say("card-conflict", who=by_names(brief, waiting, words))] if waiting else []
    for key, seats in (("card-recused", barred), ("card-recused-sent", sent)):
        who = some([holder_of(brief.terms, one.seat, words) for one in seats], words)
        said += [words.say(key, who=who, **body_words(brief.terms))] if seats else []
    return said


def _rarer(brief: DecisionBrief, words: Words) -> list[str]:
    """What members must know before they vote, where there is any of it."""
    said = [kept(brief, words), in_place_of(brief, words), *_conflicts(brief, words)]
    said.append(many_recused(brief, words))
    if brief.periods.extended:
        said.append(words.say("card-extended"))
    if (word := said_by(brief)) is not None:
        said.append(words.say("card-money", who=by_names(brief, [word.person], words)))
    left = brief.funding.left if brief.funding is not None else None
    if left is not None and (brief.amount_pence or 0) > left:
        said += paid_from(brief.funding, brief.amount_pence, words)[:1]
    if not brief.terms.ballots.may_change and not brief.consenting and not brief.needs_no_vote:
        said.append(words.say("vote-stands"))
    if brief.terms.ballots.shown == "as-cast":
        cast = choices(brief, words)
        said.append(f"{words.say('card-cast-label')} {words.listing(cast)}." if cast else words.say("shown-as-cast"))
    return said


def _closed(brief: DecisionBrief, outcome: Outcome, words: Words) -> Message:
    """How it ended, and what was done about it since."""
    result = f"{ending(brief, outcome, words)}."
    told = [*history(brief, words), *hindrances(brief, words)]
    first, *since = spaced([result, *told])
    shown = rich(paragraph(first, bold=True), *(paragraph(line) for line in since))
    blocks = [
        header(heading(brief, words)),
        shown,
        _text(brief, words, "cut-here-closed"),
        buttons.explain(brief, words),
    ]
    return message([f"{heading(brief, words)}.", result, *told], blocks)


def history(brief: DecisionBrief, words: Words) -> list[str]:
    """What was done about it since the close: the casting vote, the chair's word, signature, ratification."""
    said: list[str] = steps_taken(brief, words)
    if brief.signature is not None:
        done = "card-signed" if brief.signature.signed else "card-vetoed" if is_veto(brief) else "card-not-signed"
        when = words.date(brief.signature.at, brief.zone)
        said.append(words.say(done, who=by_names(brief, [brief.signature.person], words), date=when))
    if brief.periods.unopposed:
        said.append(words.say("card-unopposed"))
    if brief.ratification is not None:
        done = "card-ratified" if brief.ratification.ratified else "card-not-ratified"
        when = words.say(done, date=words.date(brief.ratification.at, brief.zone))
        said.append(f"{when} {ratified_how(brief.ratification, brief.terms, words)}".strip())
    return said


def _withdrawn(brief: DecisionBrief, words: Words) -> Message:
    said = withdrawn(brief, words)
    shown = rich(paragraph(said, bold=True))
    blocks = [header(heading(brief, words)), shown, _text(brief, words, "cut-here-closed")]
    return message([f"{heading(brief, words)}.", said], blocks)
