import io
import json

import pytest

from bot.documents.model.kept import packed
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as verified
from bot.rules.facts.findings import Refusal
from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.handovers import change_places
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.checks.fields import FieldErrors
from bot.services.documents.downloads import IssueFile, issue_file
from bot.services.interests.declarations import DeclareInterest, declare_interest
from tests.services.proof.helpers.erasing import GONE, SAID, erased, everything, told
from tests.support.services.registers.a_year import tree
from tests.support.services.world import DEADLINE, PEOPLE, SECRETARY


async def test_words_are_gone_from_everything_that_is_kept_and_the_log_still_holds(either, tmp_path):
    decision = await told(either)
    before = await either.look(lambda tx: tuple(tx.audit(either.body)))
    assert any(SAID in rows for rows in (await everything(either)).values())

    answer = await erased(either)
    assert answer.places == 3, "the title, the text, and the title of the item that asks for its ratification"
    assert [name for name, rows in (await everything(either)).items() if SAID in rows] == []
    brief = await either.brief(decision)
    assert (brief.decision.title, brief.decision.text) == (f"Care of {GONE}", f"That we see {GONE} at home.\nSoon.")

    log = await either.look(lambda tx: tuple(tx.audit(either.body)))
    assert log[: len(before)] == before
    (entry, _) = [json.loads(one.bytes) for one in log if one.type == "slack:record:erased"]
    assert (entry["actor"]["user"], entry["data"]["decision"]) == (SECRETARY, decision)
    assert await either.look(lambda tx: tx.text_of(entry["data"]["reason"])) == "It named a patient"
    assert (await either.ask(verify, VerifyQuery)).problems == ()
    path = await either.ask(export, Export, body="cluster", folder=tmp_path)
    assert verified(str(path), (), None, (), io.StringIO()) == 0


async def test_what_was_sent_about_it_is_drawn_anew(world):
    await told(world)
    while messages := await world.store.claim(100, world.now, 30):
        for one in messages:
            await world.store.mark_sent(one, f"D{one.to}", "1.1")
    await erased(world)
    again = {one.kind for one in await world.store.claim(100, world.now, 30)}
    assert {"card", "result-notice"} <= again or {"card", "result"} <= again, again


@pytest.mark.parametrize(
    ("changes", "field", "code"),
    [
        ({"words": "Mrs"}, "words", "erase-too-short"),
        ({"words": "Nobody said this"}, "words", "erase-nothing"),
        ({"words": ""}, "words", "words-empty"),
        ({"reason": ""}, "reason", "reason-empty"),
        ({"reason": f"It named {SAID}"}, "reason", "erase-repeated"),
        ({"words": "", "person": PEOPLE["gp"]}, "person", "erase-still-here"),
    ],
)
async def test_what_is_typed_wrongly_is_said_at_its_field_and_nothing_is_erased(world, changes, field, code):
    await told(world)
    answer = await erased(world, **changes)
    assert isinstance(answer, FieldErrors)
    assert answer.errors[field].code == code
    assert SAID in (await everything(world))["decisions"]


async def test_only_those_in_charge_erase(world):
    await told(world)
    assert isinstance(await erased(world, by=PEOPLE["dental"]), Refusal)
    assert (await erased(world, by=PEOPLE["lead"])).places == 3


async def test_of_somebody_who_has_left_name_and_interests_are_erased(world):
    gone = PEOPLE["pharmacy"]
    facts = {"body": world.body, "kind": "financial", "nature": "Owns two shops", "organisation": "Hill Pharmacy"}
    assert hasattr(await world.do(declare_interest, DeclareInterest, gone, **facts), "interest")
    register = packed(await tree(world, "interests"))
    went = {"document": "interests", "about": "2026-11-24", "language": "en", "form": "csv", "sha256": "0" * 64}
    await world.do(issue_file, IssueFile, SECRETARY, body=world.body, tree=register, **went)
    world.now = DEADLINE
    left = {"body": world.body, "place": "seat:pharmacy", "person": gone, "since": "2026-12-01", "agreed": "She moved"}
    assert hasattr(await world.do(change_places, EndAppointment, SECRETARY, **left), "appointment")
    assert (await erased(world, words="", person=gone)).places >= 2
    kept = await everything(world)
    assert not [name for name, rows in kept.items() if "Owns two shops" in rows and name != "inbox"]
    assert (await world.look(lambda tx: tx.people([gone])))[gone].name == GONE
    (paper,) = await world.look(lambda tx: tx.papers_kept(world.body))
    assert await world.look(lambda tx: tx.text_of(paper)) is None, "a document that went out named them"
