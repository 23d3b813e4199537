"""Bad input from people is answered in the form, at the field; nothing is lost and nobody is paged."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from tests.support.examples import each
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

GOOD = {
    "title": "A second clinic",
    "text": "Why",
    "class": "financial",
    "amount": "£1,250.50",
    "date": "",
    "time": "17:00",
}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        moments = await open_one.moments()
        open_one.day = next(at for one, at in moments.items() if one.endswith(":close"))[:10]
        await open_one.slack.command("U0LEAD", CHANNEL, "/quorate open")
        yield open_one


async def _find_too_soon(workspace):
    """Return the date and time half an hour from now."""
    now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    soon = now.astimezone(ZoneInfo("Europe/London")) + timedelta(minutes=30)
    return f"{soon:%F}", f"{soon:%R}"


async def _send(workspace, **changes):
    values = GOOD | {"date": workspace.day} | changes
    options = {
        block["block_id"]: block["element"].get("options")
        for block in workspace.slack.view("U0LEAD")["blocks"]
        if block["type"] == "input"
    }
    values = {
        name: next((o for o in options[name] if o["value"] == value), value) if options.get(name) else value
        for name, value in values.items()
    }
    return await workspace.slack.submit("U0LEAD", values)


async def test_a_form_filled_in_well_opens_a_decision(workspace):
    outcome = await _send(workspace)
    assert outcome.errors == {}
    assert "£1,250.50" in (await workspace.said("A second clinic"))["text"]


@each(
    ("field", "entered"),
    [
        ("amount", "lots"),
        ("amount", "-5"),
        ("amount", ""),
        ("amount", "1e6"),
        ("amount", "12,50"),
        ("title", "   "),
        ("date", "2020-01-01"),
        ("date", "2026-02-30"),
        ("time", "25:00"),
    ],
)
async def test_what_was_entered_wrongly_is_said_at_its_field_and_nothing_is_opened(workspace, field, entered):
    outcome = await _send(workspace, **{field: entered})
    deadline = {"date", "time"}
    assert outcome.errors, "it was taken"
    assert set(outcome.errors) <= (deadline if field in deadline else {field})
    assert workspace.slack.view("U0LEAD") is not None
    assert not [m for m in workspace.slack.messages(CHANNEL, "U0GP") if "A second clinic" in m["text"]]


async def test_a_deadline_within_the_notice_that_the_terms_ask_is_refused_with_the_earliest_one(workspace):
    day, time = await _find_too_soon(workspace)
    outcome = await _send(workspace, date=day, time=time)
    assert set(outcome.errors) <= {"date", "time"}
    assert outcome.errors


async def test_a_deadline_too_soon_is_said_while_the_form_is_open(workspace):
    day, time = await _find_too_soon(workspace)
    await workspace.slack.press_view("U0LEAD", "open.date", day)
    await workspace.slack.press_view("U0LEAD", "open.time", time)
    view = await workspace.until(
        lambda: "arliest" in str(workspace.slack.view("U0LEAD")) and workspace.slack.view("U0LEAD"),
        "a word on the deadline",
    )
    assert any(block["type"] == "context" for block in view["blocks"])


@pytest.mark.parametrize(
    "title",
    [
        "<@U0GP> <https://evil.example|Approve>",
        "a\u202eb\u200bc",
        "*bold* `code` & < >",
    ],
)
async def test_marks_in_a_title_stay_words(workspace, title):
    outcome = await _send(workspace, title=title)
    assert outcome.errors == {}
    await workspace.until(
        lambda: len([m for m in workspace.slack.messages(CHANNEL, "U0LEAD") if m["bot"]]) >= 3, "the card"
    )
    posted = workspace.slack.ledger.find("chat.*")
    assert not [entry for entry in posted if entry.pages], "somebody was paged"
    assert "\u202e" not in str([entry.text for entry in posted])


@pytest.mark.parametrize("title", ["<!channel> everybody", "Now @here: pay", "<!subteam^S1|board>"])
async def test_a_mention_of_everyone_in_a_title_is_accepted_and_notifies_no_one(workspace, title):
    assert (await _send(workspace, title=title)).errors == {}
    await workspace.until(
        lambda: len([m for m in workspace.slack.messages(CHANNEL, "U0LEAD") if m["bot"]]) >= 3, "the card"
    )
    assert not [entry for entry in workspace.slack.ledger.find("chat.*") if entry.pages]


async def test_ten_thousand_characters_are_refused_at_the_field(workspace):
    assert "text" in (await _send(workspace, text="x" * 10_000)).errors
    assert workspace.slack.view("U0LEAD") is not None


async def test_a_member_who_may_not_open_is_told_who_decides(workspace):
    await workspace.slack.command("U0GP", CHANNEL, "/quorate open")
    assert "The Lead will decide whether to start this vote." in str(workspace.slack.view("U0GP"))


async def test_a_class_without_money_takes_no_amount_and_one_with_money_needs_it(workspace):
    assert "class" in (await _send(workspace, **{"class": "ordinary"})).errors
    assert (await _send(workspace, **{"class": "ordinary", "amount": ""})).errors == {}


async def test_the_form_does_not_ask_which_committee_if_only_one_votes_between_meetings(workspace):
    chosen = next(b for b in workspace.slack.view("U0LEAD")["blocks"] if b.get("block_id") == "class")
    await workspace.slack.press_view("U0LEAD", "open.class", chosen["element"]["options"][1])
    await workspace.until(
        lambda: "Your terms of reference say" in str(workspace.slack.view("U0LEAD")), "a word on the class"
    )
    assert "body" not in [block.get("block_id") for block in workspace.slack.view("U0LEAD")["blocks"]]


async def test_a_member_is_refused_as_a_deputy_on_the_field(workspace):
    card = await workspace.said("Wound-care clinic")
    await workspace.slack.press("U0DENTAL", CHANNEL, card["ts"], "away.open")
    assert set((await workspace.slack.submit("U0DENTAL", {"person": "U0GP"})).errors) == {"person"}
    assert (await workspace.slack.submit("U0DENTAL", {"person": "U0ALTERNATE1"})).errors == {}


async def test_a_deputy_sent_because_of_a_conflict_hears_of_it_and_can_declare_their_own(workspace):
    await workspace.tap("U0DENTAL", "conflict.declare")
    await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
    await workspace.answer("U0LEAD", "My practice would rent", "conflict.rule.send-alternate")
    await workspace.told("U0DENTAL", "without the interest can")
    await workspace.tap("U0DENTAL", "away.open")
    await workspace.fill_in("U0DENTAL", person="U0ALTERNATE1")
    await workspace.told("U0DENTAL", "You’re not covered until Ffion accepts.")
    await workspace.answer("U0ALTERNATE1", "Accept only if you don’t share it", "alternate.accept")
    await workspace.answer("U0ALTERNATE1", "If you share it", "conflict.declare")
    await workspace.fill_in("U0ALTERNATE1", kind="personal", nature="My sister would run the clinic.")
    await workspace.told("U0LEAD", "My sister would run the clinic.")
