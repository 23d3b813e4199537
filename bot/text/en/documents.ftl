### Documents, workbooks and the public site. Documents use long dates and no contractions.

## Agendas and minutes

confidential-why = Confidential: { $reason }
item-numbered = { $number }. { $title }
minutes-amount = Amount: { $amount }.
paper-status-agenda-open = Draft: not yet agreed
paper-status-agenda = Agreed on { $day }
paper-status-stood-down = Cancelled
paper-chair = In the chair:
paper-discussed = Business
paper-actions = Actions
paper-money = Financial log
paper-next = Date of next meeting
paper-approval = Approval
paper-items = Agenda
paper-items-none = There are no items on the agenda yet.
paper-papers = Papers
paper-papers-about = Papers for this meeting, in agenda order
paper-papers-none = There are no papers for this meeting.
paper-declare = Members should declare any interest in these items before the meeting.
paper-proof-words = Produced from the record of { $body } at entry { $entry }. Verification code: { $words }.
paper-proof-code = Verification code: { $words }.
paper-foot = { $body }, { $title }, { $day }
paper-page = Page { $page } of { $pages }
paper-meeting = { $kind }, { $day }
paper-contents = Contents
paper-also-here = This document is also available in English.
paper-when = Date:
paper-where = Venue:
paper-from-until = { $from } to { $until }
paper-proof = Produced from the record of { $body }, { $moment }.
declared-at-item = { $item }. { $declared }
unanswered = No declaration received from: { $seats }
view-minuted = { CAP($who) } ({ $seat }) was absent and sent these views on { $item }:
nothing-declared = Nothing to declare: { $seats }
minutes-looked-at = Evidence considered: { $said }
item-was = This item was { $state }.
item-became-deferred = Deferred to the next meeting.
item-became-referred = Referred.
minutes-item-approved = Approved.
minutes-item-not-approved = Not approved at this meeting.
minutes-since = Since then: { $said }
minutes-decided-on = Text of the motion:
minutes-disputed = Members have since disputed this record. No action may be taken until the dispute is settled. { $way }
answer-waits-short = The outcome awaits a ruling on a declared interest.
answer-fell-short = The outcome no longer stood after a ruling on a declared interest.
paper-status-none = First draft, subject to approval
paper-status-draft = Draft 1, sent to members on { $day }
paper-status-corrected = Draft { $number } of { $day }, with { $count ->
        [one] 1 correction
       *[other] { $count } corrections
    } to draft 1: see “Corrections”
paper-status-reopened-none = Revised draft: not yet sent. It replaces the draft of { $day }
paper-status-reopened-draft = Draft { $number } of { $day }, after the meeting’s record was reopened
paper-status-approved = Approved on { $day }
paper-status-note = From the record of the meeting
paper-until-approved = { $model ->
    [charity] Trustees
    [company] Directors
    [council] Councillors
    [school] Governors
   *[other] Members
} may request corrections until the next meeting approves these minutes.
paper-note-only = This note records the decisions only.
paper-quorum = Quorum:
paper-no-items = There were no items on the agenda.
paper-result = { $result }:
paper-reference = Reference: { $ref }.
paper-actions-about = Actions agreed at this meeting, and open actions from earlier meetings
paper-actions-none = No actions were agreed, and none remain open.
paper-money-about = Spending decisions reported to this meeting
paper-money-none = There were no spending decisions.
paper-money-unnamed = not stated
paper-money-added = Added when the meeting closed:
paper-next-none = To be confirmed.
paper-approved-on = These minutes were approved on { $day }.
paper-sign-meeting = Approved as a true record at the meeting on:
paper-sign-chair = Signed (in the chair):
paper-stood-down = This meeting was cancelled for the following reason:
paper-vote-open = The vote is still open
paper-ratified = Ratified

## Summary of a meeting

paper-short = Summary
paper-short-carried = Carried:
paper-short-waiting = Carried, not yet final:
paper-short-lost = Not carried:
paper-short-undecided = No decision:
paper-short-ratified = Ratified:
paper-short-refused = Not ratified:
paper-short-deferred = Deferred:
paper-short-actions = Actions:
paper-short-actions-count = { $count } agreed
paper-short-none = No decisions were made.
paper-short-declined = { $title }, signature declined
paper-short-item = { $title } (item { $number })
paper-more = and { $count } more

## Attendance in the minutes

paper-there = Attendance
paper-guest = a guest
paper-alternate = { A($alternate) }
paper-there-about = Attendance of each member, in the order of the terms of reference
attendance-present = Present
attendance-absent = Absent
paper-was-chair = Present, in the chair
paper-was-from = Present from item { $number }
paper-was-left = Left at { $time }, after item { $number }
paper-was-left-first = Left at { $time }, during the first item
paper-was-acting = Represented by { $who } ({ $alternate })
paper-was-vacant = Vacant
paper-vacant = –
paper-attending = In attendance:
paper-attending-item = { $who } (for item { $number })

## Corrections to the minutes

paper-corrections = Corrections
correction-line = { $who }: { $words }
correction-open = Not yet answered.
correction-taken = Corrected.
correction-left = Not changed.
draft-changed = Corrected: “{ $words }”
draft-changed-under = Corrected under { $items }: “{ $words }”

## Notice of decision

decision-notice-foot = { $body }, notice of decision { $ref }
decision-notice-reference = Reference:
decision-notice-kind = Type:
decision-notice-taken = Decided:
decision-notice-confidential = Confidential:
decision-notice-amount = Amount:
decision-notice-disputed = This decision is disputed.
decision-notice-decision = Proposal
decision-notice-why = How this was decided
decision-notice-votes = Votes
    .about = Voting figures
    .names = Votes by member
decision-notice-interests = Interests
    .about = Interests declared on this decision, and the rulings
decision-notice-next = Progress and next steps
decision-notice-by-alternate = { $choice }, by the { $alternate }
decision-notice-by-proxy = { $choice }, by proxy
decision-notice-signatory = an authorised signatory

## Report to the parent committee

report-paper-title = Report to { $to }
report-paper-draft = Draft: not yet sent
report-paper-sent = Sent on { $day }
report-paper-sent-by = Sent on { $day } by { $who }
report-paper-asked = Action required
report-paper-asks-approve = For approval: { $title }
report-paper-asks-note = For noting: { $title }
report-paper-asks-nothing = For information: { $title }
report-paper-asks-later = To be completed when the report is sent.
report-paper-attention = Matters for attention
report-paper-no-attention = Nothing was raised.
report-paper-decided = Decisions since the last report
    .about = Decisions since the last report, in date order
report-paper-first = Decisions in the last three months
    .about = Decisions in the last three months, in date order
report-paper-money = Finance and concerns
    .about = Budgets, with the amounts decided and remaining
report-paper-no-budgets = No budget has been entered.
report-paper-no-concern = No concerns were raised about finance or progress.
report-paper-held = Meetings
report-paper-no-meetings = No meetings were held.
report-paper-held-on = { $day }: { $there } present, { $met ->
    [yes] quorate
    [no] not quorate
   *[unknown] quorum not known
}
report-paper-next = Next meeting:

## Sheets and columns. The importer also reads the decisions, interests and budgets sheets

book-days = { $first } to { $last }
book-until = Up to { $last }
column-reference = Reference
column-decided-on = Decided on
column-decision = Decision
column-amount = Amount
column-left = Remaining
column-budget = Budget
column-status = Status
column-number = No.
column-action = Action
column-owner = Owner
column-due-by = Due
column-paper = Paper
column-item = Item
column-attendance = Attendance
column-silent = Did not vote
column-recused = Not eligible
column-vote = Vote
column-ruling = Ruling
column-given = Amount
column-decided = Decided
column-for = For
column-against = Against
column-abstained = Abstained
column-result = Result
column-seat = Role
column-interest = Interest
column-organisation = Organisation
column-apologies = Apologies
column-member = Member
column-who = Name

## Registers

how-alone = Chair’s action
status-open = Open
status-withdrawn = Withdrawn
status-corrected = Withdrawn and corrected as { $ref }
status-again = Reconsidered as { $ref }
status-disputed = Disputed
status-final = Final
status-undecided = No decision
status-declined-ratification = Signature declined. Awaiting ratification
status-signature = Awaiting signature
status-ratification = Awaiting ratification
status-ratification-signature = Awaiting signature and ratification
status-waits = Awaiting { $waits }
ended-vetoed = Vetoed
interest-none-declared = Nothing to declare
offer-ended = Ended
due-late = Overdue
ended-carried = Carried
ended-lost = Not carried
ended-inquorate = Not quorate
ended-tied = Tied
ended-no-consensus = No consensus
ended-referred = Referred
ended-disputed = In dispute
ended-deferred = Deferred
ended-not-ratified = Not ratified
ended-undetermined = Not yet decided

## Workbook for importing past records. The importer recognises its sheet names and examples

recorded-before = { $said } (recorded before Quorate)

## Public site

site-decisions = Decisions in { $year }
site-decisions-about = Decisions, newest first, each linked to its notice
site-nothing = No decisions have been made yet.
site-more = More
site-meetings = Minutes
site-no-minutes = No minutes have been approved and released yet.
site-interests = Register of interests
site-money = Budgets and spending
site-about = About this committee
site-members-about = Members and their roles
site-terms-hash = Every decision is checked against the terms of reference. The hash of the current version starts with { $hash }.
site-access = Accessibility
site-access-said = These pages aim to meet WCAG 2.2 AA. They work without scripts, by keyboard and with a screen reader. Report any problem to the committee’s secretary.
site-foot = Published from the record of { $body }

## Download form and delivery

button-file = Download
file-since = From
    .hint = Leave both dates empty to include everything.
file-until = To
evidence-for-whom = This file shows how named people voted. Give it only to an auditor
document-evidence = Evidence for an auditor
document-earlier = Blank workbook for importing past records
document-agenda = Agenda
document-pack = Agenda and papers
document-minutes = Minutes and actions
document-note = Note of decisions
document-notice = Notice of decision
document-report = Report to the parent committee
document-log = Financial log
document-registers = All registers
document-decisions = Decision log
document-interests = Register of interests
document-attendance = Attendance
document-acting = Deputies and proxies
document-to-ratify = Decisions for ratification
document-terms = Versions of the terms of reference
file-what = Document
file-of-day = { $what }, { $day }
file-of-decision = { $what }, { $ref }
file-of-body = { $body }: { $what }
file-form = Format
form-word = Word
form-pdf = PDF
form-workbook = Excel workbook
form-csv = CSV, for other programs
form-json = JSON, for developers
file-tongue = Language
file-in-mine = English
file-in-other = Welsh
file-in-both = English and Welsh, as separate files
file-recalled = This copy was removed, because business in it is confidential or was erased. You can ask for it again.
file-expires = This copy is confidential, so it will be deleted from Slack in 24 hours.
file-not-made = Your file was not sent. { $reason }
file-at-address = { $what }, { $body }. Quorate can’t attach files here, so use this private link within { $hours } hours:
file-address-yours = Do not share the link. Anyone who has it can read the document.
file-as-text = { $what }, { $body }. Quorate can’t attach files here, so here is the text to copy:
file-by-command = { $what }, { $body }. Quorate can’t attach files here.
file-command = For the file itself, ask your Quorate administrator to run:
files-barred-scope = Ask a Slack administrator to give Quorate the “files:write” permission and reinstall it.
files-barred-settings = Ask a Slack administrator to allow file uploads in the workspace settings.
files-unavailable = Slack isn’t letting Quorate send files. People get a private link or the text instead.
