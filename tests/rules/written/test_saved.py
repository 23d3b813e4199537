"""Terms and cases are read as people save and copy them; what cannot be taken is named with its line and its cure."""

from __future__ import annotations

import codecs

import pytest

from bot.terms.strict_yaml import ReadingError, read_file, read_yaml

TERMS = "id: allotments\ntitle: Pwyllgor caffi’r Cwm – é\nquorum:\n  clause: '3.10'\n"
DATA = {"id": "allotments", "title": "Pwyllgor caffi’r Cwm – é", "quorum": {"clause": "3.10"}}


@pytest.mark.parametrize(
    "saved",
    [
        TERMS.encode(),
        TERMS.encode("utf-8-sig"),
        TERMS.encode("utf-16"),
        codecs.BOM_UTF16_BE + TERMS.encode("utf-16-be"),
        TERMS.encode("utf-16-le"),
        TERMS.encode("utf-16-be"),
        TERMS.encode("cp1252"),
        TERMS.replace("\n", "\r\n").encode("cp1252"),
    ],
)
def test_a_file_is_read_in_whichever_letters_it_was_saved(tmp_path, saved):
    path = tmp_path / "own.yaml"
    path.write_bytes(saved)
    assert read_yaml(read_file(path), "own.yaml").data == DATA


@pytest.mark.parametrize(
    "copied",
    [
        f"```yaml\n{TERMS}```\n",
        f"\n```\r\n{TERMS}\n```",
        TERMS.replace("  clause", "\u00a0\u00a0clause"),
        TERMS.replace("id:", "\u200bid:"),
        TERMS.replace("'3.10'", "“3.10”"),
        TERMS.replace("'3.10'", "‘3.10’"),
    ],
)
def test_what_a_page_or_a_chat_puts_around_text_makes_no_difference(copied):
    assert read_yaml(copied, "own.yaml").data == DATA


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ('quorum:\n\tclause: "2"\n', "own.yaml:2: starts with a tab: use spaces instead"),
        ("quorum:\n  to_meet:\n  \tclause: 2\n", "own.yaml:3: starts with a tab"),
        ("a: {words: “Seven clear days’ notice, in writing.”}", "own.yaml:1: a.words: has a curly quote"),
        ("a: “2", "own.yaml:1: a: has a curly quote"),
    ],
)
def test_what_cannot_be_taken_is_named_with_its_line_and_its_cure(text, said):
    with pytest.raises(ReadingError) as refused:
        read_yaml(text, "own.yaml")
    assert said in refused.value.lines()[0]


def test_quotes_within_words_stay_and_true_is_true_in_capitals():
    text = "a: “One” and “two”\nb: TRUE\nc: 'TRUE'\nd: Mae’r ddau\ne: he said “yes”"
    data = {"a": "“One” and “two”", "b": True, "c": "TRUE", "d": "Mae’r ddau", "e": "he said “yes”"}
    assert read_yaml(text, "own.yaml").data == data
