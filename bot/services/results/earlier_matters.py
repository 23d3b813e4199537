"""Find the earlier matters that new business may continue or replace, and read a form's answers about them."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding, Result
from bot.rules.parsing.text import get_full_title, get_stored_title
from bot.services.checks.fields import FieldErrors, describe_currency, get_currency
from bot.services.matters.headings import find_scope, label_items, list_parts
from bot.services.matters.interests import MatterInterest, list_interests
from bot.services.matters.resemblance import Wording
from bot.services.participants.confidentiality import decision_told, item_told
from bot.services.participants.meeting_facts import date_decision
from bot.services.results.disputes import can_rescind, is_in_force, mentions_rescinding
from bot.services.results.outcomes import awaits_confirmation_to_stand, ended, opened_again, outcome_now
from bot.services.results.referrals import is_referred, is_waiting, was_listed_beside
from bot.services.results.rules_input import load_facts
from bot.services.results.status import is_open_spending_vote
from bot.services.results.withdrawals import check_action_withdrawal, find_correctable
from storage.facts import AgendaItem, Decision, DecisionState, ItemKind, ItemState
from storage.facts.matter_questions import MatterQuestion
from storage.transaction import Transaction

Occasion = Decision | AgendaItem

REMEMBERED = timedelta(days=366)
MAX_WITHOUT_INTERESTS = 2
"""A regular payment resembles all its predecessors, so only the closest matters without interests are asked about."""
_FINAL = frozenset({Result.CARRIED, Result.LOST, Result.NOT_RATIFIED, Result.VETOED})

FIELD_PREFIX = "same."
"""The form's field for each question is named by this and the ID of the earlier matter."""
SAME, REPLACES, DIFFERENT = "same", "replaces", "different"
RESCINDS = "rescinds"
"""An answer. It also names the question of which decision is rescinded, whose answer is an ID or `DIFFERENT`."""
REPLACES_OTHER = "replaces:"
"""With a decision's ID, the answer that replaces one other than the decision that the question names."""
MAX_OFFERED = 50
"""How many of the newest decisions that question looks through, besides those whose reference is in the text."""
_AHEAD = (ItemState.PROPOSED, ItemState.ACCEPTED)

QUESTION = "replaces."
"""Starts the question's key among a form's `same_matter` answers. The answer is a decision's ID, or `DIFFERENT`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierMatter:
    id: str
    occasion: Occasion
    """The decision or agenda item by which it is named: the latest that resembles the new wording, or the latest."""
    resembles: bool
    """It is presumed to if the person who takes a chair's action has a conflict in it, and can't read all of it."""
    identical: bool
    interests: tuple[MatterInterest, ...]
    decisions: tuple[Decision, ...]
    """Oldest first."""
    is_namesake: bool = False
    """Whether it has had the title of the new business."""
    is_due_back: bool = False
    """Whether it is a namesake that was referred, deferred or not reached."""
    is_secret_match: bool = False
    """Whether it resembles the new wording only in words that the typist may not read."""
    is_always_asked: bool = False
    """Whether it is unfinished and rules out the person who takes a chair's action, whatever that says."""

    @property
    def has_safeguards(self) -> bool:
        """Whether a ruling, a referral or a deferral depends on the answer."""
        return bool(self.interests) or self.is_due_back

    def rules_out(self, person: str) -> bool:
        return any(interest.declared_by == person and interest.recuses for interest in self.interests)

    def conflicts(self, person: str) -> bool:
        return has_conflict(self.interests, person)


def has_conflict(interests: Iterable[MatterInterest], person: str) -> bool:
    """Return whether a ruling keeps the person out of a matter, or their interest in it still awaits one."""
    return any(
        interest.declared_by == person and (interest.ruling is None or interest.recuses) for interest in interests
    )


def find_earlier_matters(
    tx: Transaction,
    body: str,
    wording: Wording,
    *,
    reader: str,
    decider: str = "",
    named: Collection[str] = (),
    ignore: Callable[[EarlierMatter], bool] = lambda _: False,
    own: str = "",
    known: Collection[str] = (),
) -> list[EarlierMatter]:
    """Return the matters of the last twelve months to ask about, closest first.

    `reader` typed the wording, so what they may not read changes nothing about the matters that they are asked about.
    `decider` is the person who takes a chair's action. The matters in `named` are returned whatever their wording.
    Those that `ignore` accepts are left out before the closest are chosen. `own` is the matter that the new business
    is already in, and `known` has the IDs of the interests that apply to it whatever the answer.
    """
    matters = []
    for matter_id, occasions in _list_recent_occasions(tx, body).items():
        similar = [occasion for occasion in occasions if any(map(wording.resembles, _list_wordings(occasion)))]
        if not (similar or decider or matter_id in named):
            continue
        interests = list_interests(tx, matter_id)
        if not (similar or interests or matter_id in named):
            continue
        readable = [occasion for occasion in similar if can_read(tx, occasion, reader)]
        wordings = [other for occasion in readable or similar for other in _list_wordings(occasion)]
        if has_conflict(interests, decider) and (unseen := _select_unseen(tx, occasions, reader)):
            similar = unseen  # An action that waited only if the words matched would confirm a guess at them.
        is_namesake = any(map(wording.is_namesake_of, wordings))
        matter = EarlierMatter(
            id=matter_id,
            occasion=(readable or similar or occasions)[-1],
            resembles=bool(similar),
            identical=any(map(wording.is_identical, wordings)),
            interests=interests,
            decisions=tx.matter_decisions(matter_id),
            is_namesake=is_namesake,
            is_due_back=is_namesake and not was_listed_beside(tx, matter_id, own) and is_waiting(tx, matter_id),
            is_secret_match=bool(similar) and not readable,
        )
        if matter.rules_out(decider) and not _is_finished(tx, matter):
            matter = replace(matter, occasion=(readable or occasions)[-1], is_always_asked=True)
        if matter_id in named or (_is_worth_asking(tx, matter, decider, known) and not ignore(matter)):
            matters.append(matter)
    return _choose_closest(matters, named)


def list_unseen_matters(tx: Transaction, body: str, reader: str) -> list[EarlierMatter]:
    """Return the matters of the last twelve months that a person can't read all of, whatever their wording."""
    recent = (_select_unseen(tx, occasions, reader) for occasions in _list_recent_occasions(tx, body).values())
    return [read_matter(tx, unseen[-1]) for unseen in recent if unseen]


def _select_unseen(tx: Transaction, occasions: Iterable[Occasion], reader: str) -> list[Occasion]:
    return [occasion for occasion in occasions if not can_read(tx, occasion, reader)]


def _choose_closest(matters: list[EarlierMatter], named: Collection[str]) -> list[EarlierMatter]:
    def rank(matter: EarlierMatter) -> tuple[bool, datetime, str]:
        return matter.identical and not matter.is_secret_match, get_start(matter.occasion), matter.id

    ranked, surplus = sorted(matters, key=rank, reverse=True), set[str]()
    for is_secret in (False, True):
        alike = [matter.id for matter in ranked if matter.is_secret_match == is_secret and not matter.has_safeguards]
        surplus.update(alike[MAX_WITHOUT_INTERESTS:])
    return [matter for matter in ranked if matter.id in named or matter.id not in surplus]


def read_matter(tx: Transaction, occasion: Occasion) -> EarlierMatter:
    """Return the matter of an occasion that was not found by its wording, however old it is."""
    return EarlierMatter(
        id=occasion.matter,
        occasion=occasion,
        resembles=False,
        identical=False,
        interests=list_interests(tx, occasion.matter),
        decisions=tx.matter_decisions(occasion.matter),
    )


def _list_recent_occasions(tx: Transaction, body: str) -> dict[str, list[Occasion]]:
    since = tx.now() - REMEMBERED
    items = (item for item in tx.items_since(body, since) if item.kind is ItemKind.MATTER)
    occasions: list[Occasion] = [*items, *tx.decisions_since(body, since)]
    by_matter: dict[str, list[Occasion]] = defaultdict(list)
    for occasion in sorted(occasions, key=get_start):
        by_matter[occasion.matter].append(occasion)
    return by_matter


def _is_worth_asking(tx: Transaction, matter: EarlierMatter, decider: str, known: Collection[str]) -> bool:
    if not matter.resembles:
        return matter.is_always_asked
    if matter.is_always_asked or matter.is_due_back or any(interest.id not in known for interest in matter.interests):
        return True
    if any(decision.said_money for decision in matter.decisions):
        return True
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    if decider and put:  # Members are told when chair's action follows any vote of theirs on the matter.
        return True
    return any(decision.amount_pence or decision.lacks_cost or has_failed(tx, decision) for decision in put)


def has_failed(tx: Transaction, decision: Decision) -> bool:
    refused = (ratification := tx.ratification(decision.id)) is not None and not ratification.ratified
    return refused or (decision.current_state is DecisionState.CLOSED and not _is_carried(tx, decision))


def _is_carried(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision)
    return outcome is not None and outcome.result is Result.CARRIED


def _is_finished(tx: Transaction, matter: EarlierMatter) -> bool:
    """Return whether the matter has a final outcome, or was dealt with at a meeting without a motion."""
    items = [item for item in tx.matter_items(matter.id) if item.kind is ItemKind.MATTER]
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    if items and items[-1].state is not ItemState.DONE and (not put or items[-1].proposed_at > put[-1].opened_at):
        return False
    if not put:
        return bool(items)
    if items and items[-1].state in (ItemState.DEFERRED, ItemState.REFERRED):
        return False
    outcome = outcome_now(tx, load_facts(tx, put[-1]))
    return outcome is not None and outcome.result in _FINAL and not outcome.waiting_for


def was_dealt_with(tx: Transaction, matter: EarlierMatter) -> bool:
    """Return whether a meeting completed the matter's last item, and its last motion, if any, was carried."""
    items = [item for item in tx.matter_items(matter.id) if item.kind is ItemKind.MATTER]
    put = [decision for decision in matter.decisions if decision.current_state is not DecisionState.WITHDRAWN]
    is_carried = all(_is_carried(tx, decision) and not has_failed(tx, decision) for decision in put[-1:])
    return bool(items) and items[-1].state is ItemState.DONE and is_carried


def find_occasion(tx: Transaction, occasion_id: str) -> Occasion | None:
    return tx.decision(occasion_id) or tx.item(occasion_id)


def find_matter(tx: Transaction, occasion_id: str) -> tuple[str, Occasion | None]:
    """Return an occasion's matter ("" if it does not exist), and the occasion itself if it may be confidential."""
    if matter := tx.matter_of_unrestricted(occasion_id):
        return matter, None
    occasion = find_occasion(tx, occasion_id)
    return (occasion.matter, occasion) if occasion else ("", None)


def get_wording(occasion: Occasion) -> Wording:
    return Wording(
        get_stored_title(occasion.title), occasion.text if isinstance(occasion, Decision) else occasion.words
    )


def list_matter_wordings(tx: Transaction, matter: EarlierMatter) -> list[Wording]:
    occasions: tuple[Occasion, ...] = (*tx.matter_items(matter.id), *matter.decisions)
    return [wording for occasion in occasions for wording in _list_wordings(occasion)]


def _list_wordings(occasion: Occasion) -> list[Wording]:
    """Include earlier titles, so that renaming something does not hide its history."""
    if isinstance(occasion, Decision):
        return [get_wording(occasion), *(Wording(title, occasion.text) for title in occasion.titles[:-1])]
    return [Wording(title, occasion.words) for title in occasion.titles]


def get_start(occasion: Occasion) -> datetime:
    return occasion.opened_at if isinstance(occasion, Decision) else occasion.proposed_at


def show_occasion(tx: Transaction, occasion: Occasion, person: str) -> Occasion:
    """Return the occasion itself if the person may read it, and a redacted copy if not."""
    return decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)


def can_read(tx: Transaction, occasion: Occasion, person: str) -> bool:
    return show_occasion(tx, occasion, person) is occasion


def describe_occasion(tx: Transaction, occasion: Occasion, person: str) -> dict[str, str]:
    """Return what names an occasion to a person: its title, and its reference or the time of its meeting."""
    title = show_occasion(tx, occasion, person).title
    if isinstance(occasion, Decision):
        return {"title": title, "ref": occasion.ref}
    meeting = tx.meeting(occasion.meeting)
    if meeting is None:
        raise LookupError(occasion.meeting)
    return {"title": title, "held_at": meeting.held_at.isoformat(), "zone": meeting.zone}


def describe_with_number(tx: Transaction, occasion: Occasion, person: str) -> dict[str, str]:
    """Describe an occasion, adding an item's number because two on one agenda can have the same title."""
    label = label_items(tx.items(occasion.meeting)).get(occasion.id) if isinstance(occasion, AgendaItem) else None
    return {**describe_occasion(tx, occasion, person), "number": label.cited if label and label.is_numbered else ""}


@dataclass(frozen=True, slots=True, kw_only=True)
class NewBusiness:
    """What someone typed, with their answers so far."""

    body: str
    person: str
    wording: Wording
    answers: Mapping[str, str] = field(default_factory=dict)
    """`SAME`, `REPLACES`, `REPLACES_OTHER`, `RESCINDS` or `DIFFERENT`, by the ID of the earlier matter."""
    can_ask: bool = False
    """Whether there is a form in which to ask the person."""
    matter: str = ""
    """The matter that it is already known to belong to."""
    can_replace: bool = False
    """Whether it is a decision that could take the place of an earlier one."""
    is_chairs_action: bool = False
    may_recur: bool = False
    """Whether its title is a line of an agenda, such as "Payments", under which each meeting may take new business."""
    pence: int | None = 0
    """The cost of a motion, or None if it has one that was not stated."""
    is_item: bool = False
    """Whether it is an agenda item. That decides nothing, so a question can wait for a motion under it."""
    heading: str = ""
    """For a new sub-item, the ID of its heading."""

    @property
    def is_motion(self) -> bool:
        return self.may_recur and not self.is_item


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """An earlier matter that is not linked. The fields are those of `MatterQuestion`."""

    earlier: EarlierMatter
    denied: bool
    conflicted: bool

    @property
    def needs_confirming(self) -> bool:
        return self.conflicted and self.earlier.resembles


@dataclass(frozen=True, slots=True, kw_only=True)
class Links:
    same: tuple[EarlierMatter, ...] = ()
    replaces: str = ""
    """The ID of the carried decision that it replaces or rescinds."""
    rescinds: bool = False
    doubts: tuple[Doubt, ...] = ()
    questions: FieldErrors | None = None
    """What the form must ask before anything is recorded."""

    @property
    def matter(self) -> str:
        return self.same[0].id if self.same else ""


NO_LINKS = Links()


def find_links(tx: Transaction, new: NewBusiness) -> Links:
    """Match new business to earlier matters, and return the links, doubts and questions still to be asked."""
    question = ask_what_is_rescinded(tx, new)
    if question is not None:
        return Links(questions=question)
    original = tx.decision(new.answers[RESCINDS]) if RESCINDS in new.answers else None
    if original is None or original.body != new.body:
        return _match_matters(tx, new)
    links = _match_matters(tx, replace(new, matter=original.matter, can_replace=False))
    others = (earlier for earlier in links.same if earlier.id != original.matter)
    return replace(links, same=(read_matter(tx, original), *others), replaces=original.id, rescinds=True)


def ask_what_is_rescinded(tx: Transaction, new: NewBusiness) -> FieldErrors | None:
    """Return the question for a proposal that speaks of rescinding, so that it is not carried without effect."""
    text = f"{new.wording.title}\n{new.wording.text}"
    is_answered = RESCINDS in new.answers or RESCINDS in new.answers.values()
    if is_answered or not (new.can_ask and new.can_replace and mentions_rescinding(text)):
        return None
    words = set(re.findall(r"[\w-]+", text.casefold()))
    rows = (row for row in tx.decision_texts([new.body]) if words.intersection(map(str.casefold, row[1:])))
    matching = filter(None, (tx.decision(ident) for ident, *_ in rows))
    named = (row for row in matching if row.ref.casefold() in words or can_read(tx, row, new.person))
    newest = tx.decisions(body=new.body, state=DecisionState.CLOSED, limit=MAX_OFFERED)
    decisions = {decision.id: decision for decision in (*named, *newest)}
    offered = [show_occasion(tx, decision, new.person) for decision in decisions.values() if can_rescind(tx, decision)]
    facts = {
        "ids": tuple(decision.id for decision in offered),
        "refs": tuple(decisions[decision.id].ref for decision in offered),
        "titles": tuple(str(get_full_title(decision.title)) for decision in offered),
    }
    question = Finding(code="rescinded-unanswered", met=False, facts=facts, reading="entry")
    return FieldErrors(errors={FIELD_PREFIX + RESCINDS: question}) if offered else None


def _match_matters(tx: Transaction, new: NewBusiness) -> Links:
    same, doubts, questions, replaces, rescinds = [], [], {}, "", False
    decider = new.person if new.is_chairs_action else ""
    candidates = _list_candidates(tx, new, decider)
    due_back = [earlier.id for earlier in candidates if earlier.is_due_back and not earlier.is_secret_match]
    for earlier in candidates:
        conflicted = earlier.conflicts(decider)
        # A question that depended on hidden words would confirm a guess at them, so a reviewer gets it instead.
        may_answer = earlier.is_always_asked or can_read(tx, earlier.occasion, new.person)
        answer = new.answers.get(earlier.id, "") if may_answer else ""
        may_decide = new.can_replace and not earlier.rules_out(decider)
        mistaken = find_correctable(tx, earlier.decisions, decider) if decider and may_decide else None
        standing = _list_replaceable(tx, earlier.decisions, new)
        carried = mistaken or (standing[0] if standing and may_decide else None)
        vote = _find_open_vote(tx, earlier) if may_decide and new.is_chairs_action else None
        named = _choose_named(tx, earlier, new, [mistaken] if mistaken else standing, vote)
        offered = standing if may_decide and not new.is_chairs_action else []
        choices = {REPLACES_OTHER + decision.id: decision.id for decision in offered}
        if answer.startswith(REPLACES_OTHER) and may_decide and answer not in choices:
            questions[FIELD_PREFIX + earlier.id] = Finding(code="replaced-not-in-force", met=False, reading="entry")
        elif answer == RESCINDS:
            same.append(earlier)
            original = find_in_force(tx, earlier.decisions)
            replaces, rescinds = original.id if original and not original.rescinds else "", True
        elif answer in (SAME, REPLACES) or answer.startswith(REPLACES_OTHER):
            same.append(earlier)
            replaceable = (vote or mistaken) if new.is_chairs_action else carried
            replaces = replaces or (replaceable.id if replaceable and answer == REPLACES else choices.get(answer, ""))
        elif earlier.id == new.matter or (not conflicted and _was_denied(tx, new, earlier)):
            continue
        elif answer == DIFFERENT:
            doubts.append(Doubt(earlier=replace(earlier, occasion=named), denied=True, conflicted=conflicted))
        elif new.can_ask and may_answer:
            question = _offer_each(tx, _build_question(tx, named, new, carried, vote), offered, new.person)
            questions[FIELD_PREFIX + earlier.id] = _preset_same(question) if due_back == [earlier.id] else question
        elif not new.can_ask and _is_obvious(tx, earlier, new):
            same.append(earlier)
        elif earlier.resembles:
            doubts.append(Doubt(earlier=earlier, denied=False, conflicted=conflicted))
    unanswered = FieldErrors(errors=questions) if questions else None
    return Links(same=tuple(same), replaces=replaces, rescinds=rescinds, doubts=tuple(doubts), questions=unanswered)


def _list_candidates(tx: Transaction, new: NewBusiness, decider: str) -> list[EarlierMatter]:
    """Return the earlier matters to ask about. A motion can't avoid its item's questions by having its own title."""
    items = [item for item in tx.matter_items(new.matter) if item.state in _AHEAD] if new.matter else []
    headings = _list_headings(tx, new, items)
    parts = [part for item in items for part in list_parts(tx.items(item.meeting), item.id)]
    family = {item.matter for item in (*headings, *parts)}  # Their safeguards apply without a link.
    own = new.matter or next((heading.matter for heading in headings), "")
    known = {interest.id for interest in list_interests(tx, own)} if own and not decider else set()

    def find(typed: NewBusiness) -> list[EarlierMatter]:
        def ignore(earlier: EarlierMatter) -> bool:
            return earlier.id in family or _shares_only_heading(tx, typed, earlier)

        return find_earlier_matters(
            tx,
            new.body,
            typed.wording,
            reader=new.person,
            decider=decider,
            named=new.answers,
            ignore=ignore,
            own=new.matter,
            known=known,
        )

    candidates = {earlier.id: earlier for earlier in find(new)}
    for item in (*items, *headings) if new.is_motion else ():
        matches = (
            earlier for wording in _list_other_wordings(new, item) for earlier in find(replace(new, wording=wording))
        )
        for earlier in matches:
            says_more = earlier.is_namesake or (item in items and earlier.id not in candidates)
            if says_more and earlier.has_safeguards and not _list_denials(tx, {new.matter, item.matter}, earlier):
                candidates[earlier.id] = earlier
    return list(candidates.values())


def _list_headings(tx: Transaction, new: NewBusiness, items: list[AgendaItem]) -> list[AgendaItem]:
    if new.heading and (heading := tx.item(new.heading)) is not None:
        return [heading, *find_scope(tx, heading).headings]
    return [above for item in items for above in find_scope(tx, item).headings]


def _list_other_wordings(motion: NewBusiness, item: AgendaItem) -> list[Wording]:
    """Return a motion's wording under each title that an item has had, and the item's summary."""
    wordings = [Wording(title, motion.wording.text) for title in item.titles if title != motion.wording.title]
    return [*wordings, Wording(item.title, item.words)] if item.words else wordings


def _preset_same(question: Finding) -> Finding:
    """Preset "the same matter", unless that answer would also say that this is further spending."""
    if any(question.facts.get(name) for name in ("pence", "vote", "has_costs")):
        return question
    return replace(question, facts={**question.facts, "preset": SAME})


def _shares_only_heading(tx: Transaction, new: NewBusiness, earlier: EarlierMatter) -> bool:
    """Return whether all that connects new business with a matter that was dealt with is a recurring heading.

    A line of an agenda decides nothing, so the question is left for any motion under it.
    """
    if not new.may_recur or earlier.is_due_back or not was_dealt_with(tx, earlier):
        return False
    wording, known = new.wording, list_matter_wordings(tx, earlier)
    if not wording.text:
        return wording.has_general_title or any(map(wording.has_title_of, known))
    costs = {decision.amount_pence for decision in earlier.decisions if decision.amount_pence}
    may_spend_again = bool(costs) if new.pence is None else new.pence in costs
    is_alike = any(wording.shares_particulars(other) or Wording("", wording.text).resembles(other) for other in known)
    return wording.has_general_title and not (may_spend_again or is_alike)


def can_motion_replace(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is in force, or will be once confirmed. Meetings are often written up together."""
    return is_in_force(tx, decision) or awaits_confirmation_to_stand(tx, decision)


def _list_replaceable(tx: Transaction, decisions: tuple[Decision, ...], new: NewBusiness) -> list[Decision]:
    """Return the decisions that the question offers to replace, newest first. `REPLACES` means the first."""
    stands = can_motion_replace if new.may_recur else is_in_force
    return [decision for decision in reversed(decisions) if stands(tx, decision)]


def _choose_named(
    tx: Transaction, earlier: EarlierMatter, new: NewBusiness, standing: list[Decision], vote: Decision | None
) -> Occasion:
    """Return what names a matter, both in the question and in the review of its answer."""
    if vote is None and standing and can_read(tx, standing[0], new.person):
        return standing[0]
    return earlier.occasion


def _find_open_vote(tx: Transaction, earlier: EarlierMatter) -> Decision | None:
    return next((decision for decision in earlier.decisions if is_open_spending_vote(tx, decision)), None)


def _is_obvious(tx: Transaction, earlier: EarlierMatter, new: NewBusiness) -> bool:
    """Return whether to link a decision unasked, so that a caller without a form can't avoid a ruling or an attempt."""
    if new.is_item or not earlier.identical or (new.is_motion and was_listed_beside(tx, earlier.id, new.matter)):
        return False
    if new.is_chairs_action or any(interest.ruling is not None for interest in earlier.interests):
        return True
    if not (new.is_motion and earlier.is_due_back) or _list_denials(tx, [new.matter], earlier):
        return False
    titles = {title.casefold() for item in tx.matter_items(earlier.id) for title in item.titles}
    return any(item.title.casefold() in titles for item in tx.matter_items(new.matter))


def _was_denied(tx: Transaction, new: NewBusiness, earlier: EarlierMatter) -> bool:
    """Return whether the question was answered "No" on an earlier occasion of this matter, under the same title."""
    denials = _list_denials(tx, [new.matter], earlier) if new.matter else []
    return any(new.wording.has_title_of(get_wording(occasion)) for occasion in denials)


def _list_denials(tx: Transaction, matters: Iterable[str], earlier: EarlierMatter) -> list[Occasion]:
    """Return the occasions of these matters on which someone said that they are not the earlier one."""
    occasions: list[Occasion] = []
    for matter in matters:
        occasions += [*tx.matter_items(matter), *tx.matter_decisions(matter)]
    return [
        occasion
        for occasion in occasions
        for question in tx.all(MatterQuestion, body=occasion.body, later=occasion.id)
        if question.denied or question.same is False
        if (about := find_occasion(tx, question.earlier)) is not None and about.matter == earlier.id
    ]


def find_in_force(tx: Transaction, decisions: tuple[Decision, ...]) -> Decision | None:
    """Return the latest of these decisions that was carried and is still in force."""
    return next((decision for decision in reversed(decisions) if is_in_force(tx, decision)), None)


def _build_question(
    tx: Transaction, occasion: Occasion, new: NewBusiness, carried: Decision | None, vote: Decision | None
) -> Finding:
    """Build the finding from which a form renders its question."""
    facts: dict[str, str | int] = {**describe_occasion(tx, occasion, new.person)}
    if vote is not None:
        facts["vote"] = vote.ref
    elif carried is not None:
        pence = carried.amount_pence if can_read(tx, carried, new.person) else None
        facts |= {"carried": carried.ref, "pence": pence or 0, "adds_only": new.is_chairs_action}
        facts["corrects"] = new.is_chairs_action and check_action_withdrawal(tx, carried, new.person) is None
        facts["can_rescind"] = not carried.rescinds and is_in_force(tx, carried)
        facts |= describe_currency(get_currency(tx, carried.body))
    return Finding(code="same-matter-unanswered", met=False, facts=facts, reading="entry")


def _offer_each(tx: Transaction, question: Finding, offered: list[Decision], person: str) -> Finding:
    """Add the decisions that can be replaced to a question, if there is more than one."""
    if len(offered) <= 1:
        return question
    shown = [decision_told(tx, decision, person) for decision in offered]
    costs = [decision.amount_pence if can_read(tx, decision, person) else None for decision in offered]
    columns = {
        "ids": tuple(decision.id for decision in shown),
        "refs": tuple(decision.ref for decision in shown),
        "titles": tuple(decision.text or str(decision.title) for decision in shown),
        "costs": tuple(str(pence or "") for pence in costs),
    }
    return replace(question, facts={**question.facts, **columns, "has_costs": any(costs)})


def is_awaiting_answer(tx: Transaction, decision: Decision) -> bool:
    """Return whether a vote has closed, but someone's answer can still decide its result."""
    outcome = ended(tx, decision)
    if outcome is not None and outcome.result is Result.UNDETERMINED:
        outcome = outcome_now(tx, load_facts(tx, decision))  # A signature may have decided it since.
    if outcome is None or not outcome.waiting_for:
        return False
    is_undecided = outcome.result is Result.UNDETERMINED or not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)
    return is_undecided and not opened_again(tx, decision)


def name_question(about: Iterable[Decision]) -> str:
    """Return a key that depends on the decisions, so that "No" never covers one that arose after it was given."""
    ids = " ".join(sorted(decision.id for decision in about))
    return QUESTION + sha256(ids.encode()).hexdigest()[:8]


def list_answers(answers: Mapping[str, str]) -> list[str]:
    return [answer for key, answer in answers.items() if key.startswith(QUESTION)]


def find_chosen(answers: Mapping[str, str], offered: Iterable[Decision]) -> str:
    """Return the ID of the offered decision that the person said is replaced, or ""."""
    chosen = list_answers(answers)
    return next((decision.id for decision in offered if decision.id in chosen), "")


def needs_answer(answers: Mapping[str, str], about: Sequence[Decision]) -> bool:
    return bool(about) and answers.get(name_question(about)) != DIFFERENT


def _date_referral(tx: Transaction, decision: Decision) -> str:
    """Return the day (ISO) on which a decision was passed on, or "" if it is not a referral."""
    if not is_referred(tx, decision):
        return ""
    return day_of(date_decision(tx, decision), ZoneInfo(decision.zone)).isoformat()


def build_question(
    tx: Transaction, about: Iterable[Decision], offered: Sequence[Decision], later: Iterable[Decision] = ()
) -> FieldErrors:
    """Build the question that `about` give rise to. `later` were decided after the meeting that is being entered."""
    shown = [decision_told(tx, decision, tx.act.person) for decision in offered]
    titles = [str(get_full_title(decision.title)) for decision in shown]
    if len(set(titles)) < len(titles):
        titles = [decision.text or str(decision.title) for decision in shown]
    facts = {
        "ids": tuple(decision.id for decision in shown),
        "refs": tuple(decision.ref for decision in shown),
        "titles": tuple(titles),
        "later": tuple(decision.id for decision in later),
        "referred_on": tuple(_date_referral(tx, decision) for decision in offered),
    }
    question = Finding(code="replaced-unanswered", met=False, facts=facts, reading="entry")
    return FieldErrors(errors={FIELD_PREFIX + name_question(about): question})
