"""Detect whether two proposals or agenda items describe the same business, in English or Welsh.

Only the words that name the subject are compared. A match only leads to a question, so a near miss counts as a match.
"""

import re
import unicodedata
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import cached_property, lru_cache
from itertools import pairwise, product

from bot.rules.terms.titles import names_of

_GRAMMAR = """
    a about after again all also an and any are as at be been before being between but by can each for from further had
    has have if in into is it its may more must new next no not now of on one or other our out over per re shall should
    so some than that the their them then there these they this those to under until up was we were when which who will
    with would aob arising business item items matter matters
    ac am ar arall at bod bydd chi codi dan dros drwy dylai dylid ei eich ein eitem eraill er eto eu fater faterion fel
    fod fydd gan gyda gyfer heb hon hwn hyd hyn i mae mater materion mewn na neu newydd ni o oddi pob rhwng sy sydd tan
    trwy unrhyw wedi wrth y yn yng ym yr
"""
"""Words that say nothing about a subject, with those of standing headings such as "Any other business"."""
_COMMITTEE = """
    accept additional adopt agenda agree agreed agreement allocate allocation amend amended amendment annual application
    appoint appointment approval approve approved authorise award bid board budget buy buying case cluster committee
    consider continue contract cost decide decision discuss discussion draft endorse extend extension extra final
    financial fund funded funding grant group meeting member minutes money month monthly motion note option paid paper
    pay payment pilot plan policy pound programme project proposal propose proposed provide purchase purchasing quarter
    quarterly ratify receive recommendation renew renewal report request resolve review revised revision scheme second
    service spend spending strategy support update updated urgent version vote week year
    adolygiad adolygu adroddiad arian ariannu blwyddyn blynyddol brys bunnoedd bwrdd cais cefnogi clwstwr cofnodion
    cyfarfod cyllid cyllideb cymeradwyo cymeradwyaeth cynllun cynnig cytundeb cytuno derbyn diweddariad diwygiedig
    drafft grwp gwario gwariant gwasanaeth mis penderfyniad penderfynu peilot penodi polisi prosiect prynu punt pwyllgor
    rhaglen strategaeth taliad talu ychwanegol ystyried
    january february march april june july august september october november december
    ionawr chwefror mawrth ebrill mai mehefin gorffennaf awst medi hydref tachwedd rhagfyr
"""
"""Words that unrelated committee business has in common."""
_VERDICTS = """
    above accepted accurate action adopted adverse authorised carried circulated comment comments concern concerns
    condition conditions confirm confirmed consent correct decline declined defer deferred endorsed favour fully given
    granted made make none noted object objected objection objections observation observations offer offered oppose
    opposed permission presented raise raised ratified received recommend recommended refusal refuse refused reject
    rejected resolved strongly subject submitted supported unanimous unanimously without council councillors
    accept agree agreed application approval approve approved committee note planning proposal receive support
    cais cefnogi cymeradwyo cytuno derbyn
    amodau amodol caniatad cefnogwyd cymeradwywyd cyngor cytunwyd ddim derbyniwyd dim gohirio gwrthod gwrthodwyd
    gwrthwynebiad gwrthwynebiadau gwrthwynebu nid nodi nodwyd oedd oes penderfynwyd sylw sylwadau unfrydol wrthwynebiad
"""
"""Words that give an answer without saying what it is about, as in "No objections"."""
_HEADINGS = """
    account accounts administration authorisation balance bank bill chair chairman cheque clerk consultation
    correspondence council councillor county current development discussed district expenditure expense finance general
    governance highway income information invoice list officer only outstanding parish planning receipt reconciliation
    schedule secretary statement town treasurer applications financial grants payments report
    adroddiad anfoneb ariannol cadeirydd ceisiadau clerc cyffredinol cyfrif cyllid cynllunio gohebiaeth priffyrdd
    taliadau trysorydd
"""
"""Words of headings such as "Accounts", which name a kind of business and no particular matter."""
_HEADING_WORDS = frozenset(_HEADINGS.split())
_GRAMMAR_WORDS, _COMMITTEE_WORDS = frozenset(_GRAMMAR.split()), frozenset(_COMMITTEE.split())
_VERDICT_WORDS = frozenset(_VERDICTS.split())

_ENDINGS = (
    *(("s", ""), ("es", ""), ("ies", "y"), ("ing", ""), ("ing", "e")),
    *((ending, "") for ending in ("au", "iau", "ion", "oedd", "ydd", "od", "i")),
    *(("feydd", "fa"), ("wyr", "wr"), ("wyr", "ydd")),
)
"""English and Welsh suffixes, each with its replacement in the base form."""
_MUTATIONS = (
    *(("b", "p"), ("d", "t"), ("g", "c"), ("f", "b"), ("f", "m"), ("dd", "d"), ("l", "ll"), ("r", "rh")),
    *(("mh", "p"), ("nh", "t"), ("ngh", "c"), ("m", "b"), ("n", "d"), ("ng", "g")),
    *(("ph", "p"), ("th", "t"), ("ch", "c")),
    *((letter, f"g{letter}") for letter in "aeiouwylr"),
)
"""The initial letters of mutated Welsh words, each with those of the base form."""
_CLITIC = re.compile(r"['’](?:s|r|n|i|u|w|ch)\b")
_WORD = re.compile(r"[^\W_]+")
_YEAR = re.compile(r"20\d\d")

MIN_STEM = 3
MIN_TYPO_LENGTH = 5
"""In a shorter word one wrong letter usually makes another word."""
TYPO_RATIO = 0.8
MAX_TYPO_COMPARISONS = 900
"""Long texts share enough words without looking for typos, which costs one comparison for each pair of words."""
EXTRA_WORDS = 3
"""How many other words of substance may surround a one-word title, or separate a title's words in a text."""
TITLE_SHARE, TEXT_SHARE, LONGER_SHARE = 2 / 3, 3 / 4, 2 / 5
"""The share of its words that the shorter title, the shorter text and the longer of either must have in common."""


@dataclass(frozen=True, slots=True)
class _Word:
    spelling: str
    forms: frozenset[str]
    """The word's possible forms without a suffix or mutation, or joined to a neighbouring word."""


class _Phrase:
    """A title or a text in one language."""

    def __init__(self, text: str) -> None:
        letters = (char for char in unicodedata.normalize("NFKD", text.casefold()) if not unicodedata.combining(char))
        self.spellings: list[str] = _WORD.findall(_CLITIC.sub("", "".join(letters)))

    @cached_property
    def words(self) -> list[_Word]:
        joined: dict[str, set[str]] = {spelling: set() for spelling in self.spellings}
        for first, second in pairwise(self.spellings):
            joined[first].add(first + second)
            joined[second].add(first + second)
        return [
            _Word(spelling, _list_forms(spelling) | joined[spelling])
            for spelling in self.spellings
            if spelling not in _GRAMMAR_WORDS
        ]

    @cached_property
    def subject(self) -> list[_Word]:
        return [word for word in self.words if not word.spelling.isdigit() and not _is_committee_word(word.spelling)]

    @cached_property
    def particulars(self) -> list[_Word]:
        """The words and numbers, such as a name or a planning reference, that tell one matter from another."""
        return [
            word
            for word in self.words
            if len(word.spelling) >= MIN_STEM
            and not (word.spelling in _VERDICT_WORDS or _YEAR.fullmatch(word.spelling))
            and not _is_committee_word(word.spelling)
            and _list_forms(word.spelling).isdisjoint(_HEADING_WORDS)
        ]

    @property
    def is_verdict(self) -> bool:
        return all(spelling in _VERDICT_WORDS or spelling in _GRAMMAR_WORDS for spelling in self.spellings)


def is_bare_verdict(text: str) -> bool:
    """Return whether a wording such as "No objections" could be said of any matter."""
    return _Phrase(text).is_verdict


_read_title = lru_cache(maxsize=4096)(_Phrase)
"""Each line of a pasted agenda is compared with every title of the last year."""


class Wording:
    """The title and text of a proposal or agenda item, with their translations."""

    def __init__(self, title: str, text: str = "") -> None:
        self.title, self.text = title, text
        self._titles = [_read_title(name) for name in names_of(title)]

    @cached_property
    def _texts(self) -> list[_Phrase]:
        """Leave out a text that is only a verdict. Its title alone says what it is about."""
        return [text for text in map(_Phrase, names_of(self.text)) if not text.is_verdict]

    @property
    def has_general_title(self) -> bool:
        """Whether the title is a heading such as "Planning", under which any meeting may take new business."""
        words = [word for title in self._titles for word in title.words]
        is_particular = any(title.particulars for title in self._titles) or any(w.spelling.isdigit() for w in words)
        return not is_particular and any(word.forms & _HEADING_WORDS for word in words)

    def shares_particulars(self, other: Wording) -> bool:
        """Return whether the text has even one distinctive word or number in common with the other wording."""
        pairs = product(self._texts, (*other._titles, *other._texts))
        return any(_share_particular(mine.particulars, theirs.particulars) for mine, theirs in pairs)

    def has_title_of(self, other: Wording) -> bool:
        """Return whether the titles differ only in case and punctuation. A standing heading is no title."""
        pairs = product(self._titles, other._titles)
        return any(mine.spellings == theirs.spellings and mine.words for mine, theirs in pairs)

    def is_namesake_of(self, other: Wording) -> bool:
        """Return whether the titles are the same, apart from words such as "the"."""
        pairs = product(self._titles, other._titles)
        return any(
            mine.words and [word.spelling for word in mine.words] == [word.spelling for word in theirs.words]
            for mine, theirs in pairs
        )

    def is_identical(self, other: Wording) -> bool:
        """Return whether the titles, or texts that name a subject, differ only in case and punctuation."""
        pairs = product(self._texts, other._texts)
        return self.has_title_of(other) or any(
            mine.spellings == theirs.spellings and mine.subject for mine, theirs in pairs
        )

    def resembles(self, other: Wording) -> bool:
        titles_in_texts = (*product(self._titles, other._texts), *product(other._titles, self._texts))
        return (
            self.is_identical(other)
            or any(_are_similar_titles(*pair) for pair in product(self._titles, other._titles))
            or any(_is_named_in(title.subject, text.subject) for title, text in titles_in_texts)
            or any(_are_similar_texts(*pair) for pair in product(self._texts, other._texts))
        )


def _list_forms(spelling: str) -> frozenset[str]:
    stems = {spelling} | {
        spelling.removesuffix(ending) + plain
        for ending, plain in _ENDINGS
        if spelling.endswith(ending) and len(spelling) - len(ending) >= MIN_STEM
    }
    mutations = [(mutated, plain) for mutated, plain in _MUTATIONS if spelling.startswith(mutated)]
    return frozenset(stems | {plain + stem.removeprefix(mutated) for stem in stems for mutated, plain in mutations})


def _is_committee_word(spelling: str) -> bool:
    return not _list_forms(spelling).isdisjoint(_COMMITTEE_WORDS)


def _is_typo(first: str, second: str) -> bool:
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) < MIN_STEM or len(longer) - len(shorter) > MIN_STEM:
        return False
    if len(longer) == len(shorter) < MIN_TYPO_LENGTH:
        return sorted(first) == sorted(second)
    matcher = SequenceMatcher(None, shorter, longer)
    return matcher.quick_ratio() >= TYPO_RATIO and matcher.ratio() >= TYPO_RATIO


def _count_shared(words: list[_Word], others: list[_Word]) -> int:
    """Count the distinct words that also appear among `others`."""
    forms = frozenset().union(*(other.forms for other in others))
    checked = others if len(words) * len(others) <= MAX_TYPO_COMPARISONS else []
    return sum(
        not word.forms.isdisjoint(forms) or any(_is_typo(word.spelling, other.spelling) for other in checked)
        for word in set(words)
    )


def _share_particular(words: list[_Word], others: list[_Word]) -> bool:
    """Numbers must match exactly, because one digit is all that separates two references."""
    named = [word for word in words if not word.spelling.isdigit()]
    return bool(_count_shared(named, others) or {word.spelling for word in words} & {word.spelling for word in others})


def _compare(first: list[_Word], second: list[_Word]) -> tuple[int, int, int]:
    """Return how many words the shorter shares with the longer, and the number of distinct words in each."""
    shorter, longer = sorted((first, second), key=lambda words: len(set(words)))
    return _count_shared(shorter, longer), len(set(shorter)), len(set(longer))


def _are_similar_titles(first: _Phrase, second: _Phrase) -> bool:
    if not first.subject and not second.subject:
        shared, shorter, _ = _compare(first.words, second.words)
        return shared == shorter > 0
    shared, shorter, longer = _compare(first.subject, second.subject)
    if shared <= 1:
        return shared == shorter == 1 and longer <= 1 + EXTRA_WORDS
    return shared == shorter or (shared >= TITLE_SHARE * shorter and shared >= LONGER_SHARE * longer)


def _is_named_in(title: list[_Word], text: list[_Word]) -> bool:
    """Return whether all the words of a title appear close together in a text."""
    needed = len(set(title))
    if needed <= 1:
        return needed == 1 and len(set(text)) <= 1 + EXTRA_WORDS and _count_shared(title, text) == 1
    if _count_shared(title, text) < needed:
        return False
    return any(_count_shared(title, text[start : start + needed + EXTRA_WORDS]) == needed for start in range(len(text)))


def _are_similar_texts(first: _Phrase, second: _Phrase) -> bool:
    shared, shorter, longer = _compare(first.subject, second.subject)
    if shared <= 1:
        return shared == longer == 1
    return shared >= TEXT_SHARE * shorter and (shared >= LONGER_SHARE * longer or longer <= shared + 2 * EXTRA_WORDS)
