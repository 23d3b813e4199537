"""Enter a described meeting through the services, live or after a gap."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.console.commands import FinishItem, finish_item, put_for_show_of_hands
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.casting_vote import ConfirmResult, awaits_chair, confirm_result
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.confirming import AnswerEntries, answer_entries
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.ledger.spending import find_preset, list_offered_budgets
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, WriteUpAnswers, close_meeting
from bot.services.meetings.write_up_attendance import ChooseList, choose_list, offer_lists
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, FillBlanks, StartDraft, choose_terms, fill_blanks, start_draft
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.show_of_hands import RecordHands
from storage.facts import DecisionState, ItemKind
from tests.model.counting import CLUSTER, COMMITTEES, PMG
from tests.model.database import Database
from tests.model.product import FILLS, SIGNATORY, START, add_person, enter_hands, read_hands
from tests.model.reference import SECRETARY
from tests.support.form_mode import choose_chair
from tests.support.services.world import terms_data, without_yearly_items
from tests.write_ups.description import ZONE, Gap, Meeting, Motion

NEWCOMER = "newcomer"
QUESTIONS = frozenset(
    {"item-attendance-unknown", "budget-unnamed", "covers-unanswered", "replaced-unanswered", "same-matter-unanswered"}
)
"""These need an answer. If they passed for refusals, two records could match only because both were empty."""
BUDGETS = {"Old year": ("2026-04-01", "2027-03-31"), "New year": ("2027-04-01", "2028-03-31")}
NEW_TERMS = {"cluster": {"quorum": "12"}, "pcpg": {"quorum": "13"}, "pmg": {"abstentions": "agree"}}
"""For each committee, a change that would alter results if it were applied to the meeting."""
INTEREST = {"kind": "financial", "nature": "Their practice would be paid", "ruling": Ruling.WITHDRAW}
ITEM_LENGTH = timedelta(minutes=20)


@dataclass
class Entry:
    """A meeting that is being entered. `refusals` has the codes of each step that the rules did not allow."""

    database: Database
    body: str
    described: Meeting
    meeting: str = ""
    to_ratify: str = ""
    refusals: list[tuple[str, ...]] = field(default_factory=list)
    confirmers: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """Who was to confirm each motion when the meeting closed, by its title."""

    @property
    def chair(self) -> str:
        return self.described.committee.chair

    @property
    def presider(self) -> str:
        return self.described.chaired_by or self.chair

    def require(self, service, command_class, by: str, /, **fields):
        """Take a step that must succeed."""
        response = self.database.run(service, command_class, by, **fields)
        assert not isinstance(response, Refusal | FieldErrors), (service.__name__, response)
        return response

    def attempt(self, service, command_class, by: str, /, **fields):
        """Take a step that the rules may refuse, as for lack of a quorum. Return None if they do."""
        return self.note_refusal(service, self.database.run(service, command_class, by, **fields))

    def note_refusal(self, service, response):
        """Return the response, or None if it is a refusal."""
        if not isinstance(response, Refusal | FieldErrors):
            return response
        findings = [response.finding] if isinstance(response, Refusal) else response.errors.values()
        assert QUESTIONS.isdisjoint(finding.code for finding in findings), (service.__name__, response)
        self.refusals.append((service.__name__, *(finding.code for finding in findings)))
        return None


def name_deputy(seat: str) -> str:
    return f"deputy-{seat}"


@cache
def _set_up(name: str) -> tuple[Database, str]:
    """Adopt a supplied committee. The cluster gets a budget for each of two financial years."""
    committee, database = COMMITTEES[name], Database(START)
    for person in (*committee.seats, *map(name_deputy, committee.seats), SECRETARY, SIGNATORY, NEWCOMER):
        add_person(database, person)
    officers = {"secretariat": (SECRETARY,)} | ({"signatory": (SIGNATORY,)} if committee is CLUSTER else {})
    people = {"seats": {seat: seat for seat in committee.seats}, "attendees": {}, "officers": officers}
    terms = {"terms": without_yearly_items(terms_data(name)), "fill": FILLS[name], "meetings": ()}
    body = database.run(adopt_body, AdoptBody, SECRETARY, key=name, name=name, channel="C1", **people, **terms).body
    for title, (begins, ends) in BUDGETS.items() if committee is CLUSTER else ():
        budget = {"name": title, "source": "PCPG", "amount": "50000", "begins": begins, "ends": ends}
        database.run(enter_budget, EnterBudget, SECRETARY, body=body, **budget)
    database.save()
    return database, body


def enter_meeting(described: Meeting, gap: Gap | None = None) -> Entry:
    """Enter a meeting as it happens or, with a gap, afterwards. This discards the committee's previous entry."""
    entry = prepare_meeting(described)
    begin_meeting(entry, gap)
    for motion in described.motions:
        entry.database.now += ITEM_LENGTH if gap is None else timedelta(minutes=1)
        _enter_motion(entry, motion)
    end_meeting(entry)
    return entry


def begin_meeting(entry: Entry, gap: Gap | None) -> None:
    """Enter the attendance, who chaired, and any ratification."""
    described = entry.described
    entry.database.now = described.starts.astimezone(UTC)
    if gap is not None:
        _pass_gap(entry, gap)
    present = (*described.present, *(f"{seat}:{name_deputy(seat)}" for seat in described.deputised))
    chair = choose_chair(entry.database.read(SECRETARY), entry.meeting, present)
    entry.require(start_meeting, StartMeeting, SECRETARY, meeting=entry.meeting, present=present, chair=chair)
    if described.chaired_by:
        entry.require(preside, Preside, SECRETARY, meeting=entry.meeting, seat=described.chaired_by)
    if described.ratification is not None:
        answer = {"ratified": described.ratification.ratified, "declared": "Asked aloud."}
        if entry.attempt(ratify, Ratify, SECRETARY, decision=entry.to_ratify, **answer) is None:
            _pass_over_ratification(entry)


def end_meeting(entry: Entry, write_up: WriteUpAnswers | None = None) -> None:
    """Close the meeting, and confirm its results."""
    entry.require(close_meeting, CloseMeeting, entry.chair, meeting=entry.meeting, confirmed=True, write_up=write_up)
    _give_confirmations(entry)


def _pass_over_ratification(entry: Entry) -> None:
    """Finish the item, as for a motion that can't be put, so that the record shows who was there for it."""
    for item in entry.database.read().items(entry.meeting):
        if (item.kind, item.decision) == (ItemKind.RATIFICATION, entry.to_ratify):
            entry.require(finish_item, FinishItem, SECRETARY, item=item.id)


def _give_confirmations(entry: Entry) -> None:
    tx = entry.database.read()
    motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(entry.meeting))
    entry.confirmers = {motion.stored_title: list_confirmers(tx, load_facts(tx, motion)) for motion in motions}
    for tabled in sorted(tx.tabled_at(entry.meeting), key=lambda row: tx.decision(row.decision).opened_at):
        tx = entry.database.read()
        for person in list_confirmers(tx, load_facts(tx, tx.decision(tabled.decision)))[:1]:
            entry.require(answer_entries, AnswerEntries, person, decisions=(tabled.decision,), is_correct=True)
        tx = entry.database.read()
        motion = tx.decision(tabled.decision)
        if awaits_chair(tx, motion, tx.terms_on(motion), motion.outcome):
            entry.attempt(confirm_result, ConfirmResult, entry.chair, decision=motion.id)


def prepare_meeting(described: Meeting, agenda: str = "") -> Entry:
    """Do everything that precedes a meeting: the notice, any vote that it is to ratify, and cover."""
    database, body = _set_up(described.committee.name)
    database.restore()
    entry, day = Entry(database, body, described), described.starts.date().isoformat()
    notice = {"kind": "ordinary", "date": day, "time": f"{described.starts:%H:%M}", "place": "Town hall"}
    matters = agenda or "\n".join(motion.subject for motion in described.motions)
    entry.meeting = entry.require(call_meeting, CallMeeting, entry.chair, body=body, matters=matters, **notice).meeting
    if described.ratification is not None:
        entry.to_ratify = _carry_between_meetings(entry, described.ratification.pounds)
    cover = {"body": body, "scope": "period", "first": day, "last": day}
    for seat in sorted({*described.deputised, *described.named}):
        authority = True if described.committee is PMG else None
        offer = entry.require(
            name_alternate, NameAlternate, seat, person=name_deputy(seat), authority=authority, **cover
        )
        entry.require(answer_mandate, AnswerMandate, name_deputy(seat), mandate=offer.mandate, accept=True)
    for proxy in described.proxies:
        given = {"holder_person": proxy.holder, "instruction": proxy.instruction and Choice(proxy.instruction)}
        offer = entry.require(give_standing_proxy, GiveStandingProxy, proxy.giver, **given, **cover)
        entry.require(answer_mandate, AnswerMandate, proxy.holder, mandate=offer.mandate, accept=True)
    return entry


def _carry_between_meetings(entry: Entry, pounds: int) -> str:
    proposal = {"title": "Locum", "text": "That we hire a locum.", "decision_class": "financial", "amount": str(pounds)}
    deadline = {"channel": Channel.REMOTE, "date": "2027-02-15", "time": "17:00", "zone": ZONE.key}
    proposal["budget"] = _find_preset_budget(entry, entry.database.now)
    decision = entry.require(open_decision, OpenDecision, entry.chair, body=entry.body, **proposal, **deadline).decision
    for seat in CLUSTER.seats[:10]:
        entry.require(cast_ballot, CastBallot, seat, decision=decision, choice=Choice.FOR)
    entry.database.now = datetime(2027, 2, 15, 17, 0, tzinfo=UTC)
    entry.database.run_job(close_decision, CloseDecision, decision=decision)
    return decision


def _find_preset_budget(entry: Entry, at: datetime) -> str:
    tx = entry.database.read()
    body = tx.body(entry.body)
    return find_preset(tx, body, list_offered_budgets(tx, body, at), at)


def _pass_gap(entry: Entry, gap: Gap) -> None:
    entry.database.now += gap.delay
    if gap.replaced is not None:
        place = {"place": f"seat:{gap.replaced}", "person": NEWCOMER, "agreed": "Minute 3"}
        entry.require(appoint, Appoint, SECRETARY, body=entry.body, **place)
        assert entry.database.read().holders(entry.body)[gap.replaced] == NEWCOMER
    if gap.has_new_terms:
        _change_terms(entry)


def _change_terms(entry: Entry) -> None:
    database = entry.database
    before, today = database.read().body(entry.body).terms, database.now.astimezone(ZONE).date().isoformat()
    draft = entry.require(start_draft, StartDraft, SECRETARY, body=entry.body).draft
    chosen = {"source": "kept", "terms": {}, "holds_from": today, "agreed": "Minute 4"}
    entry.require(choose_terms, ChooseTerms, SECRETARY, draft=draft, **chosen)
    entry.require(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=NEW_TERMS[entry.described.committee.name])
    entry.require(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    entry.require(answer_draft, AnswerDraft, entry.chair, draft=draft, activate=True)
    assert database.read().body(entry.body).terms != before


def _enter_motion(entry: Entry, motion: Motion) -> None:
    database = entry.database
    if moves := dict.fromkeys(motion.arrivals, "present") | dict.fromkeys(motion.leavers, "left"):
        entry.require(note_others, NoteOthers, SECRETARY, meeting=entry.meeting, seats=moves)
    items = database.read().items(entry.meeting)
    item = next(item.id for item in items if (item.kind, item.title) == (ItemKind.MATTER, motion.subject))
    confirm_list(entry, item)
    if motion.withdrawn:
        entry.require(record_interest, RecordInterest, SECRETARY, item=item, person=motion.withdrawn, **INTEREST)
    service = put_decision if motion.hands is None else put_for_show_of_hands
    form = describe_motion(motion) | {"budget": _find_preset_budget(entry, entry.described.starts)}
    put = entry.attempt(service, PutDecision, SECRETARY, item=item, title=motion.subject, **form)
    if put is None and "proxy-against" in entry.refusals[-1]:  # It is no consensus, so the room's agreement is counted.
        form |= {"title": motion.subject, "consensus": "vote"}
        put = entry.require(put_for_show_of_hands, PutDecision, SECRETARY, item=item, **form)
        record_hands(entry, put.decision, dict.fromkeys(entry.described.committee.seats, "for"))
    elif put is None:
        entry.require(finish_item, FinishItem, SECRETARY, item=item)
    elif motion.hands is not None:
        record_hands(entry, put.decision, motion.hands)


def confirm_list(entry: Entry, item: str) -> None:
    """If a write-up asks who was present for an item, answer that it was those who are listed now."""
    tx = entry.database.read(SECRETARY)
    meeting = load_meeting(tx, entry.meeting, lock=False)
    for offered in offer_lists(tx, meeting, tx.item(item)):
        if {row.seat: row.person for row in offered.people if row.seat in meeting.holders} == meeting.there:
            entry.require(choose_list, ChooseList, SECRETARY, item=item, key=offered.key)
            return


def describe_motion(motion: Motion) -> dict[str, str]:
    """Return the fields of a motion's form, apart from its item and title."""
    return {
        "text": motion.text or f"{motion.subject} approved.",
        "decision_class": "financial" if motion.pounds else "ordinary",
        "amount": str(motion.pounds or ""),
        "consensus": "agreed" if motion.hands is None else "vote",
        "declared": "Asked aloud.",
    }


def record_hands(entry: Entry, decision: str, shown: dict[str, str], recorder: str = "") -> None:
    database = entry.database
    answers = {hand.key: shown[hand.key] for hand in read_hands(database, decision, SECRETARY)}
    exceptions = {seat: answer for seat, answer in answers.items() if answer != "for"}
    hands = enter_hands(database, decision, "for", exceptions)
    entry.attempt(record_show_of_hands, RecordHands, recorder or entry.presider, decision=decision, entered=hands)
    if database.read().decision(decision).state is DecisionState.OPEN:
        entry.require(close_vote, CloseVote, recorder or entry.presider, decision=decision, asked=True)
