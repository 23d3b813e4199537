## Drafting a vote or a meeting

button-edit-draft = Edit first
button-draft-meeting = Draft meeting
title-draft-meeting = Draft a meeting
submit-draft-meeting = Send draft
title-draft-answered = Request answered
proposal-closes = Closes: { $moment }
    .urgent = The deadline is chosen when the vote starts.
    .urgent-hint = Leave this blank for the person who starts the vote to choose.
proposal-no-spending = Cost: none, although it mentions money
proposal-type = Type: { $answer }
proposal-plan_line = Agreed in the plan: { $answer }
proposal-secrecy = Confidential: { $answer }
proposal-why = Reason: { $answer }
proposal-consulted = Consulted: { $answer }
proposal-withdrawn = { $by } withdrew this proposal.
proposal-not-started = The vote has not started.
    .more = Check the details below.
meeting-draft = Draft sent to { $who }. Members get notice only once the meeting is called.
    .by = Drafted by { $who }
    .when = Starts: { $moment }
    .where = Venue: { $place }
    .part-two = Confidential items are not shown here.
    .consent = Agreed to short notice: { $who }
    .withdrawn = { $who } withdrew this request for a meeting.
    .not-called = The meeting has not been called. Check its date and details.
finding-not-the-proposer = Only the person who sent this can withdraw it
    .next = Ask them to withdraw it.

## Recording apologies

title-apologies = Send apologies
submit-apologies = Send
apologies-whose = Whose apologies?
    .hint = Each member is told, and can undo it. Their named deputy is called.
    .own = My own
apologies-recorded = { $who } has recorded your apologies.
apologies-recorded-done = Apologies recorded. Each member has been told.
apologies-remove = Remove apologies entered in error
apologies-changed-done = Apologies updated.
finding-not-recording-apologies = Only a secretary can record someone else’s apologies
    .next = Ask the secretary.
finding-apologies-for-members = Choose at least one current member, or your own apologies

## Recording the Chair's nomination

nomination-offer = Did the { CAP($chair) } nominate { $who } to chair?
button-record-nomination = Record nomination
nomination-done = Nomination recorded.
nomination-question = Did you send { $who } to chair this meeting for you?
nomination-awaited = { $member } has not yet confirmed nominating { $person } to chair.
nomination-denied = { $member } says they did not nominate { $person } to chair.
    .effect = The meeting is counted again without the nomination. The member’s own attendance and votes still count.
step-stand-in = The { CAP($chair) } to confirm nominating { $seats } to chair
finding-stand-in-needed = The { $chair } has not confirmed nominating { $seats } to chair. The result depends on it
finding-stand-in-unconfirmed = The { $chair } has not confirmed nominating { $seats } to chair. This does not change the result
finding-nomination-not-possible = That member can’t be recorded as the { $chair }’s nominee
    .next = Check who is in the chair, and whether the { $chair } has already answered.
finding-not-editing-title = Only the { $chair }, the secretary or the person who started the vote can edit its title
    .next = Tell the secretary what is wrong.
amended-cost = The cost changes from { $old } to { $new }.
