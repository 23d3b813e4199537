### The Home tab.

## Home pages

button-home-dates = Next dates
button-home-calendar = Calendar
button-home-meetings = Meetings
button-home-acting = Who acts for whom
button-home-votes = My votes
button-home-interests = Declared interests
button-home-members = Members
button-home-help = Help

## Home

button-open-urgent = Decide urgently
button-open = Open a decision
duty-hint-rule-on-conflict = If the member may not vote, a vote already cast no longer counts.
duty-hint-rule-after-close = Voting has closed, and the result depends on your ruling.
duty-hint-activate = The details are in your messages from me.
duty-in-body = { $duty } – { $body }
home-duties = Due soon, or late
digest-more = { $count } more: tap “Show everything to do”.
home-waits = Waiting for you
home-waits-none = Nothing is waiting for you.
home-vote = Vote on “{ $title }” by { $moment }
home-vote-now = Vote on “{ $title }”
home-open = Also open for votes
home-recent = Recently closed
home-you = About you
home-place = { $body }: { $parts }.
home-alternate = { A($alternate) } for a member
home-alternates = { $who } acts for you as { $alternate }.
home-acting-for = You act for: { $who }.
home-proxies-given = Your vote is with { $who }.
home-instructed = On { $ref } your proxy votes: { $choice } (reference { $proxy }).
home-instructed-asked = On { $ref } your proxy would vote: { $choice } (reference { $proxy }). It counts only if the member accepts.
home-proxies-held = You carry the vote of: { $who }.
home-declared = { $count ->
    [0] You declared that you have no interests.
    [one] You have declared one interest.
   *[other] You have declared { $count } interests.
  }
home-not-declared = You have not declared your interests yet.
home-next-meeting = Next meeting: { $moment }.
button-home-alternate = Name { A($alternate) }
button-home-proxy = Give a proxy
