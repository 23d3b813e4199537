"""Lists and tables that are pasted into notes reach every format, are stored, and can be erased."""

import base64
import io
import json
import zlib

import docx
import pytest
from pypdf import PdfReader

from bot.documents.model import Table
from bot.documents.model.kept import packed, unpacked
from bot.documents.writers import plain, written
from bot.services.agenda.notes import NOTE_LIMIT
from bot.services.bodies.erasure import Erase, erase
from bot.services.checks.fields import clean_text
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.stored import Erasure, erase_from_paper
from bot.text import words
from bot.views.components.blocks import fit_in_modal
from bot.views.components.documents import blocks_of
from bot.views.components.form import Field, join_boxes, read_boxes, render_boxes
from bot.views.papers.minute_parts import lay_out_notes
from tests.services.minutes import stored_world as stored
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.views.papers.reading import lines
from tests.support.writers.examples import paper

PASTED = "\uf0b7\tThe gate sticks\n\uf0b7\tFence is down\x0bPosts too\n\nPayee\tNet\tVAT\nOak <Ltd>\t90\t18\nBryn\t\t35\n\n2156\tHuw\tRees"
CLEANED = "• The gate sticks\n• Fence is down\n  Posts too\n\nPayee\tNet\tVAT\nOak <Ltd>\t90\t18\nBryn\t\t35\n\n2156\tHuw\tRees"


def lay_out(notes=PASTED):
    return paper(*lay_out_notes(notes, words()))


def list_slack_lines(document):
    def walk(node):
        if node["type"] == "rich_text_section":
            yield "".join(element["text"] for element in node["elements"])
        else:
            yield from (line for child in node.get("elements", ()) for line in walk(child))

    return [line for block in blocks_of(document, label_cells=True)[2:] for line in walk(block)]


def test_slack_and_plain_email_show_where_a_cell_is_empty():
    rows = ["Payee | Net | VAT", "Oak <Ltd> | 90 | 18", "Bryn | – | 35", "2156 | Huw | Rees"]
    assert list_slack_lines(lay_out()) == ["The gate sticks", "Fence is down\nPosts too", "\n".join(rows[:3]), rows[3]]
    assert "\n".join(rows[:3]) in plain.write(lay_out())


def test_slack_shows_the_end_of_a_long_item_or_cell():
    shown = " ".join(list_slack_lines(lay_out(f"- {'gate ' * 1000}latch\n\nOak\t{'bough ' * 1000}acorn")))
    assert (shown.count("gate"), shown.count("bough"), "latch" in shown, "acorn" in shown) == (1000, 1000, True, True)


def test_the_longest_table_fits_in_a_modal():
    row = "Lights Ltd\tBulbs\t\t3.82\n"
    count = NOTE_LIMIT // len(row)
    shown = json.dumps(
        fit_in_modal(blocks_of(lay_out(row * (count - 1) + "Oak\t\t1\t2")), 99, "More"), ensure_ascii=False
    )
    assert (shown.count("Lights Ltd | Bulbs | – | 3.82"), "Oak | – | 1 | 2" in shown) == (count - 1, True)


def test_word_has_real_lists_and_tables_with_headings_only_where_they_were_pasted():
    document = docx.Document(io.BytesIO(written(lay_out(), "word")))
    assert [[[cell.text for cell in row.cells] for row in table.rows] for table in document.tables] == [
        [["Payee", "Net", "VAT"], ["Oak <Ltd>", "90", "18"], ["Bryn", "", "35"]],
        [["2156", "Huw", "Rees"]],
    ]
    bullets = [line.text for line in document.paragraphs if line.style.name.lower() == "list bullet"]
    assert bullets == ["The gate sticks", "Fence is down\nPosts too"]


@pytest.mark.parametrize(("columns", "tables"), [(6, 1), (7, 1), (8, 0)])
def test_a_table_becomes_lines_in_word_before_a_figure_would_be_split(columns, tables):
    """The figure and its margins take 64 points, and a page has 482."""
    document = docx.Document(io.BytesIO(written(lay_out("\t".join(["£1,000.00"] * columns)), "word")))
    as_lines = [line.text for line in document.paragraphs if "£" in line.text]
    assert (len(document.tables), as_lines) == (tables, [] if tables else [" | ".join(["£1,000.00"] * columns)])


def test_a_web_page_has_every_cell_and_escapes_it():
    html = written(lay_out(), "page").decode()
    assert '<tr><td>Bryn</td><td class="figure"></td><td class="figure">35</td></tr>' in html
    assert ("<td>Oak &lt;Ltd&gt;</td>" in html, html.count("<thead>"), "<caption>" in html) == (True, 1, False)


def test_a_pdf_puts_a_figure_under_its_own_heading():
    page = PdfReader(io.BytesIO(written(lay_out(f"{PASTED}\n\n\tQ\nAsh\t1"), "pdf"))).pages[0]
    shown = {line.split()[0]: line for line in page.extract_text(extraction_mode="layout").splitlines() if line.strip()}
    assert abs(shown["Bryn"].index("35") - shown["Oak"].index("18")) < abs(
        shown["Bryn"].index("35") - shown["Oak"].index("90")
    )


def test_editing_the_notes_again_keeps_their_tabs():
    blocks = render_boxes(Field(name="note", label="Notes"), CLEANED, words())
    assert join_boxes(read_boxes({"blocks": blocks})["note"].shown) == CLEANED


def test_other_text_keeps_its_line_breaks_and_bullets():
    assert clean_text("\uf0b7\tGate\x0bFence", lines=True) == "• Gate\nFence"
    assert clean_text("Gate\x0bFence") == "Gate Fence"


def test_a_table_that_was_not_pasted_is_stored_as_it_always_was():
    table = Table(about="Sums", columns=("A",), widths=(100,), rows=())
    assert unpacked(packed(lay_out())) == lay_out()
    assert "is_pasted" not in json.dumps(json.loads(zlib.decompress(base64.b64decode(packed(paper(table))))))


@pytest.mark.parametrize(
    ("erasure", "changed"),
    [
        ({"words": "Huw Rees"}, {4: "2156 | [x] | "}),
        ({"full_names": ("Huw Rees",)}, {4: "2156 | [x] | "}),
        ({"words": "• The gate sticks"}, {0: "- [x]"}),
        ({"words": "sticks\n• Fence"}, {0: "- The gate [x]", 1: "-  is down\nPosts too"}),
        ({"words": "18\nBryn 35"}, {2: "Oak <Ltd> | 90 | [x]", 3: " |  | "}),
        ({"words": "Huw Reed"}, {}),
    ],
)
def test_erasure_follows_words_over_cells_and_items_and_moves_nothing_else(erasure, changed):
    erased = erase_from_paper(lay_out(), Erasure(instead="[x]", **erasure))
    assert list(lines(erased)) == [changed.get(at, line) for at, line in enumerate(lines(lay_out()))]


async def test_stored_minutes_keep_the_layout_through_approval_and_erasure(world):
    held = await stored.hold_meeting(world)
    await world.do(amend_notes, AmendNotes, SECRETARY, meeting=held.meeting, notes={held.open_item: PASTED})
    assert (await world.look(lambda tx: tx.item(held.open_item))).note == CLEANED
    await stored.send(world, held)
    await stored.approve(world, held)
    facts = {"body": world.body, "words": "Huw Rees", "person": "", "reason": "He asked.", "instead": "[x]"}
    accepted(await world.do(erase, Erase, SECRETARY, **facts))
    for edition in (await stored.read_every_edition(world, held)).values():
        assert {"Bryn |  | 35", "2156 | [x] | ", "- The gate sticks"} <= set(lines(edition))
