"""Calls of earlier releases for parts of a result that it no longer has."""

from dataclasses import replace

from bot.services.record.periods import Periods
from bot.text import plainly, words
from bot.views.components.blocks import context
from tests.released.old import old
from tests.support.views import briefs
from tests.support.views.reading import read

WORDS = words().at(briefs.OPENED)


def test_the_first_line_has_the_status_the_title_and_any_cost():
    first_line = old("views.decisions.result:first_line")
    line = "Carried, not yet final: Wound-care clinic"
    assert plainly(first_line(briefs.closed(), briefs.CARRIED, WORDS)) == f"{line}, £12,500"
    assert plainly(first_line(briefs.closed(amount_pence=None), briefs.CARRIED, WORDS)) == line


def test_the_parts_give_the_status_and_the_votes():
    lines = read(old("views.result:parts")(briefs.closed(), briefs.CARRIED, WORDS))
    assert lines[0] == "Carried, not yet final · £12,500"
    assert {"For (9)", "Against (1)"} <= set(lines)


def test_the_whole_text_is_quoted():
    assert read(old("views.pages:whole_text")(briefs.closed(), WORDS))[:2] == ["Proposal", f"> {briefs.TEXT}"]


def test_an_approval_is_named_only_while_it_is_awaited():
    to_agree = old("views.decisions.wording:to_agree")
    assert to_agree(briefs.opened(), WORDS) == to_agree(briefs.closed(), WORDS) == ""
    line = plainly(
        to_agree(briefs.closed(approvals=(briefs.statement(seat="gp", kind=briefs.Said.LACKS_AUTHORITY),)), WORDS)
    )
    assert "General Practice Collaborative Lead to get their organisation’s approval" in line


def test_a_veto_is_named_only_while_someone_can_use_it():
    veto_open = old("views.decisions.periods:veto_open")
    brief = briefs.closed(
        signatories=("U0SIGNS",), names={"U0SIGNS": "Alun"}, periods=Periods(veto_until=briefs.CLOSES)
    )
    assert (
        plainly(veto_open(brief, WORDS)) == f"Alun can sign or veto until {WORDS.deadline(briefs.CLOSES, brief.zone)}"
    )
    assert veto_open(replace(brief, periods=Periods()), WORDS) == veto_open(replace(brief, signatories=()), WORDS) == ""


def test_a_quotation_is_set_apart_from_the_lines_around_it():
    quoting = old("views.deciding:quoting")
    message = quoting("You wrote:", "Who pays?", "It is on record.", context("cluster-2026-3"))
    assert read(message.blocks) == ["You wrote:", "> Who pays?", "It is on record.", "cluster-2026-3"]
    assert "Who pays?" in message.text
    assert read(quoting("You wrote:", "Who pays?", "").blocks) == ["You wrote:", "> Who pays?"]
