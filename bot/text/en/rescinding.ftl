### Rescinding a decision

## Forms

button-rescind = Move to rescind
rescind-title = Rescind: { $title }
rescind-text = That decision { $ref } ({ $title }) is rescinded.
rescind-no-meeting = No meeting is planned. Once one is, you can add this motion to its agenda.
relation-question = What happens to { $ref } if this is carried?
relation-replaces = This replaces it
relation-rescinds = This rescinds it
    .hint = Rescinding needs the same majority as that decision, and no signature.
relation-separate = It still stands, and this is new
relation-whole-cost = Enter the whole cost, including anything already spent.
rescinded-question = Which decision does this rescind?
    .none = None of these
same-matter-rescinds = Yes, and it rescinds { $ref }
    .gloss = If this is carried, that decision ends.
    .money = If this is carried, spending on the { $amount } must stop.
put-option-replaces = Replaces { $ref }: { $title }
put-option-rescinds = Rescinds { $ref }: { $title }

## The rescission

card-kind-rescinds = Decision to rescind, taken { $channel }
card-rescinds = This rescinds { $ref }: { $title }.
card-would-rescind = If carried, this rescinds { $ref }: { $title }.
card-did-not-rescind = This was a proposal to rescind { $ref }: { $title }.
rescission-final = { $ref } is rescinded.
rescission-stop = Do not act or spend on { $ref }.
rescission-to-ratify = The next meeting is asked to ratify this.
rescission-to-ratify-on = The meeting on { $date } is asked to ratify this.
rescission-if-refused = { $money ->
    [yes] If it does not, spending needs a new vote.
   *[no] If it does not, going ahead needs a new vote.
 }
rescission-in-doubt = Do not act or spend on { $ref } meanwhile.
rescission-not-ratified = Rescission not ratified
rescission-stays-stopped = { $decision } stays stopped.
rescission-refusal = The rescinded decision stays stopped
minute-rescission-refused = This does not restore the decision that was rescinded.
minute-continues = This motion was put in place of { $ref }.
minute-rescinds = This was a motion to rescind { $ref }.
finding-rescinds = Rescinding needs the same majority as the earlier decision, and no signature

## The rescinded decision

outcome-is-rescinded = Rescinded
result-rescinded = Rescinded
result-rescinded-by = Rescinded by { $ref }
rescinded-by = This decision was rescinded by { $ref }.
signed-rescinded = Stop: decision rescinded
paper-short-rescinded = Later rescinded:
minute-log-rescinded = Ratified, then rescinded

## Refusals

finding-rescinded = This decision was rescinded by { $ref }
    .next = To go ahead, the committee must make a new decision.
finding-nothing-to-rescind = That decision isn’t in force, so it can’t be rescinded
    .next = Check the Decision log for what has taken its place.
finding-rescinding-alone = Only the committee can rescind a decision
    .next = Start a vote, or put a motion at a meeting.
finding-rescinding-no-spending = A proposal to rescind a decision can’t authorise spending
    .next = Any spending needs a proposal of its own.
finding-rescinding-has-cost = Enter 0, or leave this blank. Rescinding a decision has no cost of its own
finding-rescinded-unanswered = Choose which decision this rescinds

## Which decision a vote or motion replaces

replaced-question = Does this replace another decision?
    .hint = Separate costs are added together. A replacement’s cost is the whole cost, including anything already spent.
    .none = No, it’s a separate decision
    .later = { $ref } came later and replaced this: { $title }
referral-question = Does this continue a referred motion?
    .hint = If so, it replaces that motion, whose failed attempts still count. If not, the referral stands.
    .option = Continues { $ref } of { $date }: { $title }
referral-or-replaced-question = Does this continue a referral or replace a decision?
    .hint = Continuing a referral keeps its failed attempts. A replacement’s cost includes anything already spent.
finding-replaced-unanswered = Choose whether this replaces another decision
same-matter-beside = Also on this agenda:
same-matter-numbered = { $title } (item { $number }, agenda of { $date })
same-matter-no-interests = They are now linked. No result has changed.
    .open = Are these the same matter? If so, they will be linked.
    .denied = { $who } says these are different matters. If they’re the same, they will be linked.
same-matter-later = Business since this meeting:
same-matter-overtaken = Yes, and { $ref } replaced this
    .gloss = Only that decision counts. This goes in the item’s notes.
overtaken-note = After the meeting, { $ref } replaced this motion.
    .agreed = Motion agreed:
    .put = Motion put to a vote:
    .cost = Cost: { $amount }.
    .lost = It was not carried, because it had fewer votes than the rules require.
overtaken-done = The motion is now in its item’s notes, for the minutes. It isn’t counted as a decision or as spending. { $ref } is unchanged.
same-matter-all-stand = Yes, and those decisions all still stand
    .gloss = This is in addition to them.
same-matter-both = Yes, and { $ref } is in addition
    .gloss = Both decisions apply, and any costs are added together.
