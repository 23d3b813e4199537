"""Terms and cases are read as people save and copy them; what cannot be taken is named with its line and its cure."""

import codecs

import pytest

from bot.api import run_cases
from bot.terms.strict_yaml import ReadingError, read_file, read_yaml

TERMS = "id: allotments\ntitle: Pwyllgor caffi’r Cwm – é\nquorum:\n  clause: '3.10'\n"
DATA = {"id": "allotments", "title": "Pwyllgor caffi’r Cwm – é", "quorum": {"clause": "3.10"}}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_utf_8_is_read_with_or_without_its_byte_order_mark(tmp_path, encoding):
    path = tmp_path / "own.yaml"
    path.write_bytes(TERMS.encode(encoding))
    assert read_yaml(read_file(path), "own.yaml").data == DATA


@pytest.mark.parametrize(
    ("saved", "line"),
    [
        (TERMS.encode("utf-16"), 1),
        ("id: allotments".encode("utf-16-le"), 1),
        (TERMS.encode("cp1252"), 2),
        (codecs.BOM_UTF8 + b"id: a\n\xe9", 2),
    ],
)
def test_any_other_encoding_is_refused_with_its_line_and_how_to_save_it(tmp_path, saved, line):
    path = tmp_path / "own.yaml"
    path.write_bytes(saved)
    with pytest.raises(ReadingError) as refused:
        read_file(path)
    message = "is not UTF-8 text: in your editor, choose Save As, and the encoding UTF-8"
    assert list(refused.value.lines()) == [f"{path}:{line}: {message}"]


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


def test_a_value_that_may_have_several_types_has_one_problem(tmp_path):
    path = tmp_path / "cases.yaml"
    path.write_text(
        "terms: council\ncases:\n- {name: A tie, decision: {class: ordinary}, casting: FOR, expect: {result: carried}}\n"
    )
    with pytest.raises(ReadingError) as refused:
        run_cases(path)
    (problem,) = (line for line in refused.value.lines() if "casting" in line.removeprefix(str(path)))
    allowed = "for, against, abstain, declined, lapsed, corrected"
    assert problem.endswith(f"casting: must be one of: {allowed} ('FOR'); did you mean 'for'?")
