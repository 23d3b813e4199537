"""Every kind of message that the outbox carries, and what draws it; this table is the list of them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from bot.views.bodies import changes, channels, handovers, matters, renewal, restored
from bot.views.components.blocks import Message
from bot.views.components.both import both
from bot.views.decisions.result import result
from bot.views.decisions.translation import read_in
from bot.views.duties import pages as duty_pages
from bot.views.duties import sending
from bot.views.duties.digest import digest
from bot.views.duties.unsigned import unsigned
from bot.views.meeting_messages import AT_MEETINGS, Render
from bot.views.meetings import (
    item_conflicts,
)
from bot.views.papers import files
from bot.views.people import mandates, missed, yearly
from bot.views.votes import (
    abstaining,
    answers,
    ended,
    petitions,
    practice,
    presence_denied,
    proposals,
    questions,
    ratification,
    recorded_votes,
    rulings,
    signing,
    steps,
    urgent,
)

if TYPE_CHECKING:
    from bot.services.people.seated import Seated
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.reminders.digests import DigestBrief
    from bot.text import Words


def _about(draw: Callable[[DecisionBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """A message about a decision: without the decision there is nothing to say."""
    return _naming(lambda brief, data, words: None if brief is None else draw(brief, data, words))


def _naming(draw: Render) -> Render:
    """A message that calls those who sit in the seats of its decision by their names."""

    def render_about(brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        return draw(brief, data, words if brief is None else words.naming(brief.held))

    return render_about


KINDS_WITHOUT_FORECAST = frozenset(
    {
        *("receipt", "proxy-receipt", "refusal", "private-answer", "welcome", "interest-suggestion"),
        *("consensus-receipt", "statement-receipt", "recorded-receipt", "nudge"),
    }
)
"""Kinds that say nothing of how a decision stands: many at once, after every vote."""
KINDS_NEEDING_NAMES = frozenset({"refusal"})
"""Those of them that call people by name all the same."""
RENDER: Mapping[str, Render] = {
    "card": _about(lambda brief, _data, words: urgent.announced(brief, words)),
    "receipt": _about(answers.receipt),
    "refusal": _naming(answers.refusal),
    "conflict-ruling": _about(questions.conflict_ruling),
    "conflict-ruled": _about(rulings.conflict_ruled),
    "ruling-given": _about(rulings.ruling_given),
    "ruled-after-close": _about(rulings.ruled_after_close),
    "ballot-void": _about(ended.ballot_void),
    "alternate-offer": _about(questions.alternate_offer),
    "alternate-answered": _about(answers.alternate_answered),
    "alternate-ended": _about(ended.alternate_ended),
    "proxy-offer": _about(questions.proxy_offer),
    "proxy-answered": _about(answers.proxy_answered),
    "proxy-void": _about(ended.proxy_void),
    "reminder": _about(questions.reminder),
    "result": _about(lambda brief, _data, words: result(brief, words)),
    "result-notice": _about(answers.result_notice),
    "signature-request": _about(signing.signature_request),
    "unsigned": _about(unsigned),
    "signatory-missing": _about(signing.signatory_missing),
    "signature-given": _about(answers.signature_given),
    "ratification-prompt": _about(ratification.ratification_prompt),
    "ratified": _about(answers.ratified),
    "withdrawn": _about(answers.withdrawn),
    "consensus-receipt": _about(steps.consensus_receipt),
    "concern-raised": _about(steps.concern_raised),
    "vote-opened": _about(steps.vote_opened),
    "vote-asked": _about(steps.vote_asked),
    "money-said": _about(steps.money_said),
    "rule-changed": _about(steps.rule_changed),
    "statement-receipt": _about(steps.statement_receipt),
    "statement-shared": _about(steps.statement_shared),
    "casting-request": _about(steps.casting_request),
    "casting-given": _about(steps.casting_given),
    "confirmation-request": _about(steps.confirmation_request),
    "nudge": _about(steps.nudge),
    "urgent-decided": _about(urgent.urgent),
    "vote-recorded": _about(recorded_votes.vote_recorded),
    "recorded-receipt": _about(recorded_votes.recorded_receipt),
    "vote-objected": _about(recorded_votes.vote_objected),
    "counted": _about(presence_denied.counted),
    "count-denied": _about(presence_denied.count_denied),
    "mandate-offer": mandates.offer,
    "mandate-answered": mandates.answered,
    "mandate-ended": mandates.ended,
    "return-asked": mandates.return_asked,
    "return-noted": mandates.return_noted,
    "return-answered": mandates.return_answered,
    "proxy-ballot": _about(mandates.proxy_ballot),
    "proxy-reminder": _about(mandates.proxy_reminder),
    "proxy-receipt": _about(mandates.proxy_receipt),
    "private-answer": _naming(answers.private_answer),
    "welcome": answers.welcome,
    "channel-alert": channels.channel_alert,
    "channel-back": channels.channel_back,
    "person-alert": channels.person_alert,
    "message-alert": channels.message_alert,
    "body-moved": channels.body_moved,
    "matter-told": _about(lambda brief, _data, words: None if brief.withheld else urgent.announced(brief, words)),
    "card-direct": _about(channels.card_direct),
    "activation-request": changes.activation_request,
    "activation-answered": changes.activation_answered,
    "body-live": changes.body_live,
    "terms-coming": lambda _brief, data, words: changes.terms_changed("terms-coming", data, words),
    "terms-in-force": lambda _brief, data, words: changes.terms_changed("terms-in-force", data, words),
    "appointed": changes.appointed,
    "body-joined": changes.joined,
    "appointment-over": changes.appointment_over,
    "member-missed": missed.member_missed,
    "members-changed": changes.members_changed,
    "seat-follows": changes.seat_follows,
    "terms-offer": renewal.terms_offer,
    "handover-asked": handovers.asked,
    "handover-answered": handovers.answered,
    "interest-suggestion": _about(yearly.suggestion),
    "confirmation-prompt": yearly.prompt,
    "confirmations-missing": yearly.missing,
    "member-stops": yearly.stops,
    "practice-card": practice.card,
    "practice-receipt": practice.receipt,
    "practice-result": practice.result,
    **petitions.MESSAGES,
    **proposals.MESSAGES,
    "item-ruling": item_conflicts.ruling_asked,
    "item-ruled": item_conflicts.ruled,
    "abstention-asked": abstaining.asked,
    "duty-said": duty_pages.said_done,
    "matter-marked": matters.marked,
    "file": files.elsewhere,
    "files-barred": files.barred,
    **sending.MESSAGES,
    "record-restored": restored.restored,
}


RENDER_DAILY: Mapping[str, Render] = {"digest": lambda brief, _data, words: digest(brief, words)}
"""Messages about all that somebody owes on a day, looked up when they are sent."""

RENDER_EXPIRED = dict.fromkeys(("reminder", "nudge", "card-direct", "proxy-reminder"), _about(questions.spent))
"""What stands in the place of a message that was sent, once nothing more is asked of its reader."""


def render(
    kind: str,
    brief: DecisionBrief | MeetingBrief | Seated | DigestBrief | None,
    data: Mapping[str, object],
    tongues: tuple[Words, ...],
    *,
    again: bool = False,
) -> Message | None:
    """A parcel of this kind as its reader gets it, in one language or in two; None where there is nothing to say.

    `again`: it stands before its reader already, so that what asked for something must say that it does no more.
    """
    draw = AT_MEETINGS.get(kind) or RENDER_DAILY.get(kind) or RENDER[kind]
    told = [draw(read_in(brief, words), data, words) for words in tongues]
    if again and kind in RENDER_EXPIRED and None in told:
        told = [RENDER_EXPIRED[kind](read_in(brief, words), data, words) for words in tongues]
    first, second = told[0], told[-1]
    if first is None or second is None or len(tongues) == 1:
        return first
    return both(first, second, (tongues[0], tongues[-1]))
