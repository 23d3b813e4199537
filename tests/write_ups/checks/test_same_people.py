"""The screens and the record have the people who were in the room, on a ratification as on a motion."""

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.checks.same_people import compare
from tests.write_ups.people.expected import count_hands
from tests.write_ups.people.rooms import CLUSTER_LEADS, SECRETARY, Room, make_room

SEEDS = (7, 11, 12, 13, 15, 18, 21, 34, 54, 68, 134)
"""Between them, these have every case in `find_cases`."""


def find_cases(room: Room) -> dict[str, bool]:
    vote, without = count_hands(room), count_hands(room, has_added=False)
    status = room.added.status if room.added and vote != without else ""
    change = room.change.kind if room.change else ""
    is_decisive = vote.is_carried and not without.is_carried
    replaces_proxy = bool(status and room.proxy and room.proxy.seat == room.added.seat)
    leads = {vote.hands[who] for seat, who in room.members.items() if seat in CLUSTER_LEADS and who in vote.hands}
    regulars = {row.person for row in room.deputies if row.status == "named" and not row.member_arrives} & room.present
    cases = {
        **{f"decisive deputy, {kind}": is_decisive and status == kind for kind in ("confirmed", "denied", "silent")},
        **{f"deputy and proxy, {kind}": replaces_proxy and status == kind for kind in ("confirmed", "denied")},
        **{f"member {kind}": change == kind for kind in ("backdated", "replaced")},
        "deputy denied after a clear result": status == "denied" and vote.is_carried and without.is_carried,
        "attendee deputises": bool(regulars - {*room.members.values()}),
        "member deputises": bool(regulars & {*room.members.values()}),
        "member takes over": any(deputy.member_arrives for deputy in room.deputies),
        "ruled out, then moved": change == "moved" and room.members[room.change.seat] == room.ruled_out,
        "absent secretary": SECRETARY in room.apologies,
        "second Chair": room.chair != room.members[room.committee.chair],
        "divided Cluster Leads": len(leads) > 1,
        "carried by casting vote": vote.is_tied and vote.is_carried,
        "quorum lost during the meeting": status == "denied" and room.answers_early and not without.is_quorate,
        "live": not room.is_late,
    }
    return {name: is_met and vote.is_quorate for name, is_met in cases.items()} | {"not quorate": not vote.is_quorate}


@pytest.mark.parametrize("seed", [*SEEDS, *in_long_tier([seed for seed in range(60) if seed not in SEEDS])])
def test_the_record_has_the_storys_own_people(seed):
    assert compare(make_room(seed)) == {}


def test_the_chosen_seeds_have_every_case():
    stories = [find_cases(make_room(seed)) for seed in SEEDS]
    assert [case for case in stories[0] if not any(story[case] for story in stories)] == []
