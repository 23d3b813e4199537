"""Render the form for each kind of correction. One that starts by asking whom or what it is about then fills in."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.facts.record import Choice
from bot.rules.terms.interests import KINDS
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import REASON_LIMIT, TEXT_LIMIT, TITLE_LIMIT
from bot.services.corrections.options import Attender, Business
from bot.services.corrections.screen import Options
from bot.services.decisions.budgets import sum_written
from bot.services.decisions.costs import find_listed_type
from bot.services.ledger.spending import NO_BUDGET
from bot.services.matters.headings import find_taken
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.services.participants.attendance import ARRIVED
from bot.services.results.ties import CASTING_FIELD
from bot.services.votes.show_of_hands import Hand
from bot.text import Words
from bot.text.marks import own
from bot.text.naming import body_words, holder_of, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field
from bot.views.corrections.wording import (
    MAX_NAME,
    get_correcting,
    map_pending_attendance,
    name_answer,
    name_decision,
    name_item,
    name_person,
)
from bot.views.decisions.majorities import name_class
from bot.views.meetings.attendance import make_attender_key
from bot.views.meetings.interests import list_what_happened
from bot.views.meetings.notice import which
from bot.views.meetings.show_of_hands import render_casting_field
from storage.facts import ItemKind, ItemState, PresenceState
from storage.facts.record_corrections import HowDecided, MissingVote

CALLBACK, PICK = "correct.change", "correct.pick"
NEW_GUEST, NUMBERS, NO_VOTE, FIRST = "new-guest", "numbers", "none", "first"
YES, NO = "yes", "no"
EXCEPTIONS = (Choice.AGAINST.value, Choice.ABSTAIN.value, NO_VOTE)
DECLARABLE = (ItemKind.MATTER, ItemKind.RATIFICATION)
MAX_OPTIONS, MAX_QUESTIONS = 100, 90


class ChangeForm:
    """The form of one `kind`, given what has been chosen in the fields that redraw it."""

    def __init__(self, brief: MeetingBrief, options: Options, entered: Mapping[str, str], words: Words) -> None:
        self.brief, self.options, self.entered = brief, options, entered
        self.words = words.naming(brief.held).in_currency(brief.terms.currency)
        self.subject = entered.get("subject", "")

    def render(self, kind: str) -> Block:
        fields = {
            "attendance": self._ask_attendance,
            "chair": self._ask_chair,
            "interest": self._ask_interest,
            "result": self._ask_result,
            "wording": self._ask_wording,
            "support": self._ask_support,
            "recorded": self._ask_recorded,
            "item": self._ask_item,
            "order": self._ask_order,
            "votes": self._ask_votes,
            "reopen": self._ask_reason,
        }[kind]()
        words, meeting = self.words, self.brief.meeting.id
        back = actions("back", button("correct.back", words.say("button-correct-back"), meeting))
        submit = "submit-save" if self.brief.sitting.state == "sitting" else "correct-preview"  # A slip has no preview.
        return form.modal(
            CALLBACK,
            words.say(f"correct-title-{kind}"),
            [which(self.brief, words), *fields, back],
            close=words.say("close-page"),
            submit=words.say("button-reopen" if kind == "reopen" else submit),
            about=f"{meeting} {kind}",
        )

    def _field(self, name: str, key: str, *, optional: bool = False) -> Field:
        """Slack keeps a field's value while its action ID is unchanged, so that names the subject."""
        action = f"{name}.{self.subject}" if self.subject else ""
        return form.question(name, key, self.words, optional=optional, action=action, own=body_words(self.brief.terms))

    def _ask_subject(self, key: str, choices: Iterable[tuple[str, str]]) -> Block:
        listed = list(choices)[:MAX_OPTIONS]
        self.subject = listed[0][0] if len(listed) == 1 else self.subject
        field = form.question("subject", key, self.words, action=PICK)
        return form.chosen(field, listed, entered=self.subject, at_once=True)

    def _list_choices(self, prefix: str, values: Iterable[str]) -> list[tuple[str, str, str]]:
        return [(value, self.words.say(f"{prefix}-{value}"), "") for value in values]

    def _list_items(self, items: Iterable[str]) -> list[tuple[str, str]]:
        return [(item, name_item(self.brief, item, self.words)) for item in items]

    def _name_attender(self, attender: Attender) -> str:
        brief, words = self.brief, self.words
        name = own(brief.names.get(attender.person, attender.person), MAX_NAME)
        if attender.arrives_as is PresenceState.ACTING:
            member = holder_of(brief.terms, attender.seat, words)
            return words.say("correct-deputy-for", who=name, member=member, **body_words(brief.terms))
        return carrier(name, title_of(brief.terms, attender.seat), words) if attender.seat else name

    def _ask_attendance(self) -> list[Block]:
        people = {get_key(attender): attender for attender in self.options.attendance[: MAX_OPTIONS - 1]}
        choices = [(key, self._name_attender(attender)) for key, attender in people.items()]
        who = self._ask_subject("correct-who", [*choices, (NEW_GUEST, self.words.say("correct-new-guest"))])
        if self.subject == NEW_GUEST:
            return [who, form.typed(self._field("guest", "correct-guest"), most=MAX_NAME)]
        if (attender := people.get(self.subject)) is None:
            return [who]
        away = (PresenceState.APOLOGIES, PresenceState.EXPECTED)
        states = self._list_choices("correct-state", (PresenceState.PRESENT, *away[attender.arrives_as == "acting" :]))
        current = PresenceState.PRESENT if attender.state in ARRIVED else attender.state
        if self.brief.sitting.state == "sitting":
            states.insert(1, (PresenceState.LEFT, self.words.say("departure-left"), ""))
            current = PresenceState.LEFT if attender.has_left else current
        question = replace(self._field("state", "correct-state"), hint=self._explain_other_line(attender))
        fields = [who, form.picked(question, states, entered=current)]
        if self.options.items:
            label = "correct-not-covered" if attender.arrives_as is PresenceState.ACTING else "correct-missed"
            field = self._field("missed", label, optional=True)
            fields.append(form.several(field, self._list_items(self.options.order), entered=attender.missed))
        if self.options.order and self.brief.sitting.state == "sitting":
            field = self._field("left_after", "correct-left-after", optional=True)
            fields.append(form.chosen(field, self._list_items(self.options.order)))
        return fields

    def _explain_other_line(self, attender: Attender) -> str:
        """Say which line covers what, for someone who is listed both as a deputy and in a role of their own."""
        lines = {
            row.arrives_as is PresenceState.ACTING for row in self.options.attendance if row.person == attender.person
        }
        if lines != {True, False}:
            return ""
        key = "correct-deputy-line" if attender.arrives_as is PresenceState.ACTING else "correct-own-line"
        return self.words.say(key)

    def _list_chairs(self) -> list[tuple[str, str]]:
        """List the seats that could take the chair, named by their occupants. If all were empty, list them all."""
        terms, pending = self.brief.terms, map_pending_attendance(self.brief)
        able = [
            row for row in self.options.attendance if row.seat in terms.seat_ids and may_take_chair(terms, row.seat)
        ]
        there = [row for row in able if pending.get((row.seat, row.person), row.state in ARRIVED)] or able
        names: dict[str, list[str]] = {seat.id: [] for seat in terms.seats}
        for row in there:
            names[row.seat].append(self._name_attender(row))
        return [(seat, self.words.listing(each, of_choices=True)) for seat, each in names.items() if each]

    def _ask_chair(self) -> list[Block]:
        fields = [form.chosen(self._field("seat", "correct-chair"), self._list_chairs()[:MAX_OPTIONS])]
        unchaired = get_correcting(self.brief).drafts.preview.unchaired
        decided = [item.item.id for item in self.brief.items if item.put]
        if items := self._list_items(self.options.order):
            field = self._field("items", "correct-chair-items", optional=True)
            fields.append(form.several(field, items, entered=() if set(decided) <= set(unchaired) else unchaired))
        return fields

    def _ask_interest(self) -> list[Block]:
        brief, words = self.brief, self.words
        members = {
            row.person: self._name_attender(row) for row in self.options.attendance if row.seat in brief.terms.seat_ids
        }
        rulings = list_what_happened(brief.terms, words)
        if not (readable := self._list_items(list_declarable(brief, self.options))):
            return [section(words.say("interest-no-items"))]
        return [
            form.chosen(self._field("member", "console-declarer"), list(members.items())[:MAX_OPTIONS]),
            form.chosen(Field(name="item", label=words.say("item-which")), readable),
            form.picked(
                Field(name="ruling", label=words.say("console-happened")),
                [*rulings, (NO_VOTE, words.say("correct-no-interest"), "")],
            ),
            form.chosen(
                Field(name="kind", label=words.say("interest-kind"), optional=True),
                [(kind, words.say(f"conflict-kind-{kind}")) for kind in KINDS],
            ),
            form.typed(self._field("nature", "correct-nature", optional=True), lines=True, most=REASON_LIMIT),
        ]

    def _choose_business(self, listed: list[Business]) -> tuple[Block, Business | None]:
        choices = ((row.decision.id, name_decision(self.brief, row.decision.id, self.words)) for row in listed)
        field = self._ask_subject("correct-which", choices)
        return field, next((row for row in listed if row.decision.id == self.subject), None)

    def _ask_result(self) -> list[Block]:
        which_one, business = self._choose_business([row for row in self.options.business if row.ways])
        if business is None:
            return [which_one]
        ways = [way.value for way in business.ways]
        if business.takes_numbers and HowDecided.COUNTED in business.ways:
            ways.insert(ways.index(HowDecided.COUNTED) + 1, NUMBERS)
        how = self.entered.get("how", "")
        how = how if how in ways else NUMBERS if business.numbers else business.how.value
        field = form.question("how", "correct-how", self.words, action=f"{PICK}~{self.subject}")
        choices = self._list_choices("correct-how" if business.is_motion else "correct-answer", ways)
        fields = [which_one, {**form.picked(field, choices, entered=how), "dispatch_action": True}]
        if how == NUMBERS:
            numbers = zip(Choice, map(str, business.numbers) if business.numbers else ("", "", ""), strict=True)
            return fields + [
                form.typed(
                    self._field(side, f"correct-side-{side}", optional=side != Choice.FOR), entered=number, most=4
                )
                for side, number in numbers
            ]
        return [*fields, *self._ask_hands(business)] if how == HowDecided.COUNTED and how in ways else fields

    def _ask_hands(self, business: Business) -> list[Block]:
        """Each hand is listed where the record has it. With no names on record, everyone starts in favour."""
        hands = [(hand.key, self._name_hand(hand)) for hand in business.hands[:MAX_OPTIONS]]
        has_names = business.how is HowDecided.COUNTED and business.numbers is None
        current = {key: (business.choices.get(key) or NO_VOTE) if has_names else Choice.FOR for key, _ in hands}
        fields = [
            form.several(
                self._field(side, f"correct-side-{side}", optional=True),
                hands,
                entered=[key for key, answer in current.items() if answer == side],
            )
            for side in EXCEPTIONS
        ]
        own_votes = [context(self.words.say("correct-own-votes"))] if business.has_own_votes else []
        fields += [context(self.words.say("correct-others-for", count=len(hands))), *own_votes]
        if business.takes_casting_vote:
            field = self._field(CASTING_FIELD, "correct-casting", optional=True)
            fields.append(render_casting_field(field, self.words, business.casting or ""))
        return fields

    def _name_hand(self, hand: Hand) -> str:
        voter = hand.voters[0]
        name = self._name_voter(voter.seat, voter.person, is_proxy=bool(voter.proxy))
        if not hand.organisation:
            return name
        organisation = self.words.called(title_of(self.brief.terms, hand.organisation))
        return self.words.say("hands-organisation", organisation=organisation, people=name)

    def _name_voter(self, seat: str, who: str, *, is_proxy: bool) -> str:
        name = name_person(self.brief, who)
        member = holder_of(self.brief.terms, seat, self.words)
        return self.words.say("correct-proxy-for", who=name, member=member) if is_proxy else name

    def _ask_wording(self) -> list[Block]:
        which_one, business = self._choose_business([row for row in self.options.business if row.takes_numbers])
        if business is None:
            return [which_one]
        motion, words, terms = business.decision, self.words, self.brief.terms
        cost = words.say("cost-not-stated") if motion.lacks_cost else sum_written(motion.amount_pence, terms.currency)
        fields = [
            which_one,
            form.typed(
                self._field("title", "correct-title", optional=True), entered=motion.own_title, most=TITLE_LIMIT
            ),
            form.typed(self._field("text", "correct-text"), entered=motion.text, lines=True, most=TEXT_LIMIT),
            form.typed(self._field("amount", "correct-cost", optional=True), entered=cost, most=30),
        ]
        if motion.rescinds:
            return fields[:-1]  # It has no cost, and its type is that of the decision that it rescinds.
        classes = {
            name: words.called(name_class(terms, kind, words) if terms.bands else kind.title)
            for name, kind in terms.classes.items()
            if not kind.needs_plan_line and kind.cost is None
        }
        current = find_listed_type(terms, motion.decision_class)
        classes.setdefault(current, current)
        if len(classes) > 1:
            fields.append(form.chosen(self._field("class", "correct-class"), classes.items(), entered=current))
        preset = self.options.preset_budget
        if not motion.amount_pence and any(key != preset for key, _ in self.options.budgets):
            budgets = [
                *((key, own(name, MAX_NAME)) for key, name in self.options.budgets),
                (NO_BUDGET, words.say("correct-no-budget")),
            ]
            fields.append(form.chosen(self._field("budget", "correct-budget", optional=True), budgets, entered=preset))
        answers = [("none", words.say("correct-no-money"), ""), ("some", words.say("correct-cost-right"), "")]
        fields.append(form.picked(self._field("money", "correct-money", optional=True), answers))
        return fields

    def _ask_support(self) -> list[Block]:
        which_one, _ = self._choose_business([row for row in self.options.business if row.is_motion])
        there = (
            row for row in self.options.attendance if row.state in ARRIVED and row.seat in self.brief.terms.seat_ids
        )
        people = list({row.person: self._name_attender(row) for row in there}.items())[:MAX_OPTIONS]
        return [
            which_one,
            form.chosen(form.question("proposer", "correct-proposer", self.words, optional=True), people),
            form.several(form.question("seconders", "correct-seconders", self.words, optional=True), people),
        ]

    def _ask_recorded(self) -> list[Block]:
        which_one, business = self._choose_business([row for row in self.options.business if row.has_names])
        if business is None:
            return [which_one]
        say = self.words.say
        answers = [(key, say(f"correct-recorded-{key}"), say(f"correct-recorded-{key}.gloss")) for key in (YES, NO)]
        field = self._field("recorded", "correct-recorded")
        return [which_one, form.picked(field, answers, entered=YES if business.is_recorded else NO)]

    def _ask_item(self) -> list[Block]:
        states = self._list_choices("correct-item", (ItemState.DONE, ItemState.DEFERRED))
        is_named = any(entry.item.authority_seat for entry in self.brief.items)
        hint = self.words.say("correct-item-authority-hint") if is_named else ""
        return [
            form.chosen(
                Field(name="item", label=self.words.say("item-which")), self._list_items(self.options.open_items)
            ),
            form.picked(Field(name="state", label=self.words.say("settle-outcome"), hint=hint), states),
        ]

    def _ask_order(self) -> list[Block]:
        items = self._list_items(self.options.order)
        return [
            form.chosen(Field(name="item", label=self.words.say("item-which")), items),
            form.chosen(self._field("after", "correct-after-item"), [(FIRST, self.words.say("correct-first")), *items]),
        ]

    def _ask_votes(self) -> list[Block]:
        """Nothing is preselected, because a default could record a vote that was never cast."""
        missing = get_correcting(self.brief).drafts.preview.missing[:MAX_QUESTIONS]
        sides = [(side, self.words.say(f"correct-side-{side}")) for side in (Choice.FOR.value, *EXCEPTIONS)]
        return [section(self.words.say("correct-votes-intro")), *(self._ask_vote(vote, sides) for vote in missing)]

    def _ask_vote(self, vote: MissingVote, sides: list[tuple[str, str]]) -> Block:
        who = self._name_voter(vote.seat, vote.person, is_proxy=vote.is_proxy)
        label = self.words.say("colon", label=who, said=name_answer(self.brief, vote.decision, vote.answer, self.words))
        about = f"{vote.decision}/{vote.answer}" if vote.answer else vote.decision
        return form.chosen(Field(name=f"vote.{about}.{vote.seat}", label=label), sides)

    def _ask_reason(self) -> list[Block]:
        is_sent = self.brief.sitting.minutes == "draft"
        return [
            section(self.words.say("correct-reopen-intro"), self.words.say("correct-reopen-sent") if is_sent else ""),
            form.typed(self._field("reason", "correct-reopen-reason"), lines=True, most=WORDS_LIMIT),
        ]


def list_declarable(brief: MeetingBrief, options: Options) -> list[str]:
    """Return the items that were taken, in which an interest can be declared, and that the reader may see."""
    taken = find_taken([row.item for row in brief.items], options.items) - get_correcting(brief).hidden
    return [row.item.id for row in brief.items if row.item.kind in DECLARABLE and row.item.id in taken]


def get_key(attender: Attender) -> str:
    return make_attender_key(attender.seat, attender.person)
