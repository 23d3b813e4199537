"""Phrases that messages about a decision share: its name, type, deadline, quorum and next steps."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.quorum_of_votes import find_votes_needed
from bot.rules.facts.findings import Outcome, Result
from bot.text import Words, body_words, holder_of, own, stress, title_of
from bot.views.decisions.hindrances import in_dispute
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.prospects import needs_in_person
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.record import Choice
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.withdrawn_actions import Withdrawal

TITLE = 150
REASON = 500


def named(brief: DecisionBrief, words: Words) -> str:
    """Return a decision's reference and quoted title: cluster-2026-3, “Wound clinic”."""
    return words.say("named", ref=brief.decision.ref, title=own(brief.decision.title, TITLE))


def kind(brief: DecisionBrief, words: Words) -> str:
    """Describe a decision's type, channel and cost, such as "Financial decision, taken remotely: £12,500".

    A cost of 0 in a non-financial class means that the proposer was asked and stated that there is no spending.
    """
    words = words.in_currency(brief.terms.currency)
    channel = words.say(f"channel-{brief.decision.channel}", **body_words(brief.terms))
    facts = {"class": own(brief.class_title, 80), "channel": channel}
    if brief.decision.rescinds:
        return words.say("card-kind-rescinds", channel=channel)
    if brief.amount_pence == 0 and not brief.terms.classes[brief.decision.judged_as].financial:
        return words.say("card-kind-none", who=by_names(brief, [brief.decision.opened_by], words), **facts)
    if not brief.amount_pence:
        return words.say("card-kind", **facts)
    return words.say("card-kind-money", amount=words.money(brief.amount_pence), **facts)


def reason_kept(reason: str) -> str:
    """Prepare the reason for confidentiality for use in a sentence: truncated, with no final full stop."""
    return own(reason.rstrip(". "), REASON)


def until(brief: DecisionBrief, words: Words) -> str:
    """Format a decision's deadline for a screen, such as "Tue 1 Dec, 5pm", or say that it has none."""
    if brief.decision.closes_at is None:
        return words.say("meeting-deadline" if brief.decision.channel == "meeting" else "no-deadline")
    return words.deadline(brief.decision.closes_at, brief.decision.zone)


def when_closed(brief: DecisionBrief, words: Words) -> str:
    """Say when the vote closed and, if it closed early, which rule allowed that. Return "" if it is open."""
    if brief.decision.closed_at is None:
        return ""
    moment = describe_decision_time(brief, brief.decision.closed_at, words)
    rule = brief.terms.channels[brief.decision.channel].early_close
    if rule is None or brief.decision.closes_at is None or brief.decision.closed_at >= brief.decision.closes_at:
        return words.say("card-closed", moment=moment)
    return words.say("card-closed-early", moment=moment, why=rule.when, cited=words.cited(rule.clause))


def describe_decision_time(brief: DecisionBrief, closed_at: datetime, words: Words) -> str:
    """Give the date and time of the close. A motion entered on a later day has only the date of its meeting."""
    if brief.dated_at is None or brief.dated_at == closed_at:
        return words.date_and_clock(closed_at, brief.decision.zone)
    return words.date(brief.dated_at, brief.decision.zone)


def secrecy(brief: DecisionBrief) -> str:
    """Return the message key that says when members' votes become visible."""
    return f"card-shown-{brief.terms.ballots.shown}"


def seat_title(brief: DecisionBrief, seat: str) -> str:
    """Return a seat's title from the terms that applied when the decision was opened."""
    return title_of(brief.terms, seat)


def who_with_seat(brief: DecisionBrief, who: str, seat: str, words: Words) -> str:
    """Follow a person's name or mention with their seat's title: @Huw (Dental Collaborative Lead)."""
    return words.say("seat-of", person=who, seat=seat_title(brief, seat))


def quorum_so_far(brief: DecisionBrief, words: Words) -> str:
    """Say whether the vote is quorate so far and what is missing, starting with any recused officers.

    Return "" if the terms require no quorum.
    """
    outlook = brief.outlook
    if brief.needs_no_vote or outlook is None or (outlook.quorum is None and not outlook.findings):
        return ""
    if outlook.quorate:
        return words.say("quorum-reached")
    if outlook.quorate is None and (votes := find_votes_needed(outlook.findings)) is not None:
        return words.say("full-stop", sentence=words.say("card-quorum-votes", count=votes.facts["needed"]))
    by_state, own_words = _group_missing_offices(brief, outlook.missing_offices, words), body_words(brief.terms)
    barred = by_state.pop("-out", [])
    missing = words.listing(
        words.say(f"quorum-short-office{how}", offices=words.listing(who), **own_words) for how, who in by_state.items()
    )
    can_stand_in = brief.stand_in is not None and outlook.missing_offices == ("chair",)
    key = "quorum-short-stand-in" if can_stand_in else "quorum-short-office-out"
    sentences = [words.say(key, offices=words.listing(barred), **own_words)] if barred else []
    if outlook.missing_heads > sum(map(len, by_state.values())):
        heads = words.say(f"quorum-short-heads{'' if brief.room is None else '-there'}", heads=outlook.missing_heads)
        missing = words.say("quorum-short-among", heads=heads, offices=missing) if by_state else heads
    if by_state or outlook.missing_heads > len(barred):
        sentences.append(words.say("quorum-short", missing=missing))
    return " ".join(sentences) or words.say("quorum-not-yet")


def _group_missing_offices(brief: DecisionBrief, offices: tuple[str, ...], words: Words) -> dict[str, list[str]]:
    """Name the holders of the offices that the quorum lacks, grouped by message key suffix.

    The suffix is "-in-person" if no one can act for them, "-out" if they are recused, "-sent" if an alternate can act
    instead, and otherwise "".
    """
    states = {seat.seat: "-out" for seat in brief.seats if seat.recused}
    states |= {seat.seat: "-sent" for seat in brief.seats if seat.awaits_alternate}
    by_state: dict[str, list[str]] = {}
    for office in offices:
        seats = list_office_seats(brief, office)
        suffixes = {states.get(seat, "") for seat in seats}
        holders = words.listing((holder_of(brief.terms, seat, words) for seat in seats), of_choices=True)
        suffix = "-in-person" if needs_in_person(brief, seats) else suffixes.pop() if len(suffixes) == 1 else ""
        by_state.setdefault(suffix, []).append(holders)
    return by_state


def list_office_seats(brief: DecisionBrief, office: str) -> tuple[str, ...]:
    """Return the seats that hold an office, or the office's own name if no seat has been assigned to it."""
    return next((seats for name, seats in brief.terms.offices.items() if name == office), ()) or (office,)


def following(brief: DecisionBrief, outcome: Outcome, words: Words) -> tuple[str, ...]:
    """List what happens next, for a document or the command line."""
    sentences = NextSteps(brief, outcome, words, in_document=True).list_sentences()
    if brief.status.steps or brief.approvals or in_dispute(brief) or brief.decision.rescinds:
        return tuple(sentences)
    if outcome.result is Result.CARRIED:
        return (*sentences, words.say("next-nothing-carried"))
    is_stopped = outcome.result in (Result.NOT_RATIFIED, Result.VETOED)
    return tuple(sentences) if is_stopped else (words.say("next-nothing-authorised"), *sentences)


def headings(brief: DecisionBrief, words: Words) -> str:
    """Return a decision's reference and title as a heading: "cluster-2026-3: Wound clinic"."""
    return words.say("heading", ref=brief.decision.ref, title=own(brief.decision.title, TITLE))


def instruction(choice: Choice | None, words: Words) -> str:
    """Return the emphasised label for a proxy's instruction. None means that the holder chooses."""
    return stress(words.say("proxy-instruction-free" if choice is None else f"choice-{choice}"))


def withdrawn(brief: DecisionBrief, words: Words) -> str:
    """Say that a decision was withdrawn, or give the reference of the corrected one that replaced it."""
    if brief.withdrawal is not None:
        return describe_withdrawn_action(brief.withdrawal, brief.decision.corrected_as, brief.decision.zone, words)
    if brief.decision.corrected_as:
        return words.say("card-corrected", ref=brief.decision.corrected_as)
    return words.say("card-withdrawn")


def describe_withdrawn_action(withdrawal: Withdrawal, corrected_as: str | None, zone: str, words: Words) -> str:
    key = "action-withdrawn-unsigned" if withdrawal.is_unsigned else "action-withdrawn-on"
    sentence = words.say(key, date=words.past(withdrawal.at, zone))
    return f"{sentence} {words.say('action-replaced-by', ref=corrected_as)}" if corrected_as else sentence


def running(brief: DecisionBrief) -> bool:
    """Return whether a decision is still open for votes."""
    return brief.decision.current_state == "open" and brief.outcome is None


def what_follows(brief: DecisionBrief, words: Words) -> str:
    """Say what happens next, as one paragraph for a screen."""
    return "" if brief.outcome is None else " ".join(NextSteps(brief, brief.outcome, words).list_sentences())


def clause_of(brief: DecisionBrief, rule: str) -> str:
    """Return the clause number of a section of the terms, such as `conflicts` or `signature`, or ""."""
    return getattr(getattr(brief.terms, rule, None), "clause", "")
