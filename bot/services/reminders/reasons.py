"""Message metadata for the demo that explains why each message was sent: its trigger, subject and clause."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.permissions import TERMS_SECTIONS
from bot.services.read_models.decision import DecisionBrief
from bot.services.reminders.digests import DigestBrief

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import OutboxMessage

OWED, ACTED, TIME, TROUBLE = "somebody-owes-it", "somebody-acted", "its-time-came", "something-went-wrong"
KINDS: Mapping[str, tuple[str, str]] = {
    **dict.fromkeys(("card", "urgent-decided", "withdrawn"), (ACTED, "opening")),
    **dict.fromkeys(("receipt", "vote-recorded", "recorded-receipt", "vote-objected"), (ACTED, "membership")),
    **dict.fromkeys(("counted", "count-denied", "write-up-receipt", "write-up-summary"), (ACTED, "meeting")),
    **dict.fromkeys(("refusal", "private-answer", "welcome", "body-live", "body-moved", "nudge"), (ACTED, "")),
    **dict.fromkeys(("terms-coming", "activation-request", "activation-answered"), (ACTED, "")),
    "terms-in-force": (TIME, ""),
    "vote-changed": (ACTED, ""),
    **dict.fromkeys(("terms-offer", "balances-changed", "check-records"), (TIME, "")),
    "rules-left": (ACTED, ""),
    **dict.fromkeys(("appointed", "body-joined", "members-changed", "seat-follows"), (ACTED, "membership")),
    "address-entered": (ACTED, ""),
    "address-check": (OWED, ""),
    "address-check-news": (ACTED, ""),
    "address-asked": (OWED, "membership"),
    **dict.fromkeys(("address-answered", "address-changed", "address-ended", "address-given"), (ACTED, "membership")),
    **dict.fromkeys(("browser-new", "browser-disowned", "code-unsent"), (ACTED, "")),
    "handover-asked": (OWED, "membership"),
    "handover-answered": (ACTED, "membership"),
    **dict.fromkeys(
        ("appointment-over", "office-over", "not-appointed", "check-members", "member-missed"), (TIME, "membership")
    ),
    **dict.fromkeys(("channel-alert", "person-alert", "message-alert", "card-direct"), (TROUBLE, "")),
    "channel-back": (ACTED, ""),
    "conflict-ruling": (OWED, "conflicts"),
    "item-ruling": (OWED, "conflicts"),
    **dict.fromkeys(("abstention-asked", "earlier-ruling"), (ACTED, "conflicts")),
    **dict.fromkeys(("publishing-started", "publication-notice", "details-withheld"), (ACTED, "")),
    "matter-question": (OWED, "conflicts"),
    "petition": (ACTED, "meeting"),
    "meeting-request-answered": (ACTED, "meeting"),
    "petition-due": (OWED, "meeting"),
    "meeting-draft-sent": (ACTED, "meeting"),
    "proposal-made": (OWED, "opening"),
    "proposal-sent": (ACTED, "opening"),
    "proposal-answered": (ACTED, "opening"),
    **dict.fromkeys(("ruling-given", "ruled-after-close", "interest-after-decision"), (ACTED, "conflicts")),
    **dict.fromkeys(
        ("conflict-ruled", "ballot-void", "vote-restored", "item-ruled", "interest-suggestion"), (ACTED, "conflicts")
    ),
    **dict.fromkeys(
        ("alternate-offer", "mandate-offer", "return-asked", "alternate-noted", "cover-held", "deputy-proposed"),
        (OWED, "alternates"),
    ),
    **dict.fromkeys(("deputy-proposal-sent", "proposed-deputy-answered"), (ACTED, "alternates")),
    **dict.fromkeys(("alternate-answered", "alternate-ended", "mandate-answered"), (ACTED, "alternates")),
    **dict.fromkeys(
        ("deputy-voted", "absence-recorded", "absence-ended", "cover-ended-by-officer", "standing-question"),
        (ACTED, "alternates"),
    ),
    **dict.fromkeys(("mandate-ended", "cover-changed", "return-noted", "return-answered"), (ACTED, "alternates")),
    **dict.fromkeys(("alternate-confirmed", "cover-requested"), (ACTED, "alternates")),
    **dict.fromkeys(("proxy-offer", "proxy-ballot", "proxy-reminder"), (OWED, "proxies")),
    **dict.fromkeys(
        ("proxy-answered", "proxy-void", "proxy-receipt", "proxy-votes", "proxy-votes-disowned"), (ACTED, "proxies")
    ),
    **dict.fromkeys(("practice-card", "practice-receipt", "practice-result"), (ACTED, "")),
    "quorum-warning": (TIME, "opening"),
    "reminder": (OWED, "opening"),
    **dict.fromkeys(("result", "result-notice"), (TIME, "opening")),
    **dict.fromkeys(("signature-request", "signatory-missing"), (OWED, "signature")),
    **dict.fromkeys(("unsigned", "action-vote-lost"), (TIME, "signature")),
    **dict.fromkeys(("signature-given", "signed-disputed"), (ACTED, "signature")),
    "committed-request": (OWED, "ratification"),
    "ratification-prompt": (OWED, "ratification"),
    "ratification-notice": (TIME, "ratification"),
    **dict.fromkeys(("ratified", "not-ratified"), (ACTED, "ratification")),
    **dict.fromkeys(("consensus-receipt", "concern-raised", "vote-opened"), (ACTED, "consensus")),
    "vote-asked": (OWED, "consensus"),
    **dict.fromkeys(("money-said", "rule-changed", "matter-told"), (ACTED, "")),
    **dict.fromkeys(("statement-receipt", "statement-shared"), (ACTED, "absence")),
    "comment": (ACTED, ""),
    "casting-request": (OWED, "tie"),
    "casting-given": (ACTED, "tie"),
    "confirmation-request": (OWED, "confirmation"),
    "write-up-request": (OWED, "meeting"),
    **dict.fromkeys(("entry-refused", "write-up-refused", "authority-recorded"), (ACTED, "meeting")),
    **dict.fromkeys(("notes-unsaved", "words-returned"), (TROUBLE, "")),
    "correction-request": (OWED, "meeting"),
    **dict.fromkeys(
        ("correction-settled", "record-corrected", "result-corrected", "meeting-reopened"), (ACTED, "meeting")
    ),
    "confirmation-prompt": (OWED, "going-on"),
    **dict.fromkeys(("confirmations-missing", "member-stops"), (TIME, "going-on")),
    **dict.fromkeys(("meeting-notice", "meeting-panel", "meeting-stood-down", "agenda"), (ACTED, "meeting")),
    **dict.fromkeys(("stand-down-asked", "agenda-asked", "minutes-draft", "meeting-tomorrow"), (OWED, "meeting")),
    **dict.fromkeys(
        (
            "item-left-out",
            "meeting-over",
            "minutes-ready",
            "minutes-correction",
            "minutes-file-question",
            "minutes-corrected",
            "minutes-redrafted",
        ),
        (ACTED, "meeting"),
    ),
    **dict.fromkeys(
        ("minutes-approved", "minutes-released", "action-given", "chair-handed", "close-request"), (ACTED, "meeting")
    ),
    **dict.fromkeys(
        ("meeting-moved", "view-given", "duty-said", "report-came", "report-answered", "matter-marked"),
        (ACTED, "meeting"),
    ),
    **dict.fromkeys(("invited", "invited-to-all", "invitation-ended", "no-longer-invited"), (ACTED, "attendance")),
    "invitation-recorded": (ACTED, "attendance"),
    "guest-by-hand": (TROUBLE, "attendance"),
    "file": (ACTED, ""),
    "files-barred": (TROUBLE, ""),
    **dict.fromkeys(
        (
            "record-restored",
            "restore-redo",
            "restore-restart",
            "restore-check",
            "restore-notice",
            "restore-votes",
            "restore-deadline",
            "message-lost",
        ),
        (TROUBLE, ""),
    ),
    "copies-refused": (TROUBLE, "meeting"),
    **dict.fromkeys(("proxy-holder-away", "proxy-at-risk", "proxy-period-at-risk"), (ACTED, "proxies")),
    "deputy-away": (ACTED, "alternates"),
    "absent-asked": (OWED, "alternates"),
    **dict.fromkeys(("short-notice", "venue-changed", "papers-changed", "paper-not-in-pack"), (ACTED, "meeting")),
    "chair-absent": (OWED, "meeting"),
    **dict.fromkeys(("stand-in-named", "stand-in-request", "vote-stand-in"), (OWED, "stand-in")),
    "declare-asked": (OWED, "conflicts"),
    "digest": (OWED, ""),
    "task-reminder": (ACTED, ""),
}
"""The trigger of each message type, and the section of the terms that it is based on."""


def occasion(parcel: OutboxMessage, about: object) -> dict[str, object]:
    """Return a message's metadata payload: its type and why it was sent, with no names, titles or votes.

    Values under `why` in the message's data override the defaults for its type.
    """
    if isinstance(about, DigestBrief):
        return {"kind": parcel.kind, "because": KINDS[parcel.kind][0], **_describe_duties(about)}
    because, rule = KINDS.get(parcel.kind, ("", ""))
    terms = getattr(about, "terms", None)
    section = TERMS_SECTIONS[rule](terms) if terms is not None and rule in TERMS_SECTIONS else None
    defaults = {
        "because": because,
        "about": about.ref if isinstance(about, DecisionBrief) else "",
        "clause": str(parcel.data.get("clause") or (section.clause if section else "")),
    }
    overrides = parcel.data.get("why")
    merged = {**defaults, **overrides} if isinstance(overrides, dict) else defaults
    return {"kind": parcel.kind, **{name: value for name, value in merged.items() if value}}


def _describe_duties(about: DigestBrief) -> dict[str, object]:
    """Describe a digest's duties for its metadata: each one's body, recipient role, due date, clause and key."""
    entered = [(line, line.entered or line.owed) for line in about.lines]
    descriptions = [
        f"{line.body.key}: {duty.key.partition(':')[0]} for the {line.kind.value}, due {duty.on}"
        + (f", clause {duty.clause}" if duty.clause else "")
        for line, duty in entered
    ]
    return {"duties": descriptions, "keys": [f"{line.kind.value} {line.body.key} {duty.key}" for line, duty in entered]}
