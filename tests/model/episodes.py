"""Random episodes of committee business, biased towards close votes, ties, repeats and ratifications."""

from itertools import count
from random import Random

from bot.services.ledger.spending import NO_BUDGET
from tests.model.comparing import compare
from tests.model.counting import ABSTAIN, AGAINST, CLUSTER, FOR, PCPG, PCPG_ORGANISATIONS, PMG
from tests.model.life import Life
from tests.model.product import BUDGETS, SECRETARY
from tests.model.reference import DEPUTY_INSTEAD, FINANCIAL, MAY_VOTE, NO_PART, ORDINARY, PLANNED, URGENT

TITLES = (
    "Dental van", "Flu clinics", "Surgery lease", "Falls pilot", "Wound care", "Winter rota", "Youth counselling",
    "Diabetes screening", "Hospice transport", "Pharmacy delivery", "Carers forum", "Hearing tests",
)  # fmt: skip
AMOUNTS = (1000, 2500, 4000, 6000, 9000)


class Author:
    """Chooses the steps of each episode from what the model says is possible."""

    def __init__(self, life: Life, dice: Random) -> None:
        self.life, self.model, self.committee, self.dice = life, life.model, life.committee, dice
        self.numbers = count(1)

    def chance(self, probability: float) -> bool:
        return self.dice.random() < probability

    def pick(self, options):
        options = list(options)
        return self.dice.choice(options) if options else None

    def make_label(self) -> str:
        return f"d{next(self.numbers)}"

    def get_new_title(self) -> str:
        return next((title for title in TITLES if title not in self.model.list_matters()), TITLES[0])

    def list_labels(self, condition) -> list[str]:
        return [label for label, decision in self.life.decisions.items() if condition(decision)]

    def pick_seat(self) -> str:
        """Favour the Chair and a few other seats, so that interests, deputies and successors coincide."""
        seats = (self.committee.chair, *self.committee.voters[1:3]) if self.chance(0.75) else self.committee.voters
        return self.pick(self.committee.voters if self.committee is PMG else seats)

    def raise_interest(self, matter: str) -> None:
        """Declare an interest and usually rule on it, or change an earlier ruling."""
        rulings = self.model.get_rulings(matter)
        if rulings and self.chance(0.35):
            person = self.pick(rulings)
        else:
            seat = self.pick_seat()
            person = self.model.get_holder(seat)
            if self.life.meeting:
                person = self.life.meeting.attendance.get(seat, person)
            elif person in self.model.away and self.chance(0.4):
                person = self.model.get_deputy(seat)
            self.life.declare(matter, person)
        if self.chance(0.88):
            self.give_ruling(matter, person)

    def give_ruling(self, matter: str, person: str) -> None:
        rulings = (NO_PART, NO_PART, MAY_VOTE, *([] if person.endswith("-deputy") else [DEPUTY_INSTEAD] * 2))
        self.life.rule(
            matter,
            person,
            self.pick(ruling for ruling in rulings if ruling != self.model.get_rulings(matter).get(person)),
        )

    def give_late_rulings(self) -> None:
        for matter in self.model.list_matters():
            for person, ruling in self.model.get_rulings(matter).items():
                if ruling is None:
                    self.give_ruling(matter, person)

    def give_proxy(self, scope: str) -> None:
        seat, holder = self.dice.sample(self.committee.voters, 2)
        self.life.give_proxy(scope, seat, holder, self.pick((FOR, AGAINST, AGAINST, None)))

    def cast_votes(self) -> None:
        """Have most voters vote, with about as many in favour as are needed. Some who may not vote try to."""
        decision = self.life.open_vote
        voters = self.model.list_voters(decision)
        self.dice.shuffle(voters)
        if self.committee is CLUSTER:
            voters = voters[: self.pick((12, 12, 12, 12, 12, 12, 11, 10, 9, 6, 5))]
            in_favour = (7 if decision.kind == ORDINARY else 9) + self.pick((-2, -1, -1, 0, 0, 0, 0, 1, 1, 3))
        elif self.committee is PCPG:
            leads = {seats[0] for seats in PCPG_ORGANISATIONS}
            voters = [person for person in voters if self.model.get_seat(person) in leads or self.chance(0.3)]
            voters = voters[: self.pick((2, 4, 4, 6, 6, 9))]
            in_favour = len(voters) // 2 + self.pick((0, 0, 0, 1))
        else:
            in_favour = self.pick((0, 1, 1, 1, 1, 2))
        outsiders = [*self.model.get_rulings(decision.matter), self.pick(self.committee.seats)]
        outsiders += dict.fromkeys(deputy for _, deputy, _ in self.model.deputies if deputy not in outsiders)
        others = voters[in_favour:]
        abstaining = others[:1] if self.chance(0.2) else []
        for choice, people in (
            (FOR, voters[:in_favour] + [person for person in outsiders if person not in voters and self.chance(0.6)]),
            (AGAINST, others[len(abstaining) :]),
            (ABSTAIN, abstaining),
        ):
            if people:
                self.life.vote(choice, people)

    def show_hands(self) -> None:
        """Take a show of hands that is nearly always close, after some have voted in Slack."""
        decision, meeting = self.life.open_vote, self.life.meeting
        voters = self.model.list_voters(decision)
        for person in self.dice.sample(voters, min(len(voters), self.pick((0, 0, 1, 2)))):
            self.life.vote(self.pick((FOR, FOR, AGAINST)), [person])
        if self.chance(0.7):
            self.find_chair(decision.matter)
        chair = meeting.item_chairs.get(decision.matter, meeting.presiding)
        for recorder in (self.pick(meeting.attendance.values()), self.pick((chair, SECRETARY)), chair):
            if decision.closed:
                return
            seats = [hand[0] for hand in self.model.list_hands(decision)]
            self.dice.shuffle(seats)
            in_favour = {CLUSTER: 7 if decision.kind == ORDINARY else 9, PCPG: len(seats) // 2, PMG: 1}[self.committee]
            in_favour += self.pick((-1, 0, 0, 0, 1))
            others = (AGAINST, AGAINST, AGAINST, AGAINST, ABSTAIN, "none")
            answers = {seat: FOR if place < in_favour else self.pick(others) for place, seat in enumerate(seats)}
            most = self.pick((FOR, AGAINST))
            self.life.show_hands(recorder, most, {seat: answer for seat, answer in answers.items() if answer != most})
            if not decision.closed and self.chance(0.3):
                self.life.dispute_hand(self.pick((*self.committee.voters[:3], *decision.proxy_votes)))
            if not decision.closed and self.chance(0.15):
                self.interrupt(decision, 1)

    def hold_vote(self) -> None:
        """Take the open vote through to its close, with things happening before and after the votes are cast."""
        decision = self.life.open_vote
        if decision is None:
            return
        self.interrupt(decision, 0.1 if self.committee is PMG else 0.3)
        if self.committee is PMG and self.chance(0.15):
            self.life.need_authority(self.pick(self.model.list_voters(decision)))
        if self.chance(0.25 if decision.kind == PLANNED else 0.02):
            self.life.call_vote(self.pick(self.model.list_voters(decision)))
        if self.model.is_unopposed_plan(decision) and self.chance(0.7):
            self.life.vote(FOR, self.model.list_voters(decision)[: self.pick((0, 1, 7))])
        elif self.life.meeting and self.chance(0.5):
            self.show_hands()
        else:
            self.cast_votes()
        if not decision.closed:
            self.finish_vote(decision)

    def finish_vote(self, decision) -> None:
        for member in self.model.away:
            if self.chance(0.5):
                self.life.end_cover(member, self.pick(("back", "officer", "date", "date")))
            for person in (f"{member}-deputy", member, f"{member}-deputy"):
                if self.chance(0.5):
                    self.life.vote(self.pick((FOR, AGAINST)), [person])
        for proxy in self.model.list_proxies(decision):
            if self.chance(0.6):
                self.life.vote_as_proxy(proxy.seat, self.pick((FOR, FOR, AGAINST)))
        if self.interrupt(decision, 0.05 if self.committee is PMG else 0.2):
            self.life.vote(FOR, self.model.list_voters(decision)[:4])
        self.find_chair(decision.matter)
        if not (self.chance(0.06) and self.life.withdraw()):
            self.life.close_vote()

    def interrupt(self, decision, probability: float) -> bool:
        taken = len(self.life.steps)
        if self.chance(probability):
            self.raise_interest(decision.matter)
        if self.committee is CLUSTER and self.chance(probability / 2):
            self.life.flag_spending(self.pick(self.model.list_voters(decision)), self.pick(AMOUNTS))
        if not self.life.meeting:
            if self.chance(probability):
                self.give_proxy("vote")
            if self.chance(probability):
                self.arrange_cover()
            if self.chance(probability / 2):
                self.replace_member()
            if self.chance(
                0.8 if self.model.is_ruled_out(decision.matter, self.model.get_holder("lead")) else probability
            ):
                self.life.name_stand_in(self.pick_seat())
        return len(self.life.steps) > taken

    def replace_member(self) -> None:
        seat = self.pick_seat()
        if self.life.open_vote and (proxy := self.pick(self.life.open_vote.proxies)) and self.chance(0.5):
            seat = self.pick((proxy.seat, proxy.holder))
        leaver = self.model.get_holder(seat)
        self.life.replace_member(seat, f"{seat}-{next(self.numbers)}")
        self.life.act_after_leaving(leaver)

    def arrange_cover(self) -> None:
        seat = self.pick_seat()
        if self.chance(0.5):
            self.life.name_deputy(seat)
        if self.chance(0.7):
            self.life.go_away(seat, self.chance(0.4))

    def find_chair(self, matter: str) -> None:
        meeting = self.life.meeting
        if meeting and self.model.get_item_chair(meeting, matter) is None:
            vice_chair = meeting.attendance.get(self.committee.vice_chair)
            for person in filter(None, (self.pick(meeting.attendance.values()), vice_chair)):
                self.life.hand_over(matter, person)

    def choose_budget(self) -> None:
        if self.chance(0.3):
            self.life.choose_budget(self.pick((BUDGETS[0].name, BUDGETS[1].name, BUDGETS[1].name, NO_BUDGET)))

    def say_what_was_spent(self) -> None:
        for label, decision in self.life.decisions.items():
            if self.chance(0.3 if self.model.books.get_commitment(decision).is_amount_asked else 0.02):
                self.life.record_committed(label, self.pick((0, 500, 1000, 2500, 3000, 5000)))

    def decide_quickly(self) -> None:
        """Close the open vote, usually with just enough in favour, so that what follows a decision is reached often."""
        if decision := self.life.open_vote:
            if not self.model.is_unopposed_plan(decision):
                self.life.vote(FOR, self.model.list_voters(decision)[: self.pick((8, 9, 9, 9, 9, 9))])
            self.life.close_vote()

    def answer_signature(self, label: str) -> None:
        for agrees in self.pick(((True,), (True,), (True,), (False,), (False, True), ())):
            self.life.sign(label, agrees)

    def start_spending(self) -> str:
        """Agree new spending by a vote, by chair's action or by both, and return the last decision's label."""
        label, amount = self.make_label(), self.pick(AMOUNTS)
        self.choose_budget()
        if self.chance(0.35):
            self.life.take_chairs_action(label, self.get_new_title(), amount)
        elif self.life.start_vote(label, self.get_new_title(), self.pick((FINANCIAL, PLANNED)), amount, False):
            action = self.make_label()
            if self.chance(0.35) and self.life.act_during_vote(
                action, self.pick((amount, *AMOUNTS)), self.chance(0.75)
            ):
                self.answer_signature(action)
            self.decide_quickly()
        self.answer_signature(label)
        return label

    def leave_vote_waiting(self) -> None:
        """Close a vote whose result turns on an interest that has no ruling yet."""
        matter = self.get_new_title()
        self.life.start_vote(self.make_label(), matter, FINANCIAL, self.pick(AMOUNTS), False)
        voters = self.dice.sample(self.model.list_voters(self.life.open_vote), 9)
        self.life.vote(FOR, voters)
        self.life.declare(matter, voters[0])
        self.life.close_vote()

    # Episodes

    def start_with_same_words(self) -> None:
        """A decision that is still waiting is the likeliest to be mistaken for later business."""
        self.life.use_same_words()
        if self.committee is CLUSTER and self.chance(0.5):
            self.leave_vote_waiting()

    def change_spending(self) -> None:
        """Follow one commitment through a few changes."""
        self.hold_vote()
        known = self.list_labels(lambda decision: decision.amount and self.model.books.is_carried(decision))
        first = self.life.decisions.get(self.pick(known) if known and self.chance(0.6) else self.start_spending())
        for _ in range(self.pick((1, 2, 3)) if first else 0):
            labels = self.list_labels(lambda decision: decision.matter == first.matter and not decision.rescinds)
            label, earlier = self.make_label(), self.pick((labels[-1], labels[-1], *labels))
            self.choose_budget()
            if self.life.decisions[earlier].channel == URGENT and self.chance(0.7):
                if self.chance(0.4):
                    self.life.withdraw_action(earlier)
                else:
                    self.life.correct_action(label, earlier, self.pick(AMOUNTS))
            elif self.chance(0.4):
                self.life.rescind(label, earlier)
            else:
                self.life.start_again(label, earlier, self.pick(AMOUNTS), False)
            self.decide_quickly()
            self.say_what_was_spent()
            self.answer_signature(self.pick((label, label, label, earlier)))
            if self.chance(0.25):
                self.life.move(earlier, self.pick(BUDGETS).name)
        if self.chance(0.5) and self.life.open_meeting([], [], []):
            self.take_standing_items(self.model.list_next_agenda())
            self.life.close_meeting()

    def vote_between_meetings(self) -> None:
        self.hold_vote()
        earlier, is_long = self.pick(list(self.life.decisions)[-2:]), self.chance(0.08)
        amount = self.pick(AMOUNTS)
        self.choose_budget()
        if earlier and self.chance(0.25):
            self.life.type_again(self.make_label(), earlier)
        if earlier and self.chance(0.55):
            self.life.start_again(self.make_label(), earlier, amount, is_long)
        if not self.life.open_vote:
            kind = self.pick((ORDINARY, ORDINARY, FINANCIAL, FINANCIAL, FINANCIAL, PLANNED))
            amount = None if kind == ORDINARY else amount
            self.life.start_vote(self.make_label(), self.get_new_title(), kind, amount, is_long)
        self.hold_vote()
        if self.life.decisions:
            self.life.bring_to_meeting(list(self.life.decisions)[-1])

    def act_between_meetings(self) -> None:
        if self.chance(0.5):
            self.give_late_rulings()
        if self.chance(0.3):
            self.replace_member()
        if self.chance(0.25):
            self.arrange_cover()
        if self.committee is CLUSTER:
            if self.chance(0.6):
                self.life.change_budget(self.pick(BUDGETS).name, self.pick((5000, 1500, -2000, -700)))
            for label in self.list_labels(lambda decision: decision.amount and self.chance(0.6)):
                self.life.sign(label, self.chance(0.75))
        if self.chance(0.6 if self.committee is CLUSTER else 0.1):
            ruled_on = [
                matter for matter in self.model.list_matters() if self.life.chair in self.model.get_rulings(matter)
            ]
            matter = self.pick(ruled_on) or self.get_new_title()
            amount = self.pick((None, *AMOUNTS)) if self.committee is CLUSTER else None
            self.life.take_chairs_action(self.make_label(), matter, amount)
        if label := self.pick(self.list_labels(lambda decision: decision.meeting and self.committee is PCPG)):
            self.life.give_casting_vote(label, self.life.decisions[label].meeting.presiding, FOR)

    def open_meeting(self) -> None:
        self.hold_vote()
        if self.committee is CLUSTER and not self.list_labels(self.model.is_due_for_ratification) and self.chance(0.6):
            self.vote_between_meetings()
        if not self.model.list_next_agenda() or self.chance(0.3):
            self.life.add_item(self.get_new_title())
        for kind, matter in sorted(self.model.list_next_agenda(), key=str):
            if kind == "item" and self.chance(0.3):
                self.raise_interest(matter)
        for _ in range(self.pick((0, 1, 2, 2, 3)) if self.committee is CLUSTER else 0):
            self.give_proxy("meeting")
            for kind, matter in sorted(self.model.list_next_agenda(), key=str):
                if kind == "item" and self.chance(0.5):
                    self.life.instruct_proxy(matter, self.pick((FOR, AGAINST)))
        by_proxy = [proxy.seat for proxy in self.model.next_proxies]
        most = {CLUSTER: (0, 0, 1, 2, 3, 4, 5), PCPG: (0, 1, 2, 4, 5, 6), PMG: (0, 0, 0, 0, 0, 1)}[self.committee]
        absent = {*self.dice.sample(self.committee.seats, self.pick(most))}
        absent |= {seat for seat in by_proxy if self.chance(0.85)}
        if self.committee is PCPG and self.chance(0.3):
            absent.add(self.committee.vice_chair)
        ruled = {self.model.get_seat(person) for _, person, ruling in self.model.rulings if ruling and self.chance(0.5)}
        deputies = sorted({*ruled, *([self.pick_seat()] if self.chance(0.4) else [])} - {None, *absent, *by_proxy})
        without_authority = [seat for seat in deputies if self.committee is PMG and self.chance(0.3)]
        if not self.life.open_meeting(sorted(absent), deputies, without_authority):
            self.life.open_meeting([], [], [])

    def ratify(self, label: str) -> None:
        matter = self.life.decisions[label].matter
        if self.chance(0.2):
            self.raise_interest(matter)
        self.give_late_rulings()
        self.find_chair(matter)
        seats = [self.model.get_seat(person) for person in self.model.list_voters_on(matter)]
        dissenting = self.dice.sample(seats, min(len(seats), self.pick((0, 0, 0, 0, 1, 2, 3, 4, 5))))
        split = int(self.chance(0.25))
        self.life.ratify(label, dissenting[split:], dissenting[:split], self.chance(0.5))
        self.say_what_was_spent()

    def take_item(self, matter: str) -> None:
        if self.chance(0.2 if self.committee is PMG else 0.4):
            self.raise_interest(matter)
        for _ in range(self.pick((0, 1, 1, 1, 1, 2, 2))):
            if self.chance(0.9):
                self.find_chair(matter)
            label, by_consensus = self.make_label(), self.committee is not PMG and self.chance(0.2)
            earlier = self.list_labels(lambda decision: decision.matter == matter)
            self.choose_budget()
            is_replaced = earlier and self.chance(0.4) and self.life.put_instead(label, earlier[-1], self.pick(AMOUNTS))
            is_replaced = is_replaced or (earlier and self.chance(0.3) and self.life.rescind(label, earlier[-1]))
            if not (
                is_replaced or (earlier and self.chance(0.7) and self.life.put_again(label, earlier[-1], by_consensus))
            ):
                amount = self.pick((None, None, *AMOUNTS)) if self.committee is CLUSTER or self.chance(0.4) else None
                self.life.put_motion(label, matter, amount, by_consensus)
            self.hold_vote()
            if label in self.life.decisions and self.model.get_result(self.life.decisions[label]) == "tied":
                self.break_tie(label)
            if self.committee is CLUSTER and self.chance(0.5):
                self.life.sign(label, self.chance(0.75))
        if self.committee is PMG:
            self.follow_split(matter)
        self.say_what_was_spent()
        if self.chance(0.7):
            self.life.finish_item(matter, self.pick(("done", "deferred")))

    def follow_split(self, matter: str) -> None:
        """Put compromises and unrelated motions under an item on which the partners have not agreed."""
        for _ in range(self.pick((0, 1, 2))):
            referrals = self.model.list_referrals(matter, ("referred", "deferred", "disputed"))
            if not referrals:
                return
            self.life.go_back(matter)
            if self.chance(0.5):
                self.life.put_compromise(self.make_label(), self.pick(self.list_labels(referrals.__contains__)))
            else:
                self.life.put_motion(self.make_label(), matter, self.pick(AMOUNTS), False)
            self.hold_vote()

    def break_tie(self, label: str) -> None:
        compare(self.life)
        offices = [self.model.get_holder(seat) for seat in (self.committee.vice_chair, self.committee.chair)]
        chair = self.model.get_item_chair(self.life.meeting, self.life.decisions[label].matter)
        for person in dict.fromkeys(filter(None, (*offices, chair))):
            if self.chance(0.75):
                self.life.give_casting_vote(label, person, self.pick((FOR, AGAINST, "declined")))

    def take_standing_items(self, agenda) -> None:
        for label in self.list_labels(lambda decision: ("ratify", decision.number) in agenda and self.chance(0.9)):
            self.ratify(label)
        for label in self.list_labels(lambda decision: decision.channel == URGENT and self.chance(0.5)):
            self.life.receive_action(label)

    def hold_meeting(self) -> None:
        if not self.life.meeting:
            self.open_meeting()
        if not self.life.meeting:
            return
        self.hold_vote()
        agenda = sorted(self.model.list_next_agenda(), key=str)
        self.take_standing_items(agenda)
        for matter in [subject for kind, subject in agenda if kind == "item"][:2]:
            self.take_item(matter)
        self.life.close_meeting()

    def hold_meetings(self) -> None:
        """Hold a meeting, and in the partnership group often the next too, where a referred matter comes back."""
        self.hold_meeting()
        if self.committee is PMG and self.chance(0.7):
            compare(self.life)
            self.hold_meeting()
