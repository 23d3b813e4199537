"""What a reader may not know is in no part of a file, hidden or seen: it was never in the tree."""

import io
import re
import zipfile

import pikepdf
import pytest

from bot.documents.writers import written
from bot.evidence.bundle import Export, export
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.interests.register import InterestsQuery, interests_of
from bot.text import words
from bot.views.papers.downloads import DOCUMENTS, drawn, file_name
from bot.views.people.interests import register
from tests.services.registers.written import played
from tests.support.services.meeting_world import LEAD
from tests.support.services.registers.a_year import REASON, SECRET, asked, autumn, rows, tree
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, STRANGER

IDS = re.compile(r"(?<!Person )\bU\d\d\b")
SUMS = re.compile(
    r"<v>(5000|17500|2500|7500\.5)</v>|£(5,000|17,500|2,500)|\b(5000\.00|17500\.00|500000|1750000|250000)\b"
)
"""The confidential sum, and what it makes of totals and of what is left."""
OF_TABLES = ("log", "registers", "decisions", "interests", "acting", "to-ratify", "terms")


def parts(data: bytes) -> str:
    """Everything in a file that can be read as text, also what no program shows."""
    if data.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(data)) as packed:
            return "\n".join(f"{name}\n{parts(packed.read(name))}" for name in packed.namelist())
    if data.startswith(b"%PDF"):
        file = pikepdf.open(io.BytesIO(data))
        return "\n".join(_of_pdf(one) for one in file.objects)
    return data.decode("utf-8", "replace")


def _of_pdf(one) -> str:
    said = one.read_bytes().decode("utf-8", "replace") if isinstance(one, pikepdf.Stream) else ""
    return f"{said}\n{one!r}"


async def everything(world, name, by=LEAD, **more) -> str:
    """One document in all its forms and both languages."""
    brief = await asked(world, name, by, **more)
    trees = [drawn(brief, words(language)) for language in ("en", "cy")]
    return "\n".join(parts(written(one, form)) for one in trees for form in DOCUMENTS[brief.document].forms)


@pytest.mark.parametrize("readers", [Readers.OUTSIDE, Readers.PUBLIC])
async def test_outside_the_body_nobody_reads_what_is_confidential_nor_who_is_who_in_slack(world, readers):
    made = await played(world, "autumn")
    for name in OF_TABLES:
        if name == "acting" and readers is Readers.PUBLIC:
            continue
        said = await everything(world, name, readers=readers)
        assert SECRET not in said, name
        assert not IDS.search(said), name
        assert not SUMS.search(said), name
        assert "board@example.org" not in said, name
    assert REASON in await everything(world, "decisions", readers=readers), "why it is withheld is said"
    for about in ("clinic", "posts"):
        said = await everything(world, "notice", readers=readers, about=made[about])
        assert not [one for one in (SECRET, "My rooms", "Who voted how") if one in said]
        assert not [one for one in (IDS, SUMS) if one.search(said)]


async def test_the_report_has_nothing_confidential_whoever_draws_it_up(world):
    await played(world, "autumn")
    said = await everything(world, "report", SECRETARY)
    assert "Wound clinic" in said
    assert not [one for one in (IDS, SUMS, re.compile(SECRET)) if one.search(said)]


async def test_whoever_a_ruling_keeps_from_a_matter_has_neither_its_title_nor_its_sum(world):
    """Nor has anybody in attendance; their totals leave it out, and say so."""
    made = await autumn(world)
    assert SECRET in await everything(world, "log")
    assert SECRET not in await everything(world, "log", ATTENDING["finance"])
    (clinic,) = rows(await tree(world, "log", ATTENDING["finance"]), "log")
    assert clinic["total"] == 12_500_00
    (budget,) = rows(await tree(world, "log", ATTENDING["finance"]), "budgets")
    assert (budget["decided"], budget["left"]) == (12_500_00, 7_500_00)
    assert "exclude 1 confidential decision" in (await tree(world, "log", ATTENDING["finance"])).sheets[0].said
    assert "confidential decision" not in (await tree(world, "log")).sheets[0].said
    assert made["posts"]


async def test_somebody_away_from_a_confidential_matter_reads_it_nowhere(world):
    decision = await world.opened(title=SECRET, amount="5000", confidential=REASON)
    facts = {"decision": decision, "kind": "financial", "nature": "My sister applies."}
    declared = await world.do(declare_conflict, DeclareConflict, PEOPLE["dental"], **facts)
    assert SECRET in await everything(world, "decisions", PEOPLE["dental"])
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    assert SECRET not in await everything(world, "decisions", PEOPLE["dental"])
    assert SECRET in await everything(world, "decisions", PEOPLE["gp"])


async def test_whoever_is_kept_from_a_confidential_matter_gets_no_evidence_of_the_record(world):
    """All of it stands in there; another officer has it, and so has whoever runs the program."""
    query = {"document": Document.EVIDENCE, "body": world.body}
    decision = await world.opened(title=SECRET, confidential=REASON)
    declared = await world.do(
        declare_conflict, DeclareConflict, LEAD, decision=decision, kind="financial", nature="My sister applies."
    )
    assert not isinstance(await world.ask(document, DocumentQuery, LEAD, **query), Refusal)
    (asks,) = await world.parcels("conflict-ruling")
    ruled = {"conflict": declared.conflict, "ruling": Ruling.WITHDRAW}
    await world.do(rule_on_conflict, RuleOnConflict, asks["to"], **ruled)
    refused = await world.ask(document, DocumentQuery, LEAD, **query)
    assert refused.finding.code == "file-kept-from-you"
    for by, more in ((SECRETARY, {}), ("", {"owed": True})):
        assert not isinstance(await world.ask(document, DocumentQuery, by, **query, **more), Refusal)


@pytest.mark.parametrize("name", [*OF_TABLES, "attendance", "report", "notice", "evidence"])
async def test_a_stranger_gets_none_of_them(world, name):
    made = await autumn(world)
    about = made["clinic"] if name == "notice" else ""
    query = {"document": Document(name), "body": world.body, "about": about}
    assert isinstance(await world.ask(document, DocumentQuery, STRANGER, **query), Refusal)


async def test_attendance_is_for_those_who_run_the_body_and_each_member_has_their_own_line(world):
    async def names(by, **more):
        return [one["name"] for one in rows(await tree(world, "registers", by, **more), "attendance")]

    assert len(await names(LEAD)) == len(await names(SECRETARY)) == len(PEOPLE)
    assert await names(PEOPLE["gp"]) == [f"Person {PEOPLE['gp']}"]
    for more in ({"readers": Readers.OUTSIDE}, {"owed": True}):
        assert "attendance" not in [one.key for one in (await tree(world, "registers", **more)).sheets]


@pytest.mark.parametrize("name", ["log", "registers", "decisions", "to-ratify"])
async def test_a_workbook_is_marked_exactly_when_it_has_a_confidential_decision(world, name):
    await autumn(world)
    for person, is_marked in ((LEAD, True), ("", False)):
        brief = await world.ask(
            document, DocumentQuery, person, document=Document(name), body=world.body, owed=not person
        )
        book = drawn(brief, words("en"))
        assert (SECRET in repr(book)) is is_marked
        assert {title.startswith("CONFIDENTIAL") for title in (book.title, *(s.title for s in book.sheets))} == {
            is_marked
        }
        assert file_name(brief, words("en"), "xlsx").endswith("-confidential.xlsx") is is_marked


async def test_every_other_file_with_confidential_business_is_marked(world, tmp_path):
    async def get_file(name, person=SECRETARY, **query):
        brief = await world.ask(document, DocumentQuery, person, document=Document(name), body=world.body, **query)
        return file_name(brief, words("en"), "x"), drawn(brief, words("en"))

    assert "confidential" not in (await get_file("evidence"))[0]
    decision = await world.opened(title="Zebra tender", confidential="Commercial")
    declaration = {"decision": decision, "kind": "financial", "nature": "My firm has bid"}
    conflict = (await world.do(declare_conflict, DeclareConflict, PEOPLE["gp"], **declaration)).conflict
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW)
    await world.close(decision)
    for person, is_marked in ((SECRETARY, True), (PEOPLE["gp"], False), (ATTENDING["finance"], False)):
        name, book = await get_file("interests", person)
        assert ("Zebra" in repr(book)) is is_marked
        assert name.endswith("-interests-confidential.x") is book.title.startswith("CONFIDENTIAL") is is_marked
        name, paper = await get_file("notice", person, about=decision)
        assert ("Zebra" in repr(paper)) is is_marked
        assert name.endswith("-confidential.x") is paper.marking.startswith("CONFIDENTIAL") is is_marked
    page = register(await world.ask(interests_of, InterestsQuery, SECRETARY, body=world.body), words("en"))
    assert "Zebra tender (confidential)" in str(page)
    assert (await get_file("evidence"))[0].endswith("-confidential-evidence.x")
    path = await world.ask(export, Export, "", body=world.body, folder=tmp_path)
    assert path.name.endswith("-confidential-evidence.zip")
    assert zipfile.Path(path, "READ-ME.txt").read_text().startswith("CONFIDENTIAL")
