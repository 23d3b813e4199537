## Deferring beyond the next meeting

minute-deferred-until = DEFERRED to the first meeting on or after { $day }.
finding-return-day-early = Choose a day after this meeting
finding-authority-not-nameable = Choose someone who is present and can vote on this item
finding-authority-defers = A lack of authority defers an item
    .next = Defer the item, or clear this name.
finding-authority-next-meeting = A lack of authority defers an item to the next meeting
    .next = Clear this date.
authority-who = Member who lacks authority
    .hint = Only if that is why it is deferred. They are told when the meeting is closed.
authority-recorded = Deferred for authority
authority-recorded-by = { $who } recorded that you need your organisation’s approval before you can agree.
authority-recorded-wrong = If that is wrong, request a correction.
authority-recorded-over = You are no longer recorded as lacking authority
authority-recorded-deputy = { $who } recorded that your deputy could not agree without your organisation’s approval. You need to seek it.
authority-recorded-deputy-over = Your deputy is no longer recorded as lacking authority
minute-authority-recorded = This was recorded by { $who }.

## Actions for the whole committee

action-everyone = Or the whole committee
    .yes = { CAP($everyone) }
    .both = Choose either a person or the whole committee.
    .done = Action added for everyone.
action-all-members = everyone

## An interest that is declared after the decision

minute-interest-after-earlier-vote = { CAP($who) } had voted between meetings, before declaring an interest. That vote was counted.
interest-after-decision = { $who } declared an interest after taking part in this decision. The result may depend on their vote.
    .barred = { $who } took part in this decision, and is now ruled out of the same matter. The result may depend on their taking part.
    .chair = The count stands unless it is corrected. You can put it to a new vote.
    .signatory = The count stands unless it is corrected, but the committee may vote again.

## Appointing someone at a meeting

appoint-present = They take part from the next item
    .done = They’re marked as present.
    .not-yet = They can’t be marked as a member at this meeting.
title-ratify-several = Ratify these
submit-ratify-several = Ratify these
ratify-several = Which were ratified without a count?
    .hint = Any that is confidential or disputed, or has an interest or a proxy vote, is recorded under its own item.
ratify-several-done = { $count ->
        [one] 1 decision
       *[other] { $count } decisions
    } recorded as ratified.
    .unconfirmed = A second person will be asked to confirm that.
    .stopped = Quorate stopped at a decision that can’t be recorded yet. Its own screen shows what is needed.
finding-ratify-none-ticked = Choose at least one decision
