"""The words for a decision's status, its dated events and whatever stands in its way.

Every screen, message and paper starts from the same headline.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import TypeGuard

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Outcome, Waiting
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.items import PutBrief
from bot.services.results.disputes import Dispute
from bot.services.results.status import FINAL, NOT_FINAL, SUPERSEDED, DecisionStatus, MayAct, State, derive_status
from bot.text import Words, body_words, holder_of, own
from bot.text.catalogue import choose_variant
from bot.views.decisions.layout import Heading, by_names

_AWAITED = (State.TIED, State.RULING, State.MEMBER, State.SIGNATURE, State.CONFIRMATION)
_ICONS = {
    **dict.fromkeys(FINAL, "✅"),
    **dict.fromkeys((*NOT_FINAL, *_AWAITED), "⏳"),
    **dict.fromkeys((State.NOT_CARRIED, State.REFERRED, State.TIE_FALLS, State.NO_CONSENSUS), "❌"),
    **dict.fromkeys((State.DECLINED, State.VETOED, State.NOT_RATIFIED, State.RESCINDED), "🛑"),
}
"""Any other state has a warning sign."""
_KEYS = {
    State.OPEN: "paper-vote-open",
    State.WITHDRAWN: "result-withdrawn",
    State.REFERRED: "outcome-is-not-carried",
    State.CASTING_VOTE: "outcome-is-casting-vote.other",
}

_DENIALS = {"absent": "counts-absent", "count": "counts-wrong", "corrected": "counts-corrected"}

TITLE = 150
_STOPPED_LATER = SUPERSEDED | {State.VETOED, State.DECLINED, State.WITHDRAWN}
"""These don't say how the meeting decided, because "Vetoed (by a vote)" would say that the meeting did it."""

MAX_NOTE = 1000
_STEP_KEYS = {
    "casting": "event-casting",
    "casting-declined": "event-casting-declined",
    "casting-recorded": "event-casting-recorded",
    "confirmed": "event-confirmed",
    "entry-confirmed": "event-entry-confirmed",
    "entry-refused": "event-entry-refused",
}


def get_headline(brief: DecisionBrief, outcome: Outcome, words: Words) -> Heading:
    """Return the heading of a result. Only here is a casting vote called the Chair's, or a rescission named."""
    status = derive_status(brief.decision.current_state, outcome, brief.dispute, brief.conditions)
    text = _name_state(status, words)
    if status.state is State.CASTING_VOTE:
        text = words.say(choose_casting_key("outcome-is-casting-vote", brief), **body_words(brief.terms))
    if status.state is State.NOT_RATIFIED and status.conditions.is_rescission:
        text = words.say("rescission-not-ratified")
    return Heading(text, _ICONS.get(status.state, "⚠️"))


def name_status(status: DecisionStatus, words: Words) -> str:
    """Name a status in a few words, without a full stop."""
    if status.successor and status.state in SUPERSEDED:
        key = "result-rescinded-by" if status.state is State.RESCINDED else "result-replaced-by"
        return words.say(key, ref=status.successor)
    return _name_state(status, words)


def _name_state(status: DecisionStatus, words: Words) -> str:
    if status.awaits_nomination:
        return words.say("nomination-status")
    if status.state in (State.REFERRED, State.DISPUTE_PROCEDURE) and status.conditions.compromise:
        return words.say("outcome-is-dispute-procedure.replaced", ref=status.conditions.compromise)
    key = _KEYS.get(status.state, f"outcome-is-{status.state}")
    return words.say(choose_variant(key, is_delegated=status.conditions.is_delegated))


def describe_status(status: DecisionStatus, words: Words, *, in_record: bool = False) -> str:
    """Give the headline and `explain_status` as whole sentences."""
    if words.is_for_minutes and _awaits_steps(status) and status.state in NOT_FINAL:
        # Minutes are read long after the steps have been taken.
        decided = status.state is State.NOT_FINAL
        key = choose_variant("outcome-is-chairs-action", is_delegated=status.conditions.is_delegated)
        result = words.say("result-carried" if decided else key)
        headline = words.say("standing-subject-to", result=result, steps=words.listing(_name_bars(status, words)))
        status = replace(status, steps=())
    else:
        headline = words.say("full-stop", sentence=name_status(status, words))
    return " ".join((headline, *explain_status(status, words, in_record=in_record)))


def _awaits_steps(status: DecisionStatus) -> bool:
    return bool(status.steps) and not status.conditions.has_waiting_refusal


def _name_bars(status: DecisionStatus, words: Words) -> list[str]:
    steps = ("veto" if step is Waiting.SIGNATURE and status.is_veto_open else step for step in status.steps)
    return [words.say(f"subject-to-{step}" if words.has(f"subject-to-{step}") else f"waits-{step}") for step in steps]


def label_status(status: DecisionStatus, words: Words) -> str:
    """Describe a status for a cell of a paper's table, without a final full stop."""
    return describe_status(status, words, in_record=True).removesuffix(".")


def explain_status(status: DecisionStatus, words: Words, *, in_record: bool = False) -> list[str]:
    """List the sentences that follow a headline. With `in_record`, as in minutes, none of them is an instruction."""
    sentences = [words.say("full-stop", sentence=words.say("cost-not-stated"))] if status.lacks_cost else []
    if status.successor and status.state is State.DISPUTED:
        sentences.append(words.say("overtaken-by", ref=status.successor))
    if status.state is State.REFERRED and not status.conditions.compromise:
        sentences.append(words.say("standing-referred"))
    if status.is_ratification_disputed:
        sentences.append(words.say("standing-ratification-disputed"))
    if status.conditions.has_waiting_refusal and status.state not in SUPERSEDED:
        sentences.append(words.say("standing-refusal-unconfirmed"))
    elif status.steps and (status.state in NOT_FINAL or status.state is State.TIED):
        sentences.append(words.say("standing-awaits", steps=words.listing(name_steps(status, words))))
    if not in_record:
        sentences.append(describe_hold(status, words))
    return [sentence for sentence in sentences if sentence]


def name_steps(status: DecisionStatus, words: Words) -> list[str]:
    steps = ("veto" if step is Waiting.SIGNATURE and status.is_veto_open else step for step in status.steps)
    return [words.say(f"waits-{step}") for step in steps]


def describe_hold(status: DecisionStatus, words: Words) -> str:
    """Say that no one may spend or act. Empty if they may, or if nothing has passed.

    It is empty for a rescission too, where it would seem to say that the rescinded decision can go ahead.
    """
    if status.conditions.is_rescission:
        return ""
    keys = {
        MayAct.STOP: "hold-stop",
        MayAct.NOT_YET: "hold-yet",
        MayAct.ONCE_SIGNED: "hold-veto" if status.is_veto_open else "hold-signature",
    }
    is_spending = status.conditions.is_spending or status.state is State.UNAUTHORISED
    return words.say(keys[status.may_act], money="yes" if is_spending else "no") if status.may_act in keys else ""


def choose_casting_key(key: str, brief: DecisionBrief) -> str:
    """Return the key of a sentence about the Chair's casting vote, or of its variant if someone else had that vote."""
    return f"{key}.other" if brief.casting.has_passed else key


def involves_spending(brief: DecisionBrief) -> bool:
    return brief.conditions.is_spending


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
    if dispute.has_leaver:
        way = "correction" if dispute.meeting else "refusal" if dispute.ratifiable else "vote"
        return words.say("departure-dispute-ends", way=way)
    if dispute.meeting:
        return words.say("dispute-ends-correction")
    return words.say(
        "dispute-ends-meeting" if dispute.ratifiable else "dispute-ends",
        count=len({*dispute.seats, *(denial.seat for denial in dispute.denials)}),
    )


def minute_dispute(dispute: Dispute, words: Words) -> str:
    """Say in minutes that a result has since been disputed, and how that can be settled."""
    key = "minutes-departure-disputed" if dispute.has_leaver else "minutes-disputed"
    return words.say(key, way=way_out(dispute, words))


def describe_successor(dispute: Dispute, words: Words) -> str:
    """Say which later decision replaced or rescinded this one."""
    return words.say("rescinded-by" if dispute.rescinded else "overtaken-by", ref=dispute.again)


def objections(brief: DecisionBrief, words: Words, *, but: str = "", names_leavers: bool = False) -> str:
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
        denied(others, brief.terms, words, names_leavers=names_leavers).strip(),
    ]
    if dispute.overtaken:
        sentences.append(describe_successor(dispute, words))
    elif dispute.refused and not dispute.stands:
        sentences += [words.say("refusal-disputed"), way_out(dispute, words)]
    elif dispute.has_leaver and not dispute.stands:
        sentences += [words.say("departure-disputed"), way_out(dispute, words)]
    elif not dispute.refused and not (dispute.fallen and dispute.stands):
        how = "stands" if dispute.stands else "disputed"
        subject = "claims" if dispute.seats or any(denial.claim for denial in dispute.denials) else "counts"
        sentences.append(words.say(f"votes-objected-{how}" if seats else f"{subject}-denied-{how}", count=len(seats)))
        sentences.append(way_out(dispute, words))
    return " ".join(sentence for sentence in sentences if sentence)


def name_objectors(dispute: Dispute, words: Words) -> Words:
    """Return words that name a deputy who objects, in place of the member whose seat they took."""
    return replace(words, held={**words.held, **dict(dispute.deputies)})


def denied(dispute: Dispute, terms: Terms, words: Words, *, names_leavers: bool = False) -> str:
    """Name the members who deny being present as counted, note any who had left, and say if the ratification falls."""
    seats: dict[str, tuple[str, ...]] = dict.fromkeys(("counts-denied", *_DENIALS.values()), ())
    for denial in dispute.denials:
        key = _DENIALS.get(denial.kind, "counts-denied")
        seats[key] += (denial.seat,)
    sentences = [_say_with_holders(key, group, terms, words) for key, group in seats.items() if group]
    if names_leavers and dispute.leavers:
        names = words.listing(own(name, 80) for name in dispute.leavers)
        sentences.append(words.say("departure-counted.named", names=names, count=len(dispute.leavers)))
    elif dispute.has_leaver:
        sentences.append(words.say("departure-counted"))
    sentence = " ".join(sentences)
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


def put_line(put: PutBrief, words: Words, *, has_dispersed: bool = False) -> str:
    """Describe a motion put under an agenda item, with its current result or its turnout so far."""
    title = own(put.decision.title, TITLE)
    named = title if title == put.decision.ref else words.say("named", ref=put.decision.ref, title=title)
    if put.is_open and has_dispersed:
        return words.say("item-being-recorded", decision=named)
    if put.is_open:
        return words.say("item-vote-open", decision=named, voted=put.voted)
    status = put.status
    headline, how = name_status(status, words), words.say("item-agreed" if put.agreed else "item-voted")
    how = words.say("item-uncounted") if put.reached.was_agreed else how
    line = words.say("item-decided", decision=named, result=headline, how=how)
    if status.state in _STOPPED_LATER:
        line = words.say("full-stop", sentence=words.say("colon", label=named, said=headline))
    return " ".join((line, *explain_status(status, words), *describe_settling(status, put.dispute, words)))


def discussed(brief: DecisionBrief, words: Words) -> str:
    """Say when voting opens. Empty once it has."""
    opens_at = brief.periods.discussed_until
    return (
        "" if opens_at is None else words.say("discussion-until", moment=words.deadline(opens_at, brief.decision.zone))
    )


def is_veto(brief: DecisionBrief) -> bool:
    """Return whether the terms make a signatory's refusal a veto."""
    return brief.terms.signature is not None and brief.terms.signature.veto


def left_to_above(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Say that the parent committee decides instead, and whether it has been sent the proposal.

    Return "" if the decision was not referred.
    """
    if not is_referred_to_parent(outcome):
        return ""
    return words.say("above-has-it" if brief.periods.sent_above else "above-to-send")


def list_events(brief: DecisionBrief, words: Words) -> list[str]:
    """List everything from the opening to the ratification, earliest first."""
    opened = words.past(brief.dated_at or brief.decision.opened_at, brief.decision.zone)
    events = [(brief.decision.opened_at, words.say("event-opened", date=opened))]
    if brief.decision.closed_at is not None:
        events.append((brief.decision.closed_at, _describe_close(brief, brief.decision.closed_at, words)))
    if (who := brief.periods.extended_by) and (at := brief.periods.extended_at):
        events.append(
            (
                at,
                words.say(
                    "event-extended", who=by_names(brief, [who], words), date=words.past(at, brief.decision.zone)
                ),
            )
        )
    for step in brief.steps:
        if step.kind in _STEP_KEYS:
            facts = {"who": by_names(brief, [step.person], words), "date": words.past(step.at, brief.decision.zone)}
            choice = words.say(f"choice-{step.choice}") if step.choice else ""
            event = words.say(_STEP_KEYS[step.kind], choice=choice, **facts)
            note = words.say("quoted", text=own(step.words, MAX_NOTE))
            events.append((step.at, words.say("colon", label=event, said=note) if step.words else event))
    return [event for _, event in sorted((*events, *_list_approvals(brief, words)), key=lambda event: event[0])]


def list_completed_steps(brief: DecisionBrief, words: Words) -> list[str]:
    """List the signature or veto, and the ratification."""
    return [event for _, event in _list_approvals(brief, words)]


def _describe_close(brief: DecisionBrief, closed_at: datetime, words: Words) -> str:
    day, rule = (
        words.past(brief.dated_at or closed_at, brief.decision.zone),
        brief.terms.channels[brief.decision.channel].early_close,
    )
    if rule is None or brief.decision.closes_at is None or closed_at >= brief.decision.closes_at:
        return words.say("event-closed", date=day)
    return words.say("event-closed-early", date=day, why=rule.when) + words.cited(rule.clause)


def _list_approvals(brief: DecisionBrief, words: Words) -> list[tuple[datetime, str]]:
    events = []
    if (signature := brief.signature) is not None:
        key = "event-signed" if signature.signed else "event-vetoed" if is_veto(brief) else "event-declined"
        who = by_names(brief, [signature.person], words)
        events.append((signature.at, words.say(key, who=who, date=words.past(signature.at, brief.decision.zone))))
    if brief.periods.unopposed:
        events.append((brief.decision.closed_at or brief.decision.opened_at, words.say("event-unopposed")))
    if (answer := brief.ratification) is not None and not brief.ratifying.is_unannounced:
        day = words.past(brief.ratifying.at or answer.at, brief.decision.zone)
        events.append((answer.at, words.say("event-ratified" if answer.ratified else "event-not-ratified", date=day)))
    return events
