"""Read the committees and installations, and report records that an earlier release may have got wrong."""

from collections.abc import Iterable
from dataclasses import dataclass

from bot.cli.database import refuse_older_copy
from bot.cli.doctor.mail import check_waiting_emails
from bot.cli.doctor.remarks import Remark, note, trouble
from bot.cli.doctor.storage import check_backup_age
from bot.delivery.slack_client import in_plain_words
from bot.services.consequences import open_store
from bot.services.registers.release_checks import (
    Cause,
    ChangedBalance,
    Doubt,
    Fault,
    RedatedSpending,
    ReleaseCheckQuery,
    list_changed_balances,
    list_doubtful_results,
    list_overlooked_rulings,
    list_redated_spending,
    list_unauthorised_votes,
)
from bot.services.setup.terms_updates import OfferTerms, find_outdated_clauses
from bot.services.web.pages import OwnQuery, list_addresses
from bot.text import words
from storage.facts import Act, Body, DecisionState
from storage.facts.addresses import Address
from storage.facts.installed import Installed
from storage.store import Store

IF_CLOSED = "The recorded result stands. Tell the committee's secretary, so that the committee can decide it again."
_IF_OPEN_RULING = "Ask the committee to withdraw the vote and start it again. The ruling will then apply."

_COVER_PROBLEMS = {
    Fault.COVER_ENDED: "{name} voted as a deputy in {ref} after their cover had been ended.",
    Fault.HOLDER_ABSENT: "{name} cast a proxy vote in {ref}, but was not recorded as present at the meeting.",
}
_IF_OPEN_COVER = "Ask the committee to withdraw the vote and start it again."

_RESULT_PROBLEMS = {
    Doubt.RATIFIED_BY_TOO_FEW: "{ref} was ratified by a vote with no one against, but with too few in favour.",
    Doubt.DEPUTY_ENDED_TIE: "{name} had the casting vote in {ref} as a deputy, with a Chair or Vice Chair present.",
    Doubt.MAJORITY_OF_VOTERS: "{ref} uses a majority of those who vote. Between meetings it should be of all members.",
    Doubt.RULER_RULED_OUT: "{name} ruled on an interest in {ref} while ruled out of the same matter.",
    Doubt.WITHDRAWN_BY_LEAVER: "{name} withdrew {ref} after leaving the committee.",
}
_IF_OPEN_RESULT = {
    Doubt.MAJORITY_OF_VOTERS: "Ask the committee to withdraw the vote, adopt the corrected terms and start it again.",
    Doubt.RULER_RULED_OUT: "Ask the committee to have the ruling reviewed before the vote closes.",
}

_ADVICE = "The result stands. Tell the committee's secretary, who can check the financial log and adjust the budgets."


async def check_rulings(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = ReleaseCheckQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for overlooked in await store.read(list_overlooked_rulings, query):
            day = f"{overlooked.ruled_at.day} {overlooked.ruled_at:%B %Y}"
            problem = (
                f"{overlooked.name} had a vote in {overlooked.ref}, but was ruled out of the same matter on {day}."
            )
            remarks.append(note(problem, _IF_OPEN_RULING if overlooked.is_open else IF_CLOSED))
    return remarks


async def check_cover(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = ReleaseCheckQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for vote in await store.read(list_unauthorised_votes, query):
            problem = _COVER_PROBLEMS[vote.fault].format(name=vote.name, ref=vote.ref)
            remarks.append(note(problem, _IF_OPEN_COVER if vote.is_open else IF_CLOSED))
    return remarks


async def check_results(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = ReleaseCheckQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        for result in await store.read(list_doubtful_results, query):
            problem = _RESULT_PROBLEMS[result.doubt].format(name=result.name, ref=result.ref)
            remarks.append(
                note(problem, _IF_OPEN_RESULT[result.doubt] if result.state is DecisionState.OPEN else IF_CLOSED)
            )
    return remarks


async def check_spending(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    remarks = []
    for body in bodies:
        query = ReleaseCheckQuery(act=Act(team=body.team, person="", request="", via="doctor"), body=body.id)
        remarks += [note(_describe(spending), _ADVICE) for spending in await store.read(list_redated_spending, query)]
        changes = await store.read(list_changed_balances, query)
        remarks += [note(_explain(change), _ADVICE) for change in changes if change.cause is not Cause.REDATED]
    return remarks


def _explain(change: ChangedBalance) -> str:
    ref = f"{change.ref} ({change.budget})" if change.budget else change.ref
    return words().say("balance-changed", ref=ref, cause=change.cause.value)


def _describe(spending: RedatedSpending) -> str:
    decided, entered = (f"{day.day} {day:%B %Y}" for day in (spending.decided_on, spending.entered_on))
    sentences = [f"{spending.ref} is now dated {decided}, the day of its meeting. It was entered on {entered}."]
    if spending.has_changed_year:
        sentences.append("Its cost has moved to the financial log for the year of the meeting.")
    if spending.has_changed_budget:
        sentences.append("It names no budget, so it now counts with those that ran on the day of the meeting.")
    if spending.stays_in:
        sentences.append(f"It is still charged to {spending.stays_in}, which did not run on the day of the meeting.")
    return " ".join(sentences)


async def check_shipped_terms(store: Store, bodies: Iterable[Body]) -> list[Remark]:
    """Return a warning for each committee that has not adopted the corrected terms."""
    remarks = []
    for body in bodies:
        query = OfferTerms(act=Act(team=body.team, person="", request="", via="sweep"), body=body.id)
        clauses = await store.read(find_outdated_clauses, query)
        if clauses is not None:
            where = f" (clause {', '.join(clauses)})" if clauses else ""
            problem = f"{body.name} has not adopted the corrected terms of reference{where}, so earlier rules apply."
            remarks.append(note(problem, "Ask its secretary to open the offer in Slack, or to type `/quorate terms`."))
    return remarks


@dataclass(frozen=True, slots=True)
class Records:
    """The committees and installations in the database. `installations` is None if it could not be read."""

    bodies: tuple[Body, ...] = ()
    installations: tuple[Installed, ...] | None = None
    remarks: tuple[Remark, ...] = ()
    addresses: tuple[Address, ...] = ()
    """Those of the people who take part by email."""


async def read_records(database: str, team: str = "") -> Records:
    """Read an existing database. With `team`, only that workspace's committees are checked."""
    store = open_store(database)
    try:
        await store.start()
        await store.refuse_damaged()
        await store.refuse_unfinished_restore()
        await refuse_older_copy(store, database)
        bodies = tuple(body for body in await store.bodies() if team in ("", body.team))
        remarks = (
            check_backup_age(await store.last_backup_at(), await store.now()),
            *await check_shipped_terms(store, bodies),
            *await check_rulings(store, bodies),
            *await check_cover(store, bodies),
            *await check_results(store, bodies),
            *await check_spending(store, bodies),
            *await check_waiting_emails(store, team),
        )
        addresses: list[Address] = []
        for workspace in dict.fromkeys(body.team for body in bodies):
            addresses += await store.read(list_addresses, OwnQuery(act=Act(team=workspace, person="", via="cli")))
        return Records(bodies, await store.installations.all(), remarks, tuple(addresses))
    except Exception as error:
        if (problem := in_plain_words(error)) is None:
            raise
        return Records(remarks=(trouble(problem, "The committees and installations were not checked."),))
    finally:
        await store.stop()
