## A vote's papers

vote-files = Papers
    .hint = PDFs, documents, spreadsheets, presentations or photos, up to { $most } MB each. Members see each file’s name. Your own upload stays in Slack.
vote-papers-kept = Papers to keep
vote-file-unfit = { $fix } File: { $name }
vote-files-done = Saved, with your papers. You can close this window.
button-vote-papers = Papers ({ $count })
vote-paper-later = Added { $day }, after the vote started
vote-paper-remove-sure = Those who have voted will be told. The paper stays in the record, and people keep any copy that they have.
proposal-paper-remove-sure = The paper leaves this proposal. It stays in the record, and people keep any copy that they have.
vote-papers-not-for-you = These papers are not available to you. Ask the secretary.
finding-vote-papers-too-many = Choose fewer files. A vote can have up to { $most } papers
finding-not-adding-papers = Only the secretary, the { $chair } or the person who proposed or started the vote can do this
    .next = Send your paper or note to the secretary.
finding-papers-of-motion = A motion’s papers are those of its agenda item
    .next = Use Add paper on the agenda.
finding-papers-with-interest = You can’t change the papers, because you are ruled out of this confidential vote
    .next = Ask the secretary.

## Edit proposal

title-change = Edit proposal
change-date = Closing date
    .hint = Voting closes { $moment }. You can extend it once, to { $latest } at the latest.
change-note = Note to members
    .hint = Each member and deputy gets this, with your name.
change-no-files = To add a paper, someone must upload it in Slack.
change-votes-kept = Votes are kept.
change-wording = To change the proposal or its cost:
change-by-withdrawing = To change the proposal or its cost, withdraw this and start a new vote.
button-restart = Correct and restart
title-restart = Correct and restart
submit-restart = Restart vote
restart-intro = This replaces the vote. Votes already cast will not count, and everyone votes again.
change-papers-done = { $count ->
    [one] Paper added. Anyone who has voted will be told.
   *[other] { $count } papers added. Anyone who has voted will be told.
 }
change-note-done = Your note is on its way to members.
change-nothing-done = Nothing was changed.
changed-papers-added = { $count ->
    [one] { $who } added a paper
   *[other] { $who } added { $count } papers
 }
changed-paper-removed = { $who } removed a paper
changed-note = Note from { $who }
finding-note-with-interest = You can’t send members a note, because you have declared an interest
    .next = Ask the secretary.
