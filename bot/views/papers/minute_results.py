"""Minute what was decided under an agenda item: the RESOLVED, NOT CARRIED, NOTED and DEFERRED lines."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.documents.model import Para, Run
from bot.documents.model.paper import Part
from bot.rules.decision.rights import ORGANISATION_SPLIT
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.rules.facts.record import Channel, Choice, MeetingVote
from bot.rules.forecast.ratification import count_present, count_proxy_votes, count_votes
from bot.rules.parsing.agendas import names_next_meeting
from bot.rules.terms.parts import Terms, as_for
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.matters.headings import is_done_with_heading, list_parts
from bot.services.matters.kept_out import NO_OUTCOME
from bot.services.meetings.running import is_split
from bot.services.results.disputes import Dispute
from bot.services.results.doubts import Undecided
from bot.services.results.how_reached import HowReached
from bot.services.results.status import FINAL, DecisionStatus, State, has_casting_vote
from bot.text import Words, body_words, own
from bot.text.catalogue import choose_urgent_key
from bot.text.marks import plainly
from bot.views.decisions.confirming import describe_answers
from bot.views.decisions.result import told_once
from bot.views.decisions.spending_flags import all_said
from bot.views.decisions.status import (
    denied,
    describe_settling,
    describe_status,
    describe_successor,
    minute_dispute,
    name_objectors,
)
from bot.views.decisions.tallies import (
    TIES,
    agreed_there,
    describe_agreement,
    describe_declined_casting,
    describe_no_vote,
    describe_set_aside,
    describe_turnout,
    explain_tie,
    explains_result,
)
from bot.views.decisions.wording import quote_reason, who_was
from bot.views.meetings.financial_log import awaits_answer
from bot.views.meetings.forms import describe_support
from bot.views.meetings.items import cite_item, cite_items, classify_ratification
from bot.views.papers.layout import NAME, labelled, runs, typed
from bot.views.papers.minute_parts import (
    find_occupant,
    is_own_chair,
    name_member,
    name_organisation_voters,
    name_person,
)
from storage.facts import Decision, ItemKind, ItemState, Ratification, SittingState

MAX_QUOTE = 500
_LABELS = {
    # A veto or a refusal to ratify comes later, and does not change what this meeting resolved.
    **dict.fromkeys((Result.CARRIED, Result.VETOED, Result.NOT_RATIFIED), "resolved"),
    Result.LOST: "not-carried",
    Result.DISPUTED: "not-agreed",
    Result.REFERRED: "referred",
    Result.DEFERRED: "deferred",
}
_SAID_BY_LABEL = FINAL | {
    *(State.NOT_CARRIED, State.TIE_FALLS, State.REFERRED, State.DEFERRED, State.INQUORATE, State.WITHOUT_NOTICE)
}
"""The states that need no sentence after the result's own line."""
_NAMING_FACTS = ("group", "group_classes", "blocked_by", "missing", "lacking")


def list_results(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the lines for an item's motions and its outcome, for a note of decisions.

    It omits each motion's lead-up, names the voters only in a recorded vote, and gives each decision's reference.
    """
    parts = [part for put in item.put for part in _minute_motion(put, brief, words, in_full=False)]
    return [*parts, *introduce_earlier_decision(item, brief, words), *_list_outcome(item, brief, words)]


def group_results(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[list[Part]]:
    """Return the minutes' lines for each of an item's motions, and then those for any other outcome."""
    groups = []
    for put in item.put:
        lead_up, support = _introduce_motion(put, brief, words), _name_supporters(put, brief, words)
        result, *details = _minute_motion(put, brief, words, in_full=True)
        if support and len(item.put) > 1 and isinstance(result, Para):
            # A proposer who had a line to themselves could be taken to have moved every motion below it.
            result = replace(result, runs=(*runs(support, words), Run(words=" "), *result.runs))
            lead_up.remove(support)
        details += _note_doubt(put.decision.id, brief, words)
        if details and isinstance(result, Para):
            result = replace(result, keep_with_next=True)  # They may bar spending.
        groups.append([*_make_paragraph(lead_up, words), result, *details])
    groups.append([*_list_outcome(item, brief, words), *_note_doubt(item.item.id, brief, words)])
    return [[_drop_reference(part, item) for part in group] for group in groups if group]


def _note_doubt(entry: str, brief: MeetingBrief, words: Words) -> list[Part]:
    return _make_paragraph([words.say("minute-subject-to-confirmation")] if entry in brief.to_confirm else [], words)


def _drop_reference(part: Part, item: ItemBrief) -> Part:
    """Minutes are cited by their items, so they leave out the reference that ends a result's line."""
    decisions = filter(None, (item.about, *(put.decision for put in item.put)))
    if isinstance(part, Para) and part.runs and part.runs[-1] in map(_make_reference, decisions):
        return replace(part, runs=part.runs[:-1])
    return part


def _make_reference(decision: Decision) -> Run:
    return Run(words=f" ({decision.ref})")


def _minute_motion(put: PutBrief, brief: MeetingBrief, words: Words, *, in_full: bool) -> list[Part]:
    has_names = in_full or put.is_recorded
    parts = _describe_motion(put, brief, words, names_hands=has_names and bool(put.organisation_hands))
    return parts + (_make_paragraph(_name_voters(put, brief, words), words) if has_names else [])


def introduce_earlier_decision(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Say how a decision that was brought to the meeting was made. A chair's action is set out with its reason."""
    if (decision := item.about) is None or item.terms is not None:
        return []
    sentences = [
        *_explain_urgency(decision, brief, words),
        _describe_earlier_vote(item, decision, words),
        _describe_starter(item, decision, brief, words),
        describe_no_vote(item.reached, decision.plan_line, words),
    ]
    if item.reached.set_aside:  # Give no names, because the seats may have changed hands since that vote.
        sentences.append(words.say("minute-set-aside-earlier", count=len(item.reached.set_aside)))
    if decision.channel is not Channel.URGENT:
        return _make_paragraph(sentences, words)
    lead = words.say(
        choose_urgent_key("minute-chairs-action", brief.terms),
        who=name_person(decision.opened_by, brief, words),
        day=_format_day(decision.closed_at or decision.opened_at, brief, words),
    )
    text, rest = _get_wording(decision).strip(), " ".join(filter(None, sentences))
    closing = Run(words=("”" if text.endswith((".", "?", "!")) else "”.") + (" " if rest else ""))
    return [Para(runs=(*runs(f"{lead} “", words), *typed(text, words), closing, *runs(rest, words)))]


def _list_outcome(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return what became of an item, apart from its motions."""
    parts: list[Part] = []
    if item.about is not None and item.terms is not None:
        day = _format_day(item.about.closed_at or item.about.opened_at, brief, words)
        label = words.say("paper-result", result=words.say("minute-result-unconfirmed"))
        parts.append(_quote_decision(label, words.say("minute-the-decision", day=day), item.about, words))
        sentences = [_add_amount(item.about, words), *_describe_rule_answers(item, item.terms, brief, words)]
        parts += _make_paragraph(sentences, words)
    elif item.about is not None:
        parts += _describe_earlier_decision(item, item.about, brief, words)
        parts += _make_paragraph(_describe_set_aside(item, item.about, brief, words), words)
    if item.answered is not None and _is_held_up(item, brief):
        sentence = words.say("answer-waits-short" if item.answered.waits else "answer-fell-short")
        parts += _make_paragraph([sentence], words)
    return [
        *parts,
        *_describe_settlements(item, words),
        *_explain_deferral(item, words),
        *_describe_ending(item, brief, words),
        *_describe_lack_of_authority(item, brief, words),
    ]


def _describe_earlier_vote(item: ItemBrief, vote: Decision, words: Words) -> str:
    """Give the figures of a vote between meetings. Business that passed in silence has none."""
    outcome = item.outcome
    if vote.channel is not Channel.REMOTE or outcome is None or not outcome.votes_for or item.reached.is_planned:
        return ""
    figures = _format_votes(outcome.votes_for, outcome.votes_against, outcome.abstentions, words)
    return words.say("minute-earlier-vote", figures=figures)


def _describe_starter(item: ItemBrief, vote: Decision, brief: MeetingBrief, words: Words) -> str:
    """Say who started a vote between meetings, if it was an absent officer's deputy."""
    if (officer := brief.minuted.started_for.get(item.item.id)) is None:
        return ""
    who, member = name_person(vote.opened_by, brief, words), name_person(officer, brief, words)
    return words.say("minute-started-by-deputy", who=who, member=member, **body_words(brief.terms))


def _explain_deferral(item: ItemBrief, words: Words) -> list[Part]:
    """Say that interests cost an item its quorum. A motion that was put gives its own reason."""
    quorum = item.lost_quorum
    if quorum is None or any(put.outcome is not None for put in item.put):
        return []
    if quorum.needed is None or quorum.present >= quorum.needed:  # It lacked a particular member, not numbers.
        return _make_paragraph([words.say("minute-lost-quorum")], words)
    return _make_paragraph(
        [words.say("minute-lost-quorum.counted", counted=quorum.present, needed=quorum.needed)], words
    )


def _describe_lack_of_authority(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Give the reason that a member's own statement on a motion gives, and say who entered it."""
    seat, rule = item.item.authority_seat, brief.terms.deferral
    if seat is None:
        return []
    who = plainly(name_person(item.item.authority_person or "", brief, words), words.say("somebody"), words.people)
    finding = Finding(code="lacks-authority", clause=rule.clause if rule else "", met=False, facts={"seats": (seat,)})
    reason = words.naming({**words.held, seat: who}, words.mine, words.people).finding(finding, brief.terms)
    recorder = name_person(item.item.authority_recorded_by or "", brief, words)
    return _make_paragraph([reason, words.say("minute-authority-recorded", who=recorder)], words)


def _describe_rule_answers(item: ItemBrief, terms: Terms, brief: MeetingBrief, words: Words) -> list[str]:
    """Say what had been answered, by the end of the meeting, about a result that was to be confirmed."""
    closed = brief.sitting.closed_at
    answers = [answer for answer in item.rule_answers if closed is None or answer.at <= closed]
    sentences = describe_answers(answers, terms, lambda who: name_person(who, brief, words), words)
    return sentences or [words.say("minute-still-unconfirmed")]


def is_unanswered(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether the meeting closed with this item's decision still awaiting ratification."""
    return brief.sitting.closed_at is not None and awaits_answer(item, brief)


def _is_held_up(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether this meeting answered a ratification, and the answer depended on a ruling."""
    return item.answered is not None and item.answered.meeting.id == brief.meeting.id


def find_dispute(dispute: Dispute | None, disputed_at: datetime | None, brief: MeetingBrief) -> Dispute | None:
    """Return the dispute unless it arose after the minutes were approved."""
    approved = brief.sitting.minutes_approved_at
    return None if approved is not None and disputed_at is not None and disputed_at > approved else dispute


def _make_paragraph(sentences: Iterable[str], words: Words) -> list[Part]:
    text = " ".join(filter(None, sentences))
    return [Para(runs=runs(text, words))] if text else []


def _make_line(label: str, text: str, words: Words) -> Para:
    return Para(runs=labelled(label, text, words), look="decision")


def _quote_decision(label: str, lead: str, decision: Decision, words: Words) -> Para:
    """Return a result line with the decision's text exactly as it was put. After a `lead`, it is in quotation marks."""
    text = typed(_get_wording(decision), words)
    opening, closing = (f"{lead} “", "”") if lead else ("", "")
    before = _make_line(label, opening, words).runs
    after = (Run(words=closing),) if closing else ()
    return Para(runs=(*before, *text, *after, _make_reference(decision)), look="decision")


def _get_wording(decision: Decision) -> str:
    return decision.text if decision.text.strip() else decision.title


def _cite_earlier(label: str, key: str, decision: Decision, brief: MeetingBrief, words: Words) -> Para:
    """Return the result line for an earlier decision. A chair's action has been quoted already."""
    day = _format_day(decision.closed_at or decision.opened_at, brief, words)
    if decision.channel is not Channel.URGENT:
        return _quote_decision(label, words.say(key, day=day), decision, words)
    line = _make_line(label, words.say(f"{key}.quoted", day=day, title=own(decision.title, MAX_QUOTE)), words)
    return replace(line, runs=(*line.runs, _make_reference(decision)))


def _describe_uncovered(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """Name the sub-items that a motion under their heading left out, because their interests did not apply to it."""
    if put.covers is None:
        return ""
    parts = list_parts((entry.item for entry in brief.items), put.item)
    left_out = [part.id for part in parts if part.id not in put.covers and part.id in brief.labels]
    return words.say("minute-not-covered", items=cite_items(left_out, brief, words)) if left_out else ""


def _introduce_motion(put: PutBrief, brief: MeetingBrief, words: Words) -> list[str]:
    sentences = [words.say("minutes-looked-at", said=own(put.looked_at, MAX_QUOTE))] if put.looked_at else []
    sentences = [words.say("full-stop", sentence=sentence.removesuffix(".")) for sentence in sentences]
    sentences += [_describe_uncovered(put, brief, words), who_was(put.decision.consulted, words)]
    sentences.append(_name_supporters(put, brief, words))
    if spending := all_said(put.money, brief.terms, put.decision.decision_class, words):
        sentences.append(f"{words.say('money-back-label')} {spending}")
    return sentences


def _name_supporters(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    names = [
        who and (own(brief.names.get(who, ""), NAME) or name_person(who, brief, words)) for who in put.supported_by
    ]
    return describe_support(names, words)


def _describe_motion(put: PutBrief, brief: MeetingBrief, words: Words, *, names_hands: bool) -> list[Part]:
    decision, outcome = put.decision, put.outcome
    if outcome is None:
        label = words.say("minute-vote-open" if put.is_open else "minute-withdrawn")
        return [_quote_decision(label, "", decision, words)]
    dispute = find_dispute(put.dispute, put.disputed_at, brief)
    minuted = replace(put, dispute=dispute)
    is_disputed = minuted.status.state is State.DISPUTED
    result = _LABELS.get(outcome.result, "no-decision")
    if result == "referred" and put.conditions.compromise:
        result = "not-agreed"
    label = _make_result_label("disputed" if is_disputed else result, put, outcome, brief, words)
    details = [_add_amount(decision, words), _describe_method(minuted, outcome, put.terms or brief.terms, words)]
    details.append(words.say("minute-rescinds", ref=put.rescinds) if put.rescinds else "")
    details.append(words.say("minute-continues", ref=put.continues) if put.continues else "")
    if (is_disputed or put.reached.was_agreed) and has_casting_vote(outcome):
        details.append(words.say("minute-casting-vote-used"))
    details += _describe_objections(put, dispute, brief, words)
    details += describe_answers(
        put.rule_answers, put.terms or brief.terms, lambda who: name_person(who, brief, words), words
    )
    if put.casting_refused_by and outcome.is_refused_entry:
        details.append(_describe_refused_tie(put, brief, words))
    elif is_carried_without_cost(minuted.status):
        details.append(words.say("full-stop", sentence=words.say("minute-cost-not-stated")))
    elif minuted.status.state not in _SAID_BY_LABEL or put.conditions.compromise:
        details.append(describe_standing(minuted, words))
    if put.agreed and dispute is not None and dispute.denials:
        details.append(agreed_there(outcome, dispute, brief.terms, words))
    is_counted = not put.reached.was_agreed
    details += [
        *_explain_outcome(put, outcome, brief, words),
        *_describe_proxies(put.proxies, brief, words, voted=is_counted),
    ]
    if is_counted:
        details += _explain_organisation_votes(outcome, put.terms or brief.terms, words, names_hands=names_hands)
    details += _describe_how_reached(_omit_split_votes(put.reached, outcome), decision, brief, words)
    parts: list[Part] = [_quote_decision(label, "", decision, words), *_make_paragraph(details, words)]
    if dispute is not put.dispute:
        parts += _make_paragraph([words.say("minutes-since", said=describe_standing(put, words))], words)
    return parts


def is_carried_without_cost(status: DecisionStatus) -> bool:
    """Return whether only the lack of a sum stops Quorate from authorising what the meeting agreed."""
    return status.state is State.UNAUTHORISED and status.lacks_cost


def _describe_method(put: PutBrief, outcome: Outcome, terms: Terms, words: Words) -> str:
    """Say how a divided or disputed vote was taken. Early releases did not mark "Agreed" apart from hands."""
    if put.reached.is_uncounted:
        return words.say("minute-recorded-agreed") if put.dispute else ""
    if put.reached.was_agreed:
        figures = words.say("full-stop", sentence=describe_agreement(outcome, words))
        return f"{figures} {words.say('uncounted-method')}"
    is_divided = bool(outcome.votes_against or outcome.abstentions)
    # A recorded vote is entered as hands, but is often taken by calling names. It has a sentence of its own.
    if not put.by_show_of_hands or put.is_recorded or not (is_divided or put.dispute):
        return ""
    has_consensus = as_for(terms, put.decision.decision_class).consensus is not None
    is_counted = is_divided or has_consensus or outcome.result is Result.LOST
    return words.say("minute-show-of-hands" if is_counted else "minute-recorded-agreed")


def _omit_split_votes(reached: HowReached, outcome: Outcome) -> HowReached:
    """Leave out the members of a divided organisation, which has a sentence of its own."""
    if reached.was_agreed:
        return reached
    rest = {seat: why for seat, why in reached.set_aside.items() if outcome.refused.get(seat) != ORGANISATION_SPLIT}
    return replace(reached, set_aside=rest)


def _explain_organisation_votes(outcome: Outcome, terms: Terms, words: Words, *, names_hands: bool) -> list[str]:
    """Say why a divided vote's figures can differ from the number of people. It reveals no one's choice."""
    if ORGANISATION_SPLIT in outcome.refused.values():
        return [words.say("reached-by-organisation"), "" if names_hands else words.say("reached-organisation-split")]
    is_divided = bool(outcome.votes_against or outcome.abstentions)
    return [words.say("reached-by-organisation")] if is_divided and terms.ballots.unit == "organisation" else []


def _describe_refused_tie(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """The tie was itself to be confirmed, so the refusal leaves no result. Its figures are those at the close."""
    tie, who = put.decision.outcome, name_person(put.casting_refused_by, brief, words)
    figures = _format_votes(tie.votes_for, tie.votes_against, tie.abstentions, words) if tie else ""
    return words.say("minute-casting-refused.tie", figures=figures, who=who)


def _describe_how_reached(reached: HowReached, decision: Decision, brief: MeetingBrief, words: Words) -> list[str]:
    set_aside = describe_set_aside(reached, lambda seat: name_member(seat, brief, words), words)
    return [describe_no_vote(reached, decision.plan_line, words), *set_aside]


def describe_standing(put: PutBrief, words: Words) -> str:
    """Give a motion's status, and how any dispute about it can be settled."""
    status = put.status
    return " ".join((describe_status(status, words, in_record=True), *describe_settling(status, put.dispute, words)))


def _name_voters(put: PutBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Say who voted for, who voted against and who abstained in a show of hands or a recorded vote."""
    if put.organisation_hands:
        hands = [(seat, name_person(who, brief, words), vote) for seat, who, vote in put.organisation_hands]
        sentences = name_organisation_voters(put.terms or brief.terms, hands, words)
    else:
        sides = {side: [name_person(who, brief, words) for who, vote in put.hands if vote is side] for side in Choice}
        sentences = [
            words.say("minute-voters", choice=side.value, names=words.listing(names))
            for side, names in sides.items()
            if names
        ]
    return [words.say("minute-recorded-vote"), *sentences] if put.is_recorded and sentences else sentences


def _describe_objections(put: PutBrief, dispute: Dispute | None, brief: MeetingBrief, words: Words) -> list[str]:
    """Say who disputes how they were counted in a vote, and whether the result stands all the same."""
    if dispute is None:
        return []
    corrected = {denial.seat for denial in dispute.denials if denial.recorded_by}.difference(dispute.seats)
    seats = [] if put.agreed else [seat for seat in _list_objectors(dispute) if seat not in corrected]
    sentences = [words.say("minute-count-corrected", count=len(corrected))] if corrected else []
    sentences += [words.say("departure-counted")] if dispute.has_leaver else []
    absent = {denial.seat for denial in dispute.denials if denial.kind == "absent"}
    by_proxy = {denial.seat for denial in dispute.denials if denial.of_proxy}
    miscounted = {denial.seat for denial in dispute.denials if denial.kind == "count"}
    groups: dict[str, list[str]] = {}
    for seat in seats:
        fact = "presence" if seat in absent else "vote" if seat in (*dispute.seats, *by_proxy) else "silence"
        fact = "count" if seat in miscounted else fact
        groups.setdefault(f"minute-{fact}-disputed", []).append(seat)
    for key, group in groups.items():
        names = words.listing([name_member(seat, brief, words) for seat in group])
        sentences.append(words.say(f"{key}-by" if put.names_voters else key, names=names, count=len(group)))
    is_unaffected = dispute.stands and not (dispute.refused or dispute.fallen)
    return [*sentences, words.say("minute-result-stands") if sentences and is_unaffected else ""]


def _list_objectors(dispute: Dispute) -> list[str]:
    return list(dict.fromkeys((*dispute.seats, *(denial.seat for denial in dispute.denials))))


def _make_result_label(result: str, put: PutBrief, outcome: Outcome, brief: MeetingBrief, words: Words) -> str:
    """Return the result and how it was reached, such as "RESOLVED (9 for, 2 against):"."""
    label = words.say(f"minute-result-{result}")
    if outcome.result is Result.INQUORATE:
        return words.say("minute-not-quorate", result=label)
    has_figures = outcome.lacks_notice
    if outcome.present is None or (outcome.result is Result.UNDETERMINED and not has_figures):
        return words.say("paper-result", result=label)
    if has_figures and (put.agreed or put.reached.was_agreed):
        return words.say("minute-by-vote", result=label, figures=words.say("minute-agreed-by-all"))
    if put.agreed or put.reached.was_agreed:
        return words.say("paper-result", result=label)
    return _add_figures(result, put, outcome, brief, words, has_figures=has_figures)


def _add_figures(
    result: str, put: PutBrief, outcome: Outcome, brief: MeetingBrief, words: Words, *, has_figures: bool
) -> str:
    """Return the label of a result that was reached by a vote."""
    label = words.say(f"minute-result-{result}")
    figures = _format_votes(outcome.votes_for, outcome.votes_against, outcome.abstentions, words)
    if result == "disputed" or has_figures:
        return words.say("minute-by-vote", result=label, figures=figures)
    if has_casting_vote(outcome):
        seat = next(str(finding.facts["presiding"]) for finding in outcome.findings if finding.code == "casting-vote")
        who = find_occupant(seat, brief, put.decision.closed_at)
        return _label_casting_vote(label, figures, who, brief, words)
    dispute = find_dispute(put.dispute, put.disputed_at, brief)
    is_opposed = outcome.votes_against or outcome.abstentions or (dispute is not None and _list_objectors(dispute))
    if result == "resolved" and not is_opposed and outcome.votes_for - len(put.proxies) >= (outcome.present or 0):
        return words.say("minute-unanimously", result=label)
    if result != "resolved" and outcome.votes_for > outcome.votes_against and explains_result(outcome):
        figures = words.say("minute-figures-required", figures=figures, needed=outcome.needed)
    return words.say("minute-by-vote", result=label, figures=figures)


def _label_casting_vote(result: str, figures: str, who: str | None, brief: MeetingBrief, words: Words) -> str:
    if not who or is_own_chair(who, brief):
        return words.say("minute-by-casting-vote", result=result, figures=figures, **body_words(brief.terms))
    return words.say("minute-by-casting-vote-of", result=result, figures=figures, who=name_person(who, brief, words))


def _format_votes(in_favour: int, against: int, abstained: int, words: Words) -> str:
    return words.say("figures-votes", **{"for": in_favour, "against": against, "abstain": abstained})


def _explain_outcome(put: PutBrief, outcome: Outcome, brief: MeetingBrief, words: Words) -> list[str]:
    """Give the reasons that the figures do not show: a tie, a missing group, and a quorum that was in doubt."""
    codes = set() if has_casting_vote(outcome) else {*TIES, "casting-vote", "casting-not-given"}
    if outcome.result is Result.INQUORATE or brief.quorum.met is not True:
        codes.add("quorum-heads")
    if outcome.result is not Result.CARRIED:
        codes |= {"class-not-here", "too-many-recused"}
    findings = told_once(explain_tie(brief.terms, outcome))
    reasons = (finding for finding in findings if finding.code in codes or _is_the_cause(finding, outcome))
    return [_describe_reason(finding, put, brief, words) for finding in reasons]


def _describe_reason(finding: Finding, put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    if finding.code == "casting-not-given" and put.casting_declined_by:
        return describe_declined_casting(finding, name_person(put.casting_declined_by, brief, words), words)
    if finding.code == "casting-not-given" and put.casting_refused_by:
        return words.say("minute-casting-refused", who=name_person(put.casting_refused_by, brief, words))
    if finding.code == "lacks-authority":
        words = _name_deputies(put, brief, words)
    return words.finding(put.reached.explain(finding), brief.terms)


def _name_deputies(put: PutBrief, brief: MeetingBrief, words: Words) -> Words:
    """Return words that name a seat by the deputy who was in it when the motion was decided."""
    occupants = {seat: find_occupant(seat, brief, put.decision.closed_at) for seat in brief.holders}
    deputies = {
        seat: plainly(name_person(who, brief, words), words.say("somebody"), words.people)
        for seat, who in occupants.items()
        if who and who != brief.holders[seat]
    }
    return words.naming({**words.held, **deputies}, words.mine, words.people)


def _is_the_cause(finding: Finding, outcome: Outcome) -> bool:
    if finding.met is not False or has_casting_vote(outcome):
        return False
    is_shown_by_figures = finding.code in ("majority", "share", "votes", "no-vote-for", "inquorate")
    return any(finding.facts.get(name) for name in _NAMING_FACTS) or not (
        is_shown_by_figures or outcome.result is Result.CARRIED
    )


def _describe_amount(decision: Decision, words: Words) -> str:
    return words.say("minute-cost", amount=words.money(decision.amount_pence)) if decision.amount_pence else ""


def _add_amount(decision: Decision, words: Words) -> str:
    """Return a sentence with a decision's amount, or "" if the decision's text already states it."""
    amount = re.escape(words.money(decision.amount_pence or 0))
    is_quoted = re.search(rf"{amount}(?![.,]?\w| ?(million|billion|thousand|mil))", decision.text)
    return "" if is_quoted else _describe_amount(decision, words)


def _describe_proxies(
    proxies: Mapping[str, str], brief: MeetingBrief, words: Words, *, voted: bool = True
) -> list[str]:
    key = "minute-voted-by-proxy" if voted else "minute-represented-by-proxy"
    return [
        words.say(key, member=name_member(seat, brief, words), holder=name_person(who, brief, words))
        if who
        else words.say(f"{key}.unheld", member=name_member(seat, brief, words))
        for seat, who in proxies.items()
    ]


def _format_day(moment: datetime, brief: MeetingBrief, words: Words) -> str:
    return words.plain_day(moment.astimezone(ZoneInfo(brief.terms.time_zone)).date())


def _explain_urgency(decision: Decision, brief: MeetingBrief, words: Words) -> list[str]:
    if decision.channel is not Channel.URGENT:
        return []
    reason = words.say("minute-urgency", reason=quote_reason(decision.reason)) if decision.reason else ""
    return [_add_amount(decision, words), reason, *_describe_withdrawal(decision, brief, words)]


def _add_amount_to_result(decision: Decision, words: Words) -> str:
    """The cost of a chair's action is given where the action is set out."""
    return "" if decision.channel is Channel.URGENT else _add_amount(decision, words)


def _describe_withdrawal(decision: Decision, brief: MeetingBrief, words: Words) -> list[str]:
    """Say that a chair's action was withdrawn, unless that happened only after this meeting closed."""
    at, closed_at = decision.withdrawn_at, brief.sitting.closed_at
    if at is None or (closed_at is not None and at > closed_at):
        return []
    who, day = name_person(decision.withdrawn_by or "", brief, words), _format_day(at, brief, words)
    reason = own(decision.withdrawn_reason or "", MAX_QUOTE).removesuffix(".")
    replaced = words.say("minute-action-replaced", ref=decision.corrected_as) if decision.corrected_as else ""
    return [words.say("minute-action-withdrawn", who=who, day=day, reason=reason), replaced]


def _describe_earlier_decision(item: ItemBrief, decision: Decision, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return what the meeting did about a decision that was brought to it to ratify or to note."""
    subject, details = "minute-the-decision", [_add_amount_to_result(decision, words)]
    if item.answer is not None:
        return _describe_ratification(item, item.answer, decision, brief, words)
    if _is_held_up(item, brief) or is_unanswered(item, brief):
        details += [] if _is_held_up(item, brief) else [_explain_no_answer(item, words)]
    elif item.item.kind is ItemKind.NOTING and item.item.state is ItemState.DONE:
        label = words.say("paper-result", result=words.say("minute-result-noted"))
        details.append(words.say("money-declined") if item.spending and item.spending.declined else "")
        return [_cite_earlier(label, subject, decision, brief, words), *_add_dispute(details, item, brief, words)]
    elif item.item.kind is ItemKind.NOTING:
        return _add_dispute([_describe_amount(decision, words)], item, brief, words)
    else:
        return _make_paragraph([words.say("minute-answered-elsewhere")] if item.ratification else [], words)
    label = words.say("minute-no-decision-on")
    return [_cite_earlier(label, subject, decision, brief, words), *_add_dispute(details, item, brief, words)]


def _add_dispute(details: list[str], item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the details of a decision that no meeting has ratified or refused, and say if its result is disputed."""
    is_disputed = item.status is not None and item.status.state is State.DISPUTED
    if item.dispute is None or not is_disputed or item.ratification is not None:
        return _make_paragraph(details, words)
    sentence = minute_dispute(item.dispute, words)
    if find_dispute(item.dispute, item.disputed_at, brief) is None:
        return [*_make_paragraph(details, words), *_make_paragraph([words.say("minutes-since", said=sentence)], words)]
    return _make_paragraph([*details, sentence], words)


def _explain_no_answer(item: ItemBrief, words: Words) -> str:
    if item.undecided is None:
        return words.say("minute-unanswered")
    # If interests cost it the quorum, another sentence says so.
    is_inquorate = item.undecided is Undecided.INQUORATE and item.lost_quorum is None
    return words.say("minute-undecided.inquorate" if is_inquorate else "minute-undecided")


def _describe_set_aside(item: ItemBrief, decision: Decision, brief: MeetingBrief, words: Words) -> list[str]:
    """Give each other answer of a meeting that answered a ratification more than once, and why it does not count."""
    sentences = [words.say("minute-answered-again")] if item.set_aside else []
    for row in item.set_aside:
        answer, vote = row.answer, row.answer.vote
        key = "minute-other-ratified" if answer.ratified else "minute-other-refused"
        if vote is not None and vote.voted:
            figures = _format_votes(*_count_answer(vote, decision, brief.terms), words)
            sentences.append(words.say(f"{key}.counted", number=row.number, figures=figures))
        else:
            sentences.append(words.say(key, number=row.number))
        if row.reason is Undecided.INQUORATE:
            sentences.append(words.say("minute-other-inquorate"))
        elif answer.ratified and item.answer is not None and not item.answer.ratified:
            sentences.append(words.say("minute-other-overridden"))
        else:
            sentences.append(words.say("minute-other-undecided"))
        if answer.note:
            sentences.append(words.say("ratified-note", note=own(answer.note, MAX_QUOTE)))
    return sentences


def _count_answer(vote: MeetingVote, decision: Decision, terms: Terms) -> tuple[int, int, int]:
    """Return the votes for, against and abstaining on a ratification."""
    tally = count_votes(as_for(terms, decision.judged_as) if decision.judged_as in terms.classes else terms, vote)
    return tally[Choice.FOR], tally[Choice.AGAINST], tally[Choice.ABSTAIN]


def _describe_ratification(
    item: ItemBrief, answer: Ratification, decision: Decision, brief: MeetingBrief, words: Words
) -> list[Part]:
    terms, vote = brief.terms, answer.vote
    dispute = find_dispute(item.dispute, item.disputed_at, brief)
    status = classify_ratification(replace(item, dispute=dispute), answer)
    kind = "disputed" if status == "disputed" else "resolved" if answer.ratified else "not-ratified"
    result = words.say(f"minute-result-{kind}")
    label, details = words.say("paper-result", result=result), [_add_amount_to_result(decision, words)]
    details.append(_describe_missing_cost(item, decision, words))
    if vote is not None:
        proxied = count_proxy_votes(terms, vote)
        holders = {proxy.grantor: brief.holders.get(proxy.holder) or "" for proxy in vote.proxies}
        in_favour, against, abstained = _count_answer(vote, decision, terms)
        # A refusal can be recorded without a count, and then no one is listed as against.
        has_abstention = vote.abstained or (abstained and terms.consensus is None)  # A proxy's prevents no consensus.
        voted = bool(vote.voted or vote.against or (answer.ratified and (against or has_abstention)))
        attendance = "" if _had_everyone(vote, brief) else describe_turnout("minute-turnout", vote, terms, words)
        if against and answer.ratified and not vote.is_counted:
            voted = False
            figures = words.say("uncounted-figures", present=count_present(terms, vote), against=against)
            attendance = words.say("full-stop", sentence=figures)
        elif vote.casting is not None and vote.casting.choice is not None and kind != "disputed":
            figures = _format_votes(in_favour, against, abstained, words)
            label = _label_casting_vote(result, figures, vote.casting.person, brief, words)
        elif voted:
            label = words.say(
                "minute-by-vote", result=result, figures=_format_votes(in_favour, against, abstained, words)
            )
        details.append(attendance)
        details.append(words.say("ratified-casting-unused") if vote.casting and not vote.casting.choice else "")
        used = {seat: holders[seat] for seat in proxied if proxied[seat]}
        details += _describe_proxies(used, brief, words, voted=voted)
    details.append(words.say("minute-rescission-refused") if decision.rescinds and not answer.ratified else "")
    if status == "unsigned":
        details.append(words.say("minute-awaits-signature"))
    elif status in ("provisional", "undecided", "vetoed") and item.status is not None:
        details.append(describe_status(item.status, words, in_record=True))
    if answer.note:
        details.append(words.say("ratified-note", note=own(answer.note, MAX_QUOTE)))
    challenge = _describe_challenge(item.dispute, answer, brief, words)
    is_later = dispute is not item.dispute
    subject = "minute-to-ratify" if answer.ratified else "minute-the-decision"
    return [
        _cite_earlier(label, subject, decision, brief, words),
        *_make_paragraph([*details, "" if is_later else challenge], words),
        *_make_paragraph([words.say("minutes-since", said=challenge)] if is_later and challenge else [], words),
    ]


def _had_everyone(vote: MeetingVote, brief: MeetingBrief) -> bool:
    """Return whether those who could vote on a ratification were just those who are listed as present."""
    listed = brief.terms.seat_ids.intersection(stay.seat for stay in brief.attendance.stays)
    return not vote.barred and listed == set(vote.present)


def _describe_missing_cost(item: ItemBrief, decision: Decision, words: Words) -> str:
    if decision.lacks_cost:
        return words.say("full-stop", sentence=words.say("minute-cost-not-stated"))
    return words.say("money-unauthorised") if item.spending and item.spending.is_unauthorised else ""


def _describe_challenge(dispute: Dispute | None, answer: Ratification, brief: MeetingBrief, words: Words) -> str:
    if dispute is not None and dispute.fallen == answer.meeting:
        return denied(dispute, brief.terms, name_objectors(dispute, words))
    if dispute is None or dispute.stands:
        return ""
    if dispute.overtaken:
        return describe_successor(dispute, words)
    return minute_dispute(dispute, words)


def _describe_settlements(item: ItemBrief, words: Words) -> list[Part]:
    sentences = []
    for answer in item.settlements:
        key = f"minute-settled-{answer.subject}" + ("" if answer.is_accepted else ".refused")
        sentences.append(words.say(key, ref=answer.ref, votes=answer.votes, voters=answer.voters))
    return _make_paragraph(sentences, words)


def _describe_ending(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the line that says how an item ended, unless the line for one of its motions has said so."""
    state = item.item.state
    if item.minutes_of is not None and item.minutes_approved:
        if item.is_approval_void:
            day = _format_day(item.minutes_of.held_at, brief, words)
            return _make_paragraph([words.say("minute-approved-inquorate", day=day)], words)
        label = words.say("paper-result", result=words.say("minute-result-resolved"))
        approval = "minute-to-approve-amended" if item.minutes_amended else "minute-to-approve"
        approval = "minute-to-approve-outside" if item.minutes_outside else approval
        return [_make_line(label, words.say(approval, day=_format_day(item.minutes_of.held_at, brief, words)), words)]
    last = next((put.outcome.result for put in reversed(item.put) if put.outcome is not None), None)
    is_formality = item.item.kind is ItemKind.DECLARATIONS or item.item.standing == "welcome"
    is_covered = state is ItemState.ACCEPTED and _is_held_up(item, brief)
    is_said = not item.item.deferred_until and is_split(item.item, [put.outcome for put in item.put])
    if is_formality or is_covered or is_said or last in (Result.REFERRED, Result.DEFERRED):
        return []
    if brief.follows_heading(item):
        return []
    if item.dealt_with_under in brief.labels:
        heading = cite_item(item.dealt_with_under, brief, words)
        return _make_paragraph([words.say("item-dealt-with-under", item=heading)], words)
    if state is ItemState.DEFERRED and (until := item.item.deferred_until):
        line = words.say("minute-deferred-until", day=words.plain_day(date.fromisoformat(until)))
        return [Para(runs=runs(line, words, bold=True), look="decision")]
    key = _choose_ending(item, brief)
    if key == "minute-deferred" and _goes_to_next_meeting(item, brief):
        key = "minute-deferred-to-next"
    return [Para(runs=runs(words.say(key), words, bold=True), look="decision")] if key else []


def _goes_to_next_meeting(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether a deferred item is of a kind that is carried forward, and the next meeting can take it."""
    is_carried = item.item.kind in (ItemKind.MATTER, ItemKind.MINUTES, ItemKind.RATIFICATION)
    return is_carried and not brief.minuted.is_next_limited


def _has_separate_parts(item: ItemBrief, brief: MeetingBrief) -> bool:
    label = brief.labels.get(item.item.id)
    if label is None or not label.is_heading:
        return False
    parts = list_parts((entry.item for entry in brief.items), item.item.id)
    silent = {entry.item.id for entry in brief.items if not entry.item.note and brief.follows_heading(entry)}
    if parts and all(part.id in silent for part in parts):
        return item.item.state is ItemState.ACCEPTED and any(part.state is ItemState.DONE for part in parts)
    separate = (part for part in parts if part.id not in silent)
    return not (parts and item.item.state is ItemState.DONE and all(map(is_done_with_heading, separate)))


def _choose_unapproved_ending(item: ItemBrief, brief: MeetingBrief) -> str:
    """Return the line for earlier minutes. "Not approved" reads as a refusal, so it needs the item to be taken."""
    if item.item.state is ItemState.DEFERRED:
        return "minute-deferred"
    family = (item.item, *list_parts((entry.item for entry in brief.items), item.item.id))
    was_taken = item.has_entry or any(row.first_settled_at or row.state is ItemState.DONE for row in family)
    return "minutes-item-not-approved" if was_taken or item.put or item.settlements else _choose_blank_ending(item)


def _choose_blank_ending(item: ItemBrief) -> str:
    return "minute-no-outcome" if item.item.progress == NO_OUTCOME else "item-became-not-taken"


def _was_only_left_undecided(item: ItemBrief) -> bool:
    """Return whether an item returns because its last motion decided nothing, and not because anyone deferred it."""
    last = next((put for put in reversed(item.put) if put.outcome is not None), None)
    if last is None or last.outcome is None or last.outcome.result not in (Result.INQUORATE, Result.NO_CONSENSUS):
        return False
    state = item.item.state
    return state is ItemState.ACCEPTED or (state is ItemState.DEFERRED and bool(last.decision.correction))


def _choose_ending(item: ItemBrief, brief: MeetingBrief) -> str:
    state, is_closed = item.item.state, brief.sitting.state is SittingState.CLOSED
    if item.minutes_of is not None:
        key = _choose_unapproved_ending(item, brief) if is_closed else ""
    elif item.undecided is not None or _was_only_left_undecided(item):
        key = ""  # It goes to the next meeting, but this one answered it and did not defer it.
    elif state in (ItemState.DEFERRED, ItemState.REFERRED):
        key = "minute-deferred" if state is ItemState.DEFERRED else "minute-referred"
    elif not item.put and _has_separate_parts(item, brief):
        key = ""  # Its sub-items say what happened.
    elif state is ItemState.DONE and item.item.settled_at is None:
        key = ""  # A write-up was closed with nothing entered for it, so it may have been more than noted.
    elif state is ItemState.DONE:
        # A note may record the outcome itself, which NOTED could contradict.
        is_answered = item.item.note or (brief.minuted.next is not None and names_next_meeting(item.item.title))
        key = "" if item.put or item.about is not None or item.item.standing or is_answered else "minute-noted"
    elif is_closed and item.answer is None and not (item.decided or item.has_entry or item.item.standing):
        key = "minute-deferred" if item.put else _choose_blank_ending(item)
    else:
        key = ""
    return key
