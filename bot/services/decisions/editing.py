"""Edit a proposal's title, deadline or papers, or correct a mistake before anyone else has voted.

An edit keeps the votes and what was frozen. A correction withdraws the decision and opens another in its place. The
Chair can extend a vote once, while someone has yet to vote.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import enough_ask, seconders
from bot.rules.conduct.votes import latest_close, open_for
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel
from bot.rules.parsing.money import STERLING
from bot.rules.parsing.text import get_full_title
from bot.rules.terms.parts import Terms
from bot.services.agenda.later_business import choose_confidentiality, hide_false_starts
from bot.services.agenda.papers import GONE, CheckedFile, drop_upload
from bot.services.checks.fields import (
    REASON_LIMIT,
    TITLE_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    get_currency,
    parse_deadline,
    wrong_fields,
)
from bot.services.checks.permissions import PERMISSIONS, Role, check_permission, check_timing
from bot.services.decisions.costs import at_own_cost, money_named, pounds_named
from bot.services.decisions.form import attach_papers, check_room, store_files
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_ready, ready_to_open
from bot.services.decisions.opening_options import can_restart_for_chair
from bot.services.decisions.proposals import openers
from bot.services.decisions.reminders import list_vote_reminders, queue_vote_reminders
from bot.services.decisions.reopening import list_everybody, tell_those_who_acted
from bot.services.participants.confidentiality import can_read_decision, decision_told, is_form_kept_from
from bot.services.participants.decision_roles import SECRETARIAT, offices
from bot.services.participants.presiding import list_vote_managers
from bot.services.participants.viewers import find_visible_decision, get_viewer_roles
from bot.services.results.earlier_matters import NO_LINKS
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import PAPERS_CHANGED
from bot.services.results.ratification_meetings import passed_by
from bot.services.results.rules_input import load_facts
from bot.services.results.withdrawals import check_free_to_end, check_withdrawal, name_those_acting
from bot.services.shared_writes.messages import announce, send_confidential_copies
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision, DecisionState
from storage.facts.proposals import Proposal
from storage.queries.inbox import service_result
from storage.transaction import Transaction

RETITLED = "slack:decision:retitled"
_SCALED = re.compile(r"\b\d+(?:\.\d+)?[km]\b", re.IGNORECASE)
_NUMBER = re.compile(r"\d(?:[,.]?\d){2,}")
_YEAR = re.compile(r"(?:19|20)\d\d")

EXTENDED = "slack:decision:extended"
MORE_TIME = "more-time"
"""The reminder slot in which those who have yet to vote are told."""
MAX_EXTENSION = timedelta(days=7)

VOTE_CHANGED = "vote-changed"


# Correct a decision before anyone else has voted, by withdrawing it and opening the corrected version in its place.
# It can also be done later, as an amendment or in place of withdrawing the vote and starting another. The voting period
# then restarts and everyone votes again.


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectDecision:
    """A request to replace an open decision with the corrected version in `form`."""

    act: Act
    decision: str
    form: OpenDecision
    restarts: bool = False
    """The user has been told that others have taken part, and that their votes will not count."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MistakeCorrected:
    """The newly opened decision. `was` is the reference of the decision that it replaced."""

    decision: str
    ref: str
    was: str
    had_voted: bool = False
    """Whether the person who corrected it must vote again."""


def correct_decision(tx: Transaction, command: CorrectDecision) -> MistakeCorrected | Refusal | FieldErrors:
    """Withdraw an open decision and open its corrected version, atomically. Members are asked afresh.

    If the original reopened an earlier decision, the corrected version does too.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    person = command.act.person
    roles = offices(tx, decision, terms, person)
    finding = check_free_to_end(facts, terms, person) or _check_correctable(tx, facts, terms, roles, person)
    if finding is not None and not (command.restarts and may_restart(tx, facts, terms, roles, person)):
        finding = name_those_acting(tx, decision, finding, may=lambda who: can_restart_for_chair(tx, decision, who))
        return refuse(tx, "mistake", finding, decision)
    # A chair's action on the same spending must stay one commitment with the corrected vote.
    after = next((action.id for action in tx.opened_again(decision.id)), decision.again_of or "")
    form = replace(command.form, act=command.act, body=decision.body, after=after, matter=decision.matter)
    form = replace(form, rescinds=bool(decision.rescinds), papers_from=decision.id)
    # The vote that is corrected may be public by choice, although it follows a confidential decision.
    form = replace(
        form, confidential=choose_confidentiality(tx, form, NO_LINKS, decision.id), is_reason_preset=bool(after)
    )
    ready = ready_to_open(tx, form, corrects=decision.id)
    if isinstance(ready, Refusal | FieldErrors):
        return ready
    needed = seconders(at_own_cost(tx.terms(ready.body.terms), ready.draft), ready.draft.decision_class, form.channel)
    if needed is not None and needed != seconders(terms, decision.decision_class, decision.channel):
        return FieldErrors(errors={"class": enough_ask(terms, needed, ())})

    amended, is_for_opener = _has_responses(tx, facts, person), roles.isdisjoint({Role.OPENER, Role.CHAIR})
    tx.update_decision(decision.id, state=DecisionState.WITHDRAWN, processed_at=tx.now())
    opened = open_ready(tx, form, ready)
    tx.update_decision(decision.id, corrected_as=opened.ref)
    data = {"ref": decision.ref, "corrected_as": opened.ref}
    tx.log(decision.body, "slack:decision:withdrawn", data, decision=decision.id)
    send_confidential_copies(tx, decision)
    new = tx.decision(opened.decision) or decision
    hide_false_starts(tx, new)
    first = tx.decision(decision.id) or decision

    if amended or is_for_opener:
        notice: dict[str, object] = {"by": command.act.person, "amended": opened.ref}
        if new.confidential is None:
            notice["cost"] = new.amount_pence or 0
        if amended:
            announce(tx, "withdrawn", first, notice)
        tell_those_who_acted(tx, "withdrawn", first, notice, besides=[decision.opened_by])
    had_voted = any(ballot.cast_by == person for ballot in facts.ballots)
    return MistakeCorrected(decision=opened.decision, ref=opened.ref, was=decision.ref, had_voted=had_voted)


def may_correct(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str = "") -> bool:
    """Return whether someone with these roles may correct the decision now."""
    return _check_correctable(tx, facts, terms, roles, person) is None


def may_restart(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str) -> bool:
    """Return whether others' votes are all that prevents a correction, so that this person may start the vote again.

    Seconders carry over only to an amendment, so a vote that needs them must be withdrawn instead.
    """
    decision = facts.decision
    finding = check_free_to_end(facts, terms, person) or _check_correctable(tx, facts, terms, roles, person)
    is_seconded = seconders(terms, decision.decision_class, decision.channel) is not None
    return finding is not None and finding.code == "answers-are-in" and not is_seconded


def _check_correctable(
    tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str
) -> Finding | None:
    """Return the reason why the decision cannot be corrected, or None if it can."""
    decision = facts.decision
    is_open = decision.state is DecisionState.OPEN
    if is_open and roles.isdisjoint(PERMISSIONS["mistake"].roles) and can_restart_for_chair(tx, decision, person):
        roles |= {Role.CHAIR}
    if (finding := check_permission("mistake", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="mistake-at-meeting", met=False, facts={"ref": decision.ref}, reading="state")
    if terms.channels[decision.channel].amended is None and _has_responses(tx, facts, person):
        return Finding(code="answers-are-in", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _has_responses(tx: Transaction, facts: DecisionFacts, person: str) -> bool:
    """Return whether a correction would discard anything, such as a vote, a seconding or a declared interest.

    Deputies and proxies that come from a standing mandate do not count. Nor does the own vote of `person`, who is
    making the correction and is asked to vote again.
    """
    decision = facts.decision
    moved_on = any(step.at > decision.opened_at for step in facts.steps)
    seconded = seconders(tx.terms_on(decision), decision.decision_class, decision.channel) is not None
    if seconded or moved_on or facts.statements or facts.conflicts or tx.money_words(decision.id):
        return True
    has_cover = any(cover.mandate is None for cover in facts.nominations) or any(
        cover.mandate is None for cover in facts.proxies
    )
    if has_cover or facts.proxy_votes or any(ballot.cast_by != person for ballot in facts.ballots):
        return True
    ballots = tx.ballots(decision.id, live_only=False)
    return any(ballot.cast_by != person or ballot.capacity is not Capacity.SELF for ballot in ballots)


@dataclass(frozen=True, slots=True, kw_only=True)
class EditTitle:
    act: Act
    decision: str
    title: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class TitleEdited:
    decision: str
    ref: str


def edit_title(tx: Transaction, command: EditTitle) -> TitleEdited | Refusal | FieldErrors:
    """Give a decision a new title, and refresh the messages that show it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    finding = check_title_editable(tx, load_facts(tx, decision), terms, offices(tx, decision, terms, person), person)
    if finding is not None:
        return refuse(tx, "title", finding, decision)
    title = clean_text(command.title)
    if (error := check_new_title(decision, title, get_currency(tx, decision.body))) is not None:
        return FieldErrors(errors={"title": error})
    if title != decision.title:
        tx.update_decision(decision.id, title_history="\n".join((*decision.titles, title)))
        tx.log(decision.body, RETITLED, {"ref": decision.ref, "title": tx.text(title)}, decision=decision.id)
    return TitleEdited(decision=decision.id, ref=decision.ref)


def check_new_title(decision: Decision, title: str, currency: str = STERLING) -> Finding | None:
    if (error := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return error
    is_same_cost = _list_amounts(title, currency) == _list_amounts(get_full_title(decision.title), currency)
    return None if is_same_cost else Finding(code="title-changes-amount", met=False, reading="entry")


def check_title_editable(
    tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str
) -> Finding | None:
    """Return the reason why this person can't edit the title now, or None if they can."""
    decision = facts.decision
    if (finding := check_permission("title", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="title-of-motion", met=False, reading="state")
    if person in facts.ruled.people or person in facts.unruled.people:
        return Finding(code="title-with-interest", met=False, reading="state")
    return Finding(code="title-minuted", met=False, reading="state") if _is_minuted(tx, decision) else None


def _is_minuted(tx: Transaction, decision: Decision) -> bool:
    """Return whether minutes that could name the decision, under an item or in their financial log, are approved."""
    if decision.closed_at is None:
        return False
    meetings = [meeting.id for meeting in tx.meetings(decision.body, after=decision.closed_at)]
    meetings += [item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    return any(sitting is not None and sitting.has_approved_minutes for sitting in map(tx.sitting, meetings))


def _list_amounts(title: str, currency: str) -> list[int | str]:
    """List the sums in a title, then any other number that could be read as one: 50k, or three digits and no year."""
    amounts: list[int | str] = []
    while written := money_named(title, currency):
        amounts.append(pounds_named(written, currency).get(written, written.casefold()))
        title = title.replace(written, " ", 1)
    numbers = (*_NUMBER.findall(title), *_SCALED.findall(title))
    return [*amounts, *(number for number in numbers if not _YEAR.fullmatch(number))]


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtendVote:
    """`date` and `time` are the new deadline as it was entered, in the vote's time zone."""

    act: Act
    decision: str
    date: str
    time: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteExtended:
    """`passed_meeting` is the start of the meeting that would have ratified it, if voting now ends after that."""

    decision: str
    ref: str
    closes_at: str
    zone: str
    passed_meeting: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeQuery:
    act: Act
    decision: str
    channel: str = ""


def extend_vote(tx: Transaction, command: ExtendVote) -> VoteExtended | Refusal | FieldErrors:
    """Move the deadline. The exclusive lock means that either this or the close comes first, and never both."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    if (finding := check_may_extend(tx, load_facts(tx, decision), terms, person)) is not None:
        return refuse(tx, "extension", finding, decision)
    closes_at = _read_deadline(command, decision, terms)
    if isinstance(closes_at, Finding):
        return FieldErrors(errors={"date": closes_at})

    extended = replace(decision, closes_at=closes_at, chair_extended_by=person, chair_extended_at=tx.now())
    tx.update_decision(decision.id, closes_at=closes_at, chair_extended_by=person, chair_extended_at=tx.now())
    entry = {"ref": decision.ref, "by": person, "was": _get_deadline(decision).isoformat()}
    tx.log(decision.body, EXTENDED, {**entry, "closes_at": closes_at.isoformat()}, decision=decision.id)
    queue_vote_reminders(tx, load_facts(tx, extended), terms, MORE_TIME)
    passed = passed_by(tx, terms, decision, extended).get("passed", "")
    return VoteExtended(
        decision=decision.id,
        ref=decision.ref,
        closes_at=closes_at.isoformat(),
        zone=decision.zone,
        passed_meeting=passed,
    )


def find_extension_limit(tx: Transaction, query: ChangeQuery) -> datetime | Finding:
    """Return the latest deadline that the user can choose, or why they can't extend the vote. Read-only."""
    decision = find_visible_decision(tx, query.decision, query.act.person, query.channel)
    if decision is None:
        return refuse_unknown("no-such-decision").finding
    terms = tx.terms_on(decision)
    return check_may_extend(tx, load_facts(tx, decision), terms, query.act.person) or _compute_limit(decision, terms)


def check_may_extend(tx: Transaction, facts: DecisionFacts, terms: Terms, person: str) -> Finding | None:
    """Return why this person can't extend the vote now, or None. Only a maximum period comes from the terms."""
    decision = facts.decision
    if (finding := check_timing("extension", decision, tx.now())) is not None:
        return finding
    if decision.channel is not Channel.REMOTE or decision.closes_at is None:
        return Finding(code="no-deadline-to-extend", met=False, reading="state")
    if person not in list_vote_managers(tx, decision):
        return Finding(code="not-extending", met=False, reading="state")
    if decision.chair_extended_by is not None:
        return Finding(code="extended-already", met=False, reading="state")
    if not list_vote_reminders(terms, facts, tx.now()):
        return Finding(code="no-vote-outstanding", met=False, reading="state")
    if _compute_limit(decision, terms) <= decision.closes_at:
        period = open_for(terms, terms.decision_class(decision.judged_as), decision.channel)
        clause = period.clause or terms.channels[decision.channel].clause
        return Finding(code="open-for-the-maximum", clause=clause, met=False, reading=period.reading)
    return None


def _get_deadline(decision: Decision) -> datetime:
    return decision.closes_at or decision.opened_at


def _compute_limit(decision: Decision, terms: Terms) -> datetime:
    """Return the same local time a week after the deadline, or the end of the terms' longest period if sooner."""
    a_week_later = (_get_deadline(decision).astimezone(ZoneInfo(decision.zone)) + MAX_EXTENSION).astimezone(UTC)
    period = open_for(terms, terms.decision_class(decision.judged_as), decision.channel)
    latest = latest_close(period, decision.votes_from or decision.opened_at)
    return a_week_later if latest is None else min(a_week_later, latest.replace(second=0, microsecond=0))


def _read_deadline(command: ExtendVote, decision: Decision, terms: Terms) -> datetime | Finding:
    deadline = parse_deadline(command.date, command.time, decision.zone)
    if isinstance(deadline, Finding):
        return deadline
    current, latest = _get_deadline(decision), _compute_limit(decision, terms)
    if current < deadline.instant <= latest:
        return deadline.instant.astimezone(UTC)
    facts = {"closes_at": current.isoformat(), "latest": latest.isoformat()}
    return Finding(code="extension-out-of-range", met=False, facts=facts, reading="entry")


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveVotePaper:
    """`subject` is the ID of a vote, or of a proposal for one."""

    act: Act
    subject: str
    paper: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VotePaperRemoved:
    subject: str


def check_may_change_papers(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return why this person can't add or remove a vote's papers now. Its proposer counts as having started it."""
    roles, proposal = offices(tx, decision, terms, person), tx.proposal_behind(decision.id)
    if proposal is not None and proposal.proposed_by == person and get_viewer_roles(tx, decision.body, person):
        roles |= {Role.OPENER}
    if roles.isdisjoint(PERMISSIONS["vote-paper"].roles):
        return Finding(code="not-adding-papers", met=False, reading="state")  # No clause says so.
    if (finding := check_timing("vote-paper", decision, tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="papers-of-motion", met=False, reading="state")
    is_hidden = not can_read_decision(tx, decision, person)
    return Finding(code="papers-with-interest", met=False, reading="state") if is_hidden else None


def is_party_to(tx: Transaction, proposal: Proposal, person: str) -> bool:
    """Return whether this person made a proposal, can start its vote or is a secretary."""
    body = tx.body(proposal.body)
    if body is None or not get_viewer_roles(tx, body.id, person):
        return False
    if is_form_kept_from(tx, body.id, proposal.form, person):
        return False
    return person in (proposal.proposed_by, *openers(tx, body), *tx.officers(body.id, SECRETARIAT))


def remove_vote_paper(tx: Transaction, command: RemoveVotePaper) -> VotePaperRemoved | Refusal:
    """Take a paper off an open vote or an unanswered proposal. It stays in the record until it is erased."""
    if (proposal := tx.get(Proposal, command.subject)) is not None:
        tx.lock_body(proposal.body)
        return _remove_from_proposal(tx, tx.get(Proposal, proposal.id) or proposal, command.paper)
    if (decision := tx.lock_decision(command.subject, exclusive=True)) is None:
        return refuse_unknown("no-such-decision")
    if (finding := check_may_change_papers(tx, decision, tx.terms_on(decision), tx.act.person)) is not None:
        return refuse(tx, "vote-paper", finding, decision)
    if command.paper not in (decision.uploads or "").split():
        return GONE
    tx.update_decision(decision.id, uploads=drop_upload(decision.uploads, command.paper))
    data = {"ref": decision.ref, "upload": command.paper}
    tx.log(decision.body, "slack:decision:paper-removed", data, decision=decision.id)
    record_changed_papers(tx, decision, [command.paper], is_removal=True)
    tell_of_change(tx, decision, is_removal=True)
    return VotePaperRemoved(subject=decision.id)


def _remove_from_proposal(tx: Transaction, proposal: Proposal, paper: str) -> VotePaperRemoved | Refusal:
    is_attached = proposal.answered_at is None and paper in (proposal.uploads or "").split()
    if not (is_attached and is_party_to(tx, proposal, tx.act.person)):
        return GONE
    tx.update(Proposal, proposal.id, uploads=drop_upload(proposal.uploads, paper))
    tx.log(proposal.body, "slack:proposal:paper-removed", {"proposal": proposal.id, "upload": paper})
    return VotePaperRemoved(subject=proposal.id)


def tell_of_change(
    tx: Transaction, decision: Decision, *, added: int = 0, is_removal: bool = False, note: str = ""
) -> None:
    """Tell those who have voted that the papers have changed. A note goes to every member, in the same message."""
    others: set[str] = set()
    if note:
        others = list_everybody(tx, decision) | {seat.person for seat in tx.electorate(decision.id) if seat.person}
    data = {"by": tx.act.person, "added": added, "removed": is_removal, "note": note}
    tell_those_who_acted(tx, VOTE_CHANGED, decision, data, besides=others, about=tx.new_id())


def record_changed_papers(
    tx: Transaction, decision: Decision, uploads: Sequence[str], *, is_removal: bool, by: str = ""
) -> None:
    """Record a change to an open vote's papers, if anyone else has voted. `by` defaults to the actor."""
    if not uploads:
        return
    by = by or tx.act.person
    voters = _map_voters(tx, decision)
    if set(voters.values()) <= {by}:
        return
    tx.update_decision(decision.id, has_changed_papers=True)
    data = {"ref": decision.ref, "uploads": list(uploads), "by": by, "removed": is_removal}
    tx.log(decision.body, PAPERS_CHANGED, {**data, "voted": len(voters)}, decision=decision.id)


def _map_voters(tx: Transaction, decision: Decision) -> dict[str, str]:
    """Return who chose each seat's vote or response so far."""
    facts = load_facts(tx, decision)
    used = {vote.proxy for vote in facts.proxy_votes}
    voters = {}
    for proxy in facts.proxies_in_force:
        if proxy.instruction is not None:
            voters[proxy.grantor] = proxy.lodged_by
        elif proxy.id in used:
            voters[proxy.grantor] = proxy.holder_person
    if facts.consenting:
        return voters | {seat: answer.person for seat, answer in facts.consensus.items()}
    return voters | {ballot.seat: ballot.cast_by for ballot in facts.ballots}


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeVote:
    """The submitted form. A title or deadline is None if the form had no such field, and is ignored if unchanged."""

    act: Act
    decision: str
    title: str | None = None
    deadline: tuple[str, str] | None = None
    """The date and time as they were entered, in the vote's time zone."""
    files: tuple[CheckedFile, ...] = ()
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteChanged:
    """What changed. `closes_at` is empty unless it was extended, and it and the next two are as in `VoteExtended`."""

    decision: str
    closes_at: str = ""
    zone: str = ""
    passed_meeting: str = ""
    is_retitled: bool = False
    papers_added: int = 0
    has_note: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeOptions:
    """What one person may change now. `latest` is the latest deadline that they can choose, or why there is none."""

    title_bar: Finding | None
    latest: datetime | Finding | None = None
    adds_papers: bool = False
    sends_note: bool = False
    corrects: bool = False
    restarts: bool = False
    """They can't correct the wording, because others have voted, but can start again with new wording."""
    withdraws: bool = False


def read_change_options(tx: Transaction, query: ChangeQuery) -> ChangeOptions | None:
    """Return what the user may change, or None if they can't see the decision. Read-only."""
    person = query.act.person
    if (decision := find_visible_decision(tx, query.decision, person, query.channel)) is None:
        return None
    facts, terms = load_facts(tx, decision), tx.terms_on(decision)
    roles = offices(tx, decision, terms, person)
    return ChangeOptions(
        title_bar=check_title_editable(tx, facts, terms, roles, person),
        latest=find_extension_limit(tx, ChangeQuery(act=query.act, decision=decision.id, channel=query.channel)),
        adds_papers=check_may_change_papers(tx, decision, terms, person) is None,
        sends_note=_check_may_send_note(tx, facts, terms, person) is None,
        corrects=may_correct(tx, facts, terms, roles, person) and check_free_to_end(facts, terms, person) is None,
        restarts=may_restart(tx, facts, terms, roles, person),
        withdraws=check_withdrawal(tx, facts, terms, person, roles) is None,
    )


def change_vote(tx: Transaction, command: ChangeVote) -> VoteChanged | Refusal | FieldErrors:
    """Make every change on the form, or none of them."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or find_visible_decision(tx, decision.id, command.act.person) is None:
        return refuse_unknown("no-such-decision")
    title, note = clean_text(command.title or ""), clean_text(command.note, lines=True)
    new_title = None if command.title is None or title == decision_told(tx, decision).title else title
    if (obstacle := _check_change(tx, decision, command, new_title, note)) is not None:
        return obstacle
    extended = _extend_if_moved(tx, decision, command)  # It is the last step that can fail, and the first to write.
    if isinstance(extended, Refusal | FieldErrors):
        return extended
    if new_title is not None:
        edit_title(tx, EditTitle(act=command.act, decision=decision.id, title=new_title))
    uploads = store_files(tx, decision.body, command.files)
    attach_papers(tx, decision, uploads)
    record_changed_papers(tx, decision, uploads, is_removal=False)
    if note:
        data = {"ref": decision.ref, "note": tx.text(note)}
        tx.log(decision.body, "slack:decision:note-sent", data, decision=decision.id)
    if note or command.files:
        tell_of_change(tx, decision, added=len(command.files), note=note)
    return VoteChanged(
        decision=decision.id,
        closes_at=extended.closes_at if extended else "",
        zone=decision.zone,
        passed_meeting=extended.passed_meeting if extended else "",
        is_retitled=new_title is not None,
        papers_added=len(command.files),
        has_note=bool(note),
    )


def _check_change(
    tx: Transaction, decision: Decision, command: ChangeVote, title: str | None, note: str
) -> Refusal | FieldErrors | None:
    """Check everything but the deadline. `title` is None if it is unchanged."""
    facts, terms, person = load_facts(tx, decision), tx.terms_on(decision), command.act.person
    roles = offices(tx, decision, terms, person)
    if title is not None and (finding := check_title_editable(tx, facts, terms, roles, person)) is not None:
        return refuse(tx, "title", finding, decision)
    finding = check_may_change_papers(tx, decision, terms, person) if command.files else None
    if (finding := finding or (_check_may_send_note(tx, facts, terms, person) if note else None)) is not None:
        return refuse(tx, "vote-paper", finding, decision)
    errors = {
        "title": None if title is None else check_new_title(decision, title, get_currency(tx, decision.body)),
        "note": check_words(note, name="note", limit=REASON_LIMIT, required=False),
    }
    return wrong_fields(errors) or check_room(len((decision.uploads or "").split()) + len(command.files))


def _check_may_send_note(tx: Transaction, facts: DecisionFacts, terms: Terms, person: str) -> Finding | None:
    """A note explains a change, so it is for those who can make one. It gives no voice to someone with an interest."""
    if person in facts.ruled.people or person in facts.unruled.people:
        return Finding(code="note-with-interest", met=False, reading="state")
    finding = check_may_change_papers(tx, facts.decision, terms, person)
    return finding if finding and check_may_extend(tx, facts, terms, person) else None


def _extend_if_moved(
    tx: Transaction, decision: Decision, command: ChangeVote
) -> VoteExtended | Refusal | FieldErrors | None:
    current = (decision.closes_at or decision.opened_at).astimezone(ZoneInfo(decision.zone))
    if command.deadline is None or command.deadline == (f"{current:%Y-%m-%d}", f"{current:%H:%M}"):
        return None
    date, time = command.deadline
    return extend_vote(tx, ExtendVote(act=command.act, decision=decision.id, date=date, time=time))
