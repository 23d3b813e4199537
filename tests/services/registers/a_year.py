"""A cluster's autumn: decisions of every kind, with money, interests, a proxy and a meeting that ratified one of them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.conflicts.on_decisions import DeclareConflict, RuleOnConflict, declare_conflict, rule_on_conflict
from bot.services.decisions.signature import Sign, sign
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.meetings.beginning import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.read_models.documents import Document, DocumentBrief, DocumentQuery, document
from bot.text import words
from bot.views.papers.documents import drawn
from tests.services.bodies.test_budgets import enters
from tests.services.meeting_world import HELD, LEAD, SEVEN, attended, called, put
from tests.services.world import PEOPLE, SEATS, SIGNATORY

if TYPE_CHECKING:
    from bot.papers import Book, Paper

SECRET = "Posts at the hub"
REASON = "It names staff"


async def autumn(world) -> dict[str, str]:
    """The decisions by what they are: signed and ratified, confidential, lost, agreed; the meeting under `meeting`."""
    await enters(world)
    meeting = await called(world)
    here = {"body": world.body}
    shop = {"kind": "financial", "nature": "I own a shop at the hub.", "organisation": "Hub Pharmacy Ltd"}
    await world.do(declare_interest, DeclareInterest, PEOPLE["pharmacy"], **here, **shop)
    await world.do(declare_interest, DeclareInterest, PEOPLE["gp"], **here, kind="nothing")
    made = {
        "clinic": await world.opened(),
        "posts": await world.opened(title=SECRET, amount="5000", confidential=REASON),
    }
    made["meeting"] = meeting
    declared = await world.do(
        declare_conflict, DeclareConflict, PEOPLE["dental"], decision=made["clinic"], kind="financial", nature="My rooms."
    )  # fmt: skip
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.SPEAK)
    for name in ("clinic", "posts"):
        await world.votes(made[name], [seat for seat in SEATS[:10] if seat != "dental"])
    for name in ("clinic", "posts"):
        await world.close(made[name])
    await world.do(sign, Sign, SIGNATORY, decision=made["clinic"], signed=True)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=made["meeting"])
    await attended(world, made["meeting"])
    there = {"declared": "Everybody was asked.", "present": ("lead", *SEVEN)}
    await world.do(ratify, Ratify, LEAD, decision=made["clinic"], ratified=True, **there)
    made["agreed"] = (await put(world, made["meeting"], consensus="agreed", title="Flu clinics")).decision
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=made["meeting"], confirmed=True)
    return made


async def asked(world, name: str, by: str = LEAD, **more) -> DocumentBrief:
    found = await world.ask(document, DocumentQuery, by, document=Document(name), body=world.body, **more)
    assert isinstance(found, DocumentBrief), found
    return found


async def tree(world, name: str, by: str = LEAD, language: str = "en", **more) -> Paper | Book:
    return drawn(await asked(world, name, by, **more), words(language))


def rows(book: Book, sheet: str) -> list[dict[str, object]]:
    """The rows of one table, each by the names of its columns; cells that are empty are not there."""
    (found,) = (one for one in book.sheets if one.key == sheet)
    named = [dict(zip([one.key for one in found.columns], row, strict=True)) for row in found.rows]
    return [{name: value for name, value in row.items() if value is not None} for row in named]
