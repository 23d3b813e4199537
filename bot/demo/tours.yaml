# The demo's tours. A tour's `cues` create its business, and a step's are performed by its `button`: see history.py.
# The guide shows the last step whose `when` matches the facts in tours.py. The patterns are regular expressions.
# A step with no `number` is an ending. A visitor may not do as told, so an ending claims only what its `when` checks.
- title: Declare an interest
  who: U0GP
  place: C0CLUSTER
  cues:
    - {do: choose_committee, key: cluster}
    - do: start_vote
      by: U0LEAD
      days: 2
      title: Physiotherapy room in {village}
      text: Spend £7,200 to rent a room for physiotherapy at Dr Pugh’s branch surgery in {village}.
      amount: "7,200"
    - {do: vote, choice: for, by: [U0LEAD, U0GP, U0PHARMACY, U0OPTOMETRY, U0NURSING, U0AHP, U0THIRDSECTOR, U0MEDICINES, U0DEVELOPMENTMANAGER]}
    - {do: vote, choice: against, by: [U0SENIORMANAGER]}
  steps:
    - number: 1
      words: You’re Dr Rhodri Pugh. You voted to rent a room in your own surgery. On “{title}”, tap “Declare an interest”. Choose “Financial”, describe it and tap “Declare”.
    - number: 2
      when: {interest: declared}
      who: U0LEAD
      place: messages
      words: Carys Llewellyn is the Chair, so she rules on the interest. In her messages, on “{title}”, tap “Must withdraw”.
    - number: 3
      when: {interest: take-part|speak|withdraw|send-alternate}
      who: U0LEAD
      words: The ruling is recorded. With Rhodri’s vote, the proposal had the 9 in favour that it needs.
      button: Skip to the close
      cues: [{wait_until: closes_at}]
    - when: {state: closed|withdrawn}
      is_early: true
      words: Voting on “{title}” ended before the tour did. Choose the tour again for a new vote.
    - when: {interest: take-part|speak|withdraw|send-alternate, result: .+}
      who: U0LEAD
      words: The vote closed with {for} in favour and {needed} needed. Tap “How this was decided” on the result to see what the ruling did.
    - when: {interest: speak|withdraw, result: lost, voters: "(?!.*U0GP:).*"}
      who: U0LEAD
      words: Not carried. The ruling set Rhodri’s vote aside, which left {for} in favour. Spending needs 75% of the other {base} members, which is {needed}. “How this was decided” gives the clauses.

- title: Name a deputy
  who: U0OPTOMETRY
  place: C0CLUSTER
  cues:
    - {do: choose_committee, key: cluster}
    - do: start_vote
      by: U0LEAD
      days: 2
      title: Patient survey in {village}
      text: Ask patients in {village} what they think of the surgery’s opening hours.
    - {do: vote, choice: for, by: [U0LEAD, U0GP, U0PHARMACY, U0NURSING, U0AHP]}
  steps:
    - number: 3
      words: You haven’t voted on “{title}”. Quorate reminds only those who have yet to vote.
      button: Skip to the reminder
      cues: [{wait_until: reminder_at, settle: true}]
    - number: 4
      when: {reminder_at: ""}
      place: messages
      words: Reminders come to your messages. You’re going on leave. On “{title}”, tap “Deputy or proxy”. Choose “Dr Ffion Morris” as your deputy, and tap “Ask deputy”.
    - when: {yet_to_vote: "(?!.*U0OPTOMETRY).*"}
      is_early: true
      words: The vote is no longer waiting for Siân. Choose the tour again for a new vote.
    - when: {cover: proxy .+}
      is_early: true
      words: That was a proxy, who votes as instructed. Choose the tour again to name a deputy.
    - when: {voters: ".*U0OPTOMETRY:.*"}
      is_early: true
      words: Siân voted herself, so she needs no deputy. Choose the tour again for a new vote.
    - number: 5
      when: {cover: deputy offered}
      words: "{cover_name} has been asked, and can’t act for you without accepting."
      button: Let them accept
      cues: [{do: accept_as_deputy, nomination: "{cover_id}", by: "{cover_by}"}]
    - number: 6
      when: {cover: deputy accepted}
      words: "{cover_name} is your deputy for this vote, and decides how to vote. Without that vote, the proposal is one short."
      button: Let them vote, then close
      cues: [{do: vote, choice: for, by: ["{cover_by}"]}, {wait_until: closes_at}]
    - when: {state: closed|withdrawn}
      is_early: true
      words: Voting on “{title}” ended before the tour did. Choose the tour again for a new vote.
    - when: {cover: deputy accepted, result: .+}
      words: The vote closed with {for} in favour and {needed} needed. Tap “How this was decided” on the result to see who counted.
    - when: {cover: deputy accepted, result: carried, cover_vote: for}
      words: Carried, with {for} in favour and {needed} needed. {cover_name} took your place, and counted towards both the quorum and the majority. “How this was decided” gives the clauses.
    # The tour's first vote. Its steps come last, so that none of those above hides them.
    - number: 1
      when: {title: Patient survey .*, state: open}
      words: You’re Siân Maddocks. A decision needs a quorum, so half of the members must take part. Don’t vote on “{title}”, and see what happens.
      button: Skip to the close
      cues: [{wait_until: closes_at, settle: true}]
    - number: 2
      when: {title: Patient survey .*, result: inquorate}
      words: The vote was not quorate, so nothing was decided, even with {for} in favour. “How this was decided” gives the clause. A deputy counts towards the quorum, so name one next time.
      button: Start the next vote
      cues:
        - do: start_vote
          by: U0LEAD
          days: 4
          title: Eye tests at home in {village}
          text: Spend £3,600 on sight tests for housebound people in {village}.
          amount: "3,600"
        - {do: vote, choice: for, by: [U0LEAD, U0GP, U0PHARMACY, U0NURSING, U0AHP, U0THIRDSECTOR, U0MEDICINES, U0DEVELOPMENTMANAGER]}
    - when: {title: Patient survey .*, result: carried|lost}
      is_early: true
      words: Enough members took part, so the vote was quorate. Choose the tour again, and don’t vote, to see one that isn’t.

- title: Lodge a proxy
  who: U0AHP
  place: C0CLUSTER
  cues:
    - {do: choose_committee, key: cluster}
    - {do: close_meeting}
    - {do: call_meeting, by: U0LEAD, days: 7, time: "14:00", place: Rhydfelin health centre}
    - {do: add_item, by: U0SECRETARY, title: "Walking group in {village}"}
    - {do: agree_agenda, by: [U0LEAD, U0DEVELOPMENTMANAGER]}
  steps:
    - number: 1
      words: You’re Tomos Vaughan, and you’ll miss next week’s meeting. On the agenda that lists “{title}”, tap “I’m away”. Choose “A proxy” and “Bethan Rowlands”. Under “{title}”, choose “For”, then tap “Ask proxy”.
    - number: 2
      when: {lodged: ".*ahp.*"}
      words: Your proxy is lodged. You can change your vote until the meeting takes the item.
      button: Hold the meeting
      cues:
        - {wait_until: held_at}
        - {do: start_meeting, apologies: [ahp]}
        - do: put_motion
          title: Walking group in {village}
          text: That practices refer patients to the volunteers’ walking group in {village}.
          consensus: vote
        - {do: vote, choice: for, by: [U0LEAD, U0GP, U0PHARMACY, U0NURSING, U0THIRDSECTOR, U0DEVELOPMENTMANAGER]}
        - {do: vote, choice: against, by: [U0SENIORMANAGER, U0MEDICINES, dental, U0OPTOMETRY, U0MENTALHEALTH]}
        - {do: close_meeting}
    - when: {meeting: due|past|gone}
      is_early: true
      words: The meeting’s time has passed, or it was cancelled. Choose the tour again for a new one.
    - when: {result: .+}
      words: The vote closed with {for} in favour and {needed} needed. The minutes list any proxy that counted.
    - when: {cover: proxy accepted, result: carried, cover_vote: for, voters: "(?!.*U0AHP:).*"}
      place: messages
      words: Carried, with {for} in favour and {needed} needed. Your proxy counted as a vote, but not towards the quorum. The receipt in your messages shows what you voted on.

- title: Decide urgently
  who: U0LEAD
  place: C0CLUSTER
  cues: [{do: choose_committee, key: cluster}]
  steps:
    - number: 1
      words: You’re Carys Llewellyn, the Chair, and a vaccine fridge has failed. Type “/quorate new”. Under “Urgent vote”, tap “Start vote”. Enter a title, the proposal and a cost, choose “In 1 hour”, and tap “Start vote”.
    - number: 2
      when: {state: open}
      words: Every member has been asked to vote. On “{title}”, tap “For”.
    - number: 3
      when: {state: open, yet_to_vote: "(?!.*U0LEAD).*"}
      words: There’s no need to wait for the deadline. Voting closes 5 minutes after everyone has voted.
      button: Let the others vote
      cues:
        - do: vote
          decision: "{id}"
          choice: for
          by: [U0GP, U0PHARMACY, dental, U0OPTOMETRY, U0NURSING, U0AHP, U0THIRDSECTOR, U0MENTALHEALTH, U0MEDICINES, U0DEVELOPMENTMANAGER]
        - {do: vote, decision: "{id}", choice: against, by: [U0SENIORMANAGER]}
        - {wait_until: closes_at}
    - when: {state: closed}
      words: The vote closed with {for} in favour and {needed} needed. Tap “How this was decided” on the result to see who counted.
    # A visitor can take chair's action instead.
    - when: {channel: urgent}
      words: That was chair’s action, so there was no vote. Members have been told, and the next meeting will note it.
    - number: 4
      when: {result: carried, signature: awaited}
      who: U0SIGNATORY
      place: messages
      words: The decision is made, but spending needs a signature. Alun Griffiths is the signatory. On “{title}”, tap “Sign”, then confirm with “Sign”.
    - when: {channel: remote, signature: signed}
      who: U0SIGNATORY
      place: messages
      words: Signed, so spending can start. The vote took {minutes} minutes, with {for} in favour and {needed} needed. It goes to the next meeting to be ratified.
    - when: {signature: declined}
      words: Alun declined to sign, so nothing can be spent. Carys’s messages say what she can do next.
    - when: {state: withdrawn}
      words: The proposal was withdrawn. Choose the tour again to start another.

- title: Partners who disagree
  who: U0CCGCHIEFFINANCEOFFICER
  place: C0PMG
  cues:
    - {do: choose_committee, key: pmg}
    - {do: close_meeting}
    - {do: expect_meeting}
  steps:
    - number: 1
      words: You’re Imran Sheikh, who votes for the NHS. The council’s plan for reablement beds can’t wait. Type “/quorate extraordinary”, enter a time and that agenda item, and tap “Call meeting”. Nothing is confidential, so choose “None” and tap “Call meeting”.
    - when: {meeting: .+}
      is_early: true
      words: The meeting has started without the guide, passed or been cancelled. Choose the tour again for a new one.
    - number: 2
      when: {meeting: ahead|due, stage: start}
      words: Members have the notice. An extraordinary meeting needs 3 clear days, so the form offered the earliest date.
      button: Hold the meeting
      cues:
        - {do: choose_item, by: U0SECRETARY, title: "Reablement beds in {village}"}
        - {wait_until: held_at}
        - {do: start_meeting}
        - do: put_motion
          title: Reablement beds in {village}
          text: That the partners move six reablement beds from the hospital to the care home in {village}.
        - {do: vote, choice: for, by: [U0COUNCILCHIEFEXECUTIVE]}
    - when: {meeting: .+, state: open}
      is_early: true
      words: The vote is no longer waiting for Imran. Choose the tour again for a new vote.
    - number: 3
      when: {yet_to_vote: ".*U0CCGCHIEFFINANCEOFFICER.*"}
      words: The council has voted For, but you disagree. Scroll to the latest message. On “{title}”, tap “Against”.
    - number: 4
      when: {voters: ".*U0CCGCHIEFFINANCEOFFICER:.*"}
      words: Both partners have voted. Each has one vote, however many of its people attend.
      button: Close the meeting
      cues: [{do: close_meeting}]
    - when: {state: closed|withdrawn}
      is_early: true
      words: Voting on “{title}” ended before the tour did. Choose the tour again for a new vote.
    - when: {result: carried}
      words: Carried, because both partners agreed. Choose the tour again and vote Against to see what happens when they don’t.
    - when: {result: referred}
      words: The partners must be unanimous, and no one has a casting vote. So Quorate has referred the item to their next meeting. If they disagree again, it becomes a dispute.
    - when: {result: disputed}
      words: The partners have now disagreed on this item twice, so Quorate has recorded a dispute.

- title: Write up a meeting
  who: U0SECRETARY
  place: C0PCPG
  cues:
    - {do: choose_committee, key: pcpg}
    - do: resume_or_enter_meeting
      by: U0SECRETARY
      time: "10:00"
      place: County Hall
      item: {one_of: [Winter plan, Dementia strategy, Community transport, Shared care records, Support for carers]}
    - {wait_until: next_day} # On the day itself, Run meeting is live and waits for the Chair.
  steps:
    - number: 1
      words: You’re Mair Hopkin, the secretary. The planning group met without Quorate. Type “/quorate run”, tap “Everyone is here”, then “Start meeting”.
    - number: 3
      when: {stage: "(?!start).*"}
      words: The item “{title}” was agreed. Tap “Decision” under it, enter the motion and tap “Record outcome”. (/quorate run reopens the window.)
    - number: 4
      when: {state: closed}
      words: Nothing else was decided. Tap “Close meeting”, choose “Dealt with” for the other items, and tap “Close meeting” again. (/quorate run reopens the window.)
    - number: 2
      when: {stage: declarations}
      words: The write-up shows the agenda. No one had an interest, so tap “None declared”. (/quorate run reopens the window.)
    # A visitor can reach stages that the tour doesn't use.
    - number: 3
      when: {stage: "chair|ruling|motion|hands|vote|tie"}
      words: Answer what Run meeting asks, and continue with its green button. (/quorate run reopens the window.)
    - when: {stage: over}
      words: Quorate has drafted the minutes from what you recorded. They’re in your messages, ready to send to members.
    - when: {stage: over, result: undetermined}
      words: Quorate has drafted the minutes, dated at the meeting. You recorded the decision for others, so no one can act on it until the Chair confirms it.
    - when: {stage: start, later_meeting: held}
      is_early: true
      words: The group has met again since. Choose the tour again to write up its latest meeting.
    - when: {meeting: gone}
      is_early: true
      words: The meeting was cancelled. Choose the tour again for a new one.
