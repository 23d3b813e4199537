"""Which sentences are shown for each rule, and which are still to be accounted for."""

import re
from functools import lru_cache

from bot.terms.interview.finding.find import find_evidence
from bot.terms.interview.screen import Quote
from bot.terms.interview.state import Evidence, Interview, Sentence
from bot.terms.interview.topics import PEOPLE, REMINDED, RULES, TOPIC_OF_RULE, is_answered, list_rules, select_answers

LEFT, NO_RULE, COVERED, A_RULE = "left", "none", "covered", "rule"
_DECIDING = re.compile(r"\b(?:decisions?|decided?|vot(?:e|es|ed|ing)(?! members?)|quor\w+|majority)\b", re.IGNORECASE)
"""A deadline's sentence is asked about only if it has one of these, because a reminder enforces nothing."""
MAX_SHOWN = 10
"""The most sentences that a topic offers as its source, which is Slack's limit for checkboxes."""


def get_evidence(interview: Interview) -> Evidence:
    return _find_cached(interview.sentences)


@lru_cache(maxsize=8)
def _find_cached(sentences: tuple[Sentence, ...]) -> Evidence:
    return find_evidence(sentences) if sentences else Evidence()


def list_candidates(interview: Interview, rule: str) -> tuple[int, ...]:
    """Return the sentences to show for a rule: those pointed out or already confirmed, then those that were found."""
    confirmed = interview.sources.get(rule, ())
    chosen = [at for at, key in enumerate(interview.keys) if interview.marks.get(key) == rule or key in confirmed]
    found = get_evidence(interview).rules.get(rule)
    candidates = tuple(dict.fromkeys((*chosen, *(found.sentences if found else ()))))
    return candidates if rule == "members" else candidates[: MAX_SHOWN // len(list_rules(TOPIC_OF_RULE[rule]))]


def list_sources(interview: Interview, rule: str) -> tuple[int, ...]:
    """Return the sentences that state a rule, in the document's order. There are none if it isn't in force."""
    confirmed = interview.sources.get(rule, ())
    if not confirmed or not is_answered(rule, select_answers(interview.answers)):
        return ()
    positions = tuple(at for at, key in enumerate(interview.keys) if key in confirmed)
    # A list under a quorum is part of it. Any other list may hold several rules, each confirmed separately.
    return add_list_items(interview, positions) if rule == "quorum" else positions


def add_list_items(interview: Interview, positions: tuple[int, ...]) -> tuple[int, ...]:
    """Return these sentences in order, with the items of any list that one of them introduces."""
    sentences, expanded = interview.sentences, set(positions)
    for position in positions:
        following = range(position + 1, min(len(sentences), position + 1 + MAX_SHOWN))
        expanded |= {at for at in following if sentences[at].lead_in == sentences[position].text}
    return tuple(sorted(expanded))


def find_unread_sources(interview: Interview) -> dict[int, list[str]]:
    """Return the sources that may say more than the answers do, each with its rules."""
    answers = select_answers(interview.answers)
    unread: dict[int, list[str]] = {}
    for rule in RULES:
        if rule in PEOPLE or not is_answered(rule, answers):
            continue
        for at, key in enumerate(interview.keys):
            is_source = key in interview.sources.get(rule, ())
            if is_source and (rule not in REMINDED or _DECIDING.search(interview.sentences[at].text)):
                unread.setdefault(at, []).append(rule)
    return unread


def list_leftovers(interview: Interview) -> tuple[int, ...]:
    """Return the sentences that may state something which no answer covers, whether or not they have been marked."""
    evidence = get_evidence(interview)
    pointed_out = {at for at, key in enumerate(interview.keys) if interview.marks.get(key) in {A_RULE, *RULES}}
    used = {at for rule in RULES for at in list_sources(interview, rule)}
    unused = (pointed_out | evidence.flagged) - used
    candidates = {at for entry in evidence.rules.values() for at in entry.sentences}
    # An item is quoted with the sentence that introduces its list, so one mark does for both.
    unused -= {at for lead_in in unused for at in add_list_items(interview, (lead_in,))[1:]} - candidates - pointed_out
    covered = {at for at in used if interview.marks.get(interview.keys[at]) == COVERED}
    return tuple(sorted({*unused, *covered, *evidence.unsupported, *find_unread_sources(interview)}))


def quote(interview: Interview, position: int, *, with_lead_in: bool = True) -> Quote:
    """Quote a sentence. A list item makes little sense without the words that introduce the list."""
    sentence = interview.sentences[position]
    if not (with_lead_in and sentence.lead_in):
        return Quote(sentence.clause, sentence.text)
    is_adjacent = interview.sentences[position - 1].text == sentence.lead_in
    return Quote(sentence.clause, f"{sentence.lead_in}{' ' if is_adjacent else ' … '}{sentence.text}")


def quote_all(interview: Interview, positions: tuple[int, ...]) -> tuple[Quote, ...]:
    """Quote several sentences, giving each lead-in only once."""
    seen: set[str] = set()
    quotes = []
    for position in positions:
        sentence = interview.sentences[position]
        quotes.append(quote(interview, position, with_lead_in=sentence.lead_in not in seen))
        seen |= {sentence.lead_in, sentence.text}
    return tuple(quotes)
