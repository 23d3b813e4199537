## Votes that were recorded for members between meetings

entry-intro-vote = The result depends on votes that { $who } recorded for members. It has no effect until you confirm it.
entry-refuse-vote-sure = The vote will have no effect, and you can’t undo this. The proposal can be put again.
next-vote-not-confirmed = The recorded votes were not confirmed, so this has no effect. The proposal can be put again.
step-confirm-votes = { $who } to confirm the votes that { $author } recorded
step-confirm-votes-any = Another member to confirm the votes that { $author } recorded
