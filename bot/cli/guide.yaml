# The demo's first steps follow one decision from a vote to its ratification. Each says what to do, as whom and where.
# `says` and `on` are regular expressions, matched against a message's notification text.
# A step with `with_email` is only for a demo with, or without, a member who takes part by email. `with_history` works
# in the same way, and can also mark one of a step's deeds.
- who: U0PHARMACY
  place: C0CLUSTER
  words: "Quorate runs a committee’s votes and meetings by its terms of reference. You’re Anita Desai, a member. Tap For on the proposal below."
  until: {user: U0PHARMACY, place: messages, says: "Vote recorded"}
- with_email: true
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Your vote is recorded. Spending needs 75%, or 9 of 12 in favour, and some members have yet to vote."
  button: Let the others vote
  until: {user: U0PHARMACY, place: C0CLUSTER, says: "11 of 12 have voted|All 12 have voted|Carried|Not carried|No decision"}
  deeds:
    - press: vote.for
      by: [U0OPTOMETRY, U0AHP, U0THIRDSECTOR, U0MENTALHEALTH, U0DEVELOPMENTMANAGER]
      place: C0CLUSTER
      "on": "Vote by .*Wound-care clinic"
- with_email: true
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Huw Bevan has no Slack. To vote as him, follow the link in his email and sign in as huw.bevan@dental.example."
  mailbox: true
  button: Skip to the close
  until: {user: U0PHARMACY, place: C0CLUSTER, says: "All 12 have voted|Carried|Not carried|No decision"}
  deeds:
    - moment: "^To the deadline$"
- with_email: false
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Your vote is recorded. Spending needs 75%, or 9 of 12 in favour, and some members have yet to vote."
  button: Let the others vote
  until: {user: U0PHARMACY, place: C0CLUSTER, says: "All 12 have voted|Carried|Not carried|No decision"}
  deeds:
    - press: vote.for
      by: [U0DENTAL, U0OPTOMETRY, U0AHP, U0THIRDSECTOR, U0MENTALHEALTH, U0DEVELOPMENTMANAGER]
      place: C0CLUSTER
      "on": "Vote by .*Wound-care clinic"
- who: U0PHARMACY
  place: C0CLUSTER
  words: "Everyone has voted, so voting closes in 5 minutes. Until then, votes stay hidden and can be changed."
  button: Skip to the close
  until: {user: U0PHARMACY, place: C0CLUSTER, says: "Carried|Not carried|No decision"}
  deeds:
    - moment: "^To the deadline$"
- who: U0SIGNATORY
  place: messages
  words: "The proposal is carried, but spending needs a signature. As Alun Griffiths, the signatory, tap Sign."
  until: {user: U0PHARMACY, place: C0CLUSTER, says: "Signed by"}
- who: U0LEAD
  place: C0CLUSTER
  words: "Alun has signed. A decision made between meetings must be ratified at the next one. Carys Llewellyn chairs it."
  button: Start the meeting
  until: {user: U0LEAD, place: C0CLUSTER, says: "Quorate: 12 present"}
  deeds:
    - moment: "^To the next meeting \\(cluster\\)$"
    - {command: /quorate run, by: [U0LEAD], place: C0CLUSTER}
    - {tap: console.everyone, by: [U0LEAD]}
    - {fills: {}, by: [U0LEAD]}
    - {fills: {interests: none}, by: [U0LEAD]}
    - {with_history: true, fills: {minutes: approved}, by: [U0LEAD]}
- who: U0LEAD
  place: C0CLUSTER
  words: "Everyone is present, with no interests to declare. Choose Ratified without a count, then Record outcome."
  until: {user: U0LEAD, place: C0CLUSTER, says: "answer on ratification|Carried and final"}
- who: U0LEAD
  place: C0CLUSTER
  words: "The decision becomes final when the meeting closes. Until then, a slip can be put right."
  button: Close the meeting
  until: {user: U0LEAD, place: C0CLUSTER, says: "Carried and final: Wound-care clinic"}
  deeds:
    - {command: /quorate run, by: [U0LEAD], place: C0CLUSTER}
    - {tap: meeting.close, by: [U0LEAD]}
    - {fills: {confirmed: "yes"}, by: [U0LEAD]}
- with_history: true
  who: U0LEAD
  place: C0CLUSTER
  words: "The decision is carried, signed and ratified. Try a short tour next."
- with_history: false
  who: U0LEAD
  place: C0CLUSTER
  words: "The decision is carried, signed and ratified. To explore as someone else, use Acting as at the top."
