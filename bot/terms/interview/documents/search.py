"""Group a document's sentences into clauses, and find those about a topic by English keywords."""

import re
from collections import Counter
from dataclasses import dataclass

from bot.terms.interview.documents.paragraphs import BULLET
from bot.terms.interview.documents.structure import RUN_IN_LEVEL
from bot.terms.interview.state import Document, Sentence

MAX_CLAUSES = 8
_WORD = re.compile(r"[£€$]?[^\W_]+")
_MAX_FROM_ONE_HEADING = 4
"""Further clauses under the same heading wait until every other match has a place."""
_OWN_HEADING, _OUTER_HEADING, _KEYWORD, _MAX_KEYWORDS, _MAX_HINTS = 6, 2, 4, 2, 3


@dataclass(frozen=True, slots=True)
class FoundClause:
    number: str
    """Empty if the clause has no number, or none that identifies it."""
    text: str
    """Every sentence, with a line for each paragraph and item. Items keep their bullets and numbers."""
    headings: tuple[str, ...]
    """The headings above it, outermost first, each with its number."""


@dataclass(slots=True)
class _Heading:
    sentence: Sentence
    has_text: bool = False


def list_clauses(document: Document) -> list[FoundClause]:
    groups: list[tuple[list[Sentence], tuple[str, ...]]] = []
    headings: list[_Heading] = []
    current: list[Sentence] = []
    for sentence in document.sentences:
        if sentence.is_heading:
            _close_headings(headings, sentence)
            headings.append(_Heading(sentence))
            current = []
        elif current and _continues(current, sentence):
            current.append(sentence)
        else:
            while headings and _has_ended(headings[-1].sentence, sentence):
                headings.pop()
            if headings:
                headings[-1].has_text = True
            current = [sentence]
            groups.append((current, tuple(write_heading(each.sentence) for each in headings)))
    return [FoundClause(sentences[0].clause, _write_text(sentences), above) for sentences, above in groups]


def write_heading(heading: Sentence) -> str:
    return f"{_get_number(heading)} {heading.text.rstrip(' .:-–')}".lstrip()


def _get_number(heading: Sentence) -> str:
    """An unnumbered subheading has the clause number of the heading above it."""
    return (heading.clause or heading.marker) if heading.marker or not heading.heading_level else ""


def _is_inside(number: str, outer: str) -> bool:
    return bool(outer) and number.startswith((f"{outer.removesuffix('.0')}.", f"{outer}("))


def _close_headings(headings: list[_Heading], new: Sentence) -> None:
    if headings and not headings[-1].has_text and not _get_number(headings[-1].sentence):
        return  # It has nothing of its own, so it is the title of what follows.
    for index, heading in enumerate(headings):
        if not _encloses(heading, new):
            del headings[index:]
            return


def _encloses(heading: _Heading, new: Sentence) -> bool:
    """Numbers are trusted before levels, because people choose heading styles by how they look."""
    old = heading.sentence
    outer, number = _get_number(old), _get_number(new)
    if _is_inside(number, outer):
        return True
    if outer[:1].isdigit() and number[:1].isdigit():
        return False
    if number and not outer and not heading.has_text:
        return old.heading_level != new.heading_level
    if outer and number and old.heading_level == new.heading_level:
        return outer.lower().startswith("part") and not number.lower().startswith("part")
    return (old.heading_level, not old.text.isupper()) < (new.heading_level, not new.text.isupper())


def _has_ended(heading: Sentence, sentence: Sentence) -> bool:
    """Clause 4.2 is not under the heading of 4.1, although no other heading comes between them."""
    outer, number = _get_number(heading), sentence.clause
    is_minor = heading.heading_level == RUN_IN_LEVEL or (outer[:1].isdigit() and not outer.removesuffix(".0").isdigit())
    return is_minor and bool(heading.clause and number) and number != outer and not _is_inside(number, outer)


def _continues(clause: list[Sentence], sentence: Sentence) -> bool:
    number = clause[0].clause
    if sentence.lead_in or sentence.marker == BULLET:
        return True
    if number and sentence.clause:
        return sentence.clause in {number, clause[-1].clause} or sentence.clause.startswith(f"{number}(")
    return sentence.clause == clause[-1].clause and not sentence.starts_paragraph


def _write_text(sentences: list[Sentence]) -> str:
    first, *rest = sentences
    text = (
        f"{first.marker} {first.text}" if first.marker == BULLET or (first.marker and not first.clause) else first.text
    )
    for sentence in rest:
        text += f"\n{sentence.marker} ".rstrip(" ") if sentence.starts_paragraph else ""
        text += sentence.text if text.endswith("\n") else f" {sentence.text}"
    return text


@dataclass(frozen=True, slots=True)
class _Words:
    """Each is a list of phrases, separated by commas. A `*` stands for any ending."""

    headings: str
    keywords: str
    """Any one of these makes a clause a match."""
    hints: str
    """These only put the matches in order."""


_WORDS = {
    "members": _Words(
        "member, members, membership, composition, officers, attendees, number of, constitution of the, who sits",
        "membership of, membership will, membership shall, consist* of, comprise*, composed of, made up of,"
        " core member*, voting member*, non voting, co opt*, chaired by, ex officio, number of trustees,"
        " number of directors, number of charity trustees, elect a chair*",
        "chair*, secretary, treasurer, representative*, appoint*, following",
    ),
    "quorum": _Words(
        "quor*, inquora*",
        "quor*, inquora*, no business, must be present, are present",
        "at least, minimum, third, half, present",
    ),
    "majority": _Words(
        "voting, vote, votes, majority, decision making, decisions, consensus, resolutions",
        "majority, casting vote, second vote, deciding vote, equality of votes, tie, tied, unanim*, consensus,"
        " show of hands, one vote, two thirds, three quarters, votes cast, votes are equal",
        "vot*, decid*, decision*, question*, present, simple",
    ),
    "spending": _Words(
        "financ*, spend*, expenditure, budget*, fund, funds, funding, payments, procurement, signator*,"
        " delegated authority, scheme of delegation",
        "spend*, expenditure, signator*, cheque*, £*, €*, [$]*, financial limit*, financial decision*,"
        " financial implication*,"
        " financial regulations, commit* funds, funding decision*, use of funds, allocation of fund*",
        "approv*, authoris*, majority, exceed*, budget*, fund*, vot*",
    ),
    "interests": _Words(
        "interest, interests, conflict*, code of conduct, dispensation*",
        "conflict* of interest*, conflicted, declar* of interest*, declar* an interest, declar* any interest*,"
        " pecuniary, personal interest*, prejudicial, material interest*, financial interest*, register of interests,"
        " has an interest, is interested, recus*, dispensation*",
        "withdraw*, vot*, quor*, declar*, absent, leave",
    ),
    "deputies": _Words(
        "deput*, prox*, alternate*, substitut*",
        "deputies, deputis*, deputiz*, a deputy, their deputy, nominated deputy, named deputy, notified deputy,"
        " prox*, alternate, alternates, substitute*, in their place, on their behalf, unable to attend",
        "vot*, attend*, nominat*, absen*, quor*",
    ),
    "remote": _Words(
        "written resolution*, resolutions in writing, between meetings, outside meetings, outside of meetings,"
        " without a meeting, remote*, electronic decision*, electronic voting, postal voting, unanimous decisions",
        "written resolution*, resolution in writing, between meetings, outside a meeting, outside of a meeting,"
        " outside meetings, outside of meetings, without a meeting, without meeting, by correspondence, remote vot*,"
        " remote decision*, electronic vot*, email vot*, e mail vot*, postal vot*, vot* by email, vot* by e mail,"
        " vot* electronically, vot* remotely, decision* by email, agreed by email, out of committee,"
        " outside of * meeting*, outside of * * meeting*, remotely, virtually, otherwise than in meetings",
        "email, e mail, electronic*, vot*, decision*, ratif*, majority, agreed",
    ),
    "urgent": _Words(
        "urgen*, emergenc*, chair* action*, chair* s action*",
        "urgen*, emergenc*, chair* action*, chair* s action*, cannot wait",
        "decision*, ratif*, report*, consult*, next meeting",
    ),
    "notice": _Words(
        "notice*, calling, convening, summons, extraordinary, special meeting*",
        "notice, clear days, summons, extraordinary meeting*, special meeting*, additional meeting*, call a meeting,"
        " convene*, requisition*",
        "days, weeks, hours, meeting*, call*, agenda",
    ),
    "tasks": _Words(
        "minutes, agenda*, papers, report*, review*, frequency, secretariat, administrat*, accounts, annual return*",
        "minutes, papers, agenda*, annual report*, annually, quarterly, monthly, each year, every year, once a year,"
        " times a year, per year, be reviewed",
        "days, within, before, circulat*, submit*, sent, at least",
    ),
    "confirmed": _Words(
        "veto*, previous resolution*, previous decision*, resci*, reserved, consent*, approvals, ratification",
        "veto*, six months, 6 months, six month, 6 month, rescind*, be reversed, consent of, prior consent,"
        " written consent, prior approval, written approval, approval of the, approval from, subject to approval,"
        " subject to ratification, must be approved, ratified by, reserved matter*, reserved to, not take effect,"
        " endorsed by, signed off by, authorised signator*",
        "decision*, resolution*, motion*, unless, without, prior",
    ),
}
TOPICS = tuple(_WORDS)
_OTHER_BUSINESS = (
    "general meeting*, agm, election*, appointments, sub committee*, subcommittee*, dissolution, winding up"
)
"""A clause under such a heading is seldom the committee's own rule, so it ranks lower."""
_OTHER_BUSINESS_DIVISOR = 4


def find_clauses(document: Document, topic: str) -> tuple[FoundClause, ...]:
    """Return the whole clauses that best match one of `TOPICS`, best first."""
    words = _WORDS[topic]
    clauses = list_clauses(document)
    # A title, such as "Finance Committee", is above every clause and tells none of them apart.
    paths = [clause.headings for clause in clauses if clause.headings]
    titles = {
        title
        for path in paths[-1:]
        for title in path[:-1]
        if title[0].isalpha() and all(title in each for each in paths)
    }
    scored = [(score, clause) for clause in clauses if (score := _score(clause, words, titles))]
    ranked = [clause for _, clause in sorted(scored, key=lambda pair: -pair[0])]
    seen: Counter[tuple[str, ...]] = Counter()
    is_surplus = []
    for clause in ranked:
        seen[clause.headings] += 1
        is_surplus.append(seen[clause.headings] > _MAX_FROM_ONE_HEADING)
    chosen = sorted(range(len(ranked)), key=is_surplus.__getitem__)[:MAX_CLAUSES]
    return tuple(ranked[index] for index in sorted(chosen))


def list_headings(document: Document) -> tuple[str, ...]:
    """Return each heading with its number, in the document's order and without repeats."""
    return tuple(dict.fromkeys(write_heading(sentence) for sentence in document.sentences if sentence.is_heading))


def _score(clause: FoundClause, words: _Words, titles: set[str]) -> float:
    named = [_count(words.headings, heading) > 0 for heading in clause.headings if heading not in titles]
    score = _OWN_HEADING if any(named[-1:]) else _OUTER_HEADING if any(named) else 0
    score += _KEYWORD * min(_count(words.keywords, clause.text), _MAX_KEYWORDS)
    if not score:
        return 0
    score += min(_count(words.hints, clause.text), _MAX_HINTS)
    return (
        score / _OTHER_BUSINESS_DIVISOR
        if any(_count(_OTHER_BUSINESS, heading) for heading in clause.headings)
        else score
    )


def _count(phrases: str, text: str) -> int:
    """Count the different phrases in a text, ignoring case and punctuation."""
    plain = f" {' '.join(_WORD.findall(text.lower()))} "
    return sum(re.search(f" {phrase.replace('*', '[^ ]*')} ", plain) is not None for phrase in phrases.split(", "))
