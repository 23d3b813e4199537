"""Say how a decision was reached. No sentence gives anyone's choice, or what an interest is."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.decision_status import has_casting_vote
from bot.services.record.how_reached import SetAside
from bot.text import holder_of, own
from bot.views.decisions.tallies import describe_figures, describe_show_of_hands, explains_result
from bot.views.decisions.titles import by_names, some
from storage.facts import InError

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.how_reached import HowReached
    from bot.text import Words

MAX_PLAN_LINE = 200
MAX_PAPER_TITLE = 80


def list_for_signatory(brief: DecisionBrief, words: Words) -> list[str]:
    """Give the count or say that there was none, then the interests, the votes set aside and who recorded the votes."""
    reached, outcome = brief.reached, brief.outcome

    def name_member(seat: str) -> str:
        return holder_of(brief.terms, seat, words)

    barred = [name_member(seat) for seat in reached.barred]
    unruled = {
        conflict.declaration.declared_by
        for conflict in brief.conflicts
        if conflict.declaration.ruled_by in (None, conflict.declaration.declared_by)
        and conflict.declaration.in_error is not InError.AGREED
    }
    interests = {"reached-barred": barred, "reached-allowed.ruled": [], "reached-allowed": []}
    is_chairs_action = brief.terms.channels[brief.decision.channel].alone
    for person in reached.allowed:
        key = "reached-allowed" if person in unruled or is_chairs_action else "reached-allowed.ruled"
        interests[key].append(by_names(brief, [person], words))
    count = _describe_count(brief, outcome, words) if outcome else ""
    return [
        describe_no_vote(reached, brief.decision.plan_line, words) or count,
        *describe_set_aside(reached, name_member, words),
        *(words.say(key, who=some(names, words), count=len(names)) for key, names in interests.items() if names),
        *describe_recorders(brief, words),
        *describe_lodgers(brief, words),
        *describe_changed_papers(brief, words, with_titles=True),
    ]


def _describe_count(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    figures = describe_figures(brief, outcome, words, needed=False)
    if not figures:
        return ""
    if brief.room is not None and brief.room.agreed:
        voters = (seat for seat in brief.seats if seat.seat in brief.terms.voters)
        seats = [seat for seat in voters if not (seat.recused or seat.voteless)]
        present = sum(seat.seat in brief.room.there for seat in seats)
        absent = sum(seat.person is not None and seat.seat not in brief.room.there for seat in seats)
        return words.say("reached-agreed", present=present, members=present + absent)
    if brief.consenting or any(finding.code == "consensus" for finding in outcome.findings):
        return words.say("reached-consensus", figures=figures)
    if has_casting_vote(outcome):
        return words.say("reached-casting-vote", figures=figures)
    if brief.reached.was_agreed or not explains_result(outcome):
        return words.say("full-stop", sentence=figures)
    facts = next((finding.facts for finding in outcome.findings if {"for", "of"} <= finding.facts.keys()), {})
    of = "organisations" if brief.terms.ballots.unit == "organisation" else str(facts.get("of", ""))
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    return words.say("reached-count", of=of, base=outcome.base, needed=outcome.needed, **counts)


def describe_no_vote(reached: HowReached, plan_line: str, words: Words) -> str:
    """Say that no one voted on planned spending, and give its line of the plan. Empty for any other decision."""
    if not reached.is_planned:
        return ""
    line = own(plan_line, MAX_PLAN_LINE).removesuffix(".")
    return words.say("reached-planned.line", plan=line) if line else words.say("reached-planned")


def describe_set_aside(reached: HowReached, name_member: Callable[[str], str], words: Words) -> list[str]:
    lines = []
    if names := [name_member(seat) for seat in reached.list_seats(SetAside.INTEREST)]:
        lines.append(words.say("reached-set-aside-interest", who=words.listing(names), count=len(names)))
    lines += [words.say("minute-proxy-set-aside", member=name_member(s)) for s in reached.list_seats(SetAside.PROXY)]
    if others := reached.list_seats(SetAside.OTHER):
        lines.append(words.say("reached-set-aside-other", count=len(others)))
    return lines


def describe_recorders(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who recorded the counted votes that members did not cast themselves."""
    if brief.reached.was_agreed:
        return [describe_show_of_hands(brief, words)]
    return _list_officers(
        "reached-counted" if brief.recording.counted_by else "reached-recorded", brief.reached.recorded, brief, words
    )


def describe_lodgers(brief: DecisionBrief, words: Words) -> list[str]:
    """Say who lodged the counted proxy votes that members did not lodge themselves."""
    return _list_officers("reached-lodged", brief.reached.lodged, brief, words)


def describe_changed_papers(brief: DecisionBrief, words: Words, *, with_titles: bool = False) -> list[str]:
    """Say who changed the papers after others had voted. Titles are only for a reader who may open the papers."""
    lines = []
    for paper in brief.reached.changed_papers:
        key = "reached-paper-removed" if paper.is_removal else "reached-paper-added"
        title = own(paper.title, MAX_PAPER_TITLE) if with_titles else ""
        who = by_names(brief, [paper.by], words)
        lines.append(words.say(f"{key}.named" if title else key, who=who, count=paper.voted, title=title))
    return lines


def _list_officers(key: str, counts: Mapping[str, int], brief: DecisionBrief, words: Words) -> list[str]:
    return [words.say(key, who=by_names(brief, [person], words), count=count) for person, count in counts.items()]
