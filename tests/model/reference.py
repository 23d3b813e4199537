"""The reference model: what each matter's outcome, next step and money must be. It imports nothing from Quorate.

The model appends to plain lists and works every answer out from them when asked. Each act returns whether it is in
order, and changes nothing if it is not. A person is a name; the first holder of a seat is named after the seat.
"""

from dataclasses import dataclass, field, replace
from itertools import count, product

from tests.model.counting import (
    AGAINST,
    CLUSTER,
    FOR,
    PCPG,
    PCPG_ORGANISATIONS,
    PMG,
    PMG_EMPLOYERS,
    PMG_PARTNERS,
    Committee,
    Count,
    Roll,
    count_consensus,
    count_vote,
)
from tests.model.money import WITHDRAWN, Books, Budget

MAY_VOTE, NO_PART, DEPUTY_INSTEAD = "may-vote", "no-part", "deputy-instead"
REMOTE, MEETING, URGENT = "remote", "meeting", "urgent"
ORDINARY, FINANCIAL, PLANNED = "ordinary", "financial", "planned"
SECRETARY = "secretary"


@dataclass
class Ballot:
    person: str
    seat: str
    choice: str
    is_void: bool = False
    is_set_aside: bool = False
    """It is void only for as long as a ruling bars it, or another vote has its seat."""
    recorded_by: str | None = None
    """Who recorded it, if it was part of a show of hands."""


@dataclass
class Proxy:
    seat: str
    holder: str | None
    """None once its holder has left. The member's own instructions still count."""
    choice: str | None
    """None if the holder is free to choose."""
    on_items: dict[str, str] = field(default_factory=dict)
    """At a meeting, the member's vote on each motion about these matters."""


@dataclass
class Meeting:
    number: int
    attendance: dict[str, str]
    """The person in each seat that is filled: the member or a deputy."""
    presiding: str
    proxies: list[Proxy]
    opened: int
    item_chairs: dict[str, str] = field(default_factory=dict)
    is_closed: bool = False


@dataclass(eq=False)
class Decision:
    number: int
    matter: str
    channel: str
    kind: str
    amount: int | None = None
    replaces: Decision | None = None
    meeting: Meeting | None = None
    rescinds: Decision | None = None
    is_ratification: bool = False
    ballots: list[Ballot] = field(default_factory=list)
    proxies: list[Proxy] = field(default_factory=list)
    proxy_votes: dict[str, str] = field(default_factory=dict)
    set_aside_proxy_votes: dict[str, str] = field(default_factory=dict)
    recorded_proxies: dict[str, str] = field(default_factory=dict)
    """Who recorded each free proxy's latest vote, if it was part of a show of hands."""
    inherited_proxies: set[str] = field(default_factory=set)
    """Both seats of each proxy that had already voted when its giver or holder left."""
    disputed_hands: set[str] = field(default_factory=set)
    """The seats whose voter says that their hand was recorded incorrectly. They must now vote for themselves."""
    objectors: set[str] | None = None
    """The seats that object, if the meeting was asked for consensus and not for a vote."""
    without_authority: set[str] = field(default_factory=set)
    proposer: str = ""
    is_called: bool = False
    """A proposal that was agreed in the plan has been turned into a full vote."""
    closed: int | None = None
    counts: list[tuple[dict[str, str], Count]] = field(default_factory=list)
    """The count at the close, for each way in which the interests without a ruling could be ruled."""
    last_ruled: int = 0
    """When the last ruling was given for which the result waited."""
    rulings_since_tie: dict[str, str] = field(default_factory=dict)
    is_withdrawn: bool = False
    casting: str | None = None
    ratified: bool | None = None
    entered_by: set[str] = field(default_factory=set)
    """Those on whose word the result rests, until a second person confirms it."""
    stand_in: str | None = None
    """The member whom the Lead nominated for a vote between meetings (cluster 3.1.1)."""


class Model:
    def __init__(self, committee: Committee, budgets: tuple[Budget, ...] = ()) -> None:
        self.committee = committee
        self.books = Books(budgets)
        self.clock = count(1)
        self.appointments: list[tuple[str, str]] = [(seat, seat) for seat in committee.seats]
        self.deputies: list[tuple[str, str, bool]] = []  # member, deputy, has authority
        self.away: list[str] = []  # members whose deputy acts for them between meetings
        self.named: list[str] = []  # members whose deputy is on the register, whether or not they are away
        self.rulings: list[tuple[str, str, str | None]] = []  # matter, person, ruling (None: only declared)
        self.asked: dict[tuple[str, str], set[str]] = {}  # who could ever rule, by matter and interested person
        self.decisions: list[Decision] = []
        self.meetings: list[Meeting] = []
        self.next_proxies: list[Proxy] = []
        self.items: list[tuple[int, str, bool]] = []  # time, matter, whether it is now waiting for a meeting
        self.budget: list[tuple[int, str, int]] = []  # time, budget, amount added or cut

    # People

    def get_holder(self, seat: str) -> str:
        return next(person for held, person in reversed(self.appointments) if held == seat)

    def get_deputy(self, seat: str) -> str | None:
        holder = self.get_holder(seat)
        return next((deputy for member, deputy, _ in reversed(self.deputies) if member == holder), None)

    def get_seat(self, person: str) -> str | None:
        seats = self.committee.seats
        return next((seat for seat in seats if person in (self.get_holder(seat), self.get_deputy(seat))), None)

    def replace_member(self, seat: str, person: str) -> bool:
        """Cover that the member gave or held ends. Votes already cast stand, including a proxy's on an open vote."""
        self.end_cover(self.get_holder(seat))
        self.appointments.append((seat, person))
        self.next_proxies = [
            replace(proxy, holder=None) if proxy.holder == seat else proxy
            for proxy in self.next_proxies
            if proxy.seat != seat and (proxy.holder != seat or proxy.choice or proxy.on_items)
        ]
        for decision in (decision for decision in self.decisions if not decision.closed):
            has_ended = seat == self.committee.chair or decision.stand_in in self.list_leavers()
            if has_ended and not self._has_stand_in_voted(decision, self.get_rulings(decision.matter)):
                decision.stand_in = None
            for proxy in [proxy for proxy in decision.proxies if seat in (proxy.seat, proxy.holder)]:
                proxy.choice = proxy.choice or decision.proxy_votes.get(proxy.seat)
                if proxy.choice:
                    decision.inherited_proxies |= {proxy.seat, proxy.holder}
                else:
                    decision.proxies.remove(proxy)
        return True

    def list_leavers(self) -> list[str]:
        return [person for seat, person in self.appointments if person != self.get_holder(seat)]

    def end_cover(self, member: str) -> None:
        """The deputy's vote stands, and they can no longer change it. A named deputy stays on the register."""
        self.away = [other for other in self.away if other != member]

    def name_deputy(self, seat: str, person: str, *, has_authority: bool = True, is_away: bool = False) -> bool:
        if self.get_seat(person) not in (None, seat):
            return False
        self.deputies.append((self.get_holder(seat), person, has_authority))
        if is_away:
            self.away.append(self.get_holder(seat))
        return True

    def instruct_proxy(self, seat: str, matter: str, choice: str) -> None:
        """Give the next meeting's proxy a vote on one item. It keeps its freedom, or its instruction, on the rest."""
        next(proxy for proxy in self.next_proxies if proxy.seat == seat).on_items[matter] = choice

    def give_proxy(self, decision: Decision | None, proxy: Proxy) -> bool:
        """Lodge a proxy for a vote between meetings or, without one, for the next meeting."""
        proxies = decision.proxies if decision else self.next_proxies
        others = [other for other in proxies if other.seat != proxy.seat]
        if self.committee is not CLUSTER or proxy.holder in (proxy.seat, *(other.holder for other in others)):
            return False
        if decision and (decision.closed or self.is_ruled_out(decision.matter, self.get_holder(proxy.seat))):
            return False
        proxies[:] = [*others, proxy]
        if decision and proxy.choice == AGAINST:
            decision.is_called = True
        return True

    def name_stand_in(self, decision: Decision, seat: str) -> bool:
        """The member must be free to vote, and is replaced only before voting or once barred.

        Not settled: someone who awaits a ruling is not yet free, and no one is named once the Lead's seat has voted.
        """
        person, rulings = self.get_holder(seat), self.get_rulings(decision.matter)
        voters = {ballot.seat: ballot.person for ballot in decision.ballots if not ballot.is_void}
        if seat == "lead" or "lead" in voters or self._has_stand_in_voted(decision, rulings):
            return False
        if rulings.get(person, MAY_VOTE) != MAY_VOTE or voters.get(seat, person) != person:
            return False
        decision.stand_in = person
        return True

    def _has_stand_in_voted(self, decision: Decision, rulings: dict) -> bool:
        own = (ballot for ballot in decision.ballots if ballot.person == decision.stand_in and not ballot.is_void)
        return any(not self._is_barred(rulings, ballot.person, ballot.seat) for ballot in own)

    # Interests

    def get_rulings(self, matter: str) -> dict[str, str | None]:
        return {person: ruling for ruled_matter, person, ruling in self.rulings if ruled_matter == matter}

    def is_ruled_out(self, matter: str, person: str) -> bool:
        return self.get_rulings(matter).get(person) in (NO_PART, DEPUTY_INSTEAD)

    def declare(self, matter: str, person: str) -> bool:
        if person not in self.get_rulings(matter):
            self.rulings.append((matter, person, None))
        return True

    def list_rulers(self, matter: str, person: str, meeting: Meeting | None) -> list[set[str]]:
        """List who may rule on a person's interest, under each reading of the points that no document settles.

        Two are added here: whether someone who was asked earlier keeps the right when the chair changes hands, and
        whether the next in order may change a ruling for a Chair who is away.
        """
        readings = self._list_current_rulers(matter, person, meeting)
        rulings = self.get_rulings(matter)
        for earlier in self.asked.get((matter, person), ()):
            is_absent = meeting and not meeting.is_closed and earlier not in meeting.attendance.values()
            has_part = earlier == SECRETARY or (self.get_seat(earlier) and not is_absent)
            is_current = earlier in readings[0] and rulings[person] is None
            if has_part and earlier not in rulings and not is_current:
                readings.append({earlier})
        return readings

    def note_requests(self, meeting: Meeting | None) -> None:
        """Remember who could be asked about each interest now."""
        for matter, person in {(matter, person) for matter, person, _ in self.rulings}:
            self.asked.setdefault((matter, person), set()).update(*self._list_current_rulers(matter, person, meeting))

    def _list_current_rulers(self, matter: str, person: str, meeting: Meeting | None) -> list[set[str]]:
        """The readings differ on who is skipped, and on whether a ruling stays with a meeting that has closed.

        In doubt are a deputy whose member has an interest that does not stop them, a deputy who covers between
        meetings but has no open vote on the matter, and the member whose own deputy has the interest.
        """
        rulings = self.get_rulings(matter)
        deputies = {deputy: member for member, deputy, _ in self.deputies}
        skipped = {person, *rulings}
        skipped |= {deputy for deputy, member in deputies.items() if rulings.get(member) == NO_PART}
        is_covered = meeting or any(not decision.closed for decision in self.list_decisions(matter))
        doubtful = {deputy for deputy, member in deputies.items() if member in rulings or not is_covered}
        doubtful |= {deputies[person]} if person in deputies else set()
        occasions = (meeting, None) if meeting and meeting.is_closed else (meeting,)
        return [
            self._find_rulers(matter, occasion, {*skipped, *acting})
            for occasion, acting in product(occasions, (doubtful, ()))
        ]

    def _find_rulers(self, matter: str, meeting: Meeting | None, skipped: set[str]) -> set[str]:
        """A ruling follows the chair, skips anyone with an interest, and falls last to the secretary.

        Between meetings, a ruling for someone who is away also goes to the next in order.
        """
        offices = [seat for seat in (self.committee.chair, self.committee.vice_chair) if seat]
        chairs = offices if self.committee is PMG else offices[:1]  # The partnership group has two alternate Chairs.
        if self.committee is PMG and self.meetings:  # They are equals, and rulings follow whichever presided last.
            last = self.meetings[-1]
            offices.sort(key=lambda seat: last.attendance.get(seat) != last.presiding)
        order = [self.get_holder(seat) for seat in offices]
        order += [self.get_deputy(seat) for seat in chairs if meeting or self.get_holder(seat) in self.away]
        if meeting:
            order = [meeting.item_chairs.get(matter), meeting.presiding, *order]
            order = [person for person in order if person in meeting.attendance.values() and self.get_seat(person)]
        rulers = set()
        for person in (person for person in (*order, SECRETARY) if person not in skipped):
            rulers.add(person)
            if meeting or person not in self.away:
                break
        return rulers

    def rule(self, matter: str, person: str, ruling: str) -> bool:
        if person not in self.get_rulings(matter):
            return False
        self.rulings.append((matter, person, ruling))
        rulings = self.get_rulings(matter)
        for decision in self.list_decisions(matter):
            if self.get_result(decision) == "undetermined":
                decision.last_ruled = next(self.clock)
                decision.counts = [pair for pair in decision.counts if pair[0].get(person, ruling) == ruling]
                decision.counts = [(_without(assumed, person), counted) for assumed, counted in decision.counts]
                self._enter_if_carried(decision)
            elif self.get_result(decision) == "tied":
                decision.rulings_since_tie[person] = ruling
            elif not decision.closed:
                decision.is_called |= decision.kind == PLANNED and self.is_ruled_out(matter, decision.proposer)
                self._set_votes_aside(decision, rulings)
                self._restore_votes(decision, rulings)
        return True

    def _set_votes_aside(self, decision: Decision, rulings: dict) -> None:
        for ballot in decision.ballots:
            if not ballot.is_void and self._is_barred(rulings, ballot.person, ballot.seat):
                ballot.is_void = ballot.is_set_aside = True
        for proxy in self.list_proxies(decision):
            if self._is_proxy_stopped(decision, proxy) and proxy.seat in decision.proxy_votes:
                decision.set_aside_proxy_votes[proxy.seat] = decision.proxy_votes.pop(proxy.seat)

    def _is_proxy_stopped(self, decision: Decision, proxy: Proxy) -> bool:
        return any(
            self.is_ruled_out(decision.matter, self.get_holder(seat)) for seat in (proxy.seat, proxy.holder) if seat
        )

    def _restore_votes(self, decision: Decision, rulings: dict) -> None:
        """A vote counts again once its bar is lifted. A role has one vote, and between meetings it is the member's."""
        last = {ballot.person: ballot for ballot in decision.ballots}.values()
        for ballot in sorted(last, key=lambda ballot: ballot.person.endswith("-deputy")):
            if not ballot.is_set_aside or self._is_barred(rulings, ballot.person, ballot.seat):
                continue
            for replaced in self.list_replaceable_votes(decision, ballot.person):
                replaced.is_void = replaced.is_set_aside = True
            if all(other.is_void for other in decision.ballots if other.seat == ballot.seat):
                ballot.is_void = ballot.is_set_aside = False
        for proxy in self.list_proxies(decision):
            if not self._is_proxy_stopped(decision, proxy) and proxy.seat in decision.set_aside_proxy_votes:
                decision.proxy_votes[proxy.seat] = decision.set_aside_proxy_votes.pop(proxy.seat)

    def _is_barred(self, rulings: dict, person: str, seat: str) -> bool:
        """A member's ruling stops their deputy, also after the member has left."""
        holders = [holder for held, holder in self.appointments if held == seat]
        members = (member for member, deputy, _ in self.deputies if deputy == person and member in holders)
        return rulings.get(person) in (NO_PART, DEPUTY_INSTEAD) or NO_PART in map(rulings.get, members)

    # The roll

    def _get_actor(self, decision: Decision, seat: str, rulings: dict) -> str | None:
        """Return the one person who may act in a seat on this occasion."""
        holder, deputy = self.get_holder(seat), self.get_deputy(seat)
        if decision.meeting:
            people = [decision.meeting.attendance.get(seat)]
        else:
            has_voted = any(ballot.person == holder and not ballot.is_void for ballot in decision.ballots)
            is_covered = holder in self.away or (holder in self.named and rulings.get(holder) == DEPUTY_INSTEAD)
            people = [deputy, holder] if is_covered and not has_voted else [holder]
        return next((person for person in people if person and not self._is_barred(rulings, person, seat)), None)

    def get_item_chair(self, meeting: Meeting, matter: str) -> str | None:
        person = meeting.item_chairs.get(matter, meeting.presiding)
        return None if self._is_barred(self.get_rulings(matter), person, self.get_seat(person)) else person

    def is_presider_ruled_out(self, matter: str) -> bool:
        person = self.meetings[-1].presiding
        return self._is_barred(self.get_rulings(matter), person, self.get_seat(person))

    def _take_roll(self, decision: Decision, rulings: dict) -> Roll:
        seats, meeting = self.committee.seats, decision.meeting
        actors = {seat: self._get_actor(decision, seat, rulings) for seat in seats}
        ruled_out = {seat for seat in seats if rulings.get(self.get_holder(seat)) in (NO_PART, DEPUTY_INSTEAD)}
        votes = {
            ballot.seat: ballot.choice
            for ballot in decision.ballots
            if not ballot.is_void and not self._is_barred(rulings, ballot.person, ballot.seat)
        }
        proxies = {proxy.seat: self._get_proxy_vote(decision, proxy, rulings) for proxy in self.list_proxies(decision)}
        present = {seat for seat in seats if actors[seat]} if meeting else set(votes)
        deputies = {deputy for _, deputy, _ in self.deputies}
        deputised = {ballot.seat for ballot in decision.ballots if not ballot.is_void and ballot.person in deputies}
        for proxy in self.list_proxies(decision):  # The deputy counts for the quorum, and the instruction is the vote.
            if proxy.choice and proxy.seat in deputised & votes.keys() - ruled_out:
                votes[proxy.seat] = proxy.choice
        roll = Roll(
            in_post=set(seats),
            present=present,
            votes=votes,
            proxies={seat: choice for seat, choice in proxies.items() if choice and seat not in ruled_out},
            recused=ruled_out - present,
            without_authority=decision.without_authority
            | {seat for seat in seats if self._lacks_authority(actors[seat])},
        )
        if meeting:
            chair = meeting.item_chairs.get(decision.matter, meeting.presiding)
            roll.has_stand_in = chair in actors.values()
        else:
            roll.has_stand_in = self._has_stand_in_voted(decision, rulings)
        return roll

    def list_proxies(self, decision: Decision) -> list[Proxy]:
        if not decision.meeting:
            return decision.proxies
        matter = None if decision.is_ratification else decision.matter
        proxies = (
            replace(proxy, choice=proxy.on_items.get(matter, proxy.choice)) for proxy in decision.meeting.proxies
        )
        return [proxy for proxy in proxies if proxy.holder or proxy.choice]

    def _get_proxy_vote(self, decision: Decision, proxy: Proxy, rulings: dict) -> str | None:
        if proxy.choice:
            return proxy.choice
        is_holder_barred = self._is_barred(rulings, self.get_holder(proxy.holder), proxy.holder)
        return None if is_holder_barred else decision.proxy_votes.get(proxy.seat)

    def list_voters(self, decision: Decision) -> list[str]:
        rulings = self.get_rulings(decision.matter)
        actors = (self._get_actor(decision, seat, rulings) for seat in self.committee.voters)
        return [person for person in actors if person and not self._lacks_authority(person)]

    def list_voters_on(self, matter: str) -> list[str]:
        """List who may vote on a matter at the meeting in progress."""
        return self.list_voters(Decision(-1, matter, MEETING, ORDINARY, meeting=self.meetings[-1]))

    def can_all_agree(self, matter: str) -> bool:
        motion = Decision(-1, matter, MEETING, ORDINARY, meeting=self.meetings[-1], objectors=set())
        return self._count(motion, self.get_rulings(matter)).result == "carried"

    def is_proxy_holder_absent(self, decision: Decision, seat: str) -> bool:
        """At a meeting, a free proxy is cast only by a holder who is present. Their deputy does not hold it."""
        return decision.meeting is not None and any(
            proxy.seat == seat and decision.meeting.attendance.get(proxy.holder) != self.get_holder(proxy.holder)
            for proxy in self.list_proxies(decision)
            if proxy.holder
        )

    def can_cast_free_proxy(self, decision: Decision, seat: str) -> bool:
        proxy = next((proxy for proxy in self.list_proxies(decision) if proxy.seat == seat and not proxy.choice), None)
        roll = self._take_roll(decision, self.get_rulings(decision.matter))
        if proxy is None or seat in roll.present or self.is_ruled_out(decision.matter, self.get_holder(seat)):
            return False
        return self.get_holder(proxy.holder) in self.list_voters(decision)

    def could_outstanding_votes_decide(self, decision: Decision) -> bool:
        voted = {ballot.seat for ballot in decision.ballots if not ballot.is_void} | decision.proxy_votes.keys()
        people = {self.get_seat(person): person for person in self.list_voters(decision)}
        free = [
            seat for seat in self.committee.voters if seat not in voted and self.can_cast_free_proxy(decision, seat)
        ]
        results = set()
        for choice in (FOR, AGAINST):
            ballots = [Ballot(person, seat, choice) for seat, person in people.items() if seat not in voted]
            proxy_votes = decision.proxy_votes | dict.fromkeys(free, choice)
            supposed = replace(decision, ballots=decision.ballots + ballots, proxy_votes=proxy_votes)
            results.add(self._count(supposed, self.get_rulings(decision.matter)).result)
        return len(results) > 1

    def _lacks_authority(self, person: str | None) -> bool:
        """Return whether the person is a partnership group deputy who has no delegated authority."""
        authority = {deputy: has_authority for _, deputy, has_authority in self.deputies}
        return self.committee is PMG and not authority.get(person, True)

    def _count(self, decision: Decision, rulings: dict) -> Count:
        if decision.channel == URGENT or (decision.channel == REMOTE and self.is_unopposed_plan(decision)):
            return Count("carried")
        roll = self._take_roll(decision, rulings)
        if decision.objectors is not None:
            return count_consensus(self.committee, roll, decision.objectors)
        failed_at = set()  # the earlier meetings that disagreed on this proposal, since the group last agreed
        for other in self._list_earlier_versions(decision) if self.committee is PMG else ():
            if self.get_result(other) in ("carried", "lost"):
                failed_at.clear()
            elif other.meeting is not decision.meeting and self.get_result(other) in ("referred", "disputed"):
                failed_at.add(other.meeting.number)
        return count_vote(self.committee, roll, is_spending=decision.kind != ORDINARY, attempt=len(failed_at) + 1)

    def _list_earlier_versions(self, decision: Decision) -> list[Decision]:
        first = _find_original(decision)
        return [other for other in self.decisions[: decision.number] if _find_original(other) is first]

    def list_referrals(self, matter: str, results: tuple[str, ...] = ("referred", "deferred")) -> list[Decision]:
        """List the motions with these results that still stand. An unrelated motion settles none (PMG 4.3, 5.2)."""
        return [
            motion
            for motion in self.list_decisions(matter)
            if self.get_result(motion) in results and not self._is_taken_over(motion)
        ]

    def _is_taken_over(self, motion: Decision) -> bool:
        """Not settled: a rescission and an amendment are different questions, so one ends the other only if carried."""
        for later in self.list_replacements(motion):
            result, is_same_question = self.get_result(later), bool(later.rescinds) == bool(motion.rescinds)
            if result == "carried" or (is_same_question and result not in ("open", "withdrawn", "inquorate")):
                return True
        return False

    def is_unopposed_plan(self, decision: Decision) -> bool:
        return decision.kind == PLANNED and not decision.is_called

    # Decisions

    def list_matters(self) -> list[str]:
        return list(
            dict.fromkeys([*(decision.matter for decision in self.decisions), *(matter for _, matter, _ in self.items)])
        )

    def list_decisions(self, matter: str) -> list[Decision]:
        return [decision for decision in self.decisions if decision.matter == matter]

    def propose(
        self, matter, channel, kind, amount=None, replaces=None, *, rescinds=None, budget=None
    ) -> Decision | None:
        """Start a vote, put a motion or take chair's action."""
        meeting = self.meetings[-1] if channel == MEETING else None
        if meeting and self.get_item_chair(meeting, matter) is None:
            return None
        if not meeting and self.committee is not CLUSTER:
            return None
        if channel == URGENT and self.is_ruled_out(matter, self.get_holder("lead")):
            return None
        if replaces and replaces.kind != ORDINARY:
            kind, amount = (FINANCIAL if kind == ORDINARY else kind), amount or replaces.amount
        if rescinds:  # It needs the original's majority, and never passes as planned spending.
            kind = ORDINARY if rescinds.kind == ORDINARY else FINANCIAL
        decision = Decision(len(self.decisions), matter, channel, kind, amount, replaces, meeting, rescinds)
        decision.proposer = self.get_item_chair(meeting, matter) if meeting else self.get_holder("lead")
        decision.is_called = kind == PLANNED and (
            self.is_ruled_out(matter, decision.proposer)
            or any(
                other.is_called or other.rescinds or other.ratified is False for other in self.list_decisions(matter)
            )
        )
        if meeting and self._count(replace(decision, objectors=set()), self.get_rulings(matter)).result == "inquorate":
            return None
        decision.is_called |= bool(replaces and replaces.is_called)
        self.decisions.append(decision)
        options = {"needs_signature": self.committee is CLUSTER, "is_chairs_action": channel == URGENT}
        self.books.propose(decision, amount or 0, budget, same_as=replaces or rescinds, **options)
        if channel == URGENT:
            self.close(decision)
        return decision

    def vote(self, decision: Decision, person: str, choice: str) -> bool:
        seat = self.get_seat(person)
        if decision.closed or seat not in self.committee.voters or self._lacks_authority(person):
            return False
        replaced = self.list_replaceable_votes(decision, person)
        if not replaced and person != self._get_actor(decision, seat, self.get_rulings(decision.matter)):
            return False
        for ballot in replaced:
            ballot.is_void = True
        standing = [ballot.person for ballot in decision.ballots if ballot.seat == seat and not ballot.is_void]
        if standing and self.get_seat(standing[-1]) is None:
            return False  # A predecessor's vote stands.
        decision.ballots.append(Ballot(person, seat, choice))
        decision.is_called |= choice == AGAINST
        return True

    def list_replaceable_votes(self, decision: Decision, member: str) -> list[Ballot]:
        """Between meetings a member's own vote replaces their deputy's, since a vote can be changed (reading 17)."""
        if decision.meeting or self.is_ruled_out(decision.matter, member):
            return []
        deputies = {deputy for named_by, deputy, _ in self.deputies if named_by == member}
        return [ballot for ballot in decision.ballots if ballot.person in deputies and not ballot.is_void]

    def cast_free_proxy(self, decision: Decision, seat: str, choice: str) -> bool:
        if not self.can_cast_free_proxy(decision, seat):
            return False
        decision.proxy_votes[seat] = choice
        decision.recorded_proxies.pop(seat, None)
        decision.is_called |= choice == AGAINST
        return True

    def list_hands(self, decision: Decision) -> list[tuple[str, ...]]:
        """List each vote that a show of hands must ask for, as the seats that give it."""
        voted = {ballot.seat for ballot in decision.ballots if not ballot.is_void} | decision.proxy_votes.keys()
        able = {self.get_seat(person) for person in self.list_voters(decision)}
        able |= {seat for seat in self.committee.voters if self.can_cast_free_proxy(decision, seat)}
        able -= voted | decision.disputed_hands
        if self.committee is not PCPG:
            return [(seat,) for seat in self.committee.voters if seat in able]
        hands = []
        for lead, *colleagues in PCPG_ORGANISATIONS:  # Clause 6: one vote each, which is the lead's if they give it.
            if lead not in voted:
                hands += [(seat,) for seat in (lead, *colleagues) if seat in able]
        return hands

    def show_hands(
        self, decision: Decision, answers: dict[tuple[str, ...], str | None], by: str, secretary: str
    ) -> bool:
        """Record these answers as votes like any other. None means that the hand was not raised."""
        if not answers or by not in (secretary, self.get_item_chair(decision.meeting, decision.matter)):
            return False
        for seats, choice in answers.items():
            for seat in seats if choice else ():
                if person := decision.meeting.attendance.get(seat):
                    decision.ballots.append(Ballot(person, seat, choice, recorded_by=by))
                else:
                    decision.proxy_votes[seat], decision.recorded_proxies[seat] = choice, by
        return True

    def find_disputer(self, decision: Decision, seat: str) -> str | None:
        """Return who can dispute the vote that counts in a seat: its voter, if someone else recorded it."""
        ballots = [ballot for ballot in decision.ballots if ballot.seat == seat and not ballot.is_void]
        if ballots:
            person, recorder = ballots[-1].person, ballots[-1].recorded_by
        elif seat in decision.proxy_votes:
            holder = next(proxy.holder for proxy in self.list_proxies(decision) if proxy.seat == seat)
            person, recorder = self.get_holder(holder), decision.recorded_proxies.get(seat)
        else:
            return None
        return None if recorder in (None, person) else person

    def dispute_hand(self, decision: Decision, seat: str) -> None:
        decision.disputed_hands.add(seat)
        decision.proxy_votes.pop(seat, None)
        for ballot in decision.ballots:
            ballot.is_void |= ballot.seat == seat

    def need_authority(self, decision: Decision, person: str) -> None:
        decision.without_authority.add(self.get_seat(person))

    def list_approvals_owed(self) -> list[tuple[Decision, str]]:
        """List who must seek their organisation's approval for a deferred motion: the seat's current holder."""
        deferred = [decision for decision in self.decisions if self.get_result(decision) == "deferred"]
        undecided = {"deferred", "referred", "inquorate"}
        waiting = [
            decision
            for decision in deferred
            if undecided.issuperset(map(self.get_result, self.list_replacements(decision)))
        ]
        return [(decision, self.get_holder(seat)) for decision in waiting for seat in decision.without_authority]

    def call_vote(self, decision: Decision) -> bool:
        if decision.closed or not self.is_unopposed_plan(decision):
            return False
        decision.is_called = True
        return True

    def flag_spending(self, decision: Decision, amount: int, budget: str | None = None) -> bool:
        if decision.closed or self.committee is not CLUSTER or decision.kind != ORDINARY:
            return False
        decision.kind, decision.amount = FINANCIAL, amount
        return self.books.name_cost(decision, amount, budget)

    def withdraw(self, decision: Decision) -> bool:
        if decision.closed:
            return False
        decision.closed, decision.is_withdrawn = next(self.clock), True
        return True

    def close(self, decision: Decision, by: str = "") -> bool:
        """`by` closes a motion, or records that it was agreed."""
        if decision.closed:
            return False
        rulings = self.get_rulings(decision.matter)
        needs_no_vote = decision.channel == REMOTE and self.is_unopposed_plan(decision)
        if needs_no_vote and rulings.get(decision.proposer, MAY_VOTE) is None:
            decision.is_called = True  # An interest must be considered when the decision is made (cluster 3.2.7).
            return False
        unruled = [person for person, ruling in rulings.items() if ruling is None]
        for guesses in product((MAY_VOTE, NO_PART, DEPUTY_INSTEAD), repeat=len(unruled)):
            assumed = dict(zip(unruled, guesses, strict=True))
            decision.counts.append((assumed, self._count(decision, rulings | assumed)))
        decision.without_authority = self._take_roll(decision, rulings).without_authority
        decision.closed = next(self.clock)
        if decision.meeting:
            decision.entered_by = self._list_unchecked_authors(decision, by)
        self._enter_if_carried(decision)
        return True

    # A second person (see "To be confirmed" in the manual)

    def _list_unchecked_authors(self, decision: Decision, closer: str) -> set[str]:
        """Apply conditions 1 and 2. Every meeting here is called in Quorate, and none is reopened or backdated."""
        authors, results = self._list_authors(decision, closer), {counted.result for _, counted in decision.counts}
        may_carry = len(results) > 1 or not results.isdisjoint({"carried", "tied"})
        is_unsigned = self.committee is not CLUSTER and decision.amount and not decision.rescinds
        if may_carry and (is_unsigned or self.committee is PMG):
            return authors
        is_interested = not authors.isdisjoint(self.get_rulings(decision.matter))
        return authors if is_interested and results != {"inquorate"} else set()

    def _list_authors(self, decision: Decision, closer: str) -> set[str]:
        """List who entered something for others that the result rests on. Members' own votes need no one's word."""
        live = {ballot.seat: ballot for ballot in decision.ballots if not ballot.is_void}.values()
        own = [ballot for ballot in live if ballot.recorded_by in (None, ballot.person)]
        recorded = [ballot for ballot in live if ballot not in own]
        holders = {proxy.seat: self.get_holder(proxy.holder) for proxy in self.list_proxies(decision) if proxy.holder}
        proxies = {
            seat: by for seat, by in decision.recorded_proxies.items() if seat in decision.proxy_votes
            if by != holders[seat]
        }  # fmt: skip
        recorders = {*(ballot.recorded_by for ballot in recorded), *proxies.values()}
        if not recorders:  # It is the closer's word that everyone agreed, or that no one else wished to vote.
            return {closer} if {ballot.person for ballot in own} <= {closer} else set()
        results = {counted.result for _, counted in decision.counts}
        for choice in (FOR, AGAINST, None):
            ballots = [*own, *(replace(ballot, choice=choice) for ballot in recorded if choice)]
            votes = decision.proxy_votes | dict.fromkeys(proxies, choice)
            supposed = replace(decision, ballots=ballots, proxy_votes=votes)
            for assumed, _ in decision.counts:
                results.add(self._count(supposed, self.get_rulings(decision.matter) | assumed).result)
        return recorders if len(results) > 1 or results == {"tied"} else set()

    def is_to_be_confirmed(self, decision: Decision) -> bool:
        """A ruling or a casting vote comes first."""
        return bool(decision.entered_by) and self._get_counted(decision) not in ("undetermined", "tied")

    def list_confirmers(self, decision: Decision) -> set[str]:
        """The person who chaired, or else the next officer, or else any member who was present.

        A deputy with a vote acts for their member (partnership group 1.1), but does not hold the member's office.
        """
        meeting, rulings = decision.meeting, self.get_rulings(decision.matter)
        objectors = {meeting.attendance.get(seat) for seat in decision.disputed_hands}
        partners = {PMG_PARTNERS.get(self.get_seat(person)) for person in decision.entered_by} - {None}
        able = {
            person
            for seat, person in meeting.attendance.items()
            if person == self.get_holder(seat) or (seat in self.committee.voters and not self._lacks_authority(person))
            if {person, self.get_holder(seat)}.isdisjoint({*decision.entered_by, *objectors, *rulings})
            if partners.isdisjoint(PMG_EMPLOYERS.get(seat, ()))
        }
        offices = (self.committee.chair, self.committee.vice_chair)
        order = (meeting.item_chairs.get(decision.matter, meeting.presiding), *map(self.get_holder, offices))
        return next(({person} for person in order if person in able), able)

    def confirm(self, decision: Decision, person: str) -> bool:
        if not self.is_to_be_confirmed(decision) or person not in self.list_confirmers(decision):
            return False
        decision.entered_by = set()
        self._enter_if_carried(decision)
        return True

    def get_result(self, decision: Decision) -> str:
        if decision.is_withdrawn or self.books.versions[decision].ended == WITHDRAWN:
            return "withdrawn"
        if not decision.closed:
            return "open"
        return "undetermined" if self.is_to_be_confirmed(decision) else self._get_counted(decision)

    def _get_counted(self, decision: Decision) -> str:
        results = {counted.result for _, counted in decision.counts}
        if len(results) > 1:
            return "undetermined"
        result = results.pop()
        if result == "tied" and (decision.casting or decision.meeting.is_closed):
            return "carried" if decision.casting == "for" else "lost"
        return "not-ratified" if decision.ratified is False else result

    def get_count(self, decision: Decision) -> Count | None:
        """Return the tally, unless it depends on a ruling that has not been given."""
        counts = {counted for _, counted in decision.counts}
        return counts.pop() if len(counts) == 1 else None

    def is_ruling_needed(self, decision: Decision, person: str) -> bool:
        results = {(*_without(assumed, person).values(), counted.result) for assumed, counted in decision.counts}
        return len(results) > len({result[:-1] for result in results})

    def give_casting_vote(self, decision: Decision, person: str, choice: str) -> bool:
        """Give the casting vote for or against, or decline it."""
        if self.get_result(decision) != "tied" or person != self.get_item_chair(decision.meeting, decision.matter):
            return False
        if self.get_rulings(decision.matter).get(person, MAY_VOTE) is None:
            return False  # The ruling on their own interest comes first.
        counted = (ballot for ballot in decision.ballots if not ballot.is_void)
        if choice == FOR and any(
            self._is_barred(decision.rulings_since_tie, vote.person, vote.seat) for vote in counted
        ):
            return False  # A ruling applies to all that follows it, and the tie includes a vote that it bars.
        decision.casting = choice
        self._enter_if_carried(decision)
        return True

    def was_carried(self, decision: Decision) -> bool:
        return self.get_result(decision) in ("carried", "not-ratified")

    def list_replacements(self, decision: Decision) -> list[Decision]:
        """List the later decisions on the same proposal."""
        commitment = self.books.get_commitment(decision)
        return [
            other for other in self.decisions[decision.number + 1 :] if self.books.get_commitment(other) is commitment
        ]

    def is_superseded(self, decision: Decision) -> bool:
        if decision.rescinds and any(
            self.was_carried(other) and not other.rescinds and self.books.versions[other].signed is not False
            for other in self.list_replacements(decision)
        ):
            return True
        return (
            bool(self.books.versions[decision].ended) or self.books.is_replaced(decision) or self.is_reopened(decision)
        )

    def is_reopened(self, decision: Decision) -> bool:
        return any(self.get_result(other) in ("open", "undetermined") for other in self.list_replacements(decision))

    def can_spend(self, decision: Decision) -> bool:
        """Spending that a meeting agreed without a vote in Slack waits for its receipts, which go at the close."""
        is_unannounced = decision.objectors is not None and not decision.meeting.is_closed
        return self.books.can_spend(decision) and not is_unannounced

    def list_waits(self, decision: Decision) -> set[str]:
        result = self.get_result(decision)
        if self.is_to_be_confirmed(decision):
            return {"confirmation"}
        if result != "carried":
            return {"tied": {"casting-vote"}, "undetermined": {"ruling"}}.get(result, set())
        waits = set()
        if decision.kind != ORDINARY and not decision.rescinds and not self.books.versions[decision].signed:
            waits.add("signature")
        if decision.channel == REMOTE and decision.ratified is None:
            waits.add("ratification")
        return waits

    # Meetings

    def add_item(self, matter: str) -> bool:
        self.items.append((next(self.clock), matter, True))
        return True

    def finish_item(self, matter: str, *, is_deferred: bool) -> bool:
        self.items.append((next(self.clock), matter, is_deferred))
        return True

    def open_meeting(self, attendance: dict[str, str], presiding: str) -> Meeting:
        self.meetings.append(Meeting(len(self.meetings), attendance, presiding, self.next_proxies, next(self.clock)))
        self.next_proxies, self.away = [], []
        return self.meetings[-1]

    def hand_over(self, matter: str, person: str) -> bool:
        """Hand the chair over for one item: to the Vice Chair if present, otherwise to any member who may take part."""
        meeting, rulings = self.meetings[-1], self.get_rulings(matter)
        free = {seat: name for seat, name in meeting.attendance.items() if not self._is_barred(rulings, name, seat)}
        vice_chair = self.committee.vice_chair
        is_vice_chair_free = vice_chair in free and free[vice_chair] == self.get_holder(vice_chair)
        if person not in ([free[vice_chair]] if is_vice_chair_free else free.values()):
            return False
        meeting.item_chairs[matter] = person
        return True

    def ratify(self, decision: Decision, votes: dict[str, str] | None) -> str | None:
        """Ask the meeting to ratify, by consensus or by these seats' votes and the free proxies in favour."""
        meeting = self.meetings[-1]
        if not self.is_due_for_ratification(decision) or decision.closed > meeting.opened:
            return None
        motion = Decision(-1, decision.matter, MEETING, decision.kind, meeting=meeting, is_ratification=True)
        if votes is None:
            motion.objectors = set()
        else:
            motion.ballots = [Ballot(meeting.attendance[seat], seat, choice) for seat, choice in votes.items()]
            motion.proxy_votes = {seat: FOR for seat in self.committee.voters if self.can_cast_free_proxy(motion, seat)}
        result = self._count(motion, self.get_rulings(decision.matter)).result
        if result in ("carried", "lost"):
            decision.ratified = result == "carried"
        if result == "lost":
            self.books.refuse_ratification(decision)
        return result

    def is_due_for_ratification(self, decision: Decision) -> bool:
        return "ratification" in self.list_waits(decision) and not self.is_superseded(decision)

    def close_meeting(self) -> bool:
        self.meetings[-1].is_closed = True
        return True

    def list_next_agenda(self) -> set[tuple[str, int | str]]:
        """List the decisions to ratify, by number, and the matters that come back or have not been reached."""
        agenda = {("ratify", decision.number) for decision in self.decisions if self.is_due_for_ratification(decision)}
        return agenda | {("item", matter) for _, matter, _ in self.items if self._is_item_waiting(matter)}

    def _is_item_waiting(self, matter: str) -> bool:
        if self.list_referrals(matter):
            return True
        time, _, is_waiting = next(event for event in reversed(self.items) if event[1] == matter)
        motion = next((decision for decision in reversed(self.list_decisions(matter)) if decision.meeting), None)
        if motion is None:
            return is_waiting
        result = self.get_result(motion)
        if any(motion.meeting.opened < meeting.opened < time for meeting in self.meetings):
            return is_waiting and not (motion.last_ruled > time and result in ("carried", "lost"))
        if any(
            self._is_left_inquorate(other, time)
            for other in self.list_decisions(matter)
            if other.meeting is motion.meeting
        ):
            return True
        if any(other.meeting is motion.meeting for other in self.list_referrals(matter, ("disputed",))):
            return False
        return (
            is_waiting
            if time > max(motion.closed or time, motion.last_ruled)
            else result not in ("carried", "lost", "tied")
        )

    def _is_left_inquorate(self, motion: Decision, finished: int) -> bool:
        """Return whether a ruling that came after its item was finished left a motion undecided."""
        is_inquorate = motion.last_ruled > finished and self.get_result(motion) == "inquorate"
        return is_inquorate and not self._is_taken_over(motion)

    # Money

    def change_budget(self, budget: str, amount: int) -> bool:
        self.budget.append((next(self.clock), budget, amount))
        return True

    def sum_granted(self, budget: str, before: int | None = None) -> int:
        return sum(amount for time, name, amount in self.budget if name == budget and (not before or time < before))

    def correct_action(self, mistake: Decision, amount: int, budget: str | None) -> Decision | None:
        correction = Decision(len(self.decisions), mistake.matter, URGENT, FINANCIAL, amount, mistake)
        if not self.books.correct_action(mistake, correction, amount, budget):
            return None
        correction.closed, correction.counts = next(self.clock), [({}, Count("carried"))]
        self.decisions.append(correction)
        return correction

    def _enter_if_carried(self, decision: Decision) -> None:
        """Tell the books of a result that has just become known."""
        if self.get_result(decision) != "carried":
            return
        if decision.rescinds:
            self.books.rescind(decision.rescinds)
        else:
            self.books.carry(decision)


def _find_original(decision: Decision) -> Decision:
    while earlier := decision.replaces or decision.rescinds:
        decision = earlier
    return decision


def _without(rulings: dict[str, str], person: str) -> dict[str, str]:
    return {name: ruling for name, ruling in rulings.items() if name != person}
