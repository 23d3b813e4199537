"""The table of all messages: who receives each, when, and how notification settings affect it."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Weight(StrEnum):
    """Whether a setting can delay or suppress a message. The values are the headings used in the documentation."""

    ALWAYS = "Always sent"
    ASKS = "Requests that can wait for the morning digest"
    NEWS = "Results and news"


@dataclass(frozen=True, slots=True, kw_only=True)
class Told:
    """One row of the notification table. `kinds` lists the outbox message types that it covers."""

    what: str
    who: str
    when: str
    weight: Weight
    kinds: tuple[str, ...]


AT_ONCE = "at once"

TABLE: tuple[Told, ...] = (
    Told(
        what="A vote between meetings opens",
        who="everyone who can vote",
        when="at once (next morning if at night, unless it is urgent), and on the last working day before it closes "
        "(three working hours before, for a short vote)",
        weight=Weight.ASKS,
        kinds=("reminder", "proxy-reminder", "proxy-ballot", "vote-asked", "rule-changed", "card-direct"),
    ),
    Told(
        what="A vote may close without a quorum",
        who="the Chair or the person acting for them, and the channel unless the vote is confidential",
        when="three working hours before it closes",
        weight=Weight.ALWAYS,
        kinds=("quorum-warning",),
    ),
    Told(
        what="A vote needs a member to stand in for the Chair",
        who="the Chair; then the member who is named",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("stand-in-request", "vote-stand-in"),
    ),
    Told(
        what="An open vote gains or loses a paper, or there is a note about it",
        who="those who have voted, deputies and proxy holders; for a note, every member",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("vote-changed",),
    ),
    Told(
        what="A confidential decision",
        who="each member, in a window; the channel gets only its reference and status",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("matter-told",),
    ),
    Told(
        what="You vote, respond or change something",
        who="you",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("receipt", "refusal", "private-answer", "nudge", "welcome", "consensus-receipt", "statement-receipt"),
            *("proxy-receipt", "recorded-receipt", "return-noted", "abstention-asked", "practice-receipt"),
            *("cover-requested", "proposal-sent", "meeting-draft-sent"),
        ),
    ),
    Told(
        what="Your vote, proxy, deputy or role has changed, or someone recorded it for you",
        who="you",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("deputy-voted", "absence-recorded", "absence-ended", "cover-ended-by-officer", "standing-question"),
            *("ballot-void", "proxy-void", "alternate-ended", "mandate-ended", "conflict-ruled", "ruled-after-close"),
            *("item-ruled", "counted", "appointed", "body-joined", "appointment-over", "handover-answered"),
            *("office-over", "not-appointed", "check-members"),
            *("invitation-ended", "earlier-ruling", "rules-left", "proxy-at-risk", "proxy-period-at-risk"),
            *("proxy-votes", "proxy-votes-disowned", "cover-changed", "cover-held"),
            *("deputy-proposed", "deputy-proposal-sent", "proposed-deputy-answered"),
            *("invitation-recorded", "vote-restored"),
        ),
    ),
    Told(
        what="A new browser signs in",
        who="you; the secretary, if it was not you",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("browser-new", "browser-disowned"),
    ),
    Told(
        what="Your sign-in code could not be sent",
        who="you, once email works again",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("code-unsent",),
    ),
    Told(
        what="A deputy's email address needs confirming",
        who="the officers who may confirm it, and the member; then the member and the deputy",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("address-check", "address-check-news"),
    ),
    Told(
        what="An email address changes",
        who="those who must agree; then the channel and both addresses",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("address-asked", "address-answered", "address-changed", "address-ended", "address-given"),
    ),
    Told(
        what="A member reaches the limit for missed meetings or votes",
        who="that member",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("member-missed",),
    ),
    Told(
        what="A vote has closed, or was withdrawn",
        who="the channel, and everyone who could vote or took part",
        when=AT_ONCE,
        weight=Weight.NEWS,
        kinds=("result-notice", "result", "withdrawn", "casting-given", "ratified"),
    ),
    Told(
        what="The signatory signs or declines",
        who="the Chair, and the member who proposed the spending; for a refusal, also the channel",
        when=AT_ONCE,
        weight=Weight.NEWS,
        kinds=("signature-given",),
    ),
    Told(
        what="A meeting refused to ratify a decision",
        who="the channel, every member and deputy, the secretary and the signatories",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("not-ratified",),
    ),
    Told(
        what="Spending that could start must stop, for any reason, or may resume",
        who="the channel, everyone who heard or was sent the result, the proposer, the Chair and the signatories",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("signed-disputed",),
    ),
    Told(
        what="A vote is not carried after chair’s action was taken on the same spending",
        who="the signatory, and the person who took the action",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("action-vote-lost",),
    ),
    Told(
        what="An upgrade changes a balance",
        who="the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("balances-changed",),
    ),
    Told(
        what="An upgrade finds voters, signatories or public business to check",
        who="the Chair and the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("check-records",),
    ),
    Told(
        what="A correction to the minutes would change a result, and again when it is settled",
        who="the channel; everyone who was told that spending could start; and everyone who was told to stop, if a "
        "refusal to ratify is reversed",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("result-corrected",),
    ),
    Told(
        what="Chair's action was taken or withdrawn",
        who="every member; for a withdrawal, also the channel and the signatories",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("urgent-decided",),
    ),
    Told(
        what="New business resembles an earlier matter",
        who="the person who rules on it, then anyone waiting to take chair's action",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("matter-question",),
    ),
    Told(
        what="A chair's action or an urgent vote is still unsigned",
        who="the person who took or started it",
        when="the same day (next morning if at night)",
        weight=Weight.ALWAYS,
        kinds=("unsigned",),
    ),
    Told(
        what="A ruling, signature, casting vote or answer is needed",
        who="the person who must give it",
        when="at once and in reminders",
        weight=Weight.ASKS,
        kinds=(
            *("conflict-ruling", "item-ruling", "signature-request", "signatory-missing", "casting-request"),
            *("confirmation-request", "ratification-prompt", "alternate-offer", "proxy-offer", "mandate-offer"),
            *("return-asked", "alternate-noted", "handover-asked", "activation-request", "proposal-made"),
            *("petition-due", "committed-request", "ratification-notice", "write-up-request"),
            "correction-request",
            *("interest-suggestion", "stand-in-named", "stand-down-asked", "agenda-asked", "count-denied"),
        ),
    ),
    Told(
        what="An item was deferred because you lack authority, and someone else recorded that",
        who="you",
        when="when the meeting is closed",
        weight=Weight.ALWAYS,
        kinds=("authority-recorded",),
    ),
    Told(
        what="A request was answered",
        who="the person who asked",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("alternate-answered", "proxy-answered", "mandate-answered", "return-answered", "alternate-confirmed"),
            "meeting-request-answered",
            *("ruling-given", "activation-answered", "proposal-answered", "item-left-out", "minutes-corrected"),
            *("report-answered", "entry-refused", "write-up-refused"),
        ),
    ),
    Told(
        what="A meeting is called, moved or cancelled, or its venue changes",
        who="the channel, members, the secretary and guests",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=(
            *("meeting-notice", "meeting-moved", "venue-changed", "meeting-stood-down", "invited", "invited-to-all"),
            "short-notice",
        ),
    ),
    Told(
        what="You are no longer invited to a meeting",
        who="you, if you were emailed a calendar invitation",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("no-longer-invited",),
    ),
    Told(
        what="An agenda is sent or updated",
        who="each member, deputy and standing attendee, people who take part by email, and the channel",
        when=AT_ONCE,
        weight=Weight.ASKS,
        kinds=("agenda", "declare-asked"),
    ),
    Told(
        what="A paper is added or withdrawn after the papers were sent",
        who="the person who changed it, if they can send an update; otherwise the secretary",
        when="at once, and not again until an update is sent",
        weight=Weight.ALWAYS,
        kinds=("papers-changed",),
    ),
    Told(
        what="A PDF is left out of the pack",
        who="the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("paper-not-in-pack",),
    ),
    Told(
        what="A meeting is coming up",
        who="the secretary, and members who have not sent apologies or are still waiting for cover",
        when="at 8am on the working day before. The Chair and secretary are also warned if the quorum is lost",
        weight=Weight.ALWAYS,
        kinds=("meeting-tomorrow",),
    ),
    Told(
        what="Someone sends apologies",
        who="that member, anyone whose proxy they hold and, if the Chair is away, the person who will chair",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("absent-asked", "chair-absent", "chair-handed", "view-given", "proxy-holder-away", "deputy-away"),
    ),
    Told(
        what="An interest is declared after a decision that rests on that member",
        who="the Chair, who is offered a new vote, and any signatories",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("interest-after-decision",),
    ),
    Told(
        what="The secretary records a show of hands",
        who="the person in the chair, if they must close the vote",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("close-request",),
    ),
    Told(
        what="Notes that were left in Run meeting can't be saved",
        who="the person who typed them",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("notes-unsaved", "words-returned"),
    ),
    Told(
        what="A meeting is over, or is reopened",
        who="the channel, with a summary at the close",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("meeting-over", "meeting-reopened"),
    ),
    Told(
        what="A meeting’s business is recorded",
        who="the channel, with one summary; each person named, with one receipt",
        when="when it is closed, or two hours after the first entry if that is sooner",
        weight=Weight.ALWAYS,
        kinds=("write-up-summary", "write-up-receipt"),
    ),
    Told(
        what="A document is ready to download",
        who="the person who asked; the parent committee's officers, for a report",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("file",),
    ),
    Told(
        what="Minutes are sent, or an action is assigned",
        who="members; officers for approval, copies and corrections",
        when=AT_ONCE,
        weight=Weight.ASKS,
        kinds=(
            *("minutes-draft", "minutes-redrafted", "minutes-ready", "minutes-released", "minutes-correction"),
            "minutes-file-question",
            *("action-given", "correction-settled", "record-corrected"),
        ),
    ),
    Told(
        what="Members' comments on a vote, and committee news",
        who="members, the channel or the officers",
        when=AT_ONCE,
        weight=Weight.NEWS,
        kinds=(
            *("concern-raised", "vote-opened", "money-said", "statement-shared", "vote-recorded", "vote-objected"),
            *("minutes-approved", "members-changed", "seat-follows", "terms-coming", "terms-in-force", "body-live"),
            *("body-moved", "channel-back", "duty-said", "matter-marked", "report-came", "member-stops"),
            "comment",
        ),
    ),
    Told(
        what="A member enters a new email address",
        who="the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("address-entered",),
    ),
    Told(
        what="Publishing starts, or an interest is to be published",
        who="the channel and every member; for an interest, its member, 7 days ahead",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("publishing-started", "publication-notice"),
    ),
    Told(
        what="A member withholds details that may already be on the site",
        who="the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("details-withheld",),
    ),
    Told(
        what="The annual declaration is due",
        who="every member; the Chair later hears who has not answered",
        when=AT_ONCE,
        weight=Weight.ASKS,
        kinds=("confirmation-prompt", "confirmations-missing", "terms-offer"),
    ),
    Told(
        what="Any other task is due",
        who="its owner",
        when="at 8am on the working day before, and weekly for an overdue action. "
        "The Chair and secretary get a weekly list with overdue tasks",
        weight=Weight.ALWAYS,
        kinds=("digest",),
    ),
    Told(
        what="The Chair or the secretary chases an overdue task",
        who="its owner",
        when="at most once a day",
        weight=Weight.ALWAYS,
        kinds=("task-reminder",),
    ),
    Told(
        what="A message could not be delivered",
        who="the officers",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("channel-alert", "person-alert", "message-alert", "guest-by-hand", "files-barred", "copies-refused"),
    ),
    Told(
        what="The record was restored from a backup",
        who="everyone who can take the chair, and the secretary",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("record-restored", "restore-redo", "restore-restart", "restore-check"),
    ),
    Told(
        what="Votes or results were lost in a restore",
        who="each person, about their own votes and changes; the channel, about results",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("restore-notice", "restore-votes", "restore-deadline", "message-lost"),
    ),
    Told(
        what="A vote, meeting or members' request progresses",
        who="the channel, in one message that is updated",
        when=AT_ONCE,
        weight=Weight.ALWAYS,
        kinds=("card", "meeting-panel", "petition", "practice-card", "practice-result"),
    ),
)
WEIGHT = {kind: row.weight for row in TABLE for kind in row.kinds}
