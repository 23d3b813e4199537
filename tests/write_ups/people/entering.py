"""Enter a story's people and hands through the services, using only the lines that "Run meeting" offers."""

from copy import deepcopy
from datetime import UTC, datetime, timedelta
from functools import cache, partial

from bot.handlers.core.meeting_answers import confirm_and_store
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import CastingReply, Channel, Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.console.commands import FinishItem, finish_item, put_for_show_of_hands, record_hands
from bot.services.console.screen import Console, read_console
from bot.services.console.starting import CHAIR_FIELD, StartMeeting, start_meeting
from bot.services.console.steps import Stage
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.decisions.casting_vote import ConfirmResult, awaits_chair, confirm_result
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.confirming import AnswerEntries
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.absences import PROXY, ReportAbsence, report_absence
from bot.services.meetings.agenda_editing import EditItem, edit_item
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.officer_cover import RecordApologies, record_apologies
from bot.services.meetings.ratification import Ratify, add_hands, list_hands, ratify
from bot.services.meetings.running import CloseMeeting, NobodyDeclares, close_meeting, nobody_declares
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.shared_writes.confirmations import map_other_entries
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.show_of_hands import ConsensusReply, HandsEntered, RecordHands, ShowOfHands
from bot.text import words
from bot.views.console.screen import render_console
from storage.facts import ItemKind, ItemState
from tests.model.counting import ABSTAIN, AGAINST, CLUSTER, COMMITTEES, FOR, PCPG, PMG
from tests.model.database import Database
from tests.model.product import FILLS, START, add_person
from tests.support.services.world import terms_data, without_yearly_items
from tests.support.views.reading import read
from tests.support.waiting import LoopLimit
from tests.write_ups.people.expected import count_hands
from tests.write_ups.people.rooms import (
    ATTENDEE,
    ATTENDEE_PLACES,
    NEWCOMER,
    PEOPLE,
    SECRETARY,
    Room,
    list_voting_seats,
    map_founders,
)

HELD_AT = datetime(2027, 3, 11, 14, 0, tzinfo=UTC)
DAY = HELD_AT.date()
TITLES = {"ratification": "Winter rota", "motion": "Car parking"}


def _require(database: Database, service, command_class, by: str, /, **fields):
    response = database.run(service, command_class, by, **fields)
    assert not isinstance(response, Refusal | FieldErrors), (service.__name__, response)
    return response


def _load_terms(name: str) -> dict:
    """The planning group and the partnership are given votes between meetings, so that they too can ratify."""
    terms = deepcopy(without_yearly_items(terms_data(name)))
    if name != CLUSTER.name:
        rule = {"clause": "20", "words": "A vote between meetings is ratified at the next meeting."}
        terms["channels"]["remote"] = rule | {"allowed": True, "opened_by": ["member"], "needs_ratification": True}
        terms["ratification"] = rule | {"recorded_by": ["secretariat"]}
    return terms


@cache
def _set_up(name: str) -> tuple[Database, str, str, str]:
    """Return a database, and the IDs of its committee, a meeting and a decision for that meeting to ratify."""
    committee, database = COMMITTEES[name], Database(START)
    run, seats = partial(_require, database), map_founders(committee)
    for person in PEOPLE:
        add_person(database, person)
    attendees = {ATTENDEE_PLACES[name]: ATTENDEE} if name in ATTENDEE_PLACES else {}
    people = {"seats": seats, "attendees": attendees, "officers": {"secretariat": (SECRETARY,)}}
    fill = FILLS[name] | ({"cluster_leads": "North\nSouth\nWest"} if committee is PCPG else {})
    terms = {"terms": _load_terms(name), "fill": fill, "meetings": ()}
    body = run(adopt_body, AdoptBody, SECRETARY, key=name, name=name, channel="C1", **people, **terms).body

    chair = seats[committee.chair]
    proposal = {"title": TITLES["ratification"], "text": "That the rota is adopted.", "decision_class": "ordinary"}
    deadline = {"channel": Channel.REMOTE, "date": "2027-02-15", "time": "17:00", "zone": "Europe/London"}
    decision = run(open_decision, OpenDecision, chair, body=body, **proposal, **deadline).decision
    for seat in list_voting_seats(committee):
        run(cast_ballot, CastBallot, seats[seat], decision=decision, choice=Choice.FOR)
    database.now = datetime(2027, 2, 15, 17, 0, tzinfo=UTC)
    database.run_job(close_decision, CloseDecision, decision=decision)

    notice = {"kind": "ordinary", "date": str(DAY), "time": f"{HELD_AT:%H:%M}", "place": "Town hall"}
    agenda = f"Updates\n{TITLES['motion']}\nNewsletter"
    meeting = run(call_meeting, CallMeeting, chair, body=body, matters=agenda, **notice).meeting
    # A deputy who hands over before any business is taken for a corrected tick, so an item precedes the votes.
    updates = next(item.id for item in database.read().items(meeting) if item.title == "Updates")
    run(edit_item, EditItem, SECRETARY, item=updates, position="3")
    database.save()
    return database, body, meeting, decision


class Recorder:
    """Enters one story and keeps what the screens showed. It discards whatever was last entered for that committee."""

    def __init__(self, room: Room) -> None:
        self.room = room
        self.database, self.body, self.meeting, to_ratify = _set_up(room.committee.name)
        self.database.restore()
        self.run = partial(_require, self.database)
        items = self.database.read().items(self.meeting)
        self.items = {
            "ratification": next(item.id for item in items if item.kind is ItemKind.RATIFICATION),
            "motion": next(item.id for item in items if item.title == TITLES["motion"]),
        }
        self.decisions = {"ratification": to_ratify}
        self.lines: list[str] = []
        """The person on each line of "Who is present?"."""
        self.headers: dict[str, str] = {}
        self.rows: dict[str, list[tuple[str, ...]]] = {}
        """The people on each row of each show of hands."""
        self.refusals: list[object] = []

    def hold_meeting(self) -> None:
        """Enter everything up to the close, and have it confirmed by whoever is asked."""
        self._prepare()
        self.database.now = HELD_AT
        if self.room.is_late:
            self._pass_two_days()
        self._start()
        self._take_opening_items()
        self._note_arrivals("before")
        self._take_ratification()
        self._take_motion()
        self._note_arrivals("after")
        if self.room.answers_early:
            self._answer_for_deputy()
        self._finish(self._read_console().step.item)
        self.run(close_meeting, CloseMeeting, SECRETARY, meeting=self.meeting, confirmed=True)
        self._confirm()

    def follow_up(self) -> None:
        """Enter what happens in the days after the close."""
        room = self.room
        if not room.is_late:
            self._pass_two_days()
        if not room.answers_early:
            self._answer_for_deputy()
            self._confirm()
        if room.change and room.change.kind == "backdated":
            self._appoint(NEWCOMER, since=str(DAY - timedelta(days=1)))

    def _prepare(self) -> None:
        room, founders = self.room, map_founders(self.room.committee)
        for item in self.items.values() if room.ruled_out else ():
            declared = self.run(
                declare_on_item, DeclareOnItem, room.ruled_out, item=item, kind="financial", nature="Paid"
            )
            self.run(rule_on_item, RuleOnItem, room.chair, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
        for seat in founders.keys() - room.members.keys():
            post = {"place": f"seat:{seat}", "person": founders[seat], "agreed": "Minute 2"}
            self.run(end_appointment, EndAppointment, SECRETARY, body=self.body, **post)
        if room.change and room.change.kind == "moved":
            self._appoint(room.members[room.change.seat])
        self.database.now += timedelta(days=7)
        self._arrange_cover()

    def _arrange_cover(self) -> None:
        room, apologies = self.room, set(self.room.apologies)
        for deputy in (deputy for deputy in room.deputies if deputy.status == "named"):
            cover = {"body": self.body, "scope": "period", "first": str(DAY), "last": str(DAY), "person": deputy.person}
            authority = True if room.committee is PMG else None
            offer = self.run(name_alternate, NameAlternate, room.members[deputy.seat], authority=authority, **cover)
            self.run(answer_mandate, AnswerMandate, deputy.person, mandate=offer.mandate, accept=True)
        if room.proxy:
            giver, votes = room.members[room.proxy.seat], dict.fromkeys(self.items.values(), room.proxy.choice)
            proxy = {"target": f"meeting:{self.meeting}", "cover": PROXY, "person": room.proxy.holder, "answers": votes}
            self.run(report_absence, ReportAbsence, giver, body=self.body, **proxy)
            apologies.remove(giver)
        if apologies:
            self.run(
                record_apologies, RecordApologies, SECRETARY, meeting=self.meeting, people=tuple(sorted(apologies))
            )

    def _appoint(self, person: str, **dates: str) -> None:
        post = {"place": f"seat:{self.room.change.seat}", "person": person, "agreed": "Minute 3"}
        self.run(appoint, Appoint, SECRETARY, body=self.body, **post, **dates)
        assert self.database.read().holders(self.body)[self.room.change.seat] == person

    def _pass_two_days(self) -> None:
        self.database.now += timedelta(days=2)
        if self.room.change and self.room.change.kind == "replaced":
            self._appoint(NEWCOMER)

    def _read_console(self) -> Console:
        tx = self.database.read(SECRETARY)
        return read_console(tx, MeetingQuery(act=tx.act, meeting=self.meeting))

    def _start(self) -> None:
        """Tick each person once. If someone has two lines, tick the one that they have at every meeting."""
        room, lines = self.room, self._read_console().expected
        self.lines = [line.person for line in lines]
        came = room.present | {deputy.person for deputy in room.deputies if deputy.status == "named"}
        keys = {line.person: line.key for line in sorted(lines, key=lambda line: not line.is_deputy)}
        ticked = tuple(key for person, key in keys.items() if person in came)
        form = {"meeting": self.meeting, "present": ticked, "can_ask": True, "lists_secretaries": True}
        response = self.database.run(start_meeting, StartMeeting, SECRETARY, **form)
        if isinstance(response, FieldErrors) and CHAIR_FIELD in response.errors:
            response = self.database.run(start_meeting, StartMeeting, SECRETARY, chair=keys[room.chair], **form)
        assert not isinstance(response, Refusal | FieldErrors), response
        if added := room.added:
            self.run(note_acting, NoteActing, SECRETARY, meeting=self.meeting, seat=added.seat, person=added.person)

    def _take_opening_items(self) -> None:
        limit = LoopLimit()
        while (step := self._read_console().step).item not in self.items.values():
            limit.count_turn()
            if step.stage is Stage.DECLARATIONS:
                self.run(nobody_declares, NobodyDeclares, SECRETARY, meeting=self.meeting)
            else:
                self._finish(step.item)

    def _finish(self, item: str, outcome: ItemState = ItemState.DONE) -> None:
        self.database.now += timedelta(minutes=5)
        self.run(finish_item, FinishItem, SECRETARY, item=item, outcome=outcome)

    def _note_arrivals(self, when: str) -> None:
        self.database.now += timedelta(minutes=5)
        if seats := {deputy.seat: "present" for deputy in self.room.deputies if deputy.member_arrives == when}:
            self.run(note_others, NoteOthers, SECRETARY, meeting=self.meeting, seats=seats)

    def _open(self, business: str) -> Console | None:
        """Return the screen for the next item, or defer the item if the screen says that it is not quorate."""
        console = self._read_console()
        assert console.step.item == self.items[business], (business, console.step)
        self.headers[business] = read(render_console(console, words("en"))["blocks"])[0]
        if console.step.stage is not Stage.NOT_QUORATE:
            return console
        self._finish(console.step.item, ItemState.DEFERRED)
        return None

    def _fill_in_hands(self, business: str, listed: ShowOfHands) -> HandsEntered:
        self.rows[business] = [tuple(voter.person for voter in hand.voters) for hand in listed.hands]
        choices = {hand.key: self.room.hands[hand.voters[0].person] for hand in listed.hands}
        exceptions = {side: tuple(key for key in choices if choices[key] == side) for side in (AGAINST, ABSTAIN)}
        return HandsEntered(
            fingerprint=listed.fingerprint,
            most=FOR,
            exceptions=exceptions,
            names_shown=True,
            is_recorded=listed.can_be_recorded,
        )

    def _take_ratification(self) -> None:
        if (console := self._open("ratification")) is None:
            return
        decision, asked, vote = console.step.decision, console.ratification, count_hands(self.room)
        hands = self._fill_in_hands("ratification", list_hands(decision, asked))
        answer = {"decision": decision, "ratified": vote.is_carried, "consensus": ConsensusReply.NO}
        answer["casting"] = CastingReply(self.room.casting_vote) if vote.is_tied else CastingReply.UNANSWERED
        response = self.database.run(ratify, lambda act: add_hands(Ratify(act=act, **answer), asked, hands), SECRETARY)
        if isinstance(response, Refusal | FieldErrors):
            self.refusals.append(response)
            self._finish(console.step.item, ItemState.DEFERRED)

    def _take_motion(self) -> None:
        if self._open("motion") is None:
            return
        item = self.items["motion"]
        motion = {"title": "", "text": "That visitors park at the rear.", "decision_class": "ordinary", "money": "none"}
        put = self.run(put_for_show_of_hands, PutDecision, SECRETARY, item=item, consensus="vote", **motion)
        decision = self.decisions["motion"] = put.decision
        hands = self._fill_in_hands("motion", self._read_console().hands)
        answers = {"entered": hands, "consensus": ConsensusReply.NO, "closes_for_chair": True}
        self.run(record_hands, RecordHands, SECRETARY, decision=decision, **answers)
        if self._read_console().step.stage is Stage.TIE:
            choice = Choice(self.room.casting_vote)
            self.run(record_casting_vote, RecordCastingVote, SECRETARY, decision=decision, choice=choice)
        self._finish(item)

    def _answer_for_deputy(self) -> None:
        if (added := self.room.added) is None or added.status == "silent":
            return
        request = next(row for row in self.database.read().sendings(self.meeting) if row.person == added.person)
        member = self.room.members[added.seat]
        self.run(
            answer_sending_and_release, AnswerSending, member, sending=request.id, sent=added.status == "confirmed"
        )

    def _confirm(self) -> None:
        for person, entries in list(map_other_entries(self.database.read(), self.meeting).items())[:1]:
            ids = tuple(entry.id for entry in entries)
            self.run(confirm_and_store, AnswerEntries, person, decisions=ids, is_correct=True)
        if (decision := self.decisions.get("motion")) is None:
            return
        tx = self.database.read()
        for person in list_confirmers(tx, load_facts(tx, tx.decision(decision)))[:1]:
            self.run(confirm_and_store, AnswerEntries, person, decisions=(decision,), is_correct=True)
        tx = self.database.read()
        motion = tx.decision(decision)
        if awaits_chair(tx, motion, tx.terms_on(motion), motion.outcome):
            self.run(confirm_result, ConfirmResult, self.room.chair, decision=decision)
