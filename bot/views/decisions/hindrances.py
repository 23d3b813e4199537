"""Describe obstacles to a closed decision: disputed votes, a superseding decision or a missing signatory."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, TypeGuard

from bot.text import Words, holder_of, own
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.decision_status import DecisionStatus
    from bot.services.record.disputes import Dispute

_DENIALS = {"absent": "counts-absent", "count": "counts-wrong", "corrected": "counts-corrected"}


def in_dispute(brief: DecisionBrief) -> bool:
    """Return whether the result would differ without the votes that members have objected to."""
    return _is_open(brief.dispute)


def is_stopped(brief: DecisionBrief) -> bool:
    """Return whether no one may act on a decision, because its result or its ratification is in doubt."""
    return (brief.dispute is not None and brief.dispute.stops_action) or has_waiting_refusal(brief)


def has_waiting_refusal(brief: DecisionBrief) -> bool:
    """Return whether a meeting's refusal to ratify is recorded, and is still to be confirmed."""
    return brief.conditions.has_waiting_refusal


def _is_open(dispute: Dispute | None) -> TypeGuard[Dispute]:
    return dispute is not None and not dispute.stands


def way_out(dispute: Dispute | None, words: Words) -> str:
    """Explain how an open dispute can be settled. Return "" if there is none."""
    if not _is_open(dispute) or dispute.rescinded:
        return ""
    if dispute.again:
        return describe_successor(dispute, words)
    if dispute.meeting:
        return words.say("dispute-ends-correction")
    return words.say(
        "dispute-ends-meeting" if dispute.ratifiable else "dispute-ends",
        count=len({*dispute.seats, *(denial.seat for denial in dispute.denials)}),
    )


def describe_successor(dispute: Dispute, words: Words) -> str:
    """Say which later decision replaced or rescinded this one."""
    return words.say("rescinded-by" if dispute.rescinded else "overtaken-by", ref=dispute.again)


def objections(brief: DecisionBrief, words: Words, *, but: str = "") -> str:
    """Say who objects to a vote or attendance recorded for them, and the effect. Return "" if no one does.

    `but` is a seat whose objection the caller has already described.
    """
    dispute = brief.dispute
    if dispute is None:
        return ""
    words = name_objectors(dispute, words)
    absent = {denial.seat for denial in dispute.denials if denial.kind == "absent"}
    seats = tuple(seat for seat in dispute.seats if seat not in absent)
    others = replace(dispute, denials=tuple(denial for denial in dispute.denials if denial.seat != but))
    sentences = [
        _say_with_holders("votes-objected", tuple(seat for seat in seats if seat != but), brief.terms, words),
        denied(others, brief.terms, words).strip(),
    ]
    if dispute.overtaken:
        sentences.append(describe_successor(dispute, words))
    elif dispute.refused and not dispute.stands:
        sentences += [words.say("refusal-disputed"), way_out(dispute, words)]
    elif not dispute.refused and not (dispute.fallen and dispute.stands):
        how = "stands" if dispute.stands else "disputed"
        subject = "claims" if dispute.seats or any(denial.claim for denial in dispute.denials) else "counts"
        sentences.append(words.say(f"votes-objected-{how}" if seats else f"{subject}-denied-{how}", count=len(seats)))
        sentences.append(way_out(dispute, words))
    return " ".join(sentence for sentence in sentences if sentence)


def name_objectors(dispute: Dispute, words: Words) -> Words:
    """Return words that name a deputy who objects, in place of the member whose seat they took."""
    return replace(words, held={**words.held, **dict(dispute.deputies)})


def denied(dispute: Dispute, terms: Terms, words: Words) -> str:
    """Name the members who deny being present as counted, and say if the ratification falls as a result."""
    seats: dict[str, tuple[str, ...]] = dict.fromkeys(("counts-denied", *_DENIALS.values()), ())
    for denial in dispute.denials:
        key = _DENIALS.get(denial.kind, "counts-denied")
        seats[key] += (denial.seat,)
    sentence = " ".join(_say_with_holders(key, group, terms, words) for key, group in seats.items() if group)
    return f"{sentence} {words.say('ratification-fallen')}" if dispute.fallen else sentence


def _say_with_holders(key: str, seats: tuple[str, ...], terms: Terms, words: Words) -> str:
    if not seats:
        return ""
    return words.say(key, count=len(seats), seats=words.listing(holder_of(terms, seat, words) for seat in seats))


def describe_others(data: Mapping[str, object], words: Words) -> str:
    """Name the other results that an objection or its withdrawal changed, from the data of its notice."""
    refs = data.get("others")
    if not isinstance(refs, list | tuple) or not refs:
        return ""
    return words.say("objection-affects", refs=words.listing(map(str, refs)), count=len(refs))


def disputed(brief: DecisionBrief, words: Words) -> str:
    """Describe the objections to a decision, but only if they put its result in dispute."""
    return objections(brief, words) if in_dispute(brief) else ""


def nobody_signs(brief: DecisionBrief, words: Words) -> str:
    """Say that no eligible signatory is in post and who can appoint one. Return "" if that does not apply."""
    if brief.signing.unsigned is None or in_dispute(brief):
        return ""
    people = brief.signing.unsigned.people
    who = by_names(brief, people, words, of_choices=True)
    return words.say("nobody-signs", body=own(brief.signing.unsigned.body, 100), who=who, count=len(people))


def describe_settling(status: DecisionStatus, dispute: Dispute | None, words: Words) -> list[str]:
    """Say how a dispute can be settled, if it still has to be. This follows `explain_status`."""
    return [way_out(dispute, words)] if status.is_disputed else []
