"""Recognise the words with which a sheet says that a row is no longer current."""

from __future__ import annotations

import re

from bot.imports.earlier_layout import Part
from bot.imports.headings import folded

_ENDED = (
    "closed|ended|finished|cancelled|withdrawn|expired|lapsed|archived|inactive|no longer|wedi cau|wedii gau|caewyd"
)
_ENDED += "|wedi gorffen|wedi dod i ben|daeth i ben|canslwyd"
_DONE = "done|complete|completed|actioned|resolved|discharged|cwblhawyd|wedi(?:i|u)? [cg]wblhau|wedi(?:i|u)? g?wneud"
_LEFT = "former|formerly|ex|left|resigned|retired|stepped down|stood down|deceased|ceased|past|cyn aelod(?:au)?"
_LEFT += "|wedi gadael|gadawodd|ymddiswyddodd|wedi ymddiswyddo|wedi ymddeol"
_OVER = {
    Part.MINUTES: re.compile(r"(?:approved|signed|cymeradwywyd|wedi(?:i|u)? [cg]ymeradwyo)\b"),
    Part.ACTIONS: re.compile(rf"(?:{_ENDED}|{_DONE})\b"),
    Part.INTERESTS: re.compile(rf"(?:{_ENDED}|{_LEFT})\b"),
    Part.BUDGETS: re.compile(rf"(?:{_ENDED})\b"),
}
_CURRENT = re.compile(
    r"(?:open|ongoing|on going|in progress|in hand|on track|outstanding|pending|not (?:yet )?\w+|started|overdue|new"
    r"|to do|current|active|live|running|draft|awaiting \w+|no|n|n a|false|red|amber|ar agor|agored|ar y gweill"
    r"|parhaus|cyfredol|presennol|gweithredol|drafft|na|nac ydy|heb(?: \w+)+)?"
)
_UNFINISHED = re.compile(
    r"(?:a?waiting|on hold|paused|delayed|blocked|deferred|postponed|carried (?:forward|over)|under ?way|chasing"
    r"|ongoing|in progress|in hand|pending|outstanding|(?:yn )?aros|gohiriwyd|wedii ohirio|ar y gweill)\b"
)
_SECTION_NOUNS = re.compile(
    r"\b(?:actions?|items|members?|trustees|interests|budgets|minutes|camau|gweithredu|(?<!cyn )aelodau|buddiannau"
    r"|cyllidebau|cofnodion|\d+)\b"
)
_STILL = re.compile(r"(?:current|active|still|open|ongoing|(?:aelod )?(?:cyfredol|presennol))\b")
_BRACKETED = re.compile(r"\s*(?:\(([^()]*)\)|\s[-–]\s(.*))$")
_TAG = re.compile(r"[(\[]([^()\[\]]*)[)\]]|^(\w+)(?=:|\s[-–—]\s)|(?:\s[-–—]|[:.])\s([^-–—:.]*)\.?$")
_TAGGED_DONE = re.compile(rf"(?:now )?(?:{_ENDED}|{_DONE})(?: (?:on )?\d.*)?")
_NIL = re.compile(
    r"none|nil|nothing|n a|not applicable|no interests?|dim|(?:none|nothing|no interests?) (?:to declare|declared)"
    r"|dim iw ddatgan"
)
_NO_END = re.compile(
    r"on ?going|(?:to )?present|current|to date|continuing|indefinite|parhaus|yn parhau|presennol|cyfredol|hyd heddiw"
)


def says_over(text: str, part: Part) -> bool:
    """Tell whether a cell says that its row is finished, or that its member has left."""
    if part is Part.ACTIONS and (
        text == "100%" or _OVER[part].fullmatch(folded(re.split("[-–.,;/]", text.rstrip("."))[-1]))
    ):
        return True
    return part in _OVER and _OVER[part].match(folded(text)) is not None


def is_tagged_done(action: str) -> bool:
    """Tell whether an action's own text has a remark such as "(done)". "Complete the form" has none."""
    return any(_TAGGED_DONE.fullmatch(folded("".join(tag))) for tag in _TAG.findall(action))


def says_nil(text: str) -> bool:
    return _NIL.fullmatch(folded(text)) is not None


def denies_current(heading: str, text: str) -> bool:
    """Tell whether a cell answers no under a heading such as "Current member?"."""
    return text.casefold() in {"no", "n", "false", "na", "nac ydy"} and bool(_STILL.match(folded(heading)))


def says_current(text: str) -> bool:
    return _CURRENT.fullmatch(folded(text)) is not None and not re.search("[✓✔☑✅]", text)


def suggests_unfinished(status: str) -> bool:
    """Tell whether an action's status starts like "Waiting for a quote", and has no word such as "done" after that."""
    words = folded(status)
    return _UNFINISHED.match(words) is not None and not re.search(rf"\b(?:{_ENDED}|{_DONE})\b", words)


def says_no_end(text: str) -> bool:
    return _NO_END.fullmatch(folded(text)) is not None


def read_section(text: str, part: Part) -> bool | None:
    """Return True for a heading such as "Completed actions", False for "Open actions" and None for other text."""
    rest = " ".join(_SECTION_NOUNS.sub(" ", folded(text)).split())
    if part not in _OVER or not rest:
        return None
    if _OVER[part].fullmatch(rest):
        return True
    return False if says_current(rest) else None


def split_former(name: str) -> tuple[str, bool]:
    """Return a name without a remark such as "(resigned)", and whether it had one."""
    remark = _BRACKETED.search(name)
    if remark is not None and says_over(remark[1] or remark[2] or "", Part.INTERESTS):
        return name[: remark.start()], True
    return name, False
