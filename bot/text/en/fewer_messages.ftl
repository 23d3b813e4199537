## Fewer messages

notices-default = This is your current setting. Until you choose one, you also get news that you wouldn’t otherwise see.
summary-approved = The minutes of { $date } were approved.
    .void = There was no quorum to approve the minutes of { $date }.
