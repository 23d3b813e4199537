"""Messages around a decision beside the votes: agreement, statements, the casting vote, the chair's word."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING

from bot.rules.decision.stages import is_consensus_first
from bot.rules.facts.findings import Waiting
from bot.text import Words, body_words, own_lines, person, title_of
from bot.views.components.blocks import Block, Message, actions, asking_first, message, note, paragraph, quote, rich
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import answering, knows_block, move_on, recused, to_answer
from bot.views.decisions.hindrances import disputed, in_dispute, objections, short_ending
from bot.views.decisions.money import classes, how_much, money_told, overtaken, passed, said_by
from bot.views.decisions.readers import your_vote
from bot.views.decisions.rule import carries
from bot.views.decisions.ties import CASTING_ANSWERS, confirm_casting, is_casting_not_given
from bot.views.decisions.wording import (
    casting_deadline,
    clause_of,
    named,
    running,
    seat_title,
    until,
    what_follows,
)
from bot.views.votes.naming import by_name, speaker

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Statement

Data = Mapping[str, object]

MAX_TEXT_LENGTH = 1000


def quoting(before: str, text: str, after: str, *rows: Block) -> Message:
    """A message with somebody's own words set apart from ours."""
    quoted = own_lines(text, MAX_TEXT_LENGTH)
    shown = rich(paragraph(f"{before}\n"), quote(quoted), paragraph(after)) if after else None
    return message([before, quoted, after], [shown or rich(paragraph(f"{before}\n"), quote(quoted)), *rows])


def _statement(brief: DecisionBrief, data: Data) -> Statement | None:
    return next((one for one in brief.statements if one.id == text_of(data, "statement")), None)


def consensus_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever answered: what is recorded, and how to answer anew."""
    one = _statement(brief, data)
    if one is None:
        return note([words.say("statement-over")])
    lead = words.say(f"consensus-receipt-{one.kind}", decision=named(brief, words))
    open_still = running(brief) and brief.consenting
    after = words.say("consensus-receipt-change", moment=until(brief, words), **body_words(brief.terms))
    rows = [answering(brief, words)] if open_still else []
    if one.words:
        return quoting(lead, one.words, after if open_still else "", *rows)
    return note([lead, after if open_still else ""], *rows)


def concern_raised(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever presides: who does not agree and why, with the step to the vote."""
    one = _statement(brief, data)
    if one is None or not brief.consenting:
        return note([words.say("concern-over")])
    who = speaker(brief, person(one.person), one.seat, words)
    lead = words.say(f"concern-raised-{one.kind}", who=who, decision=named(brief, words))
    noted = knows_block(brief) and one.kind == "concern"
    after = words.say("concern-raised-noted" if noted else "concern-raised-next")
    row = [actions("move-on", move_on(brief, words))] if running(brief) else []
    return quoting(lead, one.words, after if row else "", *row)


def vote_opened(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the channel: from now on there is a vote."""
    if _is_planned(brief):
        return _vote_called(brief, data, words)
    who = by_name(brief, text_of(data, "by"))
    facts = {"who": who, "decision": named(brief, words), "moment": until(brief, words)}
    return note([words.say("vote-opened", **facts), words.say("vote-opened-fresh")])


def _is_planned(brief: DecisionBrief) -> bool:
    """Return whether the vote was called on a planned proposal, as opposed to following a search for consensus."""
    planned = brief.terms.classes[brief.opened_as or brief.decision_class].ratification_only
    return planned and not is_consensus_first(brief.terms, brief.channel)


def _vote_called(brief: DecisionBrief, data: Data, words: Words) -> Message:
    caller = text_of(data, "by")
    asked = words.say("vote-called", decision=named(brief, words), moment=until(brief, words))
    why = words.say("vote-called-by", who=by_name(brief, caller)) if caller else words.say("vote-called-why")
    return note([asked, why, *passed(brief, data, words)])


def money_said(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To the channel: a member says that it commits money, why, and what that changes."""
    return _money(brief, data, words, by_name)


def rule_changed(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever voted, or has not yet: that money is committed, and how their own vote stands, with the buttons.

    Those who run the body and have no vote on it read only what changed.
    """
    reader = brief.reader
    votes = reader is None or reader.seats or reader.acting_for
    mine: list[str] = []
    rows: list[Block] = []
    if running(brief) and votes and not overtaken(brief, text_of(data, "word")):
        mine, rows = your_vote(brief, words), to_answer(brief, words)
    return _money(brief, data, words, lambda _brief, who: person(who), mine, *rows)


def _money(
    brief: DecisionBrief,
    data: Data,
    words: Words,
    called: Callable[[DecisionBrief, str], str],
    mine: Sequence[str] = (),
    *rows: Block,
) -> Message | None:
    if brief.money is None:
        return None
    step = overtaken(brief, text_of(data, "word")) or brief.money.word
    who = speaker(brief, called(brief, step.person), step.seat, words)
    lead = words.say(money_told(brief, step), who=who, decision=named(brief, words))
    if step is not brief.money.word:
        over = words.say("money-told-over")
        return quoting(lead, step.words, over) if step.words else note([lead, over])
    after = [*_what_changed(brief, data, words), *(mine or [words.say("money-told-votes")])]
    if not step.words:
        return note([lead, *after], *rows)
    return quoting(lead, step.words, "\n".join(after), *rows)


def _what_changed(brief: DecisionBrief, data: Data, words: Words) -> list[str]:
    """By which rule it is decided now, and what that one asks; the deadline only where it moved."""
    step = said_by(brief)
    after = [how_much(brief, words)] if step is not None and step.amount_pence is not None else []
    after.append(words.say("money-back-rule" if step is None else "money-told-rule", **classes(brief, words)))
    if not running(brief):
        return after
    after.append(f"{words.say('card-carries-label')} {carries(brief, words)}")
    if data.get("moved"):
        after.append(words.say("money-told-moved", moment=until(brief, words)))
    return [*after, *passed(brief, data, words)]


def statement_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever said it: that it is recorded, and what it is worth."""
    one = _statement(brief, data)
    if one is None:
        return note([words.say("statement-over")])
    key = f"statement-receipt-{_kind(one, brief)}"
    if one.kind == "view" and recused(one, brief):
        key = "statement-receipt-view-recused"
    elif one.kind == "view" and brief.presiding in {None, one.person}:
        key = "statement-receipt-view-alone"
    facts = _facts(one, brief, words) | {"who": person(brief.presiding) if brief.presiding else ""}
    row = [authority_given(brief, words)] if _kind(one, brief) == "lacks-authority" and running(brief) else []
    said = words.say(key, **facts)
    return quoting(said, one.words, "", *row) if one.words else note([said], *row)


def statement_shared(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever presides: what a member has said, in the member's words."""
    one = _statement(brief, data)
    if one is None:
        return note([words.say("statement-over")])
    who = speaker(brief, person(one.person), one.seat, words)
    if recused(one, brief):
        barred = words.say("seat-recused", seat=seat_title(brief, one.seat))
        who = words.say("seat-of", person=person(one.person), seat=barred)
    said = words.say(f"statement-shared-{_kind(one, brief)}", **{**_facts(one, brief, words), "who": who})
    return quoting(said, one.words, "") if one.words else note([said])


def _kind(one: Statement, brief: DecisionBrief) -> str:
    """What was said; without authority is also whose organisation must still agree, where that defers nothing."""
    return "approval" if one.kind == "lacks-authority" and brief.terms.deferral is None else one.kind.value


def _facts(one: Statement, brief: DecisionBrief, words: Words) -> dict[str, object]:
    rule = {"position": "absence", "approval": "approval"}.get(_kind(one, brief), "deferral")
    return {
        "decision": named(brief, words),
        "cited": words.cited(clause_of(brief, rule)),
        "organisation": title_of(brief.terms, one.organisation) if one.organisation else "",
        "choice": words.say(f"choice-{one.choice}") if one.choice else "",
        **body_words(brief.terms),
    }


def authority_given(brief: DecisionBrief, words: Words) -> Block:
    return actions("authority", buttons.about(brief, "authority.given", words.say("button-authority-given"), words))


def casting_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Ask for the casting vote. Once the reader can no longer give it, say what became of the tie instead."""
    outcome = brief.outcome
    if outcome is None:
        return None
    facts = {"for": outcome.votes_for, "against": outcome.votes_against, "decision": named(brief, words)}
    asked = words.say("casting-asked", cited=words.cited(clause_of(brief, "tie")), **facts)
    reader = brief.reader.person.id if brief.reader else None
    given = next((step for step in brief.steps if step.kind == "casting"), None)
    if given is not None and reader in (None, given.person) and not is_casting_not_given(outcome):
        return note([asked, words.say("casting-settled", choice=words.say(f"choice-{given.choice}"))])
    if in_dispute(brief):
        return note([asked, objections(brief, words)], buttons.explain(brief, words))
    is_open = Waiting.CASTING_VOTE in outcome.waiting_for and brief.casting_by != ""
    if not is_open or reader not in (None, brief.casting_voter):
        return note(_describe_tie(brief, outcome, words), buttons.explain(brief, words))
    row = actions("casting", *(casting(brief, choice, words) for choice in CASTING_ANSWERS), _explain(brief, words))
    return note([asked, casting_deadline(brief, words), words.say("casting-asked-how")], row)


def _describe_tie(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    result = words.say("casting-result", result=short_ending(brief, outcome, words), decision=named(brief, words))
    return [result, what_follows(brief, words)]


def casting(brief: DecisionBrief, choice: str, words: Words) -> Block:
    """Return the button for one of `CASTING_ANSWERS`. It asks for confirmation, because the answer is final."""
    label = words.say(f"button-casting-{choice}")
    title, asked = confirm_casting(choice, named(brief, words), words)
    made = buttons.about(brief, f"casting.{choice}", label, words)
    return asking_first(made, title, asked, label, words.say("close-form"))


def _explain(brief: DecisionBrief, words: Words) -> Block:
    return buttons.about(brief, "decision.explain", words.say("button-explain"), words)


def casting_given(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel how a tie ended, with or without a casting vote, and what follows."""
    if brief.outcome is None:
        return None
    if text_of(data, "ended"):
        return note(_describe_tie(brief, brief.outcome, words))
    facts = {
        "who": by_name(brief, text_of(data, "by")),
        "decision": named(brief, words),
        "choice": words.say(f"choice-{text_of(data, 'choice') or 'for'}"),
        "result": short_ending(brief, brief.outcome, words),
    }
    return note([words.say("casting-given", **facts), what_follows(brief, words)])


def confirmation_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """To whoever presides: whether the vote was properly taken."""
    if brief.outcome is None:
        return None
    facts = {"decision": named(brief, words), "result": short_ending(brief, brief.outcome, words)}
    asked = words.say("confirmation-asked", cited=words.cited(clause_of(brief, "confirmation")), **facts)
    if any(step.kind == "confirmed" for step in brief.steps):
        return note([asked, words.say("confirmation-settled")])
    label = words.say("button-confirm-result")
    row = actions("confirmation", buttons.about(brief, "result.confirm", label, words), _explain(brief, words))
    return note([asked, disputed(brief, words), words.say("confirmation-how")], row)
