"""Take each step of a story with the services and commands that the forms and buttons use."""

from contextlib import suppress

from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.lodged_votes import WithdrawProxyVotes, withdraw_proxy_votes
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.nominations import AnswerNomination, CancelNomination, answer_nomination, cancel_nomination
from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.handovers import change_places
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    ChangeRuling,
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    WithdrawInterest,
    answer_withdrawal,
    change_ruling,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
    withdraw_interest,
)
from bot.services.corrections.drafts import save_attendance
from bot.services.corrections.late_entries import lodge_and_recount
from bot.services.meetings.absences import (
    DEPUTY,
    NO_ONE,
    PROXY,
    ComeBack,
    EndUncoveredAbsence,
    LaterStepRefusedError,
    NameDeputy,
    ReportAbsence,
    come_back,
    end_uncovered_absence,
    name_deputy,
    report_absence,
)
from bot.services.meetings.attendance import NoteActing, NoteOthers, NoteSelf, note_acting, note_self
from bot.services.meetings.officer_cover import (
    EndCoverAsOfficer,
    RecordAbsence,
    RecordApologies,
    end_cover_as_officer,
    record_absence,
    record_apologies,
)
from bot.services.meetings.proxy_votes import RecordProxyVotes
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, FillBlanks, StartDraft, choose_terms, fill_blanks, start_draft
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import AnswerProxy, RevokeProxy, answer_proxy, revoke_proxy
from storage.facts import MandateKind, OfferState, PersonKind, PresenceState, ReceivedBy
from tests.cover_routes.committees import RefusedError, Workspace
from tests.cover_routes.stories import FIRST_DEPUTY, SECRETARY
from tests.instructed_votes.expected import Facts
from tests.instructed_votes.stories import Given, Step, Story, Taken
from tests.support.services.world import FILL, terms_data

CHAIR, MEMBER, HOLDER, OTHER_HOLDER = "lead", "dental", "gp", "pharmacy"
"""People have the names of their seats."""
LAST_DAY, MOVED_TO = "2027-04-23", "2027-04-29"
"""Leave starts on the day that it is booked, and includes the meeting unless that moves."""
LIVE = (OfferState.OFFERED, OfferState.ACCEPTED)


class Player:
    """`vote` is the decision while it is open. `meeting` and `item` are empty for a vote between meetings."""

    def __init__(self, story: Story, workspace: Workspace) -> None:
        self.story, self.workspace, self.body = story, workspace, workspace.body
        self.facts = Facts(story, story.instruction)
        self.happened: list[Step] = []
        self.vote = self.meeting = self.item = self.interest = ""
        self.holder = HOLDER
        self.holders_ruled_out: set[str] = set()
        self.has_own_instruction = False

    def submit(self, service, command_class, by: str, /, **fields):
        """Raises RefusedError if Quorate refuses, and then keeps nothing that the command wrote."""
        try:
            with self.workspace.atomic():
                return self.workspace.submit(service, command_class, by, **fields)
        except LaterStepRefusedError as error:
            raise RefusedError(service.__name__) from error

    def instruct(self) -> None:
        if self.story.given is Given.ON_LEAVE:
            self._book_leave(PROXY, HOLDER)
            self._answer_requests(accept=True)
        if self.story.given is Given.BY_EMAIL:
            self._lodge(self.story.instruction)
        else:
            self._give(self.story.instruction)

    def take(self, step: Step) -> None:
        """A step that Quorate refuses, or that has nothing to act on, did not happen."""
        with suppress(RefusedError), self.workspace.atomic():
            (self._map_cover_steps() | self._map_other_steps())[step]()
            self.facts.record(step)
            self.happened.append(step)

    def _map_cover_steps(self):
        reason = {"body": self.body, "member": MEMBER, "reason": "Unwell", "first": self._today, "last": LAST_DAY}
        leaving = {"body": self.body, "place": f"seat:{self.holder}", "agreed": "By letter"}
        return {
            Step.ACCEPTED: lambda: self._answer_requests(accept=True),
            Step.DECLINED: lambda: self._answer_requests(accept=False),
            Step.HOLDER_DECLINES: self._decline_proxy,
            Step.HOLDER_ENDS: self._give_up_proxy,
            Step.HOLDER_RESIGNS: lambda: self.submit(change_places, EndAppointment, CHAIR, **leaving),
            Step.HOLDER_DEACTIVATED: lambda: self.workspace.store_person(self.holder, PersonKind.DEACTIVATED),
            Step.HOLDER_ABOLISHED: self._abolish_role,
            Step.HOLDER_AWAY: lambda: self._book_leave(NO_ONE, by=self.holder),
            Step.HOLDER_REPLACED: self._replace_holder,
            Step.OFFICER_ENDS: self._end_as_officer,
            Step.OFFICER_RECORDS_ABSENCE: lambda: self.submit(record_absence, RecordAbsence, SECRETARY, **reason),
            Step.LEAVE_WITH_PROXY: lambda: self._book_leave(PROXY, self._other_holder),
            Step.LEAVE_WITH_DEPUTY: lambda: self._book_leave(DEPUTY, FIRST_DEPUTY),
            Step.LEAVE_WITH_NO_ONE: lambda: self._book_leave(NO_ONE),
            Step.COMES_BACK: self._come_back,
            Step.NAMES_DEPUTY: lambda: self.submit(
                name_deputy, NameDeputy, MEMBER, body=self.body, person=FIRST_DEPUTY
            ),
            Step.ASKS_DEPUTY: lambda: self._report_absence(cover=DEPUTY, person=FIRST_DEPUTY),
            Step.ASKS_NO_ONE: lambda: self._report_absence(cover=NO_ONE, views="" if self.meeting else "No views."),
            Step.ENDS_LEAVE_PROXY: self._end_leave_proxy,
            Step.ENDS_DEPUTY: self._end_deputy,
            Step.MEETING_MOVES: lambda: self._at_meeting(move_meeting, MoveMeeting, CHAIR, date=MOVED_TO, time="14:00"),
        }

    def _map_other_steps(self):
        seat = {"seat": MEMBER, "person": FIRST_DEPUTY}
        return {
            Step.HOLDER_RULED_OUT: self._rule_out_holder,
            Step.RULED_OUT: lambda: self._rule_out(Ruling.WITHDRAW),
            Step.RULED_OUT_FOR_DEPUTY: lambda: self._rule_out(Ruling.SEND_ALTERNATE),
            Step.REVERSED: lambda: self._change_ruling(Ruling.TAKE_PART),
            Step.DECLARED_IN_ERROR: self._withdraw_interest,
            Step.WILL_COME: lambda: self._note_self(MEMBER, PresenceState.EXPECTED),
            Step.APOLOGIES: lambda: self._at_meeting(record_apologies, RecordApologies, SECRETARY, people=(MEMBER,)),
            Step.DEPUTY_ADDED: lambda: self._seat_deputy(note_acting, NoteActing, SECRETARY, **seat),
            Step.DEPUTY_ARRIVES: lambda: self._seat_deputy(
                note_self, NoteSelf, FIRST_DEPUTY, state=PresenceState.PRESENT
            ),
            Step.DEPUTY_LEAVES: lambda: self._note_self(FIRST_DEPUTY, PresenceState.LEFT),
            Step.HOLDER_GOES_HOME: lambda: self._note_seat(self.holder, PresenceState.LEFT),
            Step.ARRIVES: lambda: self._note_self(MEMBER, PresenceState.PRESENT),
            Step.TICKED: lambda: self._note_seat(MEMBER, PresenceState.PRESENT),
            Step.GOES_HOME: lambda: self._remove_member(PresenceState.LEFT),
            Step.NEVER_THERE: lambda: self._remove_member(PresenceState.EXPECTED),
            Step.VOTES: lambda: self.cast(MEMBER, self.facts.other_choice),
            Step.DEPUTY_VOTES: lambda: self.cast(FIRST_DEPUTY, self.story.rival),
            Step.CHANGES: lambda: self._give(self.facts.other_choice),
            Step.CHANGES_BY_EMAIL: lambda: self._lodge(self.facts.other_choice),
            Step.WITHDRAWS: self._withdraw,
            Step.WITHDRAWS_VOTES: lambda: self._at_meeting(withdraw_proxy_votes, WithdrawProxyVotes, MEMBER),
            Step.CLEARS: lambda: self._give(None),
            Step.CLEARS_BY_EMAIL: lambda: self._lodge(None),
        }

    def cast(self, person: str, choice: Choice) -> None:
        self.submit(cast_ballot, CastBallot, person, decision=self.vote, choice=choice)

    def list_proxies(self):
        """Return her live proxies on the open vote or motion."""
        proxies = self.workspace.read().proxies(self.vote) if self.vote else ()
        return [proxy for proxy in proxies if proxy.grantor == MEMBER and proxy.state in LIVE]

    @property
    def _today(self) -> str:
        return self.workspace.now.date().isoformat()

    @property
    def _other_holder(self) -> str:
        return OTHER_HOLDER if self.holder == HOLDER else HOLDER

    def _list_mandates(self, kind: MandateKind | None = None):
        mandates = self.workspace.read().mandates(self.body, kind)
        return [mandate for mandate in mandates if mandate.given_by == MEMBER and mandate.state in LIVE]

    def _list_nominations(self):
        nominations = self.workspace.read().nominations(decision=self.vote) if self.vote else ()
        return [nomination for nomination in nominations if nomination.state in LIVE and not nomination.mandate]

    def _at_meeting(self, service, command_class, by: str, /, **fields) -> None:
        self.submit(service, command_class, by, meeting=self.meeting, **fields)

    def _report_absence(self, **fields) -> None:
        target = f"meeting:{self.meeting}" if self.meeting else f"vote:{self.vote}"
        self.submit(report_absence, ReportAbsence, MEMBER, body=self.body, target=target, **fields)

    def _book_leave(self, cover: str, person: str = "", by: str = MEMBER) -> None:
        period = {"target": "period", "first": self._today, "last": LAST_DAY}
        self.submit(report_absence, ReportAbsence, by, body=self.body, cover=cover, person=person, **period)

    def _give(self, choice: Choice | None, holder: str = "") -> None:
        """Submit the proxy form. It can change a general instruction, but has no answer that clears one."""
        require(choice or self.story.given is not Given.GENERAL)
        fields = {"cover": PROXY, "person": holder or self.holder}
        if self.story.taken is Taken.OPEN_VOTE:
            self._report_absence(instruction=choice, **fields)
        elif self.story.given is Given.GENERAL:
            self._report_absence(instruction=choice, answers={self.item: ""}, **fields)
        else:
            self._report_absence(answers={self.item: choice.value if choice else ""}, **fields)
        self.has_own_instruction = True

    def _lodge(self, choice: Choice | None) -> None:
        """An officer's form never shows a vote that she gave herself, so it can't clear one."""
        require(choice or not self.has_own_instruction)
        received = {"received": ReceivedBy.EMAIL, "received_on": "2027-02-08"}
        votes = {"member": MEMBER, "holder": self.holder, "answers": {self.item: choice.value if choice else ""}}
        self._at_meeting(lodge_and_recount, RecordProxyVotes, SECRETARY, **votes, **received)

    def _replace_holder(self) -> None:
        """The form opens with her votes filled in, and she leaves them."""
        self._give(self.facts.instruction, self._other_holder)
        self.holder = self._other_holder

    def _withdraw(self) -> None:
        """Withdraw the proxy that she gave for this vote or meeting."""
        if not self.meeting:
            proxy = require([proxy for proxy in self.list_proxies() if not proxy.mandate])[-1]
            self.submit(revoke_proxy, RevokeProxy, MEMBER, proxy=proxy.id)
            return
        proxies = (m for m in self._list_mandates(MandateKind.PROXY) if m.meeting and m.state is OfferState.ACCEPTED)
        self.submit(end_mandate, EndMandate, MEMBER, mandate=require(list(proxies))[-1].id)

    def _end_leave_proxy(self) -> None:
        mandate = require([m for m in self._list_mandates(MandateKind.PROXY) if not m.meeting])[-1]
        self.submit(end_mandate, EndMandate, MEMBER, mandate=mandate.id)

    def _answer_requests(self, *, accept: bool) -> None:
        answers = [
            *((m, answer_mandate, AnswerMandate, m.person, "mandate") for m in self._list_mandates()),
            *((n, answer_nomination, AnswerNomination, n.person, "nomination") for n in self._list_nominations()),
            *((p, answer_proxy, AnswerProxy, p.holder_person, "proxy") for p in self.list_proxies()),
        ]
        for request, service, command_class, by, field in require(
            [a for a in answers if a[0].state is OfferState.OFFERED]
        ):
            with suppress(RefusedError):
                self.submit(service, command_class, by, accept=accept, **{field: request.id})

    def _decline_proxy(self) -> None:
        if self.meeting:
            mandate = require(self._list_mandates(MandateKind.PROXY))[-1]
            self.submit(answer_mandate, AnswerMandate, mandate.person, mandate=mandate.id, accept=False)
        else:
            proxy = require(self.list_proxies())[-1]
            self.submit(answer_proxy, AnswerProxy, proxy.holder_person, proxy=proxy.id, accept=False)

    def _give_up_proxy(self) -> None:
        for mandate in require(self._list_mandates(MandateKind.PROXY)):
            self.submit(end_mandate, EndMandate, mandate.person, mandate=mandate.id)

    def _end_as_officer(self) -> None:
        cover = require([*self._list_mandates(), *self._list_nominations()])[0]
        self.submit(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, cover=cover.id, reason="No longer needed")

    def _end_deputy(self) -> None:
        if nominations := self._list_nominations():
            self.submit(cancel_nomination, CancelNomination, MEMBER, nomination=nominations[0].id)
        else:
            self.submit(
                end_mandate, EndMandate, MEMBER, mandate=require(self._list_mandates(MandateKind.ALTERNATE))[-1].id
            )

    def _come_back(self) -> None:
        if periods := [m for m in self._list_mandates() if m.begins_at and m.state is OfferState.ACCEPTED]:
            self.submit(come_back, ComeBack, MEMBER, mandate=periods[-1].id)
            return
        absence = require([row for row in self.workspace.read().absences(self.body) if row.person == MEMBER])[-1]
        self.submit(end_uncovered_absence, EndUncoveredAbsence, MEMBER, body=self.body, report=absence.id, meetings=())

    def _abolish_role(self) -> None:
        terms = terms_data()
        del terms["titles"]
        terms["seats"] = [seat for seat in terms["seats"] if seat["id"] != self.holder]
        terms["contractors"] = [entry for entry in terms["contractors"] if entry["role"] != self.holder]
        draft = self.submit(start_draft, StartDraft, SECRETARY, body=self.body).draft
        agreed = {"holds_from": self._today, "agreed": "At the last meeting"}
        self.submit(choose_terms, ChooseTerms, SECRETARY, draft=draft, source="own", terms=terms, **agreed)
        values = {name: str(value) for name, value in (FILL | {"members": 11, "majority": 6}).items()}
        self.submit(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
        self.submit(submit_draft, SubmitDraft, SECRETARY, draft=draft)
        self.submit(answer_draft, AnswerDraft, CHAIR, draft=draft, activate=True)
        self.workspace.run_jobs()

    def _declare_and_rule(self, person: str, ruling: Ruling) -> str:
        interest = {"kind": "financial", "nature": "My practice might bid"}
        if self.vote:
            conflict = self.submit(declare_conflict, DeclareConflict, person, decision=self.vote, **interest).conflict
            self.submit(rule_on_conflict, RuleOnConflict, CHAIR, conflict=conflict, ruling=ruling)
        else:
            conflict = self.submit(declare_on_item, DeclareOnItem, person, item=self.item, **interest).conflict
            self.submit(rule_on_item, RuleOnItem, CHAIR, conflict=conflict, ruling=ruling)
        return conflict

    def _rule_out_holder(self) -> None:
        self._declare_and_rule(self.holder, Ruling.WITHDRAW)
        self.holders_ruled_out.add(self.holder)

    def _rule_out(self, ruling: Ruling) -> None:
        if self.interest:
            self._change_ruling(ruling)
        else:
            self.interest = self._declare_and_rule(MEMBER, ruling)

    def _change_ruling(self, ruling: Ruling) -> None:
        self.submit(change_ruling, ChangeRuling, CHAIR, conflict=require(self.interest), ruling=ruling, reason="A slip")

    def _withdraw_interest(self) -> None:
        self.submit(withdraw_interest, WithdrawInterest, MEMBER, conflict=require(self.interest))
        self.submit(answer_withdrawal, AnswerWithdrawal, CHAIR, conflict=self.interest, agree=True)
        self.interest = ""

    def _note_self(self, person: str, state: PresenceState) -> None:
        self._at_meeting(note_self, NoteSelf, person, state=state)

    def _note_seat(self, seat: str, state: PresenceState) -> None:
        self._at_meeting(save_attendance, NoteOthers, SECRETARY, seats={seat: state.value})

    def _seat_deputy(self, service, command_class, by: str, /, **fields) -> None:
        require(not self.facts.is_in_room)
        self._at_meeting(service, command_class, by, **fields)

    def _remove_member(self, state: PresenceState) -> None:
        """Her line in the list applies to a deputy who has the seat. Someone who has voted was there."""
        require(self.workspace.read().present_seats(self.meeting).get(MEMBER) == MEMBER)
        require(state is PresenceState.LEFT or not self.facts.own_vote)
        self._note_seat(MEMBER, state)


def require(value):
    """Return the value. Raises RefusedError if it is empty, as there is then no button for the step."""
    if not value:
        raise RefusedError("nothing to act on")
    return value
