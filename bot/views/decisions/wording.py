"""Says of a decision what every message about it says: its name, its rule, its deadline, how it stands."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Outcome, Waiting
from bot.text import Words, body_words, holder_of, own, stress, title_of
from bot.views.decisions.hindrances import in_dispute, nobody_signs, objections
from bot.views.decisions.periods import left_to_above, veto_open
from bot.views.decisions.titles import by_names, presiding

if TYPE_CHECKING:
    from bot.rules.facts.record import Choice
    from bot.services.read_models.decision import DecisionBrief, SeatBrief
    from bot.services.record.awaited_rulings import Answered

TITLE = 150
FIRST_WORDS = 280
REASON = 500


def named(brief: DecisionBrief, words: Words) -> str:
    """Its reference and title: cluster-2026-3, “Wound clinic”."""
    return words.say("named", ref=brief.ref, title=own(brief.title, TITLE))


def kind(brief: DecisionBrief, words: Words) -> str:
    """What sort: Financial decision, taken remotely: £12,500.

    0 in a class for matters without money: whoever opened it was asked, and said that it commits none.
    """
    channel = words.say(f"channel-{brief.channel}", **body_words(brief.terms))
    facts = {"class": own(brief.class_title, 80), "channel": channel}
    if brief.amount_pence == 0 and not brief.terms.classes[brief.decision_class].financial:
        return words.say("card-kind-none", who=by_names(brief, [brief.opened_by], words), **facts)
    if not brief.amount_pence:
        return words.say("card-kind", **facts)
    return words.say("card-kind-money", amount=words.money(brief.amount_pence), **facts)


def reason_kept(reason: str) -> str:
    """Why something is confidential, to stand in a sentence."""
    return own(reason.rstrip(". "), REASON)


def until(brief: DecisionBrief, words: Words) -> str:
    """Its deadline: Tuesday 1 December 2026 at 17:00 GMT."""
    if brief.closes_at is None:
        return words.say("meeting-deadline" if brief.channel == "meeting" else "no-deadline")
    return words.moment(brief.closes_at, brief.zone)


def when_closed(brief: DecisionBrief, words: Words) -> str:
    """When it closed; where that was before its deadline, why the terms let it."""
    if brief.closed_at is None:
        return ""
    moment = words.moment(brief.closed_at, brief.zone)
    rule = brief.terms.channels[brief.channel].early_close
    if rule is None or brief.closes_at is None or brief.closed_at >= brief.closes_at:
        return words.say("card-closed", moment=moment)
    return words.say("card-closed-early", moment=moment, why=rule.when, cited=words.cited(rule.clause))


def may_change(brief: DecisionBrief) -> str:
    """The key of the words for whether a vote can be changed."""
    return "vote-may-change" if brief.terms.ballots.may_change else "vote-stands"


def secrecy(brief: DecisionBrief) -> str:
    """The key of the words for when choices are shown."""
    return f"shown-{brief.terms.ballots.shown}"


def seat_title(brief: DecisionBrief, seat: str) -> str:
    """The title of a seat, from the terms that were frozen at opening."""
    return title_of(brief.terms, seat)


def who_with_seat(brief: DecisionBrief, who: str, seat: str, words: Words) -> str:
    """@Huw (Dental Collaborative Lead); `who` is a mark."""
    return words.say("seat-of", person=who, seat=seat_title(brief, seat))


def voters(brief: DecisionBrief) -> tuple[SeatBrief, ...]:
    """Seats in post that have a vote and are not recused: those that are asked to answer."""
    return tuple(
        seat for seat in brief.seats if seat.person is not None and not seat.recused and seat.seat in brief.terms.voters
    )


def quorum_so_far(brief: DecisionBrief, words: Words) -> str:
    """Whether those who have answered are a quorum, and what is missing; first what no further answer can mend.

    Nothing where the terms ask for none.
    """
    outlook = brief.outlook
    if brief.needs_no_vote or outlook is None or (outlook.quorum is None and not outlook.findings):
        return ""
    if outlook.quorate:
        return words.say("quorum-reached")
    by, own_words = _short_of(brief, outlook.missing_offices, words), body_words(brief.terms)
    barred = by.pop("-out", [])
    missing = words.listing(
        words.say(f"quorum-short-office{how}", offices=words.listing(who), **own_words) for how, who in by.items()
    )
    said = [words.say("quorum-short-office-out", offices=words.listing(barred), **own_words)] if barred else []
    if outlook.missing_heads > sum(map(len, by.values())):
        heads = words.say(f"quorum-short-heads{'' if brief.room is None else '-there'}", heads=outlook.missing_heads)
        missing = words.say("quorum-short-among", heads=heads, offices=missing) if by else heads
    if by or outlook.missing_heads > len(barred):
        said.append(words.say("quorum-short", missing=missing))
    return " ".join(said) or words.say("quorum-not-yet")


def _short_of(brief: DecisionBrief, offices: tuple[str, ...], words: Words) -> dict[str, list[str]]:
    """Who must answer for the quorum, an entry for each office; of one who may not, whether somebody else may."""
    out = {seat.seat: "-out" for seat in brief.seats if seat.recused}
    out |= {seat.seat: "-sent" for seat in brief.seats if seat.awaits_alternate}
    by: dict[str, list[str]] = {}
    for office in offices:
        seats = _seats_of(brief, office)
        how = {out.get(seat, "") for seat in seats}
        said = words.listing((holder_of(brief.terms, seat, words) for seat in seats), of_choices=True)
        by.setdefault(how.pop() if len(how) == 1 else "", []).append(said)
    return by


def _seats_of(brief: DecisionBrief, office: str) -> tuple[str, ...]:
    """The seats that hold an office; the office's own name where its blank is still open."""
    return next((seats for name, seats in brief.terms.offices.items() if name == office), ()) or (office,)


def following(brief: DecisionBrief, outcome: Outcome, words: Words) -> tuple[str, ...]:
    """What happens next, in the order in which it does."""
    objected = objections(brief, words)
    if in_dispute(brief):
        return (objected,)
    said = [objected] if objected else []
    said += [words.finding(finding, brief.terms) for finding in outcome.findings if finding.code == "casting-not-given"]
    if not outcome.waiting_for:
        key = f"next-{outcome.result}" if words.has(f"next-{outcome.result}") else "next-nothing-carried"
        earlier = brief.in_place_of
        kept = [words.say("next-earlier-stands", ref=earlier.ref)] if earlier is not None and earlier.in_force else []
        return (*said, to_agree(brief, words) or left_to_above(brief, outcome, words) or words.say(key), *kept)
    if Waiting.MEMBER in outcome.waiting_for:
        codes = {one.code for one in outcome.findings}
        if "presence-needed" in codes:
            said.append(words.say("next-presence"))
        if "presence-needed" not in codes or "confirmation-needed" in codes:
            said.append(words.say("next-member"))
    if Waiting.RULING in outcome.waiting_for:
        rule = [one.asked for one in brief.conflicts if one.asked]
        who = by_names(brief, rule, words)
        said.append(words.say("next-ruling", who=who) if rule else words.say("next-ruling-nobody"))
    if Waiting.CASTING_VOTE in outcome.waiting_for:
        said.append(_await_casting_vote(brief, words))
    if Waiting.SIGNATURE in outcome.waiting_for:
        said.append(nobody_signs(brief, words) or veto_open(brief, words) or _signature(brief, words))
    if Waiting.RATIFICATION in outcome.waiting_for:
        alone = len(outcome.waiting_for) == 1
        said.append(_ratification(brief, words) + (f" {words.say('next-provisional')}" if alone else ""))
    return tuple(said)


def _await_casting_vote(brief: DecisionBrief, words: Words) -> str:
    if brief.casting_by == "":
        return words.say("next-casting-vote-over")
    who = by_names(brief, [brief.casting_by], words) if brief.casting_by else presiding(brief, words)
    asked = words.say("next-casting-vote", who=who)
    return f"{asked} {casting_deadline(brief, words)}".strip()


def casting_deadline(brief: DecisionBrief, words: Words) -> str:
    """Say when the casting vote lapses. A tie from before casting votes lapsed has no deadline."""
    if brief.casting_until is None:
        return ""
    if brief.room is not None:
        return words.say("casting-lapses-meeting")
    return words.say("casting-lapses-on", date=words.date(brief.casting_until - timedelta.resolution, brief.zone))


def _signature(brief: DecisionBrief, words: Words) -> str:
    """Whose signature it needs; of one that was declined, by whom."""
    if brief.signature is not None and not brief.signature.signed:
        return words.say("next-signature-declined", who=by_names(brief, [brief.signature.person], words))
    if not brief.signatories:
        return words.say("next-signature")
    return words.say("next-signature-of", who=by_names(brief, brief.signatories, words, of_choices=True))


def to_agree(brief: DecisionBrief, words: Words) -> str:
    """Which organisations must still agree before anything of it is carried out, or put again."""
    if not brief.approvals:
        return ""
    seats = words.listing(holder_of(brief.terms, one.seat, words) for one in brief.approvals)
    if brief.terms.deferral is not None:
        return words.say("next-authority", seats=seats, cited=words.cited(clause_of(brief, "deferral")))
    return words.say("next-approval", seats=seats, cited=words.cited(clause_of(brief, "approval")))


def _ratification(brief: DecisionBrief, words: Words) -> str:
    if brief.answered is not None and brief.answered.waits:
        return _hanging(brief, brief.answered, words)
    if (asked := brief.asked_meeting) is not None:
        return words.say("next-ratification-asked", date=words.date(asked.held_at, asked.zone))
    meeting = brief.next_meeting
    if meeting is None:
        return words.say("next-ratification")
    return words.say("next-ratification-when", date=words.date(meeting.held_at, meeting.zone))


def _hanging(brief: DecisionBrief, answered: Answered, words: Words) -> str:
    """That what the meeting answered waits for a ruling, and whose."""
    meeting, who = answered.meeting, [one.asked for one in brief.conflicts if one.asked]
    facts = {"date": words.date(meeting.held_at, meeting.zone), "seats": on_whom(brief, answered, words)}
    if not who:
        return words.say("next-ratification-ruling-nobody", **facts)
    return words.say("next-ratification-ruling", who=by_names(brief, who, words), **facts)


def on_whom(brief: DecisionBrief, answered: Answered, words: Words) -> str:
    """The seats on whose conflict nobody has ruled, and on which a meeting's answer hangs."""
    return words.listing(holder_of(brief.terms, seat, words) for seat in answered.vote.in_doubt)


def headings(brief: DecisionBrief, words: Words) -> str:
    """Its heading: cluster-2026-3: Wound clinic."""
    return words.say("heading", ref=brief.ref, title=own(brief.title, TITLE))


def gist(brief: DecisionBrief, words: Words) -> str:
    """What is to be voted on, for whoever is asked away from the card: the sort, the sum, the first words."""
    return f"{kind(brief, words)}. {words.say('quoted', text=own(brief.text, FIRST_WORDS))}"


def instruction(choice: Choice | None, words: Words) -> str:
    """How a proxy votes, for whoever gave it."""
    return stress(words.say("proxy-instruction-free" if choice is None else f"choice-{choice}"))


def withdrawn(brief: DecisionBrief, words: Words) -> str:
    """That it was withdrawn; for a mistake that was put right, under which reference it stands corrected."""
    if brief.corrected_as:
        return words.say("card-corrected", ref=brief.corrected_as)
    return words.say("card-withdrawn")


def running(brief: DecisionBrief) -> bool:
    """Whether it is still open for votes."""
    return brief.state == "open" and brief.outcome is None


def what_follows(brief: DecisionBrief, words: Words) -> str:
    """What happens next, now that one more step has been taken."""
    if brief.outcome is None:
        return ""
    return " ".join(following(brief, brief.outcome, words))


def clause_of(brief: DecisionBrief, rule: str) -> str:
    """The clause on which a part of the terms stands (`conflicts`, `signature` ...), or nothing."""
    return getattr(getattr(brief.terms, rule, None), "clause", "")
