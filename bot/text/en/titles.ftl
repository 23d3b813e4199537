## A motion's title

motion-title = Title
    .hint = Without a title, the decision is shown by its wording.

## Correcting a decision's title

title-edit-title = Edit title
edit-title = Title
    .hint = The proposal and the votes don’t change. Details will show the earlier title.
edit-title-done = Title changed.
details-earlier-title = Earlier title: { $title }
corrected-vote-again = Corrected. { $ref } replaces { $was }. Your vote does not carry over, so vote again.
finding-title-changes-amount = A new title can’t add, change or remove an amount
    .next = Keep any amounts as they were.
finding-title-of-motion = A motion’s title is part of its meeting’s record
    .next = Use Correct minutes once the meeting is closed.
finding-title-with-interest = You can’t edit the title, because you have declared an interest
    .next = Ask the person who started the vote, or the { $chair }.
finding-title-minuted = The title can’t be edited, because later minutes have been approved
    .next = Ask for the mistake to be noted at the next meeting.
