"""Someone whom a list shows as attending without a vote gets no voting role from a committee file."""

import pytest

from bot.imports.files import text_of
from bot.text import words
from tests.services.imports.helpers.former_members import LEAD, TERMS, outcome, read
from tests.support.imports.workbooks import save

HEADINGS = [
    *("Observers", "OBSERVERS:", "In attendance", "Also present", "Non-voting", "Non voting members", "Invitees"),
    *("Standing invitees", "By invitation", "Guests", "Attendees", "Co-opted members (non-voting)", "Advisers"),
    *("Observers and guests", "Officers and advisers in attendance", "Members without a vote", "Members, non-voting"),
    *("Sylwedyddion", "Arsylwyr", "Hefyd yn bresennol", "Aelodau heb bleidlais", "Gwahoddedigion", "Yn mynychu"),
    "Sylwedyddion / Observers",
]


@pytest.mark.parametrize("heading", HEADINGS)
@pytest.mark.parametrize("top", ["Role\tName\n", ""])
def test_a_voting_role_under_a_heading_is_asked_about(top, heading):
    roster = read(f"{top}Lead\tCarys Llewellyn\n{heading}\nDental\tHuw Bevan\nFinance\tAnn Left\nClerk\tTomos Vaughan")
    assert (roster.seats, roster.attendees, roster.officers) == (LEAD, {"finance": "U5"}, {"secretariat": ["U4"]})
    assert [(doubt.finding.code, doubt.finding.facts["words"]) for doubt in roster.doubts] == [
        ("row-non-voting", heading)
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Lead: Carys Llewellyn\n\nObservers:\nDental: Huw Bevan", "asked"),
        ("Lead - Carys Llewellyn\nObservers - no vote\nDental - Huw Bevan", "asked"),
        ("Role,Name\nLead,Carys Llewellyn\nRole,Observer\nDental,Huw Bevan", "asked"),
        ("Role,Name\nLead,Carys Llewellyn\nObservers\nRole,Name\nDental,Huw Bevan", "asked"),
        ("Lead,Carys Llewellyn\nIn attendance\nOfficers\nDental,Huw Bevan", "asked"),
        ("Lead,Carys Llewellyn\nDental (observer),Huw Bevan", "asked"),
        ("Role,Name,Status\nLead,Carys Llewellyn,\nDental,Huw Bevan,Observer", "asked"),
        ("Role,Name,Voting?\nLead,Carys Llewellyn,Yes\nDental,Huw Bevan,No", "asked"),
        ("Role,Name,Observer?\nLead,Carys Llewellyn,No\nDental,Huw Bevan,Yes", "asked"),
        ("Group,Role,Name\nMembers,Lead,Carys Llewellyn\nObservers,Finance,Ann Left\n,Dental,Huw Bevan", "asked"),
        ("Observers\nFinance,Ann Left\nVoting members\nLead,Carys Llewellyn\nDental,Huw Bevan", "seated"),
        ("Members and observers\nLead,Carys Llewellyn\nDental,Huw Bevan", "seated"),
        ("Voting and non-voting members\nLead,Carys Llewellyn\nDental,Huw Bevan", "seated"),
        ("Role,Name,Employer\nLead,Carys Llewellyn,\nDental,Huw Bevan,Bay Guest House", "seated"),
        ("Lead,Carys Llewellyn\nObservers\nFormer members\nDental,Huw Bevan", "left"),
        ("Lead,Carys Llewellyn\nFormer members\nObservers\nFinance,Huw Bevan", "asked"),
    ],
)
def test_other_ways_to_say_who_votes(text, expected):
    assert outcome(read(text)) == expected


def test_the_refusal_quotes_the_list():
    (doubt,) = read("Lead,Carys Llewellyn\nObservers\nDental,Huw Bevan").doubts
    assert "Huw Bevan holds this role, which has a vote" in words().finding(doubt.finding, TERMS)


@pytest.mark.parametrize("name", ["Observers", "In attendance", "Sylwedyddion"])
def test_a_sheet_of_observers_is_not_taken_for_the_members(name):
    observers = {name: [["Role", "Name"], ["Dental", "Huw Bevan"], ["GP", "Ann Left"]]}
    alone = read(text_of(save(observers)))
    assert (alone.seats, len(alone.doubts)) == ({}, 2)
    beside = read(text_of(save({**observers, "Committee": [["Role", "Name"], ["Lead", "Carys Llewellyn"]]})))
    assert (beside.seats, beside.other_sheets) == (LEAD, (name,))
