"""No kind of message puts private words where Slack reads a notification: its `text`, a section or a header."""

import json
from dataclasses import replace

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.rules.facts.record import Choice
from bot.services.briefs.meeting import OwnEntry
from bot.services.checks.visibility import redact
from bot.text import words
from bot.text.marks import live_date, person, stress, strong
from bot.views.components.blocks import Message, button, header, menu, message, section
from bot.views.components.message_parts import OPEN_MESSAGE
from bot.views.confidential_messages import render_to_keep
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_DAILY, render
from bot.views.notifications import as_rich_text, guard_notification
from storage.facts import OutboxMessage
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Privacy, Sending
from tests.gallery.screens import list_samples
from tests.support.views import briefs as b
from tests.support.views import every
from tests.support.views.handed_in import vary
from tests.support.views.meetings.meeting_briefs import DATA, called, closed
from tests.support.views.meetings.meeting_briefs import brief as meetings_brief
from tests.support.views.reading import buttons, controls, read

SECRET, NATURE = "Hafan settlement", "Owns the supplier"
ENGLISH, DATA_X = (words(),), every.data("x")
LANGUAGES = pytest.mark.parametrize("languages", [ENGLISH, (words("cy"), words("en"))], ids=["en", "both"])


def read_notification(sent: Message) -> str:
    """Return everything that a phone or a desktop could show."""
    return "\n".join([sent.text, *read(block for block in sent.blocks if block["type"] in ("section", "header"))])


def send_all(kinds, about, get_data, languages=ENGLISH) -> dict[str, Message]:
    messages = (
        OutboxMessage(team="T0", id="M0", key="", kind=kind, body="B0", to="U0GP", data=get_data(kind), sent_ts="1")
        for kind in kinds
    )
    rendered = {message.kind: render_to_keep(message, about, languages) for message in messages}
    return {kind: guard_notification(kind, shown) for kind, shown in rendered.items() if shown}


def list_keeping(sent, *secrets) -> list[str]:
    """Return the kinds that have a secret anywhere, even in a button's label for screen readers."""
    return [kind for kind, shown in sent.items() if any(secret in str(shown) for secret in secrets)]


def list_opening(sent) -> list[str]:
    return [kind for kind, shown in sent.items() if OPEN_MESSAGE in str(shown.blocks)]


def send_about_decision(brief, languages=ENGLISH, **changes) -> dict[str, Message]:
    data = every.data("x")
    return send_all(RENDER, brief, lambda kind: {**data.get(kind, {}), **changes}, languages)


def list_leaks(sent, *secrets) -> list[str]:
    return [kind for kind, shown in sent.items() if any(secret in read_notification(shown) for secret in secrets)]


def count_showing(sent, secret) -> int:
    return sum(secret in "\n".join(read(shown.blocks)) for shown in sent.values())


@LANGUAGES
@pytest.mark.parametrize("state", range(3), ids=["open", "closed", "withdrawn"])
def test_a_confidential_decision_is_in_no_message(state, languages):
    brief = vary(every.decisions("x")[state], confidential="Staffing", title=SECRET, text=f"Pay the {SECRET}")
    sent = send_about_decision(brief, languages)
    assert len(list_opening(sent)) > 30
    assert list_keeping(sent, SECRET, "12,500") == []


@pytest.mark.parametrize("state", range(3), ids=["open", "closed", "withdrawn"])
@pytest.mark.parametrize("is_withheld", [False, True], ids=["member", "barred"])
def test_nothing_typed_about_a_confidential_decision_is_in_a_message(state, is_withheld):
    plain, typed = every.decisions("x")[state], every.decisions(SECRET)[state]
    public = {name: getattr(plain, name) for name in ("body", "terms", "names", "seats", "class_title", "attendees")}
    brief = vary(typed, **public, confidential="Staffing")
    brief = replace(redact(brief), withheld=True) if is_withheld else brief
    with_decision = [
        kind
        for kind in RENDER
        if not has_trait(kind, Sending.ANSWER) and render(kind, None, DATA_X.get(kind, {}), ENGLISH) is None
    ]
    sent = send_all(with_decision, brief, lambda kind: every.data(SECRET).get(kind, {}))
    assert len(sent) > 30
    assert list_keeping(sent, SECRET) == []
    assert bool(list_opening(sent)) is not is_withheld


@pytest.mark.parametrize("kind", ["result-notice", "signed-disputed", "signature-given"])
def test_whether_to_spend_needs_no_tap(kind):
    brief = vary(every.decisions("x")[1], confidential="Staffing", title=SECRET)
    sent = send_about_decision(brief)[kind]
    assert "Do not spend" in sent.text
    assert "Do not spend" in "\n".join(read(sent.blocks))


@LANGUAGES
@pytest.mark.parametrize("make", [called, meetings_brief, closed])
def test_a_confidential_item_is_in_no_message(make, languages):
    def hide(entry):
        hidden = {"title": SECRET, "confidential": "Staffing"}
        motions = tuple(replace(put, decision=replace(put.decision, **hidden, text=SECRET)) for put in entry.put)
        return replace(entry, item=replace(entry.item, **hidden), put=motions)

    brief = make("x")
    brief = replace(brief, items=tuple(map(hide, brief.items)))
    sent = send_all(AT_MEETINGS, brief, lambda _kind: DATA, languages)
    assert list_opening(sent)
    assert list_keeping(sent, SECRET) == []
    for kind in list_opening(sent):
        own = controls(render(kind, brief, DATA, languages, again=True).blocks)
        assert len(controls(sent[kind].blocks)) == len(own) + 1, kind


@pytest.mark.parametrize("state", range(3), ids=["open", "closed", "withdrawn"])
def test_what_an_interest_is_is_shown_but_not_notified(state):
    brief = every.decisions("x")[state]
    brief = replace(brief, conflicts=tuple(vary(conflict, nature=NATURE) for conflict in brief.conflicts))
    sent = send_about_decision(brief, nature=NATURE)
    assert count_showing(sent, NATURE)
    assert list_leaks(sent, NATURE) == []


@pytest.mark.parametrize("state", range(2), ids=["open", "closed"])
def test_notifications_are_the_same_whichever_way_someone_voted(state):
    def send(choice):
        brief = every.decisions("x")[state]
        brief = replace(
            brief,
            reader=replace(brief.reader, my_ballot=(choice, "7Q3F-2K")),
            seats=tuple(replace(seat, voted=seat.voted and choice) for seat in brief.seats),
            proxies=tuple(replace(proxy, instruction=choice) for proxy in brief.proxies),
        )
        meeting = meetings_brief("x")
        entry = OwnEntry(decision=meeting.items[2].put[0].decision.id, by="U0LEAD", how="voted", choice=choice.value)
        data = {**DATA, "holder": "U0GP", "rest": "free", "answers": {meeting.items[2].item.id: choice.value}}
        at_meeting = send_all(AT_MEETINGS, replace(meeting, own_entries=(entry,)), lambda _kind: data)
        return send_about_decision(brief, choice=choice.value, instruction=choice.value) | at_meeting

    first, second = send(Choice.FOR), send(Choice.AGAINST)
    assert {"receipt", "write-up-receipt"} <= {kind for kind in first if first[kind].blocks != second[kind].blocks}
    assert [kind for kind in first if read_notification(first[kind]) != read_notification(second[kind])] == []


def test_a_new_kind_is_safe_although_its_view_is_careless(monkeypatch):
    brief = b.opened(confidential="Staffing", title=SECRET)
    for line in (f"News of {SECRET}", brief.decision.text, "It costs £12,500"):
        monkeypatch.setitem(RENDER, "new-kind", lambda *_, line=line: message([line], [header(line), section(line)]))
        sent = send_all(["new-kind"], brief, lambda _kind: {})["new-kind"]
        assert [sent.text, *read(sent.blocks)] == ["Confidential vote: cluster-2026-3"] * 2
    own_vote = message(["Vote recorded"], [section("You voted Against.")])
    assert read_notification(guard_notification("new-kind", own_vote)) == "Vote recorded"


def test_only_real_kinds_are_public():
    assert {*RENDER, *AT_MEETINGS, *RENDER_DAILY} >= set(list_kinds(Privacy.PUBLIC))


@pytest.mark.parametrize(("reason", "subject"), [(None, "Wound-care clinic"), ("Staffing", "cluster-2026-3")])
def test_a_request_notifies_its_subject_and_deadline(reason, subject):
    brief = b.opened(reader=b.reader(), confidential=reason)
    sent = send_all(["reminder"], brief, lambda _kind: {"seat": "dental"})["reminder"]
    on_desktop = "\n".join(read(block for block in sent.blocks if block["type"] in ("section", "header"))) or sent.text
    assert subject in on_desktop
    assert "1 Dec" in on_desktop
    assert (sent.blocks[0]["type"] == "header") is (reason is None)


def test_every_message_reads_the_same_as_rich_text():
    for screen in list_samples():
        if screen.surface == "message" and screen.kind in {*RENDER, *AT_MEETINGS, *RENDER_DAILY}:
            blocks = as_rich_text(Message(screen.text, screen.blocks)).blocks
            assert (read(blocks), controls(blocks)) == (read(screen.blocks), controls(screen.blocks)), screen.name
            assert not [block for block in blocks if "text" in block or "fields" in block], screen.name
            check_message(json.loads(json.dumps(blocks)))


def test_emphasis_people_and_dates_survive_and_typed_markup_stays_text():
    date = live_date(b.CLOSES, "{time}", "5pm")
    lines = (strong(f"Ask {person('U0GP')}"), f"{stress('By')} {date} <!channel> & :wave:")
    (block,) = as_rich_text(Message("", [section(*lines)])).blocks
    bold = {"style": {"bold": True}}
    assert block["elements"][0]["elements"] == [
        {"type": "text", "text": "Ask ", **bold},
        {"type": "user", "user_id": "U0GP", **bold},
        {"type": "text", "text": "\n"},
        {"type": "text", "text": "By", **bold},
        {"type": "text", "text": " "},
        {"type": "date", "timestamp": int(b.CLOSES.timestamp()), "format": "{time}", "fallback": "5pm"},
        {"type": "text", "text": " <!channel> & :wave:"},
    ]


@pytest.mark.parametrize("is_menu", [False, True])
@pytest.mark.parametrize(("rows", "is_numbered"), [(24, False), (25, False), (26, True), (50, True)])
def test_a_long_list_keeps_every_row_and_button(rows, is_numbered, is_menu):
    made = [button("vote.object", "Incorrect", f"D{row}") for row in range(rows)]
    listed = [section(f"Motion {row}", accessory=menu(one) if is_menu else one) for row, one in enumerate(made)]
    blocks = as_rich_text(Message("", listed)).blocks
    check_message(blocks)
    numbers = [f"{row + 1}. " if is_numbered else "" for row in range(rows)]
    assert read(blocks) == [f"{number}Motion {row}" for row, number in enumerate(numbers)]
    labels = [(control["text"]["text"], control["value"]) for control in buttons(blocks)]
    assert labels == [(f"{number}Incorrect", f"D{row}") for row, number in enumerate(numbers)]
