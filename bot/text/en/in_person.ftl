### A quorum that needs members in person.

in-person-office = { $met ->
    [yes] The quorum needs { $seats } in person, who has taken part
   *[other] The quorum needs { $seats } in person, who has not taken part
 }
office-left = The quorum needs { $seats } or their { $alternate } to be present{ $cited }.
office-left-in-person = The quorum needs { $seats } to be present in person{ $cited }.
in-person-only = { $sentence }. Deputies and proxies do not count for this
problem-in-person = is allowed only in the `who` of `count: present`
in-person = { $who } in person
rule-note-in-person = in person
in-person-barred = { $seats } had to take part in person, but was barred by an interest{ $cited }.
in-person-yours = The quorum needs you in person, so the meeting can’t make decisions without you.
in-person-no-quorum = The meeting will not be quorate.
in-person-away = Needed in person, but sent apologies: { $who }. Consider rescheduling.
in-person-coming = Everyone needed in person is now expected.
quorum-short-office-in-person = { $offices } in person
card-quorum-in-person = Not quorate until { $who } takes part in person
card-quorum-groups = Not quorate without more from { $groups }
