from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, MeetingVote, Ruling
from storage.facts import (
    Body,
    Conflict,
    DecisionState,
    LodgedProxy,
    Meeting,
    Nomination,
    OfferState,
    Ratification,
    Signature,
)
from tests.support.storage.acting import (
    AT,
    BODY,
    DECISION,
    FAR,
    SEATS,
    TEAM,
    Cast,
    Do,
    act,
    ask,
    cast,
    close,
    do,
    found_body,
    open_decision,
)


async def test_a_conflict_and_its_ruling(voting):
    first = Conflict(
        team=TEAM,
        id="K2",
        decision=DECISION,
        seat="m1",
        declared_by="U1",
        kind="financial",
        nature="I sell vans.",
        declared_at=AT,
    )
    second = replace(first, id="K1")
    await do(voting, lambda tx: (tx.add(first), tx.add(second)))
    await do(voting, lambda tx: tx.rule_conflict("K2", Ruling.WITHDRAW, "U0", AT))
    ruled = replace(first, ruling=Ruling.WITHDRAW, ruled_by="U0", ruled_at=AT)
    assert await ask(voting, lambda tx: tx.get(Conflict, "K2")) == ruled
    assert await ask(voting, lambda tx: tx.conflicts(DECISION)) == (ruled, second)


async def test_nominations_by_body_and_by_decision(voting):
    once = Nomination(
        team=TEAM,
        id="N2",
        body=BODY,
        decision=DECISION,
        seat="m1",
        person="U40",
        nominated_by="U1",
        nominated_at=AT,
    )
    standing = replace(once, id="N1", decision=None, seat="m2")
    await do(voting, lambda tx: (tx.add(once), tx.add(standing)))
    await do(voting, lambda tx: tx.update(Nomination, "N2", state=OfferState.ACCEPTED, answered_at=AT))
    accepted = replace(once, state=OfferState.ACCEPTED, answered_at=AT)
    assert await ask(voting, lambda tx: tx.get(Nomination, "N2")) == accepted
    assert await ask(voting, lambda tx: tx.nominations(body=BODY)) == (accepted, standing)
    assert await ask(voting, lambda tx: tx.nominations(decision=DECISION)) == (accepted,)
    assert await ask(voting, lambda tx: tx.nominations(body=BODY, decision="D9")) == ()


async def test_proxies_in_the_order_in_which_they_were_lodged(voting):
    first = LodgedProxy(
        team=TEAM,
        id="P2",
        decision=DECISION,
        grantor="m1",
        holder="m2",
        holder_person="U2",
        instruction=Choice.AGAINST,
        lodged_by="U1",
        lodged_at=AT,
    )
    second = replace(first, id="P1", grantor="m3", instruction=None)
    await do(voting, lambda tx: (tx.add(first), tx.add(second)))
    await do(voting, lambda tx: tx.answer_proxy("P1", OfferState.DECLINED, AT))
    declined = replace(second, state=OfferState.DECLINED, answered_at=AT)
    assert await ask(voting, lambda tx: tx.proxies(DECISION)) == (first, declined)
    assert await ask(voting, lambda tx: tx.get(LodgedProxy, "P1")) == declined


async def test_signatures_meetings_and_ratifications(voting):
    signed = Signature(team=TEAM, decision=DECISION, person="U60", signed=False, reason="No quote.", at=AT)
    later = replace(signed, signed=True, reason="")
    meetings = [
        Meeting(team=TEAM, id=f"M{n}", body=BODY, kind="ordinary", held_at=AT + timedelta(days=days))
        for n, days in enumerate((20, 10, 30))
    ]
    vote = MeetingVote(present=("m1", "m2"), acting=("m2",), abstained=("m1",), vacant=("m3",))
    ratified = Ratification(
        team=TEAM, decision=DECISION, meeting="M1", ratified=True, recorded_by="U0", note="Minute 4", at=AT, vote=vote
    )
    assert await ask(voting, lambda tx: (tx.signature(DECISION), tx.ratification(DECISION))) == (None, None)
    await do(voting, lambda tx: (tx.add(signed), tx.add(later)))
    await do(voting, lambda tx: [tx.add(meeting) for meeting in meetings])
    await do(
        voting,
        lambda tx: (tx.add(replace(ratified, ratified=False, vote=None)), tx.add(ratified)),
    )
    assert await ask(voting, lambda tx: tx.signature(DECISION)) == later
    assert await ask(voting, lambda tx: tx.ratification(DECISION)) == ratified
    assert [found.id for found in await ask(voting, lambda tx: tx.meetings(BODY))] == ["M1", "M0", "M2"]
    after = await ask(voting, lambda tx: tx.meetings(BODY, after=AT + timedelta(days=10)))
    assert after == (meetings[0], meetings[2])
    assert await ask(voting, lambda tx: tx.meeting("M2")) == meetings[2]


def names(found, team):
    """Whether anything of this workspace is in it: by its whole name, for hours are written T20 too."""
    return f"'{team}'" in repr(found) or f'"{team}"' in repr(found)


async def test_two_workspaces_with_equal_data_know_nothing_of_each_other(voting):
    other = {"team": "T2"}
    await voting.run(found_body, Do(act=act(**other)))
    await voting.run(open_decision, Do(act=act(**other)))
    vote = {"seat": "m1", "choice": Choice.AGAINST}
    answer = await voting.run(cast, Cast(act=act("U1", "same", team="T2"), **vote))
    mine = await voting.run(cast, Cast(act=act("U1", "same"), seat="m1"))
    assert (answer.choice, mine.choice) == (Choice.AGAINST, Choice.FOR)
    await voting.run(lambda tx, _: tx.update(Body, BODY, channel="C2"), Do(act=act(**other)))
    await voting.run(lambda tx, _: tx.appoint(BODY, "m1", "U99"), Do(act=act(**other)))
    await voting.run(close, Do(act=act(**other)))

    def everything(tx):
        found = (tx.body(BODY), tx.bodies(), tx.holders(BODY), tx.decision(DECISION), tx.decisions())
        more = (
            tx.ballots(DECISION),
            tx.electorate(DECISION),
            tuple(tx.audit(BODY)),
            tx.people(SEATS),
            tx.seats_of("U99"),
        )
        return (*found, *more)

    theirs = await voting.read(lambda tx, _: everything(tx), Do(act=act(**other)))
    ours = await ask(voting, everything)
    assert not names(ours, "T2")
    assert not names(theirs, TEAM)
    assert ours[0].channel == "C1"
    assert ours[2]["m1"] == "U1"
    assert ours[3].state is DecisionState.OPEN
    assert [one.choice for one in ours[5]] == [Choice.FOR]
    assert [one.choice for one in theirs[5]] == [Choice.AGAINST]
    assert {team for team, _ in await voting.due(FAR)} == {TEAM}
    with pytest.raises(ValueError, match="workspace"):
        await do(voting, lambda tx: tx.add(Body(team="T2", id="B2", key="x", name="x", channel="x", terms="x")))
    assert not names(await ask(voting, everything), "T2")
