"""An e-mail says the same in plain text and in HTML, and nobody can smuggle a line into its head."""

from email import message_from_bytes
from email.policy import default

import pytest

from bot.documents.writers import plain
from bot.documents.writers.letter import File, write
from tests.support.writers.examples import AT, SHORT, WELSH


def letter(**more):
    facts = {"sender": "minutes@example.org", "recipient": "carys@example.org", "subject": "Minutes of 14 January", "body": SHORT, "at": AT, "message_id": "parcel-7@example.org"}  # fmt: skip
    return message_from_bytes(write(**facts | more).as_bytes(), policy=default)


def test_it_has_both_forms_and_its_files():
    read = letter(
        files=(File(name="cofnodion-tŷ.pdf", media="application/pdf", data=b"%PDF"),), name="Clwstwr Rhydfelin, tŷ"
    )
    assert [one.get_content_type() for one in read.walk()] == [
        "multipart/mixed", "multipart/alternative", "text/plain", "text/html", "application/pdf",
    ]  # fmt: skip
    (file,) = read.iter_attachments()
    assert (file.get_filename(), file.get_content()) == ("cofnodion-tŷ.pdf", b"%PDF")
    assert read["From"].addresses[0].display_name == "Clwstwr Rhydfelin, tŷ"
    assert (read["Message-ID"], read["Date"].datetime) == ("<parcel-7@example.org>", AT)


def test_each_sentence_of_the_paper_is_in_both():
    read = letter()
    for kind in ("plain", "html"):
        said = read.get_body((kind,)).get_content()
        for words in (SHORT.title, SHORT.status, "Agreed: ", "Siân Maddocks", "22\u00a0Jan\u00a02027", "entry 412"):
            assert words in said


def test_it_is_in_the_language_of_its_words():
    assert letter(body=WELSH)["Content-Language"] == "cy-GB"
    assert (
        '<html lang="cy-GB">'
        in letter(body="Annwyl Carys\n\nDyma’r cofnodion.", lang="cy-GB").get_body(("html",)).get_content()
    )


def test_a_text_is_enough():
    read = letter(body="Dear Carys <3\n\nHere they are.")
    assert read.get_body(("plain",)).get_content().splitlines() == ["Dear Carys <3", "", "Here they are."]
    assert "<p>Dear Carys &lt;3</p><p>Here they are.</p>" in read.get_body(("html",)).get_content()


def test_a_subject_of_two_lines_is_one():
    assert letter(subject="Minutes\r\nBcc: all@example.org")["Subject"] == "Minutes Bcc: all@example.org"


@pytest.mark.parametrize(
    "address",
    ["", "carys", "a@example.org, b@example.org", "a@example.org\nBcc: b@example.org", "Carys <a@example.org>"],
)
def test_what_is_not_one_address_is_refused(address):
    with pytest.raises(ValueError, match="no e-mail address"):
        letter(recipient=address)


def test_a_table_reads_as_lines():
    said = plain.write(SHORT)
    assert (
        "- Siân Maddocks; Seat: Optometry Collaborative Lead; At this meeting: Apologies. Deputy: Dr Ffion Morris\n"
        in said
    )
    assert "WHO WAS THERE\n=============\n" in said


NAMES = [
    "Cardiff, Vale, Cwm Taf and Bridgend Primary, Community and Mental Health Services Planning Group",
    "Grŵp Cynllunio Iechyd, Gofal a Llesiant Môn, Gwynedd, Conwy a Sir Ddinbych, gan gynnwys Pen Llŷn",
    'The "Joint" Committee (North); finance: <audit> and risk @ St. David’s Hospital, back\\slash wing',
    "Tŷ Môn",
    "Plain =?utf-8?q?x?= name",
]


@pytest.mark.parametrize("name", NAMES)
def test_a_long_name_stays_one_sender_with_its_whole_name(name):
    (sender,) = letter(name=name)["From"].addresses
    assert (sender.display_name, sender.addr_spec) == (name, "minutes@example.org")


@pytest.mark.parametrize("name", [*NAMES, "ŵ" * 100, "x" * 100, "Tŷ Môn â Llŷn " * 6 + "x"])
def test_a_subject_arrives_unchanged_wherever_it_is_folded(name):
    for length in range(1, 40):
        subject = f"Cofnodion {'a' * length} {name}, dydd Iau 10 Rhagfyr 2026 / Minutes of {name}"
        written = write(
            sender="a@example.org",
            recipient="b@example.org",
            name=name,
            subject=subject,
            body="",
            at=AT,
            message_id="1@x",
        ).as_bytes()
        assert message_from_bytes(written, policy=default)["Subject"] == subject
        assert written.isascii()
        assert max(map(len, written.partition(b"\r\n\r\n")[0].splitlines())) <= 78
