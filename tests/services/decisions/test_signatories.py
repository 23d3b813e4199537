"""Who signs for public money is chosen by those whose office it is, and by nobody for a decision of their own."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.bodies.appointments import Appointed, AppointmentEnded
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.briefs.setup import DraftsQuery, bodies_in_charge_of
from bot.services.decisions.signature import Signed
from bot.services.setup.activation import SubmitDraft, submit_draft
from bot.services.setup.people import NameOfficers, name_officers
from tests.services.bodies.helpers.appointing import day, end, give, settled
from tests.services.decisions.helpers.signatories import LEAD, OFFICE, asked, names
from tests.services.duties.owing import owed
from tests.support.services.bodies.founding import ready
from tests.support.services.meetings.following import carried, signs
from tests.support.services.world import CHANNEL, COLLEAGUE, OTHER, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

PLANNER, CLERK = "U71", "U72"
URGENT = {"channel": Channel.URGENT, "reason": "The fridge has failed", "date": "", "time": ""}


async def planning_group(world, chair=PLANNER, clerk=CLERK):
    """The group whose office the cluster's signatory is, in the same workspace."""
    people = {"seats": {"lead": chair}, "attendees": {}, "officers": {"secretariat": (clerk,)}, "meetings": ()}
    await world.adopt(key="pcpg", name="Planning Group", channel="C0PCPG", **people)


async def test_the_signatory_is_named_by_those_in_charge_of_the_body_whose_office_it_is(either):
    await planning_group(either)
    for by in (LEAD, SECRETARY):
        finding = refused(await names(either, by), "signatory-named-elsewhere", "3.2.4")
        assert (finding.facts["body"], finding.facts["people"]) == ("Planning Group", (PLANNER, CLERK))
    refused(await names(either, PEOPLE["gp"]), "not-in-charge")
    assert await either.look(lambda tx: tx.officers(either.body, "signatory")) == (SIGNATORY,)
    assert isinstance(await names(either, CLERK), Appointed)
    assert isinstance(await names(either, PLANNER, COLLEAGUE), Appointed)


async def test_a_planning_group_that_is_not_the_parent_names_no_signatory(world):
    await planning_group(world)
    await world.do(name_parent, NameParent, LEAD, body=world.body, parent="", name="Powys Planning Group", email="")
    refused(await names(world, CLERK), "not-in-charge")
    assert {one.key for one in await world.ask(bodies_in_charge_of, DraftsQuery, CLERK, signatories=True)} == {"pcpg"}
    assert isinstance(await names(world, LEAD), Appointed)


async def test_a_chosen_parent_names_the_signatory_whatever_its_short_name(world):
    await planning_group(world)
    people = {"seats": {"lead": COLLEAGUE}, "attendees": {}, "officers": {}, "meetings": ()}
    north = await world.adopt(key="north", name="North Planning Group", channel="C0NORTH", **people)
    await world.do(name_parent, NameParent, LEAD, body=world.body, parent=north.body, name="", email="")
    refused(await names(world, PLANNER), "not-in-charge")
    assert refused(await names(world, LEAD), "signatory-named-elsewhere").facts["body"] == "North Planning Group"
    assert isinstance(await names(world, COLLEAGUE), Appointed)


async def test_a_draft_with_a_parent_outside_slack_names_its_own_signatory(world):
    draft = await ready(world)
    await planning_group(world)
    officers = {"secretariat": (SECRETARY,), "signatory": (OTHER,)}
    above = {"parent": "", "name": "Powys Planning Group", "email": ""}
    await world.do(name_officers, NameOfficers, SECRETARY, draft=draft, officers=officers, above=above)
    assert (await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)).asked == (LEAD,)


async def test_a_signatory_reads_only_the_confidential_business_that_they_are_asked_to_sign(either):
    secret = {"confidential": "It names staff", "if_asked": "different"}
    grievance = await either.opened(title="Zebra grievance", decision_class="ordinary", amount="", **secret)
    lost = await either.opened(title="Zebra offer", **secret)
    settlement = await either.opened(title="Zebra settlement", **secret)

    async def can_read(decision):
        return "Zebra" in repr(await either.brief(decision, SIGNATORY))

    assert not await can_read(settlement)
    for decision in (grievance, settlement):
        await either.votes(decision, SEATS)
    for decision in (grievance, lost, settlement):
        await either.close(decision)
    assert [await can_read(decision) for decision in (grievance, lost, settlement)] == [False, False, True]
    await signs(either, settlement)
    assert await can_read(settlement)


async def test_those_of_the_other_body_appoint_to_nothing_else(world):
    await planning_group(world)
    refused(await give(world, OTHER, "seat:dental", CLERK), "not-in-charge")
    refused(await give(world, OTHER, "office:secretariat", CLERK), "not-in-charge")


async def test_where_that_body_is_not_known_here_those_in_charge_of_this_one_name_the_signatory(world):
    assert isinstance(await names(world, LEAD), Appointed)


@pytest.mark.parametrize("known", [True, False])
async def test_nobody_names_themselves(world, known):
    if known:
        await planning_group(world)
    by, other = (CLERK, PLANNER) if known else (LEAD, SECRETARY)
    finding = refused(await names(world, by, by), "own-signatory", "3.2.4")
    assert finding.facts["people"] == (other,)
    assert await world.look(lambda tx: tx.officers(world.body, "signatory")) == (SIGNATORY,)


async def test_whoever_opened_what_is_still_to_be_signed_does_not_choose_who_signs_it(either):
    decision = await either.opened()
    refused(await names(either, LEAD), "opener-names-signatory", "3.2.4")
    await either.votes(decision, SEATS)
    await either.close(decision)
    assert refused(await names(either, LEAD), "opener-names-signatory").facts["people"] == (SECRETARY,)
    await signs(either, decision)
    assert isinstance(await names(either, LEAD), Appointed)


async def test_neither_does_whoever_decided_alone_a_moment_before(world):
    await world.opened(**URGENT)
    refused(await names(world, LEAD, PEOPLE["gp"]), "opener-names-signatory")


async def test_what_needs_no_signature_or_was_lost_or_withdrawn_bars_nobody(world):
    await world.opened(decision_class="ordinary", amount="")
    await world.close(await world.opened())
    assert isinstance(await names(world, LEAD), Appointed)


async def test_the_opener_is_barred_in_charge_of_the_other_body_too(world):
    await planning_group(world, chair=LEAD)
    await world.opened()
    assert refused(await names(world, LEAD), "opener-names-signatory").facts["people"] == (CLERK,)


async def test_that_a_signatory_leaves_is_recorded_by_those_in_charge_of_either_body(world):
    await planning_group(world)
    await names(world, CLERK)
    refused(await end(world, OFFICE, PEOPLE["gp"], person=OTHER), "not-in-charge")
    assert isinstance(await end(world, OFFICE, LEAD, person=OTHER), AppointmentEnded)
    assert isinstance(await end(world, OFFICE, CLERK, person=SIGNATORY), AppointmentEnded)


async def test_they_find_the_form_for_it_and_it_is_offered_to_nobody_else(world):
    await planning_group(world)
    assert {one.key for one in await world.ask(bodies_in_charge_of, DraftsQuery, CLERK)} == {"pcpg"}
    found = await world.ask(bodies_in_charge_of, DraftsQuery, CLERK, signatories=True)
    assert {one.key for one in found} == {"cluster", "pcpg"}
    for person, may in ((CLERK, (False, True)), (LEAD, (True, False)), (PEOPLE["gp"], (False, False))):
        (brief,) = await world.ask(members, MembersQuery, person, channel=CHANNEL)
        assert (brief.may_appoint, brief.names_signatory) == may


async def test_a_body_does_not_go_live_with_a_signatory_who_named_themselves_or_whom_another_body_names(world):
    draft = await ready(world)

    async def wrong(person):
        officers = {"secretariat": (SECRETARY,), "signatory": (person,)}
        await world.do(name_officers, NameOfficers, SECRETARY, draft=draft, officers=officers)
        answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
        return answer.errors["officers"].code if hasattr(answer, "errors") else ""

    assert await wrong(SECRETARY) == "own-signatory"
    await planning_group(world)
    assert await wrong(OTHER) == "signatory-named-elsewhere"


async def test_a_body_goes_live_with_a_signatory_whom_its_draft_names(world):
    draft = await ready(world)
    officers = {"secretariat": (SECRETARY,), "signatory": (OTHER,)}
    await world.do(name_officers, NameOfficers, SECRETARY, draft=draft, officers=officers)
    assert (await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)).asked == (LEAD,)


async def test_with_nobody_in_post_whoever_presides_and_those_who_name_one_are_told_once(either):
    await planning_group(either)
    await end(either, OFFICE, person=SIGNATORY)
    decision = await carried(either)
    assert (await either.brief(decision)).signing.unsigned.people == (PLANNER, CLERK)
    assert await asked(either, "signatory-missing") == {LEAD, PLANNER, CLERK}
    await names(either, CLERK, since=day(either, 5))
    assert len(await either.parcels("signatory-missing")) == 3


async def test_a_signatory_named_later_is_asked_for_all_that_waits_and_may_sign_it(either):
    await end(either, OFFICE, person=SIGNATORY)
    first = await carried(either)
    assert await asked(either) == set()
    await names(either, SECRETARY)
    (request,) = await either.parcels("signature-request")
    assert (request["to"], request["decision"]) == (OTHER, first)
    assert (await either.brief(first)).signing.unsigned is None
    assert isinstance(await signs(either, first, OTHER), Signed)
    await names(either, SECRETARY, COLLEAGUE)
    assert await asked(either) == {OTHER}


async def test_one_named_for_a_later_day_is_asked_on_that_day(world):
    await carried(world)
    await names(world, SECRETARY, since=day(world, 2))
    assert await asked(world) == {SIGNATORY}
    world.now += timedelta(days=2)
    await settled(world)
    assert await asked(world) == {SIGNATORY, OTHER}


async def test_when_the_last_signatory_leaves_the_result_says_so(world):
    decision = await carried(world)
    before = {p["key"]: p["version"] for p in await world.parcels("result")}
    await end(world, OFFICE, person=SIGNATORY)
    assert (await world.brief(decision)).signing.unsigned.people == (SECRETARY,)
    assert {p["key"]: p["version"] for p in await world.parcels("result")} != before
    assert await asked(world, "signatory-missing") == {LEAD, SECRETARY}


async def test_the_signature_that_nobody_can_give_is_owed_by_those_who_name_a_signatory(world):
    await end(world, OFFICE, person=SIGNATORY)
    decision = await carried(world)
    duty = (await owed(world))[f"signature:{decision}"]
    assert (duty.owners, duty.act, duty.subject) == ((SECRETARY,), "appoint", world.body)
