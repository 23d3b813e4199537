"""The register is openly read, the forms ask little, and every message says what its buttons do."""

import dataclasses
from datetime import date

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import Confirms
from bot.services.interests.register import Outstanding
from bot.text import words
from bot.views.messages import RENDER, render
from bot.views.people import interests
from bot.views.people.interests import prefill, render_form
from tests.support.views import briefs as b
from tests.support.views import interest_briefs as i
from tests.support.views.reading import buttons, read

SAY = words().at(b.OPENED)
PROMPT = {"body": "Rhydfelin Cluster", "body_id": "B0", "due_on": "2027-11-24", "clause": "3"}


def _names(view):
    return [block["block_id"] for block in view["blocks"] if block["type"] == "input"]


def _labels(blocks):
    return [one["text"]["text"] for one in buttons(blocks)]


@pytest.mark.parametrize("reader", ["U0DENTAL", "U0GP"])
def test_the_register_has_the_words_of_what_was_declared_on_a_decision_or_an_item(reader):
    ruled = dataclasses.replace(i.on_matter().made, ruling=Ruling.WITHDRAW, ruled_by="U0LEAD", ruled_at=b.OPENED)
    matters = (i.on_matter(made=ruled), i.on_matter(ref="", title="Flu clinic rota", held_at=b.CLOSES))
    people = (i.declared(on_matters=matters),)
    said = read(interests.register(i.register(reader=reader, people=people), SAY)["blocks"])
    made = "- Financial: “My practice rents a room”. Declared on 24 Nov for"
    told = [
        "- No interest in the register yet.",
        f"{made} “Wound-care clinic” (cluster-2026-3): must withdraw.",
        f"{made} the agenda item “Flu clinic rota” on 1 Dec: ruling awaited.",
    ]
    assert said[-3:] == told
    assert (said[2:6] == ["Your interests", *told]) is (reader == "U0DENTAL")


def test_the_register_says_what_each_declared_that_there_is_nothing_or_that_nobody_knows():
    said = read(interests.register(i.register(), SAY)["blocks"])
    entry = (
        "- Financial: “I own a third of it”. Organisation: Rhydfelin Dental Ltd. Since 1 Oct. "
        "Until 31 Dec 2027. Declared on 24 Nov, 54 days after it started."
    )
    everybody = said.index("Everyone")
    assert said[1].endswith("can read this register of interests.")
    assert said[everybody + 1 :] == [
        "@U0DENTAL (Dental Collaborative Lead)",
        entry,
        "@U0AHP (Allied Health Professional Collaborative Lead)",
        "- Nothing to declare (recorded on 24 Nov).",
        "@U0GP (General Practice Collaborative Lead)",
        "- No declaration yet.",
    ]


def test_ones_own_come_first_with_what_can_be_done_about_each():
    view = interests.register(i.register(), SAY)
    assert _labels(view["blocks"]) == [
        "Change", "Mark as ended", "Declare an interest", "Download",
    ]  # fmt: skip
    spoken = [one["accessibility_label"] for one in buttons(view["blocks"])[:2]]
    assert spoken == ["Change: Rhydfelin Dental Ltd", "Mark as ended: Rhydfelin Dental Ltd"]
    assert view["private_metadata"] == "B0"


def test_with_no_interest_one_tap_says_that_there_is_nothing():
    view = interests.register(dataclasses.replace(i.register(), reader="U0GP"), SAY)
    assert _labels(view["blocks"]) == ["Declare an interest", "Nothing to declare", "Download"]
    assert "submit" not in view


def test_once_it_is_said_that_there_is_nothing_the_button_for_it_is_gone():
    view = interests.register(dataclasses.replace(i.register(), reader="U0AHP"), SAY)
    assert _labels(view["blocks"]) == ["Declare an interest", "Download"]


def test_whoever_presides_sees_who_is_silent():
    silent = (Outstanding(asked=i.asked(), people=("U0AHP", "U0GP")),)
    said = read(interests.register(i.register(outstanding=silent), SAY)["blocks"])
    expected = "Membership not confirmed (due Wed 24 Nov 2027): @U0AHP and @U0GP."
    assert expected in said


def test_an_alternates_entry_says_for_whom_and_what_goes_with_the_seat():
    acting = i.declared("gp", person="U0ALTERNATE1", seats=(), acting_for=("dental",), inherited=(i.interest(),))
    said = read(interests.register(i.register(people=(acting,)), SAY)["blocks"])
    assert "@U0ALTERNATE1 (deputy for the Dental Collaborative Lead)" in said
    assert any(
        line.startswith("- The member’s interest also applies: Financial: “I own a third of it”.") for line in said
    )


def test_the_form_presets_the_open_vote():
    view = render_form(i.options(), SAY)
    assert view["blocks"][1]["element"]["initial_option"]["value"] == "vote:D1"
    assert read(view["blocks"]) == [
        "Rhydfelin Cluster",
        "What is it about?",
        "( ) Vote: Wound-care clinic – The Lead will rule on whether you can vote",
        "( ) An agenda item on Tue 1 Dec – The Lead will rule on whether you can take part",
        "( ) The register only – Not about a current vote or agenda item",
        "Type of interest",
        *("( ) Financial", "( ) Professional", "( ) Personal", "( ) Indirect"),
        "What is your interest?",
        "The committee can read this. It may appear in published minutes or the public register.",
        "Register of interests",
        "( ) Add this to the register too",
    ]


def test_without_an_open_vote_the_form_presets_the_next_meeting_and_then_the_register():
    assert _names(render_form(i.options(votes=()), SAY)) == ["about", "item", "kind", "nature", "register"]
    view = render_form(i.options(votes=(), items=()), SAY)
    assert _names(view) == ["about", "kind", "nature", "organisation", "starts_on", "ends_on"]
    assert [block["block_id"] for block in view["blocks"] if block.get("optional") is False] == ["about", "kind"]
    assert "( ) Nothing to declare" in read(view["blocks"])
    assert "within 28 days" in " ".join(read(view["blocks"]))


def test_the_form_says_who_rules():
    assert "Someone else will rule on whether you can vote" in str(render_form(i.options(is_chair=True), SAY))
    view = render_form(i.options(votes=(i.open_vote(own_ruling=True),)), SAY)
    assert "You decide whether you vote" in str(view)
    assert "votes" in _names(view)


@pytest.mark.parametrize(("votes", "element"), [(8, "radio_buttons"), (9, "static_select")])
def test_more_subjects_than_radio_buttons_allow_become_a_select(votes, element):
    view = render_form(i.options(votes=tuple(i.open_vote(id=f"D{n}") for n in range(votes))), SAY)
    assert view["blocks"][1]["element"]["type"] == element


def test_a_ruling_on_an_item_is_asked_for_without_naming_confidential_business_in_the_notification():
    data = {"conflict": "C1", "title": "Hafan Care", "person": "U0GP", "kind": "indirect", "nature": "My sister"}
    data |= {"alternates": True, "words": {"alternate": "deputy"}, "held_at": b.CLOSES.isoformat()}
    asked = RENDER["item-ruling"](None, data | {"confidential": True}, SAY)
    assert read(asked.blocks)[:4] == [
        "Ruling needed",
        "Hafan Care",
        "@U0GP has declared an indirect interest:",
        "> My sister",
    ]
    assert _labels(asked.blocks) == ["Can vote", "Can speak only", "Must withdraw", "Let a deputy vote instead"]
    assert ("Hafan" in asked.text, "sister" in asked.text) == (False, False)
    ruled = RENDER["item-ruling"](None, data | {"ruling": "speak"}, SAY)
    assert read(ruled.blocks)[0] == "You ruled that @U0GP can speak but not vote."
    assert _labels(ruled.blocks) == ["Can vote", "Must withdraw", "Let a deputy vote instead"]


@pytest.mark.parametrize(
    ("votes", "about", "preset"), [(1, "", "vote:D0"), (2, "", None), (2, "vote", None), (2, "vote:D1", "vote:D1")]
)
def test_a_vote_is_preselected_only_if_it_was_named_or_is_the_only_one(votes, about, preset):
    options = i.options(votes=tuple(i.open_vote(id=f"D{n}") for n in range(votes)))
    view = render_form(options, SAY, {"about": about})
    assert view["blocks"][1]["element"].get("initial_option", {}).get("value") == preset
    assert {"kind", "nature"} <= set(_names(view))


def test_somebody_of_several_bodies_says_which():
    view = render_form(i.options(committees=(("B0", "Cluster"), ("B1", "Other")), body="B1"), SAY)
    assert _names(view)[0] == "body"
    assert view["blocks"][0]["element"]["initial_option"]["value"] == "B1"


def test_what_is_changed_stands_there_as_it_was_declared():
    view = interests.changing(i.interest(), SAY)
    elements = {block["block_id"]: block["element"] for block in view["blocks"] if block["type"] == "input"}
    assert elements["kind"]["initial_option"]["value"] == "financial"
    assert elements["nature"]["initial_value"] == "I own a third of it"
    assert (elements["starts_on"]["initial_date"], elements["ends_on"]["initial_date"]) == ("2026-10-01", "2027-12-31")
    assert "nothing" not in str(elements["kind"]["options"])


def test_a_reminder_of_an_interest_fills_in_the_form_and_declares_nothing_itself():
    data = {
        "interest": "I1",
        "organisation": "Rhydfelin Dental Ltd",
        "kind": "financial",
        "seat": "dental",
        "own": True,
    }
    drawn = RENDER["interest-suggestion"](b.opened(reader=b.reader()), data, SAY)
    check_message(drawn.blocks)
    said = read(drawn.blocks)
    assert said[:3] == [
        "Do you have an interest in this proposal?",
        "Wound-care clinic",
        "It names Rhydfelin Dental Ltd, where you have registered an interest.",
    ]
    assert "Dental Ltd" not in drawn.text
    assert [(one["action_id"], one["value"]) for one in buttons(drawn.blocks)] == [("interest.use", "D000000001:I1")]
    view = render_form(i.options(), SAY, prefill("financial", "I own a third of it", "Rhydfelin Dental Ltd", SAY))
    fields = {block["block_id"]: block["element"] for block in view["blocks"] if block["type"] == "input"}
    assert fields["kind"]["initial_option"]["value"] == "financial"
    assert fields["nature"]["initial_value"] == "I own a third of it\nOrganisation: Rhydfelin Dental Ltd."


@pytest.mark.parametrize(
    "brief",
    [b.closed(reader=b.reader()), b.opened(reader=b.reader(), conflicts=(b.conflict(),))],
    ids=["closed", "declared already"],
)
def test_a_reminder_that_has_come_too_late_asks_for_nothing(brief):
    drawn = render(
        "interest-suggestion", brief, {"interest": "I1", "kind": "financial", "seat": "dental"}, (SAY,), again=True
    )
    assert buttons(drawn.blocks) == []


def test_a_member_is_asked_once_a_year_and_answers_by_one_tap():
    drawn = RENDER["confirmation-prompt"](None, {**PROMPT, "confirms": "membership"}, SAY)
    check_message(drawn.blocks)
    assert read(drawn.blocks) == [
        "Will you continue as a member for another year?",
        "Answer by Wed 24 Nov 2027. If you don’t answer, you stay a member and the person in the chair is told.",
        "Rhydfelin Cluster",
    ]
    assert [button["action_id"] for button in buttons(drawn.blocks)] == ["confirm.member", "confirm.open"]


def test_a_member_is_asked_to_check_their_interests_in_the_annual_form():
    prompt = RENDER["confirmation-prompt"](None, {**PROMPT, "confirms": "declarations"}, SAY)
    assert read(prompt.blocks)[0] == "Are your declared interests correct and complete?"
    assert _labels(prompt.blocks) == ["Annual declaration"]


@pytest.mark.parametrize(
    ("confirms", "confirmed", "said"),
    [
        ("membership", True, "You’re continuing as a member."),
        ("membership", False, "You’re not continuing as a member. The person in the chair has been told."),
        ("declarations", True, "You confirmed that your interests are correct and complete."),
    ],
)
def test_an_answered_question_says_what_was_recorded(confirms, confirmed, said):
    drawn = RENDER["confirmation-prompt"](None, {**PROMPT, "confirms": confirms, "confirmed": confirmed}, SAY)
    assert said in read(drawn.blocks)
    assert _labels(drawn.blocks) == ["Change answer"]


def test_the_chair_is_told_who_is_silent_and_that_they_stay():
    data = {**PROMPT, "confirms": "membership", "people": ["U0AHP", "U0GP"]}
    said = read(RENDER["confirmations-missing"](None, data, SAY).blocks)
    assert "@U0AHP and @U0GP" in said[0]
    assert "They are still members." in said


def test_the_yearly_form_asks_for_membership_only_where_the_terms_do():
    both = i.register(asks_membership=True, owed=tuple(map(i.asked, Confirms)))
    view = interests.confirming(both, SAY)
    assert [(block["block_id"], block["optional"]) for block in view["blocks"] if block["type"] == "input"] == [
        ("membership", False),
        ("declarations", False),
    ]
    assert _names(interests.confirming(i.register(), SAY)) == ["declarations"]


@pytest.mark.parametrize(("began", "late"), [(date(2026, 10, 27), False), (date(2026, 10, 26), True), (None, False)])
def test_the_register_says_where_an_interest_was_declared_later_than_the_terms_ask(began, late):
    said = interests.entry(i.interest(starts_on=began), SAY, b.terms())
    assert ("Declared on 24 Nov, 29 days after it started." in said) is late
    assert "days after" not in interests.entry(i.interest(starts_on=began), SAY, b.terms("pmg"))


@pytest.mark.parametrize(("changed", "late"), [(date(2026, 10, 27), False), (date(2026, 10, 26), True), (None, False)])
def test_the_register_says_where_a_change_was_declared_later_than_the_terms_ask(changed, late):
    """However long ago the interest began."""
    made = i.interest(starts_on=date(2020, 1, 1), replaces="I0", changed_on=changed)
    said = interests.entry(made, SAY, b.terms())
    assert ("Updated on 24 Nov, 29 days after it changed." in said) is late
    assert ("days after" in said) is late
    assert "days after" not in interests.entry(made, SAY, b.terms("pmg"))


def test_whoever_changes_a_declaration_is_asked_when_it_changed():
    assert "changed_on" in _names(interests.changing(i.interest(), SAY))


def test_an_interest_that_ends_in_a_full_stop_gets_no_second_one():
    assert "“I own a third of it”. " in interests.entry(i.interest(nature="I own a third of it."), SAY)
