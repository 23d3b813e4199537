"""Generate stories about one member and her deputies, and list the routes and orders by which each can be entered."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import pairwise, permutations
from random import Random

from tests.model.counting import CLUSTER, COMMITTEES, Committee

SECRETARY = "secretary"
FIRST_DEPUTY, SECOND_DEPUTY = "first-deputy", "second-deputy"
OTHER_DEPUTY = "other-deputy"
"""Someone whom the member asks for one absence, and has not named in advance."""


class Fact(StrEnum):
    CALL = "call"
    """The meeting is called, unless it was preloaded, and its agenda is sent."""
    OPEN = "open"
    """A vote between meetings is opened."""
    NAME = "name"
    NAME_SECOND = "name-second"
    AWAY = "away"
    """The absence is entered. This is the fact that has several routes."""
    AWAY_AGAIN = "away-again"
    """The secretary enters the same absence, after its cover has been ended."""
    ARRANGE = "arrange"
    """The member makes her own arrangement."""
    NO_ONE = "no-one"
    """She chooses "No one" although she has a deputy."""
    MEMBER_STARTS = "member-starts"
    MEMBER_ENDS = "member-ends"
    OFFICER_ENDS = "officer-ends"
    OFFICER_REMOVES = "officer-removes"
    DECLINE = "decline"
    GIVE_UP = "give-up"
    LEAVE = "leave"
    ATTEND = "attend"
    """She taps "I'll be there"."""
    RULE = "rule"
    """She declares an interest, and the Chair rules that a deputy may vote."""


class Route(StrEnum):
    MEMBER = "im-away"
    APOLOGIES = "apologies"
    RECORD = "record-absence"


class Scope(StrEnum):
    MEETING = "meeting"
    NEXT_MEETING = "next meeting"
    VOTE = "vote"
    PERIOD = "period"
    ITEM = "item"


class Arrangement(StrEnum):
    DEPUTY = "another deputy"
    PROXY = "a proxy"
    PROXY_VOTE = "a proxy vote"
    LODGED_VOTE = "a lodged proxy vote"


class Length(StrEnum):
    """Every period includes the meeting, and the vote's deadline."""

    SHORT = "ends before the next meeting"
    LONG = "includes the next meeting"
    OPEN = "has no last day"


DEPARTURES = (Fact.DECLINE, Fact.GIVE_UP, Fact.LEAVE)
ROUTES = {
    Scope.MEETING: (Route.MEMBER, Route.APOLOGIES, Route.RECORD),
    Scope.PERIOD: (Route.MEMBER, Route.RECORD),
}


@dataclass(frozen=True, kw_only=True)
class Story:
    committee: Committee
    member: str
    """Her seat has the same name."""
    case: str = ""
    given: tuple[Fact, ...] = ()
    """The facts that always come first."""
    facts: tuple[Fact, ...] = ()
    precedence: tuple[tuple[Fact, Fact], ...] = ()
    """Pairs of facts that would be impossible, or would mean something else, in the other order."""
    absence: Scope | None = None
    length: Length = Length.SHORT
    starts_later: bool = False
    deputy: str = FIRST_DEPUTY
    takes_over: bool = True
    """Her answer if the form asks whether the second deputy is to cover the absence."""
    departing: str = ""
    arrangement: Arrangement | None = None
    arranged_for: Scope | None = None
    ruled_on: Scope | None = None
    is_confidential: bool = False
    """This applies to the vote, and to the item that a ruling can be about. Each meeting has a confidential item too."""
    is_preloaded: bool = False

    def add(self, *facts: Fact, **changes) -> Story:
        """Return the story with these facts, which must be entered in this order. It may have some of them already."""
        new = tuple(fact for fact in facts if fact not in (*self.given, *self.facts))
        return replace(self, facts=(*self.facts, *new), precedence=(*self.precedence, *pairwise(facts)), **changes)

    def has(self, fact: Fact) -> bool:
        return fact in self.given or fact in self.facts

    def describe(self) -> str:
        parts = [f"{self.committee.name}, {self.member}: {self.case}"]
        if self.absence:
            parts.append(f"away for a {self.absence}")
        if self.absence is Scope.PERIOD:
            parts.append(f"it starts {'later' if self.starts_later else 'now'} and {self.length}")
        if self.arrangement:
            parts.append(f"{self.arrangement} for the {self.arranged_for}")
        if self.ruled_on:
            parts.append(f"a ruling on the {'confidential ' * self.is_confidential}{self.ruled_on}")
        if self.has(Fact.NAME_SECOND):
            parts.append(f"the second deputy {'takes' if self.takes_over else 'does not take'} over")
        if self.is_preloaded:
            parts.append("the meeting was preloaded")
        return "; ".join(parts)


@dataclass(frozen=True)
class Playing:
    """One way to enter a story."""

    route: Route
    order: tuple[Fact, ...]

    def __str__(self) -> str:
        return f"{self.route}:{','.join(self.order)}"


def make_story(seed: int) -> Story:
    """Consecutive seeds take the cases in turn. The cluster comes up most, as only it has proxies and open votes."""
    random = Random(seed)
    committee = COMMITTEES[random.choice(("cluster", "cluster", "pcpg", "pmg"))]
    case = list(CASES)[seed % len(CASES)]
    story = Story(
        committee=committee,
        member=random.choice([seat for seat in committee.voters if seat != committee.chair]),
        case=case,
        facts=(Fact.NAME,),
        is_confidential=random.random() < 0.5,
        is_preloaded=random.random() < 0.15,
    )
    return _add_business(CASES[case](story, random), random)


def _add_absence(story: Story, random: Random, *, allows_vote: bool = True) -> Story:
    scopes = [Scope.MEETING, Scope.PERIOD] * 2
    if allows_vote and story.committee is CLUSTER:
        scopes.append(Scope.VOTE)
    scope = random.choice(scopes)
    if scope is not Scope.PERIOD:
        return story.add(Fact.AWAY, absence=scope)
    return story.add(Fact.AWAY, absence=scope, length=random.choice(list(Length)), starts_later=random.random() < 0.25)


def _add_cover(story: Story, random: Random, then: Fact) -> Story:
    """Add an absence, sometimes a second deputy, and a fact that can only follow the start of cover."""
    story = _add_absence(story, random).add(Fact.AWAY, then).add(Fact.NAME, then)
    return story.add(Fact.NAME, Fact.NAME_SECOND, then) if random.random() < 0.5 else story


def _add_business(story: Story, random: Random) -> Story:
    """Add the meeting and any vote. In a long story they come first, so that it has few enough orders to try them all."""
    business = [Fact.CALL, Fact.OPEN] if story.committee is CLUSTER else [Fact.CALL]
    concerned = {
        Scope.MEETING: [Fact.CALL],
        Scope.ITEM: [Fact.CALL],
        Scope.VOTE: [Fact.OPEN],
        Scope.PERIOD: [random.choice(business)],
    }
    movable = concerned[story.absence or story.ruled_on] if len(story.facts) <= 3 else []
    return replace(story, given=tuple(fact for fact in business if fact not in movable), facts=(*movable, *story.facts))


def _make_second_deputy(story: Story, random: Random) -> Story:
    story = _add_absence(story, random).add(Fact.NAME, Fact.NAME_SECOND)
    return story if random.random() < 0.6 else story.add(Fact.AWAY, Fact.NAME_SECOND, takes_over=False)


def _make_own_arrangement(story: Story, random: Random) -> Story:
    story = _add_absence(story, random, allows_vote=False)
    arrangement = random.choice(list(Arrangement)) if story.committee is CLUSTER else Arrangement.DEPUTY
    scopes = [Scope.MEETING]
    if story.absence is Scope.PERIOD and arrangement in (Arrangement.DEPUTY, Arrangement.PROXY):
        if story.length is not Length.OPEN:
            scopes.append(Scope.PERIOD)
        if story.committee is CLUSTER and not story.starts_later:
            scopes.append(Scope.VOTE)
    return story.add(Fact.ARRANGE, arrangement=arrangement, arranged_for=random.choice(scopes))


def _make_no_one(story: Story, random: Random) -> Story:
    story = _add_absence(story, random, allows_vote=False).add(Fact.NAME, Fact.NO_ONE)
    if random.random() < 0.5:
        return story
    return story.add(Fact.NO_ONE, Fact.NAME_SECOND, takes_over=random.random() < 0.5)


def _make_member_ends(story: Story, random: Random) -> Story:
    story = _add_absence(story, random).add(Fact.AWAY, Fact.MEMBER_ENDS).add(Fact.NAME, Fact.MEMBER_ENDS)
    if story.absence is Scope.VOTE:
        return story
    story = story.add(Fact.MEMBER_ENDS, Fact.AWAY_AGAIN)
    if random.random() < 0.5:
        return story
    return story.add(Fact.AWAY_AGAIN, Fact.NAME_SECOND, takes_over=random.random() < 0.5)


def _make_officer_ends(story: Story, random: Random) -> Story:
    ending = random.choice((Fact.OFFICER_ENDS, Fact.OFFICER_REMOVES))
    story = _add_cover(story, random, ending)
    story = replace(story, departing=SECOND_DEPUTY if story.has(Fact.NAME_SECOND) else FIRST_DEPUTY)
    return story if story.absence is Scope.VOTE else story.add(ending, Fact.AWAY_AGAIN)


def _make_departure(story: Story, random: Random) -> Story:
    departure = random.choice(DEPARTURES)
    story = _add_cover(story, random, departure)
    if story.has(Fact.NAME_SECOND):
        return replace(story, departing=SECOND_DEPUTY)
    story = replace(story, departing=FIRST_DEPUTY)
    return (
        story.add(departure, Fact.NAME_SECOND) if story.absence is not Scope.VOTE and random.random() < 0.5 else story
    )


def _make_officer_as_deputy(story: Story, random: Random) -> Story:
    story = replace(_add_absence(story, random, allows_vote=False), deputy=SECRETARY)
    if random.random() < 0.6:
        return story
    return story.add(Fact.AWAY, Fact.MEMBER_STARTS).add(Fact.NAME, Fact.MEMBER_STARTS)


def _make_attendance(story: Story, random: Random) -> Story:
    return _add_absence(story, random, allows_vote=False).add(Fact.AWAY, Fact.ATTEND)


def _make_ruling(story: Story, random: Random) -> Story:
    subjects = (Scope.VOTE, Scope.ITEM) if story.committee is CLUSTER else (Scope.ITEM,)
    story = story.add(Fact.RULE, ruled_on=random.choice(subjects))
    variant = random.choice(("alone", "alone", "away", "replaced", "left"))
    if variant == "away":
        return story.add(Fact.AWAY, absence=Scope.MEETING)
    if variant == "replaced":
        return story.add(Fact.NAME, Fact.NAME_SECOND)
    if variant == "left":
        return story.add(Fact.NAME, Fact.NAME_SECOND, Fact.LEAVE, departing=SECOND_DEPUTY)
    return story


CASES = {
    "one deputy": _add_absence,
    "a second deputy": _make_second_deputy,
    "her own arrangement": _make_own_arrangement,
    "no one": _make_no_one,
    "she ends the cover": _make_member_ends,
    "an officer ends the cover": _make_officer_ends,
    "the deputy drops out": _make_departure,
    "the secretary is the deputy": _make_officer_as_deputy,
    "she attends after all": _make_attendance,
    "a ruling": _make_ruling,
}


def list_playings(story: Story) -> Iterator[Playing]:
    """Yield every route and order by which the story can be entered."""
    for route in ROUTES.get(story.absence, (Route.MEMBER,)):
        precedence = (*story.precedence, *_list_prerequisites(story, route))
        for rest in permutations(story.facts):
            place = {fact: index for index, fact in enumerate((*story.given, *rest))}
            is_possible = all(place[a] < place[b] for a, b in precedence if a in place and b in place)
            if is_possible and _is_same_fact(story, route, place):
                yield Playing(route, (*story.given, *rest))


def _list_prerequisites(story: Story, route: Route) -> Iterator[tuple[Fact, Fact]]:
    """A form can only name a meeting or a vote that exists. "Record absence" names days, so it needs neither."""
    subjects = {
        Fact.AWAY: None if route is Route.RECORD else story.absence,
        Fact.AWAY_AGAIN: story.absence,
        Fact.NO_ONE: story.absence,
        Fact.MEMBER_STARTS: story.absence,
        Fact.ARRANGE: story.arranged_for,
        Fact.ATTEND: Scope.MEETING,
        Fact.RULE: story.ruled_on,
    }
    for fact, subject in subjects.items():
        if subject in (Scope.MEETING, Scope.ITEM):
            yield Fact.CALL, fact
        elif subject is Scope.VOTE:
            yield Fact.OPEN, fact


def _is_same_fact(story: Story, route: Route, place: dict[Fact, int]) -> bool:
    """Return False if "I'm away" would say more than that she is away, because it also chooses her named deputy."""
    if route is not Route.MEMBER:
        return True
    if story.has(Fact.NO_ONE) or story.deputy == SECRETARY:
        return False
    return not (story.arrangement and story.arranged_for is story.absence and place[Fact.ARRANGE] < place[Fact.AWAY])
