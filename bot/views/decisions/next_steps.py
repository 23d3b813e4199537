"""What happens after a vote closes: whether anyone can act on the result, and who has to do what."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.services.briefs.decision import DecisionBrief
from bot.services.results.status import RECEIPTS, DecisionStatus, MayAct, State, derive_status
from bot.services.shared_writes.ruling_requests import Answered
from bot.terms.interview.terms import list_left_to_people
from bot.text import Words, body_words, holder_of, own, strong
from bot.views.decisions.confirming import choose_refusal_key, describe_answers, is_about_cost, quote_rule
from bot.views.decisions.layout import MAX_TITLE, by_names, get_committee_word, name_with_cost, presiding
from bot.views.decisions.status import (
    choose_casting_key,
    describe_hold,
    involves_spending,
    left_to_above,
    nobody_signs,
    objections,
)

MAX_CONFIRMERS = 2


@dataclass(frozen=True, slots=True)
class NextSteps:
    """Describes what follows from a result. With `in_document`, it uses long dates and cites clauses."""

    brief: DecisionBrief
    outcome: Outcome
    words: Words
    in_document: bool = False

    @property
    def status(self) -> DecisionStatus:
        return derive_status(self.brief.decision.current_state, self.outcome, self.brief.dispute, self.brief.conditions)

    def list_lines(self, *, for_signatory: bool = False) -> list[str]:
        """Return the lines for a screen: the instruction in bold, then the remarks and the numbered steps."""
        instruction = self.get_payment_instruction() if for_signatory else self.get_instruction()
        steps = self.list_steps()
        numbered = [f"{number}. {step}" for number, step in enumerate(steps, 1)] if len(steps) > 1 else steps
        return [line for line in (strong(instruction), *self.list_remarks(), *numbered) if line]

    def list_sentences(self) -> list[str]:
        """Return the instruction, remarks and steps as whole sentences, for a paragraph or a document."""
        steps = (self.words.say("full-stop", sentence=step) for step in self.list_steps())
        return [line for line in (self.get_instruction(), *self.list_remarks(), *steps) if line]

    def get_instruction(self) -> str:
        """Say whether money can be spent or action taken. Empty if the headline leaves no doubt."""
        status = self.status
        if self.brief.decision.rescinds:
            return self._describe_rescission(status)
        if status.state is State.NOT_RATIFIED:
            return self.words.say("not-ratified-what")
        if status.allows_action:
            return self._allow("yes" if involves_spending(self.brief) else "no")
        if self.describe_revival() and self.brief.amount_pence and self.brief.decision.confidential is None:
            return self.words.say("hold-stop-amount", amount=self._format_money(self.brief.amount_pence))
        return describe_hold(status, self.words)

    def get_payment_instruction(self) -> str:
        """Like `get_instruction`, but never empty for spending, because a signatory must not have to infer it."""
        instruction = self.get_instruction()
        if instruction or self.brief.decision.rescinds or not involves_spending(self.brief):
            return instruction
        return self.words.say("spending-can-start" if self.status.allows_action else "hold-stop", money="yes")

    def _allow(self, money: str) -> str:
        """Say what may be done about a carried decision that waits at most for ratification."""
        if list_left_to_people(self.brief.terms):
            return self.words.say("left-before-acting", money=money)
        if self.brief.ratifying.is_unannounced:
            return self.words.say("provisional-until-announced", money=money)
        if not self.outcome.waiting_for:
            return ""
        day = self._get_ratification_day()
        return self.words.say("provisional-until" if day else "provisional", money=money, date=day)

    def _describe_rescission(self, status: DecisionStatus) -> str:
        """Say what has become of the earlier decision. It stays stopped, whatever a meeting says of the rescission."""
        earlier, words = self.brief.in_place_of, self.words
        if earlier is None or not earlier.halted or earlier.is_put_again or status.state is State.REPLACED:
            return ""
        is_public = self.brief.decision.confidential is None  # An instruction is shown outside the window.
        if status.state is State.NOT_RATIFIED:
            title = words.say("quoted", text=own(earlier.title, MAX_TITLE))
            return words.say("rescission-stays-stopped", decision=title if is_public else earlier.ref)
        if self.outcome.result is not Result.CARRIED:
            return ""
        if not status.allows_action:
            return words.say("rescission-in-doubt", ref=earlier.ref)
        if not self.outcome.waiting_for:
            return words.say("rescission-final", ref=earlier.ref)
        stop = words.say("rescission-stop", ref=earlier.ref)
        if is_public and earlier.amount_pence:
            stop = words.say("hold-stop-amount", amount=self._format_money(earlier.amount_pence))
        day, money = self._get_ratification_day(), "yes" if is_public and earlier.is_spending else "no"
        asked = words.say("rescission-to-ratify-on" if day else "rescission-to-ratify", date=day)
        return " ".join((stop, asked, words.say("rescission-if-refused", money=money)))

    def describe_revival(self) -> str:
        """Say that the earlier decision applies because the signatory refused its replacement, or return ""."""
        earlier = self.brief.in_place_of
        if earlier is None or not earlier.in_force or self.status.state not in (State.DECLINED, State.VETOED):
            return ""
        name = name_with_cost(self.brief, earlier.ref, earlier.amount_pence, self.words)
        return self.words.say("earlier-applies", decision=name)

    def _format_money(self, pence: int) -> str:
        return self.words.in_currency(self.brief.terms.currency).money(pence)

    def list_remarks(self) -> list[str]:
        """List any objections, and what becomes of a proposal that was not carried."""
        brief, words = self.brief, self.words
        remarks = [objections(brief, words)]
        if brief.dispute is None or brief.dispute.stands:
            remarks += describe_answers(
                brief.unchecked.answers, brief.terms, lambda who: by_names(brief, [who], words), words
            )
            if self.outcome.result is Result.CARRIED and (left := list_left_to_people(brief.terms)):
                remarks.append(words.say("left-not-checked", count=len(left)))
            remarks.append(nobody_signs(brief, words))
            remarks.append(left_to_above(brief, self.outcome, words) or self._describe_ending())
            earlier = brief.in_place_of
            if revival := self.describe_revival():
                remarks.append(revival)
            elif earlier is not None and earlier.in_force and not self.outcome.waiting_for:
                remarks.append(words.say("next-earlier-stands", ref=earlier.ref))
        return [remark for remark in remarks if remark]

    def list_steps(self) -> list[str]:
        """List who has to do what, in order."""
        brief, waits = self.brief, self.outcome.waiting_for
        if brief.dispute is not None and not brief.dispute.stands:
            return []
        steps = self._list_member_steps() if Waiting.MEMBER in waits else []
        if Waiting.RULING in waits or (brief.casting.is_on_hold and brief.casting.held_by):
            steps += self._list_ruling_steps()
        if self.outcome.unchecked_rules:
            steps += self._list_rule_steps()
        elif Waiting.CONFIRMATION in waits:
            steps.append(self._describe_confirmation())
        if self.outcome.result is Result.CARRIED and brief.conditions.awaits_chair:
            steps.append(self.words.say("step-confirm", who=presiding(brief, self.words)))
        if Waiting.SIGNATURE in waits and brief.signing.unsigned is None:
            steps.append(self._describe_signature())
        steps.append(self.describe_approvals())
        if brief.ratifying.is_unannounced:
            steps.append(self.words.say("step-announce-ratification"))
        elif RECEIPTS in self.status.steps:
            steps.append(self.words.say("step-receipts"))
        if Waiting.RATIFICATION in waits:
            steps += self._list_ratification_steps()
        return [step for step in steps if step]

    def describe_approvals(self) -> str:
        brief = self.brief
        if not brief.approvals:
            return ""
        seats = self.words.listing(holder_of(brief.terms, approval.seat, self.words) for approval in brief.approvals)
        rule = brief.terms.deferral or brief.terms.approval
        cited = self.words.cited(rule.clause) if self.in_document and rule else ""
        return self.words.say("step-authority" if brief.terms.deferral else "step-approval", seats=seats) + cited

    def _describe_ending(self) -> str:
        brief, words, state = self.brief, self.words, self.status.state
        if state is State.TIED or (brief.casting.by and Waiting.MEMBER in self.status.steps):
            who = by_names(brief, [brief.casting.by], words) if brief.casting.by else presiding(brief, words)
            deadline = describe_casting_deadline(brief, words, in_document=self.in_document)
            holder = words.say("next-casting-on-hold" if brief.casting.is_on_hold else "next-casting-vote", who=who)
            return f"{holder} {deadline}".strip()
        if state is State.TIE_FALLS:
            why = self._find_tie_end()
            key = choose_casting_key("next-tie-falls", brief) if why == "unused" else "next-tie-falls"
            return words.say(key, why=why, **body_words(brief.terms))
        if state is State.DECLINED and brief.signature is not None:
            day = (words.date if self.in_document else words.past)(brief.signature.at, brief.decision.zone)
            return words.say("next-signature-declined", who=by_names(brief, [brief.signature.person], words), date=day)
        if state is State.UNAUTHORISED:
            return words.say("next-cost-not-stated" if self.outcome.lacks_cost else "next-unauthorised")
        if self.outcome.lacks_notice:
            return words.say("next-without-notice")
        if self.outcome.is_void:
            problem = self.outcome.count_problem
            return (
                words.say("next-count-unusable", why=words.finding(brief.reached.explain(problem), brief.terms))
                if problem
                else words.say("corrected-refused-why" if brief.decision.hold else choose_refusal_key(brief))
            )
        if state is State.INVALID:
            unmet = next((finding for finding in self.outcome.findings if finding.met is False), None)
            return words.finding(unmet, brief.terms, marked=True) if unmet else words.say("next-incomplete")
        return "" if brief.compromise else self._describe_what_follows()

    def _describe_what_follows(self) -> str:
        brief, words = self.brief, self.words
        key, meeting = f"next-if-{self.outcome.result}", brief.referred_to
        if self.outcome.result is Result.INQUORATE:
            meeting = brief.next_meeting
        if meeting is not None and words.has(f"{key}-on"):
            return words.say(f"{key}-on", date=self._format_day(meeting.held_at))
        return words.say(key) if words.has(key) else ""

    def _find_tie_end(self) -> str:
        ends = (str(finding.facts["why"]) for finding in self.outcome.findings if finding.code == "casting-not-given")
        why = next(ends, "over" if self.brief.terms.tie.casting_vote else "none")
        if why == "lapsed" and self.brief.casting.held_by:
            return "unruled"
        return "unused" if why in {"declined", "lapsed"} else why

    def _list_member_steps(self) -> list[str]:
        keys = {
            "presence-needed": "step-presence",
            "confirmation-needed": "step-deputy",
            "stand-in-needed": "step-stand-in",
        }
        steps = []
        for finding in self.outcome.findings:
            if finding.code in keys and isinstance(seats := finding.facts.get("seats"), tuple):
                who = self.words.listing(holder_of(self.brief.terms, seat, self.words) for seat in seats)
                steps.append(self.words.say(keys[finding.code], seats=who, **body_words(self.brief.terms)))
        return steps

    def _list_ruling_steps(self) -> list[str]:
        brief, words = self.brief, self.words
        steps = [
            words.say(
                "directors-will.step" if brief.terms.is_left_to_directors(conflict.declaration.seat) else "step-ruling",
                who=by_names(brief, [conflict.asked], words),
                member=by_names(brief, [conflict.declaration.declared_by], words),
            )
            for conflict in brief.conflicts
            if conflict.asked
        ]
        return list(dict.fromkeys(steps)) or [words.say("step-ruling-none")]

    def _list_rule_steps(self) -> list[str]:
        brief, words, steps = self.brief, self.words, []
        for rule in brief.terms.unchecked:
            if rule.id in self.outcome.unchecked_rules:
                people = brief.unchecked.confirmers.get(rule.id, ())
                who = by_names(brief, people, words, of_choices=True) if people else ""
                key = "step-confirm-rule" if people else "step-confirm-rule-none"
                steps.append(words.say(key, who=who, rule=quote_rule(rule, words)))
        return steps

    def _describe_confirmation(self) -> str:
        brief, words = self.brief, self.words
        if brief.decision.hold is not None and not brief.confirming.confirmers:
            return words.say(f"step-confirm-{brief.decision.hold}")
        if not brief.confirming.confirmers:
            return words.say("step-confirm-entry-none")
        who = by_names(brief, brief.confirming.confirmers, words, of_choices=True)
        step = "step-confirm-cost" if is_about_cost(brief) else "step-confirm-votes"
        step = "step-confirm-departure" if brief.confirming.has_late_departure else step
        step = "step-confirm-entry" if brief.room else step
        key = f"{step}-any" if len(brief.confirming.confirmers) > MAX_CONFIRMERS else step
        return words.say(key, who=who, author=by_names(brief, brief.confirming.entered_by, words))

    def _describe_signature(self) -> str:
        brief, words = self.brief, self.words
        if self.status.state is State.DECLINED:
            return ""
        signatories = by_names(brief, brief.signing.signatories, words, of_choices=True)
        who = signatories if brief.signing.signatories else words.say("step-signatory")
        if (until := brief.periods.veto_until) is not None:
            moment = (words.moment if self.in_document else words.deadline)(until, brief.decision.zone)
            return words.say("step-veto", who=who, moment=moment)
        return words.say("step-sign", who=who, date=self._format_day(compute_signature_due(brief)))

    def _list_ratification_steps(self) -> list[str]:
        brief, words = self.brief, self.words
        if (answer := brief.confirming.waiting_answer) is not None:
            if answer.nominee:
                nominee = holder_of(brief.terms, answer.nominee, words)
                return [words.say("nomination-step", what=answer.kind.value, seats=nominee, **body_words(brief.terms))]
            if answer.deputy_seats:
                members = words.listing(holder_of(brief.terms, seat, words) for seat in answer.awaited_deputies)
                return [words.say("deputy-step", what=answer.kind.value, seats=members, **body_words(brief.terms))]
            return [words.say("step-confirm-answer", what=answer.kind.value)]
        if brief.ratifying.answered is not None and brief.ratifying.answered.waits:
            if any(conflict.asked for conflict in brief.conflicts):
                return [words.say("step-ratification-ruling", ruling=step) for step in self._list_ruling_steps()]
            return [words.say("step-ratify-again", seats=on_whom(brief, brief.ratifying.answered, words))]
        if self.status.may_act is MayAct.PROVISIONALLY:
            return []  # The instruction gives the date.
        day = self._get_ratification_day()
        return [words.say("step-ratify-on" if day else "step-ratify", body=get_committee_word(brief, words), date=day)]

    def _get_ratification_day(self) -> str:
        meeting = self.brief.ratifying.asked_meeting or self.brief.next_meeting
        return "" if meeting is None else self._format_day(meeting.held_at)

    def _format_day(self, moment: datetime) -> str:
        return (self.words.date if self.in_document else self.words.due)(moment, self.brief.decision.zone)


def compute_signature_due(brief: DecisionBrief, asked_at: datetime | None = None) -> datetime:
    """Return when the signature is due. For a chair's action or an urgent vote, that is the day of the request."""
    since = asked_at or brief.signing.asked_at or brief.decision.closed_at or brief.decision.opened_at
    is_urgent = brief.terms.channels[brief.decision.channel].alone or brief.was_urgent
    return since if is_urgent else since + timedelta(days=brief.terms.ladder.within)


def describe_casting_deadline(brief: DecisionBrief, words: Words, *, in_document: bool = False) -> str:
    """Say when the casting vote lapses. A tie from before casting votes lapsed has no deadline."""
    if brief.casting.until is None:
        return ""
    if brief.room is not None:
        return words.say("casting-lapses-meeting")
    last_moment = brief.casting.until - timedelta.resolution
    return words.say(
        "casting-lapses-on", date=(words.date if in_document else words.due)(last_moment, brief.decision.zone)
    )


def on_whom(brief: DecisionBrief, answered: Answered, words: Words) -> str:
    """Name the members whose interests need a ruling before a meeting's ratification counts."""
    return words.listing(holder_of(brief.terms, seat, words) for seat in answered.vote.in_doubt)
