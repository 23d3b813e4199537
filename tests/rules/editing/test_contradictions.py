"""A change is refused if it contradicts the rest of the terms."""

from dataclasses import replace

import pytest

from tests.rules.editing.sections import cite, vary_own
from tests.support.rules.editing.editing import change, load, read, refuse, start_own


def test_a_fault_that_was_already_there_does_not_stop_another_change():
    assert refuse(start_own(), "quorum", least="9") == ("least", "quorum-never-met")
    written = vary_own(quorum={"to_meet": cite(count="present", at_least=9)})
    assert read(change(written, "majority", tie="casting")).tie.casting_vote


def test_a_role_that_must_agree_to_chairs_action_cannot_be_removed():
    written = change(start_own(voters="Chair\nTreasurer\n6 x Member"), "urgent", taker="chair", agreeing="treasurer")
    assert refuse(written, "members", voters="Chair\n6 x Member") == ("voters", "conflicts")


def test_the_members_cannot_be_fewer_than_a_quorum_that_was_filled_in():
    written = replace(load("cluster"), fill={**load("cluster").fill, "quorum": 6})
    assert refuse(written, "members", voters="Cluster Lead\n4 x Member") == ("voters", "detail-conflicts")


@pytest.mark.parametrize("taker", ["if-away", "officers"])
def test_a_vice_chair_cannot_both_take_chairs_action_and_agree_to_it(taker):
    written = start_own(voters="Chair\nVice Chair\n6 x Member")
    assert refuse(written, "urgent", taker=taker, agreeing="vice-chair") == ("agreeing", "agrees-with-self")


def test_the_chair_cannot_also_be_the_vice_chair():
    assert refuse(start_own(), "members", vice_chair="chair") == ("vice-chair", "same-officer")


def test_the_role_of_an_officer_who_is_not_on_the_form_cannot_be_removed():
    roles = ("bursar", "dean", "warden")
    written = vary_own(
        seats=[*start_own().data["seats"], *({"id": role, "title": role.title()} for role in roles)],
        offices=[*start_own().data["offices"], *({"office": "alternate-chair", "seat": role} for role in roles)],
    )
    assert refuse(written, "members", voters="Chair\n7 x Member\nBursar\nDean") == ("voters", "officer-removed")
