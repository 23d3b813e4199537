## Fewer messages

notices-default = This is your current setting. Until you choose one, you also get news that you wouldn’t otherwise see.
summary-approved = The minutes of { $date } were approved.
    .void = The meeting could not approve the minutes of { $date }, because it was not quorate at that item.
