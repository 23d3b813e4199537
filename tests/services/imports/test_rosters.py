import pytest

from bot.services.imports.member_lists import read_roster
from tests.services.imports.helpers.rosters import FOLK, read, society


@pytest.mark.parametrize(
    "text",
    [
        "lead,Carys Llewellyn\noptometry,Siân Maddocks",
        "place,person\nlead, carys  llewellyn\nOptometry Collaborative Lead,@Siân Maddocks",
        "Seat;Person\r\nlead;<@U1>\r\noptometry;U2",
        "lead\tU1\n\noptometry\t<@U2|sian>\n",
        'lead,"Carys Llewellyn"\noptometry,Siân Maddocks,\n',
        "sedd,person\nArweinydd y Clwstwr,U1\narweinydd cydweithredol optometreg,U2",
    ],
)
def test_places_and_people_are_known_by_name_title_mention_or_id(text):
    roster = read(text)
    assert roster.wrong == {}
    assert roster.seats == {"lead": "U1", "optometry": "U2"}


def test_attendees_officers_and_people_outside_have_their_own_places():
    roster = read("finance,Siân Maddocks\nsecretariat,Carys Llewellyn\nsignatory,Ann Lee,ann@example.org")
    assert roster.attendees == {"finance": "U2"}
    assert roster.officers == {"secretariat": ["U1"]}
    assert roster.outside == {"signatory": [("Ann Lee", "ann@example.org")]}


@pytest.mark.parametrize(
    ("row", "code"),
    [
        ("dentl,Carys Llewellyn", "row-place-unknown"),
        ("dental,Nobody Here", "row-person-unknown"),
        ("dental,Gone Away", "row-person-unknown"),
        ("dental,Huw Bevan", "row-person-several"),
        (",Carys Llewellyn", "row-place-missing"),
        ("lead,Siân Maddocks", "row-place-taken"),
        ("dental,,ann@example.org", "row-person-outside"),
        ("secretariat,Ann Lee,siân.lee@example.org", "row-email-undeliverable"),
        ("signatory,Ann Lee,nonsense", "row-person-unknown"),
        ("dental,Carys Llewellyn / Siân Maddocks", "row-two-people"),
    ],
)
def test_every_bad_row_is_named_with_what_is_wrong_in_it(row, code):
    roster = read(f"place,person\nlead,U1\n{row}\nnowhere,U1")
    assert {name: finding.code for name, finding in roster.wrong.items()} == {
        "roster.3": code,
        "roster.4": "row-place-unknown",
    }


def test_a_near_miss_is_suggested():
    assert read("dentl,U1").wrong["roster.1"].facts["near"] == "dental"


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("Rhodri Pugh", "U0"),
        ("Dr. Rhodri Pugh", "U0"),
        ("Sian Maddocks", "U2"),
        ("Mrs SIÂN MADDOCKS", "U2"),
    ],
)
def test_a_person_is_known_with_or_without_title_and_accents(typed, found):
    roster = read(f"dental,{typed}")
    assert (roster.wrong, roster.seats) == ({}, {"dental": found})


@pytest.mark.parametrize(
    ("typed", "near"),
    [("Rodri Pugh", "Dr Rhodri Pugh"), ("R Pugh", "Dr Rhodri Pugh"), ("Gone Away", "none"), ("Owen Tudor", "none")],
)
def test_of_a_name_that_is_not_found_the_near_ones_are_suggested(typed, near):
    assert read(f"dental,{typed}").wrong["roster.1"].facts["near"] == near


class TestSeatsThatAreAllAlike:
    """A list says what somebody is, and not in which of many seats."""

    TERMS = society(3)

    def read(self, *rows):
        return read_roster("\n".join(["place,person", *rows]), self.TERMS, FOLK)

    def test_rows_fill_them_in_turn_by_their_name_in_either_language(self):
        roster = self.read("Fellow,Carys Llewellyn", "lead,Dr Rhodri Pugh", "Cymrawd,Siân Maddocks")
        assert roster.wrong == {}
        assert roster.seats == {"fellow-1": "U1", "fellow-2": "U2", "lead": "U0"}

    def test_whoever_is_listed_twice_has_one(self):
        assert self.read("Fellow,U1", "fellow,Carys Llewellyn", "Fellow,U2").seats == {
            "fellow-1": "U1",
            "fellow-2": "U2",
        }

    def test_the_last_one_can_be_filled_and_no_more(self):
        assert self.read("Fellow,U1", "Fellow,U2", "Fellow,U3").wrong == {}
        full = self.read("Fellow,U1", "Fellow,U2", "Fellow,U3", "Fellow,U0").wrong["roster.5"]
        assert (full.code, full.facts["count"]) == ("row-places-full", 3)

    def test_a_list_without_headings_is_known_by_them(self):
        assert read_roster("Fellow,U1\nFellow,U2", self.TERMS, FOLK).seats == {"fellow-1": "U1", "fellow-2": "U2"}
