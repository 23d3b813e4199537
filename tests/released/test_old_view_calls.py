"""Calls of the first release into the views. These tests also pass on that release."""

from dataclasses import replace

import pytest

from tests.released.old import old
from tests.support.views import briefs, duty_briefs
from tests.support.views.meetings import meeting_briefs
from tests.support.views.reading import buttons, read

WORDS = old("text:words")()


def view(location, *args, **kwargs):
    return old(f"views.{location}")(*args, WORDS, **kwargs)


def list_actions(blocks):
    return [button["action_id"] for button in buttons(blocks)]


def make_wait(act, **changes):
    given = {"ref": "cluster-2026-3", "title": "Wound clinic", "body": briefs.body(), **changes}
    return old("services.briefs:Waits")(act=act, **given)


def test_the_parts_of_a_card():
    brief = briefs.opened()
    actions = ["conflict.declare", "alternate.send", "proxy.give", "decision.needed"]
    assert list_actions([view("buttons:besides", brief)]) == actions
    ordinary = briefs.opened(decision_class="ordinary", amount_pence=None)
    assert list_actions([view("buttons:besides", ordinary)]) == [*actions[:3], "money.say", actions[3]]
    by_when, how = read([view("card:deadline", brief)])
    assert "Vote by" in by_when
    assert "change your vote" in how
    assert read([view("card:deadline", briefs.opened(closes_at=None))]) == [WORDS.say("task-vote-now")]
    standing = view("describe:standing", brief)
    assert "5 of 12" in standing
    assert "quor" in standing  # "quorum" in the first release, "quorate" now
    assert view("room:how_far", brief) == ("Answered:", standing)


def test_the_seats_that_did_not_answer():
    brief = briefs.closed(seats=briefs.seats(answered=[seat.id for seat in briefs.terms().seats if seat.id != "gp"]))
    assert view("result:silent", brief, brief.outcome) == ["General Practice Collaborative Lead"]
    assert view("result:silent", brief, replace(brief.outcome, present=None)) == []


def test_a_refusal_takes_its_brief_by_name():
    data = {"finding": {"code": "meeting-begun", "clause": "", "facts": {}}}
    assert "cluster-2026-3" in old("views.telling:refusal")(brief=briefs.opened(), data=data, words=WORDS).text


def test_a_line_of_the_financial_log():
    put = meeting_briefs.put()
    lines = [
        view("closing:about_money", replace(put, decision=replace(put.decision, amount_pence=p))) for p in (None, 500)
    ]
    assert "Flu clinics" in lines[0]
    assert lines[0].endswith("Amount: not stated.")
    assert "Amount: £5" in lines[1]


def test_absent_members_are_named_once_the_meeting_is_over():
    closed = meeting_briefs.closed()
    expected = replace(closed.presences[0], seat="gp", person="U0GP", state=type(closed.presences[0].state).EXPECTED)
    (line,) = view("minuted:absent", replace(closed, presences=(closed.presences[0], expected)))
    assert line == f"Absent: {old('text:person')('U0GP')} (General Practice Collaborative Lead)."
    assert view("minuted:absent", meeting_briefs.brief(presences=(expected,))) == []


@pytest.mark.parametrize("reader", [None, meeting_briefs.reader()])
def test_a_private_message_has_fewer_buttons_before_a_meeting(reader):
    brief = replace(meeting_briefs.called(), reader=reader)
    in_channel, private = (set(list_actions(view("meetings:before", brief, mine=mine))) for mine in (False, True))
    assert private >= {"away.open", "agenda.show"}
    assert in_channel - private >= {"agenda.add", "item.conflict"}


def test_an_item_is_rendered_without_its_meeting():
    item, person = meeting_briefs.brief().items[0], old("text:person")
    assert view("item_lines:state_of_item", item.item) == WORDS.say(f"item-state-{item.item.state.value}")
    left_off = view("item_lines:state_of_item", replace(item.item, left_off_by="U0LEAD"))
    assert left_off == f"left off the agenda by {person('U0LEAD')}"
    assert view("item_lines:with_guests", "Flu", replace(item, invited=())) == "Flu"
    invited = view("item_lines:with_guests", "Flu", replace(item, invited=("U0GUEST",)))
    assert f"Invited for this item: {person('U0GUEST')}" in invited
    form = view("meeting_forms:settle", item)
    assert (form["callback_id"], form["private_metadata"]) == ("meeting.settle", item.item.id)
    assert [block["block_id"] for block in form["blocks"] if block["type"] == "input"] == ["outcome", "note"]


def test_at_most_six_duties_are_shown_with_their_buttons():
    blocks = view("duties:due_here", [duty_briefs.line()] * 7)
    assert list_actions(blocks) == ["duty.done"] * 6
    assert read(blocks)[0] == "To do (7)"
    assert read(blocks)[1].endswith("Rhydfelin Cluster")
    assert view("duties:due_here", []) == []


@pytest.mark.parametrize(
    ("location", "act", "actions"),
    [
        ("waits:at_meeting", "meeting-agenda", ["agenda.show"]),
        ("waits:at_meeting", "meeting-minutes", ["minutes.show", "minutes.send"]),
        ("waits:at_meeting", "meeting-deputy", ["alternate.sent", "alternate.attends", "alternate.not-sent"]),
        ("waits:at_meeting", "action", ["action.done"]),
        ("home:of_interests", "declare-first", ["interest.declare", "interest.nothing"]),
        ("home:of_interests", "confirm-membership", ["confirm.member", "confirm.open"]),
        ("waits:settled_here", "casting", ["casting.for", "casting.against", "casting.decline"]),
        ("waits:settled_here", "confirm", ["result.confirm"]),
        ("waits:settled_here", "vote", []),
    ],
)
def test_what_waits_has_its_buttons(location, act, actions):
    wait = make_wait(act, **{"decision" if "settled" in location else "id": "X0"})
    assert [(b["action_id"], b["value"]) for b in view(location, wait)] == [(action, "X0") for action in actions]


def test_a_conflict_is_shown_with_its_rulings():
    asked = briefs.to_rule()
    wait = make_wait("rule-on-conflict", decision="D0", id="C0", to_rule=asked, closes_at=briefs.CLOSES)
    assert {button["value"] for button in view("waits:settled_here", wait)} == {"C0"}
    text = view("waits:to_rule_on", wait, asked)
    assert all(
        part in text for part in ("Wound clinic", "If you rule that they can’t vote", "Until", asked.conflict.nature)
    )
    assert "Voting has closed" in view("waits:to_rule_on", wait, replace(asked, final=True))


def test_a_home_page_shows_the_waits_it_was_given():
    waits = (make_wait("vote", decision="D0", closes_at=briefs.CLOSES), make_wait("action", id="A0"))
    home = old("services.briefs:HomeBrief")(person=None, waits=waits, open=(), recent=(), bodies=())
    assert [wait.act for wait in home.waits] == ["vote", "action"]
    pressed = {(b["action_id"], b.get("value")) for b in buttons(view("home:home", home)["blocks"])}
    assert pressed >= {("task.open", "B0:vote:D0"), ("action.done", "A0")}


def test_the_form_for_a_motion_still_asks_for_its_wording():
    meeting = meeting_briefs.brief()
    item = meeting.items[1]
    assert "text" in [block.get("block_id") for block in view("meeting_forms:put", meeting, item)["blocks"]]
    assert view("before_vote:recused_line", replace(item, quorum=None), meeting) == ""
