"""Build the read model of a decision and its seats, limited to what one reader may see."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import CastingEnd, Channel
from bot.rules.forecast.standing import outlook
from bot.rules.terms.bands import get_class_title
from bot.services.agenda.upload_readers import list_signatory_uploads
from bot.services.alternates.vote_stand_ins import describe_stand_in, list_candidates
from bot.services.common.currency import with_own_currency
from bot.services.common.decided_alone import get_body
from bot.services.conflicts.changed_rulings import list_changeable_rulings
from bot.services.decisions.casting_vote import awaits_chair
from bot.services.decisions.chairs_action import find_rejection, list_denied_links
from bot.services.decisions.money import money_brief
from bot.services.decisions.paper_changes import check_may_change_papers
from bot.services.decisions.signature import signatories
from bot.services.matters.ruling_sources import find_recorder, is_mistaken_entry
from bot.services.people.chairs_deputy import find_covered_officer
from bot.services.people.confidence import to_everybody
from bot.services.people.meeting_dates import date_decision, date_ratification
from bot.services.people.presiding import Presider, presider, presiding_over
from bot.services.people.seats import map_successors
from bot.services.people.stays import map_deputies_at, map_members_at
from bot.services.read_models.comments import describe_comments
from bot.services.read_models.decision import ConflictBrief, DecisionBrief, Replaced, SeatBrief
from bot.services.read_models.readers import ReaderBrief, add_correcting, add_extending, add_register_matches, reader_on
from bot.services.read_models.seats import seat_briefs
from bot.services.read_models.withheld import decision_shown
from bot.services.record.approvals import approvals_missing
from bot.services.record.awaited_rulings import answered, awaited
from bot.services.record.balances import read_signing_balances
from bot.services.record.budgets import funding_of
from bot.services.record.checkpoints import words_at_close
from bot.services.record.chosen_budget import find_report_options
from bot.services.record.confirmation_requests import WaitingEntry, list_action_request, list_requests
from bot.services.record.confirmers import is_answerable, list_authors, list_confirmers, list_withdrawers
from bot.services.record.decision_status import IN_FORCE
from bot.services.record.displaced_votes import find_displaced_seats
from bot.services.record.dispute_stage import led_to_dispute
from bot.services.record.disputes import dispute_of, list_successors
from bot.services.record.early_close import closes_when_all_vote, is_in_last_wait
from bot.services.record.facts import DecisionFacts
from bot.services.record.first_asked import find_first_asked
from bot.services.record.how_reached import NOTHING_UNUSUAL, HowReached, read_how_reached
from bot.services.record.interest_notes import list_interest_notes
from bot.services.record.meeting_entries import find_waiting_answer
from bot.services.record.objection_endings import read_endings
from bot.services.record.outcomes import find_rescinded, outcome_now
from bot.services.record.owing_votes import list_outstanding_votes
from bot.services.record.periods import Periods, periods_of
from bot.services.record.presence_denials import ratified_since
from bot.services.record.proposers import find_proposer
from bot.services.record.ratification_meetings import may_be_asked
from bot.services.record.ratification_votes import count_refusal
from bot.services.record.referrals import find_compromise
from bot.services.record.replaced import list_replaced
from bot.services.record.rescissions import can_rescind
from bot.services.record.rules_input import build_record, load_facts
from bot.services.record.signatories import naming_of
from bot.services.record.spending import find_spending_status, list_commitments
from bot.services.record.spending_reports import with_cost
from bot.services.record.status_facts import is_ratification_unannounced, is_unannounced, read_status
from bot.services.record.ties import (
    find_casting_deadline,
    find_casting_end,
    find_casting_voter,
    has_casting_passed,
    is_awaiting_ruling,
    list_unruled_interests,
    needs_casting_vote,
)
from bot.services.record.totals import EVERYONE
from bot.services.record.unchecked_rules import list_held_results, map_rule_confirmers
from bot.services.record.urgency import is_urgent
from bot.services.record.withdrawn_actions import describe_withdrawal
from storage.facts import DecisionState, ItemState

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.facts.record import Choice
    from bot.rules.forecast.standing import Outlook
    from bot.rules.terms.parts import Terms
    from storage.facts import Conflict, Decision, LodgedProxy, Ratification, RecordedVote
    from storage.transaction import Transaction

_MOMENT = timedelta(microseconds=1)


def _read_terms(tx: Transaction, decision: Decision) -> Terms:
    return with_own_currency(tx, decision.body, tx.terms_on(decision))


def brief_of(
    tx: Transaction,
    decision: Decision,
    reader: str | None,
    now: datetime,
    *,
    reckon: bool = True,
    names: bool = False,
    certainty: bool = True,
) -> DecisionBrief:
    """Return a decision as `reader` may see it, or as everyone may if `reader` is None.

    Others' votes appear only if the terms show them. `reckon` adds names and the slow outlook, `names` only names.
    """
    is_full = reckon or decision.state is DecisionState.CLOSED
    names, viewer = names or is_full, reader or (EVERYONE if decision.confidential is None else tx.act.person)
    facts, body, terms = load_facts(tx, decision), get_body(tx, decision), _read_terms(tx, decision)
    outcome, presiding, recorded = outcome_now(tx, facts), presider(tx, decision, terms), _recorded(tx, facts, reader)
    signing, reached = _describe_signing(tx, facts, terms, outcome), _read_reached(tx, decision, outcome)
    has_outlook = reckon and decision.state is DecisionState.OPEN
    seats = _add_successors(tx, facts, terms, _list_seats(tx, facts, terms, outcome, reached))
    others = (*reached.officers, *(seat.successor for seat in seats if seat.successor))
    brief = DecisionBrief(
        **_describe_opening(tx, decision, terms),
        funding=funding_of(tx, decision, reader=viewer),
        balances=read_signing_balances(tx, decision, viewer) if reader in signing.get("signatories", ()) else None,
        outlook=_build_outlook(facts, terms, reader, now, certainty=certainty) if has_outlook else None,
        outcome=outcome,
        announced=decision.outcome,
        seats=seats,
        conflicts=_list_conflicts(tx, facts, terms),
        nominations=facts.nominations,
        proxies=_list_proxies(facts, terms, reader),
        signature=facts.signature,
        ratification=None if facts.fallen else facts.ratification,
        next_meeting=next(iter(tx.meetings(body.id, after=now)), None),
        **(_describe_ratifying(tx, facts, now) if _ratifies(outcome) else {"asked_meeting": None, "answered": None}),
        reader=_describe_reader(tx, facts, reader, presiding, in_full=reckon) if reader else None,
        attendees=tx.attendees(body.id),
        **_describe_turnout(facts, terms),
        chosen=_find_proxy_choices(facts, reader),
        **(_name_people(tx, facts, signing, recorded, others, with_proposer=is_full) if names else {}),
        **_describe_stage(facts) | (describe_comments(tx, decision, reader or "") if is_full else {}),
        money=money_brief(tx, decision, presiding.person if presiding else None),
        **_describe_recorded(tx, facts, recorded),
        presiding=presiding.person if presiding else None,
        dispute=dispute_of(tx, facts),
        compromise=find_compromise(tx, decision, outcome),
        **signing,
        **_describe_casting(tx, facts, outcome, now),
        **_describe_entry(tx, facts, reader) | (_describe_unchecked(tx, facts, reader) if terms.unchecked else {}),
        **_find_later_meetings(tx, facts, outcome),
        ratified_by=_name_ratifiers(tx, facts.ratification) if names and facts.ratification else {},
        reached=reached,
        periods=_describe_periods(tx, facts, outcome, now, in_full=reckon),
    )
    brief = _add_item_uploads(tx, decision, _add_correcting(tx, brief))
    brief = _add_stand_in(tx, facts, brief) if names and decision.state is DecisionState.OPEN else brief
    brief = _add_rulings_to_change(tx, brief) if has_outlook and certainty and reader == tx.act.person else brief
    return decision_shown(tx, _add_interest_notes(tx, decision, brief), decision, reader or tx.act.person)


def _list_seats(
    tx: Transaction, facts: DecisionFacts, terms: Terms, outcome: Outcome | None, reached: HowReached
) -> tuple[SeatBrief, ...]:
    """Those who only agreed have no choice to show. A proxy vote that its member gave keeps its own."""
    seats = seat_briefs(facts, terms, outcome, displaced=find_displaced_seats(tx, facts) if outcome else frozenset())
    if not reached.was_agreed:
        return seats
    agreeing = {vote.seat for votes in (facts.ballots, facts.proxy_votes) for vote in votes}
    return tuple(replace(seat, voted=None) if seat.seat in agreeing else seat for seat in seats)


def _add_successors(
    tx: Transaction, facts: DecisionFacts, terms: Terms, seats: tuple[SeatBrief, ...]
) -> tuple[SeatBrief, ...]:
    """A closed vote keeps the members that it opened with, but an unused vote may have passed to someone else."""
    unused = {seat.seat for seat in seats if seat.person and not seat.has_voted and seat.via is None}
    if facts.decision.state is not DecisionState.CLOSED or not unused:
        return seats
    voters = {ballot.cast_by for ballot in facts.ballots} | {response.person for response in facts.consensus.values()}
    joined = map_successors(tx, facts.decision, terms, facts.holders)
    successors = {seat: person for seat, person in joined.items() if seat in unused and person not in voters}
    return tuple(replace(seat, successor=successors[seat.seat]) if seat.seat in successors else seat for seat in seats)


def _add_stand_in(tx: Transaction, facts: DecisionFacts, brief: DecisionBrief) -> DecisionBrief:
    stand_in = describe_stand_in(brief.terms, facts)
    if stand_in is not None and brief.reader is not None and brief.reader.is_chair:
        stand_in = replace(stand_in, candidates=list_candidates(tx, facts, brief.reader.person.id))
    return replace(brief, stand_in=stand_in)


def _add_rulings_to_change(tx: Transaction, brief: DecisionBrief) -> DecisionBrief:
    if brief.reader is None:
        return brief
    changeable = list_changeable_rulings(tx, (conflict.id for conflict in brief.conflicts if conflict.ruling))
    return replace(brief, reader=replace(brief.reader, rulings_to_change=changeable))


def _add_correcting(tx: Transaction, brief: DecisionBrief) -> DecisionBrief:
    if brief.reader is None or brief.dispute is None:
        return brief
    return replace(brief, reader=add_correcting(tx, brief.dispute, brief.reader))


def _add_item_uploads(tx: Transaction, decision: Decision, brief: DecisionBrief) -> DecisionBrief:
    """Count the agenda's papers for the signatory of a motion that has been decided."""
    if brief.reader is None or not brief.reader.is_signatory or brief.outcome is None:
        return brief
    uploads = list_signatory_uploads(tx, decision, brief.reader.person.id)
    return replace(brief, upload_count=brief.upload_count + len(uploads))


def _add_interest_notes(tx: Transaction, decision: Decision, brief: DecisionBrief) -> DecisionBrief:
    if brief.reader is None or brief.outcome is None:
        return brief
    reader = brief.reader.person.id
    asked = [*(entry.decision for entry in brief.to_confirm), *(held.decision for held in brief.rules_to_confirm)]
    confirms_as_chair = reader == brief.presiding and awaits_chair(tx, decision, brief.terms, brief.outcome)
    if confirms_as_chair or reader in brief.signatories:
        asked.append(decision)
    return replace(brief, interest_notes={listed.id: list_interest_notes(tx, listed) for listed in asked})


def _read_reached(tx: Transaction, decision: Decision, outcome: Outcome | None) -> HowReached:
    """An open vote's brief is read after every ballot, so it reads nothing more."""
    return read_how_reached(tx, decision, outcome) if outcome else NOTHING_UNUSUAL


def _describe_periods(
    tx: Transaction, facts: DecisionFacts, outcome: Outcome | None, now: datetime, *, in_full: bool
) -> Periods:
    periods = periods_of(tx, facts.decision, outcome, now)
    if not closes_when_all_vote(tx.terms_on(facts.decision), facts):
        return periods
    return replace(periods, closes_early=True, is_closing=in_full and is_in_last_wait(tx, facts))


def _describe_ratifying(tx: Transaction, facts: DecisionFacts, now: datetime) -> dict[str, Any]:
    return {"asked_meeting": may_be_asked(tx, facts.decision, now), "answered": answered(tx, facts)}


def _name_people(
    tx: Transaction,
    facts: DecisionFacts,
    signing: Mapping[str, Any],
    recorded: tuple[RecordedVote, ...],
    officers: Iterable[str],
    *,
    with_proposer: bool,
) -> dict[str, Any]:
    is_shown = with_proposer and facts.decision.channel is not Channel.URGENT
    proposer = find_proposer(tx, facts.decision) if is_shown else ""
    return {"proposed_by": proposer, "names": _load_names(tx, facts, signing, recorded, (proposer, *officers))}


def _describe_recorded(tx: Transaction, facts: DecisionFacts, recorded: tuple[RecordedVote, ...]) -> dict[str, Any]:
    meeting = tx.meeting(facts.room.meeting) if recorded and facts.room else None
    return {
        "recorded": recorded,
        "endings": read_endings(tx, facts),
        "counted_by": _find_counter(tx, facts),
        "meeting_at": meeting.held_at if meeting else None,
        "taken_down": frozenset(vote.ballot for vote in recorded).intersection(facts.live_votes if recorded else ()),
    }


def _find_counter(tx: Transaction, facts: DecisionFacts) -> str:
    stored = tx.unnamed_count(facts.decision.id) if facts.unnamed else None
    return stored.recorded_by if stored else ""


def _describe_stage(facts: DecisionFacts) -> dict[str, Any]:
    return {
        "consenting": facts.consenting,
        "needs_no_vote": facts.needs_no_vote,
        "statements": facts.statements,
        "steps": facts.steps,
        "room": facts.room,
    }


def _describe_turnout(facts: DecisionFacts, terms: Terms) -> dict[str, Any]:
    is_open = facts.decision.state is DecisionState.OPEN
    return {
        "votes_received": len(facts.responded),
        "free_proxies": frozenset(proxy.id for proxy in facts.proxies if proxy.instruction is None),
        "outstanding": list_outstanding_votes(terms, facts) if is_open else (),
    }


def _describe_replaced(tx: Transaction, decision: Decision) -> Replaced | None:
    """Describe the decision that this one would replace or, failing that, reopens. A chair's action does neither."""
    if decision.channel is Channel.URGENT:
        return None
    replaced = list_replaced(tx, decision)
    earlier = next(iter(replaced), None) or (tx.decision(decision.again_of) if decision.again_of else None)
    if earlier is None:
        return None
    if (original := find_rescinded(tx, decision)) is not None:
        successors, title = list_successors(tx, original), to_everybody(original).title
        is_ended, in_force = any(later.rescinds for later in successors), not successors and can_rescind(tx, original)
        return Replaced(ref=original.ref, title=title, halted=is_ended, in_force=in_force)
    announced = earlier.outcome if earlier.withdrawn_at is None else None
    follows = announced is not None and (announced.result is Result.CARRIED or bool(announced.waiting_for))
    commitments = list_commitments(tx, [earlier])
    refused = (ratification := ratified_since(tx, earlier)) is not None and not ratification.ratified
    committed = any(
        entry.pence and entry.decision.opened_at < decision.opened_at
        for entry in commitments
        if not entry.state.is_in_force and entry.decision.confidential is None
    )
    halted = follows and not refused and decision.id in {later.id for later in list_successors(tx, earlier)}
    title, disputed = to_everybody(earlier).title, led_to_dispute(tx, earlier.id)
    in_force = read_status(tx, earlier).state in IN_FORCE
    return Replaced(
        ref=earlier.ref,
        title=title,
        halted=halted,
        disputed=disputed,
        in_force=in_force,
        committed=committed,
        others=tuple(version.ref for version in replaced[1:]),
    )


def _describe_casting(tx: Transaction, facts: DecisionFacts, outcome: Outcome | None, now: datetime) -> dict[str, Any]:
    """Return who has the casting vote on a waiting tie, and until when, or else whose it was."""
    if not needs_casting_vote(tx, facts.decision, outcome):
        voter = find_casting_voter(tx, facts) if facts.casting_ended is CastingEnd.LAPSED else None
        return {"has_casting_passed": has_casting_passed(tx, facts), "casting_held_by": _list_held_by(facts, voter)}
    voter = find_casting_voter(tx, facts) if find_casting_end(tx, facts, now) is None else None
    return {
        "casting_by": voter.person if voter else "",
        "casting_until": find_casting_deadline(tx, facts),
        "is_casting_on_hold": voter is not None and is_awaiting_ruling(tx, facts, voter),
        "casting_held_by": _list_held_by(facts, voter),
    }


def _list_held_by(facts: DecisionFacts, voter: Presider | None) -> frozenset[str]:
    return frozenset(conflict.seat for conflict in list_unruled_interests(facts, voter)) if voter else frozenset()


def _describe_unchecked(tx: Transaction, facts: DecisionFacts, reader: str | None) -> dict[str, Any]:
    asked, confirmers = map_rule_confirmers(tx, facts.decision), dict[str, tuple[str, ...]]()
    for person, rules in asked.items():
        confirmers |= {rule.id: (*confirmers.get(rule.id, ()), person) for rule in rules}
    held = list_held_results(tx, facts.decision, reader) if reader and reader in asked else ()
    return {"rule_answers": facts.rule_answers, "rule_confirmers": confirmers, "rules_to_confirm": held}


def _describe_entry(tx: Transaction, facts: DecisionFacts, reader: str | None) -> dict[str, Any]:
    """Return who recorded a result that is to be confirmed, and who is asked to confirm what."""
    if facts.entry is None or not is_answerable(tx, facts.decision):
        return {
            "entry": facts.entry,
            "hold": facts.decision.hold,
            "waiting_answer": find_waiting_answer(tx, facts.decision),
            "is_unannounced": is_unannounced(tx, facts.decision),
        }
    confirmers = list_confirmers(tx, facts)
    requests: list[list[WaitingEntry]] = []
    if reader and reader in confirmers:
        requests = list_requests(tx, facts.room.meeting)[reader] if facts.room else [list_action_request(tx, facts)]
    own = (request for request in requests if any(entry.decision.id == facts.decision.id for entry in request))
    return {
        "entry": facts.entry,
        "hold": facts.decision.hold,
        "is_unannounced": is_unannounced(tx, facts.decision),
        "entered_by": list_authors(facts),
        "has_late_departure": bool(facts.departures),
        "confirmers": confirmers,
        "can_withdraw_entry": reader in list_withdrawers(tx, facts),
        "to_confirm": tuple(next(own, ())),
    }


def _name_ratifiers(tx: Transaction, answer: Ratification) -> dict[str, str]:
    present = map_members_at(tx, answer.meeting, answer.at + timedelta(seconds=1))  # The list is stored with it.
    if answer.vote is not None and answer.vote.acting:
        present |= map_deputies_at(tx, answer.meeting, answer.vote.acting, tx.answer_given_at(answer))
    names = tx.names_at(tx.people(present.values()).values(), answer.at)
    return {seat: names[person] for seat, person in present.items() if person in names}


def _find_later_meetings(tx: Transaction, facts: DecisionFacts, outcome: Outcome | None) -> dict[str, Any]:
    """Return when a closed decision was put to a meeting for ratification, or the meeting that it was referred to."""
    decision = facts.decision
    if facts.ratification is not None:
        count = count_refusal(tx, decision, facts.ratification)
        return {
            "ratified_at": date_ratification(tx, facts.ratification),
            "refusal_count": count,
            "is_ratification_unannounced": is_ratification_unannounced(tx, decision),
        }
    if outcome is None or outcome.result not in (Result.REFERRED, Result.DEFERRED):
        return {}
    listed = {item.meeting for item in tx.matter_items(decision.matter) if item.state is not ItemState.NOT_TAKEN}
    origin = facts.room.meeting if facts.room else None
    later = (
        meeting for meeting in tx.meetings(decision.body, after=date_decision(tx, decision)) if meeting.id != origin
    )
    return {"referred_to": next((meeting for meeting in later if meeting.id in listed), None)}


def _ratifies(outcome: Outcome | None) -> bool:
    return outcome is not None and Waiting.RATIFICATION in outcome.waiting_for


def _describe_signing(tx: Transaction, facts: DecisionFacts, terms: Terms, outcome: Outcome | None) -> dict[str, Any]:
    """If a signature is awaited, return who is asked to sign, or who can name a signatory if there is none."""
    if outcome is None or Waiting.SIGNATURE not in outcome.waiting_for:
        return {}
    if signers := signatories(tx, terms, facts):
        asked_at = find_first_asked(tx, "signature-request", facts.decision, signers)
        return {"signatories": signers, "signature_asked_at": asked_at}
    return {"unsigned": naming_of(tx, get_body(tx, facts.decision), terms)}


def _describe_opening(tx: Transaction, decision: Decision, terms: Terms) -> dict[str, Any]:
    """Return the brief's fields for what was fixed at the opening, and for the decision's current state."""
    may_become_spending = decision.state is DecisionState.OPEN and not decision.amount_pence
    body = get_body(tx, decision)
    budgets, preset = find_report_options(tx, body, decision) if may_become_spending else ((), "")
    return {
        "id": decision.id,
        "ref": decision.ref,
        "body": body,
        "title": decision.title,
        "earlier_titles": decision.titles[:-1],
        "text": decision.text,
        "decision_class": decision.judged_as,
        "class_title": get_class_title(terms, decision.judged_as),
        "opened_as": decision.decision_class,
        "channel": decision.channel,
        "amount_pence": with_cost(tx, decision).amount_pence,
        "cost_confirmed_by": decision.cost_confirmed_by or "",
        "spending": find_spending_status(tx, decision),
        "reason": decision.reason,
        "plan_line": decision.plan_line,
        "budgets": budgets,
        "preset_budget": preset,
        "confidential": decision.confidential,
        "consulted": decision.consulted,
        "papers": decision.papers,
        **_describe_uploads_and_restart(tx, decision, terms),
        "corrected_as": decision.corrected_as,
        "approvals": approvals_missing(tx, decision),
        "opened_by": decision.opened_by,
        "opened_for": _name_covered_officer(tx, decision),
        "opened_at": decision.opened_at,
        "closes_at": decision.closes_at,
        "zone": decision.zone,
        "state": decision.current_state,
        "withdrawal": describe_withdrawal(tx, decision),
        "corrects": _find_corrected(tx, decision),
        "closed_at": decision.closed_at,
        "dated_at": date_decision(tx, decision) if decision.channel is Channel.MEETING else None,
        "check": words_at_close(tx, decision.id) if decision.state is DecisionState.CLOSED else "",
        "terms": terms,
        "rescinds": bool(decision.rescinds),
        "in_place_of": _describe_replaced(tx, decision),
        "rejected_as": find_rejection(tx, decision),
        "denied_links": list_denied_links(tx, decision),
    }


def _name_covered_officer(tx: Transaction, decision: Decision) -> str:
    if decision.channel is not Channel.REMOTE:
        return ""
    if any(elector.person == decision.opened_by for elector in tx.electorate(decision.id)):
        return ""
    officer = find_covered_officer(tx, decision.body, tx.terms_on(decision), decision.opened_by, decision.opened_at)
    return user.name if officer and (user := tx.person(officer)) else ""


def _find_corrected(tx: Transaction, decision: Decision) -> str:
    earlier = tx.decision(decision.again_of) if decision.again_of and decision.channel is Channel.URGENT else None
    return earlier.ref if earlier is not None and earlier.corrected_as == decision.ref else ""


def _describe_uploads_and_restart(tx: Transaction, decision: Decision, terms: Terms) -> dict[str, Any]:
    is_withdrawn = decision.state is DecisionState.WITHDRAWN and decision.channel is Channel.REMOTE
    return {
        "upload_count": len((decision.uploads or "").split()),
        "can_restart": is_withdrawn and not decision.corrected_as and not tx.opened_again(decision.id),
        "was_urgent": decision.state is not DecisionState.OPEN and is_urgent(terms, decision),
    }


def _describe_reader(
    tx: Transaction, facts: DecisionFacts, reader: str, presiding: Presider | None, *, in_full: bool
) -> ReaderBrief:
    terms = tx.terms_on(facts.decision)
    brief = reader_on(tx, facts, terms, reader, presiding.person if presiding else None)
    if not in_full:
        return brief
    brief = add_register_matches(tx, facts, brief, presiding.person if presiding else None)
    is_open = facts.decision.state is DecisionState.OPEN
    adds_papers = is_open and check_may_change_papers(tx, facts.decision, terms, reader) is None
    return add_extending(tx, facts, terms, replace(brief, adds_papers=adds_papers))


def _build_outlook(
    facts: DecisionFacts, terms: Terms, reader: str | None, now: datetime, *, certainty: bool
) -> Outlook:
    """Return the outlook for the reader's seat, timed after the last ballot and before the deadline."""
    held = [seat for seat, person in facts.holders.items() if person == reader and reader is not None]
    held.sort(key=lambda seat: not terms.seat(seat).votes)
    at = max([now, *(ballot.cast_at + _MOMENT for ballot in facts.ballots)])
    if facts.decision.closes_at is not None:
        at = min(at, facts.decision.closes_at - _MOMENT)
    pending = sorted({conflict.seat for conflict in facts.conflicts if conflict.ruling is None})
    return outlook(terms, build_record(facts), at, held[0] if held else None, pending=pending, certainty=certainty)


def _list_conflicts(tx: Transaction, facts: DecisionFacts, terms: Terms) -> tuple[ConflictBrief, ...]:
    """List the declared interests, with who must rule while the vote is open or the result awaits a ruling."""
    running = facts.decision.state is DecisionState.OPEN
    unruled = [conflict for conflict in facts.conflicts if conflict.ruling is None] if running else awaited(tx, facts)
    return tuple(
        describe_conflict(tx, facts.decision, terms, conflict, pending=conflict in unruled)
        for conflict in facts.conflicts
        if not is_mistaken_entry(tx, conflict)
    )


def describe_conflict(
    tx: Transaction, decision: Decision, terms: Terms, conflict: Conflict, *, pending: bool
) -> ConflictBrief:
    presiding = presiding_over(tx, decision, terms, conflict) if pending else None
    is_settled = decision.state is not DecisionState.OPEN or conflict.in_error is not None
    return ConflictBrief(
        id=conflict.id,
        seat=conflict.seat,
        declared_by=conflict.declared_by,
        kind=conflict.kind,
        nature=conflict.nature,
        declared_at=conflict.declared_at,
        ruling=conflict.ruling,
        ruled_by=conflict.ruled_by,
        ruled_at=conflict.ruled_at,
        asked=presiding.person if presiding else None,
        asked_as=presiding.as_what if presiding else "",
        of_member=conflict.bars_seat,
        raised_by=conflict.raised_by,
        recorded_by=conflict.recorded_by,
        in_error=conflict.in_error,
        entered_by=find_recorder(tx, conflict, decision.matter) if is_settled else None,
    )


def _list_proxies(facts: DecisionFacts, terms: Terms, reader: str | None) -> tuple[LodgedProxy, ...]:
    """Return the proxies, with their instructions only if the terms show how people voted."""
    if facts.decision.state is DecisionState.CLOSED and terms.ballots.shown != "never":
        return facts.proxies
    return tuple(_hide_instruction(proxy, reader) for proxy in facts.proxies)


def _find_proxy_choices(facts: DecisionFacts, reader: str | None) -> dict[str, tuple[Choice, str]]:
    """Return the choice and vote reference for each free proxy that the reader has used, by proxy ID."""
    return {vote.proxy: (vote.choice, vote.id) for vote in facts.proxy_votes if vote.cast_by == reader}


def _load_names(
    tx: Transaction,
    facts: DecisionFacts,
    signing: Mapping[str, Any],
    recorded: tuple[RecordedVote, ...],
    others: Iterable[str],
) -> dict[str, str]:
    """Return the names of the members, signatories and everyone who acted, as at the close if it is closed."""
    sitting = [person for person in facts.holders.values() if person is not None]
    acted = [*(vote.cast_by for vote in facts.ballots), *(vote.lodged_by for vote in facts.proxies_in_force)]
    acted += [step.person for step in (facts.signature, *facts.steps) if step is not None]
    acted += filter(None, [facts.decision.withdrawn_by])
    acted += [facts.decision.opened_by, *(conflict.declared_by for conflict in facts.conflicts)]
    acted += filter(None, (*others, _find_counter(tx, facts), facts.decision.cost_confirmed_by))
    acted += [entry.recorded_by for entry in (*recorded, facts.ratification) if entry is not None]
    acted += [who for conflict in facts.conflicts for who in (conflict.ruled_by, conflict.recorded_by) if who]
    if facts.decision.state is not DecisionState.OPEN:
        acted += filter(None, (find_recorder(tx, conflict, facts.decision.matter) for conflict in facts.conflicts))
    acted += [nomination.person for nomination in facts.nominations]
    acted += [*facts.alternates.values(), *(proxy.holder_person for proxy in facts.proxies)]
    acted += signing["unsigned"].people if "unsigned" in signing else signing.get("signatories", ())
    acted += [link.reviewed_by for link in list_denied_links(tx, facts.decision) if link.reviewed_by]
    acted += [answer.person for answer in facts.rule_answers]
    acted += map_rule_confirmers(tx, facts.decision)
    acted += list_confirmers(tx, facts) if facts.room is None and facts.entry is not None else ()
    known, closed = tx.people([*sitting, *acted]), facts.decision.closed_at
    if closed is not None:
        return tx.names_at(known.values(), closed)
    return {ident: profile.name for ident, profile in known.items()}


def _recorded(tx: Transaction, facts: DecisionFacts, reader: str | None) -> tuple[RecordedVote, ...]:
    """Return the recorded votes. Evidence can reveal the choice, so only the member and the recorder see it."""
    votes = tx.recorded_votes(facts.decision.id)
    return tuple(vote if reader in {vote.person, vote.recorded_by} else replace(vote, evidence="") for vote in votes)


def _hide_instruction(proxy: LodgedProxy, reader: str | None) -> LodgedProxy:
    """Remove a proxy's instruction, except for the member who gave it."""
    return proxy if proxy.lodged_by == reader else replace(proxy, instruction=None, unconfirmed_from=None)
