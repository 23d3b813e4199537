"""The set-up review and the approver's message."""

import dataclasses

import pytest

from bot.services.briefs.setup import remarks_on
from bot.views.bodies.activation import is_looking, review
from bot.views.messages import RENDER
from tests.support.views.bodies.bodies import told
from tests.support.views.body_briefs import SAY, brief
from tests.support.views.reading import buttons, read

NO_SIGNATORY = "No signatory yet. Spending can’t be signed off until you add one."


def ready(**changes):
    return dataclasses.replace(brief(**changes), wanting={}, names={"U0LEAD": "Carys Llewellyn"})


def request(**changes):
    (_, data), *_ = told("Blaenau")
    return RENDER["activation-request"](None, {**data, **changes}, SAY)


def test_a_review_with_problems_starts_with_them_cannot_be_sent_and_leads_back_to_each_step():
    view = review(brief(), (), SAY)
    assert "submit" not in view
    assert read(view["blocks"])[:2] == ["Blaenau Cluster", "Fix these before you send"]
    assert [button["action_id"] for button in buttons(view["blocks"])] == [
        "setup.back", "setup.to.blanks", "setup.to.people", "setup.to.officers", "setup.to.days", "setup.to.terms", "setup.drop",
    ]  # fmt: skip


def test_a_complete_review_names_the_people_and_the_approver():
    draft = ready()
    view = review(draft, remarks_on(draft.draft), SAY)
    assert view["submit"]["text"] == "Send for approval"
    lines = read(view["blocks"])
    assert lines[1] == "Check these rules against your terms of reference."
    assert lines[lines.index("People") :][:8] == [
        "People",
        "1 member, 11 vacancies",
        "Lead: Carys Llewellyn",
        "Secretary: @U0SIGNATORY",
        "Signatory: Blaenau Cluster",
        "Taking part by email: Blaenau Cluster (ann@example.org)",
        "The numbers above assume that every role is filled.",
        "Test these rules. What do your own terms of reference say?",
    ]
    assert "Nothing takes effect until Carys Llewellyn approves." in lines
    assert "Worth checking" in lines
    assert "casting_vote" not in str(view["blocks"])
    warning = "Anyone in the workspace can join this channel"
    assert [warning in str(review(draft, (), SAY, public=public)) for public in (True, False)] == [True, False]
    assert "submit" not in review(dataclasses.replace(draft, asked=()), (), SAY)


def test_a_missing_signatory_comes_first_and_only_where_one_is_needed():
    assert read(review(ready(outside={}), (), SAY)["blocks"])[1] == NO_SIGNATORY
    for draft in (ready(), ready(outside={}, officers={"signatory": ["U0GP"]}), ready(outside={}, source="pmg")):
        assert NO_SIGNATORY not in read(review(draft, (), SAY)["blocks"])


def test_a_review_that_is_still_being_checked_refreshes_instead_of_sending():
    view = review(ready(), None, SAY)
    assert view["submit"]["text"] == "Refresh"
    assert is_looking(view)
    assert not is_looking(review(ready(), (), SAY))


def test_a_review_shows_dates_the_channel_and_which_answers_are_defaults():
    fill = {"agreed_on": "2026-04-14", "vacant_seats": "counted", "majority": 7, "three_quarters": 10}
    lines = read(review(brief(fill=fill, channel_name="blaenau"), (), SAY)["blocks"])
    assert "“Date Agreed:” When were the terms of reference agreed? 14 Apr 2026" in lines
    assert "Channel: #blaenau" in lines
    assert "Language: Welsh and English" in lines
    assert any("shared with another Slack workspace" in line for line in lines)
    for ending in ("? 7 (default)", "? 10 (the clause works out at 9)", "? Yes, all roles count", "? No (default)"):
        assert any(line.endswith(ending) for line in lines), ending
    assert [line for line in lines if "since" in line] == [
        "Cluster Lead: @U0LEAD, since 1 Apr 2026",
        "Everyone else: since 5 May 2026",
    ]
    assert "Appointment dates" not in read(review(brief(since={}), (), SAY)["blocks"])


@pytest.mark.parametrize("source", ["cluster", "pcpg", "pmg"])
def test_the_approver_sees_the_same_rules_as_the_author(source):
    draft = ready(source=source, outside={}, seats={brief(source=source).terms.seats[0].id: "U0LEAD"})
    author = read(review(draft, (), SAY)["blocks"])
    approver = read(request(written=draft.draft.terms, fill=dict(draft.terms.fill)).blocks)
    assert approver[0] == "Approve the rules for Blaenau"
    assert approver[1 : approver.index("People")] == author[1 : author.index("People")]
    assert "Quorum for decisions" in approver


def test_a_request_queued_without_the_rules_still_shows_its_answers_and_buttons():
    message = request()
    assert "Blaenau Blaenau" in read(message.blocks)
    assert [(button["action_id"], button["value"], button.get("style")) for button in buttons(message.blocks)] == [
        ("setup.activate", "DRAFT00001", "primary"),
        ("setup.return", "DRAFT00001", None),
    ]
    answered = request(state="activated", answered_by="U0LEAD")
    assert read(answered.blocks) == ["@U0LEAD approved the rules for Blaenau."]
    assert buttons(answered.blocks) == []


def test_the_review_names_everyone_who_could_not_do_their_job():
    outside = {"signatory": [["Ann Lee", "ann@example.org"]], "secretariat": [["Cai Rees", "cai@example.org"]]}
    draft = ready(outside=outside, seats={"lead": "U0LEAD", "gp": "Bob Ray <bob@example.org>"})
    warnings = ("Ann Lee can’t sign", "Bob Ray can’t take part", "Cai Rees can get copies, but", "Add new members")
    for can_email in (False, True):
        text = " ".join(read(review(draft, (), SAY, can_email=can_email)["blocks"]))
        assert [warning in text for warning in warnings] == [not can_email, not can_email, True, True]


def test_the_author_and_approver_see_who_votes_for_each_organisation():
    seats = {"county-director": "U0LEAD", "director-of-planning": "U0GP", "senior-nurse": "U0NURSE"}
    draft = ready(source="pcpg", outside={}, seats=seats)
    roles = [[seat.title, seats.get(seat.id, "")] for seat in draft.terms.seats]
    approval = request(written=draft.draft.terms, fill=dict(draft.terms.fill), seats=roles)
    for blocks in (review(draft, (), SAY)["blocks"], approval.blocks):
        votes = {line.partition(":")[0]: line.rpartition(" (")[2] for line in read(blocks)}
        assert votes["County / Locality Director"] == "casts the vote of Health Board)"
        assert votes["Director of Planning"] == "votes for Health Board)"
        assert votes["Senior Community Nurse"] == "no vote)"
