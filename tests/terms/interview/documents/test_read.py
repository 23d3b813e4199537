"""A file's content decides how it is read or why it is refused, in this process and in the background."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from bot.terms.interview.documents import paragraphs
from bot.terms.interview.documents import read as reading
from bot.terms.interview.documents.paragraphs import MAX_BYTES, UnreadableDocumentError
from bot.terms.interview.documents.read import read_document, read_in_background
from bot.text import words
from bot.text.catalogue import languages, source
from tests.support.interview.documents.files import outline, page, paragraph, pdf, relationships, word, zipped

RULE = "The Chair’s vote counts."
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(500)
REFUSED = {
    "empty: no bytes": lambda: b"",
    "empty: spaces": lambda: b" \n--\n",
    "empty: Word": lambda: word(paragraph()),
    "empty: PDF": lambda: pdf(""),
    "scan: PDF": lambda: pdf("/Picture Do", "/Picture Do"),
    "scan: PDF with a stamp": lambda: pdf("/Picture Do\n" + page("Scanned by the office")),
    "scan: Word": lambda: word(paragraph("<w:r><a:blip/></w:r>")),
    "scan: photograph": lambda: b"\xff\xd8\xff\xe0",
    "garbled: unknown font": lambda: pdf(page("\x01\x02\x03\x04 \x05\x06")),
    "old-word: .doc": lambda: OLE + "WordDocument".encode("utf-16-le"),
    "encrypted: Word": lambda: OLE + "EncryptedPackage".encode("utf-16-le"),
    "encrypted: PDF": lambda: pdf(page(RULE), password="secret"),
    "damaged: Word": lambda: word(paragraph(RULE))[:-40],
    "damaged: XML": lambda: word("<w:p>"),
    "damaged: PDF": lambda: pdf(page(RULE))[:200],
    "damaged: entities": lambda: zipped(
        {"word/document.xml": '<!DOCTYPE d [<!ENTITY a "b">]><d><p><r><t>&a;</t></r></p></d>'}
    ),
    "type: workbook": lambda: zipped(
        {"_rels/.rels": relationships(officeDocument="xl/workbook.xml"), "xl/workbook.xml": "<a/>"}
    ),
    "type: OpenDocument": lambda: zipped({"content.xml": "<a/>"}),
    "type: RTF": lambda: rb"{\rtf1 The quorum is four.}",
    "type: web page": lambda: b"<!DOCTYPE html><p>The quorum is four.</p>",
    "type: binary": lambda: bytes(range(1, 128)),
    "encoding: Windows-1252": lambda: RULE.encode("cp1252"),
    "encoding: UTF-16": lambda: RULE.encode("utf-16"),
    "bytes: one too many": lambda: b"a" * (MAX_BYTES + 1),
    "pages: one too many": lambda: pdf(*[""] * (paragraphs.MAX_PAGES + 1)),
    "pages: text": lambda: b"a\f" * (paragraphs.MAX_PAGES + 1),
    "sentences: one too many": lambda: b"Ties are lost. " * (paragraphs.MAX_SENTENCES + 1),
    "characters: one too many": lambda: b"a" * (paragraphs.MAX_CHARACTERS + 1),
    "unpacked: Word": lambda: word(" " * paragraphs.MAX_UNPACKED_BYTES),
    "complex: deep nesting": lambda: word("<w:sdt>" * 5000 + "</w:sdt>" * 5000),
    "complex: 257 levels, with the document and its body": lambda: word("<w:sdt>" * 255 + "</w:sdt>" * 255),
    "empty: 256 levels": lambda: word("<w:sdt>" * 254 + "</w:sdt>" * 254),
    "empty: 255 levels": lambda: word("<w:sdt>" * 253 + "</w:sdt>" * 253),
}


@pytest.mark.parametrize("case", REFUSED)
def test_refusals(case):
    with pytest.raises(UnreadableDocumentError) as caught:
        read_document(REFUSED[case](), "terms.docx")
    assert caught.value.code == case.partition(":")[0]


def test_a_document_at_the_limits_is_read_whole():
    assert len(read_document(b"Ties are lost. " * paragraphs.MAX_SENTENCES, "").sentences) == paragraphs.MAX_SENTENCES
    assert read_document(pdf(page(RULE), *[""] * (paragraphs.MAX_PAGES - 1)), "").pages == paragraphs.MAX_PAGES


@pytest.mark.parametrize("language", languages())
def test_every_refusal_and_caveat_has_its_message(language):
    assert {case.partition(":")[0] for case in REFUSED} == set(paragraphs.REFUSALS)
    for error in map(UnreadableDocumentError, paragraphs.REFUSALS):
        message = words(language).say(error.message_key, **error.facts)
        assert all(str(limit) in message.replace(",", "") for limit in error.facts.values())
    code = "".join(path.read_text() for path in Path(reading.__file__).parent.glob("*.py"))
    assert [name for name in re.findall(r"document-caveat-(\S+) =", source(language)) if f'"{name}"' not in code] == []


@pytest.mark.parametrize(
    "data",
    [
        word(paragraph(RULE)),
        pdf(page(RULE)),
        *(RULE.encode(each) for each in ("utf-8", "utf-8-sig")),
    ],
    ids=["word", "pdf", "utf-8", "utf-8-sig"],
)
def test_the_name_does_not_decide_the_type(data):
    document = read_document(data, "terms.doc")
    assert (document.name, outline(document)) == ("terms.doc", [RULE])


async def test_the_background_process_gives_the_same_document():
    data = pdf(page(f"2.1 {RULE}"), "")
    assert await read_in_background(data, "terms.pdf") == read_document(data, "terms.pdf")


async def test_the_background_process_gives_the_same_refusal():
    with pytest.raises(UnreadableDocumentError) as caught:
        await read_in_background(b"a" * (paragraphs.MAX_CHARACTERS + 1), "")
    assert (caught.value.code, caught.value.facts) == ("characters", {"limit": paragraphs.MAX_CHARACTERS})


async def test_a_file_that_takes_too_long_is_refused(monkeypatch):
    monkeypatch.setattr(reading, "MAX_SECONDS", 0)
    with pytest.raises(UnreadableDocumentError, match="complex"):
        await read_in_background(RULE.encode(), "")


@pytest.mark.skipif(sys.platform != "linux", reason="macOS does not limit a process's memory")
def test_the_background_process_cannot_pass_its_memory_limit():
    program = "from bot.terms.interview.documents import worker as w; w.read_document = lambda *_: bytes(w.MAX_MEMORY_BYTES); w.main()"
    assert (
        b"MemoryError"
        in subprocess.run([sys.executable, "-c", program], input=b"", capture_output=True, check=False).stderr
    )
