"""Messages about the steps around a vote: consensus, statements, spending, casting votes and confirmation."""

from collections.abc import Callable, Sequence

from bot.rules.decision.stages import is_consensus_first
from bot.rules.facts.findings import Waiting
from bot.services.briefs.decision import DecisionBrief
from bot.services.results.facts import ENTRY_STEPS
from bot.text import Words, body_words, own_lines, person, title_of
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    menu,
    primary,
)
from bot.views.components.message_parts import Data, is_asked_elsewhere, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.confirming import render_entry_request, render_rule_request
from bot.views.decisions.consensus import answering, awaits_confirmation, knows_block, move_on, recused, to_answer
from bot.views.decisions.interests import render_interest_notes
from bot.views.decisions.layout import Heading, Part, Quote, compose_about, get_cost
from bot.views.decisions.majorities import carries
from bot.views.decisions.next_steps import describe_casting_deadline
from bot.views.decisions.own_vote import warn_of_uncounted, your_vote
from bot.views.decisions.result import result
from bot.views.decisions.spending_flags import classes, how_much, money_told, overtaken, passed, said_by
from bot.views.decisions.status import disputed, get_headline, in_dispute
from bot.views.decisions.tallies import CASTING_ANSWERS, confirm_casting, describe_figures, is_casting_not_given
from bot.views.decisions.wording import (
    by_name,
    kept,
    list_early_close,
    named,
    running,
    speaker,
    until,
)
from storage.facts import Statement

MAX_TEXT_LENGTH = 1000


def _find_statement(brief: DecisionBrief, data: Data) -> Statement | None:
    return next((statement for statement in brief.statements if statement.id == text_of(data, "statement")), None)


@renders("consensus-receipt")
def consensus_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Confirm a member's response at the consensus stage, with the buttons to change it."""
    statement = _find_statement(brief, data)
    if statement is None:
        return compose_about(brief, words, words.say("statement-over"))
    key = f"consensus-receipt-{statement.kind}"
    parts: list[Part] = [Quote(statement.words), warn_of_uncounted(brief, words) or words.say(f"{key}.note")]
    if running(brief) and brief.consenting:
        change = words.say("consensus-receipt-change", moment=until(brief, words), **body_words(brief.terms))
        parts += [change, *list_early_close(brief, words), answering(brief, words)]
    return compose_about(brief, words, words.say(key), *parts)


@renders("concern-raised")
def concern_raised(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell the Chair who does not agree and why, with the button that moves to a vote."""
    statement = _find_statement(brief, data)
    if statement is None or not brief.consenting:
        return compose_about(brief, words, words.say("concern-over"))
    who = speaker(brief, by_name(brief, statement.person), statement.seat, words)
    is_noted = knows_block(brief) and statement.kind == "concern"
    parts: list[Part] = [Quote(statement.words)]
    if running(brief):
        advice = words.say("concern-raised-noted" if is_noted else "concern-raised-next")
        parts += [advice, actions("move-on", move_on(brief, words))]
    return compose_about(brief, words, words.say(f"concern-raised-{statement.kind}", who=who), *parts)


@renders("vote-opened")
def vote_opened(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel that a proposal has gone to a vote."""
    by, lead = text_of(data, "by"), words.say("vote-opened", moment=until(brief, words))
    if "unseen" in data:
        effect = "vote-called-why" if _is_planned(brief) else "request-after-consensus"
        effect = "vote-unseen-extended" if data.get("is_extended") else effect
        cause = words.say("vote-unseen", why=text_of(data, "unseen"))
        return compose_about(brief, words, lead, cause, words.say(effect), *passed(brief, data, words))
    if not _is_planned(brief):
        moved = words.say("vote-opened-by", who=by_name(brief, by))
        return compose_about(brief, words, lead, moved, words.say("vote-asked-fresh"))
    why = words.say("vote-called-by", who=by_name(brief, by)) if by else words.say("vote-called-why")
    return compose_about(brief, words, lead, why, *passed(brief, data, words))


def _is_planned(brief: DecisionBrief) -> bool:
    """Return whether the vote was called on a planned proposal, as opposed to following a search for consensus."""
    planned = brief.terms.classes[brief.decision.decision_class].ratification_only
    return planned and not is_consensus_first(brief.terms, brief.decision.channel)


@renders("money-said")
def money_said(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel that a member has made or withdrawn a spending claim, why, and what that changes."""
    return _render_money_notice(brief, data, words, by_name)


@renders("rule-changed")
def rule_changed(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell a member that a spending claim has changed the rule, with their own vote and the vote buttons.

    Officers who have no vote on the decision see only what changed.
    """
    reader = brief.reader
    votes = reader is None or reader.seats or reader.acting_for
    mine: list[str] = []
    rows: list[Block] = []
    if running(brief) and votes and not overtaken(brief, text_of(data, "word")):
        mine, rows = your_vote(brief, words), to_answer(brief, words)
        if is_asked_elsewhere(brief):
            mine.append(words.say("request-elsewhere"))
            rows = [actions("needed", buttons.needed(brief, words))]
    return _render_money_notice(brief, data, words, lambda _brief, who: person(who), mine, *rows)


def _render_money_notice(
    brief: DecisionBrief,
    data: Data,
    words: Words,
    name_person: Callable[[DecisionBrief, str], str],
    mine: Sequence[str] = (),
    *rows: Block,
) -> Message | None:
    if brief.money is None:
        return None
    step = overtaken(brief, text_of(data, "word")) or brief.money.word
    who = speaker(brief, name_person(brief, step.person), step.seat, words)
    claim = words.say(money_told(brief, step), who=who, decision=words.say("money-this"))
    lead = words.say("full-stop", sentence=claim.rstrip(":"))
    if step is not brief.money.word:
        return compose_about(brief, words, lead, Quote(step.words), words.say("money-told-over"))
    parts: list[Part] = [Quote(step.words), *_describe_rule_change(brief, data, words)]
    public = compose_about(brief, words, lead, *parts, words.say("mandate-votes-count"), *rows)
    # The reader's own vote stays out of the notification.
    return Message(public.text, compose_about(brief, words, lead, *parts, *mine, *rows).blocks) if mine else public


def _describe_rule_change(brief: DecisionBrief, data: Data, words: Words) -> list[str]:
    """Describe the rule that now applies and what it requires, and give the deadline if it moved."""
    step = said_by(brief)
    lines = [how_much(brief, words)] if step is not None and step.amount_pence is not None else []
    lines.append(words.say("money-back-rule" if step is None else "money-told-rule", **classes(brief, words)))
    if not running(brief):
        return lines
    lines.append(f"{words.say('card-carries-label')} {carries(brief, words)}")
    if data.get("moved"):
        lines.append(words.say("money-told-moved", moment=until(brief, words)))
    return [*lines, *passed(brief, data, words)]


@renders("statement-receipt")
def statement_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Confirm a member's views, position or lack of authority, and say what it counts for."""
    statement = _find_statement(brief, data)
    if statement is None:
        return _render_ended(brief, data, words)
    kind, facts = _get_kind(statement, brief), _get_facts(statement, brief)
    effect = (
        "statement-effect-view-recused" if kind == "view" and recused(statement, brief) else f"statement-effect-{kind}"
    )
    row = [authority_given(brief, words)] if kind == "lacks-authority" and running(brief) else []
    lead = words.say(f"statement-receipt-{kind}", **facts)
    return compose_about(
        brief, words, lead, Quote(statement.words), _describe_position(statement, words), words.say(effect), *row
    )


@renders("statement-shared")
def statement_shared(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Pass a member's views, position or lack of authority to the Chair."""
    statement = _find_statement(brief, data)
    if statement is None:
        return _render_ended(brief, data, words)
    kind, who = _get_kind(statement, brief), speaker(brief, by_name(brief, statement.person), statement.seat, words)
    if recused(statement, brief):
        who = words.say("seat-recused", seat=by_name(brief, statement.person))
    lead = words.say(f"statement-shared-{kind}", who=who, **_get_facts(statement, brief))
    effect = words.say(f"statement-effect-{kind}")
    return compose_about(brief, words, lead, Quote(statement.words), _describe_position(statement, words), effect)


def _render_ended(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Leave earlier views as they were sent, because later ones usually add to them. Old messages have no kind."""
    return None if data.get("kind", "view") == "view" else compose_about(brief, words, words.say("statement-over"))


def _describe_position(statement: Statement, words: Words) -> str:
    return words.say("statement-position", choice=words.say(f"choice-{statement.choice}")) if statement.choice else ""


def _get_kind(statement: Statement, brief: DecisionBrief) -> str:
    """Return a statement's kind. Lack of authority is "approval" if the terms do not defer the decision for it."""
    return "approval" if statement.kind == "lacks-authority" and brief.terms.deferral is None else statement.kind.value


def _get_facts(statement: Statement, brief: DecisionBrief) -> dict[str, str]:
    return {"organisation": title_of(brief.terms, statement.organisation) if statement.organisation else ""}


def authority_given(brief: DecisionBrief, words: Words) -> Block:
    """Render the button with which a member reports that they now have authority to vote."""
    return actions("authority", buttons.about(brief, "authority.given", words.say("button-authority-given"), words))


@renders("casting-request")
def casting_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Ask for the casting vote. Once the reader can no longer give it, say what became of the tie instead."""
    outcome = brief.outcome
    if outcome is None:
        return None
    facts = [get_cost(brief, words), describe_figures(brief, outcome, words)]
    reader = brief.reader.person.id if brief.reader else None
    casting_step = next((step for step in brief.steps if step.kind == "casting"), None)
    if casting_step is not None and reader in (None, casting_step.person) and not is_casting_not_given(outcome):
        lead = words.say("casting-settled", choice=words.say(f"choice-{casting_step.choice}"))
        shown = compose_about(brief, words, lead, facts=facts)
        return Message(compose_about(brief, words, words.say("casting-recorded")).text, shown.blocks)
    is_tied = Waiting.CASTING_VOTE in outcome.waiting_for or bool(brief.casting.by)
    is_open = is_tied and brief.casting.by != "" and not in_dispute(brief)
    if not is_open or reader not in (None, brief.casting_voter):
        return result(brief, words)
    if brief.casting.is_on_hold:
        deadline = describe_casting_deadline(brief, words)
        return compose_about(brief, words, words.say("casting-on-hold"), deadline, facts=facts)
    return compose_about(
        brief,
        words,
        Heading(words.say("casting-asked")),
        kept(brief, words),
        Quote(own_lines(brief.decision.text, MAX_TEXT_LENGTH, words.say("cut-here-closed"))),
        words.say("casting-asked-how"),
        words.say("casting-unconfirmed") if Waiting.MEMBER in outcome.waiting_for else "",
        describe_casting_deadline(brief, words),
        actions(
            "casting",
            *(casting(brief, choice, words) for choice in CASTING_ANSWERS),
            menu(buttons.how_decided(brief, words)),
        ),
        facts=facts,
    )


def casting(brief: DecisionBrief, choice: str, words: Words) -> Block:
    """Return the button for one of `CASTING_ANSWERS`. It asks for confirmation, because the answer is final."""
    label = words.say(f"button-casting-{choice}")
    title, question = confirm_casting(choice, named(brief, words), words)
    control = buttons.about(brief, f"casting.{choice}", label, words)
    return asking_first(control, title, question, label, words.say("close-form"))


@renders("casting-given")
def casting_given(brief: DecisionBrief, data: Data, words: Words) -> Message | None:  # noqa: ARG001 - every renderer takes these
    """Render a casting vote announcement queued by an earlier release. It now shows the decision's result."""
    return None if brief.outcome is None else result(brief, words)


@renders("confirmation-request")
def confirmation_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Ask a second person to confirm what was recorded, or the Chair to confirm that a vote was in order."""
    if brief.outcome is None:
        return None
    if brief.unchecked.to_confirm:
        return render_rule_request(brief, words)
    if brief.confirming.to_confirm:
        return render_entry_request(brief, words)
    is_chairs_step = awaits_confirmation(brief) and (brief.reader is None or brief.reader.person.id == brief.presiding)
    if not is_chairs_step and (brief.terms.unchecked or any(step.kind in ENTRY_STEPS for step in brief.steps)):
        return result(brief, words)
    facts = [get_headline(brief, brief.outcome, words).text, describe_figures(brief, brief.outcome, words)]
    if any(step.kind == "confirmed" for step in brief.steps):
        return compose_about(brief, words, words.say("confirmation-settled"), facts=facts)
    confirm = primary(buttons.about(brief, "result.confirm", words.say("title-confirm-result"), words))
    parts: tuple[Part, ...] = (
        disputed(brief, words),
        render_interest_notes(brief.interest_notes, brief.decision.id, words),
        words.say("confirmation-how"),
        actions("confirmation", confirm, buttons.how_decided(brief, words)),
    )
    return compose_about(brief, words, Heading(words.say("confirmation-asked")), *parts, facts=facts)
