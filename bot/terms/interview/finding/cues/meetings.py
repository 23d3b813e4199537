"""Cues for when meetings are held and called, and for the deadlines around them."""

from bot.terms.interview.finding.cues.cue import LIKELY, POSSIBLE, STRONG, WEAK, cue, topic
from bot.terms.interview.finding.sentences import gap

EXTRA_MEETING = (
    rf"(?:extraordinary|special|additional|emergency|urgent|ad hoc|extra|interim|exceptional){gap(2)}meetings?|[es]gms?"
)
TERMS = r"tor|(?:these|the) terms|charter|this (?:document|constitution)|bylaws|standing orders|remit"

_PERIOD = rf"(?:\d+|an?){gap(3)}(?:days?|weeks?|hours?|fortnight|months?)"
_BEFORE = r"before\w*|prior|advance|ahead|preceding|notice"
_SEND = (
    r"circulat\w+|distribut\w+|sen[dt]\w*|issu\w+|publish\w*|available|d[ei]spatch\w*|forward\w*|shared?|provided?|"
    r"emailed|post(?:ed)?|receive\w*|go(?:es)? out|copied|delivered|supplied|uploaded|communicated"
)
_PAPERS = r"agendas?|papers?|packs?|documents|documentation|materials?|paperwork"
_ITEMS = r"agenda items|items? (?:for|to be (?:included|added|placed))"
_MINUTES = r"minutes?|readout|notes?|record(?:ed)?|summary|action (?:log|points|list)"
_MEMBER = r"(?:members?|trustees?|governors?|councillors?|directors?|membership)"
_MEET = r"meets?|meetings?|convenes?d?"
_FREQUENCY = (
    r"(?:bi)?(?:monthly|weekly)|quarterly|termly|fortnightly|(?:bi)?annually|yearly|biannual|once|twice|"
    rf"\d+ (?:times|occasions)|(?:every|each|per|alternate){gap(2)}(?:weeks?|months?|quarter|term|year|annum|"
    r"fortnight)|"
    rf"\d+{gap(2)}meetings|(?:an?|\d+) (?:year|annual basis)|every (?:other |second )?\S+day|"
    r"\S+day (?:of|in) the month"
)
_MONTH = r"january|february|march|april|june|july|september|october|november|december"
_GATHERINGS = r"(?:meetings|calls|teleconferences|telecons)"
_MEETS = (
    rf"(?:meets?|convenes?|convened|(?:comes?|gets?) together|(?:holds?|have){gap(3)}(?:meetings?|calls?)|frequency|"
    rf"{_GATHERINGS}{gap(12)}(?:held|place|occur|happen|be|are|scheduled))"
)
_YEARLY_MEETING = r"annual (?:general )?meetings?|agms?"
_PRIVATE_MEETING = r"meets? (?:\S+ ){0,6}with the|privately|in private|auditors?"
_ATTENDING = r"attend|miss\w*|consecutive"
_SHORT = r"short(?:er)? (?:notice|period)|less notice|waive\w*|lesser (?:notice|period)|reduced notice"
_NOT_OF_A_MEETING = r"resign\w*|stand down|terminat\w+|motions?|amend\w+"

TOPICS = {
    "notice": topic(
        "notice notices notified notify summons summoned called convened warning notification announced advertised "
        "advance tell tells told hear hears informed invitation invitations date dates",
        cue(
            STRONG,
            r"notices?|summon\w+|warning",
            _PERIOD,
            unless=rf"{EXTRA_MEETING}|{_NOT_OF_A_MEETING}|{_YEARLY_MEETING}",
        ),
        cue(
            LIKELY,
            r"notices?|called|convened|scheduled|notif\w+|announced|advertised",
            _MEET,
            _PERIOD,
            unless=EXTRA_MEETING,
        ),
        cue(LIKELY, r"notices?", r"(?:regular|ordinary|all)(?: \S+){0,3} meetings?", _PERIOD),
        cue(WEAK, r"notice", r"meetings?", unless=EXTRA_MEETING),
        cue(WEAK, r"announced|dates?", _PERIOD, _BEFORE, unless=_PAPERS),
        cue(WEAK, r"dates?|schedule", _MEET, "advance"),
        cue(WEAK, r"tells?|told|hears?|informed|invitations?", r"meetings?", _PERIOD, _BEFORE),
        heading=r"notice",
    ),
    "extra_notice": topic(
        "extraordinary special additional emergency urgent hoc extra interim exceptional egm sgm",
        cue(STRONG, EXTRA_MEETING, _PERIOD, _BEFORE),
        cue(LIKELY, EXTRA_MEETING, rf"{_PERIOD}|notice"),
        heading=EXTRA_MEETING,
        implied=cue(LIKELY, _PERIOD, _BEFORE),
    ),
    "short_notice": topic(
        "short shorter less waive waived waiver lesser reduced unless cut shortened dispensed",
        cue(STRONG, _SHORT, r"notice", r"agree\w*|consent\w*|chair|meetings?"),
        cue(WEAK, r"unless(?: \S+){0,6} (?:agree\w*|accepts?)", r"notice", _PERIOD),
        cue(WEAK, r"shorter (?:period|timescale)", r"chair|agree\w*"),
        cue(WEAK, r"notice", r"cut|shortened|reduced|dispensed", r"agree\w*|consent\w*"),
        heading=r"notice",
    ),
    "request": topic(
        "request requested requests requisition requisitioned require demand call called convene convened "
        "petition ask insist summon",
        cue(
            STRONG,
            r"request\w*|requisition\w*|demand|petition|require|ask",
            rf"{EXTRA_MEETING}|(?:call|convene)\w*(?: a)? meeting|a meeting",
            rf"(?:\d+|\d/\d+|\d+%|majority|any){gap(5)}{_MEMBER}",
        ),
        cue(
            LIKELY,
            r"call(?:ed)?|convened?|request\w*|requisition\w*",
            _MEET,
            rf"(?:by|of){gap(6)}{_MEMBER}|{_MEMBER}(?: of the BODY)? (?:may|can)",
            unless=r"attend\w*|agenda",
        ),
        cue(WEAK, rf"\d+%?{gap(3)}{_MEMBER} (?:so )?requests?"),
        cue(WEAK, rf"\d+%?{gap(3)}{_MEMBER}", rf"(?:call|convene|summon){gap(3)}meeting"),
        cue(WEAK, r"insist on a meeting"),
        heading=EXTRA_MEETING,
    ),
    "rhythm": topic(
        "meet meets meeting meetings convene convenes convened frequency agm sits together gathers call calls "
        "teleconferences telecons",
        cue(
            STRONG,
            rf"{_MEETS}{gap(8)}(?:{_FREQUENCY}|{_MONTH})",
            unless=f"{_ATTENDING}|{_YEARLY_MEETING}|{_PRIVATE_MEETING}",
        ),
        cue(LIKELY, rf"(?:BODY|we)(?: will| shall)?(?: \S+ly)? (?:meets?|gets? together){gap(4)}(?:{_FREQUENCY})"),
        cue(
            LIKELY,
            rf"(?:{_FREQUENCY}){gap(2)}meetings?|meetings?{gap(4)}(?:{_FREQUENCY})|\d+{gap(2)}meetings",
            unless=_ATTENDING,
        ),
        cue(POSSIBLE, r"meets?", _FREQUENCY),
        cue(POSSIBLE, r"(?:(?:bi)?(?:monthly|weekly)|quarterly|fortnightly)(?: \S+)? (?:calls?|meetings?)"),
        cue(POSSIBLE, rf"meetings (?:\S+ )?in (?:{_MONTH})"),
        cue(
            WEAK,
            r"meets?|meetings",
            r"as (?:and when|required|necessary|needed|often)|regularly|frequency",
            unless=EXTRA_MEETING,
        ),
        cue(WEAK, _YEARLY_MEETING, r"held|holds?|take place"),
        cue(WEAK, r"sits|comes together|gathers", rf"{_FREQUENCY}|of the month"),
        cue(WEAK, _PERIOD, r"(?:pass|elapse) between meetings"),
        heading=r"frequency|meetings?",
        implied=cue(WEAK, rf"^(?:\S+ ){{0,4}}(?:{_FREQUENCY})"),
    ),
    "items": topic(
        "item items motions topics submitted submit reach secretary secretariat clerk agenda add wishing proposals",
        cue(
            STRONG,
            r"items?|topics",
            r"agenda|send|email|notify|submi\w+|receiv\w+",
            _PERIOD,
            _BEFORE,
            unless="circulated|distributed|discussed|ask for",
        ),
        cue(
            LIKELY,
            rf"items?|motions?|topics|reports|{_PAPERS}",
            r"submi\w+|reach|requests?|(?:to|by|with) the (?:BODY )?(?:secretar\w+|chair|clerk)",
            _PERIOD,
            _BEFORE,
            unless="circulated|distributed",
        ),
        cue(WEAK, _ITEMS, rf"{_BEFORE}|{_PERIOD}"),
        cue(WEAK, r"(?:for|on|to|make) the agenda", _PERIOD),
        cue(WEAK, r"add|wish\w*|wants?|like|submit\w*|reach|proposals?|requests?", _PERIOD, r"before\w*|prior|ahead"),
        heading=r"agendas?",
    ),
    "papers": topic(
        "agenda agendas papers paper pack packs documents documentation material materials paperwork reports",
        cue(STRONG, _PAPERS, _SEND, _PERIOD, _BEFORE, unless=rf"submitted|{_ITEMS}|{EXTRA_MEETING}|{_YEARLY_MEETING}"),
        cue(LIKELY, _PAPERS, _PERIOD, _BEFORE, unless=_ITEMS),
        cue(WEAK, r"agendas?|papers", _SEND, rf"{_BEFORE}|{_PERIOD}"),
        cue(WEAK, r"reports", _SEND, _PERIOD, _BEFORE),
        heading=r"agendas?|papers",
    ),
    "minutes": topic(
        "minute readout minutes notes note record recorded log points summary up",
        cue(STRONG, _MINUTES, _PERIOD, r"within|after|following", unless=r"before|prior|advance|\d+ minutes"),
        cue(LIKELY, r"minutes", _PERIOD, unless=r"\d+ minutes"),
        cue(WEAK, r"minutes", _SEND, r"promptly|timely|soon|after|following|before|prior"),
        cue(WEAK, r"(?:writes?|written) up", _PERIOD),
        heading=r"minutes",
    ),
    "review": topic(
        "review reviewed reviews reviewing revised revisit revisits revisited looked refreshed renewed terms tor "
        "document charter remit agreement page",
        cue(
            STRONG,
            TERMS,
            r"review\w*|revis\w+|looked at|refreshed|renewed",
            rf"{_FREQUENCY}|annual|\d+ (?:years?|months)|(?:bi|tri)ennial\w*",
        ),
        cue(LIKELY, r"tor|these terms|this (?:charter|document|constitution)", r"review\w*"),
        cue(
            LIKELY,
            r"review (?:due|date|period|frequency|cycle)|next review|frequency of review",
            rf"{_FREQUENCY}|annual",
        ),
        cue(
            POSSIBLE,
            rf"{TERMS}|constitution|this (?:\S+ )?(?:agreement|page|policy|document)|handbook|framework",
            r"review\w*|revis\w+|look\w*|updat\w+|(?:re)?check\w*|go(?:ne)? (?:through|over)|examine|re \S+ed",
            rf"{_FREQUENCY}|annual|\S+ennial\w*|\d+ (?:years?|months)|(?:each|every) (?:{_MONTH}|autumn|spring)",
        ),
        cue(WEAK, r"^(?:(?:such|these|this|the) )?reviews?|^to be reviewed", _FREQUENCY),
        cue(WEAK, rf"^(?:these|they|this|it){gap(10)}reviewed", _FREQUENCY),
        heading=r"review",
        implied=cue(WEAK, rf"{_FREQUENCY}|annual"),
    ),
}
