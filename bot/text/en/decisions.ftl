## Results

result-check = Check words: { $check }. Write them down, and nobody can alter this record without your noticing.
result-carried = Carried
result-carried-waiting = Carried, but not final: it still needs { $waits }
result-carried-heading = Carried, not yet final
result-alone = Decided urgently
result-tied-heading = Tied, waiting for the casting vote
result-lost = Not carried
result-lost-waiting = Not carried
result-inquorate = No decision, as there was no quorum
result-inquorate-waiting = No decision, as there was no quorum
result-tied = Not carried, as the votes were tied
result-tied-ended = { $why ->
    [declined] Not carried, as the votes were tied and the casting vote was declined
    [lapsed] Not carried, as the votes were tied and the casting vote lapsed
   *[other] Not carried, as the votes were tied and no one could give the casting vote
 }
result-tied-waiting = Tied: it now needs { $waits }
result-no-consensus = Not agreed by all, so it needs a vote
result-no-consensus-waiting = Not agreed by all, so it needs a vote
result-referred = Not agreed by all, so it goes to the next meeting
result-referred-waiting = Not agreed by all, so it goes to the next meeting
result-disputed = Not agreed a second time, so it goes to the dispute procedure
result-disputed-waiting = Not agreed a second time, so it goes to the dispute procedure
result-deferred = Deferred to the next meeting
result-deferred-waiting = Deferred to the next meeting
result-not-ratified = Not ratified, so the decision has ended
result-not-ratified-waiting = Not ratified, so the decision has ended
result-undetermined = Not carried, as a fact is missing
result-undetermined-waiting = Not decided yet: it still needs { $waits }
result-undetermined-heading-member = Not decided yet, waiting for a member’s answer
result-undetermined-heading-signature = Not decided yet, waiting for a signature
result-undetermined-heading = Not decided yet, waiting for a ruling
result-withdrawn = Withdrawn
result-in-dispute = Disputed (announced as “{ $result }”)
result-overtaken = Opened again since (announced as “{ $result }”)

## Buttons

button-for = For
button-against = Against
button-abstain = Abstain
button-for-long = Vote for { $ref }
button-against-long = Vote against { $ref }
button-abstain-long = Abstain on { $ref }
button-conflict = Declare a conflict
button-alternate = Send { A($alternate) }
button-proxy = Give a proxy
button-needed = What is still needed?
button-about = { $label } ({ $ref })
button-take-part = Take part and vote
button-speak = Speak, but not vote
button-withdraw-member = Leave, and not vote
button-count-in = Count them
button-count-out = Leave them out
button-send-alternate = Leave, and let { A($alternate) } vote
button-may-vote = May vote
button-may-speak = May speak, not vote
button-must-take-no-part = Must take no part
button-let-alternate-vote = { CAP(A($alternate)) } may vote instead
button-alternate-accept = Accept
button-alternate-decline = Decline
button-proxy-accept = Accept
button-proxy-decline = Decline
button-proxy-revoke = Take the proxy back
button-sign = Sign
button-decline-signature = Decline to sign
button-ratified = Ratified
button-not-ratified = Not ratified
button-explain = Explain
button-open = Open a decision
button-withdraw-decision = Withdraw this decision

## A decision in few words

named-money = “{ $title }” ({ $amount })
the-chair = the { $chair }
lines-and-more = and { $count } more
names-and-more = { $names } and { $count } others

## The card in the channel

card-vote-by-text = Vote by { $moment }.
card-no-deadline = No date is set for the end of voting.
must-number = { $unit ->
    [organisation] { $needed } of the { $base } organisations must vote for it.
   *[other] { $needed } of the { $base } members must vote for it.
 }
must-all = { $unit ->
    [organisation] { $base ->
        [2] Both partners must vote for it.
       *[other] All { $base } partners must vote for it.
     }
   *[other] All { $base } members must vote for it.
 }
must-share = { CAP($share) } must be for it.
must-plan = This is in the agreed plan, so it goes to the next meeting for ratification without a vote.
card-call-vote-by = Any member can call a vote until { $moment }.
receipt-no-vote = Your vote counts only if a member calls a vote.
card-voted = { $unit ->
    [organisation] { $voted } of { $all } organisations { $voted ->
        [one] has
       *[other] have
     } voted.
   *[other] { $voted } of { $all } { $voted ->
        [one] has
       *[other] have
     } voted.
 }
card-answered = { $unit ->
    [organisation] { $voted } of { $all } organisations { $voted ->
        [one] has
       *[other] have
     } answered.
   *[other] { $voted } of { $all } { $voted ->
        [one] has
       *[other] have
     } answered.
 }
card-proxies-outstanding = Still to be cast by proxy: { $seats }.
card-votes-outstanding = Still to vote: { $seats }.
card-there = { $unit ->
    [organisation] { $voted } of the { $all } organisations here { $voted ->
        [one] has
       *[other] have
     } voted.
   *[other] { $voted } of the { $all } members here { $voted ->
        [one] has
       *[other] have
     } voted.
 }
quorum-reached = There is a quorum.
quorum-not-yet = There is no quorum yet.
quorum-short = There is no quorum yet: it needs { $missing }.
quorum-short-heads = { $heads ->
    [one] one more member
   *[other] { $heads } more members
 }
quorum-short-heads-there = { $heads ->
    [one] one more member here
   *[other] { $heads } more members here
 }
quorum-short-among = { $heads }, among them { $offices }
quorum-short-office = { $offices } (or { A($alternate) })
quorum-short-office-sent = { A($alternate) } in place of { $offices }
quorum-short-office-out = This cannot be decided yet: { $offices } must take part, and may not vote because of a conflict. A new ruling can let { A($alternate) } vote instead.
card-conflict = Conflict declared by { $who }: waiting for a ruling.
card-recused = { $who } may not vote, because of a conflict.
card-recused-sent = { CAP(A($alternate)) } who is free of the conflict may vote in place of { $who }.
card-money = { $who } says that this commits money.
card-extended = Too few had voted by the first deadline for a quorum, so voting stays open for longer.
card-cast-label = Votes so far:
card-about = { $ref }. { $class } decision, opened by { $who }.
card-about-none = { $ref }. { $class } decision, opened by { $who }, who says that it commits no money.
card-alone = { $ref }. Decided urgently by { $who }, alone.
card-how = To vote, open this message and tap a button.
card-again = This decides { $ref }, “{ $title }”, again.
card-ends-dispute = This vote ends the dispute about { $ref }, “{ $title }”.
card-again-in-force = That decision stays in force unless this one is carried.
card-again-unchanged = This vote did not change that decision.
card-again-committed = Money committed before ratification was refused still counts. Any amount here is in addition.
card-again-halted = That decision goes no further while this one stands.
card-signed = Signed by { $who } on { $date }.
card-not-signed = { $who } declined to sign on { $date }.
card-ratified = Ratified on { $date }.
card-not-ratified = Not ratified, on { $date }.
card-withdrawn = Withdrawn before it was decided. No vote counts.

## What else is known of a decision, on the pages about it

card-kind = { $class } decision, taken { $channel }
card-kind-none = { $class } decision, taken { $channel }. It commits no money, says { $who }
card-kind-money = { $class } decision, taken { $channel }: { $amount }
card-opened-by = Opened by { $who } on { $date }.
card-plan = Line in the plan: { $plan }
card-reason = Why now: { $reason }
vote-may-change = You can change your vote until then.
vote-stands = You cannot change your vote once you have cast it.
shown-after-the-close = Nobody’s choice is shown before then.
shown-as-cast = Choices are shown as they are cast.
shown-never = Nobody’s choice is shown, then or later.
card-closed = Voting closed on { $moment }.
card-closed-early = Voting closed early, on { $moment }: { $why ->
    [all-answered] everybody who may vote had answered
   *[outcome-certain] nothing could change the result any longer
 }{ $cited }.
card-votes = For { $for }, against { $against }, abstained { $abstain }.
card-votes-needed = { $tally } { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed.

declared-label = Interests declared:
declared = { $seat } ({ $ruling })
declared-alternate = { $seat }, by the { $alternate } ({ $ruling })
declared-take-part = may vote
declared-speak = may speak, but not vote
declared-withdraw = takes no part
declared-send-alternate = takes no part; { A($alternate) } may vote instead
declared-asked = declared nothing; was asked to abstain, and may speak
declared-asked-no-more = was asked to abstain, and may vote after all
declared-unruled = waiting for a ruling
ruled-late-in = counted, with any vote
ruled-late-out = left out, with any vote

card-carries-label = What carries it:
carries-number = at least { $needed } of { $base }: { $share }
carries-in-the-plan = it was agreed in the plan already, so the next meeting ratifies it instead of a vote; if a member calls a vote, { $rule }
carries-otherwise = the rule of the terms for this kind of decision
carries-then = { CAP($rule) }{ $cited }. Then it needs { $then }.
carries-alone = { CAP($rule) }{ $cited }.
share-at-least = { $share } of { $base }
share-more-than = more than { $share } of { $base }
share-all-of = all of { $base }
share-together = { $sets } together: { $share }
share-number = at least { $number } votes for
base-eligible-seat = the members
base-eligible-seat-fewer = the members who may vote
base-eligible-organisation = the organisations that may vote
base-entitled-seat = those with a vote
base-entitled-organisation = the partners with a vote
base-votes_cast-seat = the votes cast
base-votes_cast-organisation = the organisations’ votes cast
base-in_post-seat = the members
base-in_post-organisation = the members
base-other = those who count
class-in-the-plan = ratified at the next meeting
class-with-signature = { $share }, and a signatory

## The result in the channel

result-heading = { $result }: { $title }, { $amount }
result-not-yet = { $decision } has no result: it is still open, or was withdrawn.
result-why = Why
result-votes = Who voted how
result-declared = Interests declared
result-money = Said to commit money
result-uncounted = Not counted
result-silent = Did not answer
result-not-there = Not at the meeting
result-next = What happens next
not-met = Not met: { $said }
before-tie-break = On the ordinary votes alone: { $said }
result-office-out = { $seats } had to take part (or send { A($alternate) }), and could not because of a conflict{ $cited }.
result-line = { $seat }: { $choice }
result-line-alternate = { $seat }: { $choice } (through { A($alternate) })
result-line-proxy = { $seat }: { $choice } (by proxy)
result-line-since = (Took this seat after the vote was opened.)
result-line-reason = { $said }: “{ $reason }”
result-line-by = { $who } ({ $seat }): { $choice }
result-line-alternate-by = { $who } ({ $seat }, { $alternate }): { $choice }
result-line-proxy-by = { $who } ({ $seat }, by proxy): { $choice }
result-recused = { $seat }: ruled to have a conflict
result-vacant = { $seat }: vacant
result-doubled = { $seat }: its holder counts in another seat
result-uncounted-line = { $seat }: { $why }
next-signature = An authorised signatory has to sign it. Until then it takes no effect, and no money may be committed.
next-signature-of = { $who } has to sign it. Until then it takes no effect, and no money may be committed.
next-earlier-stands = This does not change the earlier decision, { $ref }.
next-signature-declined = { $who } has declined to sign. Until it is signed it takes no effect, and no money may be committed.
nobody-signs = Nobody in post may sign it. { $count ->
    [0] { $body } has to name a signatory.
   *[other] A signatory for { $body } can be named by { $who }.
 } Until it is signed it takes no effect, and no money may be committed.
next-ratification = The next meeting has to ratify it, or the decision ends.
next-ratification-when = The meeting on { $date } has to ratify it, or the decision ends.
next-ratification-asked = The meeting on { $date } has been asked to ratify it. If it refuses, the decision ends.
next-ratification-ruling = The meeting on { $date } has answered. Its answer depends on a ruling on a declared conflict ({ $seats }), for which { $who } has been asked. Until then it is not ratified.
next-ratification-ruling-nobody = The meeting on { $date } has answered. Its answer depends on a ruling on a declared conflict ({ $seats }), and nobody is left who may rule. The next meeting is asked again.
next-provisional = Until then it takes effect provisionally.
next-casting-vote = { CAP($who) } is asked for the casting vote.
next-casting-vote-over = The casting vote can no longer be given, so the proposal is not carried.
next-presence = A member had given a proxy, and was recorded as being there by somebody else. They have been asked: the proxy counts only if they were not there. Nothing may be carried out until they answer.
next-member = Somebody acted for a member who had not named them. The member has been asked whether they sent them. Nothing may be carried out until they answer.
next-ruling = The result depends on a declared conflict, and { $who } has been asked to rule on it. Nothing may be carried out until then.
next-ruling-nobody = Nobody is left who may rule on the declared conflict, so nothing may be carried out. It can be opened again as a new decision.
next-nothing-carried = Nothing else is needed. It may be carried out.
next-lost = Nothing is to be carried out. It can be opened again as a new decision.
next-inquorate = Nothing is to be carried out. It can go to the next meeting, or be opened again.
next-tied = Nothing is to be carried out. It can be opened again as a new decision.
next-no-consensus = It can now be put to the vote.
next-referred = It goes on the agenda of the next meeting.
next-disputed = It now follows the dispute procedure of the agreement.
next-deferred = It goes on the agenda of the next meeting, once the missing authority has been given.
next-not-ratified = Nothing more is to be carried out. What was already done stays on record.
next-undetermined = Nothing is to be carried out until the missing fact is known.
votes-objected = { $count ->
    [one] { $seats } has objected to the vote that was recorded for them.
   *[other] { $seats } have objected to the votes that were recorded for them.
}
votes-objected-stands = { $count ->
    [one] Without that vote it would have ended the same way, so the result stands.
   *[other] Without those votes it would have ended the same way, so the result stands.
}
votes-objected-disputed = { $count ->
    [one] Without that vote
   *[other] Without those votes
} it would have ended differently, so it is disputed: nobody should act on it, sign it or ratify it.
counts-denied = { $count ->
    [one] { $seats } says that the record of them at the meeting is wrong.
   *[other] { $seats } say that the record of them at the meeting is wrong.
}
ratification-fallen = Without them that meeting could not have ratified this, so the next meeting is asked.
counts-denied-stands = It would have ended the same way without them, so the result stands.
counts-denied-disputed = It would have ended differently without them, so it is disputed: nobody should act on it, sign it or ratify it.
dispute-ends = { $count ->
    [one] This is settled if the objection is withdrawn, or the matter is opened again as a new decision.
   *[other] This is settled if enough of the objections are withdrawn, or the matter is opened again as a new decision.
}
dispute-ends-meeting = { $count ->
    [one] This is settled if the objection is withdrawn, if a meeting refuses to ratify it, or if the matter is opened again as a new decision.
   *[other] This is settled if enough of the objections are withdrawn, if a meeting refuses to ratify it, or if the matter is opened again as a new decision.
}
dispute-again = The matter has been opened again: { $ref }.
overtaken-by = The matter has been opened again since. { $ref } counts, and nothing more follows from this decision.

uncounted-recused = ruled to have a conflict
uncounted-not-entitled = no right to vote here
uncounted-no-seat = nobody held the seat
uncounted-lapsed = the member had missed too much to vote
uncounted-not-notified = the { $alternate } had not been notified
uncounted-not-sent = the member says that they did not send this { $alternate }
uncounted-alternate-acting = the { $alternate } votes in this seat
uncounted-proxy-over-limit = the member who carried it already had as many proxies as allowed
uncounted-organisation-split = the organisation’s votes disagree
uncounted-not-the-lead = another member casts the organisation’s vote
uncounted-without-reason = a vote against counts only with a reason, and none was given
uncounted-attending = the member took part, so no proxy was needed
uncounted-too-late = it came after voting had closed
uncounted-other = the terms do not count it
