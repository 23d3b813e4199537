"""Set up the three shipped committees in Quorate, and read from it what the reference model predicts."""

from datetime import UTC, date, datetime, timedelta
from functools import cache
from typing import NamedTuple

from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.profiles import RememberPerson, give_address, remember_person
from bot.services.briefs.items import items_of
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.duties.tasks import to_do
from bot.services.ledger.budgets import budgets_of
from bot.services.participants.meeting_roles import load_meeting
from bot.services.registers.financial_log import LogLine, financial_log
from bot.services.registers.scope import Asked
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.votes.show_of_hands import ANSWERS, Hand, HandsEntered, HandsQuery, ShowOfHands, find_show_of_hands
from storage.facts import AgendaItem, ItemKind, ItemState, Person, PersonKind
from tests.model.counting import CLUSTER, COMMITTEES, PCPG_QUORUM
from tests.model.database import TEAM, Database
from tests.model.money import Budget
from tests.model.reference import SECRETARY
from tests.support.services.deciding import PARTNERS_FILL
from tests.support.services.duties.confirming import FILL as PCPG_FILL
from tests.support.services.world import FILL, terms_data, without_yearly_items

START = datetime(2027, 2, 8, 9, 0, tzinfo=UTC)
MEETING_TIMES = tuple(datetime(2027, 3, 11, 14, 0, tzinfo=UTC) + timedelta(weeks=5 * number) for number in range(8))
"""The first meeting is in one financial year and the others are in the next."""
BUDGETS = tuple(Budget(f"{year}/{year - 1999}", date(year, 4, 1), date(year + 1, 3, 31)) for year in (2026, 2027))
OPENING_BUDGET = 50_000
SIGNATORY = "signatory"
FILLS = {"cluster": FILL, "pcpg": PCPG_FILL | {"quorum": PCPG_QUORUM}, "pmg": PARTNERS_FILL}


class Prepared(NamedTuple):
    database: Database
    body: str
    meetings: tuple[str, ...]
    budgets: dict[str, str]
    """The ID of each budget, by its name."""


def add_person(database: Database, name: str) -> None:
    """Add someone who has a Slack account or, for about half of the names, an email address instead.

    The model doesn't know which, because the terms of reference make no difference between them.
    """
    if len(name) % 4 > 1:
        person = Person(team=TEAM, id=name, name=name, kind=PersonKind.MEMBER)
        database.run(remember_person, RememberPerson, name, person=person)
    elif database.read().person(name) is None:
        person = Person(team=TEAM, id=name, name=name, zone="", kind=PersonKind.OUTSIDE)
        database.run(_add_by_email, RememberPerson, SECRETARY, person=person)
        database.on_web.add(name)


def _add_by_email(tx, command: RememberPerson) -> None:
    tx.put_person(command.person)
    give_address(tx, command.person.id, f"{command.person.id}@example.org")


@cache
def prepare(name: str) -> Prepared:
    """Adopt a committee's shipped terms, with every seat filled. The cluster gets two years' budgets."""
    committee, database = COMMITTEES[name], Database(START)
    for person in (*committee.seats, SECRETARY, SIGNATORY):
        add_person(database, person)
    body = database.run(
        adopt_body,
        AdoptBody,
        SECRETARY,
        key=name,
        name=name,
        channel="C1",
        terms=without_yearly_items(terms_data(name)),
        fill=FILLS[name],
        seats={seat: seat for seat in committee.seats},
        attendees={},
        officers={"secretariat": (SECRETARY,)} | ({"signatory": (SIGNATORY,)} if committee is CLUSTER else {}),
        meetings=tuple(("ordinary", time.isoformat()) for time in MEETING_TIMES),
    ).body
    budgets = {}
    for budget in BUDGETS if committee is CLUSTER else ():
        fields = {"name": budget.name, "source": "PCPG", "begins": str(budget.first), "ends": str(budget.last)}
        entered = database.run(enter_budget, EnterBudget, SECRETARY, body=body, amount=str(OPENING_BUDGET), **fields)
        budgets[budget.name] = entered.budget
    database.save()
    return Prepared(database, body, tuple(meeting.id for meeting in database.read().meetings(body)), budgets)


def read_outcome(tx, decision: str):
    return outcome_now(tx, load_facts(tx, tx.decision(decision)))


def read_confirmers(tx, decision: str) -> list[str]:
    return sorted(list_confirmers(tx, load_facts(tx, tx.decision(decision))))


def find_hands(database: Database, decision: str, person: str = SECRETARY):
    tx = database.read(person)
    return find_show_of_hands(tx, HandsQuery(act=tx.act, decision=decision))


def read_hands(database: Database, decision: str, person: str) -> tuple[Hand, ...]:
    listed = find_hands(database, decision, person)
    return listed.hands if isinstance(listed, ShowOfHands) else ()


def enter_hands(database: Database, decision: str, most: str, exceptions: dict[str, str]) -> HandsEntered:
    """Fill in a show of hands as it is listed now. A free proxy that is not an exception votes with most."""
    listed = find_hands(database, decision)
    if not isinstance(listed, ShowOfHands):
        return HandsEntered()
    return HandsEntered(
        fingerprint=listed.fingerprint,
        most=most,
        exceptions={answer: tuple(seat for seat in exceptions if exceptions[seat] == answer) for answer in ANSWERS},
        proxies={hand.key: exceptions.get(hand.key, most) for hand in listed.hands if hand.is_proxy},
        names_shown=True,
    )


def read_agenda(tx, meeting: str) -> list[AgendaItem]:
    """List the business that members see on an agenda, without the standing items."""
    items = (brief.item for brief in items_of(tx, load_meeting(tx, meeting, lock=False)))
    kinds = (ItemKind.MATTER, ItemKind.RATIFICATION)
    return [item for item in items if item.kind in kinds and item.state is not ItemState.NOT_TAKEN]


def read_balances(tx, body: str) -> dict[str, int]:
    """Return what the budgets page says is left of each budget, in pence."""
    return {brief.budget.name: brief.left for brief in budgets_of(tx, tx.body(body))}


def read_financial_log(tx, body: str) -> list[LogLine]:
    """List the lines of both years' logs, each in the year in which it counts."""
    committee = tx.body(body)
    facts = {"body": committee, "terms": tx.terms(committee.terms), "now": tx.now()}
    lines = (line for budget in BUDGETS for line in financial_log(tx, Asked(**facts, since=budget.first)).lines)
    return [line for line in lines if not line.is_other_year]


def read_amounts_asked(tx, body: str) -> list[str]:
    """List the decisions about which the Chair has a task to say how much was spent."""
    now = tx.now() + timedelta(seconds=1)  # The clock stands still, so a close can be stamped just after it.
    return [duty.decision for duty in to_do(tx, tx.body(body), now, now) if duty.name == "committed"]


def read_approvals(tx, body: str) -> set[tuple[str, str]]:
    """List each decision that waits for an organisation's approval, with the person who must seek it."""
    duties = to_do(tx, tx.body(body), tx.now(), tx.now())
    return {(duty.decision, owner) for duty in duties if duty.name == "approval" for owner in duty.owners}
