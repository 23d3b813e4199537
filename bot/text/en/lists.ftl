### Files and lists of people that are imported.

## Why a file was not read

list-file-unpacks-too-large = Copy the table into a new workbook. This one unzips to more than { $limit } MB.
list-file-too-complex = Copy the table into a new workbook. This one has more than { $limit } pieces of text and formatting.
list-file-too-many-sheets = Remove the sheets that aren’t needed. A workbook can have up to { $limit } sheets.
list-file-too-many-cells = Remove what isn’t needed. A file can have up to { $limit } filled cells.
list-file-too-much-text = Remove what isn’t needed. A file can have up to { $limit } characters of text.
list-file-cell-too-long = Shorten the longest cell in row { $row }. A cell can have up to { $limit } characters.
list-file-too-wide = Remove the extra columns in row { $row }. A table can have up to { $limit } columns.
list-file-too-long = Shorten the table, or remove its empty rows. Nothing can be below row { $limit }.
list-file-strict = Save the file as an Excel Workbook (.xlsx). Quorate can’t read the Strict Open XML format.
list-file-damaged = Open the workbook and save a new copy as .xlsx. This file is damaged or incomplete.
list-file-sheet = Sheet: { $sheet }
list-file-too-many-rows = Shorten the list. It can have up to { $limit } rows, including headings.

## Who has a vote

list-organisations = Organisations with a vote
    .hint = One per line. Each has 1 vote.
list-tick-voters = Who has a vote?
    .more = Who else has a vote?
list-choose-members = Who is a member without a vote?
list-choose-attendees = Who only attends?
    .hint = Include a secretary or signatory who is not a member. Anyone you don’t choose is left out.
list-struck-out = Struck out
list-row-number = Row { $row }
list-left-out = Left out: { $who }
list-unread = Words not used: { $rows }. If someone is missing, tap Edit list and put one person on each line.
button-setup-voters = Change who votes
finding-list-two-parts = Choose each person only once: as a voter, a member without a vote, or someone who attends
finding-row-place-unsuited = { $part ->
    [votes] Row { $row }: choose a role with a vote. “{ $name }” has none
    [member] Row { $row }: choose a role for a member without a vote, instead of “{ $name }”
   *[attends] Row { $row }: choose a role for someone who only attends. “{ $name }” is a member’s role
 }

## Checking a list of people

finding-row-standing-unclear = Row { $row }: check that { $name } holds this role now. The list says “{ $words }”
finding-row-non-voting = Row { $row }: check that { $name } holds this role, which has a vote. The list says “{ $words }”
finding-row-struck-out = Row { $row }: check that { $name } holds this role now. Part of the row is struck out
finding-list-names-nobody = No current member was found in this list
    .next = Put roles in a column headed Role, and names in a column headed Name.
finding-row-two-roles = Row { $row }: “{ $name }” seems to name two roles. One is “{ $near }”
finding-row-place-vacant = Row { $row }: an earlier row says that this role is vacant
list-both = Keep each of them, and add to this role’s number
list-role-hint = If the role is missing, add it under Members in Your rules.
list-add-address = If they aren’t in Slack, choose Edit list and add their own email address.
list-former = Skipped, because they have left: { $rows }
list-deputies = Skipped, because they are deputies: { $rows }
list-row = { $text } (row { $row })
list-more-rows = other rows: { $rows }
list-row-range = { $first } to { $last }
list-hidden-rows = Hidden rows not used: { $rows }
list-column = column { $letter }
list-end-columns = Used only to find who has left, and not saved: { $names }
list-comments = Comments not used: { $places }
list-comment-cells = { $count ->
    [one] column { $column }, row { $rows }
   *[other] column { $column }, rows { $rows }
 }
list-other-sheets = Sheets not used: { $names }
list-repeated = Skipped, because another row gives them a role: { $rows }
list-undated = Not saved as start dates: { $rows }
list-read-as = Read as { $role }: { $titles }
list-new-voting = New roles with a vote: { $titles }
list-new-attending = New roles without a vote: { $titles }
list-new-roles-hint = If a new role is wrong, tap Edit list and delete its title.
list-ask-chair = Choose who chairs
list-ask-vacancies = How many vacancies does the committee have?
list-ask-namesake = Which belongs to someone who isn’t in Slack?
list-not-listed = No one in this list
list-retitle = Change a title
list-title = Office or title of { $name }
    .hint = For example, Treasurer. Leave it empty to keep what the list says.
list-same-person = Neither: it’s one person
list-vacancies = { $count ->
    [0] No vacancies
    [one] 1 vacancy
   *[other] { $count } vacancies
 }
list-vacancies-hint = Members listed: { $count }. Members in your rules: { $places }. The rules will change to match your answer, which can change the quorum.
    .spare = No one is listed as { $role }. That role counts as a vacancy, or is removed if there is none for it.

## A list that supplies its own titles and organisations

setup-blank-listed = Leave this blank if you’ll paste your membership list.
list-own-organisations = Organisations with 1 vote each: { $count }
list-own-clusters = Who are the Cluster Leads?
    .hint = They share 1 vote.
list-own-organisation = Which organisation does this member vote for? { $who }
list-own-employer = Which organisation is this member from? { $who }
list-own-no-organisation = None of these
finding-list-clusters-apart = Give the Cluster Leads one organisation, because they share 1 vote. To rename it, tap Change who votes
list-own-lead = Who casts the vote of { $organisation }?
    .hint = If they don’t vote, its other members who vote must agree.
list-own-partner-ccg = Which organisation is the NHS partner?
list-own-partner-council = Which organisation is the council partner?
list-own-chair = Who is the { CAP($chair) }?
list-own-vice-chair = Who is the Vice-Chair?
list-own-first-alternate = Who takes turns to chair?
list-own-second-alternate = With which other member?
list-own-attending = { $role } (in attendance)
list-own-unlisted = Not in this list, so their roles are removed: { $who }
finding-list-unanswered = A question about the list has no answer
    .next = Answer it, then save the list.
finding-list-no-voters = Give at least one member a vote
finding-list-partner-without-vote = Give a vote to a member from each partner
finding-list-same-partner = Choose a different organisation for each partner
finding-list-same-officer = Choose a different member for each office

## Letterheads

letterhead-too-much-text = Remove all but the letterhead itself. The file has { $size } MB of text and formatting and the limit is { $most } MB.

## People in a list or file who take part by email

invitee-option = { $name }, by email
invitee-list = Taking part by email: { $who }
invitee-office = { CAP($office) }, by email
adopt-by-email = To add someone by email, take their row out of the list, and write { $example } beside their role in the YAML file.
finding-row-officer-outside = Row { $row }: how will { $name } take part without Slack?
finding-row-email-taken = Row { $row }: { $email } also belongs to someone with another name. Each person needs their own address
finding-invitee-unreadable = Check the name and email address of “{ $name }” ({ $email }). A name can’t have digits or be an address
finding-invitee-in-slack = Choose the Slack account of { $name } ({ $id }), or add a middle name if this is someone else
finding-invitee-address-taken = Enter a different address for each person. { $email } belongs to someone with another name
finding-approver-not-in-slack = Choose a { $chair } and a secretary who use Slack, so that they can approve the set-up. You can change them afterwards
