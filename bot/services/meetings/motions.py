"""Put a motion to a meeting after checking that it is in order, and record a show of hands on it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace

from bot.rules.conduct.actors import wrong_meeting
from bot.rules.conduct.meetings import check_named_support, seconders
from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel, Ruling
from bot.rules.forecast.ratification import find_consensus_question
from bot.rules.parsing.text import beginning
from bot.rules.terms.bands import list_classes_to_meet
from bot.rules.terms.parts import as_for
from bot.services.agenda.confidentiality import set_confidentiality
from bot.services.agenda.declarations import note_asked, unasked
from bot.services.agenda.items import apply_to_item
from bot.services.agenda.later_business import is_open_by_choice
from bot.services.agenda.notes import forget_motions
from bot.services.agenda.summons import check_business_notified, check_motion_notice
from bot.services.agenda.unfinished_business import attempt_now
from bot.services.alternates.applied_mandates import carry_over
from bot.services.alternates.at_meetings import let_those_there_act, return_seats
from bot.services.checks.fields import TEXT_LIMIT, TITLE_LIMIT, DecisionDetails, FieldErrors, clean_text
from bot.services.checks.permissions import not_met
from bot.services.decisions.closing import Closed
from bot.services.decisions.costs import apply_replaced_cost, at_own_cost, check_no_open_vote
from bot.services.decisions.form import FIELD_OF, check_type, has_doubtful_cost, read_draft
from bot.services.decisions.form_data import Draft, OpenDecision
from bot.services.decisions.interests import apply_to_decision
from bot.services.decisions.opening import enter
from bot.services.decisions.reopening import find_reopened
from bot.services.decisions.rescinding import follow_last_attempt
from bot.services.decisions.starting_conditions import Tabling
from bot.services.interests.suggestions import suggest_on
from bot.services.matters.headings import find_scope, list_parts
from bot.services.matters.interests import list_item_interests
from bot.services.matters.kept_out import list_secretaries
from bot.services.matters.resemblance import Wording
from bot.services.meetings.attendance import open_in_slack
from bot.services.meetings.chairing import check_chair_is_free, check_chair_is_known
from bot.services.meetings.closing_votes import (
    CloseVote,
    check_consensus,
    check_may_close,
    close_now,
    close_vote,
    just_taken_back,
    money_taken_back,
)
from bot.services.meetings.quorum import inquorate
from bot.services.meetings.same_matter import (
    add_continued_matter,
    ask_about_referral_first,
    ask_if_replacing,
    check_motion_keeps_spending,
    check_not_decided_since,
    check_replaces,
    join_item,
    list_offered,
    mark_later_business,
    separate_item,
)
from bot.services.meetings.write_up_attendance import check_list_is_known
from bot.services.participants.confidentiality import check_not_kept_out, item_told, list_kept_from
from bot.services.participants.meeting_facts import (
    MeetingFacts,
    before_its_time,
    date_at_meeting,
    dispersed,
    was_entered_late,
)
from bot.services.participants.meeting_roles import actors_at, first_met, load_meeting, lock_item, open_at, unfit_at
from bot.services.participants.proxy_instructions import list_voted_items
from bot.services.results.disputes import can_rescind
from bot.services.results.earlier_matters import (
    DIFFERENT,
    FIELD_PREFIX,
    RESCINDS,
    SAME,
    Links,
    NewBusiness,
    ask_what_is_rescinded,
    can_motion_replace,
    find_chosen,
    find_links,
    list_answers,
)
from bot.services.results.outcomes import find_rescinded, list_versions, put_before
from bot.services.results.referrals import (
    check_item_not_in_dispute,
    check_motion_not_in_dispute,
    is_referred,
    list_attempts,
    list_related_referrals,
)
from bot.services.results.roll import MeetingRoll, take_roll
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import check_no_waiting_tie
from bot.services.results.voters import list_outstanding_votes
from bot.services.shared_writes.matter_questions import record_links
from bot.services.shared_writes.messages import refresh_card
from bot.services.shared_writes.refusals import refuse, refuse_at, refuse_unknown
from bot.services.votes.full_votes import start_as_vote_if_contested
from bot.services.votes.show_of_hands import (
    CONSENSUS_FIELD,
    CheckedCount,
    CheckedHands,
    ConsensusReply,
    HandsRecorded,
    RecordCount,
    RecordHands,
    allows_show_of_hands,
    build_trial_record,
    check_entered_count,
    check_hands,
    store_count,
    store_hands,
)
from storage.facts import (
    Act,
    AgendaItem,
    Decision,
    InError,
    ItemKind,
    ItemState,
    Meeting,
    Sitting,
    Step,
    StepKind,
    Tabled,
)
from storage.queries.inbox import service_result
from storage.transaction import Transaction

COVERS = "covers"
"""The name of the form's field."""

AGREED, VOTE = "agreed", "vote"


def choose_covered(
    tx: Transaction,
    meeting: Meeting,
    item: AgendaItem,
    answer: Collection[str] | None,
    *,
    replaces: Collection[str] = (),
) -> str | FieldErrors | None:
    """Return the IDs of the covered parts as they are stored, or the question to ask. None if the item has no parts.

    Without an answer, a motion covers them all. It always covers the part whose decision it `replaces`, by ID.
    """
    parts = list_parts(tx.items(item.meeting), item.id)
    if not parts:
        return None
    if answer is None and _has_own_safeguards(tx, meeting, item, parts):
        return FieldErrors(errors={COVERS: Finding(code="covers-unanswered", met=False, reading="entry")})
    continued = {decision.matter for ident in replaces if ident and (decision := tx.decision(ident))} - {item.matter}
    return " ".join(part.id for part in parts if answer is None or part.id in answer or part.matter in continued)


def _has_own_safeguards(tx: Transaction, meeting: Meeting, heading: AgendaItem, parts: Sequence[AgendaItem]) -> bool:
    if heading.confidential is None and any(part.confidential is not None for part in parts):
        return True
    ids = {part.id for part in parts}
    if ids.intersection(list_voted_items(tx, meeting)):
        return True
    return _map_rulings(tx, heading, ids) != _map_rulings(tx, heading, ())


def _map_rulings(tx: Transaction, heading: AgendaItem, covers: Collection[str]) -> dict[str, Ruling | None]:
    interests = list_item_interests(tx, heading, covers)
    return {interest.id: interest.ruling for interest in interests if interest.in_error is not InError.AGREED}


@dataclass(frozen=True, slots=True, kw_only=True)
class PutDecision(DecisionDetails):
    """The motion form, as submitted. `consensus` is `agreed` (no one objected) or `vote` (no consensus).

    `declared` says how declarations of interest were invited, if that item has not been dealt with. `looked_at` is the
    information that the meeting had. `supported_by` lists the proposer, then the seconders.
    """

    act: Act
    item: str
    title: str
    text: str
    decision_class: str
    amount: str = ""
    budget: str = ""
    project: str = ""
    money: str = ""
    consensus: str = ""
    declared: str = ""
    looked_at: str = ""
    supported_by: tuple[str, ...] = ("",)
    replaces: str = ""
    """The ID of the decision that this motion is put in place of."""
    same_matter: Mapping[str, str] = field(default_factory=dict)
    """As in `OpenDecision`."""
    is_counted: bool = False
    """The meeting took a show of hands."""
    is_uncounted: bool = False
    """The meeting agreed it without a count. If that can't be a consensus, the rule for a vote decides."""
    is_in_slack: bool = True
    """Members vote on it themselves, so it gets a card. False if their hands are to be recorded."""
    rescinds: bool = False
    """Whether it rescinds the decision in `replaces`. Its type is then that decision's."""
    is_different_question: bool = False
    """It asks something other than its agenda item, so the proxies that have an instruction cast no vote."""
    is_separate: bool = False
    """It replaces nothing, whatever its wording. A form gives this answer in `same_matter` instead."""
    covers: tuple[str, ...] | None = None
    """The IDs of the item's parts that it covers, if the form asked."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionPut:
    """`result` is empty while the vote is open."""

    decision: str
    ref: str
    title: str
    result: str


def put_decision(tx: Transaction, command: PutDecision) -> DecisionPut | Refusal | FieldErrors:
    """Put a motion to the meeting, freezing its text and electorate, and open the vote to those present.

    A motion agreed by consensus is decided at once. Without a quorum it is refused, and the meeting continues.
    """
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "tabling", meeting, command.act.person) or check_not_kept_out(tx, item, command.act.person)
    finding = finding or _check_item(tx, meeting.at_item(item.id), item)
    if (finding := finding or check_list_is_known(tx, meeting, item)) is not None:
        return refuse_at(tx, "decision", finding, meeting)
    if command.same_matter.get(item.matter) == DIFFERENT and separate_item(tx, meeting, item):
        item = tx.item(item.id) or item  # The form was refused after it had joined them, and the answer has changed.
    command = replace(command, same_matter=add_continued_matter(tx, item, command.same_matter))
    replaces = (command.replaces, *list_answers(command.same_matter))
    covers = choose_covered(tx, meeting.meeting, item, command.covers, replaces=replaces)
    if isinstance(covers, FieldErrors):
        return covers
    item = replace(item, motion_covers=covers)
    meeting = return_seats(tx, meeting, item.id, (covers or "").split())
    roll = take_roll(tx, meeting, item)
    if (finding := check_chair_is_known(tx, roll, item) or check_chair_is_free(roll)) is not None:
        tx.update_item(item.id, motion_covers=covers)  # The next step then asks who takes the chair for these parts.
        return refuse_at(tx, "decision", finding, meeting)
    read = _read_rescinding(tx, item, replace(command, title=clean_text(command.title) or name_after_item(item)))
    return read if isinstance(read, FieldErrors) else _check_and_put(tx, meeting, roll, item, read)


def name_after_item(item: AgendaItem) -> str:
    """Return the title to store for a motion that has none of its own. Queries then show it by its wording."""
    return beginning(item.title, TITLE_LIMIT).rstrip()


def _read_rescinding(tx: Transaction, item: AgendaItem, command: PutDecision) -> PutDecision | FieldErrors:
    """Find out what a motion rescinds, if anything. That comes first, because it decides the type and the cost."""
    wording = Wording(clean_text(command.title)[:TITLE_LIMIT], clean_text(command.text)[:TEXT_LIMIT])
    motion = _describe_motion(item, wording, command)
    if (question := ask_what_is_rescinded(tx, motion)) is not None:
        return question
    is_answered = RESCINDS in (*command.same_matter, *command.same_matter.values())
    if is_answered and not command.replaces and (links := find_links(tx, motion)).rescinds:
        command = replace(command, replaces=links.replaces, rescinds=True)
    original = tx.decision(command.replaces) if command.rescinds else None
    if command.rescinds and (original is None or original.body != item.body or not can_rescind(tx, original)):
        field = next(
            (FIELD_PREFIX + name for name, answer in command.same_matter.items() if RESCINDS in (name, answer)),
            "replaces",
        )
        return FieldErrors(errors={field: Finding(code="replaced-not-in-force", met=False, reading="entry")})
    return command


def _check_and_put(
    tx: Transaction, meeting: MeetingFacts, roll: MeetingRoll, item: AgendaItem, command: PutDecision
) -> DecisionPut | Refusal | FieldErrors:
    command = _read_replaced(tx, item, command)
    draft = _read_motion(tx, meeting, item, command)
    sought = as_for(meeting.terms, (command if isinstance(draft, FieldErrors) else draft).decision_class).consensus
    if sought is not None and command.consensus not in (AGREED, VOTE):
        errors = draft.errors if isinstance(draft, FieldErrors) else {}
        unsaid = Finding(code="consensus-unsaid", clause=sought.clause, met=False, reading="entry")
        return FieldErrors(errors={**errors, "consensus": unsaid})
    if isinstance(draft, FieldErrors):
        return draft
    links = _find_links(tx, item, draft, command)
    if links.questions is not None:
        questions = mark_later_business(tx, meeting, links.questions)
        return ask_about_referral_first(tx, meeting, questions, command.same_matter)
    if any(earlier.id != item.matter for earlier in links.same):
        return _link_and_put(tx, meeting, item, links, command)
    if links.replaces and not command.replaces:  # What it replaces can decide its budget.
        return _check_and_put(tx, meeting, roll, item, replace(command, replaces=links.replaces))
    agreed = sought is not None and _is_put_as_consensus(roll, command, draft)
    is_online = _is_online(tx, meeting, command, agreed=agreed)
    error = out_of_order(tx, meeting, item, draft, command.supported_by, needs_names=is_online)
    error = error or (_check_cost_is_stated(draft) if is_online else None)
    error = error or check_replaces(tx, item, command.replaces, draft.text, rescinds=command.rescinds)
    after = _choose_earlier(tx, command)
    earlier = find_reopened(tx, item.body, after)
    if not after:
        error = error or _ask_if_replacing(tx, meeting, item, draft, command)
    error = error or check_motion_keeps_spending(tx, meeting.terms, draft, earlier)
    if (error := error or _check_all_heard(tx, roll, command, draft, agreed=agreed)) is not None:
        return error
    finding = check_may_put(tx, meeting, draft, tx.act.person) or _check_not_ruled_out(tx, roll, item, draft)
    finding = finding or check_no_waiting_tie(tx, [item.matter], after)
    finding = finding or inquorate(tx, meeting, item, draft.decision_class)
    finding = finding or check_motion_not_in_dispute(tx, item, earlier)
    finding = finding or check_not_decided_since(tx, meeting, earlier)
    finding = finding or _check_other_votes(tx, item, draft, command, earlier)
    if finding is not None:
        return _refuse_motion(tx, meeting, finding)
    note_asked(tx, meeting, command.declared)
    if draft.confidential is None and (reason := _find_inherited_reason(tx, item, command.replaces, after)):
        set_confidentiality(tx, meeting, item, reason)
        item, draft = replace(item, confidential=reason), replace(draft, confidential=reason)
    motion = _put(tx, meeting.at_item(item.id), item, draft, agreed=agreed, form=command)
    _record_doubts(tx, meeting, item, links, tx.decision(motion.decision))
    return motion


def _is_online(tx: Transaction, meeting: MeetingFacts, command: PutDecision, *, agreed: bool) -> bool:
    return command.is_in_slack and not agreed and dispersed(meeting.terms, meeting.meeting, tx.now()) is None


def _find_inherited_reason(tx: Transaction, item: AgendaItem, *replaced: str) -> str | None:
    """Return why a public item must move to Part II: its motion replaces or rescinds a confidential decision."""
    decisions = filter(None, (tx.decision(ident) for ident in replaced if ident))
    reason = next((decision.confidential for decision in decisions if decision.confidential), None)
    return None if reason is None or is_open_by_choice(tx, item) else reason


def _is_put_as_consensus(roll: MeetingRoll, command: PutDecision, draft: Draft) -> bool:
    """If a proxy is against what the room agreed without a count, the rule for a vote decides instead."""
    if command.consensus != AGREED:
        return False
    can_be_vote = command.is_uncounted and allows_show_of_hands(as_for(roll.meeting.terms, draft.decision_class))
    return not can_be_vote or command.is_different_question or check_consensus(roll, draft.decision_class) is None


def _check_cost_is_stated(draft: Draft) -> FieldErrors | None:
    """No correction can add a cost to what members have voted on themselves."""
    finding = Finding(code="amount-before-online-vote", met=False, reading="entry")
    return FieldErrors(errors={"amount": finding}) if draft.lacks_cost else None


def _choose_earlier(tx: Transaction, command: PutDecision) -> str:
    return follow_last_attempt(tx, command.replaces) if command.rescinds else command.replaces


def _read_replaced(tx: Transaction, item: AgendaItem, command: PutDecision) -> PutDecision:
    """Apply the answer about what a motion replaces. One that continues a referred rescission is a rescission too."""
    if not command.replaces and list_answers(command.same_matter):
        command = replace(command, replaces=find_chosen(command.same_matter, list_offered(tx, item, command.text)))
    chosen = tx.decision(command.replaces) if command.replaces else None
    if chosen is not None and (original := find_rescinded(tx, chosen)) is not None and is_referred(tx, chosen):
        return replace(command, replaces=original.id, rescinds=True)
    return command


def _is_answered(command: PutDecision) -> bool:
    return command.is_separate or bool(list_answers(command.same_matter))


def _ask_if_replacing(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, draft: Draft, command: PutDecision
) -> FieldErrors | None:
    if command.is_separate:
        return None
    has_cost = bool(draft.amount_pence or draft.lacks_cost)
    return ask_if_replacing(tx, meeting, item, draft.text, command.same_matter, has_cost=has_cost)


def _check_other_votes(
    tx: Transaction, item: AgendaItem, draft: Draft, command: PutDecision, earlier: Decision | None
) -> Finding | None:
    """A motion that replaces one payment is in addition to any others on the matter. A rescission has no cost."""
    if command.rescinds:
        return None
    is_additional = SAME in command.same_matter.values()
    adds = is_additional or (earlier is not None and can_motion_replace(tx, earlier))
    after = earlier.id if earlier else ""
    return check_no_open_vote(tx, [item.matter], after, text=draft.text, adds=adds, is_answered=_is_answered(command))


def _read_motion(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, command: PutDecision) -> Draft | FieldErrors:
    """Validate a motion as of the day of its meeting, which decides the budgets that can pay for it."""
    form = _build_open_decision(tx, meeting, item, command)
    at = date_at_meeting(meeting.meeting, tx.now())
    draft = read_draft(tx, meeting.body, form, at)
    if isinstance(draft, FieldErrors):
        return draft
    if not meeting.terms.bands:
        return draft
    replaces = command.replaces or _find_links(tx, item, draft, command).replaces
    after = _choose_earlier(tx, replace(command, replaces=replaces))
    raised = apply_replaced_cost(tx, meeting.terms, draft, find_reopened(tx, item.body, after))
    errors = check_type(tx, meeting.body, raised, matter=form.matter, at=at)
    return FieldErrors(errors=errors) if errors else raised


def _refuse_motion(tx: Transaction, meeting: MeetingFacts, finding: Finding) -> Refusal | FieldErrors:
    if finding.code in FIELD_OF:
        return FieldErrors(errors={FIELD_OF[finding.code]: finding})
    return refuse_at(tx, "decision", finding, meeting)


def _record_doubts(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, links: Links, motion: Decision | None
) -> None:
    """Ask for a review of the matters that a new motion resembles. Until then, a planned motion needs a vote."""
    record_links(tx, meeting.body, replace(links, same=()), motion or item, tx.act.person)
    if links.doubts and motion is not None and motion.closed_at is None:
        start_as_vote_if_contested(tx, motion)


def _find_links(tx: Transaction, item: AgendaItem, draft: Draft, command: PutDecision) -> Links:
    return find_links(tx, _describe_draft(item, draft, command))


def _describe_draft(item: AgendaItem, draft: Draft, command: PutDecision) -> NewBusiness:
    motion = _describe_motion(item, Wording(draft.title, draft.text), command)
    return replace(motion, may_recur=True, pence=None if draft.lacks_cost else draft.amount_pence or 0)


def _describe_motion(item: AgendaItem, wording: Wording, command: PutDecision) -> NewBusiness:
    return NewBusiness(
        body=item.body,
        person=command.act.person,
        wording=wording,
        answers=command.same_matter,
        can_ask=True,
        matter=item.matter,
        can_replace=not command.replaces,
    )


def _link_and_put(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, links: Links, command: PutDecision
) -> DecisionPut | Refusal | FieldErrors:
    """Join the item to the earlier matter, then check the motion again, because rulings affect the chair and quorum."""
    matter = join_item(tx, item, links)
    record_links(tx, meeting.body, replace(links, doubts=()), item, command.act.person)
    answers = {matter: SAME, **command.same_matter}
    return put_decision(tx, replace(command, same_matter=answers, replaces=command.replaces or links.replaces))


def _build_open_decision(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, command: PutDecision
) -> OpenDecision:
    """Convert a motion to the form for a vote between meetings, so that both are validated by the same code."""
    shared = {own.name for own in fields(command)} & {other.name for other in fields(OpenDecision)}
    return OpenDecision(
        **{name: getattr(command, name) for name in shared},
        body=meeting.body.id,
        channel=Channel.MEETING,
        can_ask=False,
        under=f"{item.title}\n{item.words}",
        agreed=command.consensus == AGREED,
        confidential=find_scope(tx, item).confidential or "",
        after=_find_previous(tx, item, command),
        matter=item.matter if item.matter in command.same_matter else "",
    )


def _find_previous(tx: Transaction, item: AgendaItem, command: PutDecision) -> str:
    """Return the ID of the decision whose cost a motion may share: the last version of any that it replaces."""
    if command.rescinds:
        return command.replaces
    replaced = tx.decision(command.replaces) if command.replaces else None
    if replaced is None or (replaced.matter != item.matter and replaced not in list_related_referrals(tx, item)):
        return put_before(tx, item)
    return list_versions(tx, replaced)[-1].id


def _check_all_heard(
    tx: Transaction, roll: MeetingRoll, command: PutDecision, draft: Draft, *, agreed: bool
) -> FieldErrors | None:
    """Return a form error if a proxy opposes a consensus, or members present were not asked for declarations."""
    against = check_consensus(roll, draft.decision_class) if agreed and not command.is_different_question else None
    if against is not None:
        return FieldErrors(errors={"consensus": against})
    missing = unasked(tx, roll.meeting, command.declared)
    return None if missing is None else FieldErrors(errors={"declared": missing})


def _check_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return why no motion can be put under this item now, or None."""
    if item.standing:
        return not_met(meeting.terms, "standing-item", "meeting")
    if item.state is not ItemState.ACCEPTED or item.kind is not ItemKind.MATTER:
        in_dispute = check_item_not_in_dispute(tx, item) if item.state is ItemState.NOT_TAKEN else None
        return in_dispute or not_met(
            meeting.terms, "item-settled", "meeting", title=item_told(tx, item, tx.act.person).title
        )
    if meeting.presider is None:
        return not_met(meeting.terms, "presider-not-there", "meeting", seat=meeting.chair_seat)
    if (open_votes := open_at(tx, meeting.meeting.id)) != ():
        return not_met(meeting.terms, "vote-still-open", "meeting", ref=open_votes[0].ref)
    return (
        check_item_not_in_dispute(tx, item)
        or check_business_notified(tx, meeting, item)
        or before_its_time(meeting, tx.now())
    )


def _check_not_ruled_out(tx: Transaction, roll: MeetingRoll, item: AgendaItem, draft: Draft) -> Finding | None:
    """Return a finding if the actor is ruled out of the matter, and the item's chair or a secretary can put it."""
    meeting = roll.meeting
    ruled_out = roll.ruled_out_people.union(
        interest.declared_by for interest in list_item_interests(tx, item) if interest.recuses
    )
    covered = (check_not_kept_out(tx, part, tx.act.person) for part in find_scope(tx, item).parts)
    if tx.act.person not in ruled_out:
        return next(filter(None, covered), None)
    others = {meeting.presider or "", *list_secretaries(tx, meeting.body.id, item)} - ruled_out - {""}
    if any(check_may_put(tx, meeting, draft, person) is None for person in others):
        return not_met(meeting.terms, "recorder-ruled-out", "conflicts")
    return None


def check_may_put(tx: Transaction, meeting: MeetingFacts, draft: Draft | Decision, person: str) -> Finding | None:
    """Return why the terms do not let this person put the motion after seeking consensus, or None if they do."""
    finding = first_met(
        [
            may_open(
                meeting.terms,
                by=actor,
                decision_class=draft.decision_class,
                channel=Channel.MEETING,
                reason=draft.reason,
                consensus_tried=True,
            )
            for actor in actors_at(tx, meeting, person)
        ]
    )
    return None if finding.met else finding


def _put(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, draft: Draft, *, agreed: bool, form: PutDecision
) -> DecisionPut:
    now = tx.now()
    kept_from = " ".join({person for part in find_scope(tx, item).parts for person in list_kept_from(tx, part)})
    frozen = replace(draft, holders=house.holders, matter=item.matter, was_asked=True, kept_from=kept_from or None)
    after = _choose_earlier(tx, form)
    among = list_attempts(tx, item.matter, find_reopened(tx, item.body, after)) if frozen.was_asked else None
    attempt = attempt_now(tx, house, item, draft.decision_class, among)
    may_have_unnamed = not (_is_online(tx, house, form, agreed=agreed) or is_fully_named(form.supported_by))
    tabling = Tabling(item=item.id, supporters=form.supported_by, may_have_unnamed=may_have_unnamed)
    decision = enter(tx, house.body, frozen, now, attempt=attempt, after=after, tabling=tabling)
    tabled = Tabled(
        team=decision.team,
        decision=decision.id,
        meeting=house.meeting.id,
        item=item.id,
        agreed=agreed,
        presiding=house.chair_seat,
        looked_at=clean_text(form.looked_at) or None,
        supported_by=",".join(dict.fromkeys(form.supported_by)) or None,
        counted=False if form.is_uncounted and not agreed else form.is_counted or None,
        covers=item.motion_covers,
        covers_chosen=form.covers is not None or None,
    )
    tx.add(tabled)
    tx.update_item(item.id, progress="", motion_text=None, motion_cost=None, motion_covers=item.motion_covers)
    forget_motions(tx, item.meeting, item.id)
    carry_over(tx, decision, house.meeting.id, set_aside=form.is_different_question)
    data = {"meeting": house.meeting.id, "item": item.id, "agreed": agreed, "presiding": tabled.presiding}
    data |= {"supported_by": tabled.supported_by.split(",")} if tabled.supported_by else {}
    tx.log(house.body.id, "slack:decision:put-to-the-meeting", data, decision=decision.id)
    let_those_there_act(tx, house, decision, now)
    if item.heading:
        apply_to_item(tx, item, announce=False)
    apply_to_decision(tx, decision)
    tx.update(Sitting, house.meeting.id, item=item.id)
    if not (agreed or form.is_uncounted or was_entered_late(house.meeting, decision)):
        suggest_on(tx, decision, now)
    if form.is_in_slack and not (agreed or was_entered_late(house.meeting, decision)):
        open_in_slack(tx, house, decision)
    refresh_card(tx, decision)
    result = close_now(tx, house, decision, item, tx.now()).result.value if agreed else ""
    return DecisionPut(
        decision=decision.id, ref=decision.ref, title=(tx.decision(decision.id) or decision).title, result=result
    )


def out_of_order(
    tx: Transaction,
    house: MeetingFacts,
    item: AgendaItem,
    motion: Draft | Decision,
    people: tuple[str, ...],
    *,
    needs_names: bool = True,
) -> FieldErrors | None:
    """Return form errors if the motion is at the wrong type of meeting, or lacks notice or supporters.

    `people` lists the proposer ("" if not given), then the seconders. `needs_names` is for a vote that Quorate is about
    to open. A motion that is only being recorded was seconded in the room, whether or not the names were minuted.
    """
    terms = at_own_cost(house.terms, motion)
    for kind in list_classes_to_meet(terms, motion.decision_class):
        error = wrong_meeting(kind, house.meeting.kind)
        if error is None and kind.notice is not None:
            error = check_motion_notice(tx, house, item, kind.notice)
        if error is not None:
            return FieldErrors(errors={"class": error})
    errors = _check_supporters(tx, house, item, motion, people, needs_names=needs_names)
    return FieldErrors(errors=errors) if errors else None


def _check_supporters(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem,
    motion: Draft | Decision,
    people: tuple[str, ...],
    *,
    needs_names: bool,
) -> dict[str, Finding]:
    """Return errors, by field, unless the supporters are present, not ruled out, and enough. Each counts once."""
    terms = as_for(at_own_cost(meeting.terms, motion), motion.decision_class)
    rule = seconders(terms, motion.decision_class, Channel.MEETING)
    needs_names = needs_names and rule is not None
    if not needs_names and not any(people):
        return {}
    roll = take_roll(tx, meeting, item)
    taking_part = (meeting.there.keys() & terms.seat_ids) - roll.ruled_out - roll.unconfirmed_seats
    seat_of = {
        meeting.there[seat]: seat
        for seat in sorted(taking_part, key=lambda seat_id: (seat_id in terms.voters, seat_id))
    }
    for name, named in (("proposed_by", people[:1]), ("seconded_by", people[1:])):
        if any(person not in seat_of for person in named if person or needs_names):
            return {name: Finding(code="supporter-not-there", met=False, reading="entry")}
    if rule is None and people[0] in people[1:]:
        return {"seconded_by": Finding(code="supporter-twice", met=False, reading="entry")}
    if rule is None:
        return {}
    vacant = [seat for seat in terms.seat_ids if meeting.holders.get(seat) is None]
    others = () if needs_names or is_fully_named(people) else seat_of.values()
    finding = check_named_support(terms, rule, [seat_of[person] for person in people if person], others, vacant)
    return {} if finding is None else {"seconded_by": finding}


def is_fully_named(people: tuple[str, ...]) -> bool:
    """Return whether both a proposer and a seconder are named, so that no supporter is taken to be missing."""
    return len(people) > 1 and all(people)


def resolve_consensus(
    tx: Transaction, hands: CheckedHands, reply: ConsensusReply
) -> HandsRecorded | Refusal | FieldErrors | None:
    """Ask whether the hands were a consensus, or record that they were. Return None if they are a vote."""
    meeting, decision = hands.meeting, hands.decision
    tabled = tx.tabled(decision.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None:
        return None
    question = _find_question(tx, hands, item)
    if reply is ConsensusReply.UNANSWERED:
        return FieldErrors(errors={CONSENSUS_FIELD: question}) if question else None
    if question is None:
        return refuse(tx, "show-of-hands", Finding(code="hands-changed", met=False, reading="state"), decision)
    if (finding := check_chair_is_free(take_roll(tx, meeting, item))) is not None:
        return refuse_at(tx, "vote-closing", finding, meeting)
    person, now = tx.act.person, tx.now()
    seat = next((seat for seat, present in meeting.there.items() if present == person), "")
    tx.add(Step(team=decision.team, decision=decision.id, kind=StepKind.AGREED, seat=seat, person=person, at=now))
    tx.log(decision.body, "slack:hands:agreed", {"meeting": item.meeting, "item": item.id}, decision=decision.id)
    closed = close_now(tx, meeting, decision, item, now)
    return HandsRecorded(decision=decision.id, ref=decision.ref, votes=0, not_voting=(), result=closed.result.value)


def _find_question(tx: Transaction, hands: CheckedHands, item: AgendaItem) -> Finding | None:
    """Ask only if no vote has been cast yet, and the recorder could have put this motion as a consensus."""
    decision, facts = hands.decision, load_facts(tx, hands.decision)
    if facts.ballots or facts.proxy_votes or hands.meeting.presider is None:
        return None
    question = find_consensus_question(tx.terms(decision.terms), build_trial_record(facts, hands.votes))
    if question is None or money_taken_back(tx, decision) or has_doubtful_cost(tx, hands.meeting.body, decision, item):
        return None
    return None if check_may_put(tx, hands.meeting, decision, tx.act.person) else question


def record_show_of_hands(tx: Transaction, command: RecordHands) -> HandsRecorded | Refusal | FieldErrors:
    """Record every vote on the list, or none. Field errors are keyed by block ID.

    After a refusal, show the list again from `find_show_of_hands`, because it may have changed. The vote stays open if
    the recorder can't close it, or if the meeting must first be asked about a vote that was not listed or a cost.
    """
    if command.consensus in (ConsensusReply.UNANSWERED, ConsensusReply.YES):
        hands = check_hands(tx, command)
        result = resolve_consensus(tx, hands, command.consensus) if isinstance(hands, CheckedHands) else hands
        if result is not None:
            return result
    recorded = store_hands(tx, command)
    return _close_if_able(tx, recorded, command) if isinstance(recorded, HandsRecorded) else recorded


def record_count(tx: Transaction, command: RecordCount) -> HandsRecorded | Refusal | FieldErrors:
    """Record a show of hands as three numbers, with no vote in anyone's name. It closes as a named one does."""
    checked = check_entered_count(tx, command)
    if not isinstance(checked, CheckedCount):
        return checked
    if checked.unanimous is not None and command.consensus in (ConsensusReply.UNANSWERED, ConsensusReply.YES):
        result = resolve_consensus(tx, checked.unanimous, command.consensus)
        if result is not None:
            return result
    decision = checked.decision
    store_count(tx, decision, checked.count)
    recorded = HandsRecorded(decision=decision.id, ref=decision.ref, votes=checked.count.total, not_voting=())
    return _close_if_able(tx, recorded, command)


def _close_if_able(tx: Transaction, recorded: HandsRecorded, command: RecordHands | RecordCount) -> HandsRecorded:
    if not _can_close(tx, recorded, for_chair=command.closes_for_chair):
        return recorded
    closed = close_vote(tx, CloseVote(act=command.act, decision=recorded.decision, asked=True))
    return replace(recorded, result=closed.result.value) if isinstance(closed, Closed) else recorded


def _can_close(tx: Transaction, recorded: HandsRecorded, *, for_chair: bool) -> bool:
    tabled, decision = tx.tabled(recorded.decision), tx.decision(recorded.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    if meeting is None or decision is None or not (for_chair or meeting.presider == tx.act.person):
        return False
    if (
        check_may_close(tx, meeting, decision, tx.act.person)
        or just_taken_back(tx, decision)
        or money_taken_back(tx, decision)
    ):
        return False
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    unasked = set(list_outstanding_votes(terms, facts)).difference(recorded.not_voting)
    if terms.ballots.unit == "organisation":  # An organisation was asked as a whole, or had already voted.
        asked = {terms.seat(seat).organisation for seat in (*recorded.not_voting, *facts.answered)}
        leads = set(terms.leads.values())
        unasked = {seat for seat in unasked if seat in leads or terms.seat(seat).organisation not in asked}
    return not unasked
