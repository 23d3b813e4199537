## A member who stands in for the Chair on a vote between meetings

button-name-stand-in = Name a member
button-change-stand-in = Change stand-in
stand-in-member = Who will stand in for you?
    .hint = They must vote or abstain themselves, and have only their own vote. Once they have, you can’t replace them.
stand-in-done = { $who } stands in for you on this vote.
stand-in-no-one = No member is free to stand in for you.
stand-in-request = Name a member to stand in before { $moment }.
    .why = Without you, this vote is not quorate until a member you name takes part.
    .deputy = This vote is not quorate until your { $alternate }, or a member you name, takes part.
    .former = { $who } can no longer stand in.
stand-in-request-over = You no longer need to name a member.
vote-stand-in = The { CAP($chair) } has named you to stand in.
    .vote = The quorum needs you to vote or abstain yourself by { $moment }.
    .consensus = The quorum needs you to respond yourself by { $moment }.
    .done = You’ve taken part, so there is nothing more to do.
    .limits = You have only your own vote, and no other powers.
    .over = You no longer stand in for the { CAP($chair) }.
email-topic-stand-in = Standing in on a vote
away-cover-stand-in = A member stands in
    .gloss = Takes your place in the quorum, without your vote
away-submit-stand-in = Name a member

## The quorum

card-quorum-no-stand-in = Not quorate until { $who } names a stand-in
card-quorum-stand-in = { $stage ->
    [consensus] Not quorate until { $who }, standing in, responds
   *[vote] Not quorate until { $who }, standing in, votes
 }
quorum-short-stand-in = Not quorate until a member named by { $offices } takes part.
ruling-ends-it-stand-in = The { CAP($chair) } would then be asked to name a member to stand in, for the quorum.
case-quorum-stand-in = Named to stand in for the { $chair }: { $seats }

## Refusals

finding-not-naming-a-vote-stand-in = Only the { $chair } can name a member to stand in
finding-no-vote-stand-in = No member can stand in for the { $chair } on this vote
    .next = See Details for what the quorum needs.
finding-stand-in-not-free = { $person } can’t stand in on this vote
    .next = Choose another member who is free to vote on it.
finding-stand-in-not-needed = You already count towards the quorum, so no one needs to stand in
finding-stand-in-has-responded = { $person } has already taken part as your stand-in, so can’t be replaced
finding-member-can-stand-in = { $person } is a member, so has only their own vote
    .next = Choose “A member stands in”, or someone who isn’t a member.
