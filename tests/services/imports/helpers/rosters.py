from copy import deepcopy

from bot.rules.terms.reading import read_terms
from bot.services.imports.member_lists import read_roster
from storage.facts import Person, PersonKind
from tests.support.services.world import FILL, TEAM, terms_data

TERMS = read_terms(terms_data(), FILL)


def person(ident, name, kind=PersonKind.MEMBER):
    return Person(team=TEAM, id=ident, name=name, kind=kind)


FOLK = (
    person("U0", "Dr Rhodri Pugh"),
    person("U1", "Carys Llewellyn"),
    person("U2", "Siân Maddocks"),
    person("U3", "Huw Bevan"),
    person("U4", "Huw Bevan"),
    person("U5", "Gone Away", PersonKind.DEACTIVATED),
)


def read(text):
    return read_roster(text, TERMS, FOLK)


def society(number):
    data = deepcopy(terms_data())
    data["seats"].append({"id": "fellow", "title": "Fellow", "number": number})
    data["titles"]["cy"]["Fellow"] = "Cymrawd"
    return read_terms(data, FILL | {"members": 12 + number, "quorum": 6, "majority": 8, "three_quarters": 12})
