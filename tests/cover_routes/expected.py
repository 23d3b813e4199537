"""What a story's facts require. This is written from the rules for deputies, and imports nothing from Quorate.

Cover is worked out from the set of facts that have been entered, so it can't depend on their route or order. Only the
messages can, because someone who covered for a while must be told of that, and told when it ends.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from itertools import pairwise

from tests.cover_routes.stories import (
    DEPARTURES,
    OTHER_DEPUTY,
    SECOND_DEPUTY,
    SECRETARY,
    Arrangement,
    Fact,
    Length,
    Playing,
    Route,
    Scope,
    Story,
)

NO_ONE = "no one"
MEETINGS = (Scope.MEETING, Scope.NEXT_MEETING)
REFUSALS = frozenset({Fact.NO_ONE, Fact.MEMBER_ENDS})
STOPS = frozenset({Fact.OFFICER_ENDS, Fact.OFFICER_REMOVES})


@dataclass(frozen=True)
class People:
    """Those of whom something must be true, and the others of whom it may be, because the rules leave it open."""

    required: frozenset[str]
    allowed: frozenset[str]


def _people(required: Collection[str], allowed: Collection[str] = ()) -> People:
    return People(frozenset(required) - {NO_ONE}, frozenset({*required, *allowed}) - {NO_ONE})


def choose_named_deputy(story: Story, entered: Collection[Fact]) -> str:
    """Return the named deputy who covers whatever the member has made no arrangement for."""
    has_second = Fact.NAME_SECOND in entered and story.takes_over
    if STOPS.intersection(entered):
        return NO_ONE
    if REFUSALS.intersection(entered):
        return SECOND_DEPUTY if has_second else NO_ONE
    if story.deputy == SECRETARY and Fact.MEMBER_STARTS not in entered:
        return NO_ONE
    named = [SECOND_DEPUTY] * has_second + [story.deputy] * (Fact.NAME in entered)
    gone = story.departing if any(fact in entered for fact in DEPARTURES) else ""
    return next((deputy for deputy in named if deputy != gone), NO_ONE)


def _expand(story: Story, scope: Scope | None) -> set[Scope]:
    """Return the meetings and votes that an absence or an arrangement includes."""
    if scope is not Scope.PERIOD:
        return {scope} if scope else set()
    return {Scope.VOTE, *(MEETINGS[:1] if story.length is Length.SHORT else MEETINGS)}


def map_cover(story: Story, entered: Collection[Fact]) -> dict[Scope, str]:
    """Map each meeting, vote or item in which the member will take no part to the deputy who takes her place."""
    deputy, cover = choose_named_deputy(story, entered), {}
    if Fact.AWAY in entered or Fact.NO_ONE in entered:
        cover |= dict.fromkeys(_expand(story, story.absence), deputy)
    if Fact.RULE in entered:
        cover[story.ruled_on] = deputy
    if Fact.ARRANGE in entered:
        chosen = OTHER_DEPUTY if story.arrangement is Arrangement.DEPUTY else NO_ONE
        cover |= dict.fromkeys(_expand(story, story.arranged_for), chosen)
    if Fact.ATTEND in entered or Fact.CALL not in entered:
        cover.pop(Scope.MEETING, None)
    if Fact.OPEN not in entered:
        cover.pop(Scope.VOTE, None)
    return cover


def is_asked_about_taking_over(story: Story, entered: Collection[Fact]) -> bool:
    """Return whether the form that names a second deputy asks if they are to cover the absence."""
    has_need = Fact.AWAY in entered or Fact.RULE in entered
    return bool(REFUSALS.intersection(entered)) or (has_need and choose_named_deputy(story, entered) != NO_ONE)


class Expected:
    def __init__(self, story: Story, playing: Playing) -> None:
        self.story, self.order = story, playing.order
        stages = [frozenset(self.order[:count]) for count in range(len(self.order) + 1)]
        self.history = [map_cover(story, entered) for entered in stages]
        self.cover = self.history[-1]
        # Whoever covers some days may be told so at once, even if those days hold no business for them.
        has_days = story.absence is Scope.PERIOD or playing.route is Route.RECORD
        self.covered_days = [self._find_cover_of_days(entered) if has_days else NO_ONE for entered in stages]

    def _find_cover_of_days(self, entered: Collection[Fact]) -> str:
        if Fact.ARRANGE in entered and self.story.arranged_for is Scope.PERIOD:
            return OTHER_DEPUTY if self.story.arrangement is Arrangement.DEPUTY else NO_ONE
        is_away = Fact.AWAY in entered or Fact.NO_ONE in entered
        return choose_named_deputy(self.story, entered) if is_away else NO_ONE

    def _list_ever(self, *scopes: Scope) -> set[str]:
        return {cover[scope] for cover in self.history for scope in scopes if scope in cover}

    def _list_now(self, *scopes: Scope) -> set[str]:
        return {self.cover[scope] for scope in scopes if scope in self.cover}

    def list_told(self) -> People:
        return _people(self._list_ever(*Scope), self.covered_days)

    def list_successors(self) -> Iterator[tuple[Fact, str]]:
        """Yield each deputy who takes over from one who drops out. They must be told then, whatever they heard before."""
        for fact, cover in zip(self.order, self.history[1:], strict=True):
            if fact in DEPARTURES:
                yield from ((fact, deputy) for deputy in sorted({*cover.values()} - {NO_ONE}))

    def list_releases(self) -> Iterator[tuple[Fact, str]]:
        """Yield each fact that takes business from a deputy, and that deputy. One who drops out knows already."""
        for fact, (before, after) in zip(self.order, pairwise(self.history), strict=True):
            losers = {deputy for scope, deputy in before.items() if after.get(scope) != deputy} - {NO_ONE}
            yield from ((fact, deputy) for deputy in sorted(losers) if fact not in DEPARTURES)

    def list_possibly_released(self) -> set[str]:
        released = {deputy for _, deputy in self.list_releases()} | {self.story.departing}
        if self.story.has(Fact.ARRANGE) or self.story.has(Fact.ATTEND):
            return released | set(self.covered_days) - {OTHER_DEPUTY}
        return released | set(self.covered_days) - {self.covered_days[-1]}

    def list_news_for_member(self) -> list[Fact]:
        """Return the facts that leave her without the deputy whom she expects, so that she must be told."""
        news = [fact for fact in self.order if fact in DEPARTURES or fact in STOPS]
        return [*news, Fact.AWAY] if self.story.deputy == SECRETARY else news

    def list_sent_papers(self, meeting: Scope) -> People:
        """A deputy for a period that has begun also hears of later meetings, and one for an item may get its agenda."""
        allowed = self._list_ever(meeting, *([Scope.ITEM] if meeting is Scope.MEETING else []))
        if self.story.absence is Scope.PERIOD and meeting not in _expand(self.story, Scope.PERIOD):
            allowed |= set(self.covered_days)
        return _people(self._list_now(meeting), allowed)

    def list_sent_vote(self) -> People:
        return _people(self._list_now(Scope.VOTE), self._list_ever(Scope.VOTE))

    def find_awaited_voter(self) -> str:
        """Return whose vote in her seat is awaited. A proxy's holder is not asked as a member or a deputy."""
        story, deputy = self.story, self.cover.get(Scope.VOTE, NO_ONE)
        has_proxy = story.arrangement is Arrangement.PROXY and Scope.VOTE in _expand(story, story.arranged_for)
        return deputy if deputy != NO_ONE or has_proxy or story.ruled_on is Scope.VOTE else story.member

    def list_voters(self) -> People:
        """A member who is away may still vote herself."""
        member = set() if self.story.ruled_on is Scope.VOTE else {self.story.member}
        return _people(self._list_now(Scope.VOTE) | member)

    def list_readers(self, business: Scope) -> People:
        """Return the deputies who may read the vote, the item of a ruling, or a meeting's other confidential item."""
        if business is Scope.ITEM:
            return _people(self._list_now(Scope.ITEM, Scope.MEETING))
        is_in_force = business is Scope.VOTE and self.story.absence is Scope.PERIOD
        return _people(self._list_now(business), self.covered_days[-1:] if is_in_force else ())

    def find_counted(self, meeting: Scope) -> str:
        """Return whom the forecast counts in her seat. No supplied model counts a proxy towards its quorum."""
        return self.cover.get(meeting, self.story.member)
