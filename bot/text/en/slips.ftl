# Changing or removing a decision while its meeting is open.

change-decision = Change decision
change-ratification = Change ratification
slip-changed = Entry changed.
slip-changed-results = Entry changed. { $count ->
    [one] This changes the result of “{ $first }”. Check that it is now right.
   *[other] This changes { $count } results, including that of “{ $first }”. Check that they are now right.
}
slip-removed = Decision removed.
slip-back = Back to the motion
slip-which = Which decision?
slip-item = Agenda item
slip-notes-stay = If you move or remove this decision, the item’s notes stay where they are in the minutes. Change them separately.
slip-remove = Remove decision
slip-unsent = No one has been notified, but this may have been read. Only the audit log will show the change.
slip-is-correction = Changing this is a correction. It needs a reason, and may need a second person.
slip-finish = The earlier entry was removed. Finish this one to record the decision.
slip-count-next = For a show of hands, you check the count next.
slip-gone = This decision can’t be changed here any more.
slip-back-refused = This motion is already on the record. Record its votes, or withdraw it with /quorate withdraw.
    .away = This motion is already on the record. Record its votes, or withdraw it from its details.
slip-enter-again = To move it to another item, remove it and enter it there. It is then counted with the current attendance, interests and person in the chair, so check those first.
step-announce-ratification = The meeting’s answer on ratification is announced when it closes, or within two hours
correct-left-after = Left after
provisional-until-announced = { $money ->
    [yes] Spending
   *[no] Work
 } can start, subject to ratification.
