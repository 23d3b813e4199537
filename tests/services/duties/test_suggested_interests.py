"""An interest in the register is suggested on the decisions that it may touch."""

from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.interests.declarations import InterestDeclared
from tests.services.duties.helpers.interests import declare, end, register
from tests.support.services.world import COLLEAGUE, PEOPLE

NAMING = {"text": "That Rhydfelin Pharmacy’s back room be rented for the clinic for a year."}
FREE = {**NAMING, "decision_class": "ordinary", "amount": ""}
"""With no spending, the Pharmacy Lead’s role is no match."""


async def test_a_decision_that_names_an_organisation_suggests_the_interest_to_its_member_alone(either):
    made = await declare(either)
    await declare(either, "dental", organisation="Somewhere Else")
    await declare(either, "gp", organisation="")
    decision = await either.opened(**NAMING)
    (told,) = await either.parcels("interest-suggestion")
    assert (told["to"], told["decision"]) == (PEOPLE["pharmacy"], decision)
    assert (told["data"]["interest"], told["data"]["own"]) == (made.interest, True)
    assert "own a third" not in repr(told)
    assert (await either.brief(decision)).conflicts == (), "a suggestion declares nothing"


async def test_an_interest_declared_later_is_suggested_on_what_is_open(world):
    decision = await world.opened(**FREE)
    await world.opened(title="Another matter", if_asked="different")
    assert (await declare(world)).suggested == 1
    (told,) = await world.parcels("interest-suggestion")
    assert (told["to"], told["decision"]) == (PEOPLE["pharmacy"], decision)


async def test_nothing_is_suggested_once_declared_or_once_it_is_over(world):
    decision = await world.opened(**FREE)
    facts = {"decision": decision, "kind": "financial", "nature": "My shop"}
    await world.do(declare_conflict, DeclareConflict, PEOPLE["pharmacy"], **facts)
    made = await declare(world)
    assert made.suggested == 0
    await end(world, made.interest)
    await world.opened(title="Rhydfelin Pharmacy again", decision_class="ordinary", amount="", if_asked="different")
    assert await world.parcels("interest-suggestion") == []


async def test_an_alternate_inherits_what_the_seat_declared_of_an_organisation(either):
    await declare(either)
    await declare(either, organisation="", nature="My sister works there")
    decision = await either.opened(**NAMING)
    facts = {"decision": decision, "person": COLLEAGUE}
    asked = await either.do(nominate_alternate, NominateAlternate, PEOPLE["pharmacy"], **facts)
    await either.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked.nomination, accept=True)
    told = (await either.parcels("interest-suggestion"))[-1]
    assert (told["to"], told["data"]["own"], told["data"]["seat"]) == (COLLEAGUE, False, "pharmacy")
    assert isinstance(await declare(either, COLLEAGUE, nature="My own"), InterestDeclared)
    entry = next(p for p in (await register(either)).people if p.person == COLLEAGUE)
    assert (entry.acting_for, [i.nature for i in entry.interests]) == (("pharmacy",), ["My own"])
    assert [i.nature for i in entry.inherited] == ["I own a third of it"]
