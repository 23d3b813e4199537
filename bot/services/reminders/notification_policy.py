"""Who is told what, and when: the table of every message, and how much of it each person wants."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Weight(StrEnum):
    """Whether somebody can have it later or not at all; the value is how the page of documentation calls it."""

    ALWAYS = "the same"
    ASKS = "with one message a morning, if it can wait"
    NEWS = "left out"


@dataclass(frozen=True, slots=True, kw_only=True)
class Told:
    """`kinds`: the messages, as the outbox calls them."""

    what: str
    who: str
    when: str
    weight: Weight
    kinds: tuple[str, ...]


AT_ONCE, BY_DAY = "at once", "at once, at night the next morning"

TABLE: tuple[Told, ...] = (
    Told(
        what="A vote between meetings is open, and later still owed",
        who="whoever may vote on it, with the buttons",
        when=f"{BY_DAY}; once more on the last working day before it closes",
        weight=Weight.ASKS,
        kinds=("reminder", "proxy-reminder", "proxy-ballot", "vote-asked", "rule-changed", "card-direct"),
    ),
    Told(
        what="A confidential decision",
        who="each member, whole; the channel without its words",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("matter-told",),
    ),
    Told(
        what="One's own vote, answer or act",
        who="whoever acted",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("receipt", "refusal", "private-answer", "nudge", "welcome", "consensus-receipt", "statement-receipt"),
            *("proxy-receipt", "recorded-receipt", "return-noted", "abstention-asked", "practice-receipt"),
        ),
    ),
    Told(
        what="One's own vote, proxy, deputy or seat no longer holds, or somebody recorded it",
        who="whose it is, with what they can do now",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("ballot-void", "proxy-void", "alternate-ended", "mandate-ended", "conflict-ruled", "ruled-after-close"),
            *("item-ruled", "counted", "appointed", "body-joined", "appointment-over", "handover-answered"),
            *("invitation-ended", "earlier-ruling"),
        ),
    ),
    Told(
        what="A member has missed as many meetings or votes as a clause names",
        who="that member, with what follows and how it ends",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("member-missed",),
    ),
    Told(
        what="A vote has closed, or was withdrawn",
        who="everybody who could vote or had a part in it; the channel",
        when=AT_ONCE,
        weight=Weight.NEWS,
        kinds=("result-notice", "result", "withdrawn", "casting-given", "signature-given", "ratified"),
    ),
    Told(
        what="A meeting refused to ratify a decision",
        who="the channel, every member and deputy, the secretary and the signatories",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("not-ratified",),
    ),
    Told(
        what="One person decided urgently, alone",
        who="every member",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("urgent-decided",),
    ),
    Told(
        what="A new proposal, item or chair's action may be an earlier matter",
        who="the first who can rule on it; then whoever waits to take chair's action",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("matter-question",),
    ),
    Told(
        what="Nobody has signed it yet",
        who="whoever decided it",
        when="the same day",
        weight=Weight.ALWAYS,
        kinds=("unsigned",),
    ),
    Told(
        what="Something waits for one person: a ruling, a signature, a casting vote, an answer to a request",
        who="that person",
        when=f"{AT_ONCE}; then as a reminder",
        weight=Weight.ASKS,
        kinds=(
            *("conflict-ruling", "item-ruling", "signature-request", "signatory-missing", "casting-request"),
            *("confirmation-request", "ratification-prompt", "alternate-offer", "proxy-offer", "mandate-offer"),
            *("return-asked", "alternate-noted", "handover-asked", "activation-request", "proposal-made"),
            *("petition-due", "committed-request", "ratification-notice"),
            *("interest-suggestion", "stand-in-named", "stand-down-asked", "agenda-asked", "count-denied"),
        ),
    ),
    Told(
        what="What somebody asked for was answered",
        who="whoever asked",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("alternate-answered", "proxy-answered", "mandate-answered", "return-answered", "alternate-confirmed"),
            *("ruling-given", "activation-answered", "proposal-answered", "item-left-out", "minutes-corrected"),
            "report-answered",
        ),
    ),
    Told(
        what="A meeting is called, moved or cancelled",
        who="every member, the secretariat, guests of an item; the channel",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("meeting-notice", "meeting-moved", "meeting-stood-down", "invited", "invited-to-all"),
    ),
    Told(
        what="Its agenda is set, or changes after people read it",
        who="every member, with the question about interests; the channel",
        when=AT_ONCE,
        weight=Weight.ASKS,
        kinds=("agenda", "declare-asked"),
    ),
    Told(
        what="It is tomorrow: when, where, the link, the agenda",
        who="every member who has not sent apologies, and the secretariat",
        when="at 8:00 on the last working day before it",
        weight=Weight.ALWAYS,
        kinds=("meeting-tomorrow",),
    ),
    Told(
        what="Somebody cannot come",
        who="the member, with what else they can do; whoever presides, where it is the chair",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("absent-asked", "chair-absent", "chair-handed", "view-given"),
    ),
    Told(
        what="A meeting is over",
        who="the channel: what was agreed, in a few lines, and a button for the note as a file",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("meeting-over",),
    ),
    Told(
        what="Somebody wants a document as a file",
        who="whoever asked; the secretariat the minutes; whoever looks after the body above a report to it",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("file",),
    ),
    Told(
        what="Minutes and actions",
        who="members; for approval, copies and corrections whoever looks after them",
        when=AT_ONCE,
        weight=Weight.ASKS,
        kinds=(
            *("minutes-draft", "minutes-redrafted", "minutes-ready", "minutes-released", "minutes-correction"),
            "action-given",
        ),
    ),
    Told(
        what="What members say beside a vote, and what changes in the body",
        who="members or the channel; whoever looks after it",
        when=AT_ONCE,
        weight=Weight.NEWS,
        kinds=(
            *("concern-raised", "vote-opened", "money-said", "statement-shared", "vote-recorded", "vote-objected"),
            *("minutes-approved", "members-changed", "seat-follows", "terms-coming", "terms-in-force", "body-live"),
            *("body-moved", "channel-back", "duty-said", "matter-marked", "report-came", "member-stops"),
        ),
    ),
    Told(
        what="Each year: whether one goes on, and what one declared",
        who="every member; then whoever presides, once: who has not answered",
        when="on the day that the terms name",
        weight=Weight.ASKS,
        kinds=("confirmation-prompt", "confirmations-missing", "terms-offer"),
    ),
    Told(
        what="Any other task is due",
        who="the person who has it; once it is overdue, the Chair and the secretary",
        when="at 8:00 on the working day before; the Chair and the secretary also on the first working day of the week",
        weight=Weight.ALWAYS,
        kinds=("digest",),
    ),
    Told(
        what="The Chair or the secretary chases an overdue task",
        who="the person who has it",
        when="at once, at most once a day",
        weight=Weight.ALWAYS,
        kinds=("task-reminder",),
    ),
    Told(
        what="Something did not reach people",
        who="whoever looks after the body",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("channel-alert", "person-alert", "message-alert", "guest-by-hand", "files-barred", "copies-refused"),
    ),
    Told(
        what="The record was put back to a backup, and what came after it is missing",
        who="whoever may take the chair, and the secretariat",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("record-restored",),
    ),
    Told(
        what="How an open decision, a running meeting or what members ask for together stands",
        who="the channel: one message, drawn again as it changes",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("card", "meeting-panel", "petition", "practice-card", "practice-result"),
    ),
)
WEIGHT = {kind: row.weight for row in TABLE for kind in row.kinds}
