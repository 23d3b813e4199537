# The demo's first steps follow one decision from a vote to its ratification. Each says what to do, as whom and where.
# The guide shows the first step whose `when` matches the facts in tours.py, and offers the tours if none does.
# So `when` must check everything that the step needs or claims. Its patterns are regular expressions.
# A step with `with_email` is only for a demo with, or without, a member who takes part by email. `with_history` works
# in the same way.
- when: {yet_to_vote: ".*U0PHARMACY.*"}
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Quorate runs a committee’s votes and meetings by its terms of reference. You’re Anita Desai, a member. Tap For on the proposal below."
- when: {yet_to_vote: ".*U0(DENTAL|OPTOMETRY|AHP|THIRDSECTOR|MENTALHEALTH|DEVELOPMENTMANAGER).*"}
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Spending needs 75% of members in favour, and some have yet to vote."
  button: Let the others vote
  deeds:
    - cue: {do: vote, choice: for, by: [U0OPTOMETRY, U0AHP, U0THIRDSECTOR, U0MENTALHEALTH, U0DEVELOPMENTMANAGER]}
    - {when: {yet_to_vote: ".*U0DENTAL.*"}, cue: {do: vote, choice: for, by: [U0DENTAL]}}
- with_email: true
  when: {yet_to_vote: ".*dental:.*"}
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Huw Bevan has no Slack. To vote as him, follow the link in his email and sign in as huw.bevan@dental.example."
  mailbox: true
  button: Skip to the deadline
  deeds:
    - cue: {wait_until: deadline, settle: true}
- when: {state: open}
  who: U0PHARMACY
  place: C0CLUSTER
  words: "Voting closes 5 minutes after everyone has voted. Until then, votes stay hidden and can be changed."
  button: Skip to the close
  deeds:
    - cue: {wait_until: closes_at, settle: true}
- when: {may_act: once-signed}
  who: U0SIGNATORY
  place: messages
  words: "The proposal is carried, but spending needs a signature. As Alun Griffiths, the signatory, tap Sign."
- when: {may_act: provisionally, ratification: "", meeting: ahead|due, stage: start|declarations|minutes}
  who: U0LEAD
  place: C0CLUSTER
  words: "Alun has signed. A decision made between meetings must be ratified at the next one. Carys Llewellyn chairs it."
  button: Start the meeting
  deeds:
    - cue: {wait_until: held_at, settle: true}
    - {command: /quorate run, by: [U0LEAD], place: C0CLUSTER}
    - {when: {stage: start}, tap: console.everyone, by: [U0LEAD]}
    - {when: {stage: start}, fills: {}, by: [U0LEAD]}
    - {when: {stage: declarations}, fills: {interests: none}, by: [U0LEAD]}
    - {when: {stage: minutes}, fills: {minutes: approved}, by: [U0LEAD]}
- when: {may_act: provisionally, ratification: "", meeting: ahead|due, stage: ratification}
  who: U0LEAD
  place: C0CLUSTER
  words: "The meeting is quorate. Choose Ratified without a count, then Record outcome. (/quorate run reopens the window.)"
- when: {may_act: provisionally|yes, ratification: ratified, stage: "(?!start|over).+"}
  who: U0LEAD
  place: C0CLUSTER
  words: "The decision becomes final when the meeting closes. Until then, a slip can be put right."
  button: Close the meeting
  deeds:
    - cue: {do: close_meeting}
- with_history: true
  when: {may_act: "yes", ratification: ratified}
  who: U0LEAD
  place: C0CLUSTER
  words: "The decision is carried, signed and ratified. Try a short tour next."
- with_history: false
  when: {may_act: "yes", ratification: ratified}
  who: U0LEAD
  place: C0CLUSTER
  words: "The decision is carried, signed and ratified. To explore as someone else, use Acting as at the top."
