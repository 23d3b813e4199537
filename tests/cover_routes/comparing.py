"""Play a story by each route and in each order, and compare what Quorate does with what its facts require."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from copy import copy
from typing import NamedTuple

from tests.cover_routes import observing
from tests.cover_routes.committees import ITEM, OTHER_ITEM, PART, RefusedError, get_workspace
from tests.cover_routes.entering import LATER, Player
from tests.cover_routes.expected import Expected, People
from tests.cover_routes.observing import Meaning
from tests.cover_routes.stories import (
    FIRST_DEPUTY,
    OTHER_DEPUTY,
    SECOND_DEPUTY,
    SECRETARY,
    Fact,
    Playing,
    Route,
    Scope,
    Story,
    list_playings,
)

OUTSIDERS = frozenset({FIRST_DEPUTY, SECOND_DEPUTY, OTHER_DEPUTY})
"""The deputies with no other role. The secretary gets the papers and reads everything, whether or not she covers."""
REPEATABLE = (Fact.AWAY, Fact.AWAY_AGAIN, Fact.ARRANGE, Fact.NO_ONE, Fact.MEMBER_STARTS, Fact.ATTEND, Fact.RULE)


class Difference(NamedTuple):
    kind: str
    detail: str


Differences = Iterator[Difference]


def compare(story: Story, only: str = "") -> dict[Playing, list[Difference]]:
    """Return the differences of every playing, or `only` of the one with that name."""
    workspace, results = get_workspace(story.committee.name, is_preloaded=story.is_preloaded), {}
    with workspace.rolled_back():
        player = Player(story, workspace)
        for fact in story.given:
            player.enter(fact)
        for playing in list_playings(story):
            if only in ("", str(playing)):
                with workspace.rolled_back():
                    results[playing] = list(Comparison(copy(player), playing).run())
    return results


def _compare_people(people: People, found: Collection[str], missing: str, extra: str, about: str = "") -> Differences:
    yield from (Difference(missing, f"{person} {about}".strip()) for person in sorted(people.required - {*found}))
    yield from (Difference(extra, f"{person} {about}".strip()) for person in sorted({*found} - people.allowed))


class Comparison:
    def __init__(self, player: Player, playing: Playing) -> None:
        self.player, self.playing = player, playing
        self.story, self.workspace = player.story, player.workspace
        self.expected = Expected(self.story, playing)
        self.deputies = OUTSIDERS | {self.story.deputy}
        self.messages: list[observing.Message] = []
        self.queued_by: dict[Fact, slice] = {}
        """Where each fact's messages are in the outbox."""

    def run(self) -> Differences:
        yield from self._play()
        self.messages = observing.list_messages(self.workspace)
        yield from self._compare_news()
        yield from self._compare_meeting(Scope.MEETING, self.player.meeting)
        yield from self._compare_meeting(Scope.NEXT_MEETING, self.workspace.next_meeting)
        if self.story.is_confidential:
            yield from self._compare_readers(Scope.ITEM, self.player.meeting, ITEM)
            yield from self._compare_readers(Scope.ITEM, self.player.meeting, PART)
        if self.player.vote:
            yield from self._compare_vote()
        yield from self._check_repeats()

    def _play(self) -> Differences:
        self.player.route = self.playing.route
        for fact in self.playing.order[len(self.story.given) :]:
            first = self.workspace.count_messages()
            try:
                self.player.enter(fact)
            except RefusedError as error:
                if not self._is_already_stored(fact):
                    yield Difference("a step can't be taken", f"{fact}: {error}")
            self.queued_by[fact] = slice(first, self.workspace.count_messages())
        if self.story.starts_later:
            self.workspace.now = LATER
            self.workspace.run_jobs()

    def _is_already_stored(self, fact: Fact) -> bool:
        """An officer's form may refuse an absence that has been entered already."""
        if fact is Fact.AWAY_AGAIN:
            return True
        if fact is not Fact.AWAY or self.playing.route is Route.MEMBER:
            return False
        has_arranged = Fact.ARRANGE in self.player.entered and self.story.arranged_for is self.story.absence
        return has_arranged or Fact.NO_ONE in self.player.entered

    def _list_recipients(self, meaning: Meaning, about: str | None = None, among: slice = slice(None)) -> set[str]:
        messages = (message for message in self.messages[among] if about in (None, message.about))
        return {message.to for message in messages if message.meaning is meaning} & self.deputies

    def _compare_news(self) -> Differences:
        told = self._list_recipients(Meaning.DEPUTISING)
        yield from _compare_people(self.expected.list_told(), told, "deputy not told", "deputy wrongly told")
        for fact, deputy in self.expected.list_successors():
            if deputy in told - self._list_recipients(Meaning.DEPUTISING, among=self.queued_by[fact]):
                yield Difference("deputy not told", f"{deputy} at {fact}")
        for fact, deputy in self.expected.list_releases():
            released = self._list_recipients(Meaning.RELEASED, among=self.queued_by[fact])
            was_told = deputy in self._list_recipients(Meaning.DEPUTISING, among=slice(self.queued_by[fact].start))
            if was_told and deputy not in released:
                yield Difference("deputy not released", f"{deputy} at {fact}")
        for deputy in sorted(self._list_recipients(Meaning.RELEASED) - self.expected.list_possibly_released()):
            yield Difference("deputy wrongly released", deputy)
        for fact in self.expected.list_news_for_member():
            if all(message.to != self.story.member for message in self.messages[self.queued_by[fact]]):
                yield Difference("member not told", f"at {fact}")
        unknown = {m.kind for m in self.messages if m.meaning is Meaning.UNKNOWN and m.to in OUTSIDERS}
        yield from (Difference("kind of message not in observing.py", kind) for kind in sorted(unknown))

    def _compare_meeting(self, scope: Scope, meeting: str) -> Differences:
        papers = _without_secretary(self.expected.list_sent_papers(scope))
        for meaning in (Meaning.NOTICE, Meaning.AGENDA):
            # A preloaded meeting exists from the start, so anyone who ever covered its day may have had its notice.
            is_optional = meaning is Meaning.NOTICE and scope is Scope.MEETING and self.story.is_preloaded
            people = People(frozenset(), papers.allowed.union(self.expected.covered_days)) if is_optional else papers
            sent, about = self._list_recipients(meaning, meeting) & OUTSIDERS, f"({scope}'s {meaning.name.lower()})"
            yield from _compare_people(people, sent, "papers not sent", "papers wrongly sent", about)
        yield from self._compare_readers(scope, meeting, OTHER_ITEM)
        expected = self.expected.find_counted(scope)
        if (counted := observing.find_counted(self.workspace, meeting, self.story.member)) != expected:
            yield Difference("forecast counts the wrong person", f"{counted} instead of {expected} ({scope})")

    def _compare_readers(self, scope: Scope, meeting: str, title: str) -> Differences:
        item = self.workspace.find_item(meeting, title)
        readers = [person for person in OUTSIDERS if observing.can_read_item(self.workspace, item, person)]
        people = _without_secretary(self.expected.list_readers(scope))
        yield from _compare_people(people, readers, "deputy can't read", "deputy wrongly reads", f"({scope}: {title})")

    def _compare_vote(self) -> Differences:
        vote, member = self.player.vote, self.story.member
        asked = self._list_recipients(Meaning.DEPUTISING, vote)
        yield from _compare_people(self.expected.list_sent_vote(), asked, "not asked to vote", "wrongly asked to vote")
        expected = self.expected.find_awaited_voter()
        if (awaited := observing.find_awaited_voter(self.workspace, vote, member)) != expected:
            yield Difference("vote awaits the wrong person", f"{awaited} instead of {expected}")
        voters = [person for person in (member, *self.deputies) if observing.can_vote(self.workspace, vote, person)]
        yield from _compare_people(self.expected.list_voters(), voters, "ballot refused", "ballot wrongly accepted")
        if self.story.is_confidential:
            readers = [person for person in OUTSIDERS if observing.can_read_vote(self.workspace, vote, person)]
            people = _without_secretary(self.expected.list_readers(Scope.VOTE))
            yield from _compare_people(people, readers, "deputy can't read", "deputy wrongly reads", "(vote)")

    def _check_repeats(self) -> Differences:
        """Run the jobs again, when they should have nothing to do, and then repeat facts. A repeat may be refused."""
        first = self.workspace.count_messages()
        self.workspace.run_jobs()
        yield from self._list_requests(first, "jobs send a new request", "the jobs")
        for fact in self._list_repeats():
            first = self.workspace.count_messages()
            with suppress(RefusedError):
                self.player.enter(fact)
            yield from self._list_requests(first, "repeat sends a new request", fact)

    def _list_repeats(self) -> list[Fact]:
        """Return the last fact, and an officer's entry of the absence unless the member has since contradicted it."""
        repeats = [fact for fact in self.playing.order[-1:] if fact in REPEATABLE]
        if self.playing.route is not Route.MEMBER and not self.story.has(Fact.ATTEND) and Fact.AWAY not in repeats:
            repeats.append(Fact.AWAY)
        return repeats

    def _list_requests(self, first: int, kind: str, cause: str) -> Differences:
        for message in observing.list_messages(self.workspace)[first:]:
            is_request = message.meaning in (Meaning.DEPUTISING, Meaning.RELEASED) and message.to in self.deputies
            if is_request or (message.to in OUTSIDERS and message.meaning is not Meaning.OTHER):
                yield Difference(kind, f"{message.kind} to {message.to} after {cause}")


def _without_secretary(people: People) -> People:
    return People(people.required - {SECRETARY}, people.allowed)
