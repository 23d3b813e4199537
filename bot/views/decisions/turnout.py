"""How an open vote stands: its turnout, and what its quorum still lacks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.quorum_of_votes import find_votes_needed
from bot.text import Words, body_words, holder_of
from bot.text.naming import name_group
from bot.views.decisions.presence import count_turnout
from bot.views.decisions.prospects import PLAIN, needs_in_person
from bot.views.decisions.readers import by_proxy
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import list_office_seats

if TYPE_CHECKING:
    from bot.rules.forecast.standing import Outlook
    from bot.services.read_models.decision import DecisionBrief

MAX_DOTS = 15
MAX_GROUPS = 3


def render_dots(brief: DecisionBrief) -> str:
    """Return one dot per voter, filled for each who has voted. Large committees get none."""
    voted, total = count_turnout(brief)
    return "●" * voted + "○" * (total - voted) if total <= MAX_DOTS else ""


def list_quorum_risks(
    brief: DecisionBrief, words: Words, *, offices_only: bool = False, in_full: bool = False
) -> list[str]:
    """Say what the quorum lacks, but only if enough votes in favour would not supply it anyway.

    With `offices_only`, list every officer whom it lacks, and nothing else. With `in_full`, leave nothing out.
    """
    outlook = brief.outlook
    if outlook is None:
        return []
    votes = [] if offices_only else list_votes_needed(brief, words)
    if outlook.quorate is not False:
        return votes
    needed = None if in_full or brief.room is not None else outlook.needed
    in_person = 0 if needed is None else needed - len(by_proxy(brief))
    needs_everyone = in_person > 0 and in_person == outlook.base
    stage = "meeting" if brief.room is not None else "consensus" if brief.consenting else "vote"
    offices = [(office, _find_office_state(brief, office)) for office in outlook.missing_offices]
    risks = [
        _describe_missing_office(brief, office, state, stage, words)
        for office, state in offices
        if offices_only or state != "office" or not needs_everyone
    ]
    if offices_only:
        return risks
    if outlook.missing_heads > len(offices) and in_person < (outlook.quorum or 0):
        risks.append(words.say("card-quorum-count", count=outlook.missing_heads, stage=stage))
    if not risks and not needs_everyone and _lacks_a_group(outlook):
        risks.append(_describe_missing_groups(outlook, brief, words))
    return [*risks, *votes]


def list_votes_needed(brief: DecisionBrief, words: Words) -> list[str]:
    """Say how many must vote for or against, if the quorum counts only them and they are not known to be enough."""
    outlook = brief.outlook
    finding = None if outlook is None or brief.needs_no_vote else find_votes_needed(outlook.findings)
    if outlook is None or finding is None or (outlook.quorate and brief.room is None):
        return []
    needed, present = (int(str(finding.facts[name])) for name in ("needed", "present"))
    if finding.facts["counted"] != "cast":
        return [words.say("card-quorum-votes", count=needed)]
    return [words.say("card-quorum-votes-short", count=needed - present)] if present < needed else []


def _describe_missing_office(brief: DecisionBrief, office: str, state: str, stage: str, words: Words) -> str:
    who = name_office(brief, office, words)
    if state == "stand-in" and brief.stand_in is not None:
        who = by_names(brief, [brief.stand_in.person], words)
    return words.say(f"card-quorum-{state}", who=who, stage=stage, **body_words(brief.terms))


def _describe_missing_groups(outlook: Outlook, brief: DecisionBrief, words: Words) -> str:
    """Name the groups that the quorum lacks. Details has them if they are many, or are alternatives."""
    gaps = [gap for gap in outlook.missing if gap.what not in PLAIN]
    names = dict.fromkeys(name for gap in gaps for name in gap.names)
    if len(names) > MAX_GROUPS or any(gap.instead or not gap.names for gap in gaps):
        return words.say("card-quorum-other")
    groups = (
        name_group(
            {"group": (), "group_classes": gap.names} if gap.what == "class" else {"group": gap.names},
            brief.terms,
            words,
        )
        for gap in gaps
    )
    return words.say("card-quorum-groups", groups="; ".join(dict.fromkeys(groups)))


def _lacks_a_group(outlook: Outlook) -> bool:
    return any(missing.what not in PLAIN for missing in outlook.missing)


def _find_office_state(brief: DecisionBrief, office: str) -> str:
    """Return "office" or "in-person" if the officer can take part, "deputy" if only a deputy can, or else why not."""
    seats = [seat for seat in brief.seats if seat.seat in list_office_seats(brief, office)]
    in_person = needs_in_person(brief, list_office_seats(brief, office))
    stand_in = brief.stand_in if office == "chair" else None
    if stand_in is not None and stand_in.person:
        return "stand-in"
    if not seats or not all(seat.recused for seat in seats):
        return "in-person" if in_person else "office"
    if not in_person and any(seat.awaits_alternate for seat in seats):
        return "deputy"
    return "barred" if stand_in is None else "no-stand-in"


def name_office(brief: DecisionBrief, office: str, words: Words) -> str:
    """Name the chair by the committee's word for it, and any other officer by name."""
    if office == "chair":
        return words.say("actor-chair", **body_words(brief.terms))
    names = (holder_of(brief.terms, seat, words) for seat in list_office_seats(brief, office))
    return words.listing(names, of_choices=True)
