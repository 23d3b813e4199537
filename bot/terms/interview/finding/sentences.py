"""Put each sentence of a document into a plain form with its context, and learn what it calls its own committee."""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache, cached_property

from bot.rules.parsing.numbers import ENGLISH_NUMBERS
from bot.terms.interview.state import Sentence

MAX_CHARACTERS = 1500
"""A longer sentence is cut here, which bounds the work of every pattern."""

_NUMBERS = {word: str(value) for word, value in ({"zero": 0} | ENGLISH_NUMBERS).items()}
_PARTS = {"third": 3, "quarter": 4, "fourth": 4, "fifth": 5, "tenth": 10}
_SPELLINGS = {
    "&": "and",
    "+": "plus",
    "cannot": "can not",
    "cant": "can not",
    "wont": "will not",
    "chairman": "chair",
    "chairwoman": "chair",
    "chairperson": "chair",
    "convener": "chair",
    "convenor": "chair",
    "chairmans": "chairs",
    "chairpersons": "chairs",
    "vicechairman": "vicechair",
    "percent": "%",
    "organization": "organisation",
    "organizations": "organisations",
    "authorized": "authorised",
    "tors": "tor",
}
_PHRASES = {
    "terms of reference": "tor",
    "term of reference": "tor",
    "terms or reference": "tor",
    "terms and reference": "tor",
    "terms of references": "tor",
    "co ordinator": "coordinator",
    "at the least": "at least",
    "at the very least": "at least",
    "face 2 face": "face to face",
    "semi annually": "half yearly",
    "semiannually": "half yearly",
    "vice chair": "vicechair",
    "deputy chair": "vicechair",
    "per cent": "%",
    "more then": "more than",
    "work days": "working days",
    "workdays": "working days",
    "notice board": "noticeboard",
    "notice boards": "noticeboards",
    "weekdays": "working days",
    "no later then": "no later than",
    "by laws": "bylaws",
    "no 1": "nobody",
    "e mail": "email",
    "sub committee": "subcommittee",
    "sub committees": "subcommittees",
    "sub group": "subgroup",
    "sub groups": "subgroups",
    "extra ordinary": "extraordinary",
    "bi monthly": "bimonthly",
    "bi weekly": "biweekly",
    "bi annual": "biannual",
    "bi annually": "biannually",
    "he/she": "they",
    "he or she": "they",
    "s/he": "they",
    "his/her": "their",
    "his or her": "their",
    "him/her": "them",
    "him or her": "them",
}
_PHRASE = re.compile(rf"\b(?:{'|'.join(_PHRASES)})\b")
_WORD = re.compile(r"\d+(?:[./]\d+)+|[^\W_]+(?:/(?:she|her|he)\b)?|[%£$€;+&\[\]<>?/]")
_TENS_AND_UNITS = re.compile(r"\b(twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety)[ -](?=[a-z])([a-z]+)")
_FRACTION = re.compile(
    r"\b(?:(\d) |(?<!once )(?<!twice )(?<!times )(?<!meeting )a )(third|quarter|fourth|fifth|tenth)s?\b"
    r"(?! (?:sector|part|time|meeting|term|year|consecutive))"
)
_HALF = re.compile(r"(?<!each )(?<!every )(?<!per )\b(?:1 |a )?half\b(?! (?:term|year|day|hour|an hour))")
_REPEATED_NUMBER = re.compile(r"(?<!\S)(\d+(?:/\d+| %)?|tor) \1(?!\S)")

OWN_NAME = "BODY"
"""Stands for the committee in a plain form, which is otherwise lower case."""
_TITLE_SENTENCES = 4
_TITLE_WORDS = 20
_TITLE_WEIGHT = 3
_SAMPLE = 300

_CAPITALISED = r"[A-Z][\w’'-]{0,30}"
_NAME = (
    rf"{_CAPITALISED}(?:,? (?:(?:and|&) )?{_CAPITALISED}){{0,8}}(?: of (?:Trustees|Governors|Directors|Management))?"
)
_DEFINITION = re.compile(
    rf"\b(?P<name>{_NAME}) \((?:[a-z ]{{0,30}})[“\"‘']?(?:[Tt]he )?(?P<short>[A-Z][\w&-]{{1,20}})[”\"’']?\)"
)
_IN_TITLE = re.compile(rf"\b{_NAME}")

_DOCUMENTS = r"agendas?(?: and(?: \S+)? papers)?|papers|minutes|tor"
_FEW_SENTENCES = 6


# Reduce a sentence to a plain form, so that patterns need only one spelling of each word and number.
# The plain form is lower case, with digits for numbers, "1/3" for fractions and no punctuation but " ; ". Symbols that
# could change the meaning, such as "£" and square brackets, are kept as words so that no pattern accounts for them.


def simplify(text: str) -> str:
    """Return the plain form of a sentence."""
    cut = " ?" if len(text) > MAX_CHARACTERS else ""
    text = re.sub(r"(?<=\d)(?=[¼-¾⅓⅔])", " ", text[:MAX_CHARACTERS])
    text = unicodedata.normalize("NFKC", text).lower().replace("⁄", "/")
    text = re.sub(r"(?<!chair)(?<!chairman)(?<!person)['’]s\b|['’‘`]|\(s\)|(?<=/\d)(?:rds?|ths?)\b", "", text)
    text = re.sub(r"^\(\d+\) ", "", re.sub(r"https?://\S+", "website", text))
    text = _TENS_AND_UNITS.sub(_join_tens, text)
    words = [_NUMBERS.get(word) or _SPELLINGS.get(word, word) for word in _WORD.findall(text)]
    text = _PHRASE.sub(lambda match: _PHRASES[match[0]], " ".join(words))
    text = _FRACTION.sub(lambda match: f"{match[1] or 1}/{_PARTS[match[2]]}", text)
    text = _REPEATED_NUMBER.sub(r"\1", _HALF.sub("1/2", text))
    return text.replace(" %", "%").removesuffix(" ; and").strip(" ;") + cut


def _join_tens(match: re.Match[str]) -> str:
    units = _NUMBERS.get(match[2], "")
    return str(int(_NUMBERS[match[1]]) + int(units)) if len(units) == 1 else match[0]


def words(text: str) -> frozenset[str]:
    """Make a vocabulary from words separated by spaces."""
    return frozenset(text.split())


class Pattern:
    """Matches only whole words of a plain form. It is compiled on first use, so that importing stays quick."""

    def __init__(self, source: str) -> None:
        self._source = source

    @cached_property
    def _compiled(self) -> re.Pattern[str]:
        return re.compile(rf"(?<!\S)(?:{self._source})(?!\S)")

    def search(self, text: str) -> re.Match[str] | None:
        return self._compiled.search(text)

    def find_all(self, text: str) -> list[str]:
        return [match[0] for match in self._compiled.finditer(text)]

    def replace(self, text: str, replacement: str) -> str:
        return self._compiled.sub(replacement, text)


def gap(most: int) -> str:
    """Return a pattern for the space between two words, with up to `most` other words in it."""
    return rf"(?: \S+){{0,{most}}}? "


_KINDS = words(
    "committee subcommittee group subgroup board panel forum council senate body partnership network cluster team "
    "taskforce force party commission executive assembly collaborative alliance cabinet court consortium"
)
_BEFORE_OWN_NAME = words(
    "the this a any each every all of to for at by with and or from on in that its our full whole entire "
    "said aforesaid other voting next per between appointed elected core "
    "regular ordinary scheduled formal special extraordinary additional attend tor"
)
_LOWER_CASE_KIND = rf"(?:sub-?)?(?:{'|'.join(sorted(_KINDS))})\b"
_MENTION = rf"(?P<name>{_NAME}(?: {_LOWER_CASE_KIND})?|(?:governing |working |steering |advisory )?{_LOWER_CASE_KIND})"
_AS_SUBJECT = re.compile(
    rf"^(?:The |This )?{_MENTION}(?: \([^()]{{1,40}}\))? "
    r"(?:will|shall|is|may|has|must|meets|should|can|aims|consists|comprises|[a-z]+ly)\b"
)
_AS_OWNER = re.compile(
    rf"\b(?:[Mm]embers|[Mm]embership|[Mm]eetings|[Pp]urpose|[Rr]ole|[Aa]im) of (?:the |this )?{_MENTION}"
)
_AS_HOST = re.compile(rf"^(?:The |All |Regular )?{_MENTION} meetings\b")
_AS_PARENT = re.compile(
    rf"\b(?:(?:report\w*|accountable|responsible|recommend\w*|advi[cs]e\w*|assurance)(?: \w+){{0,3}} to|advises?|"
    rf"(?:appro|establis|appoin|delega|ratifi)\w+ by|(?:committee|group) of) (?:the )?{_MENTION}"
)
_KIND_IN_TITLE = re.compile(rf"\b(?:working|steering|advisory|governing|{_LOWER_CASE_KIND})")
_TITLE_NOISE = Pattern(r"the|draft|tor|charter|terms")

_OTHER_BODY = Pattern(
    r"(?:sub)?committees?|(?:sub)?groups?|panels?|boards?|forums?|working part(?:y|ies)|task forces?|"
    r"general meetings?|agms?|annual meetings?|members meetings?"
)
_SUBORDINATE = Pattern(
    r"subcommittees?|subgroups?|(?:working|task|finish) (?:groups?|part(?:y|ies))|panels?|general meetings?|agms?"
)


def learn_own_name(sentences: Sequence[Sentence]) -> Pattern:
    """Return a pattern for the committee's full name, its short forms and its initials."""
    texts = [sentence.text[:MAX_CHARACTERS] for sentence in sentences[:_SAMPLE]]
    uses = Counter(
        name
        for text in texts
        for match in (_AS_SUBJECT.match(text), _AS_OWNER.search(text), _AS_HOST.match(text))
        if match and (name := _read_name(match["name"]))
    )
    short_forms = {
        simplify(match["short"]): name
        for text in texts
        if "(" in text
        for match in _DEFINITION.finditer(text)
        if (name := _read_name(match["name"]))
    }
    title = _find_title(texts)
    kinds: Counter[str] = Counter({_kind_of(title): _TITLE_WEIGHT} if title else {})
    for name, count in uses.items():
        kinds[_kind_of(title if name == _initials(title) else short_forms.get(name, name))] += count
    kind = kinds.most_common(1)[0][0] if kinds else "committee"
    if title in {"", kind} or _kind_of(title) != kind:
        named = (short_forms.get(name, name) for name, _ in uses.most_common())
        title = next((name for name in named if _kind_of(name) == kind), kind)
        if title == kind:
            title = _find_only_heading(sentences, kind) or kind
    parts = title.split()
    endings = {" ".join(parts[start:]) for start in range(len(parts)) if kind in parts[start:]} | {kind}
    initials = {short for short, name in short_forms.items() if name in endings or name.endswith(title)}
    initials |= {_initials(name) for name in endings if _initials(name) in uses}
    initials |= {name for name in uses if _is_abbreviation(name, title)}
    parents = {_read_name(match["name"]) for text in texts for match in _AS_PARENT.finditer(text)}
    endings |= {name for name, count in uses.items() if count > 1 and name in _KINDS - parents}
    return _match_names(unique=({title} | initials) - {kind}, shortened=endings)


def _is_abbreviation(name: str, title: str) -> bool:
    """Tell whether a name could be made from the title's initials, leaving some out, and ends with its kind."""
    letters = iter(word[0] for word in title.split())
    return name not in _KINDS and name[-1] == _kind_of(title)[0] and all(letter in letters for letter in name)


def _find_only_heading(sentences: Sequence[Sentence], kind: str) -> str:
    """Return the name in a heading such as "Club Committee", in a constitution that names no other of that kind."""
    names = {_read_name(sentence.text) for sentence in sentences if sentence.is_heading}
    names = {name for name in names if _kind_of(name) == kind and len(name.split()) > 1 and not names_subordinate(name)}
    return names.pop() if len(names) == 1 else ""


def _match_names(*, unique: set[str], shortened: set[str]) -> Pattern:
    """A shortened name counts only after a small word: "the Committee" is this one, "the Pay Committee" is not."""

    def any_of(names: set[str]) -> str:
        return "|".join(map(re.escape, sorted(names, key=len, reverse=True))) or "(?!)"

    after_small_word = "|".join(rf"(?<=\b{word} )" for word in sorted(_BEFORE_OWN_NAME))
    return Pattern(
        rf"{any_of(unique)}|(?={any_of(shortened)})(?:^|(?<=[\d;%] )|{after_small_word})(?:{any_of(shortened)})"
        r"(?: of (?:directors|trustees|governors|management))?"
    )


def names_other_body(text: str) -> bool:
    """Tell whether a plain form, with the committee's own name replaced, mentions any other body or its meetings."""
    return bool(_OTHER_BODY.search(text))


def names_subordinate(text: str) -> bool:
    """Tell whether it mentions a body whose rules are often written in the same document."""
    return bool(_SUBORDINATE.search(text))


def _read_name(text: str) -> str:
    """Return the plain form of a body's name or initials, or "" for anything else, such as an officer."""
    name = " ".join(_TITLE_NOISE.replace(simplify(text), "").split())
    is_initials = text.isupper() and " " not in text and len(text) > 1
    return name if name and (is_initials or _kind_of(name) in _KINDS) and name != "chief executive" else ""


def _find_title(texts: Sequence[str]) -> str:
    for text in texts[:_TITLE_SENTENCES]:
        if len(text.split()) <= _TITLE_WORDS and not text.endswith("."):
            capitalised = text.title() if text.isupper() else _KIND_IN_TITLE.sub(lambda kind: kind[0].title(), text)
            for match in _IN_TITLE.finditer(capitalised):
                parts = simplify(match[0]).split()
                while parts and _kind_of(" ".join(parts)) not in _KINDS:
                    parts.pop()
                if name := _read_name(" ".join(parts)):
                    return name
    return ""


def _kind_of(name: str) -> str:
    return name.partition(" of ")[0].rpartition(" ")[2]


def _initials(name: str) -> str:
    return "".join(word[0] for word in name.split() if word not in {"and", "of"})


_NEW_DOCUMENT = Pattern(r"tor|charter|appendix|annex|schedule")
_TITLE = Pattern(r"tor|charter|constitution")
_PRONOUN = Pattern(r"^(?:these|they|it)(?= (?:will|shall|must|should|are|is) )")
_ABOUT_DOCUMENTS = Pattern(
    rf"^(?:the |these |draft |meeting ){{0,2}}(?P<documents>{_DOCUMENTS})(?: of (?:the|each|all) meetings?)? "
    r"(?:will|shall|must|are|were|have)"
)
_SUCH = Pattern(r"such(?= decisions?| actions?)")
_BY_ONE_PERSON = Pattern(r"chairs action|(?:chair|clerk|secretary)(?: \S+){0,12} (?:act|take|make|decide|deal|approve)")
_BY_EVERYONE = Pattern(r"email|electronic\w*|correspondence|written|virtual\w*")
_OTHER_PLURAL = Pattern(r"(?!meetings|members|is|as|its|this|business)[a-z]+s|agenda|tor")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Line:
    """The plain form of a sentence that is not a heading, with `OWN_NAME` for the committee's name."""

    position: int
    text: str
    heading: str
    lead_in: str
    is_in_other_section: bool
    """Whether it is under a heading, at any level, that names another body."""

    @property
    def context(self) -> str:
        return f"{self.heading} ; {self.lead_in}"


def make_simplifier(sentences: Sequence[Sentence]) -> Callable[[str], str]:
    """Return a function that gives the plain form of any part of this document."""
    own_name = learn_own_name(sentences)
    return cache(lambda text: own_name.replace(simplify(text), OWN_NAME))


def make_lines(sentences: Sequence[Sentence], plain: Callable[[str], str]) -> list[Line]:
    def neighbour(position: int) -> str:
        return (
            plain(sentences[position].text)
            if 0 <= position < len(sentences) and not sentences[position].is_heading
            else ""
        )

    elsewhere = _find_other_sections(sentences, plain)
    return [
        Line(
            position=position,
            text=_resolve_pronoun(plain(sentence.text), neighbour(position - 1)),
            heading=plain(sentence.heading),
            lead_in=plain(sentence.lead_in),
            is_in_other_section=position in elsewhere,
        )
        for position, sentence in enumerate(sentences)
        if not sentence.is_heading and plain(sentence.text)
    ]


def _resolve_pronoun(text: str, previous: str) -> str:
    """Write out "such decisions" or an opening "these", if the sentence before leaves no doubt what they are."""
    if _BY_ONE_PERSON.search(previous) and not _BY_EVERYONE.search(previous):
        text = _SUCH.replace(text, "urgent")
    subject = _ABOUT_DOCUMENTS.search(previous)
    if subject is None or _OTHER_PLURAL.search(previous[subject.end() :]):
        return text
    return _PRONOUN.replace(text, subject["documents"])


def _find_other_sections(sentences: Sequence[Sentence], plain: Callable[[str], str]) -> set[int]:
    """Return the positions under a heading that names another body, under its sub-clauses, or in its own terms."""
    title = next((sentence.text for sentence in sentences if sentence.is_heading), "")
    positions, clause, is_annexed = set(), "", False
    for position, sentence in enumerate(sentences):
        heading = plain(sentence.text if sentence.is_heading else sentence.heading)
        is_own_title = heading == plain(title) and (OWN_NAME in heading or _is_title(sentences[0]))
        is_other = names_other_body(heading) and not is_own_title
        if sentence.is_heading:
            if _NEW_DOCUMENT.search(heading) and (is_other or OWN_NAME in heading):
                is_annexed = is_other and sentence.text != title
            if not (clause and sentence.clause.startswith(f"{clause}.")):
                clause = sentence.clause if is_other else ""
        if is_other or is_annexed or clause:
            positions.add(position)
    # If most of a document seems to be about another body, its own name has been mistaken.
    return set() if len(positions) > max(_FEW_SENTENCES, len(sentences) * 2 // 3) else positions


def _is_title(first: Sentence) -> bool:
    return first.is_heading and bool(_TITLE.search(simplify(first.text)))
