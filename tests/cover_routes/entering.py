"""Enter a story's facts with the services and commands that the forms and buttons use."""

from datetime import timedelta

from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.nominations import AnswerNomination, CancelNomination, answer_nomination, cancel_nomination
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.absences import DEPUTY, NO_ONE, PROXY, NameDeputy, ReportAbsence, name_deputy, report_absence
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.meetings.officer_cover import (
    EndCoverAsOfficer,
    RecordAbsence,
    RecordApologies,
    end_cover_as_officer,
    record_absence,
    record_apologies,
)
from bot.services.meetings.proxy_votes import RecordProxyVotes, record_proxy_votes
from bot.services.votes.proxies import AnswerProxy, answer_proxy
from storage.facts import PersonKind, PresenceState, ReceivedBy
from tests.cover_routes.committees import ITEM, MEETING_AT, OTHER_ITEM, RefusedError, Workspace
from tests.cover_routes.expected import is_asked_about_taking_over
from tests.cover_routes.observing import find_naming, list_cover_buttons
from tests.cover_routes.stories import (
    OTHER_DEPUTY,
    SECOND_DEPUTY,
    SECRETARY,
    Arrangement,
    Fact,
    Length,
    Route,
    Scope,
    Story,
)
from tests.model.counting import PMG
from tests.model.product import START

LATER = START + timedelta(days=2)
"""A time on the first day of a period that starts later."""
LAST_DAYS = {Length.SHORT: "2027-03-19", Length.LONG: "2027-04-23", Length.OPEN: ""}
REASON = "Unwell"


class Player:
    def __init__(self, story: Story, workspace: Workspace) -> None:
        self.story, self.workspace, self.member = story, workspace, story.member
        self.submit = workspace.submit
        self.route = Route.MEMBER
        self.entered: tuple[Fact, ...] = ()
        self.meeting = self.vote = self.interest = ""
        self.authority = True if story.committee is PMG else None

    def enter(self, fact: Fact) -> None:
        """Raises RefusedError if Quorate does not take the fact. It counts as entered all the same."""
        steps = {
            Fact.CALL: self._call_meeting,
            Fact.OPEN: self._open_vote,
            Fact.NAME: self._name_first_deputy,
            Fact.NAME_SECOND: self._name_second_deputy,
            Fact.AWAY: lambda: self._enter_absence(self.route),
            Fact.AWAY_AGAIN: self._enter_absence_again,
            Fact.ARRANGE: self._arrange_cover,
            Fact.NO_ONE: lambda: self._report_absence(self.story.absence, NO_ONE),
            Fact.MEMBER_STARTS: lambda: self._enter_absence(Route.MEMBER),
            Fact.MEMBER_ENDS: lambda: self._end_cover(self.member, self.story.deputy),
            Fact.OFFICER_ENDS: lambda: self._end_cover(SECRETARY, self.story.departing),
            Fact.OFFICER_REMOVES: self._remove_deputy,
            Fact.DECLINE: lambda: self._end_cover(self.story.departing, self.story.departing, declines=True),
            Fact.GIVE_UP: lambda: self._end_cover(self.story.departing, self.story.departing),
            Fact.LEAVE: lambda: self.workspace.store_person(self.story.departing, PersonKind.DEACTIVATED),
            Fact.ATTEND: self._attend,
            Fact.RULE: self._rule,
        }
        try:
            steps[fact]()
        finally:
            self.entered += (fact,)

    def _call_meeting(self) -> None:
        confidential = (ITEM, OTHER_ITEM) if self.story.is_confidential else (OTHER_ITEM,)
        self.meeting = self.workspace.call_meeting(MEETING_AT, confidential)

    def _open_vote(self) -> None:
        self.vote = self.submit(
            open_decision,
            OpenDecision,
            self.story.committee.chair,
            body=self.workspace.body,
            title="Winter rota",
            text="That the rota is adopted.",
            decision_class="ordinary",
            channel=Channel.REMOTE,
            date="2027-02-26",
            time="17:00",
            zone="Europe/London",
            confidential="Commercial" if self.story.is_confidential else "",
        ).decision

    def _name_first_deputy(self) -> None:
        is_ticked = self.story.absence is Scope.VOTE and Fact.AWAY in self.entered
        self._name_deputy(self.story.deputy, votes=(self.vote,) if is_ticked else ())

    def _name_second_deputy(self) -> None:
        """The form asks about an absence with one question, and about each open vote with a tick."""
        if not is_asked_about_taking_over(self.story, self.entered):
            self._name_deputy(SECOND_DEPUTY)
            return
        is_for_vote = self.story.absence is Scope.VOTE or self.story.ruled_on is Scope.VOTE
        votes = (self.vote,) if is_for_vote and self.story.takes_over else ()
        self._name_deputy(SECOND_DEPUTY, takes_over=self.story.takes_over, votes=votes)

    def _name_deputy(self, deputy: str, **answers) -> None:
        form = {"body": self.workspace.body, "person": deputy, "authority": self.authority}
        self.submit(name_deputy, NameDeputy, self.member, **form, **answers)
        naming = find_naming(self.workspace, self.member, deputy)
        self.submit(answer_mandate, AnswerMandate, deputy, mandate=naming, accept=True)

    def _enter_absence(self, route: Route) -> None:
        if route is Route.APOLOGIES:
            self.submit(record_apologies, RecordApologies, SECRETARY, meeting=self.meeting, people=(self.member,))
        elif route is Route.RECORD:
            form = {"body": self.workspace.body, "member": self.member, "reason": REASON, **self._get_days()}
            self.submit(record_absence, RecordAbsence, SECRETARY, **form)
        elif Fact.NAME in self.entered:  # The form is preset to the deputy who was named last.
            deputy = SECOND_DEPUTY if Fact.NAME_SECOND in self.entered else self.story.deputy
            self._report_absence(self.story.absence, DEPUTY, person=deputy, authority=self.authority)
        elif self.story.absence is not Scope.VOTE:  # For a vote, she waits and ticks it when she names her deputy.
            self._report_absence(self.story.absence, NO_ONE)

    def _enter_absence_again(self) -> None:
        """For a meeting the secretary has two forms, and uses one that has not been used yet."""
        has_recorded = self.story.absence is Scope.MEETING and self.route is Route.RECORD
        self._enter_absence(Route.APOLOGIES if has_recorded else Route.RECORD)

    def _get_days(self) -> dict[str, str]:
        if self.story.absence is Scope.MEETING:
            return dict.fromkeys(("first", "last"), str(MEETING_AT.date()))
        first = LATER if self.story.starts_later else START
        return {"first": str(first.date()), "last": LAST_DAYS[self.story.length]}

    def _report_absence(self, scope: Scope, cover: str, **fields):
        if scope is Scope.PERIOD:
            fields |= {"target": "period", "until_back": cover == DEPUTY, **self._get_days()}
        else:
            fields["target"] = f"vote:{self.vote}" if scope is Scope.VOTE else f"meeting:{self.meeting}"
        return self.submit(report_absence, ReportAbsence, self.member, body=self.workspace.body, cover=cover, **fields)

    def _arrange_cover(self) -> None:
        arrangement, scope, committee = self.story.arrangement, self.story.arranged_for, self.story.committee
        holder = next(seat for seat in committee.voters if seat not in (self.member, committee.chair))
        if arrangement is Arrangement.DEPUTY:
            asked = self._report_absence(scope, DEPUTY, person=OTHER_DEPUTY, authority=self.authority)
            self._accept(asked.request, OTHER_DEPUTY)
        elif arrangement is Arrangement.PROXY:
            self._accept(self._report_absence(scope, PROXY, person=holder).request, holder)
        elif arrangement is Arrangement.PROXY_VOTE:
            self._report_absence(scope, PROXY, person=holder, answers=self._get_proxy_vote())
        else:
            form = {"meeting": self.meeting, "member": self.member, "holder": holder, "answers": self._get_proxy_vote()}
            arrival = {"received": ReceivedBy.PHONE, "received_on": str(START.date())}
            self.submit(record_proxy_votes, RecordProxyVotes, SECRETARY, **form, **arrival)

    def _get_proxy_vote(self) -> dict[str, str]:
        return {self.workspace.find_item(self.meeting, OTHER_ITEM): Choice.AGAINST.value}

    def _accept(self, request: str, person: str) -> None:
        kind, _, request_id = request.partition(":")
        services = {
            "mandate": (answer_mandate, AnswerMandate),
            "nomination": (answer_nomination, AnswerNomination),
            "proxy": (answer_proxy, AnswerProxy),
        }
        if request:
            self.submit(*services[kind], person, accept=True, **{kind: request_id})

    def _end_cover(self, person: str, deputy: str, *, declines: bool = False) -> None:
        """Tap the button beside each piece of the deputy's cover that the person's list shows."""
        buttons = list_cover_buttons(self.workspace, person, deputy)
        if not buttons:
            raise RefusedError(f"{deputy} has no cover to end")
        for kind, cover in buttons:
            if (kind, cover) not in list_cover_buttons(self.workspace, person, deputy):
                continue  # It ended with an earlier one.
            if person == SECRETARY:
                self.submit(end_cover_as_officer, EndCoverAsOfficer, person, cover=cover, reason=REASON)
            elif declines and kind == "mandate":
                self.submit(answer_mandate, AnswerMandate, person, mandate=cover, accept=False)
            elif declines:
                self.submit(answer_nomination, AnswerNomination, person, nomination=cover, accept=False)
            elif kind == "mandate":
                self.submit(end_mandate, EndMandate, person, mandate=cover)
            else:
                self.submit(cancel_nomination, CancelNomination, person, nomination=cover)

    def _remove_deputy(self) -> None:
        naming = find_naming(self.workspace, self.member, self.story.departing)
        self.submit(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, cover=naming, reason=REASON)

    def _attend(self) -> None:
        self.submit(note_self, NoteSelf, self.member, meeting=self.meeting, state=PresenceState.EXPECTED)

    def _rule(self) -> None:
        if self.story.ruled_on is Scope.VOTE:
            declaring, ruling = (declare_conflict, DeclareConflict), (rule_on_conflict, RuleOnConflict)
            subject = {"decision": self.vote}
        else:
            declaring, ruling = (declare_on_item, DeclareOnItem), (rule_on_item, RuleOnItem)
            subject = {"item": self.workspace.find_item(self.meeting, ITEM)}
        if not self.interest:
            self.interest = self.submit(*declaring, self.member, kind="financial", nature="Paid", **subject).conflict
        self.submit(*ruling, self.story.committee.chair, conflict=self.interest, ruling=Ruling.SEND_ALTERNATE)
