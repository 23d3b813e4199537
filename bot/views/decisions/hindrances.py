"""Describe obstacles to a closed decision: disputed votes, a superseding decision or a missing signatory."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeGuard

from bot.rules.facts.findings import Result, Waiting
from bot.text import Words, holder_of, own
from bot.text.words import is_signature_declined
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.disputes import Dispute


def in_dispute(brief: DecisionBrief) -> bool:
    """Return whether the result would differ without the votes that members have objected to."""
    return _is_open(brief.dispute)


def is_stopped(brief: DecisionBrief) -> bool:
    """Return whether no one may act on a decision, because its result or its ratification is in doubt."""
    return (brief.dispute is not None and brief.dispute.stops_action) or has_waiting_refusal(brief)


def has_waiting_refusal(brief: DecisionBrief) -> bool:
    """Return whether a meeting's refusal to ratify is recorded, and is still to be confirmed."""
    return brief.waiting_answer is not None and brief.waiting_answer.kind == "not-ratified"


def _is_open(dispute: Dispute | None) -> TypeGuard[Dispute]:
    return dispute is not None and not dispute.stands


def ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Describe a decision's result and what it still awaits, or say that the result is disputed."""
    return ended_as(outcome, brief.dispute, words)


def ended_as(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Describe an outcome and what it still awaits, or say that it is disputed if `dispute` is open."""
    return _describe_disputed(outcome, dispute, words) if _is_open(dispute) else words.result(outcome)


def way_out(dispute: Dispute | None, words: Words) -> str:
    """Explain how an open dispute can be settled. Return "" if there is none."""
    if not _is_open(dispute) or dispute.rescinded:
        return ""
    if dispute.again:
        return words.say("dispute-again", ref=dispute.again)
    return words.say(
        "dispute-ends-meeting" if dispute.ratifiable else "dispute-ends",
        count=len({*dispute.seats, *(denial.seat for denial in dispute.denials)}),
    )


def short_ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Return a decision's result as a short heading, or say that it is disputed."""
    return (ended_as if is_signature_declined(outcome) else in_few_words)(outcome, brief.dispute, words)


def in_few_words(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Return an outcome in a few words for a table cell, or say that it is disputed."""
    if dispute is not None and dispute.rescinded:
        return words.say("result-rescinded")
    return _describe_disputed(outcome, dispute, words) if _is_open(dispute) else words.heading(outcome)


def _describe_disputed(outcome: Outcome, dispute: Dispute, words: Words) -> str:
    if dispute.rescinded:
        return words.say("result-rescinded-by", ref=dispute.again)
    if Waiting.CONFIRMATION in outcome.waiting_for and not dispute.overtaken:
        return words.say("result-in-dispute-unconfirmed")
    how = "result-overtaken" if dispute.overtaken else "result-in-dispute"
    return words.say(how, result=_name_announced(outcome, words))


def _name_announced(outcome: Outcome, words: Words) -> str:
    return words.heading(outcome) if outcome.result is Result.UNDETERMINED else words.say(f"result-{outcome.result}")


def describe_in_log(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Describe an outcome for a row of the decision log, with what settles any dispute."""
    if _is_open(dispute) and dispute.overtaken and dispute.again and not dispute.rescinded:
        return words.say("result-overtaken-by", ref=dispute.again, result=_name_announced(outcome, words))
    return f"{ended_as(outcome, dispute, words)}. {way_out(dispute, words)}".strip()


def describe_successor(dispute: Dispute, words: Words) -> str:
    """Say which later decision replaced or rescinded this one."""
    return words.say("rescinded-by" if dispute.rescinded else "overtaken-by", ref=dispute.again)


def objections(brief: DecisionBrief, words: Words) -> str:
    """Say who objects to a vote or attendance recorded for them, and the effect. Return "" if no one does."""
    dispute = brief.dispute
    if dispute is None:
        return ""
    seats = dispute.seats
    sentences = [_say_with_holders("votes-objected", seats, brief.terms, words), denied(dispute, brief.terms, words)]
    if dispute.overtaken:
        sentences.append(describe_successor(dispute, words))
    elif dispute.refused and not dispute.stands:
        sentences += [words.say("refusal-disputed"), way_out(dispute, words)]
    elif not dispute.refused and not (dispute.fallen and dispute.stands):
        how = "stands" if dispute.stands else "disputed"
        sentences.append(words.say(f"votes-objected-{how}" if seats else f"counts-denied-{how}", count=len(seats)))
        sentences.append(way_out(dispute, words))
    return " ".join(sentence for sentence in sentences if sentence)


def denied(dispute: Dispute, terms: Terms, words: Words) -> str:
    """Name the members who deny being present as counted, and say if the ratification falls as a result."""
    own_seats = tuple(denial.seat for denial in dispute.denials if not denial.recorded_by)
    corrected = tuple(denial.seat for denial in dispute.denials if denial.recorded_by)
    said = _say_with_holders("counts-denied", own_seats, terms, words)
    sentence = f"{said} {_say_with_holders('counts-corrected', corrected, terms, words)}".strip()
    return f"{sentence} {words.say('ratification-fallen')}" if dispute.fallen else sentence


def _say_with_holders(key: str, seats: tuple[str, ...], terms: Terms, words: Words) -> str:
    if not seats:
        return ""
    return words.say(key, count=len(seats), seats=words.listing(holder_of(terms, seat, words) for seat in seats))


def disputed(brief: DecisionBrief, words: Words) -> str:
    """Describe the objections to a decision, but only if they put its result in dispute."""
    return objections(brief, words) if in_dispute(brief) else ""


def nobody_signs(brief: DecisionBrief, words: Words) -> str:
    """Say that no eligible signatory is in post and who can appoint one. Return "" if that does not apply."""
    if brief.unsigned is None or in_dispute(brief):
        return ""
    people = brief.unsigned.people
    who = by_names(brief, people, words, of_choices=True)
    return words.say("nobody-signs", body=own(brief.unsigned.body, 100), who=who, count=len(people))
