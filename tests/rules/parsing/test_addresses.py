"""Names and e-mail addresses, as they are typed or copied from an e-mail."""

import pytest

from bot.rules.parsing.addresses import NoAddressError, email_typed, people_typed

ANN, BOB = ("Ann Lee", "ann@example.org"), ("Bob Ray", "bob@example.org")
BARE = tuple((address, address) for _, address in (ANN, BOB))


@pytest.mark.parametrize(
    ("typed", "people"),
    [
        ("Ann Lee <ann@example.org>; Bob Ray <bob@example.org>", (ANN, BOB)),
        ("Ann Lee <ann@example.org>, Bob Ray <bob@example.org>", (ANN, BOB)),
        ("Ann Lee <ann@example.org> Bob Ray <bob@example.org>", (ANN, BOB)),
        ("To: Ann Lee <ann@example.org>\r\nBob Ray, bob@example.org.", (ANN, BOB)),
        ("ann@example.org Ann Lee, bob@example.org Bob Ray", (ANN, BOB)),
        ("Ann Lee, ann@example.org, Bob Ray, bob@example.org", (ANN, BOB)),
        ("ann@example.org, bob@example.org", BARE),
        ("ann@example.org, Bob Ray <bob@example.org>", (BARE[0], BOB)),
        ("ann@example.org Ann Lee, bob@example.org", (ANN, BARE[1])),
        ("Ann Lee (ann@example.org)", (ANN,)),
        ("1. Ann Lee <ann@example.org>\n2. Bob Ray <bob@example.org>", (ANN, BOB)),
        ("ann@example.org<mailto:ann@example.org>", BARE[:1]),
        ("<mailto:ann@example.org|ann@example.org>", BARE[:1]),
        ("'ann@example.org' <ann@example.org>", BARE[:1]),
        ("Ann Lee <ann@example.org>;\n\n", (ANN,)),
        ("Ann Lee (Finance) <ann@example.org>", (("Ann Lee (Finance)", "ann@example.org"),)),
        ("Dai O'Neil <o'neil@example.cymru>", (("Dai O'Neil", "o'neil@example.cymru"),)),
        ("", ()),
    ],
)
def test_everybody_is_read_with_their_own_address(typed, people):
    assert people_typed(typed) == people


@pytest.mark.parametrize(
    "typed",
    [
        *(
            "Ann Lee",
            "ann at example.org",
            "ann@example",
            "Ann <ann@example.org>; Bob",
            "Ann <ann@example.org>, bob@example",
            "Ann <ann@example.org>, Bob",
        ),
        *("ann@example.org, Bob, bob@example.org", "Ann ann@example.org Lee"),
    ],
)
def test_whoever_has_no_address_for_sure_is_named(typed):
    with pytest.raises(NoAddressError) as refused:
        people_typed(typed)
    assert refused.value.line in typed


def test_one_address_alone_is_asked_of_some_fields():
    assert email_typed("mailto:ann@example.org") == "ann@example.org"
    assert (email_typed("ann@example.org; bob@example.org"), email_typed("ann"), email_typed("")) == ("", "", "")


@pytest.mark.parametrize(
    "typed",
    ["ola kent@a.example", "Ola Kent@a.example", "ola,kent@a.example", "ola. kent@a.example", "ola@a.example uk",
     "<Ola kent@a.example>", "c/o clerk@a.example", "C/O Ann <clerk@a.example>"],
)  # fmt: skip
def test_an_address_with_loose_words_beside_it_is_not_guessed(typed):
    assert email_typed(typed) == ""


@pytest.mark.parametrize(
    "typed",
    [" ola@a.example.", "Ola Kent <ola@a.example>", "Kent, Ola (ola@a.example)", "To: ola@a.example",
     "'ola@a.example' <ola@a.example>", "<mailto:ola@a.example|ola@a.example>"],
)  # fmt: skip
def test_an_address_alone_or_in_brackets_is_taken(typed):
    assert email_typed(typed) == "ola@a.example"


def test_in_a_list_of_people_the_start_of_an_address_is_not_taken_for_a_name():
    with pytest.raises(NoAddressError):
        people_typed("Ola Kent ola kent@a.example")
    assert people_typed("ola kent ola.kent@a.example") == (("ola kent", "ola.kent@a.example"),)


@pytest.mark.parametrize("apostrophe", "’‘ʼ´'")
def test_a_curly_apostrophe_in_an_address_is_made_straight(apostrophe):
    typed = f"Pat O’Brien <pat.o{apostrophe}brien@example.org>"
    assert people_typed(typed) == (("Pat O’Brien", "pat.o'brien@example.org"),)


@pytest.mark.parametrize(
    "address",
    ["siân.rees@example.org", "dot..end@example.org", "end.@example.org", "a\\b@example.org", "a–b@example.org",
     "ann@under_score.example", "ann@straße.example", f"ann@{'x' * 64}.example"],
)  # fmt: skip
def test_an_address_that_no_email_can_be_sent_to_is_refused(address):
    with pytest.raises(NoAddressError):
        people_typed(f"Ann <{address}>")
