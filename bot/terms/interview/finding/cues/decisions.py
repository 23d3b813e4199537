"""Cues for the quorum, and for how decisions are made at and between meetings."""

from bot.terms.interview.finding.cues.cue import LIKELY, POSSIBLE, STRONG, WEAK, cue, topic
from bot.terms.interview.finding.cues.meetings import EXTRA_MEETING, TERMS
from bot.terms.interview.finding.cues.people import INTEREST, QUORUM
from bot.terms.interview.finding.sentences import gap

NEEDS_THE_CHAIR = r"without the chair|chair(?: \S+){0,3} (?:is required|must (?:attend|be present))"
_AMOUNT = r"\d+|\d+%|\d/\d+|majority|all|x+|each|every"
_SO_MANY_MEMBERS = rf"(?:\d+%?|\d/\d){gap(2)}(?:members|trustees|governors|councillors)"
_MAJORITY = r"(?:super)?majority|unanim\w+|\d/\d+|\d+%|most votes"
_DECIDE = (
    r"vot\w+|deci\w+|resol\w+|carried|pass(?:ed|es)?|motions?|questions?|determined|proposals?|settled|approv\w+|"
    r"agree\w*|favou?r|act|conclusive"
)
_TIE = (
    r"tied?|ties|equality of vot\w+|deadlock\w*|votes (?:are|is|being) (?:equal|level|even)\w*|(?:split|"
    r"equal) votes?|vote is split|"
    r"(?:equal|even)\w* (?:split|divi\w+|numbers? of votes)"
)
_CHANGE = (
    r"amend\w*|chang\w+|alter(?:ed|ations?|ing)?|var(?:y|ied|iations?)|modif\w+|dissol\w+|suspend\w*|remov\w+|revo\w+"
)
_RULES = rf"{TERMS}|constitution|rules|this document"
_MONEY = r"financ\w+|spend\w*|expenditure|budget\w*|funding|funds|money|purchas\w+|£"
_ELECTION = r"elect(?:ed|ions?|s)?|chosen|appointed"
_REMOTE = (
    r"e?mail|electronic\w*|correspondence|in writing|written (?:resolutions?|procedure|consent)|virtually|remotely|"
    r"circulation|postal|online|offline|asynchronous\w*|mailing list"
)
_BETWEEN = rf"(?:between|outside|out of|without){gap(4)}meetings?|out of (?:session|committee)"
_URGENT = r"urgen\w+|emergenc\w+|can not wait|time critical|expedit\w+"
_CANNOT_WAIT = rf"{_URGENT}|before the next|quickly"
_MINUTES_AS_SUBJECT = r"minutes (?:will|shall|of|are)"
_VOTING = r"voting|votes?|decisions?"

TOPICS = {
    "quorum": topic(
        "quorum quorate quoracy inquorate business present attendance ahead proceed meeting meetings nothing "
        "represented there attend membership",
        cue(STRONG, QUORUM, _AMOUNT, unless=rf"adjourn\w*|inquorate|not quorate|no quorum|{INTEREST}|count\w*"),
        cue(STRONG, QUORUM, NEEDS_THE_CHAIR),
        cue(LIKELY, QUORUM, _AMOUNT),
        cue(
            LIKELY,
            r"business|go ahead|proceed|valid|decisions?",
            r"present|attend\w*|there|in the room",
            r"\d+|\d/\d|\d+%",
            unless="votes?|days",
        ),
        cue(LIKELY, r"quorum (?:is|shall|will|for|of|consists|requires)|(?:be|is|are) quorate"),
        cue(WEAK, r"must be (?:present|in attendance)|quorum|quoracy"),
        cue(
            WEAK,
            r"(?:must|ha(?:s|ve) to|needs? to) be (?:represented|there|on the call)|go ahead (?:if|so|as)",
            _AMOUNT,
        ),
        cue(WEAK, _SO_MANY_MEMBERS, r"members present|valid"),
        cue(
            WEAK,
            _SO_MANY_MEMBERS,
            r"(?:hold|start|for|open) a meeting|meeting can not|nothing|no decisions?",
            unless=r"request\w*|ask\w*",
        ),
        heading=QUORUM,
        implied=cue(LIKELY, _AMOUNT, r"members?|membership|BODY|present|chair|governors|trustees|councillors|^\S+$"),
    ),
    "vote": topic(
        "majority supermajority unanimous unanimously unanimity vote votes voting carried passed proposal motion "
        "decision decisions favour favor resolution everyone",
        cue(STRONG, _MAJORITY, _DECIDE, unless=rf"{QUORUM}|{_CHANGE}|{_ELECTION}|{_REMOTE}|{_MONEY}"),
        cue(LIKELY, _MAJORITY, _DECIDE, unless=rf"{QUORUM}|{_CHANGE}|{_ELECTION}"),
        cue(POSSIBLE, r"majority|unanim\w+|favou?r", _DECIDE),
        cue(WEAK, rf"(?:affirmative|concurring) votes? of|votes? of{gap(4)}\d+ members"),
        cue(WEAK, r"show of hands|(?:put to|by|take|taken to) (?:a |the )?vot\w+|simple majority"),
        cue(WEAK, rf"more{gap(3)}(?:votes?|for){gap(3)}(?:than against|wins)|everyone present agrees"),
        heading=_VOTING,
    ),
    "consensus": topic(
        "consensus consensual agreement agree",
        cue(STRONG, r"consensus|consensual", rf"{_DECIDE}|reach\w*|operates?|works?"),
        cue(LIKELY, r"consensus|(?:mutual|general|common|collective) agreement"),
        cue(LIKELY, r"(?:look for|seek|reach|try for) agreement", r"vot\w+"),
        cue(WEAK, r"by agreement|agree|agreement", r"(?:without|rather than(?: by)?|before)(?: a)? vot\w+"),
        heading=_VOTING,
    ),
    "money": topic(
        "financial spend spending expenditure budget funding funds money purchases £",
        cue(STRONG, _MONEY, _MAJORITY, _DECIDE, unless=rf"no financial|{INTEREST}|{QUORUM}"),
        heading=_VOTING,
    ),
    "special": topic(
        "majority supermajority unanimous unanimously 2/3 3/4 75% 3/5 amended amendment amendments changes altered",
        cue(STRONG, _CHANGE, _MAJORITY, _RULES),
        cue(LIKELY, _CHANGE, _MAJORITY),
        cue(WEAK, r"supermajority|2/3|3/4|75%", r"majority|supermajority|votes?|approv\w+|agree\w*", unless=QUORUM),
        cue(WEAK, _CHANGE, _RULES, r"vot\w+|resolution|consensus"),
        cue(WEAK, r"\d/\d|\d+%", r"wind up|dissol\w+|expel\w*"),
        heading=r"amend\w+|changes?|alterations?",
    ),
    "tie": topic(
        "casting deciding tie tied ties tiebreaker equality deadlock deadlocked level equal equally evenly "
        "split second "
        "chair draw even",
        cue(STRONG, r"(?:casting|deciding|second|tie ?break\w*) vote"),
        cue(STRONG, rf"chair{gap(4)}(?:not (?:normally )?(?:have a )?vote|no (?:\S+ )?vot\w+|non voting)"),
        cue(LIKELY, _TIE, rf"{_DECIDE}|chair"),
        cue(WEAK, r"a draw|(?:numbers|votes) are even|last word|votes again", rf"{_DECIDE}|chair"),
        heading=_VOTING,
    ),
    "written": topic(
        "email mail mailing electronic electronically correspondence writing written virtually remotely circulation "
        "postal online offline between outside without session asynchronously asynchronous",
        cue(
            STRONG,
            r"written resolutions?|resolutions? in writing|(?:email|electronic|postal|online) (?:vot\w+|ballots?)",
        ),
        cue(STRONG, _REMOTE, _BETWEEN, rf"{_DECIDE}|business"),
        cue(LIKELY, _BETWEEN, r"vot\w+|written consent"),
        cue(
            LIKELY,
            _REMOTE,
            r"deci\w+|resolutions?|votes?|voting|(?:conduct|transact)\w*(?: \S+)? business",
            unless="minutes|agenda|notice",
        ),
        cue(WEAK, _BETWEEN, r"deci\w+|consensus|business"),
        cue(WEAK, r"poll(?:ed)?", _REMOTE),
        cue(WEAK, rf"(?:agreed|approved|considered|conducted){gap(2)}(?:by|via){gap(1)}(?:email|correspondence)"),
        heading=r"written resolutions?|between meetings",
    ),
    "urgent": topic(
        "urgent urgently urgency emergency emergencies wait critical chairs between time pressing alone "
        "authorised empowered",
        cue(STRONG, r"chairs (?:actions?|powers?)"),
        cue(STRONG, _URGENT, r"deci\w+|act|action|powers?|settle|approve|authori\w+", unless=EXTRA_MEETING),
        cue(LIKELY, _BETWEEN, r"chair|clerk|secretary", r"act|action|decide|decisions?|authority|approved?|sign off"),
        cue(LIKELY, r"(?:chair|clerk)(?: \S+){0,3} (?:authorised|empowered|may)", _CANNOT_WAIT),
        cue(WEAK, r"no time to|pressing|decide alone", r"chair|clerk|secretary"),
        heading=r"urgent|emergency|chairs action",
    ),
    "ratify": topic(
        "ratify ratified ratification endorsement endorsed reported noted confirmed report confirm tell "
        "tells inform informs informed endorse recorded minutes documented",
        cue(
            STRONG, r"ratif\w+|endorse\w*", rf"(?:following|subsequent){gap(4)}meeting|next", unless=_MINUTES_AS_SUBJECT
        ),
        cue(
            LIKELY,
            r"reported|noted|confirmed|report",
            r"next|following|subsequent",
            rf"{_URGENT}|decisions?|actions?|powers|resolutions?",
            unless=_MINUTES_AS_SUBJECT,
        ),
        cue(WEAK, r"ratif\w+", r"decisions?|actions?", unless=r"polic\w+|minutes"),
        cue(WEAK, r"reported|noted|recorded|informed", r"(?:at|of|to) (?:the|its) next", unless=_MINUTES_AS_SUBJECT),
        cue(WEAK, r"(?:next|following) meeting", r"confirm|tells?|informs?", r"chair|decisions?", unless="minutes"),
        heading=r"urgent|chairs action|between meetings",
    ),
}
