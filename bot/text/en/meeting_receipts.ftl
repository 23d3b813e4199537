## A person's receipt for a meeting

receipt-check = Check how you were recorded at the meeting on { $date }.
receipt-minutes = You’re recorded as present when the minutes of { $date } were approved.
receipt-removed = { $who } entered a motion that included your proxy vote. A correction has since removed that motion.
receipt-deputy = { $who } voted on your behalf: { $choice }
receipt-disavowed = { $reader ->
    [member] Not counted, because you did not send them to vote.
   *[deputy] Not counted, because the member did not send you to vote.
 }
waits-receipts = members’ receipts
step-receipts = Members get their receipts when the meeting is closed, or within two hours
