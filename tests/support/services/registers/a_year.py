"""A scenario of a cluster's autumn: several kinds of decision, spending, interests and a ratification."""

from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.briefs.documents import Document, DocumentBrief, DocumentQuery, document
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.signature import Sign, sign
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, attended, called, put
from tests.support.services.world import PEOPLE, SEATS, SIGNATORY

if TYPE_CHECKING:
    from bot.documents.model import Book, Paper

SECRET = "Posts at the hub"
REASON = "It names staff"


async def autumn(world) -> dict[str, str]:
    """Run the scenario and return the IDs that it created.

    The keys are `clinic` (signed and ratified), `posts` (confidential), `agreed` (by consensus) and `meeting`.
    """
    await enters(world)
    meeting = await called(world)
    scope = {"body": world.body}
    shop = {"kind": "financial", "nature": "I own a shop at the hub.", "organisation": "Hub Pharmacy Ltd"}
    await world.do(declare_interest, DeclareInterest, PEOPLE["pharmacy"], **scope, **shop)
    await world.do(declare_interest, DeclareInterest, PEOPLE["gp"], **scope, kind="nothing")
    ids = {
        "clinic": await world.opened(),
        "posts": await world.opened(title=SECRET, amount="5000", confidential=REASON, if_asked="different"),
    }
    ids["meeting"] = meeting
    declared = await world.do(
        declare_conflict, DeclareConflict, PEOPLE["dental"], decision=ids["clinic"], kind="financial", nature="My rooms."
    )  # fmt: skip
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.SPEAK)
    for name in ("clinic", "posts"):
        await world.votes(ids[name], [seat for seat in SEATS[:10] if seat != "dental"])
    for name in ("clinic", "posts"):
        await world.close(ids[name])
    await world.do(sign, Sign, SIGNATORY, decision=ids["clinic"], signed=True)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=ids["meeting"])
    await attended(world, ids["meeting"])
    attendance = {"declared": "Everybody was asked.", "present": ("lead", *SEVEN)}
    await world.do(ratify, Ratify, LEAD, decision=ids["clinic"], ratified=True, **attendance)
    ids["agreed"] = (await put(world, ids["meeting"], consensus="agreed", title="Flu clinics")).decision
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=ids["meeting"], confirmed=True)
    return ids


async def asked(world, name: str, by: str = LEAD, **more) -> DocumentBrief:
    brief = await world.ask(document, DocumentQuery, by, document=Document(name), body=world.body, **more)
    assert isinstance(brief, DocumentBrief), brief
    return brief


async def tree(world, name: str, by: str = LEAD, language: str = "en", **more) -> Paper | Book:
    """Request a document by name and return its rendered tree."""
    return drawn(await asked(world, name, by, **more), words(language))


def rows(book: Book, sheet: str) -> list[dict[str, object]]:
    """Return a sheet's rows as dictionaries keyed by column, leaving out empty cells."""
    (table,) = (candidate for candidate in book.sheets if candidate.key == sheet)
    named = [dict(zip([column.key for column in table.columns], row, strict=True)) for row in table.rows]
    return [{name: value for name, value in row.items() if value is not None} for row in named]
