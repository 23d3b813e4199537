"""An item reads in the order in which things happened, and Part I has only the interests that were declared openly."""

from dataclasses import replace

import pytest

from bot.documents.model import Para, Run
from bot.documents.model.paper import list_runs
from bot.services.briefs.items import ItemBrief
from bot.services.checks.visibility import redact
from bot.services.minutes.stored import Erasure, erase_from_paper
from bot.text import words
from bot.views.papers.minute_parts import lay_out_notes
from bot.views.papers.minutes import minutes
from storage.facts import ItemConflict, ItemKind, ItemState
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.papers.reading import lines

EN = words("en")


def make_line(text):
    return Para(runs=(Run(words=text),))


@pytest.mark.parametrize(
    ("notes", "order"),
    [
        ("Debate.", "Debate. R1 R2 A1"),
        ("Debate.\n[result]\nConcern.", "Debate. R1 Concern. R2 A1"),
        ("[Result] Bins. [action] Trees. [result] Thanks.", "R1 Bins. A1 Trees. R2 Thanks."),
        ("[canlyniad]\n[result]\n[result]\nThanks.", "R1 R2 Thanks. A1"),
    ],
)
def test_results_and_actions_follow_the_notes_unless_the_notes_place_them(notes, order):
    parts = lay_out_notes(notes, EN, [[make_line("R1")], [make_line("R2")]], [make_line("A1")])
    assert " ".join("".join(run.words for run in part.runs) for part in parts) == order


def test_notes_that_a_result_divides_can_be_erased():
    notes = "The tenant is in arrears. [result] The tenant has since left."
    paper = replace(minutes(at.closed(), EN), parts=tuple(lay_out_notes(notes, EN, [[make_line("R1")]])))
    erased = erase_from_paper(paper, Erasure(instead="[erased]", words=notes))
    assert not [run for run in list_runs(erased) if "tenant" in run.words]


@pytest.mark.parametrize("is_redacted", [False, True])
@pytest.mark.parametrize("is_open", [False, True])
def test_part_one_names_only_who_declared_an_interest_in_open_session(is_open, is_redacted):
    brief = at.closed()
    declarations = replace(at.item("I1", state=ItemState.DONE, note=""), kind=ItemKind.DECLARATIONS)
    tender = replace(at.item("I2", state=ItemState.DONE, note=""), title="Tender", confidential="Commercial")
    interest = ItemConflict(
        team=tender.team,
        id="C1",
        body=tender.body,
        meeting=tender.meeting,
        item=tender.id,
        seat="gp",
        declared_by=at.HOLDERS["gp"],
        kind="financial",
        nature="Trustee of a bidder",
        declared_at=at.HELD,
    )
    private = ItemBrief(item=tender, put=(), declared=(interest,))
    items = (ItemBrief(item=declarations, put=()), redact(private) if is_redacted else private)
    minuted = replace(brief.minuted, open_interests=frozenset(["C1"] if is_open else []))
    text = "\n".join(lines(minutes(replace(brief, items=items, actions=(), minuted=minuted), EN)))
    part_one = text.partition("Part II (confidential)")[0]
    assert ("declared an interest in item 2." in part_one) is is_open
    assert ("had an interest" in part_one) is is_open
    assert not [secret for secret in ("bidder", "Tender", "financial interest") if secret in part_one]

    public = replace(tender, id="I3", title="Rotas", confidential=None)
    items += (ItemBrief(item=public, put=(), declared=(replace(interest, id="C2", item="I3"),)),)
    text = "\n".join(lines(minutes(replace(brief, items=items, actions=(), minuted=minuted), EN)))
    assert ("The following interests in Part I items" in text) is not is_open


@pytest.mark.parametrize(
    ("task", "owner"),
    [
        ("The Chairman and Clerk to inspect it", "The Chairman and Clerk"),
        ("The Digital Team and Mr Moss will look into it", "As stated"),
        ("The Hall to be painted", "\N{EN DASH}"),
        ("The Chairman to be thanked", "\N{EN DASH}"),
        ("Email Ann and Huw to ask", "As stated"),
        ("Email the minutes to members", "\N{EN DASH}"),
    ],
)
def test_the_owners_of_a_shared_action_are_those_that_it_opens_with(task, owner):
    brief = at.closed()
    brief = replace(brief, actions=(replace(brief.actions[0], owner="", words=task),))
    assert any(f" | {owner} | " in line for line in lines(minutes(brief, EN)))
