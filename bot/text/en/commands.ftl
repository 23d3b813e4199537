### The command line.

## Explained

case-heading = { $name } (case { $number })
case-of = { $body }: { $source }
case-facts = The facts
case-found = Why
case-result = Result: { $result }.
case-agrees = The case expects this.
case-differs = The case expects something else: { $told }.
case-difference = { $key }: expected { $expected }, found { $got }
case-missing = { $file }: there is no case “{ $case }”; the file has { $count }, by name or by number.
case-missing-near = { $file }: there is no case “{ $case }”. Did you mean “{ $near }”?
case-several = { $file }: “{ $case }” could be several cases: { $cases }.
case-open = Open for votes from { $opened } to { $closed }
case-attempt = Times that the matter has been decided, this time included: { $attempt }
case-decided-by = Decided alone by: { $seat }
case-vacant = Vacant: { $seats }
case-doubled = Held by somebody who is counted in another seat: { $seats }
case-present = In the room: { $seats }
case-acting = Represented by { A($alternate) }: { $seats }
case-not-notified = Represented by { A($alternate) } who had not been notified: { $seats }
case-presiding = Who takes the chair: { $seats }
case-stands-in = Who takes the chair in place of the { $chair }: { $seats }
case-recused = Ruled to have a conflict: { $seats }
case-unruled = Declared a conflict on which nobody has ruled: { $seats }
case-lacks-authority = Needs authority before agreeing: { $seats }
case-position = { $organisation } wrote beforehand: { $choice }
case-objected = { $count ->
    [0] Members were asked whether they agree, and nobody objected
   *[other] Members were asked whether they agree, and these objected: { $seats }
 }
case-proxy = { $seat } gave a proxy to { $holder }: { $choice }
case-proxy-free = { $seat } gave a proxy to { $holder }, who is free to choose
case-voted = { $choice } ({ $count }): { $seats }
case-casting = Casting vote: { $choice }
case-casting-ended = { $why ->
    [declined] Casting vote: declined
    [lapsed] Casting vote: lapsed
   *[other] Casting vote: no one could give it
 }
case-signed = { $answer ->
    [yes] The signatory has signed
   *[other] The signatory has declined to sign
 }
case-ratified = { $answer ->
    [yes] The next meeting has ratified it
   *[other] The next meeting has refused to ratify it
 }
case-act = Act: { $act }, by { $by }
case-meeting-kind = Kind of meeting: { $kind }
case-given = Notice given: { $moment }
case-held = Held: { $moment }
case-notice-sum = Counted from { $counted_from }: { $count ->
    [days] { $days ->
        [one] one day
       *[other] { $days } days
     }, the day of the meeting included
    [working-days] { $days ->
        [one] one working day
       *[other] { $days } working days
     }, the day of the meeting included
    [working] { $days ->
        [one] one clear day
       *[other] { $days } clear days
     } of working days with neither end counted
   *[other] { $days ->
        [one] one clear day
       *[other] { $days } clear days
     } with neither end counted
 }, so { $earliest } is the earliest day.
case-span = From { $first } to { $last }
case-adopted = The terms were adopted on { $day }
case-chair-since = The { $chair } has been in office since { $day }
case-due = { $duty }: by the end of { $day }{ $cited }
case-lapsed = Left out, having missed too much: { $seats }

## Adopt

adopt-done = { $key }: adopted
adopt-there = { $key }: is here already, and stays as it is
adopt-none = Nothing was adopted. Correct this in the file, and run the command again.
adopt-team = --team “{ $team }” is not a workspace’s id: it begins with T, such as T0123ABCD. It stands in the address of Slack in a browser, after /client/

## Empty workbook

adopt-workbook = { $file }: the empty workbook is there. Fill it in, and run the command again without --workbook.
adopt-workbook-there = { $file }: is there already, and stays as it is
adopt-workbook-unnamed = No body in this file names a workbook. Write earlier: NAME.xlsx below one of them.

## Erase

erased = Erased from the record of { $body }, in { $places ->
    [one] one place
   *[other] { $places } places
}. The reason stays on record.
replay-no-body = There is no body “{ $body }” in this database.

## Publish

publish-not-yet = { $body } has not said that its decisions may be published. Whoever is in charge of it does that in Slack, with /quorate publish.
site-home = Decisions
site-other = English
site-skip = Skip to the content
site-votes = For { $for }, against { $against }, abstained { $abstained }, no answer { $silent }. { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed.

## Records

verified-before = { $count ->
    [one] One decision was recorded before Quorate. It stands as it was written down, and is not counted again.
   *[other] { $count } decisions were recorded before Quorate. They stand as they were written down, and are not counted again.
 }
exported = { $file } is written. It names people and how they voted: give it to an auditor only.
no-such-folder = There is no folder { $folder }.

## Replay

replay-heading = Past decisions under the draft: { $title } ({ $source })
replay-blanks = Blanks that the draft leaves open: { $blanks }
replay-cannot = It was: { $result }. The draft cannot decide it: { $why }
replay-result = It was: { $then }. It would be: { $now }.
replay-quorum = Quorum: { $then }; it would be { $now }.
replay-present = Counted to the quorum: { $then }; it would be { $now }.
replay-needed = Votes for needed: { $then }; it would be { $now }.
replay-base = Share taken of: { $then }; it would be { $now }.
replay-for = Votes for: { $then }; it would be { $now }.
replay-against = Votes against: { $then }; it would be { $now }.
replay-none = no number
replay-secret = { $count ->
    [one] One more is left out: its terms never show how anybody voted.
   *[other] { $count } more are left out: their terms never show how anybody voted.
}
replay-summary = { $count ->
    [0] The body has decided nothing yet.
    [one] One past decision, and { $differ ->
        [0] it would be the same.
       *[other] it would differ.
     }
   *[other] { $count } past decisions: { $differ ->
        [0] each would be the same.
        [one] one would differ.
       *[other] { $differ } would differ.
     }
 }

## Whatif

whatif-heading = What if: { $ref }
whatif-as-it-is = As it is: { $result }.
whatif-if = If it were so:
whatif-alone = If these were the only votes:
whatif-no-ballot = no vote
whatif-recused = ruled to have a conflict: { $seats }
whatif-secret = How people voted on { $ref } is secret until it closes, or for good where its terms say so, and so is what follows from it. Add --alone to count only the votes that you give.
whatif-no-decision = “{ $name }” is not about a decision, so nobody votes there.
whatif-unclear = “{ $word }” cannot be read: please write a seat, =, and { $choices }, such as lead=for.
whatif-unclear-near = “{ $word }” cannot be read: please write a seat, =, and { $choices }. Did you mean “{ $near }”?
whatif-twice = “{ $seat }” has two votes here: please give one.
whatif-no-seat = “{ $seat }” is not a seat of: { $body }.
whatif-no-seat-near = “{ $seat }” is not a seat of: { $body }. Did you mean “{ $near }”?
