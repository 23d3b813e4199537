"""Where formatting changes what a sentence means, the reader keeps the meaning or warns."""

import pytest

from bot.terms.interview.documents import pdf_glyphs
from bot.terms.interview.documents.read import read_document, read_text
from bot.text import words
from bot.text.catalogue import languages
from tests.support.interview.documents.files import annotation, caveats, draw, outline, page, paragraph, pdf, run, word

RULE = "The Chair has a casting vote."
PAGE_ONE = {"pages": "1"}


def read(content, **options):
    document = read_document(pdf(content, **options), "")
    return outline(document), caveats(document)


def read_word(*blocks, **parts):
    document = read_document(word(*blocks, **parts), "")
    return outline(document), list(caveats(document))


def typed(text, x=100, y=700, size=10):
    """At size 10, each character is 6 wide."""
    return f"BT /M {size} Tf {x} {y} Td ({text}) Tj ET\n"


CHANGED = typed("The quorum is 34 members.")
"""The 3 is between 184 and 190."""


@pytest.mark.parametrize(
    "line",
    ["184 703 m 190 703 l S", "184 702.7 6 0.6 re f", "q 2 0 0 2 184 700 cm 0 1.5 m 3 1.5 l S Q"],
    ids=["stroke", "thin rectangle", "scaled"],
)
def test_crossed_out_text_in_a_pdf_is_left_out(line):
    assert read(CHANGED + line) == (["The quorum is 4 members."], {"struck-pages": PAGE_ONE})


@pytest.mark.parametrize(
    "mark",
    [
        "184 699 m 190 699 l S",
        "184 701 m 190 701 l S",
        "184 708 m 190 708 l S",
        "184 698 6 10 re f",
        "184 703 6 1 re W n",
        "187 690 m 187 720 l S",
    ],
    ids=["underline", "high underline", "line above", "highlight", "clipping", "upright line"],
)
def test_other_marks_cross_nothing_out(mark):
    assert read(CHANGED + mark) == (["The quorum is 34 members."], {})


def test_a_line_that_runs_on_past_the_text_is_only_reported():
    assert read(typed(RULE) + "20 703 m 570 703 l S") == ([RULE], {"maybe-struck": PAGE_ONE})


def test_a_long_deletion_leaves_neither_a_column_nor_a_new_paragraph():
    content = (
        typed("The quorum is one half of all the four of the")
        + typed("people who were appointed by the", y=688)
        + typed("members.", y=676)
        + "184 703 m 304 703 l S 100 691 m 292 691 l S"
    )
    assert read(content)[0] == ["The quorum is four of the members."]


def test_crossed_out_text_is_found_on_a_sideways_page_and_in_an_embedded_form():
    sentences, _ = read("0 1 -1 0 800 0 cm /Form Do", form=CHANGED + "184 703 m 190 703 l S")
    assert sentences == ["The quorum is 4 members."]


def test_a_reviewers_strike_out_is_applied():
    sentences, codes = read(CHANGED, annotations=[annotation("/StrikeOut", (184, 698, 190, 708))])
    assert (sentences, "struck-pages" in codes) == (["The quorum is 4 members."], True)


def test_a_change_in_the_margin_is_reported():
    assert "balloons" in read(page({60: "The quorum is 4 members.", 450: "Deleted: 3"}))[1]


def test_invisible_text_is_left_out_unless_it_belongs_to_a_scan():
    assert read(typed(RULE) + "3 Tr " + typed("Ties are lost.", y=600)) == ([RULE], {"hidden": {}})
    lines = [f"{number}. {RULE}" for number in range(1, 7)]
    assert len(read("/Picture Do " + page(*lines[:5]) + "3 Tr " + draw(60, 600, lines[5]))[0]) == 6


def test_a_footnote_mark_is_not_part_of_a_number():
    expected = ["The quorum is 4¹ members."]
    assert read(typed("The quorum is 4") + typed("1", 190, 704, size=5) + typed(" members.", 193))[0] == expected
    raised = run("1", '<w:vertAlign w:val="superscript"/>')
    assert read_word(paragraph("The quorum is 4", raised, " members."))[0] == expected
    assert outline(read_text("The quorum is 4<sup>1</sup> members.")) == expected


def test_a_pdf_forms_answers_and_boxes_are_read():
    fields = [
        annotation("/Widget", (184, 697, 208, 709), "four", FT="/Tx"),
        annotation("/Widget", (85, 649, 95, 659), FT="/Btn", AS="/Off"),
        annotation("/Widget", (85, 599, 95, 609), FT="/Btn", AS="/Yes"),
    ]
    content = typed("The quorum is") + typed("members.", 214) + typed(RULE, y=650) + typed("Ties are lost.", y=600)
    assert read(content, annotations=fields) == (
        ["The quorum is four members.", f"☐ {RULE}", "☒ Ties are lost."],
        {"fields": PAGE_ONE, "tick-boxes": {}},
    )


def test_a_box_in_a_pdf_is_kept_if_it_is_a_character_and_reported_if_it_is_drawn():
    assert read("BT /W 10 Tf 88 700 Td (o) Tj ET " + typed(RULE)) == ([f"☐ {RULE}"], {"tick-boxes": {}})
    assert read("85 699 9 9 re S " + typed(RULE)) == ([RULE], {"drawn-boxes": PAGE_ONE})
    assert read("85 701 3 3 re S " + typed(RULE)) == ([RULE], {})


def form_field(settings):
    start = f'<w:r><w:fldChar w:fldCharType="begin"><w:ffData>{settings}</w:ffData></w:fldChar></w:r>'
    return start + '<w:r><w:fldChar w:fldCharType="end"/></w:r>'


@pytest.mark.parametrize(
    ("xml", "box"),
    [
        (form_field('<w:checkBox><w:default w:val="0"/></w:checkBox>'), "☐"),
        (form_field('<w:checkBox><w:default w:val="1"/></w:checkBox>'), "☒"),
        (form_field('<w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox>'), "☒"),
        (form_field('<w:checkBox><w:default w:val="1"/><w:checked w:val="0"/></w:checkBox>'), "☐"),
        (f"<w:sdt><w:sdtContent>{run('☐')}</w:sdtContent></w:sdt>", "☐"),
        ('<w:r><w:sym w:font="Wingdings" w:char="F0FE"/></w:r>', "☑"),
        ('<w:r><w:sym w:font="Wingdings 2" w:char="F0A3"/></w:r>', "☐"),
        (run("o", '<w:rFonts w:ascii="Wingdings"/>'), "☐"),
        (run("□"), "□"),
    ],
)
def test_a_tick_box_in_word_stays_with_its_sentence(xml, box):
    assert read_word(paragraph(xml, f" {RULE}")) == ([f"{box} {RULE}"], ["tick-boxes"])


def test_a_box_that_is_a_lists_bullet_is_kept():
    numbering = (
        '<w:abstractNum w:abstractNumId="1"><w:lvl w:ilvl="0"><w:numFmt w:val="bullet"/><w:lvlText w:val="☐"/></w:lvl>'
        '</w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="1"/></w:num>'
    )
    item = paragraph(RULE, properties='<w:numPr><w:numId w:val="1"/></w:numPr>')
    assert read_word(item, numbering=numbering) == ([f"☐ {RULE}"], ["tick-boxes"])


def test_a_drop_down_list_gives_its_answer():
    field = form_field('<w:ddList><w:result w:val="1"/><w:listEntry w:val="a"/><w:listEntry w:val="no"/></w:ddList>')
    assert read_word(paragraph("The Chair has ", field, " casting vote."))[0] == ["The Chair has no casting vote."]


def test_a_fraction_keeps_its_bar_and_an_unknown_symbol_is_reported():
    fraction = f'<m:oMath xmlns:m="m"><m:f><m:num>{run("2")}</m:num><m:den>{run("3")}</m:den></m:f></m:oMath>'
    assert read_word(paragraph("It needs ", fraction, " of votes.")) == (["It needs 2/3 of votes."], ["symbols"])
    symbol = '<w:r><w:sym w:font="Symbol" w:char="F0B9"/></w:r>'
    assert read_word(paragraph("It needs ", symbol, " 3 votes."))[1] == ["symbols"]
    assert read_word(paragraph(symbol, " It needs 3 votes."))[1] == []


@pytest.mark.parametrize("struck", ["<del>3</del>", "<s>3</s>", "3\u0336", "~~3 or\nmore~~"])
def test_crossed_out_text_that_is_pasted_is_left_out(struck):
    document = read_text(f"The quorum is {struck}4 members.")
    assert (outline(document), list(caveats(document))) == (["The quorum is 4 members."], ["struck"])


def test_pasted_boxes_stay_on_separate_items():
    document = read_text("Choose:\n□ the Chair has a casting vote\n✓ ties are lost")
    assert outline(document)[1:] == ["□ the Chair has a casting vote", "✓ ties are lost"]
    assert list(caveats(document)) == list(caveats(read_text(f"- [ ] {RULE}"))) == ["tick-boxes"]


def test_text_in_a_form_on_a_flipped_page_is_not_taken_for_a_scan():
    form = draw(72, 100, "1. Ties are lost.", "1 0 0 -1") + draw(72, 112, f"2. {RULE}", "1 0 0 -1")
    assert read("1 0 0 -1 0 842 cm /Form Do", form=form) == (["1 Ties are lost.", f"2 {RULE}"], {})


@pytest.mark.parametrize(("gap", "expected"), [(-0.5, "Chairman"), (1.4, "Chairman"), (1.6, "Chair man")])
def test_a_word_that_is_drawn_in_parts_is_not_split(gap, expected):
    assert read(typed("Ask the Chair") + typed("man.", 178 + gap))[0] == [f"Ask the {expected}."]


def test_spaced_out_letters_are_one_word():
    assert read("3 Tc " + typed(RULE))[0] == [RULE]


def test_text_that_is_printed_twice_to_look_bold_is_read_once():
    assert read(typed(RULE) + typed(RULE, 100.3))[0] == [RULE]


def test_justified_text_is_not_taken_for_a_table():
    lines = page("Each Member must tell the", "Lead Deputy and the Clerk.")
    assert read("10 Tw " + lines) == (
        ["Each Member must tell the Lead Deputy and the Clerk."],
        {},
    )


@pytest.mark.parametrize(("count", "codes"), [(1, []), (2, ["columns"]), (3, ["columns"])])
def test_a_few_lines_of_prose_side_by_side_are_reported(count, codes):
    assert list(read(page(*[{60: "until four of the members", 320: "more of those who vote"}] * count))[1]) == codes


def test_an_a_that_starts_a_line_is_an_item_only_if_b_follows():
    start = "1. No business may be done at any meeting of the Council unless"
    wrapped = {60: "a", 80: "quorum is present."}
    assert read(page(start, wrapped))[0] == [f"1 {start[3:]} a quorum is present."]
    assert read(page(start, wrapped, {60: "b", 80: "notice was given."}))[0][1] == "1(a) quorum is present."


def test_a_font_is_parsed_once_for_the_whole_file(monkeypatch):
    parsed, parse = [], pdf_glyphs._Typeface
    monkeypatch.setattr(pdf_glyphs, "_Typeface", lambda *font: parsed.append(parse(*font)) or parsed[-1])
    read_document(pdf(*(page(f"{number}. {RULE}", "It is final.") for number in range(1, 4))), "")
    assert [typeface.name for typeface in parsed].count("Helvetica") == 1


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize("code", ["struck-pages", "maybe-struck", "balloons", "drawn-boxes", "fields"])
def test_a_warning_about_a_pdf_names_its_pages(code, language):
    assert "2–3" in words(language).say(f"document-caveat-{code}", pages="2–3")


def test_a_faulty_instruction_is_skipped_and_lost_text_is_reported():
    assert read("Q 1 cm 5 l " + typed(RULE)) == ([RULE], {})
    assert read(typed(f"{RULE} " * 5) + "BT /Missing 10 Tf (Ties are lost.) Tj ET") == (
        [RULE] * 5,
        {"garbled": PAGE_ONE},
    )


def test_a_broken_font_loses_only_its_own_text():
    content = typed(f"{RULE} " * 5) + "BT /Broken 10 Tf (Ties are lost.) Tj ET"
    assert read(content) == ([RULE] * 5, {"garbled": PAGE_ONE})


def test_a_tick_in_zapf_dingbats_is_not_read_as_a_4():
    assert read("BT /M 10 Tf 100 700 Td (The quorum is 3 ) Tj /Z 10 Tf (4) Tj ET") == (["The quorum is 3 ✔"], {})


def test_the_instruction_that_sets_spacing_also_starts_a_line():
    content = 'BT /M 10 Tf 14 TL 100 700 Td (The quorum is 3) Tj 0 0 (4 weeks apart.) " ET'
    assert "34" not in str(read(content))


def test_a_form_does_not_move_what_is_drawn_after_it():
    content = CHANGED + "/Form Do 184 703 m 190 703 l S"
    assert read(content, form="1 0 0 1 6 0 cm")[0] == ["The quorum is 4 members."]


def test_letter_spacing_carries_on_after_a_string():
    spaced = "BT /M 10 Tf 1 Tc 100 700 Td " + "".join(f"({letter}) Tj " for letter in "The quorum is 34 members.")
    assert read(spaced + "ET 198 703 m 204 703 l S")[0] == ["The quorum is 4 members."]
