### The command line.

## quorate explain

case-heading = { $name } (case { $number })
case-of = { $body }: { $source }
case-facts = Facts
case-result = Result: { $result }.
case-agrees = This is the expected result.
case-differs = This is not the expected result: { $told }.
case-difference = { $key }: expected { $expected }, found { $got }
case-missing = { $file }: there is no case “{ $case }”. Give a case’s name, or a number from 1 to { $count }.
case-missing-near = { $file }: there is no case “{ $case }”. Did you mean “{ $near }”?
case-several = { $file }: “{ $case }” matches several cases: { $cases }.
case-open = Voting open from { $opened } to { $closed }
case-attempt = Attempt: { $attempt }
case-decided-by = Chair’s action by: { $seat }
case-vacant = Vacant: { $seats }
case-doubled = Filled by someone already counted in another role: { $seats }
case-present = Present: { $seats }
case-acting = Represented by { A($alternate) }: { $seats }
case-not-notified = Represented by { A($alternate) } not named in advance: { $seats }
case-presiding = In the chair: { $seats }
case-stands-in = In the chair for the { $chair }: { $seats }
case-recused = Barred by an interest: { $seats }
case-unruled = Declared an interest, ruling awaited: { $seats }
case-lacks-authority = Needs authority before agreeing: { $seats }
case-position = Written position of { $organisation }: { $choice }
case-objected = { $count ->
    [0] Consensus was sought, and no one objected
   *[other] Consensus was sought, and these members objected: { $seats }
 }
case-proxy = { $seat } gave a proxy to { $holder }: { $choice }
    .unheld = { $seat } lodged a proxy vote: { $choice }
case-proxy-free = { $seat } gave a proxy to { $holder }, who is free to choose
case-voted = { $choice } ({ $count }): { $seats }
case-entry-unconfirmed = The record has not been confirmed
case-entry-refused = The record was refused or withdrawn
case-casting = Casting vote: { $choice }
case-casting-ended = { $why ->
    [declined] Casting vote: declined
    [lapsed] Casting vote: lapsed
   *[other] Casting vote: no one could give it
 }
case-signed = { $answer ->
    [yes] The signatory signed
   *[other] The signatory declined to sign
 }
case-ratified = { $answer ->
    [yes] Ratified at the next meeting
   *[other] Not ratified at the next meeting
 }
case-act = Action: { $act }, by { $by }
case-meeting-kind = Type of meeting: { $kind }
case-given = Notice given: { $moment }
case-held = Held: { $moment }
case-notice-sum = Counted from { $counted_from }: { $count ->
    [days] { $days ->
        [one] 1 day
       *[other] { $days } days
     }, including the day of the meeting
    [working-days] { $days ->
        [one] 1 working day
       *[other] { $days } working days
     }, including the day of the meeting
    [working] { $days ->
        [one] 1 clear working day
       *[other] { $days } clear working days
     }
   *[other] { $days ->
        [one] 1 clear day
       *[other] { $days } clear days
     }
 }. The earliest date is { $earliest }.
case-span = From { $first } to { $last }
case-adopted = The terms of reference were adopted on { $day }
case-chair-since = The { $chair } has been in office since { $day }
case-due = { $duty }: by the end of { $day }{ $cited }
case-lapsed = Not counted after repeated absence: { $seats }

## quorate adopt

adopt-done = { $key }: adopted
adopt-there = { $key }: already exists, not changed
adopt-none = Nothing was adopted. Correct the file and run the command again.
adopt-lint = { $problem }. For details, run: { $command }
adopt-team = --team “{ $team }” is not a workspace ID, such as T0123ABCD. Open Slack in a browser and copy it from the address, after /client/
adopt-workbook = { $file }: empty workbook created. Fill it in, then run the command again without --workbook.
adopt-workbook-unnamed = No committee in this file names a workbook. Add earlier: NAME.xlsx to one of them.

## quorate erase

erased = Erased from the record of { $body } in { $places ->
    [one] 1 place
   *[other] { $places } places
 }. The reason stays on record.

## quorate publish

publish-not-yet = { $body } has not turned on publishing. Its Chair or secretary can do that in Slack with /quorate publish.
site-home = Decisions
site-other = English
site-skip = Skip to content
site-votes = { $for } for, { $against } against, { $abstained } abstained, { $silent } did not vote ({ $needed } of { $base } needed).

## quorate verify and export

verified-before = { $count ->
    [one] 1 decision predates Quorate. It is kept as imported and was not recounted.
   *[other] { $count } decisions predate Quorate. They are kept as imported and were not recounted.
 }
exported = Created { $file }. It names people and shows how they voted, so give it only to an auditor.

## quorate replay

replay-no-body = There is no committee “{ $body }” in this database.
replay-heading = Past decisions under the draft: { $title } ({ $source })
replay-blanks = Blanks not filled in the draft: { $blanks }
replay-cannot = Recorded: { $result }. The draft cannot decide it: { $why }
replay-result = Recorded: { $then }. Under the draft: { $now }.
replay-quorum = Quorum: { $then }; it would be { $now }.
replay-present = Counted towards the quorum: { $then }; it would be { $now }.
replay-needed = Needed in favour: { $then }; it would be { $now }.
replay-base = Total for the majority: { $then }; it would be { $now }.
replay-for = Votes for: { $then }; it would be { $now }.
replay-against = Votes against: { $then }; it would be { $now }.
replay-none = none
replay-secret = { $count ->
    [one] 1 more is left out because its votes are secret.
   *[other] { $count } more are left out because their votes are secret.
 }
replay-summary = { $count ->
    [0] The committee has made no decisions yet.
    [one] 1 past decision: { $differ ->
        [0] it would be the same.
       *[other] it would differ.
     }
   *[other] { $count } past decisions: { $differ ->
        [0] all would be the same.
       *[other] { $differ } would differ.
     }
 }

## quorate whatif

whatif-heading = What if: { $ref }
whatif-as-it-is = Current result: { $result }.
whatif-if = With these changes:
whatif-alone = If these were the only votes:
whatif-no-ballot = no vote
whatif-recused = barred by an interest: { $seats }
whatif-secret = The votes on { $ref } are secret, so no result can be shown. Add --alone to count only the votes that you give.
whatif-no-decision = “{ $name }” is not a case about a decision, so it has no votes.
whatif-unclear = “{ $word }” is not a vote. Write a role, = and { $choices }, such as lead=for.
whatif-unclear-near = “{ $word }” is not a vote. Write a role, = and { $choices }. Did you mean “{ $near }”?
whatif-twice = “{ $seat }” is given two votes. Give only one.
whatif-no-seat = “{ $seat }” is not a role in { $body }.
whatif-no-seat-near = “{ $seat }” is not a role in { $body }. Did you mean “{ $near }”?
