"""Build the read model of a decision and its seats, limited to what one reader may see."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.facts.record import CastingEnd, Channel, Choice
from bot.rules.forecast.progress import Outlook, outlook
from bot.rules.terms.bands import get_class_title
from bot.rules.terms.parts import Terms
from bot.services.agenda.papers import list_signatory_uploads
from bot.services.alternates.stand_ins import describe_stand_in, list_candidates
from bot.services.briefs.decision import (
    CastingBrief,
    ConfirmingBrief,
    ConflictBrief,
    DecisionBrief,
    RatifyingBrief,
    RecordingBrief,
    Replaced,
    SeatBrief,
    SigningBrief,
    UncheckedBrief,
    describe_comments,
    seat_briefs,
)
from bot.services.briefs.interest_notes import list_interest_notes
from bot.services.briefs.readers import (
    ReaderBrief,
    add_correcting,
    add_ending,
    add_extending,
    add_register_matches,
    reader_on,
)
from bot.services.briefs.redacted import decision_shown
from bot.services.checks.fields import with_own_currency
from bot.services.conflicts.declaring_and_ruling import list_changeable_rulings
from bot.services.decisions.casting_vote import awaits_chair
from bot.services.decisions.chairs_action import find_rejection, list_denied_links
from bot.services.decisions.editing import check_may_change_papers
from bot.services.decisions.signature import signatories
from bot.services.decisions.spending_flags import money_brief
from bot.services.ledger.budgets import funding_of, read_signing_balances
from bot.services.ledger.spending import EVERYONE, find_report_options, find_spending_status, list_commitments
from bot.services.matters.interests import find_recorder, is_mistaken_entry
from bot.services.participants.attendance import map_deputies_at, map_members_at
from bot.services.participants.confidentiality import to_everybody
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import date_decision, date_ratification
from bot.services.participants.meeting_roles import find_officer_started_for
from bot.services.participants.presiding import Presider, presider, presiding_over
from bot.services.participants.seats import map_successors
from bot.services.results.checkpoints import words_at_close
from bot.services.results.denials import ratified_since, read_endings
from bot.services.results.disputes import (
    can_rescind,
    dispute_of,
    is_in_force,
    list_replaced,
    list_revived_by_refusal,
    list_successors,
)
from bot.services.results.facts import DecisionFacts, get_body, is_spending
from bot.services.results.how_reached import NOTHING_UNUSUAL, HowReached, find_proposer, read_how_reached
from bot.services.results.meeting_records import find_waiting_answer
from bot.services.results.outcomes import approvals_missing, find_rescinded, list_versions, outcome_now
from bot.services.results.periods import Periods, closes_when_all_vote, is_in_last_wait, is_urgent, periods_of
from bot.services.results.ratification_meetings import may_be_asked
from bot.services.results.ratification_votes import count_refusal
from bot.services.results.referrals import find_compromise, led_to_dispute
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.second_person import is_answerable, list_authors, list_confirmers, list_withdrawers
from bot.services.results.signatories import naming_of
from bot.services.results.status import IN_FORCE, is_ratification_unannounced, is_unannounced, read_status, with_cost
from bot.services.results.ties import (
    find_casting_deadline,
    find_casting_end,
    find_casting_voter,
    has_casting_passed,
    is_awaiting_ruling,
    list_unruled_interests,
    needs_casting_vote,
)
from bot.services.results.voters import list_outstanding_votes
from bot.services.results.withdrawals import describe_withdrawal
from bot.services.shared_writes.confirmations import (
    WaitingEntry,
    list_action_request,
    list_held_results,
    list_requests,
    map_rule_confirmers,
)
from bot.services.shared_writes.messages import find_first_asked
from bot.services.shared_writes.ruling_requests import answered, awaited
from bot.services.shared_writes.set_aside_votes import find_displaced_seats
from storage.facts import Conflict, Decision, DecisionState, ItemState, LodgedProxy, Meeting, Ratification, RecordedVote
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
    is_open, is_closed = decision.state is DecisionState.OPEN, decision.state is DecisionState.CLOSED
    is_full, has_outlook = reckon or is_closed, reckon and is_open
    names, viewer = names or is_full, reader or (EVERYONE if decision.confidential is None else tx.act.person)
    facts, body, terms = load_facts(tx, decision), get_body(tx, decision), _read_terms(tx, decision)
    outcome, presiding = outcome_now(tx, facts), presider(tx, decision, terms)
    signing, recording = _describe_signing(tx, facts, terms, outcome), _describe_recording(tx, facts, reader)
    reached = _read_reached(tx, decision, outcome)
    seats = _add_successors(tx, facts, terms, _list_seats(tx, facts, terms, outcome, reached))
    proposer = find_proposer(tx, decision) if is_full and decision.channel is not Channel.URGENT else ""
    others = (proposer, *reached.officers, *(seat.successor for seat in seats if seat.successor))
    budgets, preset = find_report_options(tx, body, decision) if is_open and not decision.amount_pence else ((), "")
    comments, comment_count = describe_comments(tx, decision, reader or "") if is_full else ((), 0)
    brief = DecisionBrief(
        decision=decision,
        casting=_describe_casting(tx, facts, outcome, now),
        signing=signing,
        ratifying=_describe_ratifying(tx, facts, outcome, now, with_names=names),
        recording=recording,
        confirming=_describe_confirming(tx, facts, reader),
        unchecked=_describe_unchecked(tx, facts, reader) if terms.unchecked else UncheckedBrief(),
        body=body,
        terms=terms,
        class_title=get_class_title(terms, decision.judged_as),
        opened_for=_name_covered_officer(tx, decision),
        proposed_by=proposer,
        dated_at=date_decision(tx, decision) if decision.channel is Channel.MEETING else None,
        upload_count=len((decision.uploads or "").split()),
        comments=comments,
        comment_count=comment_count,
        # Money.
        amount_pence=with_cost(tx, decision).amount_pence,
        spending=find_spending_status(tx, decision),
        budgets=budgets,
        preset_budget=preset,
        funding=funding_of(tx, decision, reader=viewer),
        balances=read_signing_balances(tx, decision, viewer) if reader in signing.signatories else None,
        money=money_brief(tx, decision, presiding.person if presiding else None),
        # People.
        reader=_describe_reader(tx, facts, reader, presiding, in_full=reckon) if reader else None,
        presiding=presiding.person if presiding else None,
        seats=seats,
        room=facts.room,
        attendees=tx.attendees(body.id),
        names=_load_names(tx, facts, signing, recording, others) if names else {},
        conflicts=_list_conflicts(tx, facts, terms),
        nominations=facts.nominations,
        proxies=_list_proxies(facts, terms, reader),
        free_proxies=frozenset(proxy.id for proxy in facts.proxies if proxy.instruction is None),
        chosen=_find_proxy_choices(facts, reader),
        # The vote.
        outlook=_build_outlook(facts, terms, now, certainty=certainty) if has_outlook else None,
        periods=_describe_periods(tx, facts, outcome, now, in_full=reckon),
        votes_received=len(facts.responded),
        outstanding=list_outstanding_votes(terms, facts) if is_open else (),
        consenting=facts.consenting,
        needs_no_vote=facts.needs_no_vote,
        statements=facts.statements,
        steps=facts.steps,
        # How it ended, and what followed.
        outcome=outcome,
        reached=reached,
        check=words_at_close(tx, decision.id) if is_closed else "",
        was_urgent=not is_open and is_urgent(terms, decision),
        approvals=approvals_missing(tx, decision),
        signature=facts.signature,
        ratification=None if facts.fallen else facts.ratification,
        next_meeting=next(iter(tx.meetings(body.id, after=now)), None),
        referred_to=_find_referral_meeting(tx, facts, outcome),
        compromise=find_compromise(tx, decision, outcome),
        dispute=dispute_of(tx, facts),
        withdrawal=describe_withdrawal(tx, decision),
        can_restart=_can_restart(tx, decision),
        # Other decisions.
        in_place_of=_describe_replaced(tx, decision),
        corrects=_find_corrected(tx, decision),
        rejected_as=find_rejection(tx, decision),
        denied_links=list_denied_links(tx, decision),
    )
    brief = _add_item_uploads(tx, _add_correcting(tx, brief))
    brief = _add_stand_in(tx, facts, brief) if names and is_open else brief
    brief = _add_rulings_to_change(tx, brief) if has_outlook and certainty and reader == tx.act.person else brief
    return decision_shown(tx, _add_interest_notes(tx, brief), decision, reader or tx.act.person)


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
    changeable = list_changeable_rulings(
        tx, (conflict.declaration.id for conflict in brief.conflicts if conflict.declaration.ruling)
    )
    return replace(brief, reader=replace(brief.reader, rulings_to_change=changeable))


def _add_correcting(tx: Transaction, brief: DecisionBrief) -> DecisionBrief:
    if brief.reader is None or brief.dispute is None:
        return brief
    return replace(brief, reader=add_correcting(tx, brief.dispute, brief.reader))


def _add_item_uploads(tx: Transaction, brief: DecisionBrief) -> DecisionBrief:
    """Count the agenda's papers for the signatory of a motion that has been decided."""
    if brief.reader is None or not brief.reader.is_signatory or brief.outcome is None:
        return brief
    uploads = list_signatory_uploads(tx, brief.decision, brief.reader.person.id)
    return replace(brief, upload_count=brief.upload_count + len(uploads))


def _add_interest_notes(tx: Transaction, brief: DecisionBrief) -> DecisionBrief:
    if brief.reader is None or brief.outcome is None:
        return brief
    decision, reader = brief.decision, brief.reader.person.id
    asked = [
        *(entry.decision for entry in brief.confirming.to_confirm),
        *(held.decision for held in brief.unchecked.to_confirm),
    ]
    confirms_as_chair = reader == brief.presiding and awaits_chair(tx, decision, brief.terms, brief.outcome)
    if confirms_as_chair or reader in brief.signing.signatories:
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


def _describe_ratifying(
    tx: Transaction, facts: DecisionFacts, outcome: Outcome | None, now: datetime, *, with_names: bool
) -> RatifyingBrief:
    decision, answer = facts.decision, facts.ratification
    is_awaited = outcome is not None and Waiting.RATIFICATION in outcome.waiting_for
    return RatifyingBrief(
        asked_meeting=may_be_asked(tx, decision, now) if is_awaited else None,
        answered=answered(tx, facts) if is_awaited else None,
        at=date_ratification(tx, answer) if answer else None,
        names=_name_ratifiers(tx, answer) if answer and with_names else {},
        refusal_count=count_refusal(tx, decision, answer) if answer else None,
        is_unannounced=answer is not None and is_ratification_unannounced(tx, decision),
    )


def _describe_recording(tx: Transaction, facts: DecisionFacts, reader: str | None) -> RecordingBrief:
    votes = _recorded(tx, facts, reader)
    meeting = tx.meeting(facts.room.meeting) if votes and facts.room else None
    return RecordingBrief(
        votes=votes,
        taken_down=frozenset(vote.ballot for vote in votes).intersection(facts.live_votes if votes else ()),
        counted_by=_find_counter(tx, facts),
        meeting_at=meeting.held_at if meeting else None,
        endings=read_endings(tx, facts),
    )


def _find_counter(tx: Transaction, facts: DecisionFacts) -> str:
    stored = tx.unnamed_count(facts.decision.id) if facts.unnamed else None
    return stored.recorded_by if stored else ""


def _describe_replaced(tx: Transaction, decision: Decision) -> Replaced | None:
    """Describe the decision that this one would replace or, failing that, reopens. A chair's action does neither."""
    if decision.channel is Channel.URGENT:
        return None
    replaced = list_replaced(tx, decision)
    earlier = next(iter(replaced), None) or (tx.decision(decision.again_of) if decision.again_of else None)
    if earlier is None:
        return None
    if (original := find_rescinded(tx, decision)) is not None:
        return _describe_rescinded(tx, decision, original)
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
    revived = list_revived_by_refusal(tx, decision) if halted and tx.signature(decision.id) is None else ()
    return Replaced(
        ref=earlier.ref,
        title=title,
        halted=halted,
        disputed=disputed,
        in_force=in_force,
        committed=committed,
        others=tuple(version.ref for version in replaced[1:]),
        id=earlier.id,
        amount_pence=_get_public_cost(tx, earlier),
        revived=tuple((version.ref, _get_public_cost(tx, version)) for version in revived),
    )


def _describe_rescinded(tx: Transaction, rescission: Decision, original: Decision) -> Replaced:
    successors = list_successors(tx, original)
    later = (row for row in list_versions(tx, original) if row.opened_at > rescission.opened_at and not row.rescinds)
    return Replaced(
        id=original.id,
        ref=original.ref,
        title=to_everybody(original).title,
        halted=any(successor.rescinds for successor in successors),
        in_force=not successors and can_rescind(tx, original),
        amount_pence=_get_public_cost(tx, original),
        is_spending=original.confidential is None and is_spending(tx, original),
        is_put_again=any(row.state is DecisionState.OPEN or is_in_force(tx, row) for row in later),
    )


def _get_public_cost(tx: Transaction, decision: Decision) -> int | None:
    return with_cost(tx, decision).amount_pence if decision.confidential is None else None


def _describe_casting(tx: Transaction, facts: DecisionFacts, outcome: Outcome | None, now: datetime) -> CastingBrief:
    """Return who has the casting vote on a waiting tie, and until when, or else whose it was."""
    if not needs_casting_vote(tx, facts.decision, outcome):
        voter = find_casting_voter(tx, facts) if facts.casting_ended is CastingEnd.LAPSED else None
        return CastingBrief(has_passed=has_casting_passed(tx, facts), held_by=_list_held_by(facts, voter))
    voter = find_casting_voter(tx, facts) if find_casting_end(tx, facts, now) is None else None
    return CastingBrief(
        by=voter.person if voter else "",
        until=find_casting_deadline(tx, facts),
        is_on_hold=voter is not None and is_awaiting_ruling(tx, facts, voter),
        held_by=_list_held_by(facts, voter),
    )


def _list_held_by(facts: DecisionFacts, voter: Presider | None) -> frozenset[str]:
    return frozenset(conflict.seat for conflict in list_unruled_interests(facts, voter)) if voter else frozenset()


def _describe_unchecked(tx: Transaction, facts: DecisionFacts, reader: str | None) -> UncheckedBrief:
    asked, confirmers = map_rule_confirmers(tx, facts.decision), dict[str, tuple[str, ...]]()
    for person, rules in asked.items():
        confirmers |= {rule.id: (*confirmers.get(rule.id, ()), person) for rule in rules}
    held = list_held_results(tx, facts.decision, reader) if reader and reader in asked else ()
    return UncheckedBrief(answers=facts.rule_answers, confirmers=confirmers, to_confirm=held)


def _describe_confirming(tx: Transaction, facts: DecisionFacts, reader: str | None) -> ConfirmingBrief:
    """Return who recorded a result that is to be confirmed, and who is asked to confirm what."""
    if facts.entry is None or not is_answerable(tx, facts.decision):
        return ConfirmingBrief(
            entry=facts.entry,
            waiting_answer=find_waiting_answer(tx, facts.decision),
            is_unannounced=is_unannounced(tx, facts.decision),
        )
    confirmers = list_confirmers(tx, facts)
    requests: list[list[WaitingEntry]] = []
    if reader and reader in confirmers:
        requests = list_requests(tx, facts.room.meeting)[reader] if facts.room else [list_action_request(tx, facts)]
    own = (request for request in requests if any(entry.decision.id == facts.decision.id for entry in request))
    return ConfirmingBrief(
        entry=facts.entry,
        is_unannounced=is_unannounced(tx, facts.decision),
        entered_by=list_authors(facts),
        has_late_departure=bool(facts.departures),
        confirmers=confirmers,
        can_withdraw_entry=reader in list_withdrawers(tx, facts),
        to_confirm=tuple(next(own, ())),
    )


def _name_ratifiers(tx: Transaction, answer: Ratification) -> dict[str, str]:
    present = map_members_at(tx, answer.meeting, answer.at + timedelta(seconds=1))  # The list is stored with it.
    if answer.vote is not None and answer.vote.acting:
        present |= map_deputies_at(tx, answer.meeting, answer.vote.acting, tx.answer_given_at(answer))
    names = tx.names_at(tx.people(present.values()).values(), answer.at)
    return {seat: names[person] for seat, person in present.items() if person in names}


def _find_referral_meeting(tx: Transaction, facts: DecisionFacts, outcome: Outcome | None) -> Meeting | None:
    decision = facts.decision
    if facts.ratification is not None or outcome is None or outcome.result not in (Result.REFERRED, Result.DEFERRED):
        return None
    listed = {item.meeting for item in tx.matter_items(decision.matter) if item.state is not ItemState.NOT_TAKEN}
    origin = facts.room.meeting if facts.room else None
    later = (
        meeting for meeting in tx.meetings(decision.body, after=date_decision(tx, decision)) if meeting.id != origin
    )
    return next((meeting for meeting in later if meeting.id in listed), None)


def _describe_signing(tx: Transaction, facts: DecisionFacts, terms: Terms, outcome: Outcome | None) -> SigningBrief:
    """If a signature is awaited, return who is asked to sign, or who can name a signatory if there is none."""
    if outcome is None or Waiting.SIGNATURE not in outcome.waiting_for:
        return SigningBrief()
    if signers := signatories(tx, terms, facts):
        asked_at = find_first_asked(tx, "signature-request", facts.decision, signers)
        return SigningBrief(signatories=signers, asked_at=asked_at)
    return SigningBrief(unsigned=naming_of(tx, get_body(tx, facts.decision), terms))


def _name_covered_officer(tx: Transaction, decision: Decision) -> str:
    officer = find_officer_started_for(tx, decision)
    return user.name if officer and (user := tx.person(officer)) else ""


def _find_corrected(tx: Transaction, decision: Decision) -> str:
    earlier = tx.decision(decision.again_of) if decision.again_of and decision.channel is Channel.URGENT else None
    return earlier.ref if earlier is not None and earlier.corrected_as == decision.ref else ""


def _can_restart(tx: Transaction, decision: Decision) -> bool:
    is_withdrawn = decision.state is DecisionState.WITHDRAWN and decision.channel is Channel.REMOTE
    return is_withdrawn and not decision.corrected_as and not tx.opened_again(decision.id)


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
    brief = add_ending(tx, facts, terms, replace(brief, adds_papers=adds_papers))
    return add_extending(tx, facts, terms, brief)


def _build_outlook(facts: DecisionFacts, terms: Terms, now: datetime, *, certainty: bool) -> Outlook:
    """Return the outlook, timed after the last ballot and before the deadline."""
    at = max([now, *(ballot.cast_at + _MOMENT for ballot in facts.ballots)])
    if facts.decision.closes_at is not None:
        at = min(at, facts.decision.closes_at - _MOMENT)
    pending = sorted({conflict.seat for conflict in facts.conflicts if conflict.ruling is None})
    return outlook(terms, build_record(facts), at, pending=pending, certainty=certainty)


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
        declaration=conflict,
        asked=presiding.person if presiding else None,
        asked_as=presiding.as_what if presiding else "",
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
    signing: SigningBrief,
    recording: RecordingBrief,
    others: Iterable[str],
) -> dict[str, str]:
    """Return the names of the members, signatories and everyone who acted, as at the close if it is closed."""
    sitting = [person for person in facts.holders.values() if person is not None]
    acted = [*(vote.cast_by for vote in facts.ballots), *(vote.lodged_by for vote in facts.proxies_in_force)]
    acted += [step.person for step in (facts.signature, *facts.steps) if step is not None]
    acted += filter(None, [facts.decision.withdrawn_by])
    acted += [facts.decision.opened_by, *(conflict.declared_by for conflict in facts.conflicts)]
    acted += filter(None, (*others, recording.counted_by, facts.decision.cost_confirmed_by))
    acted += [entry.recorded_by for entry in (*recording.votes, facts.ratification) if entry is not None]
    acted += [who for conflict in facts.conflicts for who in (conflict.ruled_by, conflict.recorded_by) if who]
    if facts.decision.state is not DecisionState.OPEN:
        acted += filter(None, (find_recorder(tx, conflict, facts.decision.matter) for conflict in facts.conflicts))
    else:
        acted += tx.officers(facts.decision.body, SECRETARIAT)  # A refusal names one who acts for an absent Chair.
    acted += [nomination.person for nomination in facts.nominations]
    acted += [*facts.alternates.values(), *(proxy.holder_person for proxy in facts.proxies)]
    acted += signing.unsigned.people if signing.unsigned else signing.signatories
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
