"""Which text an erasure matches."""

import json

import pytest

from storage.proof.matching import Phrase, map_json_text


@pytest.mark.parametrize(
    ("words", "text", "left"),
    [
        ("Anne", "Anne books the Annexe, as in Annex C. Joanne agrees.", "X books the Annexe, as in Annex C. Joanne agrees."),
        ("Anne Quill", "ANNE QUILL, anne quill", "X, X"),
        ("Siân Ŵyn", "SIÂN ŴYN and Sia\u0302n W\u0302yn", "X and X"),
        ("Rene", "René, Rene\u0301, Renée, Rene", "René, Rene\u0301, Renée, X"),
        ("Strauß", "STRAUSS, Strauß", "X, X"),
        ("O'Brien", "O’Brien and O'BRIEN", "X and X"),
        ("O’Brien", "O'Brien", "X"),
        ("Brien", "O’Brien and ‘Brien’", "O’Brien and ‘X’"),
        ("Anne", "Anne’s car, ANNE'S, _Anne_", "X’s car, X'S, _X_"),
        ("Shan", "Shan shan’t", "X shan’t"),
        ("Anne", "Anne-Marie, Mary-Anne, Anne-led, pro-Anne", "Anne-Marie, Mary-Anne, X-led, pro-X"),
        ("Smith-Jones", "Smith Jones, Smith\u2011Jones, Smith-\nJones", "X, X, X"),
        ("Anne Quill", "Anne\nQuill, Anne\u00a0Quill, anne.quill@example.org", "X, X, X@example.org"),
        ("Anne Quill", "Ask Anne. Quill pens", "Ask Anne. Quill pens"),
        ("1234", "1234, 51234, 1234.50, 9,1234", "X, 51234, 1234.50, 9,1234"),
        ("(a+b)*", "x(a+b)* aab", "xX aab"),
        ("100% of a_b", "100% of a_b, 100x of axb", "X, 100x of axb"),
        ("Mrs Jones of Hill Street", "Care of Mrs Jones of Hi… Mrs Jo…", "Care of X Mrs Jo…"),
        ("That the bid from Mrs Jones be refused.", "Lost: That the bid … be refused (item 3)", "Lost: X (item 3)"),
        ("That the bid from Jo be not taken up", "That the bid … not taken …; Jones", "X; Jones"),
        ("----", "a ---- b", "a ---- b"),
    ],
)  # fmt: skip
def test_whole_words_are_matched_however_they_are_typed(words, text, left):
    assert Phrase(words).replace(text, "X") == left


@pytest.mark.parametrize(
    ("text", "is_near"), [("Siân", True), ("Sian-Elin", True), ("Sian", False), ("Asian", False), ("Sianel", False)]
)
def test_a_near_match_is_one_that_stays(text, is_near):
    assert Phrase("Sian").is_nearly_in(text) is is_near


@pytest.mark.parametrize("ascii_only", [True, False])
def test_json_escapes_neither_hide_the_words_nor_break_the_document(ascii_only):
    phrase, instead = Phrase('Siân "Bach" Jones'), '[a "b" \\1]'
    document = json.dumps({"note": ['Ask\nSIÂN "Bach"\nJones\tnow']}, ensure_ascii=ascii_only)
    assert phrase.may_be_in(document)
    changed = map_json_text(document, lambda text: phrase.replace(text, instead))
    assert json.loads(changed) == {"note": [f"Ask\n{instead}\tnow"]}


def test_keys_and_codes_in_json_are_not_text():
    document = json.dumps({"pharmacy": 1, "seat": "pharmacy", "title": "pharmacy", "said": "The pharmacy"})
    changed = map_json_text(document, lambda text: Phrase("Pharmacy").replace(text, "X"))
    assert json.loads(changed) == {"pharmacy": 1, "seat": "pharmacy", "title": "X", "said": "The X"}


@pytest.mark.parametrize("key", ["confidential", "secrecy"])
def test_a_reason_for_confidentiality_is_text_even_if_it_is_one_word_in_lower_case(key):
    changed = map_json_text(json.dumps({key: "grievance"}), lambda text: Phrase("Grievance").replace(text, "X"))
    assert json.loads(changed) == {key: "X"}
