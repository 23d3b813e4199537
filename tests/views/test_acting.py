"""Acting and voting for others: every button and every question makes sense read alone, in the body's own words."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.rules.facts.record import Choice
from bot.services.alternates.cover_list import MandateLine
from bot.text import words
from bot.views.duties.tasks import duty_buttons
from bot.views.messages import RENDER, RENDER_EXPIRED
from bot.views.people import cover_list as acting
from storage.facts import OfferState
from tests.support.views import acting_briefs as a
from tests.support.views import away_briefs
from tests.support.views import briefs as b
from tests.support.views.duty_briefs import waiting
from tests.support.views.handed_in import vary
from tests.support.views.reading import buttons, read

SAY = words().at(b.OPENED)


def draw(kind, /, brief=None, **data):
    return RENDER[kind](brief, a.told("Rhydfelin Cluster", **data), SAY)


def labels(blocks):
    return [one["text"]["text"] for one in buttons(blocks)]


def test_a_request_says_who_asks_for_how_long_and_what_accepting_means():
    message = draw("mandate-offer")
    assert read(message.blocks) == [
        "Can you deputise for Huw Bevan?",
        "All votes and meetings, with no end date",
        "Rhydfelin Cluster",
        "You would take Huw’s place and decide how to vote.",
    ]
    assert labels(message.blocks) == ["Accept", "Decline"]
    proxy = read(draw("mandate-offer", kind="proxy", free=True).blocks)
    assert (proxy[0], proxy[-1]) == ("Will you be Huw Bevan’s proxy?", "You would decide how to cast Huw’s vote.")


def test_a_request_queued_without_names_mentions_the_member():
    assert read(draw("mandate-offer", member="", name="").blocks)[0] == "Can you deputise for @U0DENTAL?"


@pytest.mark.parametrize(
    ("data", "said"),
    [
        ({"held_at": b.MEETING.held_at.isoformat()}, "Meeting on Thu 14 Jan, 2pm"),
        (
            {"begins_at": "2026-12-01T00:00:00+00:00", "ends_at": "2026-12-08T00:00:00+00:00"},
            "All votes and meetings, 1 Dec to 7 Dec",
        ),
        ({"ends_at": "2026-12-08T00:00:00+00:00"}, "All votes and meetings until 7 Dec"),
    ],
)
def test_how_long_is_said_with_the_last_day_that_counts(data, said):
    assert said in draw("mandate-offer", **data).text


@pytest.mark.parametrize(("told", "said"), [(True, "decide how to vote"), (False, "but not vote")])
def test_where_the_terms_ask_the_alternate_learns_of_the_authority(told, said):
    assert said in draw("mandate-offer", authority=told).text


@pytest.mark.parametrize(
    ("state", "held", "given"),
    [("accepted", ["End cover"], ["End cover"]), ("declined", [], ["Ask someone else"]), ("ended", [], [])],
)
def test_an_offer_that_was_answered_keeps_only_the_button_that_ends_it_or_asks_another(state, held, given):
    assert labels(draw("mandate-offer", state=state).blocks) == held
    assert labels(draw("mandate-answered", state=state).blocks) == given


def test_each_side_reads_of_the_other_that_it_has_ended():
    told = {to: draw("mandate-ended", state="ended", to=to).text for to in ("U0DENTAL", "U0ALTERNATE1", "U0LEAD")}
    assert told["U0DENTAL"].startswith("Callum Reid is no longer deputising for you.")
    assert told["U0ALTERNATE1"].startswith("You’re no longer deputising for Huw Bevan.")
    assert told["U0LEAD"].startswith("Callum Reid is no longer deputising for Huw Bevan.")


def test_whoever_presides_gives_leave_by_a_button_until_it_is_answered():
    message = draw("return-asked")
    assert labels(message.blocks) == ["Agree", "Not now"]
    assert "Can Huw Bevan take over from Callum Reid?" in read(message.blocks)[0]
    for answer in ("yes", "no"):
        assert buttons(draw("return-asked", answer=answer).blocks) == []


def free(**changes):
    lodged = b.proxy(id="P2", state=OfferState.ACCEPTED)
    made = b.opened(proxies=(lodged,), free_proxies=frozenset({"P2"}), reader=b.reader("development-manager"))
    return vary(made, **changes)


def test_a_free_proxy_has_three_buttons_of_its_own_that_name_the_member():
    message = RENDER["proxy-ballot"](free(names={"U0AHP": "Tomos Vaughan"}), {"proxy": "P2"}, SAY)
    choices = buttons(message.blocks)[:3]
    assert read(message.blocks)[0] == "Proxy vote for Tomos Vaughan"
    assert labels(message.blocks) == ["For by proxy", "Against by proxy", "Abstain by proxy", "Details"]
    assert all("Tomos Vaughan" in choice["accessibility_label"] for choice in choices)
    assert {one["value"] for one in choices} == {"P2"}
    assert {one["action_id"] for one in choices} == {
        "proxyvote.for",
        "proxyvote.against",
        "proxyvote.abstain",
    }


def test_what_was_chosen_is_said_to_the_holder_and_after_the_close_nothing_is_asked():
    chosen = free(chosen={"P2": (Choice.AGAINST, "7Q3F-2K")})
    shown = read(RENDER["proxy-ballot"](chosen, {"proxy": "P2"}, SAY).blocks)
    assert "You voted Against as @U0AHP’s proxy." in shown
    assert "Receipt 7Q3F-2K" in shown
    assert "Receipt 7Q3F-2K" in read(
        RENDER["proxy-receipt"](chosen, {"choice": "against", "vote": "7Q3F-2K"}, SAY).blocks
    )
    assert "Against" not in RENDER["proxy-ballot"](chosen, {"proxy": "P2"}, SAY).text
    over = b.closed(proxies=chosen.proxies, free_proxies=chosen.free_proxies)
    for kind in ("proxy-ballot", "proxy-reminder"):
        assert buttons(RENDER_EXPIRED[kind](over, {"proxy": "P2"}, SAY).blocks) == []
    ended = free(proxies=(b.proxy(id="P2", state=OfferState.ENDED),))
    assert buttons(RENDER["proxy-ballot"](ended, {"proxy": "P2"}, SAY).blocks) == []


def test_whoever_is_asked_to_carry_a_free_proxy_learns_that_the_choice_is_theirs():
    offered = free(proxies=(b.proxy(id="P2"),))
    assert "You would decide how to cast" in RENDER["proxy-offer"](offered, {"proxy": "P2"}, SAY).text
    bound = dataclasses.replace(
        offered, free_proxies=frozenset(), proxies=(b.proxy(id="P2", state=b.OfferState.ACCEPTED),)
    )
    assert "it is cast automatically" in RENDER["proxy-offer"](bound, {"proxy": "P2"}, SAY).text


def test_who_acts_for_whom_is_listed_with_each_ones_own_buttons():
    message = acting.acting(a.brief(), SAY)
    assert read(message.blocks)[:3] == ["Cover for members", "Rhydfelin Cluster", "Your deputy: @U0ALTERNATE1"]
    assert labels(message.blocks) == [
        "End cover",
        "Ask to rejoin",
        "Cancel proxy",
        "End cover",
        "I’m away",
        "Name your deputy",
    ]
    assert buttons(message.blocks)[2]["accessibility_label"] == "Cancel proxy (Carys Llewellyn)"
    assert buttons(message.blocks)[2]["confirm"]["deny"]["text"] == "Keep proxy"
    others = read(acting.acting(a.brief(given=(), held=()), SAY).blocks)
    assert others[2:] == ["@U0ALTERNATE1, deputy for @U0DENTAL · All votes and meetings, with no end date"]


def test_a_task_has_the_buttons_that_answer_it():
    for act, shown in (("answer-mandate", ["Accept", "Decline"]), ("vote-proxy", ["For by proxy"])):
        answers = duty_buttons(waiting(act, subject="MA1", decision="").owed, SAY)
        assert [answer["text"]["text"] for answer in answers][: len(shown)] == shown


def test_slack_takes_every_form_and_message_whatever_people_are_called():
    for own in ("Rhydfelin", "x" * 5000, "<!channel> & *bold*", ""):
        for _, message in a.messages(own):
            check_message(message.blocks)
        for _, view in away_briefs.views(own):
            check_view(view, kind="modal")
            assert view["blocks"]


def test_how_a_proxy_for_some_time_votes_is_told_to_whoever_gave_it():
    line = MandateLine(mandate=a.proxy(instruction=Choice.AGAINST), held_at=None, own=True)
    assert "Your instruction: Against" in read(acting.acting(a.brief(given=(line,)), SAY).blocks)
    successor = dataclasses.replace(line, own=False)
    for brief in (a.brief(given=(successor,)), a.brief(given=(), held=(successor,))):
        assert "Against" not in str(acting.acting(brief, SAY))
