"""No sentence of an email or the web page names a command, or sends its reader to a place that only Slack has."""

import re

import pytest

from tests.text.sentences import sentences

SLACK_WORDS = {
    "en": r"/quorate|/invite|/remove|channel|\bcards?\b|direct message|\b(home|messages) tab|\bcommands?\b|vote in slack",
    "cy": r"/quorate|/invite|/remove|sianel|[cg]h?erdyn|neges uniongyrchol|tab (home|messages)|orchymyn|pleid\w+ yn slack",
}
NEVER_AWAY = {
    "on a terminal, or about a file of terms": "adopt-* interview-terminal.next lint-* problem-* publish-not-yet"
    " finding-earlier-unconfirmed",
    "in answer to a typed command": "help* button-help-all move-which move-not-here moved-done finding-which-decision.next"
    " move-unconfirmed move-purpose move-a-meeting file-name-decision"
    " finding-decision-elsewhere* finding-no-decision-here.next finding-none-closed-here.next"
    " finding-practice-elsewhere* language-channel link-how link-done",
    "posted only in the channel": "body-live body-moved channel-back",
    "a link that only messages in Slack have": "link-to-card",
    "in a form that the page does not offer": "earlier-file.hint setup-channel* finding-channel-* invite-access*",
}
ABOUT_SLACK = {
    "tells officers about the channel itself": "channel-alert-* message-alert-channel guest-by-hand-*"
    " channel-language* button-channel-* setup-language review-channel review-public review-shared add-to-channel",
    "tells someone who is moving to Slack what to type there": "link-code-how",
    "tells a mixed committee that its members in Slack could not vote": "result-downtime-slack",
}
EXEMPT = [name for names in (NEVER_AWAY | ABOUT_SLACK).values() for name in names.split()]


def matches(key: str, name: str) -> bool:
    return key.startswith(name[:-1]) if name.endswith("*") else key == name


def name_variant(key: str) -> str:
    return f"{key}{'-' if '.' in key else '.'}away"


def list_slack_sentences(language: str) -> list[str]:
    """List the sentences that still speak of Slack's commands or places when they are said away from it."""
    patterns = sentences(language)
    said = {key: patterns.get(name_variant(key), pattern).words for key, pattern in patterns.items()}
    return [key for key, text in said.items() if re.search(SLACK_WORDS[language], text, re.IGNORECASE)]


@pytest.mark.parametrize("language", SLACK_WORDS)
def test_a_sentence_that_needs_slack_has_a_variant_for_email_and_the_page(language):
    missing = [key for key in list_slack_sentences(language) if not any(matches(key, name) for name in EXEMPT)]
    assert [name_variant(key) for key in missing] == []


def test_every_exemption_is_needed():
    keys = list_slack_sentences("en")
    assert [name for name in EXEMPT if not any(matches(key, name) for key in keys)] == []


def test_a_variant_asks_for_no_fact_that_its_sentence_lacks():
    patterns = sentences("en")
    variants = {key: patterns[name_variant(key)] for key in patterns if name_variant(key) in patterns}
    assert variants
    assert [key for key, variant in variants.items() if not variant.facts <= patterns[key].facts] == []
