"""Signing or stopping a decision that is not in force commits no money."""

from datetime import UTC, datetime

from bot.rules.ledger import Signing, State, Stop, Version, build_ledger

CARRIED, STOPPED, SIGNED = (datetime(2027, 1, day, tzinfo=UTC) for day in (1, 2, 3))


def withdraw(**facts):
    return Version(decision="A", cost=6000, needs_signature=True, stop=Stop(STOPPED, State.WITHDRAWN), **facts)


def test_a_proposal_withdrawn_before_it_is_carried_has_no_line():
    assert [line for account in build_ledger([withdraw(carried_at=None)]) for line in account.lines] == []


def test_a_signature_does_not_revive_a_withdrawn_decision():
    (account,) = build_ledger([withdraw(carried_at=CARRIED, signings=(Signing(SIGNED, signed=True),))])
    assert account.pence == 0
    assert [line.state for line in account.lines] == [State.WITHDRAWN]
