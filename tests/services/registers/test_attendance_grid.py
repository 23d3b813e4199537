"""The attendance grid credits each meeting to the person who held the role at the time."""

from bot.services.bodies.appointments import Appoint
from bot.services.bodies.handovers import record_change
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.model.life import Life
from tests.model.product import SECRETARY
from tests.support.services.decisions.spending import carry
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE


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
    assert (len(sheets["attendance"]), len(sheets["attendance-grid"])) == (13, 13)
    former = sheets["attendance"][-1]
    assert former[1].endswith("(former)")
    assert former[2:] == (1, 1, 0, 0, 0, 100, 0, 0)
    assert "(former)" not in str(sheets["attendance"][:-1])
    assert "(former)" in str(sheets["attendance-grid"][-1])
    assert len(read_registers(life, "gp")[1]["attendance-grid"]) == 1
    assert len(read_registers(life, "gp")[1]["attendance"]) == 1


async def test_a_member_who_only_voted_between_meetings_and_then_left_has_a_row(world):
    await carry(world, 1000)
    accepted(
        await world.do(
            record_change,
            Appoint,
            PEOPLE["lead"],
            body=world.body,
            place="seat:dental",
            person=COLLEAGUE,
            agreed="Minute 1",
        )
    )
    brief = await world.ask(document, DocumentQuery, PEOPLE["lead"], document=Document.ATTENDANCE, body=world.body)
    (sheet,) = drawn(brief, words()).sheets
    name, role, meetings, *_, asked, voted = sheet.rows[-1]
    assert (PEOPLE["dental"] in name, role.endswith("(former)"), meetings, asked, voted) == (True, True, 0, 1, 1)
