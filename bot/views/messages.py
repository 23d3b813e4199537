"""Map every kind of outbox message to the function that renders it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from bot.services.read_models.stored_words import CurrentData
from bot.views.bodies import (
    accepting_loss,
    by_email,
    changes,
    channels,
    handovers,
    matters,
    publication,
    renewal,
    restored,
)
from bot.views.bodies.budgets import render_changed_balances
from bot.views.bodies.earlier_records import render_check_records
from bot.views.components.blocks import Message
from bot.views.components.both import both
from bot.views.components.closed_window import render_returned
from bot.views.components.repeated_requests import is_repeated, render_repeated
from bot.views.console.requests import render_close_request, render_unsaved_warning
from bot.views.corrections import messages as correction_messages
from bot.views.decisions import comments
from bot.views.decisions.entries import render_entry_refused
from bot.views.decisions.result import result
from bot.views.decisions.translation import read_in
from bot.views.duties import pages as duty_pages
from bot.views.duties import sending
from bot.views.duties.digest import render_digest
from bot.views.duties.task import render_reminder
from bot.views.duties.unsigned import unsigned
from bot.views.meetings import (
    agenda,
    alternate_confirmations,
    apologies,
    attendance,
    declarations,
    invitations,
    item_conflicts,
    left_rules,
    meeting,
    moving,
    proxy_votes,
    short_notice,
    standing_down,
    tomorrow,
)
from bot.views.meetings.confidences import redact_for_notification
from bot.views.meetings.lack_of_authority import render_authority_recorded
from bot.views.meetings.papers import render_not_in_pack, render_papers_changed
from bot.views.minutes import actions as points
from bot.views.minutes import copy_forms, corrections, drafted, letters, write_up_requests, write_ups
from bot.views.minutes.own_file import render_question as render_file_question
from bot.views.papers import files
from bot.views.people import (
    absent_holders,
    access,
    cover_requests,
    mandates,
    members_choice,
    missed,
    officer_cover,
    offices,
    yearly,
)
from bot.views.votes import (
    abstaining,
    answers,
    committed,
    earlier_rulings,
    ended,
    matter_questions,
    petitions,
    practice,
    presence_denied,
    proposals,
    quorum_warnings,
    ratification,
    receipts,
    recorded_votes,
    requests,
    ruling_request,
    rulings,
    signing,
    stand_ins,
    steps,
    urgent,
)
from bot.views.votes.chairs_actions import render_withdrawn
from bot.views.votes.change_form import render_vote_changed
from storage.facts.acts import omit_repeated

if TYPE_CHECKING:
    from bot.services.people.seated import Seated
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.ruling_request import ItemRequest
    from bot.services.reminders.digests import DigestBrief
    from bot.text import Words

    Subject = DecisionBrief | MeetingBrief | Seated | ItemRequest | CurrentData | DigestBrief

Render = Callable[[Any, Mapping[str, object], "Words"], "Message | None"]
"""A renderer takes the recipient's brief (if any), the message's data and `Words`. None means nothing to send."""


def _require_meeting(renderer: Callable[[MeetingBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """Wrap the renderer of a message about a meeting, so that it renders nothing if the meeting is missing.

    The notification never has the words of a confidential item, even for a reader who may see them.
    """

    def render_with_names(about: MeetingBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        if about is None or (shown := renderer(about, data, words.naming(about.held))) is None:
            return None
        redacted = redact_for_notification(about)
        public = shown if redacted is None else renderer(redacted, data, words.naming(about.held))
        return Message(public.text if public else words.say("card-confidential-title"), shown.blocks)

    return render_with_names


AT_MEETINGS: Mapping[str, Render] = {
    "meeting-notice": _require_meeting(meeting.notice),
    "meeting-panel": _require_meeting(meeting.panel),
    "meeting-stood-down": _require_meeting(standing_down.stood_down),
    "stand-down-asked": _require_meeting(standing_down.stand_down_asked),
    "alternate-noted": _require_meeting(alternate_confirmations.noted),
    "alternate-confirmed": _require_meeting(alternate_confirmations.confirmed),
    "agenda": _require_meeting(agenda.agenda),
    "agenda-asked": _require_meeting(agenda.agenda_asked),
    "papers-changed": _require_meeting(render_papers_changed),
    "paper-not-in-pack": _require_meeting(render_not_in_pack),
    "item-left-out": _require_meeting(agenda.item_left_out),
    "invited": _require_meeting(invitations.invited),
    "invited-to-all": _require_meeting(invitations.invited_to_all),
    "invitation-ended": _require_meeting(invitations.ended),
    "invitation-recorded": _require_meeting(invitations.render_recorded),
    "no-longer-invited": _require_meeting(invitations.render_uninvited),
    "guest-by-hand": _require_meeting(invitations.by_hand),
    "meeting-moved": _require_meeting(moving.moved),
    "venue-changed": _require_meeting(moving.render_venue_change),
    "meeting-tomorrow": _require_meeting(tomorrow.tomorrow),
    "declare-asked": _require_meeting(declarations.declare_asked),
    "absent-asked": _require_meeting(apologies.absent_asked),
    "chair-absent": _require_meeting(apologies.chair_absent),
    "short-notice": _require_meeting(short_notice.render_consent),
    "stand-in-named": _require_meeting(apologies.stand_in_named),
    "deputy-away": _require_meeting(apologies.render_deputy_away),
    "proxy-votes": _require_meeting(proxy_votes.render_receipt),
    "proxy-votes-disowned": _require_meeting(proxy_votes.render_disowned),
    "proxy-holder-away": _require_meeting(apologies.render_proxy_holder_away),
    "view-given": _require_meeting(apologies.view_given),
    "minutes-released": _require_meeting(copy_forms.released),
    "copies-refused": _require_meeting(letters.refused),
    "meeting-over": _require_meeting(drafted.over),
    "write-up-summary": _require_meeting(write_ups.render_summary_so_far),
    "write-up-receipt": _require_meeting(write_ups.render_receipt),
    "write-up-request": _require_meeting(write_up_requests.render_request),
    "authority-recorded": _require_meeting(render_authority_recorded),
    "write-up-refused": _require_meeting(write_up_requests.render_refused),
    "minutes-ready": _require_meeting(drafted.ready),
    "minutes-draft": _require_meeting(drafted.draft),
    "minutes-correction": _require_meeting(corrections.correction),
    "minutes-corrected": _require_meeting(corrections.answered),
    "minutes-file-question": _require_meeting(render_file_question),
    "minutes-redrafted": _require_meeting(correction_messages.render_redraft),
    "correction-request": _require_meeting(correction_messages.render_request),
    "correction-settled": _require_meeting(correction_messages.render_answer),
    "record-corrected": _require_meeting(correction_messages.render_personal),
    "meeting-reopened": _require_meeting(correction_messages.render_reopened),
    "minutes-approved": _require_meeting(drafted.approved),
    "action-given": _require_meeting(points.action_given),
    "close-request": _require_meeting(render_close_request),
    "notes-unsaved": _require_meeting(render_unsaved_warning),
    "chair-handed": _require_meeting(attendance.chair_handed),
}
"""Messages about a meeting. The meeting is looked up when the message is sent."""


def _require_decision(renderer: Callable[[DecisionBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """Wrap the renderer of a message about a decision, so that it renders nothing if the decision is missing.

    Whatever a message once said about a chair's action, it says only that it is withdrawn once it has been.
    Someone who may not read the decision is not given the reason that a message stored, which no redaction has seen.
    """

    def render_unless_withdrawn(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message | None:
        if brief.withdrawal is not None and not brief.also_to_ratify:
            return render_withdrawn(brief, brief.withdrawal, words)
        return renderer(brief, {**data, "reason": ""} if brief.withheld else data, words)

    return _skip_missing(render_unless_withdrawn)


def _skip_missing(renderer: Callable[[DecisionBrief, Mapping[str, object], Words], Message | None]) -> Render:
    return _with_holder_names(lambda brief, data, words: None if brief is None else renderer(brief, data, words))


def _with_holder_names(renderer: Render) -> Render:
    """Wrap a renderer so that it refers to the holders of the decision's seats by name."""

    def render_with_names(brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        return renderer(brief, data, words if brief is None else words.naming(brief.held))

    return render_with_names


KINDS_WITHOUT_FORECAST = frozenset(
    {
        *("receipt", "proxy-receipt", "refusal", "private-answer", "welcome", "interest-suggestion"),
        *("consensus-receipt", "statement-receipt", "recorded-receipt", "nudge"),
    }
)
"""Kinds that do not show how a decision stands. They are sent in bursts, after every vote, so skip the forecast."""
KINDS_NEEDING_NAMES = frozenset({"refusal", "recorded-receipt", "nudge"})
"""The kinds without a forecast that still refer to people by name."""
RENDER: Mapping[str, Render] = {
    "card": _require_decision(lambda brief, _data, words: urgent.announced(brief, words)),
    "receipt": _require_decision(receipts.receipt),
    "refusal": _with_holder_names(answers.refusal),
    "conflict-ruling": _require_decision(ruling_request.conflict_ruling),
    "conflict-ruled": _require_decision(rulings.conflict_ruled),
    "ruling-given": _require_decision(rulings.ruling_given),
    "ruled-after-close": _require_decision(rulings.ruled_after_close),
    "interest-after-decision": _require_decision(recorded_votes.render_late_interest),
    "ballot-void": _require_decision(ended.ballot_void),
    "alternate-offer": _require_decision(cover_requests.alternate_offer),
    "alternate-answered": _require_decision(answers.alternate_answered),
    "alternate-ended": _require_decision(ended.alternate_ended),
    "stand-in-request": _require_decision(stand_ins.render_request),
    "vote-stand-in": _require_decision(stand_ins.render_named),
    "proxy-offer": _require_decision(cover_requests.proxy_offer),
    "proxy-answered": _require_decision(answers.proxy_answered),
    "vote-restored": _require_decision(ended.vote_restored),
    "proxy-void": _require_decision(ended.proxy_void),
    "reminder": _require_decision(requests.reminder),
    "quorum-warning": _require_decision(quorum_warnings.render_warning),
    "result": _require_decision(lambda brief, _data, words: result(brief, words)),
    "result-notice": _require_decision(answers.result_notice),
    "signature-request": _require_decision(signing.signature_request),
    "unsigned": _require_decision(unsigned),
    "signatory-missing": _require_decision(signing.signatory_missing),
    "result-corrected": _require_decision(correction_messages.render_result),
    "action-vote-lost": _require_decision(signing.render_vote_lost),
    "signed-disputed": _require_decision(signing.render_spending_notice),
    "signature-given": _require_decision(answers.signature_given),
    "ratification-prompt": _require_decision(ratification.ratification_prompt),
    "ratification-notice": _require_decision(ratification.render_current_notice),
    "ratified": _require_decision(answers.ratified),
    "not-ratified": _require_decision(ratification.render_stop_notice),
    "withdrawn": _require_decision(answers.withdrawn),
    "vote-changed": _require_decision(render_vote_changed),
    "consensus-receipt": _require_decision(steps.consensus_receipt),
    "concern-raised": _require_decision(steps.concern_raised),
    "vote-opened": _require_decision(steps.vote_opened),
    "vote-asked": _require_decision(requests.vote_asked),
    "committed-request": _skip_missing(committed.render_request),
    "money-said": _require_decision(steps.money_said),
    "rule-changed": _require_decision(steps.rule_changed),
    "statement-receipt": _require_decision(steps.statement_receipt),
    "statement-shared": _require_decision(steps.statement_shared),
    "comment": _require_decision(comments.render_comment),
    "casting-request": _require_decision(steps.casting_request),
    "casting-given": _require_decision(steps.casting_given),
    "entry-refused": _require_decision(render_entry_refused),
    "confirmation-request": _require_decision(steps.confirmation_request),
    "nudge": _require_decision(requests.nudge),
    "urgent-decided": _require_decision(urgent.urgent),
    "vote-recorded": _require_decision(recorded_votes.vote_recorded),
    "recorded-receipt": _require_decision(recorded_votes.recorded_receipt),
    "vote-objected": _require_decision(recorded_votes.vote_objected),
    "counted": _require_decision(presence_denied.counted),
    "count-denied": _require_decision(presence_denied.count_denied),
    "cover-requested": mandates.render_own_request,
    "mandate-offer": mandates.offer,
    "mandate-answered": mandates.answered,
    "mandate-ended": mandates.ended,
    "cover-changed": mandates.render_changed_cover,
    "deputy-proposed": members_choice.render_members_request,
    "deputy-proposal-sent": members_choice.render_receipt,
    "proposed-deputy-answered": members_choice.render_deputys_answer,
    "cover-held": mandates.render_held_cover,
    "standing-question": mandates.standing_question,
    "deputy-voted": _require_decision(receipts.deputy_voted),
    "absence-recorded": officer_cover.absence_recorded,
    "absence-ended": officer_cover.absence_ended,
    "cover-ended-by-officer": officer_cover.cover_ended,
    "return-asked": mandates.return_asked,
    "return-noted": mandates.return_noted,
    "return-answered": mandates.return_answered,
    "proxy-at-risk": _require_decision(absent_holders.render_vote_warning),
    "proxy-period-at-risk": absent_holders.render_period_warning,
    "proxy-ballot": _require_decision(mandates.render_proxy_request),
    "proxy-reminder": _require_decision(mandates.proxy_reminder),
    "proxy-receipt": _require_decision(mandates.proxy_receipt),
    "private-answer": _with_holder_names(answers.private_answer),
    "welcome": by_email.render_welcome,
    "channel-alert": channels.channel_alert,
    "channel-back": channels.channel_back,
    "person-alert": channels.person_alert,
    "message-alert": channels.message_alert,
    "body-moved": channels.body_moved,
    "matter-told": _require_decision(urgent.render_private_copy),
    "card-direct": _require_decision(requests.card_direct),
    "activation-request": changes.activation_request,
    "activation-answered": changes.activation_answered,
    "body-live": changes.body_live,
    "terms-coming": lambda _brief, data, words: changes.terms_changed("terms-coming", data, words),
    "terms-in-force": lambda _brief, data, words: changes.terms_changed("terms-in-force", data, words),
    "appointed": changes.appointed,
    "body-joined": changes.joined,
    "appointment-over": changes.appointment_over,
    "office-over": offices.render_office_over,
    "not-appointed": offices.render_not_appointed,
    "check-members": offices.render_check_request,
    "member-missed": missed.member_missed,
    "members-changed": changes.members_changed,
    "address-entered": changes.address_entered,
    "seat-follows": changes.seat_follows,
    "rules-left": left_rules.render_notice,
    "balances-changed": render_changed_balances,
    "check-records": render_check_records,
    "terms-offer": renewal.terms_offer,
    "handover-asked": handovers.asked,
    "handover-answered": handovers.answered,
    "interest-suggestion": _require_decision(yearly.render_timely_suggestion),
    "confirmation-prompt": yearly.prompt,
    "confirmations-missing": yearly.missing,
    "member-stops": yearly.stops,
    "practice-card": practice.card,
    "practice-receipt": practice.receipt,
    "practice-result": practice.result,
    **access.MESSAGES,
    **petitions.MESSAGES,
    **proposals.MESSAGES,
    **publication.MESSAGES,
    "matter-question": matter_questions.render_question,
    "item-ruling": item_conflicts.ruling_asked,
    "item-ruled": item_conflicts.ruled,
    "earlier-ruling": earlier_rulings.render_notice,
    "abstention-asked": abstaining.asked,
    "duty-said": duty_pages.said_done,
    "task-reminder": render_reminder,
    "matter-marked": matters.marked,
    "file": files.elsewhere,
    "files-barred": files.barred,
    "words-returned": render_returned,
    **sending.MESSAGES,
    "record-restored": restored.restored,
    "restore-deadline": _require_decision(restored.render_new_deadline),
    "restore-notice": restored.render_channel_notice,
    "restore-votes": restored.render_own_losses,
    "restore-restart": _require_decision(accepting_loss.render_restart_request),
    "restore-check": _require_decision(accepting_loss.render_check_request),
    "restore-redo": restored.render_redo_list,
    "message-lost": restored.render_lost_message,
}


RENDER_DAILY: Mapping[str, Render] = {"digest": render_digest}
"""Messages that list a person's tasks for a day. The tasks are looked up when the message is sent."""

RENDER_EXPIRED = dict.fromkeys(
    ("reminder", "nudge", "card-direct", "matter-told", "stand-in-request", "vote-stand-in"),
    _require_decision(requests.spent),
) | {
    "comment": _require_decision(comments.render_hidden),
    "interest-suggestion": _require_decision(yearly.suggestion),
    "matter-question": render_repeated,
    **dict.fromkeys(("proxy-ballot", "proxy-reminder"), _require_decision(mandates.proxy_ballot)),
    "meeting-tomorrow": _require_meeting(tomorrow.render_expired),
    "write-up-summary": _require_meeting(write_ups.render_summary_replaced),
    "write-up-request": _require_meeting(write_up_requests.render_answered),
    "ratification-notice": _require_decision(ratification.render_expired_notice),
    "quorum-warning": _require_decision(quorum_warnings.render_expired),
}
"""Replacements for messages that have been sent and no longer ask anything of their reader."""


def render(
    kind: str,
    brief: Subject | None,
    data: Mapping[str, object],
    tongues: tuple[Words, ...],
    *,
    again: bool = False,
) -> Message | None:
    """Render an outbox message in the one or two languages of `tongues`. Return None if there is nothing to say.

    `again` means that the reader already has the message, so a request that no longer applies must be replaced by a
    note that says so.
    """
    renderer = AT_MEETINGS.get(kind) or RENDER_DAILY.get(kind) or RENDER[kind]
    if isinstance(brief, CurrentData):
        return render(kind, None, brief.data, tongues, again=again)
    if not again:
        data = omit_repeated(data)
    if is_repeated(kind, brief, data):
        renderer = render_repeated
    if (terms := getattr(brief, "terms", None)) is not None:
        tongues = tuple(words.in_currency(terms.currency) for words in tongues)
    messages = [renderer(read_in(brief, words), data, words) for words in tongues]
    if again and kind in RENDER_EXPIRED and None in messages:
        messages = [RENDER_EXPIRED[kind](read_in(brief, words), data, words) for words in tongues]
    first, second = messages[0], messages[-1]
    if first is None or second is None or len(tongues) == 1:
        return first
    return both(first, second, (tongues[0], tongues[-1]))
