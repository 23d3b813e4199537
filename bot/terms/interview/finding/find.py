"""Gather the evidence for every rule from a document's sentences, and notice what the interview can't express."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from bot.terms.interview.finding.cues import decisions, meetings, people
from bot.terms.interview.finding.cues.cue import LIKELY, STRONG
from bot.terms.interview.finding.sentences import (
    Line,
    Pattern,
    gap,
    make_lines,
    make_simplifier,
    names_subordinate,
    simplify,
    words,
)
from bot.terms.interview.state import Evidence, RuleEvidence, Sentence
from bot.terms.interview.topics import PEOPLE

_DECIDING = Pattern(
    r"quor\w+|inquorate|vot(?:e|es|ed)|voting(?! members?)|(?:super)?majority|unanim\w+|ballots?|adjourn\w*|"
    rf"abstain\w*|abstentions?|(?:\d/\d|\d+%) of (?:the |all )?(?:members|trustees|governors)|"
    rf"decisions?{gap(5)}(?:be|are|is) (?:made|taken|reached)|"
    r"final (?:say|decision)|last word|signator\w+|(?:agreement|consensus) (?:can not|is not)|"
    r"delegated authority|(?:is|are) not present|"
    r"(?:extraordinary|special|emergency|additional)(?: \S+)? meetings?"
)
_MEETINGS_HEADING = Pattern(
    r"meetings?|quor\w+|voting|decisions?|proceedings|procedures?|frequency|notice|agendas?|minutes"
)
_DECISIONS_HEADING = Pattern(r"voting|decisions?|disputes?")
_DISAGREEMENT = Pattern(r"agree\w*|disagree\w*|consensus|disputes?|escalat\w+|referred|decides?|resolved?")
_PROCEDURE = Pattern(r"meets?|meetings?|agendas?|papers|minutes|notice|decisions?|resolutions?|motions?")
_LIMIT = Pattern(r"\d+%?|\d/\d|(?:bi)?(?:monthly|weekly)|quarterly|annual\w*|advance|called|not|no|only|unless")
_RESTRICTION = Pattern(r"unless|valid|invalid|(?:may|can|must) not|no decisions?|\d+ members|chair (?:may|can) decide")
_DEADLINE = Pattern(r"days?|weeks?|fortnight|hours")


_ONE_VOTE_EACH = Pattern(
    r"^(?:each|every) (?:voting |BODY )?member(?: of the BODY)? (?:has|(?:shall|will) (?:have|be entitled to)) 1 vote$"
)
"""Quorate always applies this, so there is nothing to ask."""

MAX_MEMBER_SENTENCES = 25
_MAX_ITEM_WORDS = 16

_HEADING = Pattern(r"members(?:hip)?|composition|attendees|attendance|constitution|who (?:we are|is|are|sits)")
_NOT_A_LIST_OF_PEOPLE = Pattern(
    r"responsibilit\w+|duties|roles? of|expect\w+|conduct|quor\w+|"
    r"members (?:will|must|should|shall)$"
)
_PEOPLE = r"members?|governors|trustees|councillors|directors|representatives?|people|persons"
_OFFICERS = r"chair|president|secretary|treasurer|officers"
_COMPOSITION = Pattern(
    r"BODY(?: \S+){0,3} (?:consist\w*|compris\w+|composed|made up|constituted as)|(?:forms?|make up|serve on) the BODY|"
    rf"(?:number of|there (?:are|is|shall be|will be)){gap(4)}(?:{_PEOPLE}|{_OFFICERS})(?! present)|^membership|"
    rf"BODY (?:is|shall be|will be)(?: the| a)? (?:{_OFFICERS}|\d+ person)|BODY of \d+|"
    rf"appoints?{gap(4)}\d+{gap(3)}(?:{_PEOPLE})|composition of the BODY|members{gap(5)}are the following|"
    rf"(?:consists?|composed|made up|consisting) of{gap(8)}(?:{_PEOPLE}|following|chair)|"
    rf"compris\w+{gap(8)}(?:{_PEOPLE}|following|chair)|(?:consists? of|comprises?|comprised? of|made up of)$|"
    rf"membership{gap(8)}(?:is|be|includes?|comprises?|consists?|drawn)(?! reviewed| be reviewed)|"
    rf"members(?: of{gap(4)}\S+)? (?:are|will be|shall be|include)(?: as follows| the following|$| the| "
    r"appointed| drawn)|"
    rf"(?:has|have|be){gap(5)}\d+{gap(2)}(?:{_PEOPLE})(?! present)|ex officio|sits? on the BODY|be co opted|"
    rf"by virtue of (?:\S+ )?office|"
    r"(?:is|are) not (?:a )?members?|non voting (?:members?|attendees)|in attendance$|^in attendance|"
    rf"following{gap(6)}(?:attend\w*|members)|attended by"
)
_WHO_BELONGS = Pattern(
    rf"open to|eligible|appointed by|drawn from|co ?opt\w*|includes?|(?:has|have|be){gap(4)}members|members (?:are|is)"
)
_MENTIONS_MEMBERS = Pattern(
    rf"BODY (?:\S+ )?(?:has|have|includes?){gap(5)}(?:{_PEOPLE})|^(?:the )?(?:BODY )?members(?:hip)? (?:are|is|of)|"
    r"^BODY members(?! (?:will|shall|must|should|may|can))|brings together"
)
"""Too loose to use unless nothing else is found."""
_VERB = Pattern(r"will|shall|must|may|should|is|are|can")
_OTHER_RULE = Pattern(r"reviewed|responsibilities of|duties of|(?:when|unless|if) \d+ members")
_QUORUM = Pattern(r"^(?:(?!consists? |comprises? |have at least )\S+ )*?quor\w+")
"""A quorum that doesn't follow a statement of the membership."""

_ORGANISATION = r"(?:organisations?|partners?|party|parties|councils?|authority|authorities|practices?|agency|agencies)"
_DECISION = r"deci\w+|resolutions?"
_UNSUPPORTED_TRIGGERS = words(
    "vote votes voting veto vetoed signatory signatories signature countersigned signed approval approved quorum "
    "quorate inquorate elect elects elected election elections chosen saturday saturdays sunday sundays"
)
_UNSUPPORTED = {
    "veto": (Pattern(r"veto\w*"), Pattern(r"^(?!(?:\S+ )*(?:no|not|nobody) )\S+")),
    "weighted-vote": (
        Pattern(
            rf"weight\w*{gap(3)}vot\w+|vot\w+{gap(4)}(?:weighted|in proportion)|"
            r"(?:has|have|holds?) [2-9] votes"
        ),
    ),
    "organisation-vote": (
        Pattern(
            rf"(?:each|every){gap(2)}{_ORGANISATION}(?: \S+ed)? (?:(?:will|shall) )?"
            r"(?:has|have|holds?|gets?|casts?|(?:is|be) entitled to)"
            rf"{gap(1)}(?:1|a){gap(1)}vote|(?:1|single) vote (?:per|for each|for every){gap(2)}{_ORGANISATION}"
        ),
    ),
    "signature": (
        Pattern(_DECISION),
        Pattern(
            rf"signator\w+|countersign\w+|signature of|signed off by|"
            rf"(?:subject to|requires?|needs?){gap(2)}approval (?:of|by|from) "
            r"(?:the )?(?:\S+ )?(?:board|council|cabinet|minister)"
        ),
    ),
    "fallback-quorum": (
        Pattern(r"quor\w+|inquorate"),
        Pattern(r"adjourned|reconvened|second meeting"),
        Pattern(
            rf"present{gap(8)}(?:be|constitutes?|forms?|are) (?:a|the) quorum|"
            r"whatever the number|regardless|reduced|quorum (?:is|shall be|will be) \d+"
        ),
    ),
    "election": (
        Pattern(
            rf"elects?{gap(6)}(?:chair|vicechair|officers)|"
            rf"(?:chair|vicechair|officers){gap(8)}(?:elected|chosen)|elections? (?:of|for)"
        ),
        Pattern(r"majority|ballot|votes?|voting|elects?"),
    ),
    "notice-days": (Pattern(r"sundays?|saturdays?"), Pattern(r"days"), Pattern(r"notice|clear|warning|summons")),
}
_WEEKEND = Pattern(r"saturdays? (?:and |or )?(?:a )?sundays?")

_DOCUMENT = Pattern(
    r"(?<!this )(?<!these )(?:standing orders|articles of association|(?<=the )articles|"
    r"(?<!own )constitution(?! and tor)|"
    r"bye ?laws|by ?laws|procedure rules|"
    r"rules of procedure|instrument of government|ordinances|robert rules)"
)
_HOLDS_RULES = Pattern(
    r"quor\w+|vot\w+|meetings?|proceedings|procedures?|notice|appl(?:y|ies)|governed|conducted|urgent|decisions?"
)

_TOPICS = people.TOPICS | decisions.TOPICS | meetings.TOPICS
_HEADING_BONUS = 1

MAX_CANDIDATES = 3


def could_state_rule(line: Line) -> bool:
    if _ONE_VOTE_EACH.search(line.text):
        return False
    if _DECIDING.search(line.text):
        return True
    if _DECISIONS_HEADING.search(line.heading) and _DISAGREEMENT.search(f"{line.lead_in} {line.text}"):
        return True
    if not _PROCEDURE.search(line.text):
        return False
    if _DEADLINE.search(line.text) or _RESTRICTION.search(line.text):
        return True
    return bool(_MEETINGS_HEADING.search(line.heading) and _LIMIT.search(line.text))


def find_members(lines: Sequence[Line]) -> tuple[int, ...]:
    """Return the positions in the document's order, which keeps each list under its introduction."""
    ranks = {line.position: rank for line in lines if (rank := _rank_member_line(line))}
    ranks = ranks or {line.position: 1 for line in lines if _MENTIONS_MEMBERS.search(line.text)}
    # A list is shown whole or not at all, because a secretary would copy it as it is.
    lead_ins = {line.lead_in for line in lines if line.lead_in and ranks.get(line.position, 0) > 1}
    ranks |= {line.position: 3 for line in lines if line.lead_in in lead_ins}
    best = sorted(ranks, key=lambda position: -ranks[position])[:MAX_MEMBER_SENTENCES]
    return tuple(sorted(best))


def _rank_member_line(line: Line) -> int:
    is_under_heading = bool(_HEADING.search(line.heading)) and not _NOT_A_LIST_OF_PEOPLE.search(line.heading)
    if _OTHER_RULE.search(line.text) or _QUORUM.search(line.text):
        return 0
    if _COMPOSITION.search(line.text):
        return 3 if is_under_heading else 1
    if _NOT_A_LIST_OF_PEOPLE.search(line.lead_in):
        return 0
    if line.lead_in and _COMPOSITION.search(line.lead_in):
        return 3 if is_under_heading else 2
    is_item = len(line.text.split()) <= _MAX_ITEM_WORDS and not _VERB.search(line.text)
    if is_under_heading and is_item:
        return 2
    return int(is_under_heading and bool(_WHO_BELONGS.search(line.text)))


def find_unsupported(text: str) -> str | None:
    """Return the code of a rule in this plain form that the interview has no question for."""
    if _UNSUPPORTED_TRIGGERS.isdisjoint(text.split()):
        return None
    for code, needs in _UNSUPPORTED.items():
        if all(need.search(text) for need in needs) and not (code == "notice-days" and _WEEKEND.search(text)):
            return code
    return None


def find_references(texts: Iterable[str], title: str) -> tuple[str, ...]:
    """Name the other documents that the sentences rely on for rules about meetings."""
    names: dict[str, None] = {}
    for text in texts:
        for name in _DOCUMENT.find_all(text):
            if name not in title and _HOLDS_RULES.search(text):
                names[name.replace("robert rules", "Robert’s Rules")] = None
    return tuple(names)


def score_rules(text: str, context: str) -> dict[str, int]:
    """Score a plain form for each rule that it may state. `context` is its heading and lead-in."""
    present = set(text.split())
    scores = {}
    for rule, topic in _TOPICS.items():
        score = 0
        if not topic.triggers.isdisjoint(present):
            score = next((cue.score for cue in topic.cues if cue.matches(text)), 0)
        if (score or topic.implied) and topic.heading.search(context):
            if topic.implied and topic.implied.matches(text):
                score = max(score, topic.implied.score)
            score += _HEADING_BONUS if score else 0
        if score:
            scores[rule] = score
    return scores


def find_evidence(sentences: Sequence[Sentence]) -> Evidence:
    """Find the sentences that state each rule, and those that someone must account for."""
    lines = make_lines(sentences, make_simplifier(sentences))
    scores = _find_candidates(lines)
    rules = {rule: _rank(candidates) for rule, candidates in scores.items()}
    if members := find_members(lines):
        rules["members"] = RuleEvidence(sentences=members)
    unsupported = {line.position: code for line in lines if (code := find_unsupported(line.text))}
    title = simplify(sentences[0].text) if sentences else ""
    return Evidence(
        rules=rules,
        flagged=frozenset(_flag(lines, scores, rules)).union(unsupported),
        unsupported=unsupported,
        references=find_references((line.text for line in lines), title),
    )


def _flag(
    lines: Sequence[Line], scores: Mapping[str, Mapping[Line, int]], rules: Mapping[str, RuleEvidence]
) -> Iterator[int]:
    """Yield the sentences that need a mark unless an answer follows them. A weak runner-up needs only to be shown."""
    on_people = {position for rule in PEOPLE & rules.keys() for position in rules[rule].sentences}
    yield from (line.position for line in lines if could_state_rule(line) and line.position not in on_people)
    for rule in scores.keys() - PEOPLE:
        runners_up = rules[rule].sentences[1:]
        for line, score in scores[rule].items():
            if score >= LIKELY or line.position not in runners_up or could_state_rule(line):
                yield line.position


def _find_candidates(lines: Sequence[Line]) -> dict[str, dict[Line, int]]:
    """Score the candidates for each rule. Weak ones are kept only if there is no strong one: each costs a tap."""
    scores: dict[str, dict[Line, int]] = defaultdict(dict)
    for line in lines:
        for rule, score in score_rules(line.text, line.context).items():
            scores[rule][line] = score
    for rule, candidates in scores.items():
        if any(score >= STRONG and not _is_about_other_body(line) for line, score in candidates.items()):
            scores[rule] = {line: score for line, score in candidates.items() if score >= LIKELY}
    return scores


def _is_about_other_body(line: Line) -> bool:
    return names_subordinate(line.text) or line.is_in_other_section or names_subordinate(line.lead_in)


def _rank(scores: Mapping[Line, int]) -> RuleEvidence:
    foreign = {line for line in scores if _is_about_other_body(line)}
    ranked = sorted(scores, key=lambda line: (line in foreign, -scores[line]))
    return RuleEvidence(
        sentences=tuple(line.position for line in ranked[:MAX_CANDIDATES]),
        likely=frozenset(line.position for line in ranked if scores[line] >= LIKELY and line not in foreign),
    )
