"""The words that cast doubt on a reading if no pattern accounts for them.

The subjects that a committee deals with can't be listed, but the words that make an exception can: they are negations,
conditions, numbers, times, and names of other bodies or meetings.
"""

from __future__ import annotations

from bot.interview.finding.proposing.phrases import AS_NEEDED, AT_LEAST, IF_POSSIBLE, UNLESS_AGREED
from bot.interview.finding.wording import Pattern, words

COUNTING_RULES = words("quorum vote money special")
"""The rules that say who counts. Any noun could limit one, so every word beside them must be a known one."""

_NEGATIONS = "no not never nor neither none nobody nothing cease ceases stop stops"
_CONDITIONS = """
    if unless when whenever until till provided providing except excepting exception exceptions excluding save
    otherwise only solely instead alternatively depending depends conditional exceptional exceptionally emergencies
    urgency crisis default failing theory principle notwithstanding pending assuming
"""
_CHANGES = """
    vary varied varies waive waived reduce reduced extend extended shorten shortened suspend suspended postpone
    postponed override overridden overrule overruled veto exempt optional lapse lapses trial pilot temporary temporarily
    initial initially outset phase formerly previously
"""
_SUBORDINATE_BODIES = "subcommittee subcommittees subgroup subgroups panel panels"
LIMITING = words(f"{_NEGATIONS} {_CONDITIONS} {_CHANGES} {_SUBORDINATE_BODIES}")
"""These can limit a rule from anywhere in its sentence."""

_AMOUNTS = "more less fewer most than twice several double again maximum second third last further remaining some"
_TIMES = """
    before after prior within later earlier sooner late early thereafter afterwards subsequently first begin start
    hour hours day days week weeks fortnight month months quarter quarters semester year years once daily weekly
    fortnightly monthly quarterly termly yearly annually biweekly bimonthly biannual biannually biennially
    spring summer autumn winter christmas easter holiday holidays recess
    january february march april june july august september october november december
"""
_OCCASIONS = """
    agm agms egm special extraordinary emergency urgent additional extra adjourned private privately separate
    separately closed joint jointly case cases event circumstances where subject without cancel cancelled
"""
QUALIFYING = LIMITING | words(f"{_AMOUNTS} {_TIMES} {_OCCASIONS}")
"""These can limit a rule from within its own clause."""

ANY_ENDING = rf"(?>(?: (?!(?:{'|'.join(sorted(LIMITING - words('if when whenever')))})(?!\S))[a-zA-Z]+)*)$"
"""The rest of a clause about extra occasions, whose conditions don't limit the usual ones."""

STOCK_PHRASES = Pattern(
    rf"{UNLESS_AGREED}|(?:or |and )?otherwise {AS_NEEDED}|{AS_NEEDED}|{IF_POSSIBLE}|{AT_LEAST}|"
    r"(?:no|not) (?:later|longer) than|(?:but )?not limited to|whether or not|if any|"
    r"(?:be|is|are|support|secretariat|and) provided(?! that)|provided (?=by|to|with)\S+|providing(?! that)|"
    r"once (?:approved|agreed|finalised|confirmed)"
)
"""Everyday wording that contains one of those words, but limits nothing."""
_MARK_OF_A_LIMIT = Pattern(r"(?:19|20)\d\d|[£$€\[\]<>?]|x+|tb[cd]")


def is_limiting(text: str, doubts: frozenset[str] = LIMITING) -> bool:
    """Tell whether a plain form has one of these words, a year, a sum or a blank, outside any stock phrase."""
    text = STOCK_PHRASES.replace(text, "")
    return bool(_MARK_OF_A_LIMIT.search(text)) or not doubts.isdisjoint(text.split())
