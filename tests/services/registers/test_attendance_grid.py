"""The attendance grid credits each meeting to the person who held the role at the time."""

from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.model.life import Life
from tests.model.product import SECRETARY


def read_registers(life, reader):
    tx = life.database.read(reader)
    brief = document(tx, DocumentQuery(act=tx.act, document=Document.REGISTERS, body=life.body))
    return brief.about, {sheet.key: sheet.rows for sheet in drawn(brief, words()).sheets}


def test_a_member_who_left_keeps_their_row_and_their_successor_starts_blank():
    life = Life("cluster")
    assert life.open_meeting([], [], [])
    assert life.close_meeting()
    assert life.replace_member("dental", "successor")
    assert life.open_meeting(["dental"], [], [])
    assert life.close_meeting()

    registers, sheets = read_registers(life, SECRETARY)
    marks = {line.person: [mark for _, mark in line.by_meeting] for line in registers.attendance}
    assert (marks["dental"], marks["successor"]) == (["member", None], [None, "neither"])
    assert (len(sheets["attendance"]), len(sheets["attendance-grid"])) == (12, 13)
    assert "(former)" in str(sheets["attendance-grid"][-1])
    assert len(read_registers(life, "gp")[1]["attendance-grid"]) == 1
