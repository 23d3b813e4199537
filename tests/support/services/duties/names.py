"""The name of every duty, with the actions that complete it.

Add a new duty here. A test then reports the messages and buttons that it still needs.
"""

from typing import TYPE_CHECKING

from bot.rules.schema.calendar import CALENDAR_DUTIES, OWN

if TYPE_CHECKING:
    from collections.abc import Mapping

SETTLED_BY: Mapping[str, tuple[str, ...]] = {
    **dict.fromkeys(
        (
            *CALENDAR_DUTIES,
            OWN,
            "accuracy",
            "missed-meetings",
            "member-absent",
            "member-taken-up",
            "dispute-notice",
            "dispute-end",
            "approval",
        ),
        ("duty-done",),
    ),
    "membership-confirmation": ("confirm-membership",),
    "declarations-refresh": ("confirm-declarations",),
    "first-declaration": ("declare-first",),
    **dict.fromkeys(("agenda-items", "items-asked"), ("agenda-item",)),
    "papers": ("meeting-agenda",),
    "agenda": ("meeting-agenda",),
    "declarations": ("meeting-declare",),
    **dict.fromkeys(("apologies-cover", "chair-cover"), ("meeting-cover",)),
    "stand-down": ("meeting-stand-down",),
    "begin": ("meeting-begin",),
    **dict.fromkeys(("run", "financial-log"), ("meeting-run",)),
    "held": ("meeting-held", "meeting-outcome", "duty-done"),
    "minutes": ("meeting-begin", "meeting-run", "meeting-minutes"),
    **dict.fromkeys(("minutes-approval", "minutes-approval-earlier"), ("minutes-approval", "minutes-approval-later")),
    "write-up-item": ("meeting-run", "write-up-item"),
    "minutes-copies": ("minutes-copies",),
    **dict.fromkeys(("minutes-release", "minutes-release-site"), ("minutes-release",)),
    "confirm-alternate": ("meeting-alternate", "meeting-deputy", "meeting-nomination"),
    "vote": ("vote",),
    "consent": ("consent", "consent-or-block"),
    **{name: (name,) for name in ("move-to-vote", "answer-nomination", "answer-proxy", "vote-proxy")},
    "rule-on-conflict": ("rule-on-conflict", "rule-after-close"),
    "rule-on-item": ("rule-on-item",),
    "same-matter": ("same-matter",),
    "presence": ("were-you-there",),
    "signature": ("sign",),
    "signature-declined": ("settle-signature",),
    "committed": ("record-committed",),
    "disputed-result": ("meeting-run", "correct-minutes", "vote-again", "agenda-bring"),
    "disputed-motion": ("meeting-run", "correct-minutes", "explain"),
    "signatory": ("appoint",),
    "casting-vote": ("casting",),
    "result-confirmation": ("confirm", "confirm-entry", "confirm-rules", "confirm-correction", "confirm-restored"),
    "write-up-confirmation": ("confirm-write-up", "confirm-correction"),
    "ratification": ("ratify", "ratify-later"),
    **{name: (name,) for name in ("answer-mandate", "answer-mandate-proxy", "action")},
    "action-earlier": ("action",),
    "alternate": ("name-alternate",),
    "vacancy": ("appoint",),
    "check-members": ("check-members",),
    "meeting-request": ("meeting-request",),
    "proposal": ("proposal",),
    **dict.fromkeys(("asked-meeting", "own-meeting"), ("call-asked",)),
    "sub-group-end": ("sub-group",),
    **dict.fromkeys(("meeting-gap", "no-meeting", "ratifying-meeting"), ("call-meeting",)),
    "send-agreed": ("duty-done",),
    **dict.fromkeys(("business-meeting", "business-meeting-several"), ("call-meeting",)),
    **dict.fromkeys(("activate", "activate-new"), ("activate",)),
    "agree-deputy": ("agree-deputy",),
    "check-address": ("check-address",),
    "second-person": ("second",),
    **{name: (name,) for name in ("go-on-setting-up", "go-on-changing")},
}
