"""Renaming an organisation changes no vote, quorum, office or lead."""

from random import Random

import pytest

from bot.rules.editing.roles import name_line
from tests.rules.editing.helpers.organisation_names import hold_vote
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own

OWN_ROLES = {"voters": "Head of Finance / Taf UHB\nLeader / Cwm Council", "voteless": "Programme Manager / Taf UHB"}


def retype(written, names, lists=("voters", "voteless"), random=None):
    answers = {name: get_answers(written, "members")[name] for name in lists}
    for old, new in names.items():
        answers = {name: text.replace(old, new) for name, text in answers.items()}
    for name, text in answers.items() if random else ():
        answers[name] = "\n".join(random.sample(text.splitlines(), len(text.splitlines())))
    return change(written, "members", **answers)


def describe(written):
    terms = read(written)
    roles = {seat.id: (seat.organisations, seat.votes) for seat in terms.seats}
    return roles, terms.units, terms.leads, terms.offices, terms.quorum_to_meet.condition


@pytest.mark.parametrize("lists", [("voters", "voteless"), ("voters",)])
def test_the_health_board_has_one_vote_under_its_own_name(lists):
    """Clause 6 gives each organisation one vote."""
    terms = read(retype(load("pcpg"), {"Health Board": "Taf UHB"}, lists))
    others = ("director-of-social-services", "cvc-chief-officer", "chc-representative")
    assert hold_vote(terms, ("county-director", "director-of-planning", "cluster-lead"), others) == ("lost", 2, 3)
    assert hold_vote(terms, ("director-of-planning",), ("county-director",)) == ("lost", 0, 1)
    assert (terms.organisations["health-board"], len(terms.organisations)) == ("Taf UHB", 7)


@pytest.mark.parametrize("model", ["pcpg", "pmg"])
@pytest.mark.parametrize("seed", range(4))
def test_any_organisations_can_be_renamed_while_the_roles_are_reordered(model, seed):
    written, random = load(model), Random(seed)
    titles = list(read(written).organisations.values())
    chosen = random.sample(titles, random.randint(1, len(titles)))
    renamed = retype(written, {title: f"Partner {at}" for at, title in enumerate(chosen)}, random=random)
    assert describe(renamed) == describe(written)
    assert set(read(renamed).organisations.values()).isdisjoint(chosen)


def test_the_partnership_can_have_a_health_board_instead_of_a_ccg():
    names = {"CCG": "Health Board", "Clinical Commissioning Group": "Health Board"}
    assert describe(retype(load("pmg"), names)) == describe(load("pmg"))


@pytest.mark.parametrize(
    ("voters", "expected"),
    [
        ("Chair / North\nNurse / East\nGP / South", ["north", "east", "south"]),
        ("Chair / West\nNurse / East\nGP / South", ["west", "east", "south"]),
        ("Chair / North\nNurse / North\nGP / East + West", ["north", "north", "east", "west"]),
        ("Chair / North\nNurse / North\nGP / North", ["north", "north", "north"]),
        ("Chair / North\nNurse / North\nGP / East\nVet / South", ["north", "north", "east", "south"]),
    ],
)
def test_moving_a_role_renames_nothing(voters, expected):
    terms = read(change(start_own(voters="Chair / North\nNurse / North\nGP / South"), "members", voters=voters))
    assert [name for seat in terms.seats for name in seat.organisations] == expected


def test_a_partnership_with_its_own_roles_is_asked_who_chairs_and_needs_both_partners():
    """Clauses 4.2 and 4.3 need each partner to attend and to agree."""
    assert refuse(load("pmg"), "members", **OWN_ROLES) == ("first-alternate", "officer-removed")
    chairs = {
        "first_alternate": name_line(OWN_ROLES["voteless"]),
        "second_alternate": name_line("Leader / Cwm Council"),
    }
    terms = read(change(load("pmg"), "members", **OWN_ROLES, **chairs))
    assert terms.places.isdisjoint(read(load("pmg")).offices["alternate-chair"]), (
        "no one is moved by the order of the answers"
    )
    assert [terms.seat(seat).title for seat in terms.offices["alternate-chair"]] == ["Programme Manager", "Leader"]
    first, second = sorted(terms.voters)
    assert hold_vote(terms, (first, second))[0] == "carried"
    assert hold_vote(terms, (first,), (second,))[0] == "referred"
    assert hold_vote(terms, (first,), present=(first,))[0] == "inquorate"


def test_partners_that_no_role_names_any_more_are_not_needed_for_the_quorum():
    roles = {"voters": "Mayor / Bay\nWarden / Hill\nBursar / Vale", "voteless": ""}
    chairs = {"first_alternate": name_line("Mayor / Bay"), "second_alternate": name_line("Warden / Hill")}
    terms = read(change(load("pmg"), "members", **roles, **chairs))
    assert hold_vote(terms, terms.voters) == ("carried", 3, 0)


def test_another_role_can_take_a_turn_in_the_chair_but_not_both_turns():
    terms = read(change(load("pmg"), "members", second_alternate="council-s151-officer"))
    assert terms.offices["alternate-chair"] == ("chief-operating-officer", "council-s151-officer")
    assert refuse(load("pmg"), "members", second_alternate="chief-operating-officer")[1] == "same-officer"
