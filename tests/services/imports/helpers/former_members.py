from bot.rules.terms.reading import read_terms
from bot.services.imports.member_lists import read_roster
from storage.facts import Person
from tests.support.services.world import FILL, TEAM, terms_data

TERMS = read_terms(terms_data(), FILL)
NAMES = ("Carys Llewellyn", "Huw Bevan", "Siân Maddocks", "Tomos Vaughan", "Ann Left")
PEOPLE = tuple(Person(team=TEAM, id=f"U{at}", name=name) for at, name in enumerate(NAMES, start=1))
LEAD, BOTH = {"lead": "U1"}, {"lead": "U1", "dental": "U2"}


def read(text, **answers):
    said = {name.replace("_", "."): answer for name, answer in answers.items()}
    return read_roster(text, TERMS, PEOPLE, said, "2026-11-24")


def outcome(roster):
    """Say what became of Huw Bevan, whom each list puts in the dental role."""
    found = {
        "seated": roster.seats == BOTH,
        "left": bool(roster.former),
        "deputy": bool(roster.deputies),
        "asked": bool(roster.doubts),
    }
    assert roster.seats in (LEAD, BOTH)
    return " ".join(name for name, happened in found.items() if happened)
