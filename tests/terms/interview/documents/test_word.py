"""A Word file is read as it looks in Word, with its tracked changes accepted."""

import io

import docx
import pytest

from bot.terms.interview.documents.read import read_document
from tests.support.interview.documents.files import caveats, outline, paragraph, run, table, word


def read(*blocks, **parts):
    return read_document(word(*blocks, **parts), "terms.docx")


def level(depth, style, text, extra=""):
    return f'<w:lvl w:ilvl="{depth}"><w:start w:val="1"/><w:numFmt w:val="{style}"/>{extra}<w:lvlText w:val="{text}"/></w:lvl>'


def definition(*levels, number=1):
    return f'<w:abstractNum w:abstractNumId="{number}">{"".join(levels)}</w:abstractNum>'


def instance(number, override="", of=1):
    return f'<w:num w:numId="{number}"><w:abstractNumId w:val="{of}"/>{override}</w:num>'


def numbered(depth, number=1):
    return f'<w:numPr><w:ilvl w:val="{depth}"/><w:numId w:val="{number}"/></w:numPr>'


def style(name, contents):
    return f'<w:style w:styleId="{name}"><w:name w:val="{name}"/>{contents}</w:style>'


def list_clauses(properties, numbering, styles=""):
    blocks = (paragraph("The Clerk will act.", properties=each) for each in properties)
    return " ".join(sentence.clause for sentence in read(*blocks, numbering=numbering, styles=styles).sentences)


LEVELS = (
    level(0, "decimal", "%1."),
    level(1, "decimal", "%1.%2"),
    level(2, "lowerLetter", "(%3)"),
    level(3, "lowerRoman", "%4."),
)
NUMBERING = definition(*LEVELS) + instance(1)


def test_automatic_numbers_count_and_restart():
    depths = (0, 1, 2, 2, 3, 3, 1, 2, 0, 1)
    assert list_clauses(map(numbered, depths), NUMBERING) == "1 1.1 1.1(a) 1.1(b) 1.1(b)(i) 1.1(b)(ii) 1.2 1.2(a) 2 2.1"


def test_lists_of_one_definition_continue_unless_the_start_is_overridden():
    restart = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride>'
    numbering = NUMBERING + instance(2) + instance(3, restart)
    assert (
        list_clauses([numbered(0, 1), numbered(0, 2), numbered(0, 3), numbered(0, 3), numbered(1, 3)], numbering)
        == "1 2 7 8 8.1"
    )


@pytest.mark.parametrize(
    ("second", "clauses"),
    [
        (level(1, "decimal", "%1.%2", '<w:lvlRestart w:val="0"/>'), "I I.1 II II.2"),
        (level(1, "decimalZero", "%1.%2", "<w:isLgl/>"), "I 1.01 II 2.01"),
        (level(1, "upperLetter", "%2)"), "I I(A) II II(A)"),
    ],
)
def test_a_list_can_override_a_level(second, clauses):
    numbering = definition(level(0, "upperRoman", "Article %1"), LEVELS[1]) + instance(
        1, f'<w:lvlOverride w:ilvl="1">{second}</w:lvlOverride>'
    )
    assert list_clauses(map(numbered, (0, 1, 0, 1)), numbering) == clauses


def test_numbers_come_through_styles():
    linked = definition(LEVELS[0], level(1, "decimal", "%1.%2", '<w:pStyle w:val="Sub"/>'))
    numbering = linked + definition('<w:numStyleLink w:val="List"/>', number=2) + instance(1) + instance(2, of=2)
    styles = (
        style("List", '<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>')
        + style("Main", '<w:pPr><w:numPr><w:numId w:val="2"/></w:numPr></w:pPr>')
        + style("Sub", '<w:basedOn w:val="Main"/>')
    )
    main, sub = '<w:pStyle w:val="Main"/>', '<w:pStyle w:val="Sub"/>'
    assert list_clauses([main, sub, sub + numbered(0, 0), sub, main], numbering, styles) == "1 1.1 1.1 1.2 2"


def test_tracked_changes_are_read_as_accepted():
    deleted = "<w:del><w:r><w:delText>always </w:delText></w:r></w:del>"
    document = read(
        paragraph("Deputies may ", deleted, f"<w:ins>{run('not ')}</w:ins>", "vote.", properties=numbered(0)),
        paragraph(
            f"<w:moveFrom>{run('Ties are lost.')}</w:moveFrom>", properties=numbered(0) + "<w:rPr><w:moveFrom/></w:rPr>"
        ),
        paragraph("The quorum ", properties=numbered(0) + "<w:rPr><w:del/></w:rPr>"),
        paragraph("is four.", properties=numbered(0)),
        paragraph(f"<w:moveTo>{run('Ties are lost.')}</w:moveTo>", properties=numbered(0)),
        table(["Guest", "Votes"]).replace("<w:tr>", "<w:tr><w:trPr><w:del/></w:trPr>"),
        numbering=NUMBERING,
    )
    assert outline(document) == ["1 Deputies may not vote.", "2 The quorum is four.", "3 Ties are lost."]
    assert list(caveats(document)) == ["tracked"]


@pytest.mark.parametrize(
    ("properties", "code"),
    [("<w:vanish/>", "hidden"), ('<w:rStyle w:val="Note"/>', "hidden"), ("<w:strike/>", "struck")],
)
def test_hidden_and_struck_text_is_left_out(properties, code):
    shown = run("vote.", '<w:rStyle w:val="Note"/><w:vanish w:val="0"/>')
    document = read(
        paragraph("Deputies may ", run("not ", properties), shown), styles=style("Note", "<w:rPr><w:vanish/></w:rPr>")
    )
    assert (outline(document), list(caveats(document))) == (["Deputies may vote."], [code])


def test_fields_links_and_controls_show_their_results():
    begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{kind}"/></w:r>' for kind in ("begin", "separate", "end"))
    field = (
        f"{begin}<w:r><w:instrText>IF</w:instrText></w:r>{begin}{separate}{run('x')}{end}{separate}{run('3.2')}{end}"
    )
    control = f"<w:sdt><w:sdtContent><w:hyperlink>{run(' for two')}</w:hyperlink></w:sdtContent></w:sdt>"
    assert outline(read(paragraph("See ", field, control, "<w:r><w:noBreakHyphen/></w:r>", "thirds."))) == [
        "See 3.2 for two-thirds."
    ]


def test_footnotes_and_text_boxes_are_read_once_and_the_rest_is_reported():
    box = f"<w:txbxContent>{paragraph('Ties are lost.')}</w:txbxContent>"
    boxes = f"<w:r><mc:AlternateContent><mc:Choice>{box}</mc:Choice><mc:Fallback>{box}</mc:Fallback></mc:AlternateContent></w:r>"
    document = read(
        paragraph("4. The officers are:", '<w:r><w:footnoteReference w:id="2"/></w:r>'),
        paragraph("- the Chair", "<w:r><w:commentReference/><a:blip/></w:r>", boxes),
        footnotes=f'<w:footnote w:id="2">{paragraph("None is paid.")}</w:footnote>',
        header=paragraph("Panel, version 2"),
    )
    assert outline(document) == ["4 The officers are:", "4 None is paid.", "4 the Chair", "4 Ties are lost."]
    assert document.sentences[2].lead_in == "The officers are:"
    assert caveats(document) == {"comments": {}, "pictures": {}, "notes": {}, "margins": {"text": "Panel, version 2"}}


def test_a_layout_table_is_read_as_headings_and_sentences():
    rule = "The quorum is four members. Guests never count."
    assert outline(read(table(["3", "Quorum", rule], ["4", "Frequency", "Monthly"]))) == [
        *("3 #Quorum", "3 The quorum is four members.", "3 Guests never count.", "4 #Frequency", "4 Monthly")
    ]
    assert outline(read(table([paragraph(properties=numbered(0)), "Quorum"], ["1.1", rule]), numbering=NUMBERING)) == [
        *("1 #Quorum", "1.1 The quorum is four members.", "1.1 Guests never count.")
    ]


def test_a_table_of_people_is_read_row_by_row():
    rows = table(
        ["Role", "Notes"],
        ["Chair", "Is chosen by the members each year."],
        ["Clerk", paragraph("Unpaid") + paragraph("No vote")],
    )
    assert outline(read(rows)) == [
        "Role | Notes",
        "Chair | Is chosen by the members each year.",
        "Clerk | Unpaid; No vote",
    ]


def test_contents_entries_are_left_out():
    entry = paragraph("1 Quorum", "<w:r><w:tab/></w:r>", "2", properties='<w:pStyle w:val="TOC1"/>')
    document = read(entry, paragraph("Four will do."))
    assert (outline(document), list(caveats(document))) == (["Four will do."], ["contents"])


def test_a_file_made_from_words_own_template():
    made = docx.Document()
    made.add_heading("Who sits on it", 1)
    made.add_paragraph("The members are:")
    made.add_paragraph("the Chair", "List Bullet")
    made.add_paragraph("two parents", "List Bullet")
    made.add_paragraph().add_run("Taking votes").bold = True
    made.add_paragraph("Ties are lost.\n(a) Guests may speak.", "List Number")
    made.add_heading("The quorum is three.", 2)
    made.save(buffer := io.BytesIO())
    document = read_document(buffer.getvalue(), "")
    assert outline(document) == [
        *("#Who sits on it", "The members are:", "the Chair", "two parents", "#Taking votes", "1 Ties are lost."),
        *("1(a) Guests may speak.", "1(a) The quorum is three."),
    ]
    assert (document.sentences[3].lead_in, document.caveats) == ("The members are:", ())
