"""The rules that Quorate was built for can each be chosen on a form. Thresholds are worked out from the answers."""

from copy import deepcopy
from datetime import UTC, date, datetime
from functools import cache

import pytest

from bot.rules.calendar.duties import from_calendar
from bot.rules.calendar.notice import check_notice
from bot.rules.editing.edit import Written, list_unset, separate_limits
from bot.rules.editing.examples import list_faults
from bot.rules.editing.procedure import is_agreement_rule
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Channel, Choice, Proxy, Record
from bot.text import words
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own, summarise, vote

REMOTE, URGENT = Channel.REMOTE, Channel.URGENT
PARTNERS = "Chair / Council\nDirector / Council\nManager / Council\nNurse / Health\nVolunteer / Charity"


@cache
def vary_cluster():
    """Ten members, two thirds over £5,000, and ten days' notice."""
    roles = get_answers(load("cluster"), "members")["voters"].split("\n")
    written = change(load("cluster"), "members", voters="\n".join(roles[:10]))
    written = change(written, "spending", larger="over", amount="£5,000", share="two-thirds")
    return change(written, "notice", days__additional="10")


def act(written, pounds, **more):
    terms = read(written)
    kind = next(kind.id for kind in terms.classes.values() if kind.financial)
    record = Record(decision_class=kind, channel=URGENT, decided_by=terms.chair, cost_pence=round(pounds * 100), **more)
    return summarise(decide(terms, record))


@pytest.mark.parametrize("channel", [Channel.MEETING, REMOTE])
@pytest.mark.parametrize(("pounds", "needed"), [(4999, 6), (5000, 6), (5000.01, 7), (5001, 7)])
def test_a_varied_cluster_needs_two_thirds_over_its_threshold(channel, pounds, needed):
    written = vary_cluster()
    assert summarise(vote(written, needed - 1, 11 - needed, pounds=pounds, channel=channel)) == ("lost",)
    outcome = vote(written, needed, 10 - needed, pounds=pounds, channel=channel)
    assert (outcome.result, "signature" in outcome.waiting_for) == ("carried", True)


def test_a_varied_cluster_keeps_its_signatory_tasks_and_role_ids():
    before, after = read(load("cluster")), read(vary_cluster())
    assert after.signature == before.signature
    assert [duty.name for duty in after.duties] == [duty.name for duty in before.duties]
    assert [seat.id for seat in after.seats] == [seat.id for seat in before.seats][:10]
    assert {duty.name: duty.owner for duty in after.duties}["call-for-items"] == "secretariat"
    assert (after.fill["members"], after.open_blanks) == (10, ())
    assert summarise(vote(vary_cluster(), 6, 4, pounds=5001, decision_class="planned", vote_called=True)) == ("lost",)


def test_a_role_that_is_renamed_or_moved_keeps_its_id():
    roles = get_answers(load("cluster"), "members")["voters"].replace("Dental Collaborative Lead", "Dentist")
    terms = read(
        change(
            load("cluster"),
            "members",
            voters=roles.replace("\nCluster Development Manager", ""),
            voteless="Cluster Development Manager\n2 x Observer",
        )
    )
    assert (terms.seat("dental").title, terms.seat("development-manager").votes) == ("Dentist", False)
    assert (len(terms.seats), len(terms.voters)) == (14, 11)


def test_a_committee_without_a_model_must_answer_four_forms():
    assert list_unset(load("nothing").data) == ("members", "quorum", "majority", "notice", "place")
    assert refuse(load("nothing"), "quorum") == ("share", "no-quorum")
    assert list_unset(change(start_own(), "notice").data) == ()


@pytest.mark.parametrize(
    ("present", "absent", "result"), [(3, (), "inquorate"), (4, (), "carried"), (7, ("chair",), "inquorate")]
)
def test_a_two_part_quorum(present, absent, result):
    written = change(start_own(), "quorum", needs="chair", meet_least="3")
    assert vote(written, present, absent=absent).result == result
    assert read(written).quorum_to_meet.condition.number == 3


@pytest.mark.parametrize(("members", "quorum"), [(4, 2), (7, 2), (8, 3), (10, 3), (11, 4), (40, 13)])
def test_a_quorum_nearest_to_a_third(members, quorum):
    written = change(start_own(voters=f"Chair\n{members - 1} x Trustee"), "quorum", share="nearest-third", least="2")
    assert [vote(written, present).result for present in (quorum - 1, quorum)] == ["inquorate", "carried"]
    assert get_answers(written, "quorum")["share"] == "nearest-third"


def test_three_quarters_for_spending_with_a_signatory():
    written = change(start_own(), "spending", larger="always", share="three-quarters", base="members", signatory="own")
    assert [summarise(vote(written, count, 8 - count, pounds=1)) for count in (5, 6)] == [
        ("lost",),
        ("carried", "signature"),
    ]
    assert summarise(vote(written, 5, 3)) == ("carried",)


def test_one_vote_for_each_organisation():
    written = change(start_own(voters=PARTNERS), "members", unit="organisation")
    assert summarise(vote(written, 3, 2)) == ("lost",)
    assert summarise(vote(written, 3, 1, absent=("chair",))) == ("carried",)
    assert vote(change(written, "quorum", needs="organisations"), 4).result == "inquorate"


@pytest.mark.parametrize(("against", "attempt", "result"), [(0, 1, "carried"), (1, 1, "referred"), (1, 2, "disputed")])
def test_unanimity_with_referral(against, attempt, result):
    written = change(start_own(), "majority", share="all", base="present", failure="returns")
    assert vote(written, 8 - against, against, attempt=attempt).result == result


@pytest.mark.parametrize(
    ("in_favour", "against", "result"), [(3, 1, "lost"), (4, 0, "lost"), (4, 4, "lost"), (5, 0, "carried")]
)
def test_a_written_resolution_needs_more_than_half_of_all_members(in_favour, against, result):
    written = change(change(start_own(), "majority", tie="casting"), "remote", carries="half", starters="chair")
    assert vote(written, in_favour, against, channel=REMOTE, presiding="chair", casting=Choice.FOR).result == result


@pytest.mark.parametrize(("in_favour", "result"), [(25, "lost"), (26, "carried"), (27, "carried")])
def test_a_written_resolution_of_51_members_needs_26(in_favour, result):
    written = change(start_own(voters="Chair\n50 x Member"), "remote", carries="half", starters="chair")
    assert vote(written, in_favour, 51 - in_favour, channel=REMOTE).result == result


def test_half_of_all_members_is_not_enough_for_spending_that_needs_more():
    written = change(start_own(), "remote", carries="half", starters="chair", ratified="yes")
    written = change(written, "spending", larger="at_least", amount="1000", share="three-quarters", base="members")
    results = [summarise(vote(written, 5, pounds=pounds, channel=REMOTE)) for pounds in (999, 1000)]
    assert results == [("carried", "ratification"), ("lost",)]
    assert get_answers(written, "remote")["carries"] == "half"


@pytest.mark.parametrize("limit", [500, 1000, 2000])
def test_chairs_action_stops_at_its_limit_whatever_the_spending_threshold(limit):
    written = change(start_own(), "urgent", taker="chair", limit=str(limit), ratified="yes")
    written = change(written, "spending", larger="over", amount="1000", share="three-quarters", base="members")
    assert act(written, limit) == ("carried", "ratification")
    assert "carried" not in {act(written, pounds)[0] for pounds in (limit + 0.01, 9000)}
    assert [vote(written, 5, 3, pounds=pounds).result for pounds in (1000, 1001, 2001)] == ["carried", "lost", "lost"]
    assert act(change(written, "urgent", limit=""), 9000)[0] == "carried"


def test_chairs_action_waits_for_everyone_who_must_agree():
    written = start_own(voters="Chair\nTreasurer\nSecretary\n2 x Member")
    written = change(written, "urgent", taker="chair", agreeing="treasurer,secretary")
    assert act(written, 10, rules_met=frozenset({"agreement-treasurer"})) == ("undetermined", "confirmation")
    assert act(written, 10, rules_met=frozenset({"agreement-treasurer", "agreement-secretary"})) == ("carried",)


def test_notice_without_sundays_and_the_place():
    written = change(start_own(), "notice", days__ordinary="3", counting="no-sundays", callers="member")
    terms = read(change(written, "place", holidays="Scotland", time_zone="dublin"))
    assert (terms.meetings.kinds["ordinary"].working_days, len(terms.meetings.week)) == (3, 6)
    assert (terms.holidays, terms.time_zone, terms.meetings.kinds["extraordinary"].called_by) == (
        "Scotland",
        "Europe/Dublin",
        ("member",),
    )


def test_left_over_sentences_become_rules_or_plain_guidance():
    left = ("9 Spending needs the treasurer's signature.", "12 The accounts are audited.")
    data = {**start_own().data, "guidance": [{"title": "Left to people", "points": list(left)}]}
    written = change(Written(data=data, left=left), "left", applies__0="spending", applies__1="no")
    assert written.data["guidance"] == [{"title": "Other rules", "points": [left[1]]}]
    assert [summarise(vote(written, 8, pounds=pounds)) for pounds in (0, 1)] == [
        ("carried",),
        ("undetermined", "confirmation"),
    ]


@pytest.mark.parametrize(
    ("topic", "answers", "error"),
    [
        ("quorum", {"least": "9"}, ("least", "quorum-never-met")),
        ("quorum", {"meet_least": "5"}, ("meet-least", "meeting-needs-more")),
        ("quorum", {"least": "four"}, ("least", "number")),
        ("quorum", {"share": "no"}, ("share", "no-quorum")),
        ("spending", {"larger": "over", "share": "two-thirds"}, ("amount", "no-amount")),
        ("spending", {"larger": "over", "amount": "$500", "share": "two-thirds"}, ("amount", "other-currency")),
        ("spending", {"amount": "500", "share": "two-thirds"}, ("larger", "when-larger")),
        ("spending", {"larger": "always"}, ("share", "not-larger")),
        ("members", {"voters": "8 x Member"}, ("voters", "no-chair")),
        ("members", {"voters": "Treasurer\n7 x Member"}, ("chair", "officer-removed")),
        ("members", {"voters": "Chair\nChair"}, ("voters", "role-twice")),
        ("members", {"unit": "organisation"}, ("voters", "no-organisation")),
        ("remote", {"carries": "same", "starters": ""}, ("starters", "no-starter")),
        ("urgent", {"limit": "500"}, ("taker", "not-allowed")),
        ("place", {"time_zone": "Mars"}, ("time_zone", "time-zone")),
    ],
)
def test_an_answer_that_makes_no_sense_is_refused_on_its_field(topic, answers, error):
    assert refuse(start_own(), topic, **answers) == error


def test_a_change_is_refused_if_it_breaks_another_rule():
    assert (
        refuse(change(start_own(), "quorum", least="8"), "members", voters="Chair\n6 x Member")[1] == "quorum-never-met"
    )
    assert refuse(load("cluster"), "majority", share="all")[1] == "spending-needs-fewer"


def test_a_chair_who_only_breaks_ties_is_not_one_of_the_votes_that_a_rule_can_reach():
    data = deepcopy(load("cluster").data)
    data["classes"].append(
        {"id": "special", "title": "Special", "financial": False, "vote": {"clause": "9", "words": "Twelve in favour."}}
    )
    data["classes"][-1]["vote"]["rule"] = {"count": "for", "at_least": 12}

    def list_unreachable():
        return [facts["members"] for name, facts in list_faults(read(Written(data=data))) if name == "vote-never-met"]

    assert list_unreachable() == []
    data["tie"] |= {"casting_vote": True, "only_vote": True}
    assert list_unreachable() == [11]


def test_a_limit_on_chairs_action_is_told_apart_from_the_bands_that_hold_it():
    plain = start_own()
    terms, limits = separate_limits(change(plain, "urgent", taker="chair", limit="500"))
    assert (list(terms.classes), limits.urgent) == (["ordinary", "spending"], 500)
    assert separate_limits(plain)[1].urgent is None


@pytest.mark.parametrize(("in_favour", "result"), [(2, "lost"), (3, "carried")])
def test_a_majority_of_those_present_leaves_out_absent_and_non_voting_members(in_favour, result):
    written = change(start_own(), "members", voteless="2 x Adviser")
    written = change(change(written, "quorum", share="third"), "majority", base="present")
    present = frozenset({"chair", *(f"member-{number}" for number in range(1, 5)), "adviser-1", "adviser-2"})
    assert get_answers(written, "majority")["base"] == "present"
    assert summarise(vote(written, in_favour, 1, present=present)) == (result,)


def test_organisations_need_a_share_of_the_organisations_present():
    written = change(
        start_own(voters="Chair / Council\nMember / Council\nDirector / Health Board"), "members", unit="organisation"
    )
    outcome = vote(change(written, "majority", base="present"), 2)
    assert (outcome.result, outcome.needed, outcome.base) == ("carried", 1, 1)


@pytest.mark.parametrize(
    ("roles", "chair"),
    [
        ("Treasurer\nVice Chairperson\nChairperson", "Chairperson"),
        ("President\n4 x Fellow", "President"),
        ("Vice Chair\nChair of Trustees", "Chair of Trustees"),
    ],
)
def test_a_first_list_of_roles_need_not_have_the_word_chair(roles, chair):
    terms = read(start_own(voters=roles))
    assert terms.seat(terms.chair).title == chair


@pytest.mark.parametrize(("title", "is_kept"), [("Honorary Treasurer", True), ("Patient representative", False)])
def test_only_a_similar_title_keeps_its_member(title, is_kept):
    written = change(start_own(voters="Chair\nTreasurer\n3 x Member"), "members", voters=f"Chair\n{title}\n3 x Member")
    assert ("treasurer" in read(written).seat_ids) is is_kept


def test_only_the_form_for_chairs_action_makes_a_rule_of_agreement():
    written = change(start_own(voters="Chair\nTreasurer\n3 x Member"), "urgent", taker="chair", agreeing="treasurer")
    written = change(written, "confirmed", words="The landlord must agree.", applies="urgent")
    assert [is_agreement_rule(rule) for rule in read(written).unchecked] == [True, False]


def test_deputies_and_proxies_are_allowed_and_withdrawn_separately():
    written = change(start_own(), "deputies", deputies="counted", proxies="two")
    terms = read(written)
    assert (terms.alternates.votes, terms.alternates.counts_as_present, terms.proxies.per_holder) == (False, True, 2)
    terms = read(change(written, "deputies", deputies="no"))
    assert (terms.alternates, terms.proxies.per_holder) == (None, 2)
    assert read(change(written, "deputies", proxies="no")).proxies is None


def test_the_powers_of_an_absent_chairs_deputy_are_narrowed_withdrawn_and_given_back():
    narrowed = change(load("cluster"), "deputies", chair_away="yes")
    assert read(narrowed).chairs_deputy.named_by_members is False
    withdrawn = change(narrowed, "deputies", chair_away="no")
    assert read(withdrawn).chairs_deputy is None
    assert read(change(withdrawn, "deputies", chair_away="members")).chairs_deputy.named_by_members
    assert read(change(load("cluster"), "deputies", deputies="no")).chairs_deputy is None


def test_a_deadline_is_changed_added_or_removed_and_the_other_tasks_stay():
    before = {duty.name: duty for duty in read(load("cluster")).duties}
    after = {duty.name: duty for duty in read(change(load("cluster"), "tasks", papers="7", minutes="")).duties}
    assert (after["papers"].due.clear_days_before, after["papers"].owner) == (7, before["papers"].owner)
    assert {name for name in before if before[name] != after.get(name)} == {"papers", "minutes"}
    assert "minutes" not in after
    assert [duty.due.days_after for duty in read(change(start_own(), "tasks", minutes="10")).duties] == [10]


@pytest.mark.parametrize(("number", "is_allowed"), [("0", False), ("1", True), ("104", True), ("105", False)])
def test_a_committee_can_meet_every_so_many_weeks(number, is_allowed):
    answers = {"frequency": number, "frequency_unit": "every_weeks"}
    if is_allowed:
        assert read(change(start_own(), "tasks", **answers)).meetings.rhythm.every_weeks == int(number)
    else:
        assert refuse(start_own(), "tasks", **answers) == ("frequency", "number")


def test_who_can_call_a_meeting_changes_without_its_notice():
    terms = read(change(load("cluster"), "notice", callers="chair,member"))
    assert {(kind.called_by, kind.notice) for kind in terms.meetings.kinds.values()} == {
        (("chair", "member"), 5),
        (("chair", "member"), 7),
    }
    assert refuse(load("cluster"), "notice", callers="") == ("callers", "unanswered")


@pytest.mark.parametrize(("in_favour", "result"), [(3, "lost"), (4, "carried")])
def test_a_majority_of_those_present_counts_proxies_whichever_was_chosen_first(in_favour, result):
    """Five attend, and two more are against by proxy, so four are needed."""
    proxies = tuple(Proxy(grantor=f"member-{n + 5}", holder=f"member-{n}", instruction=Choice.AGAINST) for n in (1, 2))
    for written in (
        change(change(start_own(), "majority", base="present"), "deputies", proxies="one"),
        change(change(start_own(), "deputies", proxies="one"), "majority", base="present"),
    ):
        assert summarise(vote(written, in_favour, 5 - in_favour, proxies=proxies)) == (result,)


@pytest.mark.parametrize("threshold", ["400", "1000", "5000"])
@pytest.mark.parametrize("urgent", ["", "400", "1000", "5000"])
def test_spending_above_the_committees_own_limit_is_held_whatever_the_other_amounts(threshold, urgent):
    written = change(start_own(), "spending", limit="1,000")
    written = change(written, "urgent", taker="chair", limit=urgent)
    written = change(written, "spending", larger="over", amount=threshold, share="three-quarters")
    results = [summarise(vote(written, 8, pounds=pounds)) for pounds in (0, 999.99, 1000, 1000.01, 9000)]
    assert results == [("carried",)] * 3 + [("undetermined", "confirmation")] * 2
    assert summarise(vote(written, 5, 3, pounds=9000, rules_met=frozenset({"own-limit"}))) == ("lost",)
    assert summarise(vote(written, 8, pounds=9000, rescinds=True)) == ("carried",)
    assert (get_answers(written, "spending")["limit"], get_answers(written, "urgent")["limit"]) == ("1000", urgent)
    assert summarise(vote(change(written, "spending", limit=""), 8, pounds=9000)) == ("carried",)


def test_removing_the_rule_about_the_committees_own_limit_removes_its_band():
    written = change(start_own(), "spending", limit="1000")
    assert [rule.words for rule in read(written).unchecked] == [
        "Spending over £1,000 needs approval from outside this committee."
    ]
    assert list(read(change(written, "confirmed:own-limit", words="")).classes) == ["ordinary", "spending"]


def test_a_task_can_recur_every_six_weeks():
    task = {"name": "fire-check", "title": "Check the alarms", "clause": "9", "due": {"every_weeks": 6}}
    terms = read(Written(data={**start_own().data, "duties": [task]}))
    due = from_calendar(terms, date(2027, 2, 15), date(2027, 5, 10), adopted=date(2027, 1, 4), chair_since=None)
    assert [entry.on for entry in due] == [date(2027, 2, 15), date(2027, 3, 29), date(2027, 5, 10)]


def test_notice_without_sundays_is_not_called_working_days():
    terms = read(change(start_own(), "notice", days__ordinary="3", counting="no-sundays"))
    given, held = (datetime(2027, 3, day, 10, tzinfo=UTC) for day in (8, 11))
    error = words().field_error(check_notice(terms, kind="ordinary", given=given, held=held), terms)
    assert "need 3 clear days’ notice, without Sundays or public holidays" in error


def test_a_signatory_can_be_taken_away_again():
    signed = change(start_own(), "spending", larger="always", share="three-quarters", base="members", signatory="own")
    unsigned = change(signed, "spending", signatory="no")
    assert any(kind.needs_signature for kind in read(signed).classes.values())
    assert not any(kind.needs_signature for kind in read(unsigned).classes.values())
    assert "signature" not in unsigned.data
