## quorate verify

verified-since-upgrade = { $count ->
    [one] 1 record predates the upgrade that added these checks. Only changes since then can be detected.
   *[other] { $count } records predate the upgrade that added these checks. Only changes since then can be detected.
 }
verified-not-yet = { $count ->
    [one] 1 record predates the upgrade and was not checked. Start Quorate, then run this again.
   *[other] { $count } records predate the upgrade and were not checked. Start Quorate, then run this again.
 }
verified-no-problems = No problems found.
