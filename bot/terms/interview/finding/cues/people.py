"""Cues for who chairs, who may stand in for a member, and who must stand aside."""

from bot.terms.interview.finding.cues.cue import LIKELY, STRONG, WEAK, cue, topic
from bot.terms.interview.finding.sentences import gap

QUORUM = r"quor\w+|inquorate"
INTEREST = (
    r"conflict\w*|(?:declar\w+|pecuniary|personal|prejudicial|financial|material|an|any)(?: \S+)? interests?|recus\w+"
)
_DEPUTY = (
    r"deputy|deputies|deputi[sz]\w+|substitut\w+|subs|alternates?|stand ins?|designee|"
    r"(?:a|their) (?:delegate|replacement)"
)
_DEPUTY_TITLE = (
    r"deputy (?:director|chief|head\w*|leader|mayor|clerk|vice|secretary|manager|medical|president)|"
    r"alternate (?:chair|months?|years?)"
)
_IN_THEIR_PLACE = (
    r"instead|represent them|in their (?:place|absence|stead)|on their behalf|(?:unable to|can not) (?:attend|come)"
)

TOPICS = {
    "chair": topic(
        "chair chaired chairs chairing vicechair preside presides presided",
        cue(STRONG, r"chaired by|(?:will|shall|to) (?:be the |act as (?:the )?)?chair|presides?|presided"),
        cue(STRONG, rf"chair(?: of{gap(4)}\S+)? (?:(?:will|shall|must) be|is) (?:the|an?|elected|appointed|chosen)"),
        cue(LIKELY, r"chair|vicechair|chairs", r"absen\w+|unable to attend|not present|unavailable|away"),
        cue(LIKELY, rf"(?:elect|appoint|choose|nominate|select)s?{gap(4)}(?:chair|vicechair)"),
        heading=r"chair\w*|officers",
    ),
    "deputies": topic(
        "deputy deputies deputise deputize deputising substitute substitutes substitution substitutions alternate "
        "alternates subs replacement designee delegate send nominate designate stand attend",
        cue(
            STRONG,
            _DEPUTY,
            r"send|nominate|appoint|attend\w*|vot\w+|permitted|allowed|count\w*|absence|accepted",
            unless=rf"{_DEPUTY_TITLE}|quorum (?:is|shall|will|for)",
        ),
        cue(LIKELY, r"send|nominate|designate", _IN_THEIR_PLACE),
        cue(
            WEAK,
            r"deputies|substitutes?|alternates|(?:nominated|named|their|an?|notified) (?:deputy|alternate)",
            unless=_DEPUTY_TITLE,
        ),
        cue(WEAK, rf"attend{gap(1)}(?:for them|instead|on their behalf|in (?:their|a member) (?:place|stead))"),
        heading=r"deputies|substitut\w+|alternates",
    ),
    "proxies": topic(
        "proxy proxies vote",
        cue(STRONG, r"prox(?:y|ies)"),
        cue(LIKELY, r"(?:hand|give|transfer|delegate|pass|lend) their vote"),
        cue(WEAK, r"vote (?:for them|on (?:their|another member|a member) behalf)"),
        heading=r"prox\w+",
    ),
    "conflicts": topic(
        "conflict conflicts conflicted interest interests recuse recused leave withdraw vote part step",
        cue(STRONG, INTEREST, QUORUM),
        cue(
            LIKELY,
            INTEREST,
            r"withdraw\w*|leaves?|abstain\w*|exclu\w+|vot\w+|take (?:no )?part|participat\w+|recus\w+",
        ),
        cue(WEAK, rf"{INTEREST}|interests (?:are|must|will|should)", r"declar\w+|disclos\w+|manag\w+"),
        cue(
            WEAK,
            r"(?:stands? to|could|would) (?:gain|benefit)|own|involved|named on|connected|related to|applica\w+",
            r"leave|withdraw|not vote|take no part|step out",
        ),
        heading=r"interests?|conflicts?",
    ),
}
