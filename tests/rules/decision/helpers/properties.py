from hypothesis import strategies as st

from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from tests.support.rules.bodies import FOR, cluster, pcpg, pmg

BODIES = st.sampled_from([cluster, pcpg, pmg])
CHOICES = st.sampled_from(list(Choice))


@st.composite
def facts(draw, body=None):
    """A body and any facts that its terms know, however unlikely."""
    terms = draw(BODIES)() if body is None else body()
    seats = [seat.id for seat in terms.seats]
    some = st.frozensets(st.sampled_from(seats), max_size=len(seats))
    few = st.frozensets(st.sampled_from(seats), max_size=2)
    alternates = draw(few)
    grantors = draw(st.lists(st.sampled_from(seats), max_size=3, unique=True))
    voting = draw(st.lists(st.sampled_from([*seats, *sorted(terms.attendee_ids)[:2]]), unique=True))
    return terms, Record(
        decision_class=draw(st.sampled_from(sorted(terms.classes))),
        channel=draw(st.sampled_from([Channel.MEETING, Channel.MEETING, Channel.REMOTE, Channel.URGENT])),
        attempt=draw(st.integers(1, 3)),
        decided_by=draw(st.sampled_from(seats)),
        vacant=draw(few),
        present=draw(some),
        alternates=tuple(
            Alternate(seat=seat, notified=draw(st.booleans()), cleared=draw(st.booleans()))
            for seat in sorted(alternates)
        ),
        presiding=draw(st.none() | st.sampled_from(seats)),
        recused=draw(few),
        proxies=tuple(
            Proxy(grantor=seat, holder=draw(st.sampled_from(seats)), instruction=draw(st.none() | CHOICES))
            for seat in grantors
        ),
        objections=draw(st.none() | few),
        ballots=tuple(
            Ballot(
                seat=seat,
                choice=draw(st.sampled_from([FOR, FOR, Choice.AGAINST, Choice.ABSTAIN])),
                capacity=Capacity.ALTERNATE if seat in alternates else Capacity.SELF,
            )
            for seat in voting
        ),
        casting=draw(st.none() | CHOICES),
        signed=draw(st.none() | st.booleans()),
        ratified=draw(st.none() | st.booleans()),
    )
