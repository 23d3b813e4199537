### Programs read these words, exactly as 0.2.0 wrote them. Add messages, but never reword one.

## File names

download-name-both-parts = parts-1-and-2-confidential
download-name-confidential = confidential
download-name-part-one = part-1
download-name-revised = revised
file-acting = deputies-and-proxies
file-agenda = agenda
file-attendance = attendance
file-decisions = register-of-decisions
file-draft = draft-{ $number }
file-earlier = before-quorate
file-evidence = evidence
file-interests = register-of-interests
file-log = financial-log
file-minutes = minutes
file-note = note-of-decisions
file-notice = notice-of-decision
file-pack = agenda-and-papers
file-paper = paper
file-registers = registers
file-report = report
file-terms = terms-of-reference
file-to-ratify = to-be-ratified

## Books and sheets

book-days = { $first } to { $last }
book-title = { $body }, { $title }
book-until = Up to { $last }
log-title = financial log { $first }–{ $last }
registers-title = Registers
sheet-acting = Deputies and proxies
    .title = { $body }: deputies and proxies
    .none = None.
sheet-attendance = Attendance
    .title = { $body }: attendance and voting
    .none = No members.
sheet-attendance-grid = Attendance by meeting
    .title = { $body }: attendance by meeting
sheet-budgets = Budgets
    .title = { $body }: budgets and commitments
    .none = No budget has been entered for this year.
sheet-decisions = Decisions
    .title = { $body }: decision log
    .none = No decisions.
sheet-interests = Interests
    .title = { $body }: register of interests
    .none = No entries.
sheet-log = Log
    .title = { $body }: financial log
    .none = No spending decisions.
sheet-log-moves = Moves
    .title = { $body }: spending moved between budgets
sheet-log-earlier = Before Quorate
    .title = { $body }: spending decisions recorded before Quorate
sheet-meetings = Meetings
    .title = { $body }: spending reported to each meeting
    .none = No meetings have been held this year.
sheet-terms = Terms of reference
    .title = { $body }: versions of the terms of reference
    .none = None.
sheet-wordings = Wording of motions
    .title = { $body }: wording of motions
    .none = There are no motions to list.
sheet-organisations = Organisations
    .title = { $body }: whom each member represents
    .none = No members.
organisations-said = Votes are counted by organisation. Each role is shown as it is in the current rules.
column-voting-role = Voting role
role-is-voting = Yes
role-is-non-voting = No
sheet-to-ratify = For ratification
    .title = { $body }: decisions awaiting ratification
    .none = None.
stored-minutes-confidential = CONFIDENTIAL · MEMBERS ONLY

## Headings

column-abstained = Abstained
column-against = Against
column-agreed = Agreed
column-alternate-came = { CAP($alternate) } present
column-amount = Amount
column-apologies = Apologies
column-as = Type
column-begins = Start date
column-budget = Budget
column-came = Present
column-carried-by = Carried by
column-class = Type
column-clause = Clause
column-confirmed-by = Confirmed by
column-confirmed-on = Confirmed on
column-decided = Decided
column-decided-on = Decided on
column-decision = Decision
column-decisions = Decisions
column-declared-on = Declared on
column-due = Due
column-due-at = Meeting date
column-ends = End date
column-entered-by = Entered by
column-for = For
column-for-what = Covers
column-from = Since
column-given = Amount
column-given-on = Given on
column-hash = Hash (SHA-256)
column-how = Method
column-in-force-from = In force from
column-instruction = Instruction
column-interest = Interest
column-kind = Type
column-left = Remaining
column-left-of-it = Budget remaining
column-meeting = Meeting
column-meetings = Meetings
column-member = Member
column-moved-by = Moved by
column-moved-from = Moved from
column-moved-on = Moved on
column-moved-to = Moved to
column-moved-why = Reason
column-name = Name
column-needed = Needed
column-neither = Absent
column-note = Note
column-organisation = Organisation
column-out-of = Out of
column-plan-line = Plan line
column-ratified-on = Ratified on
column-reference = Reference
column-result = Result
column-rulings = Rulings
column-seat = Role
column-seat-filled = Represented
column-signed-by = Signed by
column-signed-on = Signed on
column-source = Source
column-status = Status
column-total = Running total
column-until = Until
column-version = Version
column-voted = Voted
column-votes-asked = Votes held
column-who = Name
column-wording = Wording

## Descriptions above a table

acting-said = Newest first. { $days }.
attendance-grid-about = A blank means that the person did not hold that role at the time. { $days }.
attendance-said = Meetings and votes between meetings since each member was appointed. { $days }.
balances-confidential = These figures include confidential spending.
balances-no-budget = Spending of { $amount } is in no budget, and is left out of these figures.
balances-partial = These figures leave out any confidential spending.
budget-below = minus { $amount }
budgets-bar = { $budget }: { $decided } decided, { $left } remaining.
budgets-chart = Decided and remaining, by budget
    .about = Bar chart of the amounts decided and remaining.
budgets-said = As at { $day }. Decided amounts include those awaiting signature.
wordings-said = The other sheets name these motions after their agenda items. This is what each one said.
decisions-not-put = Entered by mistake, and never put to a meeting: { $refs }.
decisions-said = Newest first, including open and withdrawn proposals. { $days }.
interests-said-members = All members, whether or not they have made a declaration. As at { $day }.
interests-said-outside = Rulings on interests declared by members. As at { $day }.
interests-said-public = All members. Each interest is listed until six months after it ends. As at { $day }.
log-earlier-excluded = Decisions recorded before Quorate are not listed.
log-earlier-listed = Decisions recorded before Quorate are on the sheet “Before Quorate”, and are not in these totals.
log-earlier-said = As imported. These amounts are not in the log’s totals.
log-includes-disputed = Includes { $amount } that is disputed.
log-moves-said = Spending that was moved to another budget. The log lists it under the budget that pays now.
log-officer = An officer
log-other-years = Includes { $amount } that counts in another financial year.
log-said = Spending decisions, not payments. { $days }.
log-withheld = { $count ->
    [one] These totals exclude 1 confidential decision.
   *[other] These totals exclude { $count } confidential decisions.
}
meetings-no-confirmation = The committee’s current rules do not require a meeting to confirm the log.
meetings-said = Each decision is listed under the first meeting that made, ratified or noted it.
terms-said = Use the hash to check that a rules file matches the agreed version.
to-ratify-said = Longest overdue first. As at { $day }.

## Decisions: result

ended-carried = Carried
ended-deferred = Deferred
ended-disputed = In dispute
ended-inquorate = Not quorate
ended-lost = Not carried
ended-no-consensus = No consensus
ended-not-ratified = Not ratified
ended-referred = Referred
ended-tied = Tied
ended-undetermined = Not yet decided
ended-vetoed = Vetoed
result-carried = Carried
result-deferred = Deferred to the next meeting
result-disputed = Not agreed a second time, so referred to the dispute procedure
result-in-dispute = Disputed (announced as “{ $result }”)
result-in-dispute-unconfirmed = Disputed, and to be confirmed
result-inquorate = No decision: not quorate
result-lost = Not carried
result-no-consensus = No consensus, so it goes to a vote
result-not-ratified = Not ratified
result-overtaken = Reopened (announced as “{ $result }”)
result-rescinded = Rescinded
result-rescinded-by = Rescinded by { $ref }
result-referred = Not unanimous, so referred to the next meeting
result-tied = Tied, so not carried
result-undetermined = Not carried: information is missing
result-vetoed = Vetoed

## Decisions: status

outcome-is-declined = Signature declined
status-again = Reconsidered as { $ref }
status-before = Recorded before Quorate
status-corrected = Withdrawn and corrected as { $ref }
status-declined-ratification = Signature declined. Awaiting ratification
status-disputed = Disputed
status-final = Final
status-open = Open
status-ratification = Awaiting ratification
status-ratification-signature = Awaiting signature and ratification
status-signature = Awaiting signature
status-undecided = No decision
status-waits = Awaiting { $waits }
status-withdrawn = Withdrawn
waits-casting-vote = a casting vote
waits-member = a member’s answer about attendance
waits-ratification = ratification at the next meeting
waits-ruling = a ruling on an interest
waits-signature = a signature

## Decisions: title, method and ratification

delegated-how-alone = Urgent decision
due-ahead = Upcoming
due-late = Overdue
due-unknown = No meeting called yet
how-alone = Chair’s action
how-meeting-agreed = At a meeting, by consensus
how-meeting-uncounted = At a meeting, agreed
how-meeting-vote = At a meeting, by vote
how-planned = No vote: agreed in the plan
how-remote-agreed = Between meetings, by consensus
how-remote-vote = Between meetings, by vote
item-confidential = { $title } (confidential: { $reason })
minute-could-not-wait = Why it could not wait: { $reason }.
register-casting-vote = { $text }. Decided by casting vote

## Interests

conflict-asked-to-abstain = Asked to abstain
conflict-kind-financial = Financial
conflict-kind-indirect = Indirect
conflict-kind-personal = Personal
conflict-kind-professional = Professional
declared-send-alternate = must withdraw; { A($alternate) } can vote instead
declared-speak = can speak only
declared-take-part = can vote
declared-take-part-no-vote = can take part
interest-deputy-role = { CAP($alternate) } for { $roles }
declared-in-error = declared in error and withdrawn
declared-withdraw = must withdraw
interest-none-declared = Nothing to declare
interest-not-yet = No register entry yet
interest-pending = Declared, not yet published
interest-withheld = Declared, details withheld
not-a-member = Not a member
recorded-before = { $said } (recorded before Quorate)
ruling-at-meeting = Meeting on { $day }

## Deputies, proxies and attendance

acts-always = Until further notice
acts-as-alternate = { CAP($alternate) }
acts-as-proxy = Proxy
acts-until = Until { $last }
attendance-grid-former = { $seat } (former)
choice-abstain = Abstain
choice-against = Against
choice-for = For
offer-accepted = Accepted
offer-declined = Declined
offer-ended = Ended
offer-offered = Awaiting reply
proxy-instruction-free = Let them decide

## Financial log

committed-known = Already committed: { $amount }.
committed-replaced = This replaced { $ref }, which authorised more.
committed-unknown = The amount already committed has not been recorded.
log-added = Added: { $said }
log-change-added = Since the log was confirmed, { $ref } has been added, and counts { $now }.
log-change-amount = Since the log was confirmed, { $ref } has changed ({ $why }): it counted { $was }, and now counts { $now }.
log-change-budget = Since the log was confirmed, { $ref } has moved from { $was } to { $now }.
log-change-cost = Cost corrected to { $amount }
log-change-no-budget = no budget
log-change-removed = Since the log was confirmed, { $ref } has been taken out of this meeting’s record.
log-change-same-amount = Since the log was confirmed, { $ref } has changed ({ $why }). It still counts { $now }.
log-change-unconfirmed = { $ref } is still to be confirmed, so it does not count yet.
log-committed-known = Already committed: { $amount } (see { $ref }). Do not pay this decision’s amount on top of that.
log-committed-unknown = Money may already be committed (see { $ref }). Find out how much before paying.
log-cost-elsewhere = { $status }. The decision was for { $amount }. What still counts under it is in another year’s log
log-guide = Pay only if the status starts “{ status-final }” or “{ status-ratification }”, and no more than the decision was for. Deduct what was paid under a replaced decision.
log-listed-earlier = Also dealt with, but counted under an earlier meeting: { $refs }.
log-nil = Nil return
log-no-budget = No budget
log-no-meeting = Not reported to a meeting this year
log-refused-cost = { $status }. The decision was for { $amount }
log-replaced-cost = { $status }. The decision was for { $amount }. This part counts as committed, on top of its replacement
log-replaced-nothing = { $status }. The decision was for { $amount }. Do not pay it, and deduct anything already paid from its replacement
log-secretariat = The secretary
log-signatory = An authorised signatory
log-stopped = Also reported, but not counted here: money already committed under { $refs }.
log-stopped-heard = For { $refs }, only the money already committed was reported, in a meeting’s log.
log-unconfirmed = Log not confirmed for this meeting
log-unnamed = { $status }. No amount was stated
log-set-aside = Votes that were set aside are not in the figures: { $decisions }.
    .entry = { $count } in { $ref }
log-votes = { $how }: { $votes } for, { $needed } needed

## The workbook for earlier records

earlier-book = { $body }: records from before Quorate
earlier-column-actions-day = Agreed on
earlier-column-actions-due = By when
earlier-column-actions-title = Action
earlier-column-actions-who = Who
earlier-column-budgets-amount = Amount
earlier-column-budgets-begins = First day
earlier-column-budgets-decided = Decided so far
earlier-column-budgets-ends = Last day
earlier-column-budgets-source = Source
earlier-column-budgets-title = Budget
earlier-column-column = Column
earlier-column-decisions-amount = Amount
earlier-column-decisions-day = Decided on
earlier-column-decisions-ref = Reference
earlier-column-decisions-result = Result
earlier-column-decisions-title = Decision
earlier-column-interests-begins = Since
earlier-column-interests-declared = Declared on
earlier-column-interests-ends = Until
earlier-column-interests-kind = Type
earlier-column-interests-organisation = Organisation
earlier-column-interests-title = Interest
earlier-column-interests-who = Name
earlier-column-minutes-day = Meeting held on
earlier-column-minutes-link = Link to the minutes
earlier-column-needed = Required?
earlier-column-sheet = Sheet
earlier-column-takes = What to enter
earlier-example = Rows containing “Example:” are not imported.
earlier-example-actions-title = Example: write to the health board
earlier-example-actions-who = Ann Lee
earlier-example-budgets-source = Health board
earlier-example-budgets-title = Example: development fund
earlier-example-decisions-result = Carried
earlier-example-decisions-title = Example: buy a second ultrasound scanner
earlier-example-interests-kind = Financial
earlier-example-interests-organisation = Example Pharmacy Ltd
earlier-example-interests-title = Owns a third of the pharmacy
earlier-example-interests-who = Example: Ann Lee
earlier-example-minutes-link = Example: https://example.org/minutes.pdf
earlier-needed = Yes
earlier-not-needed = No
earlier-note-actions-day = The date of the meeting that agreed the action.
earlier-note-actions-due = The due date.
earlier-note-actions-title = What needs to be done.
earlier-note-actions-who = The person’s name as it appears in Slack.
earlier-note-budgets-amount = The total budget, in pounds.
earlier-note-budgets-begins = The first day the budget can be used.
earlier-note-budgets-decided = The amount already committed, in pounds.
earlier-note-budgets-ends = The last day the budget can be used.
earlier-note-budgets-source = Who provides the funding.
earlier-note-budgets-title = The name of the budget.
earlier-note-decisions-amount = The cost, in pounds.
earlier-note-decisions-day = The date, such as 1 April 2026 or 01/04/2026.
earlier-note-decisions-ref = Your own reference.
earlier-note-decisions-result = The result, in your own words.
earlier-note-decisions-title = What was decided.
earlier-note-interests-begins = The date the interest started.
earlier-note-interests-declared = The date the interest was declared.
earlier-note-interests-ends = The end date, if there is one.
earlier-note-interests-kind = Financial, professional, personal, indirect or nothing to declare.
earlier-note-interests-organisation = The organisation concerned.
earlier-note-interests-title = The nature of the interest. Leave empty only if there is nothing to declare.
earlier-note-interests-who = The member’s name as it appears in Slack.
earlier-note-minutes-day = The date of the meeting.
earlier-note-minutes-link = A link to the minutes, or where they are kept.
earlier-said-actions = Actions that are still open.
earlier-said-budgets = Current budgets.
earlier-said-decisions = Decisions made before Quorate. They are recorded as entered and are not recounted.
earlier-said-interests = Interests that members have declared.
earlier-said-minutes = Meetings whose minutes await approval. They will be on the next agenda.
earlier-said-notes = How to fill in each column. This sheet is not imported.
earlier-sheet-actions = Actions
earlier-sheet-budgets = Budgets
earlier-sheet-decisions = Decisions
earlier-sheet-interests = Interests
earlier-sheet-minutes = Minutes
earlier-sheet-notes = Notes

## A committee's own words for its chair and deputies

word-alternate = alternate
word-chair = chair
word-chairperson = chairperson
word-convener = convener
word-convenor = convenor
word-delegate = delegate
word-deputy = deputy
word-lead = lead
word-leader = leader
word-president = president
word-representative = representative
word-substitute = substitute

## Punctuation

colon = { $label }: { $said }
dash = { $first } – { $second }
full-stop = { $sentence }.
pair = { $first } { $second }

# Results that 0.2.0 did not have.
result-count-unusable = No decision: the count does not settle it
result-not-confirmed = No decision: not confirmed
result-undetermined-heading-confirmation = To be confirmed
waits-confirmation = confirmation of the record

# Statuses that 0.3.0 gave as "Final", or as awaiting only ratification.
waits-approval = approval by a member’s organisation
waits-receipts = members’ receipts
status-stopped = Do not spend or act on it. { $status }
status-unauthorised = Carried, but no spending is authorised
