### Documents, workbooks and the public site.

## Earlier

recorded-before = { $said } (recorded before Quorate)

## Files

file-earlier = before-quorate
file-agenda = agenda
file-pack = agenda-and-papers
file-minutes = minutes
file-note = note-of-decisions
file-evidence = evidence
button-file = As a file
file-since = From
    .hint = Leave both days empty for everything.
file-until = Until
file-log = financial-log
file-registers = registers
file-decisions = register-of-decisions
file-interests = register-of-interests
file-attendance = attendance
file-acting = deputies-and-proxies
file-to-ratify = to-be-ratified
file-terms = terms-of-reference
file-notice = notice-of-decision
file-report = report

## Agenda

confidential-why = Confidential: { $reason }
item-numbered = { $number }. { $title }
minutes-amount = Amount: { $amount }.
paper-agenda = Agenda
paper-pack = Agenda and papers
paper-minutes = Minutes and actions
paper-note = Note of decisions
paper-status-agenda-open = Draft: not agreed yet
paper-status-agenda = Agreed on { $day }
paper-status-stood-down = Cancelled
paper-chair = Presiding:
paper-short = In short
paper-there = Who was there
paper-discussed = What was discussed and decided
paper-actions = Actions
paper-money = Financial log
paper-corrections = Corrections
paper-next = Next meeting
paper-approval = Approval
paper-items = Agenda
paper-items-none = Nothing is on the agenda yet.
paper-brought-by = Brought by { $who }.
paper-papers = Papers
paper-papers-about = Papers for this meeting, in the order of the agenda
paper-papers-none = There are no papers for this meeting.
paper-papers-item = Item
paper-papers-title = Paper
paper-declare = Please say before the meeting whether you have a conflict with anything on this agenda.
paper-papers-number = No.

## Books

book-title = { $body }, { $title }
book-days = { $first } to { $last }
book-until = Up to { $last }
sheet-log = Log
    .title = Financial log of { $body }
    .none = No decisions about money.
sheet-budgets = Budgets
    .title = Budgets of { $body }, and what was decided from them
    .none = No budget has been entered for this year.
sheet-meetings = Meetings
    .title = What each meeting of { $body } was told about money
    .none = No meeting has been held in this year yet.
sheet-decisions = Decisions
    .title = Register of decisions of { $body }
    .none = No decisions.
sheet-interests = Interests
    .title = Register of interests of { $body }
    .none = Nothing to show.
sheet-attendance = Attendance
    .title = Attendance and votes in { $body }
    .none = Nobody holds a seat.
sheet-acting = Who acts for whom
    .title = Who may act or vote for whom in { $body }
    .none = Nobody.
sheet-to-ratify = To be ratified
    .title = Decisions of { $body } that a meeting has still to ratify
    .none = None.
sheet-terms = Terms
    .title = Terms of reference of { $body }, version by version
    .none = None.
how-meeting-vote = At a meeting, by vote
how-meeting-agreed = At a meeting, all agreed
how-remote-vote = Between meetings, by vote
how-remote-agreed = Between meetings, all agreed
how-alone = Urgently, by the { $chair }
status-open = Still open
status-withdrawn = Withdrawn
status-corrected = Withdrawn, put right as { $ref }
status-again = Decided again: { $ref }
status-disputed = Disputed
status-final = Final
status-undecided = Nothing was decided
status-declined = The signatory has declined to sign
status-declined-ratification = The signatory has declined to sign. Needs ratification
status-signature = Needs a signature
status-ratification = Needs ratification
status-ratification-signature = Needs a signature and ratification
status-waits = Needs { $waits }
column-reference = Reference
column-decided-on = Decided on
column-decision = Decision
column-amount = Amount
column-total = Total so far
column-left = Left
column-left-of-it = Left of the budget
column-budget = Budget
column-plan-line = Line of the plan
column-carried-by = Carried by
column-signed-by = Signed by
column-signed-on = Signed on
column-ratified-on = Ratified on
column-status = Status
column-source = From
column-begins = Begins
column-ends = Ends
column-given = Amount
column-decided = Decided
column-meeting = Meeting
column-decisions = Decisions
column-confirmed-by = Confirmed by
column-confirmed-on = Confirmed on
column-note = Note
column-class = Class
column-how = How
column-for = For
column-against = Against
column-abstained = Abstained
column-needed = Needed
column-out-of = Out of
column-result = Result
column-clause = Clause
column-due-at = Due at the meeting of
column-due = Due
column-version = Version
column-in-force-from = In force from
column-agreed = Agreed
column-entered-by = Entered by
column-hash = Hash (SHA-256)
column-name = Name
column-seat = Seat
column-kind = Kind
column-interest = Interest
column-organisation = Organisation
column-from = Since
column-until = Until
column-declared-on = Declared on
column-rulings = Rulings
column-meetings = Meetings
column-came = Came
column-alternate-came = { CAP($alternate) } came
column-apologies = Apologies
column-neither = Nobody came
column-seat-filled = Seat filled
column-votes-asked = Votes asked for
column-voted = Voted
column-member = Member
column-as = As
column-who = Who
column-for-what = For
column-instruction = Instruction
column-given-on = Given on

## Corrected

correction-line = { $who }: { $words }
correction-open = Not answered yet.
correction-taken = Corrected.
correction-left = Left as it is.
draft-changed = Corrected: “{ $words }”
draft-changed-under = Corrected under { $items }: “{ $words }”

## Documents

paper-proof-words = Drawn up from the record of { $body } at entry { $entry } ({ $words }). Anybody who has this file can have it checked against the record.
file-draft = draft-{ $number }

## Earlier

earlier-book = What { $body } had before Quorate
earlier-sheet-notes = Notes
earlier-sheet-decisions = Decisions
earlier-sheet-minutes = Minutes
earlier-sheet-actions = Actions
earlier-sheet-interests = Interests
earlier-sheet-budgets = Budgets
earlier-said-notes = What each column takes. Nothing on this sheet is taken in.
earlier-said-decisions = Decisions that were taken before Quorate. They stand as you write them, and are never counted again.
earlier-said-minutes = Meetings whose minutes are still to be approved. They come on the next agenda.
earlier-said-actions = What somebody still has to do.
earlier-said-interests = Interests that members have declared.
earlier-said-budgets = Budgets that are running now.
earlier-example = A row with the word “Example:” in it is left out.
earlier-column-sheet = Sheet
earlier-column-column = Column
earlier-column-needed = Must it be filled in?
earlier-column-takes = What it takes
earlier-needed = Yes
earlier-not-needed = No
earlier-note-decisions-title = What was decided.
earlier-note-decisions-day = The day, such as 1 April 2026 or 01/04/2026.
earlier-note-decisions-result = How it ended, in your own words.
earlier-note-decisions-ref = Your own number for it.
earlier-note-decisions-amount = The money that it committed, in pounds.
earlier-note-minutes-day = The day of the meeting.
earlier-note-minutes-link = A link, or where else they can be read.
earlier-note-actions-title = What is to be done.
earlier-note-actions-who = The person’s name, as Slack has it.
earlier-note-actions-due = The last day for it.
earlier-note-actions-day = The day of the meeting that agreed it.
earlier-note-interests-who = The member’s name, as Slack has it.
earlier-note-interests-kind = Financial, professional, personal or indirect. Or write: nothing to declare.
earlier-note-interests-title = What the interest is. Only empty where there is nothing to declare.
earlier-note-interests-organisation = The organisation that it is about.
earlier-note-interests-begins = Since when the member has had it.
earlier-note-interests-ends = Its last day, if it has one.
earlier-note-interests-declared = The day on which it was declared.
earlier-note-budgets-title = What you call it.
earlier-note-budgets-source = From whom the money comes.
earlier-note-budgets-begins = The first day on which it can be used.
earlier-note-budgets-ends = The last one.
earlier-note-budgets-amount = All that was given, in pounds.
earlier-note-budgets-decided = How much of it was decided on already, in pounds.
earlier-example-decisions-title = Example: buy a second ultrasound scanner
earlier-example-decisions-result = Carried
earlier-example-minutes-link = Example: https://example.org/minutes.pdf
earlier-example-actions-title = Example: write to the health board
earlier-example-actions-who = Ann Lee
earlier-example-interests-who = Example: Ann Lee
earlier-example-interests-kind = Financial
earlier-example-interests-title = Owns a third of the pharmacy
earlier-example-interests-organisation = Example Pharmacy Ltd
earlier-example-budgets-title = Example: development fund
earlier-example-budgets-source = Health board

## Evidence

paper-foot = { $body }, { $title }, { $day }
paper-page = Page { $page } of { $pages }
evidence-for-whom = It names people and how they voted: give it to an auditor only
document-evidence = Evidence for an auditor

## File form

document-earlier = The empty workbook for what there was before Quorate
document-agenda = Agenda
document-pack = Agenda and papers
document-minutes = Minutes and actions
document-note = Note of decisions
document-notice = Notice of the decision
document-report = Report to the body above
document-log = Financial log
document-registers = All registers
document-decisions = Register of decisions
document-interests = Register of interests
document-attendance = Attendance
document-acting = Deputies and proxies
document-to-ratify = Decisions to be ratified
document-terms = Versions of the terms
file-what = What
file-of-day = { $what }, { $day }
file-of-decision = { $what }, { $ref }
file-of-body = { $body }: { $what }
file-form = Kind of file
form-word = Word
form-pdf = PDF
form-workbook = Workbook, for Excel
form-csv = CSV, for other programs
form-json = JSON, for developers
file-tongue = Language
file-in-mine = English
file-in-other = Welsh
file-in-both = English and Welsh, a file each

## Files

file-not-made = I cannot send you the file. { $reason }
file-at-address = { $what }, { $body }. Slack takes no files here, so open it at this private address, which works for { $hours } hours:
file-address-yours = Anyone who has the address can read it, so do not share it.
file-as-text = { $what }, { $body }. Slack takes no files here, so this is the text, to copy:
file-by-command = { $what }, { $body }. Slack takes no files here.
file-command = For the file itself, ask whoever runs Quorate to type this:
files-barred-scope = To change that, an administrator of the workspace adds the permission “files:write” to the app Quorate, and installs it again.
files-barred-settings = To change that, an administrator of the workspace allows files in its settings.

## Financial log

paper-not-ratified = Not ratified
log-title = financial log { $first }–{ $last }
log-said = Decisions that commit money, not payments. { $days }.
log-withheld = { $count ->
    [one] One confidential decision is in none of these sums.
   *[other] { $count } confidential decisions are in none of these sums.
}
log-unnamed = { $status }. No amount was named
log-refused-cost = { $status }. The decision was for { $amount }
log-counted-once = { $status }. The rest of its { $amount } is counted under a later decision
log-votes = { $how }: { $votes } for, { $needed } needed
log-signatory = An authorised signatory
log-secretariat = The secretariat
budgets-said = As they stood on { $day }. What is promised counts as decided, whether or not it has been signed.
budgets-chart = Decided and left, by budget
    .about = Bars of what was decided and what is left.
budgets-bar = { $budget }: { $decided } decided, { $left } left.
meetings-said = Each decision stands with the first meeting that took, ratified or noted it.
log-nil = Nil return
log-unconfirmed = The log of this meeting was not confirmed
log-added = Added: { $said }
log-no-meeting = Has not come to a meeting in this year

## Head

paper-meeting = { $kind }, { $day }
paper-contents = Contents
paper-also-here = This document is also available in English.
paper-when = When:
paper-where = Where:
paper-from-until = { $from } to { $until }
paper-proof = Drawn up from the record of { $body }, { $moment }.
paper-guest = a guest
paper-alternate = { A($alternate) }

## In short

paper-short-carried = Agreed:
paper-short-waiting = Agreed, not yet final:
paper-short-lost = Not agreed:
paper-short-undecided = Not decided:
paper-short-ratified = Ratified:
paper-short-refused = Not ratified:
paper-short-deferred = Put off to the next meeting:
paper-short-actions = To do:
paper-short-actions-count = { $count ->
    [one] one action
   *[other] { $count } actions
}, listed under Actions
paper-short-none = Nothing was decided.
paper-short-declined = { $title }, which the signatory has declined to sign
paper-short-item = { $title } (item { $number })
paper-more = { $count ->
    [one] and one more
   *[other] and { $count } more
}

## Minutes

declared-at-item = On “{ $item }”: { $declared }
unanswered = Were there, and did not say whether they had anything to declare: { $seats }
view-minuted = { CAP($who) } ({ $seat }) was away, and wanted this to be said on { $item }:
nothing-declared = Nothing to declare: { $seats }
minutes-looked-at = Looked at: { $said }
item-was = It was { $state }.
item-became-deferred = Put off to the next meeting.
item-became-referred = Referred.
minutes-item-approved = Approved.
minutes-item-not-approved = Not approved at this meeting.
minutes-since = Since then: { $said }
minutes-decided-on = The wording:
minutes-disputed = Disputed since: members say that what was recorded is not so. Nothing may be carried out until that is settled. { $way }
answer-waits-short = The meeting’s answer waits for a ruling on a declared conflict.
answer-fell-short = The meeting’s answer did not stand once a declared conflict had been ruled on.
paper-status-none = First draft: not sent to the members yet
paper-status-draft = Draft 1, sent to the members on { $day }
paper-status-corrected = Draft { $number } of { $day }, with { $count ->
        [one] a correction
       *[other] { $count } corrections
    } to draft 1: see “Corrections”
paper-status-approved = Approved on { $day }
paper-status-note = Drawn up when the meeting closed
paper-until-approved = Members can ask for corrections until the next meeting approves these minutes.
paper-note-only = This is a note of what was decided. The minutes follow.
paper-quorum = Quorum:
paper-no-items = There was nothing on the agenda.
paper-result = { $result }:
paper-reference = Reference: { $ref }.
paper-actions-about = Actions agreed at this meeting, and those of earlier meetings that were still open
paper-actions-none = No actions were agreed, and none is open.
paper-action-number = No.
paper-action-what = Action
paper-action-who = Who
paper-action-due = By
paper-action-how = Status
paper-action-done = Done
paper-action-late = Late
paper-action-open = Open
paper-money-about = Decisions about money that came to this meeting
paper-money-none = No decisions about money.
paper-money-ref = Reference
paper-money-what = Decision
paper-money-sum = Amount
paper-money-how = Result
paper-money-unnamed = not named
paper-money-alone = Decided urgently, by one person
paper-money-added = Added when the meeting was closed:
paper-next-none = No date has been set yet.
paper-approved-on = These minutes were approved on { $day }.
paper-sign-meeting = Approved as a true record by the meeting of:
paper-sign-chair = Signed at that meeting by:
paper-stood-down = This meeting was cancelled. The reason:
paper-vote-open = The vote is still open
paper-ratified = Ratified

## Notice

decision-notice-title = Notice of decision
decision-notice-foot = { $body }, notice of decision { $ref }
decision-notice-reference = Reference:
decision-notice-kind = Class:
decision-notice-taken = Taken:
decision-notice-confidential = Confidential:
decision-notice-amount = Amount:
decision-notice-disputed = This decision is disputed.
decision-notice-decision = What was decided on
decision-notice-why = Why it ended so
decision-notice-votes = The votes
    .about = How many voted which way
    .names = Who voted how
decision-notice-interests = Interests
    .about = Interests declared on this decision, and the rulings
decision-notice-next = Since then, and next
decision-notice-for = For
decision-notice-against = Against
decision-notice-abstained = Abstained
decision-notice-silent = No answer
decision-notice-recused = May not vote
decision-notice-who = Who
decision-notice-seat = Seat
decision-notice-vote = Vote
decision-notice-interest = Interest
decision-notice-ruling = Ruling
decision-notice-by-alternate = { $choice }, by the { $alternate }
decision-notice-by-proxy = { $choice }, by proxy
decision-notice-signatory = an authorised signatory

## Present

paper-there-about = Members, in the order of the terms of reference, and whether each was there
paper-there-how = At this meeting
paper-was-present = Present
paper-was-chair = Present, presiding
paper-was-from = Present from item { $number }
paper-was-left = Left at { $time }, after item { $number }
paper-was-left-first = Left at { $time }, during the first item
paper-was-apologies = Apologies
paper-was-absent = Not present, no apologies
paper-was-acting = Not present. { CAP($alternate) }: { $who }
paper-was-vacant = Nobody holds this seat
paper-vacant = –
paper-attending = Also there, without a vote:
paper-attending-item = { $who } (for item { $number })

## Registers

ended-vetoed = Vetoed
registers-title = Registers
decisions-said = Newest first, with those that are still open or were withdrawn. { $days }.
interests-said-members = Everybody who holds a seat, whether or not they have declared anything. As it stood on { $day }.
interests-said-outside = Rulings on interests that members declared. As it stood on { $day }.
interests-said-public = Everybody who holds a seat, with what they declared until six months after it ended. As it stood on { $day }.
interest-not-yet = No declaration yet
ruling-at-meeting = Meeting of { $day }
attendance-said = Meetings since each member took the seat, and votes between meetings. { $days }.
acting-said = Newest first. { $days }.
acts-as-alternate = { CAP($alternate) }
acts-as-proxy = Proxy
acts-at-meeting = Meeting of { $day }
acts-between = { $first } to { $last }
acts-until = Until { $last }
acts-always = Until it is ended
offer-offered = Not answered yet
offer-accepted = Accepted
offer-declined = Declined
offer-ended = Ended
not-a-member = Not a member
to-ratify-said = The longest overdue first. As it stood on { $day }.
due-late = Overdue
due-ahead = To come
due-unknown = No meeting called yet
terms-said = The hash tells whether a file of terms is the one that was agreed.
ended-carried = Carried
ended-lost = Not carried
ended-inquorate = No quorum
ended-tied = Tied
ended-no-consensus = Not agreed by all
ended-referred = Referred
ended-disputed = In dispute
ended-deferred = Deferred
ended-not-ratified = Not ratified
ended-undetermined = Not decided yet

## Report

report-paper-title = Report to { $to }
report-paper-draft = Draft: not sent yet
report-paper-sent = Sent on { $day }
report-paper-sent-by = Sent on { $day } by { $who }
report-paper-asked = What you are asked to do
report-paper-asks-approve = Please approve: { $title }
report-paper-asks-note = Please note: { $title }
report-paper-asks-nothing = For information: { $title }
report-paper-asks-later = This is said when the report is sent.
report-paper-attention = What needs your attention
report-paper-no-attention = Nothing was raised.
report-paper-decided = Decided since the last report
    .about = Decisions since the last report, in their order
report-paper-no-decisions = Nothing was decided.
report-paper-result = { $result }. { $status }
report-paper-money = Money and concerns
    .about = Budgets: what was decided and what is left
report-paper-no-budgets = No budget has been entered.
report-paper-no-concern = No concern about money or progress was raised.
report-paper-held = Meetings
report-paper-no-meetings = No meeting was held.
report-paper-held-on = { $day }: { $there } took part, { $met ->
    [yes] with a quorum
    [no] without a quorum
   *[unknown] quorum not known
}
report-paper-next = Next meeting:

## Site

paper-there-member = Member
paper-there-seat = Seat
site-decisions = Decisions of { $year }
site-decisions-about = Decisions, newest first; each leads to its notice
site-nothing = Nothing has been decided yet.
site-more = More
site-meetings = Minutes
site-no-minutes = No minutes have been approved and released yet.
site-interests = Declared interests
site-money = Budgets and decisions about money
site-about = About this body
site-members = Members
site-members-about = Each seat, and who holds it
site-terms = Terms of reference
site-terms-hash = Every decision is checked against the terms of reference. The hash of those in force begins with { $hash }.
site-access = Accessibility
site-access-said = These pages are meant to meet WCAG 2.2 AA. They work without scripts, by keyboard and with a screen reader. If something does not work for you, please tell the body’s secretariat.
site-foot = { $body }: published from its record
