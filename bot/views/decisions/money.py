"""That a decision commits money: the question in its form, who said so since and why, and by what it is judged now."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.rules.decision.money import reclassify_as_money
from bot.rules.facts.findings import Finding
from bot.text import own, person, title_of
from bot.views.components import form
from bot.views.components.form import Field
from bot.views.decisions.wording import clause_of, who_with_seat

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.terms.parts import DecisionClass, Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.readers import ReaderBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import MoneyWord

MAX_REASON_LENGTH = 500
MONEY = "money"
"""The field's name; what is chosen there is `none` or `some`."""


def said_by(brief: DecisionBrief) -> MoneyWord | None:
    """The word of a member that it commits money; None while nobody says so."""
    return brief.money.word if brief.money is not None and brief.money.word.commits else None


def money_said(brief: DecisionBrief, words: Words) -> str:
    """Who said so for which seat, by which class it is judged since, and the reason; empty while nobody has.

    Once it was taken back, each word in its order, so that nobody overlooks that the rule for money was dropped.
    """
    step = said_by(brief)
    if step is None:
        return all_said(_said(brief), brief.terms, brief.opened_as or brief.decision_class, words)
    who = who_with_seat(brief, person(step.person), step.seat, words)
    said = words.say("money-said", who=who, reason=own(step.words, MAX_REASON_LENGTH), **classes(brief, words))
    return f"{said} {how_much(brief, words)}"


def all_said(said: Sequence[MoneyWord], terms: Terms, opened_as: str, words: Words) -> str:
    """Every word on the money of a decision that was opened as this class, in its order; empty without any."""
    found = []
    for step in said:
        who = words.say("seat-of", person=person(step.person), seat=title_of(terms, step.seat))
        key = _as_planned(_telling(said, step), terms, opened_as)
        told = words.say(key, who=who, decision=words.say("money-this"))
        if step.words:
            found.append(words.say("money-quoted", said=told, reason=own(step.words, MAX_REASON_LENGTH)))
        else:
            found.append(words.say("full-stop", sentence=told.rstrip(":")))
    return " ".join(found)


def _said(brief: DecisionBrief) -> tuple[MoneyWord, ...]:
    return (*brief.money.earlier, brief.money.word) if brief.money is not None else ()


def overtaken(brief: DecisionBrief, ident: str) -> MoneyWord | None:
    """What a message was about, where something else has been said since; None where it still holds."""
    earlier = brief.money.earlier if brief.money is not None else ()
    return next((one for one in earlier if one.id == ident), None)


def money_told(brief: DecisionBrief, step: MoneyWord) -> str:
    """The sentence that tells of it: a member says so or takes it back, or whoever presides rules on another's word."""
    return keyed(brief, _telling(_said(brief), step))


def _telling(said: Sequence[MoneyWord], step: MoneyWord) -> str:
    if step.commits:
        return "money-told"
    before = [one for one in said if one.commits and one.at <= step.at]
    return "money-ruled" if before and before[-1].person != step.person else "money-back"


def how_much(brief: DecisionBrief, words: Words) -> str:
    """How much at the most, in the member's own reckoning; or that nobody has named a sum."""
    step = said_by(brief)
    if step is None:
        return ""
    pence = step.amount_pence
    return words.say("money-unknown") if pence is None else words.say("money-at-most", amount=words.money(pence))


def money_label(brief: DecisionBrief, words: Words) -> str:
    """What stands before it; once it was taken back, not that it commits money."""
    return words.say("money-back-label" if said_by(brief) is None else keyed(brief, "commits-money-label"))


def money_line(brief: DecisionBrief, words: Words) -> str:
    """How much money it commits, with the label before it."""
    said = money_said(brief, words)
    return f"{money_label(brief, words)} {said}" if said else ""


def passed(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> tuple[str, ...]:
    """That the deadline moved past the meeting that was to ratify, and which one is asked instead."""
    if not data.get("passed"):
        return ()
    zone, later = str(data["zone"]), str(data["next"])
    cited = words.cited(clause_of(brief, "ratification"))
    said = words.say(
        "money-told-passed", date=words.due(datetime.fromisoformat(str(data["passed"])), zone), cited=cited
    )
    then = (
        words.say("money-told-next", date=words.due(datetime.fromisoformat(later), zone))
        if later
        else words.say("money-told-no-next")
    )
    return (f"{said} {then}",)


def classes(brief: DecisionBrief, words: Words) -> dict[str, str]:
    """The class that judges it, the one under which it was opened, and the clause."""
    clause = brief.terms.classes[brief.decision_class].clause
    before = title_of(brief.terms, brief.opened_as)
    return {"class": own(brief.class_title, 80), "before": own(before, 80), "cited": words.cited(clause)}


def by_money(brief: DecisionBrief) -> DecisionClass | Finding:
    """The class that would judge it if a member said so now, or why none but that now does."""
    opened_as = brief.opened_as or brief.decision_class
    return reclassify_as_money(brief.terms, opened_as=opened_as, judged_as=brief.decision_class, channel=brief.channel)


def keyed(brief: DecisionBrief, key: str) -> str:
    """The sentence to say: of what was opened as agreed in the plan, a member says that it is not in it."""
    return _as_planned(key, brief.terms, brief.opened_as or brief.decision_class)


def _as_planned(key: str, terms: Terms, opened_as: str) -> str:
    return f"{key}-plan" if terms.classes[opened_as].ratification_only else key


def may_take_back(brief: DecisionBrief) -> bool:
    """Whether the reader said that it commits money, or presides and may rule that it does not."""
    return brief.money is not None and brief.reader is not None and brief.reader.person.id in brief.money.takes_back


def may_say(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    """Whether the reader has a vote on it, and the terms know a class for money that does not judge it yet."""
    votes = not brief.terms.voters.isdisjoint({*reader.seats, *reader.acting_for})
    return votes and not reader.recused and not isinstance(by_money(brief), Finding)


def commits(finding: Finding, words: Words, entered: str = "") -> Block:
    """Whether it commits money: asked of the sum that is named, or of whoever decides alone.

    Nobody need answer who chooses a financial kind instead; of another kind the answer is asked for again.
    """
    named, ref = str(finding.facts["named"]), str(finding.facts.get("ref", ""))
    label = words.say("open-money-named", named=named) if named else words.say("open-money-alone")
    if ref:
        label = words.say("open-money-said", ref=ref)
    choices = [(one, words.say(f"open-money-{one}"), words.say(f"open-money-{one}.gloss")) for one in ("none", "some")]
    return form.picked(Field(name=MONEY, label=label, optional=True), choices, entered=entered)


def asking(view: Mapping[str, Any], finding: Finding, words: Words) -> Block:
    """A form as somebody has filled it in, with this question under the amount."""
    blocks: list[Block] = []
    for block in form.list_filled_blocks(view):
        blocks.append(block)
        if block.get("block_id") == "amount":
            blocks.append(commits(finding, words))
    return form.replace_blocks(view, blocks)
