"""A body's own Word file: its places are filled, its look stays, and what cannot work is refused with a reason."""

import io
import zipfile

import docx
import pytest
from docx.oxml.ns import qn

from bot.documents.model import Para
from bot.documents.writers import letterhead, word
from bot.documents.writers.letterhead import MAX_BYTES, Problem, unfit
from tests.support.writers.examples import SHORT, paper, run
from tests.support.writers.letterheads import changed
from tests.support.writers.letterheads import letterhead as made

REMOTE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


def texts(file, told=SHORT):
    assert not unfit(file)
    doc = docx.Document(io.BytesIO(word.write(told, file)))
    return doc, [one.text for one in doc.paragraphs if one.text]


def test_the_paper_stands_between_the_words_of_the_body():
    doc, said = texts(made("Health Board", "{{pa|per}}", "Ends."))
    assert said[:5] == [
        "Health Board",
        SHORT.title,
        SHORT.subtitle,
        SHORT.status,
        SHORT.parts[0].runs[0].words + SHORT.parts[0].runs[1].words,
    ]
    assert said[-2:] == [SHORT.parts[-1].runs[0].words, "Ends."]
    assert len(doc.tables) == 2


def test_header_and_footer_are_filled_though_word_cut_their_places():
    doc, _ = texts(made("{{paper}}", header="Tel. 1 | {{ Bo|dy }}| x", footer="{{status}}: {{title}}"))
    assert doc.sections[0].header.paragraphs[0].text == f"Tel. 1  {SHORT.body} x"
    assert doc.sections[0].footer.paragraphs[0].text == f"{SHORT.status}: {SHORT.title}"


def test_what_the_file_says_itself_is_not_said_twice():
    _, said = texts(made("{{title}} of the {{body}}", "{{paper}}"))
    assert said[:2] == [f"{SHORT.title} of the {SHORT.body}", SHORT.subtitle]


def test_sections_stand_in_the_order_of_the_body():
    _, said = texts(made("{{title}}, {{meeting}}, {{status}}", "{{proof}}", "{{actions}}", "{{money}}", "{{short}}"))
    assert said[1:] == [
        SHORT.parts[-1].runs[0].words,
        "Actions",
        "In short",
        "Agreed: £8,400 for mouth care (item 2).",
        "Put off: waiting times (item 3).",
    ]


def test_a_paper_that_has_none_of_the_sections_comes_whole():
    _, said = texts(
        made("{{title}}{{meeting}}{{status}}", "{{items}}", "{{actions}}"), paper(Para(runs=run("All of it")))
    )
    assert said[1:] == ["All of it"]


def test_a_note_on_the_status_is_kept_even_if_the_head_has_no_place():
    note, time = Para(runs=run("Item 3 is waiting."), look="note"), Para(runs=run("10am"))
    following = Para(runs=run("Next: 5 May"), look="next")
    _, said = texts(made("{{title}}{{meeting}}{{status}}", "{{next}}"), paper(note, time, following))
    assert said[1:] == ["Item 3 is waiting.", "Next: 5 May"]


def test_words_that_look_like_a_place_stay_as_they_were_typed():
    _, said = texts(made("{{paper}}"), paper(Para(runs=run("Why does it say {{status}}?")), body="{{title}}"))
    assert said[-1] == "Why does it say {{status}}?"


def test_its_font_stays_and_what_it_lacks_is_added_without_ours():
    doc, _ = texts(made("{{paper}}"))
    assert doc.styles["Normal"].font.name == "Georgia"
    assert doc.styles["Decision"].font.name is None
    assert "Decision" in {one.style.name for one in doc.paragraphs}


@pytest.mark.parametrize(
    ("file", "problems"),
    [
        (made("Nothing here", "{{title}}"), [Problem(code="no-place")]),
        (made("{{papper}}"), [Problem(code="unknown-name", facts={"name": "papper", "nearest": "paper"})]),
        (made("{{paper}}", "{{stat}} and {{meetings}}"), [
            Problem(code="unknown-name", facts={"name": "stat", "nearest": "status"}),
            Problem(code="unknown-name", facts={"name": "meetings", "nearest": "meeting"}),
        ]),
        (made("See {{paper}}."), [Problem(code="place-inside", facts={"name": "paper"})]),
        (made("x", table="{{items}}"), [Problem(code="place-inside", facts={"name": "items"})]),
        (made("{{paper}}", header="{{actions}}"), [Problem(code="place-inside", facts={"name": "actions"})]),
        (changed(made("{{paper}}"), add=[("word/vbaProject.bin", b"x")]), [Problem(code="macros")]),
        (b"", [Problem(code="not-word")]),
        (b"\xd0\xcf\x11\xe0 an old one, or one with a password", [Problem(code="not-word")]),
        (changed(made("{{paper}}"), replace=[("word/document.xml", "<w:body>", "<w:bod")]), [Problem(code="not-word")]),
        (made("{{paper}}"), []),
    ],
)  # fmt: skip
def test_each_reason_to_refuse_is_told_with_its_facts(file, problems):
    assert unfit(file) == problems


@pytest.mark.parametrize(("size", "codes"), [(MAX_BYTES, ["not-word"]), (MAX_BYTES + 1, ["too-big"])])
def test_a_file_has_five_megabytes(size, codes):
    assert [one.code for one in unfit(b"x" * size)] == codes


def test_a_small_file_that_unpacks_to_a_huge_one_is_not_opened(monkeypatch):
    file = made("{{paper}}")
    monkeypatch.setattr(letterhead, "MAX_UNPACKED_BYTES", 10_000)
    assert [one.code for one in unfit(file)] == ["too-big-unpacked"]


def test_a_template_elsewhere_is_taken_out_and_links_of_people_stay():
    elsewhere = f'<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId9" Type="{REMOTE}/attachedTemplate" Target="https://example.org/a.dotm" TargetMode="External"/></Relationships>'
    file = changed(
        made("{{paper}}"),
        add=[("word/_rels/settings.xml.rels", elsewhere)],
        replace=[
            ("word/settings.xml", "<w:defaultTabStop", '<w:attachedTemplate r:id="rId9"/><w:defaultTabStop'),
            ("word/_rels/document.xml.rels", "</Relationships>", f'<Relationship Id="rId99" Type="{REMOTE}/hyperlink" Target="https://example.org/us" TargetMode="External"/></Relationships>'),
        ],
    )  # fmt: skip
    doc, _ = texts(file)
    assert doc.settings.element.find(qn("w:attachedTemplate")) is None
    away = [
        link.target_ref for part in doc.part.package.iter_parts() for link in part.rels.values() if link.is_external
    ]
    assert away == ["https://example.org/us"]


@pytest.mark.parametrize(("hung", "at"), [("<w:r><w:pict/></w:r>", 0), ("<w:pPr><w:sectPr/></w:pPr>", -1)])
def test_what_hangs_on_the_place_stays(hung, at):
    """A logo above the paper, the end of a section below it."""
    file = changed(
        made("{{paper}}"),
        replace=[
            ("word/document.xml", "<w:r><w:t>{{paper}}</w:t></w:r>", f"{hung}<w:r><w:t>{{{{paper}}}}</w:t></w:r>")
        ],
    )
    doc, said = texts(file)
    assert doc.paragraphs[at]._p.find(f".//{qn('w:pict' if at == 0 else 'w:sectPr')}") is not None
    assert (said[0], said[-1]) == (SHORT.title, SHORT.parts[-1].runs[0].words)


@pytest.mark.filterwarnings("error")
def test_a_file_of_libreoffice_has_its_title_once():
    """It names what leads there in its own way."""
    ours = "http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties"
    theirs = ours.replace("package/2006", "officedocument/2006")
    written = word.write(SHORT, changed(made("{{paper}}"), replace=[("_rels/.rels", ours, theirs)]))
    with zipfile.ZipFile(io.BytesIO(written)) as packed:
        assert packed.read("[Content_Types].xml").count(b"/docProps/core.xml") == 1
        assert packed.read("_rels/.rels").count(b"core-properties") == 1


def test_a_file_without_a_place_is_no_letterhead():
    with pytest.raises(ValueError, match="no place"):
        word.write(SHORT, made("Nothing here"))


def test_megabytes_of_formatting_are_refused_before_they_are_parsed():
    file = changed(made("{{paper}}"), add=[("word/more.xml", "<a>" + "<b/>" * 500_000 + "</a>")])
    assert [(one.code, one.facts["most"]) for one in unfit(file)] == [("too-much-text", 2_000_000)]


def test_an_unclosed_place_before_many_spaces_is_not_searched_for_ever():
    assert unfit(made("{{" + " " * 50_000, "{{ paper }}")) == []


def test_only_the_first_twenty_problems_are_listed():
    assert len(unfit(made("{{nothing}}" * 500))) == 20
