"""What stands in the way of a closed decision: disowned votes, a later decision, and that nobody may sign."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeGuard

from bot.text import Words, holder_of, own
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.disputes import Dispute


def in_dispute(brief: DecisionBrief) -> bool:
    """Whether it would have ended differently without the votes to which members object."""
    return _is_open(brief.dispute)


def _is_open(dispute: Dispute | None) -> TypeGuard[Dispute]:
    return dispute is not None and not dispute.stands


def ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """How it ended and what it still waits for; or that this is disputed."""
    return ended_as(outcome, brief.dispute, words)


def ended_as(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """How a decision in a list ended; or that this is disputed."""
    return _disputed(outcome, dispute, words) if _is_open(dispute) else words.result(outcome)


def way_out(dispute: Dispute | None, words: Words) -> str:
    """What settles a dispute; nothing where there is none."""
    if not _is_open(dispute):
        return ""
    if dispute.again:
        return words.say("dispute-again", ref=dispute.again)
    return words.say(
        "dispute-ends-meeting" if dispute.ratifiable else "dispute-ends",
        count=len(dispute.seats) + len(dispute.denials),
    )


def short_ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """How it ended, in the few words of a heading."""
    return in_few_words(outcome, brief.dispute, words)


def in_few_words(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """The same, for a cell of a table."""
    return _disputed(outcome, dispute, words) if _is_open(dispute) else words.heading(outcome)


def _disputed(outcome: Outcome, dispute: Dispute, words: Words) -> str:
    how = "result-overtaken" if dispute.overtaken else "result-in-dispute"
    return words.say(how, result=words.say(f"result-{outcome.result}"))


def objections(brief: DecisionBrief, words: Words) -> str:
    """Who objects to a vote taken down for them, and what that means; nothing where nobody does."""
    dispute = brief.dispute
    if dispute is None:
        return ""
    seats = dispute.seats
    said = [_who("votes-objected", seats, brief.terms, words), denied(dispute, brief.terms, words)]
    if dispute.overtaken:
        said.append(words.say("overtaken-by", ref=dispute.again))
    elif not dispute.refused and not (dispute.fallen and dispute.stands):
        how = "stands" if dispute.stands else "disputed"
        said.append(words.say(f"votes-objected-{how}" if seats else f"counts-denied-{how}", count=len(seats)))
        said.append(way_out(dispute, words))
    return " ".join(one for one in said if one)


def denied(dispute: Dispute, terms: Terms, words: Words) -> str:
    """Who was counted at a meeting and says that it is not so; and that this leaves it without a ratification."""
    said = _who("counts-denied", tuple(one.seat for one in dispute.denials), terms, words)
    return f"{said} {words.say('ratification-fallen')}" if dispute.fallen else said


def _who(key: str, seats: tuple[str, ...], terms: Terms, words: Words) -> str:
    if not seats:
        return ""
    return words.say(key, count=len(seats), seats=words.listing(holder_of(terms, seat, words) for seat in seats))


def disputed(brief: DecisionBrief, words: Words) -> str:
    """Who objects to a vote, only where the decision is disputed because of it."""
    return objections(brief, words) if in_dispute(brief) else ""


def nobody_signs(brief: DecisionBrief, words: Words) -> str:
    """That no signatory is in post who may sign, and who names one; nothing where one can be asked."""
    if brief.unsigned is None or in_dispute(brief):
        return ""
    people = brief.unsigned.people
    who = by_names(brief, people, words, of_choices=True)
    return words.say("nobody-signs", body=own(brief.unsigned.body, 100), who=who, count=len(people))
