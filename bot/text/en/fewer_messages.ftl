## Fewer messages

notices-default = This is your current setting. Until you choose one, you also get news that you wouldn’t otherwise see.
ratification-others =
    { $count ->
        [one] 1 other decision is also for ratification.
       *[other] { $count } other decisions are also for ratification.
    }
summary-approved = The minutes of { $date } were approved.
