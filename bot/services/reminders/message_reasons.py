"""Message metadata for the demo that explains why each message was sent: its trigger, subject and clause."""

from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.permissions import TERMS_SECTIONS
from bot.services.reminders.digests import DigestBrief
from storage.facts import OutboxMessage
from storage.message_kinds import get_kind


def occasion(message: OutboxMessage, about: object) -> dict[str, object]:
    """Return a message's metadata payload: its type and why it was sent, with no names, titles or votes.

    Values under `why` in the message's data override the defaults for its type.
    """
    kind = get_kind(message.kind)
    if isinstance(about, DigestBrief):
        return {"kind": message.kind, "because": kind.trigger.value, **_describe_duties(about)}
    terms = getattr(about, "terms", None)
    section = TERMS_SECTIONS[kind.section](terms) if terms is not None and kind.section else None
    defaults = {
        "because": kind.trigger.value,
        "about": about.decision.ref if isinstance(about, DecisionBrief) else "",
        "clause": str(message.data.get("clause") or (section.clause if section else "")),
    }
    overrides = message.data.get("why")
    merged = {**defaults, **overrides} if isinstance(overrides, dict) else defaults
    return {"kind": message.kind, **{name: value for name, value in merged.items() if value}}


def _describe_duties(about: DigestBrief) -> dict[str, object]:
    """Describe a digest's duties for its metadata: each one's body, recipient role, due date, clause and key."""
    entered = [(line, line.entered or line.owed) for line in about.lines]
    descriptions = [
        f"{line.body.key}: {duty.key.partition(':')[0]} for the {line.kind.value}, due {duty.on}"
        + (f", clause {duty.clause}" if duty.clause else "")
        for line, duty in entered
    ]
    return {"duties": descriptions, "keys": [f"{line.kind.value} {line.body.key} {duty.key}" for line, duty in entered]}
