"""Rules are set up and changed on one page, one at a time, whatever they came from."""

from datetime import timedelta

import pytest

from bot.rules.editing.edit import TOPICS
from bot.rules.editing.procedure import is_agreement_rule
from bot.rules.facts.record import Channel
from bot.rules.terms.differences import changes
from bot.services.bodies.terms import NewVersion, add_version
from bot.services.decisions.confirming import AnswerRules, answer_rules
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.setup.activation import terms_of, wanting
from bot.services.shared_writes.confirmations import list_awaited_rules
from bot.terms.reading import MODELS
from bot.views.bodies.activation import is_looking
from storage.facts import Draft
from storage.facts.stating import Verdict
from tests.stories.helpers.second_person import answer_examples
from tests.stories.helpers.your_rules import finish, start
from tests.support.rules.editing import editing
from tests.support.services.bodies.interviewed import LEFT, hall
from tests.support.services.world import FILL, Query
from tests.support.stories.body_set_up import BLANKS, GENERAL, send_for_activation, workspace
from tests.support.stories.forms import list_fields, read_page, read_store, submit, submit_pages
from tests.support.stories.hall import REQUEST, ask_chair, make_runner
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import (
    CHAIR,
    USER,
    approve_change,
    change_rule,
    get_form,
    open_rule,
    read_draft,
    read_terms,
    save_rule,
    send_change,
)
from tests.support.views.reading import buttons, read
from tests.support.waiting import LoopLimit

__all__ = ["workspace"]

DATES = {name: value for name, value in BLANKS.items() if name.endswith("_on")}
FORMS = [topic for topic in TOPICS if topic not in ("business", "confirmed", "left")]
DOCUMENT = """1. Board meetings
1.1 The quorum is three trustees.
2. General meetings
2.1 The quorum is twenty members."""


async def test_a_varied_cluster_keeps_its_signatory_and_tasks(workspace):
    model = await read_terms(workspace)
    await start(workspace, "cluster", DATES)
    await open_rule(workspace, "members")
    roles = list_fields(workspace, USER)["members.voters"]["element"]["initial_value"].splitlines()
    await save_rule(workspace, "members", {"voters": "\n".join(roles[:10])})
    await change_rule(workspace, "spending", larger="over", amount="£5,000", share="two-thirds")
    await change_rule(workspace, "notice", **{"days.additional": "10"})
    page = read_page(workspace, USER)
    assert page.count("· changed") == 3
    assert "7 of 10" in page.partition("Spending")[2]
    terms = await finish(workspace, {"seats.lead": CHAIR})
    assert (len(terms.seats), terms.meetings.kinds["additional"].notice) == (10, 10)
    assert [duty.name for duty in terms.duties] == [duty.name for duty in model.duties]
    assert all(kind.needs_signature for kind in terms.classes.values() if kind.financial)


async def test_changing_the_notice_changes_nothing_else_and_takes_four_screens(workspace):
    before = await read_terms(workspace)
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "notice", **{"days.additional": "10"})
    review = await send_change(workspace)
    request = "\n".join(read((await workspace.told(CHAIR, "Approve the new rules"))["blocks"]))
    for page in (review, request):
        assert (page.count("Old rule:"), page.count("New rule:")) == (1, 1), page
        assert "10" in page.partition("New rule:")[2].splitlines()[0]
        assert "Nothing else changes." in page
        assert "signatory" not in page
    await workspace.answer(CHAIR, "Approve the new rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    assert [change.what for change in changes(before, await read_terms(workspace))] == ["meetings"]


@pytest.mark.parametrize("channel", [CHANNEL, "C0PCPG", "C0PMG"])
async def test_saving_each_form_as_it_opens_changes_nothing(workspace, channel):
    await workspace.slack.command(USER, channel, "/quorate terms")
    before = await read_draft(workspace)
    for topic in FORMS:
        await change_rule(workspace, topic)
    assert await read_draft(workspace) == before
    assert "changed" not in read_page(workspace, USER)


@pytest.mark.parametrize("source", MODELS[3:])
async def test_a_model_asks_few_questions_and_says_that_it_is_a_starting_point(workspace, source):
    assert await start(workspace, source, {"fill.casting_vote": "none", "fill.written": "all"}) <= 10
    assert "Not checked by Quorate" in read_page(workspace, USER)
    assert "starting point" in read_page(workspace, USER)
    assert ("3 clear days, without Sundays" in read_page(workspace, USER)) is (source == "council")


async def test_a_charity_must_say_how_it_settles_a_tie_and_a_written_resolution(workspace):
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    await submit(workspace, USER, source="charity", name="Blaenau", key="blaenau")
    assert set((await submit(workspace, USER)).errors) == {"fill.casting_vote", "fill.written"}
    draft = await read_draft(workspace)
    assert {"fill.casting_vote", "fill.written"} <= set(
        await read_store(workspace, lambda tx: wanting(tx, draft, terms_of(draft)))
    )
    await submit(workspace, USER, **{"fill.casting_vote": "none", "fill.written": "all"})
    assert (await read_draft(workspace)).fill == {"casting_vote": "none", "written": "all"}


async def test_the_approver_sees_a_limit_on_chairs_action_and_a_lower_quorum_to_meet(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "urgent", limit="1,000")
    await change_rule(workspace, "quorum", **{"meet-share": "quarter"})
    lines = [line for line in (await send_change(workspace)).splitlines() if line.startswith("New rule")]
    assert lines == ["New rule: To meet without deciding: 3 of 12 members", "New rule: Up to £1,000"]


async def test_the_approver_sees_changes_that_leave_the_numbers_as_they_were(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "majority", base="roles")
    await open_rule(workspace, "members")
    roles = list_fields(workspace, USER)["members.voters"]["element"]["initial_value"]
    roles = roles.replace("Dental Collaborative Lead", "Patient representative").replace(
        "Third Sector", "Charity Sector"
    )
    await save_rule(workspace, "members", {"voters": roles})
    dental = next(name for name in list_fields(workspace, USER) if name.startswith("members.became.dental"))
    await workspace.slack.submit(USER, {dental: "no"})  # The similar title is preset as a renaming.
    review = await send_change(workspace)
    assert "Was: All members in post who can vote. Now: All voting roles, even vacant ones." in review
    assert "Dental Collaborative Lead: @U0DENTAL" in review.partition("will lose their role")[2]
    assert "is renamed Charity Sector representative, and the same person keeps it" in review


async def test_a_limit_on_chairs_action_is_not_given_as_the_reason_for_a_majority(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "urgent", limit="1000", agreeing=["gp"])
    await approve_change(workspace)
    do, body = make_runner(workspace), await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    facts = {"body": body, "decision_class": "financial"}
    vote = {"title": "Dental van", "text": "Buy a van.", "amount": "2000", "date": "2026-12-04", "time": "17:00"}
    await do(open_decision, OpenDecision, CHAIR, **facts, **vote)
    card = str((await workspace.said("Dental van"))["blocks"])
    assert "9 in favour" in card
    assert "because" not in card
    action = {
        "title": "Boiler",
        "text": "Mend it.",
        "amount": "800",
        "reason": "It is cold.",
        "channel": Channel.URGENT,
    }
    await do(open_decision, OpenDecision, CHAIR, **facts, **action)
    request = await workspace.told("U0GP", "This needs your agreement.")
    assert [button["text"]["text"] for button in buttons(request["blocks"])] == ["Agree", "Don’t agree"]
    await workspace.answer("U0GP", "This needs your agreement.", "rule.not-met")
    await submit(workspace, "U0GP", reason="It can wait.")
    await workspace.told(CHAIR, "Dr Rhodri Pugh did not agree.")


async def test_an_agreement_is_answered_apart_from_another_rule(workspace):
    terms = editing.change(editing.load("cluster"), "urgent", agreeing="gp").data
    cleared = {"id": "cleared", "words": "Procurement has cleared it.", "applies": "spending", "confirmed_by": "gp"}
    terms = {**terms, "unchecked": [*terms["unchecked"], cleared]}
    version = NewVersion(terms=terms, fill=FILL, holds_from="2026-01-01", agreed="Minute 4", entered_by=CHAIR)
    do, body = make_runner(workspace), await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    await do(lambda tx, _: add_version(tx, tx.body(body), version) and None, Query, CHAIR)
    action = {"title": "Boiler", "text": "Mend it.", "amount": "800", "reason": "It is cold."}
    opened = await do(
        open_decision, OpenDecision, CHAIR, body=body, decision_class="financial", channel=Channel.URGENT, **action
    )
    request = await workspace.told("U0GP", "This needs your agreement.")
    labels = [button["text"]["text"] for button in buttons(request["blocks"])]
    assert labels == ["Agree", "Don’t agree", "Rule is met", "Doesn’t apply", "Rule is not met"]
    answer = {"decisions": (opened.decision,), "verdict": Verdict.NOT_APPLICABLE}
    await workspace.answer("U0GP", "This needs your agreement.", "rule.not-applicable")
    await workspace.move(seconds=1)
    assert len(await read_store(workspace, lambda tx: list_awaited_rules(tx, tx.decision(opened.decision)))) == 1
    await do(answer_rules, AnswerRules, "U0GP", **answer)  # As a button on an earlier release's message would.
    awaited = await read_store(workspace, lambda tx: list_awaited_rules(tx, tx.decision(opened.decision)))
    assert [is_agreement_rule(rule) for rule in awaited] == [True]


async def test_a_change_that_starts_later_is_mentioned_wherever_the_rules_are_read(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    assert "An approved change" not in read_page(workspace, USER)
    await change_rule(workspace, "place", holidays="Scotland")
    await approve_change(workspace, holds_from="2027-01-01")
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    assert "An approved change starts on Fri 1 Jan. You’re changing those rules" in read_page(workspace, USER)
    await workspace.slack.command("U0GP", CHANNEL, "/quorate terms")
    assert "An approved change starts on Fri 1 Jan. It is not shown here." in read_page(workspace, "U0GP")


async def test_the_approver_is_told_the_new_answer_about_deputies(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "deputies", deputies="no")
    assert "Can a member send a deputy? Was: " in await send_change(workspace)


async def test_a_rule_that_cannot_be_met_is_refused_and_the_draft_is_kept(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "place", holidays="Scotland")
    before = await read_draft(workspace)
    await open_rule(workspace, "quorum")
    assert (
        "never be met with 12 members" in (await save_rule(workspace, "quorum", {"least": "13"})).errors["quorum.least"]
    )
    assert await read_draft(workspace) == before
    assert not (await save_rule(workspace, "quorum", {"least": "12"})).errors


async def test_a_committee_without_a_model_is_led_through_the_rules_that_it_must_have(workspace):
    await start(workspace, "nothing")
    assert read_page(workspace, USER).count("Not set yet") == 5
    await submit(workspace, USER)
    await save_rule(workspace, "members", {"voters": "Treasurer\nLeader\n5 x Trustee"})
    answers = {
        "members": {"chair": "leader"},
        "quorum": {"share": "third"},
        "majority": {"share": "majority", "base": "voting", "tie": "casting"},
        "notice": {"days.ordinary": "7"},
        "place": {"holidays": "Australia", "region": "vic", "time_zone": "Melbourne"},
    }
    for topic, given in answers.items():
        assert not (await save_rule(workspace, topic, given)).errors
    await workspace.slack.press_view(USER, "setup.to.terms")
    await submit(workspace, USER)
    assert "Not set yet" not in read_page(workspace, USER)
    terms = await finish(workspace, {"seats.leader": CHAIR})
    assert (len(terms.seats), terms.chair, terms.tie.casting_vote) == (7, "leader", True)
    assert (terms.holidays, terms.time_zone) == ("Australia, Victoria", "Australia/Melbourne")


async def test_going_back_to_the_first_step_keeps_the_changes_unless_the_model_changes(workspace):
    await start(workspace, "company")
    await change_rule(workspace, "place", time_zone="dublin")
    await workspace.slack.press_view(USER, "setup.to.terms")
    await submit(workspace, USER, name="Blaenau Ltd")
    assert (await read_draft(workspace)).terms["time_zone"] == "Europe/Dublin"
    await submit_pages(workspace, USER, {})
    await workspace.slack.press_view(USER, "setup.to.terms")
    await submit(workspace, USER, source="charity")
    assert (await read_draft(workspace)).terms["time_zone"] == "Europe/London"


async def test_a_copy_has_the_other_committees_rules_but_not_its_name(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "place", holidays="Scotland")
    await approve_change(workspace)
    cluster = await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    await start(workspace, f"copy:{cluster}", DATES)
    draft = await read_draft(workspace)
    assert (draft.terms["holidays"], draft.fill["cluster_name"]) == ("Scotland", "Blaenau")


async def test_a_second_change_builds_on_one_that_does_not_apply_yet(workspace):
    today = (await workspace.demo.bot.store.now()).date()
    later = (today + timedelta(days=30)).isoformat()
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "place", holidays="Scotland")
    await approve_change(workspace, holds_from=later)
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "notice", **{"days.additional": "10"})
    assert list_fields(workspace, USER)["holds_from"]["element"]["initial_date"] == later
    await submit(workspace, USER, agreed="Minute 5", holds_from=today.isoformat())
    assert "will replace these on" in read_page(workspace, USER)
    await workspace.slack.press_view(USER, "setup.back")
    review = await send_change(workspace, holds_from=later)
    assert "will replace these" not in review
    assert review.count("New rule:") == 1
    assert (await read_draft(workspace)).terms["holidays"] == "Scotland"


async def test_the_document_is_quoted_under_its_headings_and_the_form_keeps_its_answers(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await open_rule(workspace, "quorum")
    await workspace.slack.press_view(USER, "rules.find")
    assert list((await submit(workspace, USER)).errors) == ["part.1"]
    await submit(workspace, USER, **{"part.1": DOCUMENT})
    await workspace.until(lambda: "three trustees" in read_page(workspace, USER), "the clauses")
    page = read_page(workspace, USER)
    assert page.index("Board meetings") < page.index("three trustees") < page.index("General meetings")
    await workspace.slack.close(USER)
    await workspace.slack.press_view(USER, "rules.find")
    assert read_page(workspace, USER) == page
    await workspace.slack.close(USER)
    await save_rule(workspace, "quorum", {"least": "7"})
    draft = (await read_draft(workspace)).id
    await approve_change(workspace)
    assert not (await read_store(workspace, lambda tx: tx.get(Draft, draft))).interview


async def test_a_rule_that_was_left_to_people_becomes_one_that_the_chair_confirms(workspace):
    await ask_chair(workspace, hall())
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    await submit(workspace, CHAIR)
    await workspace.answer(CHAIR, "Rules to watch", "terms.change")
    assert LEFT in read_page(workspace, CHAIR)
    answers = dict.fromkeys(list_fields(workspace, CHAIR), "no") | {"left.applies.0": "every"}
    await workspace.slack.submit(CHAIR, answers)
    await submit(workspace, CHAIR, agreed="Minute 2")
    await send_for_activation(workspace, CHAIR)
    await workspace.answer(USER, "Approve the new rules", "setup.activate")
    await workspace.told(CHAIR, "approved the rules")
    assert [(rule.words, rule.applies) for rule in (await read_terms(workspace, GENERAL)).unchecked] == [
        (LEFT, "every")
    ]


async def test_a_held_result_is_never_shown_as_carried(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "confirmed", words="The landlord must agree.", applies="urgent", clause="9")
    await approve_change(workspace)
    await workspace.slack.command(CHAIR, CHANNEL, "/quorate urgent")
    await submit(workspace, CHAIR, title="New roof", text="That we mend the roof.", amount="700", reason="It leaks.")
    assert "only when someone else confirms" in read_page(workspace, CHAIR)
    limit = LoopLimit()
    while workspace.slack.view(CHAIR):
        limit.count_turn()
        assert not (await submit(workspace, CHAIR)).errors
    card = "\n".join(read((await workspace.said("New roof"))["blocks"]))
    assert "Do not spend yet. Mair Hopkin to confirm" in card
    assert "Carried" not in card
    assert "can start" not in card
    await workspace.answer(USER, "The landlord must agree", "rule.not-met")
    await submit(workspace, USER, reason="The landlord refused.")
    await workspace.said("Chair’s action not taken")


async def test_a_change_is_not_sent_if_its_example_is_answered_differently(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "spending", larger="over", amount="5000", share="two-thirds")
    await submit(workspace, USER, agreed="Minute 4")
    await workspace.until(lambda: not is_looking(workspace.slack.view(USER)), "the linter")
    ((name, field),) = list_fields(workspace, USER).items()
    assert field["label"]["text"] == (
        "Are there enough votes to spend exactly £5,000, with 7 of the members for and 5 against?"
    )
    assert "The rules above give Yes." in (await workspace.slack.submit(USER, {name: "no"})).errors[name]
    assert (await read_draft(workspace)).submitted_at is None
    assert not (await workspace.slack.submit(USER, {name: "yes"})).errors
    await workspace.told(CHAIR, "Approve the new rules")


async def test_correcting_a_slip_in_the_majority_keeps_the_larger_one_for_spending(workspace):
    await start(workspace, "cluster", DATES)
    before = await read_draft(workspace)
    await change_rule(workspace, "majority", share="three-quarters")
    await change_rule(workspace, "notice", **{"days.additional": "10"})
    await change_rule(workspace, "majority", share="majority")
    page = read_page(workspace, USER)
    assert page.count("· changed") == 1
    spending = "9 of 12 in favour (at least three quarters of those who can vote; vacancies don’t count)"
    assert f"{spending}, plus a signatory (clause 3.2.4)" in page
    assert (await read_draft(workspace)).terms["classes"] == before.terms["classes"]


async def test_a_rule_that_the_form_cannot_say_can_be_put_back(workspace):
    written = editing.load("pmg")
    rule = {"count": "present", "at_least": 2, "each": "organisation"}
    data = {**written.data, "quorum": {"to_meet": {"clause": "4.2", "rule": rule}}}
    version = NewVersion(terms=data, fill=written.fill, holds_from="2026-01-01", agreed="Minute 3", entered_by=CHAIR)
    do = make_runner(workspace)
    await do(lambda tx, _: add_version(tx, tx.body_in_channel("C0PMG"), version) and None, Query, CHAIR)
    await workspace.slack.command(USER, "C0PMG", "/quorate terms")
    before = await read_draft(workspace)
    await change_rule(workspace, "quorum", share="half")
    await change_rule(workspace, "quorum", share="original")
    assert await read_draft(workspace) == before
    assert "changed" not in read_page(workspace, USER)


async def test_the_approver_sees_a_clause_number_that_was_entered_alone(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await change_rule(workspace, "quorum", clause="7.2")
    assert read_page(workspace, USER).count("· changed") == 1
    review = await send_change(workspace)
    assert "Old rule: 6 of 12 members, including the Lead (clause 3.1.1)" in review
    assert "New rule: 6 of 12 members, including the Lead (clause 7.2)" in review


async def test_set_up_goes_on_once_quorate_is_invited(workspace):
    world = workspace.slack.stage.world
    await workspace.slack.command(USER, CHANNEL, "/quorate setup")
    assert "channel" in (await submit(workspace, USER, source="pcpg", name="Gwent", channel=GENERAL)).errors
    world.join(world.channels[GENERAL], world.app.bot_user)
    assert not (await submit(workspace, USER)).errors
    assert (await read_draft(workspace)).terms["id"] == "pcpg"
    assert list_fields(workspace, USER)


async def test_a_wholly_new_list_of_roles_is_asked_once_which_of_them_chair(workspace):
    await start(workspace, "council", {})
    await open_rule(workspace, "members")
    await save_rule(
        workspace, "members", {"voters": "\n".join(f"Delegate / {name}" for name in ("Zoo", "Mill", "Inn"))}
    )
    fields, answers = list_fields(workspace, USER), {}
    for name, line in (("new-chair", "Delegate / Mill"), ("new-vice-chair", "Delegate / Inn")):
        options = {row["text"]["text"]: row["value"] for row in fields[f"members.{name}"]["element"]["options"]}
        answers[name] = options[line]
    await save_rule(workspace, "members", answers)
    terms = terms_of(await read_draft(workspace))
    assert (terms.chair, terms.vice_chair) == ("chair", "vice-chair")
    assert [terms.seat(seat).organisation for seat in ("chair", "vice-chair")] == ["mill", "inn"]


async def test_a_partnership_enters_its_own_roles_and_sees_who_chairs_and_votes(workspace):
    details = {"fill.approved_on": "2026-10-01", "fill.authorised_officers": "Both", "fill.monitoring": "Appendix 2"}
    await start(workspace, "pmg", details)
    await open_rule(workspace, "members")
    roles = ("Head of Finance / Taf UHB", "Leader / Cwm Council")
    await save_rule(workspace, "members", {"voters": "\n".join(roles), "voteless": ""})
    await workspace.slack.submit(USER, {name: "no" for name in list_fields(workspace, USER) if ".became." in name})
    fields, answers = list_fields(workspace, USER), {}
    for name, line in zip(("new-first-alternate", "new-second-alternate"), roles, strict=True):
        options = {row["text"]["text"]: row["value"] for row in fields[f"members.{name}"]["element"]["options"]}
        answers[name] = options[line]
    await save_rule(workspace, "members", answers)
    page = read_page(workspace, USER)
    for line in ("Alternate Chair: Head of Finance", "Alternate Chair: Leader", "Taf UHB: cast by Head of Finance"):
        assert line in page


async def test_a_planning_groups_details_cannot_add_an_organisation(workspace):
    await workspace.slack.command(USER, "C0PCPG", "/quorate terms")
    await workspace.slack.press_view(USER, "setup.to.blanks")
    asked, limit = set(), LoopLimit()
    while get_form(workspace) == "setup.blanks":
        limit.count_turn()
        asked.update(list_fields(workspace, USER))
        assert not (await submit(workspace, USER)).errors
    assert "fill.team_leaders" in asked
    assert "fill.other_members" not in asked
    assert read_page(workspace, USER).count(": cast by ") == 7
