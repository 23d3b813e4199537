## The action log

actions-none-done = No actions have been marked as done.
actions-shown = { $first } to { $last } of { $count }
action-confidential = Confidential
action-line-unowned-due = { $words } – due { $day }
button-actions-open = Open actions
button-actions-done = Completed actions
button-actions-previous = Previous page
button-actions-next = Next page
button-change-action = Change
action-outcome = { $outcome }
action-changed-done = Action saved.
action-removed-done = Action removed.
action-reopened-done = Action reopened.
action-closed-done = Closed at this meeting.
action-owner-told = The person responsible has been told.
action-already-overdue = Its due date has already passed.
action-draft-corrected = The draft minutes have been corrected.
action-unavailable = That action has been removed, or you can no longer change it.
headline-action-removed = Action removed
headline-action-reassigned = Action no longer yours
correct-what-actions = Actions

## Forms

title-change-action = Change action
title-remove-action = Remove action
submit-remove-action = Remove
action-item = Agenda item
    .hint = An action under a confidential item is confidential too.
action-remove-warning = This can’t be undone. If the work is finished, use Mark as done instead.
action-minutes-sent = This corrects the draft minutes, and members are told.
action-minutes-moved-on = The draft minutes won’t change, because a later meeting has started.
action-minutes-approved = The approved minutes won’t change.
finding-due-before-meeting = Choose the day of the meeting or later. Check the year
finding-action-owner-barred = This person must not read this confidential item or its actions
    .next = Choose another owner, or add an action under a public item without confidential details.
finding-action-removed = This action has been removed
    .next = If it is still needed, ask the secretary to add it again.
finding-not-action-keeper = Only someone who runs the meetings can change an action
    .next = Ask the secretary.

## Matters arising

title-earlier-actions = Earlier actions
arising-ticks = Earlier actions closed at this meeting
arising-ticks-more = More earlier actions
arising-due = due { $day }
arising-more = There are more to tick off.
arising-none = No earlier actions were open at this meeting.
arising-saved-done = Earlier actions saved.
button-tick-all = Tick all
button-arising-previous = Save and go back
button-arising-next = Save and continue

## Minutes

minute-action-closed = Closed at this meeting
minute-action-line = { $task } ({ $details }).
minute-action-due = by { $due }
action-correction = { $number ->
    [none] An action
   *[other] Action { $number }
}
    .added = { $action } was added.
    .changed = { $action } was changed.
    .removed = { $action } was removed.
    .reopened = { $action } was reopened.
    .ticked = The list of earlier actions was updated.

## Importing

read-earlier-kept-owner = The owner is not one person whom Quorate knows, so it is kept in the action’s words. The secretary follows it up.
read-earlier-kept-date = A date can’t be read, so it is kept in the action’s words.
