"""Play a story through the services, answering the questions that the forms ask. A check overrides one step."""

from datetime import timedelta

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.console.commands import FinishItem, finish_item, put_for_show_of_hands
from bot.services.decisions.costs import NONE
from bot.services.decisions.opening import AnswerMatterQuestion, answer_matter_question
from bot.services.meetings.absences import PROXY, ReportAbsence, report_absence
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.running import TakeItem, WriteUpAnswers, take_item
from bot.services.results.earlier_matters import DIFFERENT, FIELD_PREFIX, find_occasion
from bot.services.results.outcomes import ended
from bot.services.results.ties import is_waiting_tie
from bot.services.shared_writes.matter_questions import list_reviewers
from storage.facts import ItemKind, ItemState
from tests.model.reference import SECRETARY
from tests.write_ups.description import Motion
from tests.write_ups.entering import BUDGETS, begin_meeting, describe_motion, end_meeting, prepare_meeting, record_hands
from tests.write_ups.stories import Business, Story

NEXT_MEETING = {"kind": "ordinary", "date": "2027-07-15", "time": "14:00", "place": "Town hall"}


class Player:
    """Enters one story. Playing it discards whatever was last entered for that committee."""

    recorder = ""
    """Who enters each show of hands, if not the person in the chair."""
    closing: WriteUpAnswers | None = None
    """The answers on the form that closes a write-up."""

    def __init__(self, story: Story) -> None:
        self.story = story
        self.items: dict[str, str] = {}
        """Each item's ID, by its key in `list_lines`."""
        self.motions: dict[str, str] = {}
        """Each motion's ID, by its subject."""

    def play(self) -> None:
        self.enter_agenda()
        self.act_on_agenda()
        entry = self.entry
        self.next_meeting = entry.require(
            call_meeting, CallMeeting, entry.chair, body=entry.body, **NEXT_MEETING
        ).meeting
        begin_meeting(entry, self.story.gap)
        self.take_agenda()
        end_meeting(entry, self.closing)
        self.items[self.story.later.subject] = self.add_item(self.next_meeting, self.story.later.title)
        self.review_answers()

    def list_lines(self) -> dict[str, str]:
        """Return the lines of the agenda. The key of a line under which business is taken is its subject."""
        return {business.subject: business.title for business in self.story.business}

    def get_guarded_item(self, business: Business) -> str:
        """Return the ID of the item that is given the interest, the proxy votes and the confidentiality."""
        return self.items[business.subject]

    def enter_agenda(self) -> None:
        lines = self.list_lines()
        self.entry = prepare_meeting(self.story.meeting, "\n".join(lines.values()) if self.story.is_in_notice else "")
        if self.story.is_in_notice:
            items = self.entry.database.read().items(self.entry.meeting)
            self.items = dict(zip(lines, (item.id for item in items if item.kind is ItemKind.MATTER), strict=True))
        else:
            self.items = {key: self.add_item(self.entry.meeting, line) for key, line in lines.items()}

    def add_item(self, meeting: str, title: str) -> str:
        added = self.submit(add_item, AddItem, meeting=meeting, title=title)
        assert added is not None, self.entry.refusals
        return added.item

    def act_on_agenda(self) -> None:
        """Enter the confidentiality, interests and proxy votes, all before the meeting."""
        entry = self.entry
        for business in self.story.business:
            item = self.get_guarded_item(business)
            if business.is_confidential:
                entry.require(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Commercial")
            if business.withdrawn:
                self.rule_out(business.withdrawn, item)
        for giver, holder in self.story.proxy_holders.items():
            votes = {self.get_guarded_item(row): row.proxy_votes.get(giver, "") for row in self.story.business}
            proxy = {"target": f"meeting:{entry.meeting}", "cover": PROXY, "person": holder, "answers": votes}
            entry.require(report_absence, ReportAbsence, giver, body=entry.body, **proxy)

    def rule_out(self, member: str, item: str) -> None:
        entry = self.entry
        declared = entry.require(declare_on_item, DeclareOnItem, member, item=item, kind="financial", nature="Paid")
        entry.require(rule_on_item, RuleOnItem, entry.chair, conflict=declared.conflict, ruling=Ruling.WITHDRAW)

    def take_agenda(self) -> None:
        for business in self.story.business:
            self.take_business(business)

    def take_business(self, business: Business) -> None:
        item = self.items[business.subject]
        for motion in business.motions:
            self.entry.database.now += timedelta(minutes=1)
            self.entry.require(take_item, TakeItem, SECRETARY, item=item, reopen=True)
            self.put_motion(item, motion)
        outcome = ItemState.DEFERRED if business.is_deferred else ItemState.DONE
        self.entry.require(finish_item, FinishItem, SECRETARY, item=item, outcome=outcome)

    def put_motion(self, item: str, motion: Motion) -> None:
        service = put_decision if motion.hands is None else put_for_show_of_hands
        put = self.submit(service, PutDecision, item=item, title="", **describe_motion(motion))
        if put is None:
            return
        self.motions[motion.subject] = put.decision
        if motion.hands is not None:
            record_hands(self.entry, put.decision, motion.hands, self.recorder)
        self.break_tie(put.decision)

    def break_tie(self, decision: str) -> None:
        tx = self.entry.database.read()
        if is_waiting_tie(ended(tx, tx.decision(decision))):
            self.entry.require(record_casting_vote, RecordCastingVote, SECRETARY, decision=decision, choice=Choice.FOR)

    def submit(self, service, command_class, /, **form):
        """Submit a form as the secretary until it has no more questions. Return None if it is refused."""
        while True:
            response = self.entry.database.run(service, command_class, SECRETARY, can_ask=True, **form)
            answered = form
            for name, question in response.errors.items() if isinstance(response, FieldErrors) else ():
                answered = self.answer(answered, name, question)
            if answered == form:
                return self.entry.note_refusal(service, response)
            form = answered

    def answer(self, form: dict, name: str, question: Finding) -> dict:
        """Return the form with a question answered, or unchanged if it is a refusal. All business is separate."""
        if question.code == "money-unsaid":
            return form | {"money": NONE}
        if question.code == "budget-unnamed":
            return form | {"budget": self.find_budget()}
        if not name.startswith(FIELD_PREFIX):
            return form
        return form | {"same_matter": form.get("same_matter", {}) | {name.removeprefix(FIELD_PREFIX): DIFFERENT}}

    def find_budget(self) -> str:
        """Return the ID of the budget for the year of the meeting."""
        day = self.story.meeting.starts.date().isoformat()
        name = next(name for name, (begins, ends) in BUDGETS.items() if begins <= day <= ends)
        return next(budget.id for budget in self.entry.database.read().budgets(self.entry.body) if budget.name == name)

    def review_answers(self) -> None:
        """Have a reviewer agree that the matters are different, wherever one was asked."""
        entry = self.entry
        while questions := entry.database.read().open_matter_questions(entry.body):
            question = questions[0]
            tx = entry.database.read()
            occasions = find_occasion(tx, question.earlier), find_occasion(tx, question.later)
            reviewer = list_reviewers(tx, tx.body(entry.body), *occasions)[0]
            entry.require(answer_matter_question, AnswerMatterQuestion, reviewer, question=question.id, same=False)
