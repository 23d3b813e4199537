"""One simulation run: each step is taken in both Quorate and the reference model, and the two are compared.

A step is a method marked `@step`, with plain arguments, so that a sequence can be printed, shrunk and replayed.
"""

from collections import Counter
from datetime import datetime, timedelta
from functools import wraps

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.agenda.adding_items import (
    AddItem,
    AgreeAgenda,
    BringToMeeting,
    add_item,
    agree_agenda,
    bring_to_meeting,
)
from bot.services.alternates.applied_mandates import BeginMandates, begin_mandates
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.checks.fields import FieldErrors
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
from bot.services.decisions.budgets import (
    EnterBudget,
    MovableQuery,
    MoveSpending,
    enter_budget,
    list_movable,
    move_spending,
)
from bot.services.decisions.casting_vote import (
    DeclineCastingVote,
    GiveCastingVote,
    decline_casting_vote,
    give_casting_vote,
)
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.confirming import AnswerEntries, answer_entries
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.decisions.opening import WithdrawDecision, open_decision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.ledger.spending import NO_BUDGET
from bot.services.meetings.absences import ComeBack, ReportAbsence, come_back, report_absence
from bot.services.meetings.attendance import NoteActing, NoteOthers, NoteSelf, note_acting, note_others, note_self
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.officer_cover import EndCoverAsOfficer, end_cover_as_officer
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, SettleItem, TakeItem, close_meeting, settle_item, take_item
from bot.services.shared_writes.matter_questions import list_possible_matters
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.full_votes import CallVote, call_vote
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from bot.services.votes.show_of_hands import RecordHands
from bot.services.votes.statements import LackAuthority, lack_authority
from storage.facts import ItemKind, ItemState, PresenceState
from tests.model import product
from tests.model.comparing import DisagreementError, check, compare_agenda, compare_decision, compare_money
from tests.model.counting import AGAINST, CLUSTER, COMMITTEES, FOR, PMG
from tests.model.forms import Clerk
from tests.model.money import WITHDRAWN
from tests.model.product import MEETING_TIMES, SECRETARY, SIGNATORY
from tests.model.reference import (
    DEPUTY_INSTEAD,
    FINANCIAL,
    MAY_VOTE,
    MEETING,
    NO_PART,
    ORDINARY,
    PLANNED,
    REMOTE,
    URGENT,
    Decision,
    Model,
    Proxy,
)

RULINGS = {MAY_VOTE: Ruling.TAKE_PART, NO_PART: Ruling.WITHDRAW, DEPUTY_INSTEAD: Ruling.SEND_ALTERNATE}
DECLARED = "Everyone was asked at the start."


class NotCoveredError(Exception):
    """The step makes no sense now, or the source documents do not say what should happen. It has changed nothing."""


def require(condition: object) -> None:
    if not condition:
        raise NotCoveredError


def is_accepted(response: object) -> bool:
    return not isinstance(response, Refusal | FieldErrors)


def describe(response: object) -> str:
    if isinstance(response, FieldErrors):
        return f"refused ({', '.join(finding.code for finding in response.errors.values())})"
    return f"refused ({response.finding.code})" if isinstance(response, Refusal) else "accepted"


def step(method):
    """Record each call as a step, unless it is not covered."""

    @wraps(method)
    def take(self, *arguments):
        self.steps.append([method.__name__, *arguments])
        try:
            method(self, *arguments)
        except NotCoveredError:
            self.steps.pop()
            return False
        self.model.note_requests(self.meeting)
        self.confirm_results()
        self.compare_money_if_affected()
        self.seen[f"step: {method.__name__}"] += 1
        return True

    return take


class Life:
    """A simulation run of one committee. Matters are named by title, and decisions by the caller's labels."""

    def __init__(self, committee: str) -> None:
        self.committee = COMMITTEES[committee]
        self.database, self.body, self.meeting_ids, self.budgets = product.prepare(committee)
        self.database.restore()
        self.clerk = Clerk(self.database, self.body)
        self.model = Model(self.committee, product.BUDGETS if self.budgets else ())
        for budget in self.budgets:
            self.model.change_budget(budget, product.OPENING_BUDGET)
        self.chosen_budget = ""  # for the next form that has a cost
        self._money_facts: set[tuple] = set()
        self.steps: list[list] = []
        self.seen: Counter[str] = Counter()
        self.decisions: dict[str, Decision] = {}
        self.ids: dict[Decision, str] = {}
        self.forms: dict[Decision, tuple[str, str, int | None]] = {}  # the text, class and amount as typed
        self.mandates: dict[str, str] = {}  # the latest cover that each member arranged
        self.cover_ends: dict[str, datetime] = {}

    # Where the committee is now

    @property
    def meeting(self):
        return next((meeting for meeting in self.model.meetings[-1:] if not meeting.is_closed), None)

    @property
    def meeting_number(self) -> int:
        """The number of the meeting in progress, or else of the next."""
        return len(self.model.meetings) - bool(self.meeting)

    @property
    def meeting_id(self) -> str:
        return self.meeting_ids[self.meeting_number]

    @property
    def open_vote(self) -> Decision | None:
        """The open motion during a meeting, and otherwise the open vote between meetings."""
        return next(
            (decision for decision in self.model.decisions if not decision.closed and decision.meeting is self.meeting),
            None,
        )

    @property
    def chair(self) -> str:
        return self.meeting.presiding if self.meeting else self.model.get_holder(self.committee.chair)

    def get_decision(self, label: str) -> Decision:
        require(label in self.decisions)
        return self.decisions[label]

    def is_settled(self, matter: str) -> bool:
        results = map(self.model.get_result, self.model.list_decisions(matter))
        return {"open", "tied", "undetermined"}.isdisjoint(results)

    def is_latest(self, decision: Decision) -> bool:
        """Return whether it is the last decision on its matter to have closed, apart from rescissions."""
        others = [other for other in self.model.list_decisions(decision.matter) if not other.rescinds]
        return decision in others and all((other.closed or 0) <= (decision.closed or 0) for other in others)

    def find_item(self, matter: str, kinds=(ItemKind.MATTER,)):
        items = self.database.read().items(self.meeting_id)
        live = (item for item in items if item.kind in kinds and item.state is not ItemState.NOT_TAKEN)
        return next((item for item in live if self.clerk.get_name(item) == matter), None)

    def run(self, service, command_class, by, /, **fields):
        """Run a service that the model has no reason to refuse."""
        return self.expect(service.__name__, True, self.database.run(service, command_class, by, **fields))

    def expect(self, act: str, is_in_order: object, response):
        if bool(is_in_order) != is_accepted(response):
            raise DisagreementError(
                f"{act} {describe(response)}", "accepted" if is_in_order else "refused", describe(response)
            )
        if not is_in_order:
            self.seen[f"refused: {act}"] += 1
        return response

    def confirm_results(self) -> None:
        """Check that each result which rests on one person's word waits, and then confirm it if anyone can."""
        for label, decision in self.decisions.items():
            if not self.model.is_to_be_confirmed(decision) or self.model.is_superseded(decision):
                continue
            tx, confirmers = self.database.read(), sorted(self.model.list_confirmers(decision))
            compare_decision(self, tx, label, decision)
            check("who confirms", confirmers, product.read_confirmers(tx, self.ids[decision]))
            for person in (*sorted(decision.entered_by), *confirmers[:1]):
                fields = {"decisions": (self.ids[decision],), "is_correct": True}
                response = self.database.run(answer_entries, AnswerEntries, person, **fields)
                self.expect("confirmation", self.model.confirm(decision, person), response)
            self.seen["outcome: confirmed by a second person"] += bool(confirmers)

    def compare_money_if_affected(self) -> None:
        """Compare after any step that opens, decides, signs, ends or moves something on a matter with a cost."""
        costly, facts = {decision.matter for decision in self.model.decisions if decision.amount}, set()
        for decision, version in self.model.books.versions.items():
            sums = (version.cost, version.budget, version.commitment.spent, version.commitment.allowed)
            if decision.matter in costly:
                facts.add((decision, self.model.get_result(decision), version.signed, version.ended, *sums))
        changed, self._money_facts = facts - self._money_facts, facts
        if changed:
            compare_money(self, self.database.read(), {decision.matter for decision, *_ in changed})

    # People

    @step
    def replace_member(self, seat: str, person: str) -> None:
        require(not self.meeting and self.model.get_seat(person) is None)
        # No document says how a ruling bears on a proxy whose giver or holder has left.
        for proxy in self.open_vote.proxies if self.open_vote else ():
            interested = map(self.model.get_seat, self.model.get_rulings(self.open_vote.matter))
            require(seat not in (proxy.seat, proxy.holder) or {proxy.seat, proxy.holder}.isdisjoint(interested))
        product.add_person(self.database, person)
        self.model.replace_member(seat, person)
        self.run(appoint, Appoint, SECRETARY, body=self.body, place=f"seat:{seat}", person=person, agreed="Minute 3")

    @step
    def act_after_leaving(self, person: str) -> None:
        """Powers end with the role, including those from having started a vote. So does the deputy's cover."""
        require(person in self.model.list_leavers() and not self.meeting)
        form = {
            "body": self.body,
            "title": "Farewell",
            "text": "Go ahead.",
            "decision_class": ORDINARY,
            "money": "none",
        }
        attempts = [(open_decision, OpenDecision, {**form, "channel": Channel.URGENT, "reason": "It cannot wait"})]
        if self.open_vote:
            decision = self.ids[self.open_vote]
            attempts.append((withdraw_decision, WithdrawDecision, {"decision": decision, "reason": "A mistake"}))
            attempts.append((cast_ballot, CastBallot, {"decision": decision, "choice": Choice.AGAINST}))
        for actor in sorted({person, *(deputy for member, deputy, _ in self.model.deputies if member == person)}):
            for service, command_class, fields in attempts:
                response = self.database.run(service, command_class, actor, **fields)
                self.expect(f"{service.__name__} after leaving", False, response)

    def _has_inherited_proxy(self, *seats: str | None) -> bool:
        """No document says what these seats can still do about a proxy's vote once its giver or holder has left."""
        return self.open_vote is not None and not self.open_vote.inherited_proxies.isdisjoint(seats)

    def _name_deputy(self, seat: str, *, has_authority: bool = True, **scope) -> str:
        member = self.model.get_holder(seat)
        deputy = f"{member}-deputy"
        product.add_person(self.database, deputy)
        self.model.name_deputy(seat, deputy, has_authority=has_authority, is_away=scope["scope"] == "period")
        fields = {"body": self.body, "person": deputy, "authority": has_authority}
        mandate = self.run(name_alternate, NameAlternate, member, **fields, **scope).mandate
        if member not in self.model.named:  # A named deputy needs no second acceptance.
            self.run(answer_mandate, AnswerMandate, deputy, mandate=mandate, accept=True)
        self.mandates[member] = mandate
        return deputy

    @step
    def name_deputy(self, seat: str) -> None:
        """A member who is not away puts a deputy on the register."""
        require(not self.meeting and self.model.get_holder(seat) not in (*self.model.named, *self.model.away))
        self._name_deputy(seat, scope="named")
        self.model.named.append(self.model.get_holder(seat))

    @step
    def go_away(self, seat: str, is_for_today: bool) -> None:
        """A member's deputy covers for today, or else until the day before the next meeting."""
        require(not self._has_inherited_proxy(seat))
        require(not self.meeting and self.model.get_holder(seat) not in self.model.away)
        require(not self.open_vote or self._is_due_before_meeting(self.open_vote))
        last = self.database.now if is_for_today else MEETING_TIMES[self.meeting_number] - timedelta(days=1)
        self._name_deputy(seat, scope="period", last=last.date().isoformat())
        self.cover_ends[self.model.get_holder(seat)] = last.replace(hour=0, minute=0, second=0) + timedelta(days=1)

    @step
    def end_cover(self, member: str, how: str) -> None:
        """End a member's cover: they are `back`, an `officer` ends it, or its `date` passes."""
        require(member in self.model.away)
        if how == "back":
            self.run(come_back, ComeBack, member, mandate=self.mandates[member])
        elif how == "officer":
            self.run(end_cover_as_officer, EndCoverAsOfficer, SECRETARY, cover=self.mandates[member], reason="Unwell")
        else:
            end = self.cover_ends[member]
            require(end < MEETING_TIMES[self.meeting_number] - timedelta(days=2))
            require(not self.open_vote or end < self.database.read().decision(self.ids[self.open_vote]).closes_at)
            self._move_clock(end)
            self.database.run_job(begin_mandates, BeginMandates, body=self.body)
        self.model.end_cover(member)
        self.seen[f"cover ended: {how}"] += 1

    def _move_clock(self, now: datetime) -> None:
        self.database.now = now
        for member in [member for member in self.model.away if self.cover_ends[member] <= now]:
            self.model.end_cover(member)

    @step
    def give_proxy(self, scope: str, seat: str, holder: str, choice: str | None) -> None:
        """Give a proxy for the open vote or for the next meeting. Without a choice, its holder is free."""
        decision = self.open_vote if scope == "vote" else None
        require(not self.meeting and (decision or scope == "meeting") and not self._has_inherited_proxy(seat, holder))
        member, carrier = self.model.get_holder(seat), self.model.get_holder(holder)
        proxies = decision.proxies if decision else self.model.next_proxies
        require(all(proxy.seat not in (seat, holder) for proxy in proxies))
        if decision:
            require(member not in self.model.away and all(ballot.seat != seat for ballot in decision.ballots))
            require(carrier not in self.model.get_rulings(decision.matter))
        is_in_order = self.model.give_proxy(decision, Proxy(seat, holder, choice))
        fields = {"holder_person": carrier, "instruction": choice and Choice(choice)}
        if decision:
            response = self.database.run(give_proxy, GiveProxy, member, decision=self.ids[decision], **fields)
        else:
            fields |= {"body": self.body, "scope": "meeting", "meeting": self.meeting_id}
            response = self.database.run(give_standing_proxy, GiveStandingProxy, member, **fields)
        self.expect("proxy", is_in_order, response)
        if is_in_order and decision:
            self.run(answer_proxy, AnswerProxy, carrier, proxy=response.proxy, accept=True)
        elif is_in_order:
            self.run(answer_mandate, AnswerMandate, carrier, mandate=response.mandate, accept=True)

    @step
    def name_stand_in(self, seat: str) -> None:
        decision = self.open_vote
        require(decision and not decision.meeting and not self._has_inherited_proxy(seat))
        fields = {"decision": self.ids[decision], "person": self.model.get_holder(seat)}
        response = self.database.run(name_vote_stand_in, NameVoteStandIn, self.model.get_holder("lead"), **fields)
        self.expect("stand-in", self.model.name_stand_in(decision, seat), response)

    @step
    def instruct_proxy(self, matter: str, choice: str) -> None:
        """Have the latest member to give a proxy for the next meeting vote on one of its items."""
        require(not self.meeting and self.model.next_proxies and not self.model.list_decisions(matter))
        proxy, item = self.model.next_proxies[-1], self.find_item(matter)
        member, holder = self.model.get_holder(proxy.seat), proxy.holder and self.model.get_holder(proxy.holder)
        require(item and item.meeting == self.meeting_id and member not in self.model.get_rulings(matter))
        self.model.instruct_proxy(proxy.seat, matter, choice)
        fields = {"body": self.body, "target": f"meeting:{self.meeting_id}", "cover": "proxy", "person": holder or ""}
        instruction = proxy.choice and Choice(proxy.choice)
        self.run(report_absence, ReportAbsence, member, instruction=instruction, answers={item.id: choice}, **fields)

    # Interests

    @step
    def declare(self, matter: str, person: str) -> None:
        """Declare an interest on the open vote, or else on the matter's agenda item."""
        seat, decision = self.model.get_seat(person), self.open_vote
        require(seat in self.committee.voters and person not in self.model.get_rulings(matter))
        require(not self._has_inherited_proxy(seat))
        if self.meeting:
            require(person in self.meeting.attendance.values())
        else:
            require(person == self.model.get_holder(seat) or (decision and person in self.model.list_voters(decision)))
        fields = {"kind": "financial", "nature": "I own a share"}
        if decision and decision.matter == matter:
            require(not self.model.is_ruled_out(matter, self.model.get_holder(seat)))
            self.run(declare_conflict, DeclareConflict, person, decision=self.ids[decision], **fields)
        else:
            item = self.find_item(matter, (ItemKind.MATTER, ItemKind.RATIFICATION))
            require(item and item.state is ItemState.ACCEPTED and self.is_settled(matter))
            require(self.meeting or person == self.model.get_holder(seat))
            self.run(declare_on_item, DeclareOnItem, person, item=item.id, **fields)
        self.model.declare(matter, person)

    def _find_interest(self, matter: str, person: str):
        """Return the service and command that rule on the matter's current occasion, the interest and the meeting."""
        tx, decisions = self.database.read(), self.model.list_decisions(matter)
        waiting = [decision for decision in decisions if self.model.get_result(decision) in ("open", "undetermined")]
        if waiting:
            require(not waiting[-1].closed or self.model.is_ruling_needed(waiting[-1], person))
            require(waiting[-1].closed or waiting[-1] is self.open_vote)
            service, command_class, interests = rule_on_conflict, RuleOnConflict, tx.conflicts(self.ids[waiting[-1]])
        else:
            item = self.find_item(matter, (ItemKind.MATTER, ItemKind.RATIFICATION))
            require(item and item.state is ItemState.ACCEPTED and self.is_settled(matter))
            service, command_class, interests = rule_on_item, RuleOnItem, tx.item_conflicts(self.meeting_id, item.id)
        interest = next((interest for interest in interests if interest.declared_by == person), None)
        require(interest or waiting or item.kind is ItemKind.MATTER or self.model.get_rulings(matter)[person])
        check("the interest is on this occasion", True, interest is not None)
        return service, command_class, interest.id, waiting[-1].meeting if waiting else self.meeting

    @step
    def rule(self, matter: str, person: str, ruling: str) -> None:
        """Rule on an interest, or change the ruling, after those who may not have tried to."""
        require(self.model.get_rulings(matter).get(person, ruling) != ruling and self.model.get_seat(person))
        require(ruling != DEPUTY_INSTEAD or not person.endswith("-deputy"))
        # The terms do not say whether a proxy for one vote revives with its member's or holder's right to vote.
        proxies = self.open_vote.proxies if self.open_vote and self.model.is_ruled_out(matter, person) else []
        require(all(self.model.get_seat(person) not in (proxy.seat, proxy.holder) for proxy in proxies))
        service, command_class, interest, meeting = self._find_interest(matter, person)
        fields = {"conflict": interest, "ruling": RULINGS[ruling], "reason": "The facts are now clear"}
        readings = self.model.list_rulers(matter, person, meeting)
        certain, possible = sorted(set.intersection(*readings)), sorted(set.union(*readings))
        for other in sorted({person, *self._list_would_be_rulers()}.difference(possible)):
            if is_accepted(self.database.run(service, command_class, other, **fields)):
                raise DisagreementError("who rules", possible, other)
        for ruler in [certain[len(self.model.rulings) % len(certain)]] if certain else possible:
            if is_accepted(response := self.database.run(service, command_class, ruler, **fields)):
                break
        check("ruling refused", (ruler, "accepted"), (ruler, describe(response)))
        self.seen["ruling changed"] += self.model.get_rulings(matter)[person] is not None
        self.seen["ruling by a deputy"] += ruler.endswith("-deputy")
        self.seen["ruling by the secretary"] += ruler == SECRETARY
        self.model.rule(matter, person, ruling)

    def _list_would_be_rulers(self) -> set[str]:
        """List the secretary, everyone who has ever held office or chaired, and the office holders' deputies."""
        offices = (self.committee.chair, self.committee.vice_chair)
        holders = {person for seat, person in self.model.appointments if seat in offices}
        chairs = {
            name for meeting in self.model.meetings for name in (*meeting.item_chairs.values(), meeting.presiding)
        }
        return {
            SECRETARY,
            *holders,
            *chairs,
            *(deputy for member, deputy, _ in self.model.deputies if member in holders),
        }

    # Decisions

    @step
    def use_same_words(self) -> None:
        """Give all business one title and wording. Shrinking drops this step from a failure that doesn't need it."""
        require(not self.model.list_matters())
        self.clerk.uses_stock_words = True

    def _take_budget(self, day: datetime, earlier: Decision | None) -> tuple[str | None, str]:
        """Return the budget that pays, and the form's answer. That is blank if new spending takes the preset."""
        books, chosen = self.model.books, self.chosen_budget
        offered, preset = books.list_offered_budgets(self.database.now.date()), books.find_preset_budget(day.date())
        if earlier and not chosen:  # The model does not predict what is preset for a replacement.
            chosen = books.get_commitment(earlier).budget or preset
        self.chosen_budget = ""
        if chosen == NO_BUDGET:
            return None, NO_BUDGET
        budget = chosen if chosen in offered else preset
        return budget, self.budgets[budget] if budget and (earlier or chosen) else ""

    def _propose(
        self, label: str, matter: str, channel: str, form: tuple, submit, earlier=None, *, day=None, rescinds=False
    ) -> Decision | None:
        text, kind, amount = form
        budget, answer = self._take_budget(day or self.database.now, earlier)
        links = {"rescinds": earlier} if rescinds else {"replaces": earlier}
        decision = self.model.propose(matter, channel, kind, amount, budget=budget, **links)
        fields = {"title": matter, "text": text, "plan_line": "Line 4" if kind == PLANNED else "", "budget": answer}
        fields |= {"rescinds": True} if rescinds else {}
        response = submit(decision_class=kind, amount=str(amount or ""), **fields)
        if not answer and isinstance(response, FieldErrors) and "budget" in response.errors:  # The form asks.
            fields["budget"] = self.budgets[budget]
            response = submit(decision_class=kind, amount=str(amount or ""), **fields)
        if earlier and earlier.kind != kind and isinstance(response, FieldErrors):  # The form asks about the spending.
            response = submit(decision_class=earlier.kind, amount=str(earlier.amount), **fields)
        self.expect(f"{channel} decision", decision, response)
        if decision:
            self.decisions[label], self.ids[decision], self.forms[decision] = decision, response.decision, form
        return decision

    def _submit_form(self, answer: str, **fields):
        """Submit the form for a vote or chair's action, and answer if it asks whether this is an earlier matter."""
        return self.clerk.submit(open_decision, OpenDecision, self.chair, answer, **fields)

    def _start_vote(
        self, label: str, matter: str, form: tuple, earlier: Decision | None, is_long: bool, after="", *, rescinds=False
    ) -> None:
        require(not self.meeting and not self.open_vote and self.is_settled(matter))
        # No document says whether a Lead who is ruled out can pass a proposal without a vote, as agreed in the plan.
        require(form[1] != PLANNED or not self.model.is_ruled_out(matter, self.chair))
        meeting_time = MEETING_TIMES[self.meeting_number]
        deadline = meeting_time + timedelta(days=1) if is_long else self.database.now + timedelta(days=2)
        require(not self.model.away if is_long else deadline < meeting_time - timedelta(days=2))
        fields = {"body": self.body, "date": deadline.date().isoformat(), "time": "17:00"}

        def submit(**typed):
            return self._submit_form("replaces" if earlier else "same", after=after, **fields, **typed)

        self._propose(label, matter, REMOTE, form, submit, earlier, day=deadline, rescinds=rescinds)

    @step
    def start_vote(self, label: str, matter: str, kind: str, amount: int | None, is_long: bool) -> None:
        """Start a vote between meetings on a new matter. A long one closes after the next meeting."""
        require(matter not in self.model.list_matters())
        self._start_vote(label, matter, (f"{matter}: go ahead.", kind, amount), None, is_long)

    @step
    def start_again(self, label: str, earlier_label: str, amount: int | None, is_long: bool) -> None:
        earlier = self.get_decision(earlier_label)
        require(self.committee is CLUSTER and self.is_latest(earlier))
        text, kind, earlier_amount = self.forms[earlier]
        form = (text, kind, earlier_amount and (amount or earlier_amount))
        self._start_vote(label, earlier.matter, form, earlier, is_long, self.ids[earlier])

    @step
    def type_again(self, label: str, earlier_label: str) -> None:
        """Type an earlier proposal into a blank form, which must ask whether it is the same matter."""
        earlier = self.get_decision(earlier_label)
        decisions = self.model.list_decisions(earlier.matter)
        require(earlier is decisions[-1] and all(decision.channel == REMOTE for decision in decisions))
        require(not any(decision.rescinds for decision in decisions))
        has_money = earlier.amount and self.model.books.get_commitment(earlier).in_force
        require(has_money or (any(self.model.get_rulings(earlier.matter).values()) and not earlier.amount))
        self._start_vote(label, earlier.matter, (self.forms[earlier][0], earlier.kind, earlier.amount), earlier, False)

    @step
    def take_chairs_action(self, label: str, matter: str, amount: int | None) -> None:
        require(not self.meeting and self.is_settled(matter))
        require(
            not any(
                self.model.was_carried(decision) or decision.amount for decision in self.model.list_decisions(matter)
            )
        )
        require(self.model.get_rulings(matter).get(self.chair, MAY_VOTE) is not None)
        fields = {"body": self.body, "channel": Channel.URGENT, "reason": "It cannot wait", "money": "none"}

        def submit(**typed):
            return self._submit_form("same", **fields, **typed)

        self._propose(label, matter, URGENT, (f"{matter}: act now.", FINANCIAL if amount else ORDINARY, amount), submit)

    @step
    def vote(self, choice: str, people: list[str]) -> None:
        decision = self.open_vote
        require(decision)
        for person in people:
            if self._is_vote_covered(decision, person):
                fields = {"decision": self.ids[decision], "choice": Choice(choice)}
                response = self.database.run(cast_ballot, CastBallot, person, **fields)
                self.expect("vote", self.model.vote(decision, person, choice), response)
                if is_accepted(response) and person in self.database.on_web:
                    self.seen[f"without Slack: a {'deputy' if person.endswith('-deputy') else 'member'} votes"] += 1

    def _is_vote_covered(self, decision: Decision, person: str) -> bool:
        """No document says whether a member who is away may vote before their deputy does."""
        seat = self.model.get_seat(person)
        if self._has_inherited_proxy(seat) and any(proxy.seat == seat for proxy in decision.proxies):
            return False
        # Nor whether a deputy can change their vote once an absence has ended, if a ruling also lets them vote.
        member = person.removesuffix("-deputy")
        is_back = member != person and member in self.cover_ends and member not in self.model.away
        has_voted = any(ballot.person == person and not ballot.is_void for ballot in decision.ballots)
        if is_back and has_voted and not self.meeting and person in self.model.list_voters(decision):
            return False
        if self.meeting or person not in self.model.away or self.model.list_replaceable_votes(decision, person):
            return True
        return self.model.is_ruled_out(decision.matter, f"{person}-deputy")

    @step
    def vote_as_proxy(self, seat: str, choice: str) -> None:
        decision = self.open_vote
        require(decision)
        proxies = [proxy for proxy in self.database.read().proxies(self.ids[decision]) if proxy.grantor == seat]
        is_tried_from_home = proxies and self.model.is_proxy_holder_absent(decision, seat)
        require(is_tried_from_home or self.model.can_cast_free_proxy(decision, seat))
        check("the proxy is held", True, bool(proxies))
        fields = {"proxy": proxies[-1].id, "choice": Choice(choice)}
        response = self.database.run(cast_for_proxy, CastForProxy, proxies[-1].holder_person, **fields)
        self.expect("proxy vote", self.model.cast_free_proxy(decision, seat, choice), response)

    @step
    def show_hands(self, by: str, most: str, exceptions: dict[str, str]) -> None:
        """Record a show of hands. `exceptions` gives the answer, or "none", for each seat that differs from `most`."""
        decision = self.open_vote
        require(decision and self.meeting)
        if by == self.model.get_item_chair(self.meeting, decision.matter) and by in self.model.get_rulings(
            decision.matter
        ):
            by = SECRETARY
        hands, motion = self.model.list_hands(decision), self.ids[decision]
        listed = product.read_hands(self.database, motion, SECRETARY)
        check("hands listed", sorted(hands), sorted(tuple(voter.seat for voter in hand.voters) for hand in listed))
        answers = {seats: exceptions.get(seats[0], most) for seats in hands}
        entered = product.enter_hands(self.database, motion, most, exceptions)
        response = self.database.run(record_show_of_hands, RecordHands, by, decision=motion, entered=entered)
        choices = {seats: None if answer == "none" else answer for seats, answer in answers.items()}
        is_in_order = self.model.show_hands(decision, choices, by, SECRETARY)
        self.expect("show of hands", is_in_order, response)
        if not is_in_order:
            return
        self.seen["outcome: show of hands with a free proxy"] += bool(decision.recorded_proxies)
        # The vote stays open for anyone who could still vote but was not listed, until the Chair has asked them.
        is_complete = not decision.disputed_hands and all(
            proxy.choice or self.meeting.attendance.get(proxy.holder) == self.model.get_holder(proxy.holder)
            for proxy in self.meeting.proxies
        )
        if by == SECRETARY or is_complete:
            check("a show of hands closes the vote", by != SECRETARY, bool(response.result))
        if response.result:
            self.model.close(decision, by)

    @step
    def dispute_hand(self, seat: str) -> None:
        """The voter in a seat says, before the close, that their hand was recorded incorrectly."""
        decision = self.open_vote
        require(decision and (person := self.model.find_disputer(decision, seat)))
        ballot = [vote.ballot for vote in self.database.read().recorded_votes(self.ids[decision]) if vote.seat == seat]
        self.model.dispute_hand(decision, seat)
        self.run(object_to_vote, ObjectToVote, person, decision=self.ids[decision], ballot=ballot[-1])

    @step
    def call_vote(self, person: str) -> None:
        decision = self.open_vote
        require(decision and not self.meeting and person in self.model.list_voters(decision))
        response = self.database.run(call_vote, CallVote, person, decision=self.ids[decision])
        self.expect("calling a vote", self.model.call_vote(decision), response)

    @step
    def flag_spending(self, person: str, amount: int) -> None:
        decision = self.open_vote
        require(decision and person in self.model.list_voters(decision) and person not in self.model.away)
        require(self.committee is CLUSTER and decision.kind == ORDINARY and not decision.rescinds)
        closes_at = self.database.read().decision(self.ids[decision]).closes_at
        budget, answer = self._take_budget(closes_at or self.database.now, decision.replaces)
        self.model.flag_spending(decision, amount, budget)
        fields = {"reason": "There is rent", "amount": str(amount), "budget": answer or self.budgets[budget]}
        self.run(say_money, SayMoney, person, decision=self.ids[decision], **fields)

    @step
    def need_authority(self, person: str) -> None:
        decision = self.open_vote
        require(self.committee is PMG and decision and person in self.model.list_voters(decision))
        require(all(ballot.person != person for ballot in decision.ballots))
        self.model.need_authority(decision, person)
        self.run(lack_authority, LackAuthority, person, decision=self.ids[decision])

    @step
    def withdraw(self) -> None:
        decision = self.open_vote
        require(decision and not self.meeting)
        # No document says whether the Lead may withdraw a vote while their own interest awaits a ruling.
        require(self.model.get_rulings(decision.matter).get(self.chair, MAY_VOTE) is not None)
        self.model.withdraw(decision)
        officer = SECRETARY if self.model.is_ruled_out(decision.matter, self.chair) else self.chair
        self.run(withdraw_decision, WithdrawDecision, officer, decision=self.ids[decision], reason="A mistake")

    def _is_due_before_meeting(self, decision: Decision) -> bool:
        return self.database.read().decision(self.ids[decision]).closes_at < MEETING_TIMES[self.meeting_number]

    @step
    def close_vote(self) -> None:
        decision = self.open_vote
        require(decision and (self.meeting or self._is_due_before_meeting(decision)))
        if self.meeting:
            chair = self.model.get_item_chair(self.meeting, decision.matter)
            require(chair)
            recorders = {*decision.recorded_proxies.values(), *(ballot.recorded_by for ballot in decision.ballots)}
            require(chair not in recorders or chair not in self.model.get_rulings(decision.matter))
            if self.model.could_outstanding_votes_decide(decision):
                response = self.database.run(close_vote, CloseVote, chair, decision=self.ids[decision])
                self.expect("closing without asking", False, response)
            self.run(close_vote, CloseVote, chair, decision=self.ids[decision], asked=True)
        else:
            tx = self.database.read()
            # The model has no similar matters. An unconfirmed answer that this is a different one can call a vote.
            require(
                not (
                    self.model.is_unopposed_plan(decision)
                    and list_possible_matters(tx, tx.decision(self.ids[decision]))
                )
            )
            self._move_clock(self.database.read().decision(self.ids[decision]).closes_at)
            self.run(close_decision, CloseDecision, "", decision=self.ids[decision])
        self.model.close(decision, chair if self.meeting else "")

    @step
    def give_casting_vote(self, label: str, person: str, choice: str) -> None:
        decision = self.get_decision(label)
        require(decision.meeting and self.model.get_result(decision) != "undetermined")
        require(None not in self.model.get_rulings(decision.matter).values())
        if choice == "declined":
            response = self.database.run(decline_casting_vote, DeclineCastingVote, person, decision=self.ids[decision])
        else:
            fields = {"decision": self.ids[decision], "choice": Choice(choice)}
            response = self.database.run(give_casting_vote, GiveCastingVote, person, **fields)
        self.expect("casting vote", self.model.give_casting_vote(decision, person, choice), response)

    @step
    def sign(self, label: str, agrees: bool) -> None:
        decision = self.get_decision(label)
        require(self.committee is CLUSTER and not self.model.is_reopened(decision))
        was_declined = self.model.books.versions[decision].signed is False
        require(agrees or self.model.books.versions[decision].signed is None)
        fields = {"decision": self.ids[decision], "signed": agrees, "reason": "" if agrees else "Poor value"}
        response = self.database.run(sign, Sign, SIGNATORY, **fields)
        self.expect("signature", self.model.books.sign(decision, agrees=agrees), response)
        self.seen["outcome: declined and then signed"] += was_declined and is_accepted(response)

    # Meetings

    @step
    def add_item(self, matter: str) -> None:
        require(not self.meeting and matter not in self.model.list_matters())
        self.model.add_item(matter)
        response = self.clerk.submit(add_item, AddItem, self.chair, "same", meeting=self.meeting_id, title=matter)
        self.expect("add_item", True, response)

    @step
    def bring_to_meeting(self, label: str) -> None:
        """Put a vote between meetings that was not quorate on the next agenda."""
        decision = self.get_decision(label)
        require(not self.meeting and decision.channel == REMOTE and self.model.get_result(decision) == "inquorate")
        require(decision is self.model.list_decisions(decision.matter)[-1] and not self.find_item(decision.matter))
        self.model.add_item(decision.matter)
        self.run(bring_to_meeting, BringToMeeting, self.chair, decision=self.ids[decision])

    @step
    def open_meeting(self, absent: list[str], deputies: list[str], without_authority: list[str]) -> None:
        """Start the next meeting. Every member is there, except in the seats listed as absent or with deputies."""
        require(not self.meeting and self.meeting_number < len(MEETING_TIMES) - 1)
        require(not self.open_vote or not self._is_due_before_meeting(self.open_vote))
        attendance = {seat: self.model.get_holder(seat) for seat in self.committee.seats if seat not in absent}
        offices = (self.committee.chair, self.committee.vice_chair)
        seat_in_chair = next((seat for seat in offices if seat in attendance and seat not in deputies), None)
        proxy_givers = {proxy.seat for proxy in self.model.next_proxies}
        expected = [seat for seat in attendance if seat not in proxy_givers]
        require(seat_in_chair or (self.committee is CLUSTER and expected))
        require(proxy_givers.isdisjoint(deputies) and attendance.keys() >= {*deputies})
        seat_in_chair, meeting = seat_in_chair or expected[0], self.meeting_id
        require(seat_in_chair not in deputies or seat_in_chair == self.committee.chair)
        self.database.now = MEETING_TIMES[self.meeting_number] - timedelta(hours=3)
        for seat in deputies:
            has_authority = seat not in without_authority
            attendance[seat] = self._name_deputy(seat, has_authority=has_authority, scope="meeting", meeting=meeting)
        if self.committee is CLUSTER and seat_in_chair != "lead":  # The Lead nominates a member to stand in.
            fields = {"body": self.body, "scope": "meeting", "meeting": meeting, "person": attendance[seat_in_chair]}
            self.run(name_alternate, NameAlternate, self.chair, **fields)
        self.database.now = MEETING_TIMES[self.meeting_number]
        self.run(begin, Begin, SECRETARY, meeting=meeting)
        members = {seat: "present" for seat in attendance if seat not in deputies}
        self.run(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=members)
        for seat in [proxy.seat for proxy in self.model.next_proxies if proxy.seat in members]:
            self.run(note_self, NoteSelf, attendance[seat], meeting=meeting, state=PresenceState.PRESENT)
        for seat in deputies:
            self.run(note_acting, NoteActing, SECRETARY, meeting=meeting, seat=seat, person=attendance[seat])
        self.run(preside, Preside, SECRETARY, meeting=meeting, seat=seat_in_chair)
        if any(item.state is ItemState.PROPOSED for item in self.database.read().items(meeting)):
            for seat in (*offices, "development-manager"):
                if seat in self.committee.seats:
                    self.database.run(agree_agenda, AgreeAgenda, self.model.get_holder(seat), meeting=meeting)
        compare_agenda(self, self.database.read())
        self.model.open_meeting(attendance, attendance[seat_in_chair])

    def _take_item(self, matter: str):
        item = self.find_item(matter, (ItemKind.MATTER, ItemKind.RATIFICATION))
        require(item and item.state is ItemState.ACCEPTED)
        if self.database.read().sitting(self.meeting_id).item != item.id:
            require(not self.open_vote)
            self.run(take_item, TakeItem, SECRETARY, item=item.id)

    @step
    def hand_over(self, matter: str, person: str) -> None:
        require(self.meeting and self.model.get_item_chair(self.meeting, matter) is None)
        require(person in self.meeting.attendance.values() and not person.endswith("-deputy"))
        require(person == self.meeting.presiding or self.model.is_presider_ruled_out(matter))
        self._take_item(matter)
        fields = {"meeting": self.meeting_id, "seat": self.model.get_seat(person)}
        response = self.database.run(preside, Preside, SECRETARY, **fields)
        self.expect("hand-over", self.model.hand_over(matter, person), response)
        if is_accepted(response) and not self.open_vote:  # The model has one chair for all the items on a matter.
            current = self.database.read().sitting(self.meeting_id).item
            for item in self.database.read().items(self.meeting_id):
                is_due = (item.kind, item.state) == (ItemKind.RATIFICATION, ItemState.ACCEPTED)
                if is_due and self.clerk.get_name(item) == matter and item.id != current:
                    self.run(take_item, TakeItem, SECRETARY, item=item.id)
                    self.run(preside, Preside, SECRETARY, **fields)

    def _choose_kind(self, amount: int | None) -> str:
        """Only the cluster has a rule for spending."""
        return FINANCIAL if amount and self.committee is CLUSTER else ORDINARY

    def _put(
        self, label: str, matter: str, form: tuple, earlier: Decision | None, *, by_consensus: bool, rescinds=False
    ) -> None:
        require(self.meeting and not self.open_vote and self.is_settled(matter))
        item = self.find_item(matter)
        require(item and item.state is ItemState.ACCEPTED)
        require(not by_consensus or self.committee is not PMG)
        # PMG 4.3 does not say whether the count starts again within the meeting that agreed at the second attempt.
        versions = self.model.list_decisions(matter) if earlier else ()
        results = {
            (previous.meeting is self.meeting, self.model.get_result(previous))
            for previous in versions
            if self.model.books.get_commitment(previous) is self.model.books.get_commitment(earlier)
        }
        has_failed_before = not results.isdisjoint({(False, "referred"), (False, "disputed")})
        require(not has_failed_before or results.isdisjoint({(True, "carried"), (True, "lost")}))
        disputes = self.model.list_referrals(matter, ("disputed",))
        require(all(dispute.meeting is self.meeting for dispute in disputes))
        fields = {"item": item.id, "consensus": "agreed" if by_consensus else "vote", "declared": DECLARED}
        by = self.model.get_item_chair(self.meeting, matter) or self.chair
        require(not by_consensus or None not in self.model.get_rulings(matter).values())
        if by_consensus and by in self.model.get_rulings(matter):
            by = SECRETARY
        self._take_item(matter)
        if earlier and self.model.get_result(earlier) == "carried" and not self.model.books.versions[earlier].ended:
            fields["replaces"] = self.ids[earlier]
        elif earlier and not rescinds and earlier is not self.model.list_decisions(matter)[-1]:
            fields["replaces"] = self.ids[earlier]  # The screen asks this first, and the check on cost depends on it.

        def submit(**typed):
            return self.clerk.submit(
                put_decision, PutDecision, by, "same", self.ids.get(earlier, ""), **fields, **typed
            )

        if by_consensus and not self.model.can_all_agree(matter):
            text, kind, amount = form
            response = submit(title=matter, text=text, decision_class=kind, amount=str(amount or ""))
            self.expect("consensus", False, response)
        elif (
            decision := self._propose(label, matter, MEETING, form, submit, earlier, rescinds=rescinds)
        ) and by_consensus:
            decision.objectors = set()
            self.model.close(decision, by)

    @step
    def put_motion(self, label: str, matter: str, amount: int | None, by_consensus: bool) -> None:
        """Put a motion in new words, which replaces no other."""
        require(not any(decision.amount for decision in self.model.list_decisions(matter)) or amount)
        form = (f"{matter}: option {label}.", self._choose_kind(amount), amount)
        self._put(label, matter, form, None, by_consensus=by_consensus)

    @step
    def put_again(self, label: str, earlier_label: str, by_consensus: bool) -> None:
        earlier = self.get_decision(earlier_label)
        require(
            earlier is self.model.list_decisions(earlier.matter)[-1]
            and earlier.channel != URGENT
            and not earlier.rescinds
        )
        require(earlier.kind != PLANNED and (earlier.meeting or self.model.get_result(earlier) == "inquorate"))
        self._put(label, earlier.matter, self.forms[earlier], earlier, by_consensus=by_consensus)

    @step
    def go_back(self, matter: str) -> None:
        """Return to an item that a split vote has just ended."""
        require(self.meeting and not self.open_vote)
        referrals = self.model.list_referrals(matter, ("referred", "deferred", "disputed"))
        require(any(motion.meeting is self.meeting and not motion.last_ruled for motion in referrals))
        item = self.find_item(matter)
        require(item and item.state is not ItemState.ACCEPTED)
        self.run(take_item, TakeItem, SECRETARY, item=item.id, reopen=True)

    @step
    def put_compromise(self, label: str, earlier_label: str) -> None:
        """Put a motion in new words in place of one that was referred, deferred or sent to the dispute procedure."""
        earlier = self.get_decision(earlier_label)
        referrals = self.model.list_referrals(earlier.matter, ("referred", "deferred", "disputed"))
        require(earlier in referrals and not earlier.rescinds)
        form = (f"{earlier.matter}: option {label}.", *self.forms[earlier][1:])
        self._put(label, earlier.matter, form, earlier, by_consensus=False)

    @step
    def put_instead(self, label: str, earlier_label: str, amount: int) -> None:
        """Put a motion for another amount as the replacement of one that was carried."""
        earlier = self.get_decision(earlier_label)
        require(
            earlier.meeting
            and earlier.amount
            and self.model.books.get_commitment(earlier).in_force is self.model.books.versions[earlier]
        )
        self._put(
            label,
            earlier.matter,
            (f"{earlier.matter}: option {label}.", self._choose_kind(amount), amount),
            earlier,
            by_consensus=False,
        )

    @step
    def finish_item(self, matter: str, outcome: str) -> None:
        """Mark an item as done or deferred."""
        require(self.meeting and not self.open_vote)
        item = self.find_item(matter)
        require(item and item.state is ItemState.ACCEPTED)
        self.model.finish_item(matter, is_deferred=outcome == "deferred")
        self.run(settle_item, SettleItem, SECRETARY, item=item.id, outcome=ItemState(outcome))

    @step
    def ratify(self, label: str, against: list[str], abstaining: list[str], is_counted: bool) -> None:
        """Ask the meeting to ratify. Everyone else who may vote is in favour. A counted vote needs its majority."""
        decision = self.get_decision(label)
        require(self.meeting and not self.open_vote and self.model.is_due_for_ratification(decision))
        require(None not in self.model.get_rulings(decision.matter).values())
        chair = self.model.get_item_chair(self.meeting, decision.matter)
        seats = [self.model.get_seat(person) for person in self.model.list_voters_on(decision.matter)]
        require(chair and {*against, *abstaining} <= {*seats})
        chair = SECRETARY if chair in self.model.get_rulings(decision.matter) else chair
        votes = dict.fromkeys(seats, FOR) | dict.fromkeys(against, AGAINST) | dict.fromkeys(abstaining, "abstain")
        result = None if is_counted or against or abstaining else self.model.ratify(decision, None)
        if result in (None, "no-consensus"):
            result = self.model.ratify(decision, votes)
        self.seen[f"ratification: {result}"] += 1
        fields = {"decision": self.ids[decision], "against": (*against,), "abstained": (*abstaining,)}
        fields["voted"] = is_counted
        fields["proxy_votes"] = tuple((proxy.seat, Choice.FOR) for proxy in self.meeting.proxies if not proxy.choice)
        response = self.database.run(ratify, Ratify, chair, ratified=True, declared=DECLARED, **fields)
        self.expect("ratification", result == "carried", response)
        if result != "carried":
            response = self.database.run(ratify, Ratify, chair, ratified=False, declared=DECLARED, **fields)
            self.expect("refusal to ratify", result == "lost", response)

    @step
    def close_meeting(self) -> None:
        require(self.meeting and not self.open_vote)
        self.run(close_meeting, CloseMeeting, SECRETARY, meeting=self.meeting_id, confirmed=True)
        self.model.close_meeting()
        self.database.now += timedelta(hours=2)

    # Money

    @step
    def choose_budget(self, budget: str) -> None:
        """Choose a budget, or `NO_BUDGET`, on the next form."""
        require(self.budgets)
        self.chosen_budget = budget

    @step
    def rescind(self, label: str, earlier_label: str) -> None:
        """Start a vote to rescind a decision or, under its item at a meeting, put a motion to."""
        earlier, books = self.get_decision(earlier_label), self.model.books
        require(books.is_carried(earlier) and not self.model.is_superseded(earlier))
        form = (f"{earlier.matter}: rescind {earlier_label}.", ORDINARY, None)
        if self.meeting:
            self._put(label, earlier.matter, form, earlier, by_consensus=False, rescinds=True)
        else:
            require(self.committee is CLUSTER)
            self._start_vote(label, earlier.matter, form, earlier, False, self.ids[earlier], rescinds=True)

    def _require_free_chair(self, matter: str) -> None:
        require(not self.meeting and self.model.get_rulings(matter).get(self.chair, MAY_VOTE) == MAY_VOTE)

    @step
    def act_during_vote(self, label: str, amount: int, is_same_spending: bool) -> None:
        """Take chair's action in the words of the open vote, and say whether it is the same spending."""
        vote = self.open_vote
        require(vote and vote.amount and self.model.list_decisions(vote.matter) == [vote])
        self._require_free_chair(vote.matter)
        fields = {"body": self.body, "channel": Channel.URGENT, "reason": "It cannot wait"}

        def submit(**typed):
            return self._submit_form("replaces" if is_same_spending else "same", **fields, **typed)

        form = (self.forms[vote][0], FINANCIAL, amount)
        self._propose(label, vote.matter, URGENT, form, submit, vote if is_same_spending else None)

    def _get_action(self, label: str) -> Decision:
        """The model does not predict whether a chair's action that a vote has replaced can still be changed."""
        action, books = self.get_decision(label), self.model.books
        self._require_free_chair(action.matter)
        require(action.channel == URGENT and books.versions[action].ended in (None, WITHDRAWN))
        require(not any(version.key.channel != URGENT for version in books.get_commitment(action).carried))
        return action

    @step
    def withdraw_action(self, label: str) -> None:
        action = self._get_action(label)
        fields = {"decision": self.ids[action], "reason": "A mistake"}
        response = self.database.run(withdraw_decision, WithdrawDecision, self.chair, **fields)
        self.expect("withdrawing a chair's action", self.model.books.withdraw_action(action), response)

    @step
    def correct_action(self, label: str, earlier_label: str, amount: int) -> None:
        mistake = self._get_action(earlier_label)
        require(mistake.amount)
        budget, answer = self._take_budget(self.database.now, mistake)
        form = (self.forms[mistake][0], FINANCIAL, amount)
        fields = {"body": self.body, "channel": Channel.URGENT, "reason": "It cannot wait", "title": mistake.matter}
        fields |= {"text": form[0], "decision_class": FINANCIAL, "amount": str(amount), "budget": answer}
        response = self._submit_form("same", withdraws=self.ids[mistake], withdrawal_reason="A slip", **fields)
        correction = self.model.correct_action(mistake, amount, budget)
        self.expect("correcting a chair's action", correction, response)
        if correction:
            self.decisions[label], self.ids[correction], self.forms[correction] = correction, response.decision, form

    @step
    def receive_action(self, label: str) -> None:
        action = self.get_decision(label)
        require(self.meeting and not self.open_vote and self.model.books.can_change_action(action))
        items = self.database.read().items(self.meeting_id)
        item = next((item for item in items if (item.kind, item.decision) == (ItemKind.NOTING, self.ids[action])), None)
        require(item and item.state is ItemState.ACCEPTED)
        self.model.books.receive_action(action)
        self.run(settle_item, SettleItem, SECRETARY, item=item.id, outcome=ItemState.DONE)

    @step
    def move(self, label: str, budget: str) -> None:
        """Move a commitment. The model does not predict whether a vote that is open to replace it moves too."""
        decision, books = self.get_decision(label), self.model.books
        commitment = books.get_commitment(decision)
        require(self.budgets and commitment.counted and self.is_settled(decision.matter))
        tx = self.database.read(SECRETARY)
        listed = {line.decision.id for line in list_movable(tx, MovableQuery(act=tx.act, body=self.body)).commitments}
        versions = [self.ids[version.key] for version in commitment.carried if self.ids[version.key] in listed]
        check("the commitment can be moved", True, bool(versions))
        fields = {"body": self.body, "decision": versions[-1], "budget": self.budgets[budget], "reason": "Wrong year"}
        response = self.database.run(move_spending, MoveSpending, SECRETARY, **fields)
        self.expect("moving spending", books.move(decision, budget), response)

    @step
    def record_committed(self, label: str, amount: int) -> None:
        decision = self.get_decision(label)
        commitment = self.model.books.get_commitment(decision)
        # The model does not predict whether an answer can be changed, or can be more than was allowed.
        is_untouched = len(commitment.carried) == 1 and commitment.in_force
        require(decision.amount and self.model.books.is_carried(decision))
        require(amount <= commitment.allowed if commitment.is_amount_asked else is_untouched)
        fields = {"decision": self.ids[decision], "amount": str(amount)}
        response = self.database.run(
            record_committed, RecordCommitted, self.model.get_holder(self.committee.chair), **fields
        )
        self.expect("amount already committed", self.model.books.record_spent(decision, amount), response)

    @step
    def change_budget(self, budget: str, amount: int) -> None:
        require(self.committee is CLUSTER)
        self.model.change_budget(budget, amount)
        fields = {"body": self.body, "name": "Revision", "source": "PCPG", "adds_to": self.budgets[budget]}
        self.run(enter_budget, EnterBudget, SECRETARY, amount=str(abs(amount)), less=amount < 0, **fields)
