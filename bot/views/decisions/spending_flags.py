"""Ask whether a decision involves spending, and describe members' claims that it does.

Such a claim moves the decision to a financial class, so that class's rules apply.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from bot.rules.decision.money import reclassify_as_money
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import DecisionClass, Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.readers import ReaderBrief
from bot.text import Words, own, person, title_of
from bot.views.components import form
from bot.views.components.blocks import Block
from bot.views.components.form import Field
from bot.views.decisions.wording import clause_of, who_with_seat
from storage.facts import MoneyWord

MAX_REASON_LENGTH = 500
MONEY = "money"
"""The name of the field that asks whether there is spending. Its value is `none` or `some`."""


def said_by(brief: DecisionBrief) -> MoneyWord | None:
    """Return the current claim by a member that the decision involves spending, or None."""
    return brief.money.word if brief.money is not None and brief.money.word.commits else None


def money_said(brief: DecisionBrief, words: Words) -> str:
    """Describe the current spending claim: who made it, why, the amount and the class that now applies.

    If the claim was withdrawn, list every statement in order, so that readers notice that the spending rule no longer
    applies. Return "" if there was never a claim.
    """
    step = said_by(brief)
    if step is None:
        return all_said(_list_claims(brief), brief.terms, brief.decision.decision_class, words)
    who = who_with_seat(brief, person(step.person), step.seat, words)
    claim = words.say("money-said", who=who, reason=own(step.words, MAX_REASON_LENGTH), **classes(brief, words))
    fault = [words.say("money-out-of-order")] if brief.decision.is_out_of_order else []
    return " ".join([claim, how_much(brief, words), *fault])


def all_said(said: Sequence[MoneyWord], terms: Terms, opened_as: str, words: Words) -> str:
    """Describe each spending claim, withdrawal and ruling in order. `opened_as` is the original class."""
    sentences = []
    for step in said:
        who = words.say("seat-of", person=person(step.person), seat=title_of(terms, step.seat))
        key = _add_claim_suffix(_get_claim_key(said, step), terms, opened_as)
        sentence = words.say(key, who=who, decision=words.say("money-this"))
        if step.words:
            sentences.append(words.say("money-quoted", said=sentence, reason=own(step.words, MAX_REASON_LENGTH)))
        else:
            sentences.append(words.say("full-stop", sentence=sentence.rstrip(":")))
    return " ".join(sentences)


def _list_claims(brief: DecisionBrief) -> tuple[MoneyWord, ...]:
    return (*brief.money.earlier, brief.money.word) if brief.money is not None else ()


def overtaken(brief: DecisionBrief, ident: str) -> MoneyWord | None:
    """Return the spending statement with this ID if a later one has superseded it, or else None."""
    earlier = brief.money.earlier if brief.money is not None else ()
    return next((step for step in earlier if step.id == ident), None)


def money_told(brief: DecisionBrief, step: MoneyWord) -> str:
    """Return the message key for a spending statement: a claim, a withdrawal or the chair's ruling."""
    return keyed(brief, _get_claim_key(_list_claims(brief), step))


def _get_claim_key(steps: Sequence[MoneyWord], step: MoneyWord) -> str:
    if step.commits:
        return "money-told"
    before = [earlier for earlier in steps if earlier.commits and earlier.at <= step.at]
    return "money-ruled" if before and before[-1].person != step.person else "money-back"


def how_much(brief: DecisionBrief, words: Words) -> str:
    """Give the maximum cost in the current spending claim, or say it is unknown. Empty if there is no claim."""
    step = said_by(brief)
    if step is None:
        return ""
    pence = step.amount_pence
    return words.say("money-unknown") if pence is None else words.say("money-at-most", amount=words.money(pence))


def money_label(brief: DecisionBrief, words: Words) -> str:
    """Return the label for the text of `money_said`, which differs once the claim has been withdrawn."""
    return words.say("money-back-label" if said_by(brief) is None else keyed(brief, "commits-money-label"))


def money_line(brief: DecisionBrief, words: Words) -> str:
    """Return the labelled description of a decision's spending claims, or "" if there are none."""
    text = money_said(brief, words)
    return f"{money_label(brief, words)} {text}" if text else ""


def passed(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> tuple[str, ...]:
    """Say that the deadline has moved past the meeting due to ratify, and which meeting will do so instead."""
    if not data.get("passed"):
        return ()
    zone, later = str(data["zone"]), str(data["next"])
    cited = words.cited(clause_of(brief, "ratification"))
    notice = words.say(
        "money-told-passed", date=words.due(datetime.fromisoformat(str(data["passed"])), zone), cited=cited
    )
    then = (
        words.say("money-told-next", date=words.due(datetime.fromisoformat(later), zone))
        if later
        else words.say("money-told-no-next")
    )
    return (f"{notice} {then}",)


def classes(brief: DecisionBrief, words: Words) -> dict[str, str]:
    """Return message arguments for the decision's current class, its original class and the clause."""
    clause = brief.terms.classes[brief.decision.judged_as].clause
    before = title_of(brief.terms, brief.decision.decision_class)
    return {"class": own(brief.class_title, 80), "before": own(before, 80), "cited": words.cited(clause)}


def by_money(brief: DecisionBrief) -> DecisionClass | Finding:
    """Return the class that would apply after a spending claim, or a finding for why it cannot change."""
    opened_as = brief.decision.decision_class
    return reclassify_as_money(
        brief.terms, opened_as=opened_as, judged_as=brief.decision.judged_as, channel=brief.decision.channel
    )


def keyed(brief: DecisionBrief, key: str) -> str:
    """Return the message key, or its `-plan` variant if the decision was opened as agreed in the plan.

    For such a decision, the member's claim is that the spending is not in the plan. For other spending, it is that the
    cost is higher, and the variant is `-cost`.
    """
    return _add_claim_suffix(key, brief.terms, brief.decision.decision_class)


def _add_claim_suffix(key: str, terms: Terms, opened_as: str) -> str:
    kind = terms.classes[opened_as]
    return f"{key}-plan" if kind.ratification_only else f"{key}-cost" if kind.financial and terms.bands else key


def may_take_back(brief: DecisionBrief) -> bool:
    """Return whether the reader can withdraw the spending claim, either as its author or as the chair."""
    return brief.money is not None and brief.reader is not None and brief.reader.person.id in brief.money.takes_back


def may_say(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    """Return whether the reader can claim that the decision involves spending.

    They must be able to vote on it, and the terms must have a financial class that does not already apply.
    """
    votes = not brief.terms.voters.isdisjoint({*reader.seats, *reader.acting_for})
    return votes and not (reader.recused or brief.decision.rescinds) and not isinstance(by_money(brief), Finding)


def commits(finding: Finding, words: Words, entered: str = "") -> Block:
    """Render the question of whether a proposal involves spending or, if it has a cost, whether that is right.

    It is asked when the text mentions an amount, or for a chair's action. It is optional because the user can choose a
    financial type instead. With any other type, the form asks again.
    """
    named, ref = str(finding.facts["named"]), str(finding.facts.get("ref", ""))
    label = words.say("open-money-named", named=named) if named else words.say("open-money-alone")
    if finding.facts.get("is_earlier"):
        label = words.say("open-money-earlier", named=named)
    if ref:
        label = words.say("open-money-said", ref=ref)
    key, answers = "open-money", ("none", "some")
    if finding.code == "cost-unconfirmed":
        key, answers, label = "open-cost", ("some", "none"), words.say("open-cost-named", named=named)
    choices = [(answer, words.say(f"{key}-{answer}"), words.say(f"{key}-{answer}.gloss")) for answer in answers]
    return form.picked(Field(name=MONEY, label=label, optional=True), choices, entered=entered)


def asking(view: Mapping[str, Any], finding: Finding, words: Words) -> Block:
    """Return a submitted form with its values kept and the spending question added below the amount."""
    blocks: list[Block] = []
    for block in form.list_filled_blocks(view):
        blocks.append(block)
        if block.get("block_id") == "amount":
            blocks.append(commits(finding, words))
    return form.replace_blocks(view, blocks)
