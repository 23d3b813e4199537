"""What a member, their deputy or proxy and the officers read as cover is asked for, answered and ended."""

from datetime import date, timedelta

import pytest

from bot.handlers.votes import voting
from bot.views.votes.receipts import render_own_vote
from tests.stories.deciding.talks import opens
from tests.stories.helpers.away import CHAIR, DEPUTY, HOLDER, MEMBER, TASKS, away
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.views.reading import read

__all__ = ["away"]

ASKED = {"deputy": DEPUTY, "proxy": HOLDER}
REQUESTS = [("vote", "deputy"), ("vote", "proxy"), ("meeting", "deputy"), ("meeting", "proxy")]
ANSWERS = {f"{prefix}.{answer}" for prefix in ("alternate", "proxy", "mandate") for answer in ("accept", "decline")}
ENDS = {"away.cancel", "proxy.revoke", "mandate.end"}
CLAIMS = ("not covered until", "will vote on your behalf", "holds your proxy.", "will deputise", "will hold your")
CLAIMS += (
    "You’re deputising",
    "You’re Siân Maddocks’s proxy",
    "You’re voting on behalf",
    "Your deputy:",
    "Your proxy:",
)


def inbox(away, user):
    """Return all that a person can read in their direct messages, and the buttons there."""
    messages = list_dms(away.slack, user)
    text = "\n".join(map(shown, messages)).replace("no longer holds your proxy", "")
    return text, {action for message in messages for action in away.slack.actions(message)}


async def wait_until_gone(away, users, claims=(), buttons=frozenset()):
    def list_left():
        inboxes = [inbox(away, user) for user in users]
        return [left for text, actions in inboxes for left in (*(c for c in claims if c in text), *(actions & buttons))]

    await away.workspace.until(lambda: not list_left(), f"an end to {list_left()}")


async def tap(away, user, actions):
    """Press the newest of these buttons in a person's direct messages, once there is one."""

    def find():
        messages = reversed(list_dms(away.slack, user))
        return next(
            ((m["ts"], action) for m in messages for action in away.slack.actions(m) if action in actions), None
        )

    ts, action = await away.workspace.until(find, f"one of {actions} for {user}")
    await away.slack.press(user, away.slack.dm_channel(user), ts, action)


async def ask(away, kind, cover, member=MEMBER, way="home", **values):
    await away.enter(member, way)
    await away.choose(member, miss=away.targets[kind], cover=cover)
    defaults = {name: value for name, value in TASKS[kind, cover][0].items() if name != "words"}
    if (kind, cover) == ("vote", "proxy"):  # An instructed vote is not a request.
        defaults["instruction"] = "free"
    entered = defaults | values
    assert (await away.send(member, **entered)).result == "clear"
    if kind != "vote" or entered.get("instruction", "free") == "free":
        await away.workspace.until(lambda: "away.cancel" in inbox(away, member)[1], "Cancel request")


async def answer(away, user, word="accept"):
    await tap(away, user, {action for action in ANSWERS if action.endswith(word)})


async def read_details(away, user):
    await away.workspace.tap(user, "decision.needed")
    lines = read(away.slack.view(user)["blocks"])
    await away.slack.close(user)
    return lines


@pytest.mark.parametrize(("kind", "cover"), REQUESTS)
async def test_nothing_stale_is_left_when_a_request_is_cancelled_declined_or_ended(away, kind, cover):
    both = (MEMBER, ASKED[cover])
    await ask(away, kind, cover)
    await away.workspace.until(lambda: inbox(away, ASKED[cover])[1] & ANSWERS, "the request")
    await tap(away, MEMBER, {"away.cancel"})
    await wait_until_gone(away, both, CLAIMS, ANSWERS | ENDS)
    await away.workspace.told(ASKED[cover], "Siân Maddocks’s request has ended.")
    await away.workspace.move(seconds=1, settle=True)
    assert [sum("has ended." in shown(message) for message in list_dms(away.slack, user)) for user in both] == [1, 1]
    assert "Request cancelled" not in str(away.slack.messages(away.slack.dm_channel(MEMBER), MEMBER))

    await ask(away, kind, cover)
    await answer(away, ASKED[cover], "decline")
    await wait_until_gone(away, both, CLAIMS, ANSWERS | ENDS)
    never_covered = ("no longer deputising", "no longer hold", "no longer counts", "already cast")
    assert not [claim for claim in never_covered for user in both if claim in str(list_dms(away.slack, user))]

    await ask(away, kind, cover)
    await answer(away, ASKED[cover])
    await wait_until_gone(away, both, ["not covered until", "not accepted yet", "You’ve asked a member"], ANSWERS)
    await away.workspace.until(lambda: any(claim in inbox(away, MEMBER)[0] for claim in CLAIMS), "the acceptance")
    if (kind, cover) == ("vote", "deputy"):
        await away.workspace.told(DEPUTY, "You’re voting on behalf")
        await ask(away, kind, cover, person="U0ALTERNATE2")
        await wait_until_gone(away, [DEPUTY], buttons={"vote.for"})
    await tap(away, MEMBER, ENDS)
    await wait_until_gone(away, both, CLAIMS, ANSWERS | ENDS)
    await away.workspace.until(lambda: "vote.for" in inbox(away, MEMBER)[1], "the member's own request")


@pytest.mark.parametrize("cover", ASKED)
@pytest.mark.parametrize("ending", ["vote", "close"])
async def test_an_unanswered_request_lapses_when_the_member_votes_or_voting_closes(away, cover, ending):
    await ask(away, "vote", cover, way="card")
    assert not any(message["ephemeral"] for message in away.slack.messages(CHANNEL, MEMBER))
    await away.workspace.until(lambda: inbox(away, ASKED[cover])[1] & ANSWERS, "the request")
    await (away.workspace.tap(MEMBER, "vote.for") if ending == "vote" else away.workspace.advance(timedelta(days=6)))
    await wait_until_gone(away, (MEMBER, ASKED[cover]), CLAIMS, ANSWERS | ENDS)


async def test_a_deputys_vote_settles_their_request_and_the_member_is_shown_it(away):
    await ask(away, "vote", "deputy")
    await answer(away, DEPUTY)
    await away.workspace.told(DEPUTY, "You’re voting on behalf")
    await wait_until_gone(away, [MEMBER], buttons={"vote.for"})
    await away.workspace.move(seconds=1)
    await away.workspace.tap(DEPUTY, "vote.for")
    await away.workspace.told(DEPUTY, "You voted For on behalf of")
    await wait_until_gone(away, [DEPUTY], buttons={"vote.for"})
    await away.workspace.told(MEMBER, "Dr Ffion Morris has voted on your behalf.")
    await away.workspace.advance(timedelta(days=6))

    def is_receipt_closed():
        texts = map(shown, list_dms(away.slack, DEPUTY))
        return any("You voted For on behalf of" in text and "Voting has closed." in text for text in texts)

    await away.workspace.until(is_receipt_closed, "the receipt after the close")


async def test_a_free_proxy_is_not_offered_once_the_member_has_voted(away):
    await ask(away, "vote", "proxy", instruction="free")
    await answer(away, HOLDER)
    await away.workspace.told(HOLDER, "Proxy vote for")
    await away.workspace.tap(MEMBER, "vote.for")
    await wait_until_gone(away, (MEMBER, HOLDER), ["holds your proxy."], {"proxyvote.for", *ENDS})


async def test_apologies_follow_the_chairs_deputy_and_their_withdrawal(away):
    await ask(away, "meeting", "deputy", CHAIR)
    await away.workspace.told(HOLDER, "No one is named to chair.")
    await answer(away, DEPUTY)
    await wait_until_gone(away, (CHAIR, HOLDER), ["No one is named to chair", "not accepted yet"])
    await tap(away, CHAIR, {"meeting.come"})
    withdrawn = shown(await away.workspace.told(CHAIR, "You’ve withdrawn your apologies."))
    assert "Your deputy:" not in withdrawn
    assert "pologies sent" not in inbox(away, CHAIR)[0]
    await away.workspace.told(DEPUTY, "You’re not needed for Carys Llewellyn at this meeting.")
    await wait_until_gone(away, [CHAIR], CLAIMS)


async def test_a_proxy_stays_when_apologies_are_withdrawn_until_the_member_ends_it(away):
    await ask(away, "meeting", "proxy")
    await answer(away, HOLDER)
    await tap(away, MEMBER, {"meeting.come"})
    withdrawn = shown(await away.workspace.told(MEMBER, "You’ve withdrawn your apologies."))
    assert "Your cover stays in place until you end it." in withdrawn
    await away.workspace.answer(MEMBER, "You’ve withdrawn your apologies.", "mandate.end")
    await wait_until_gone(away, [MEMBER], CLAIMS)


async def test_the_form_that_shows_apologies_can_withdraw_them(away):
    await ask(away, "meeting", "deputy")
    await away.enter(MEMBER, "away.open meeting")
    await away.slack.press_view(MEMBER, "meeting.come")
    assert "apologies" not in await away.stored()
    assert away.slack.view(MEMBER)["callback_id"] != "away.send"


async def read_home(away, user):
    return read((await away.slack.home(user))["blocks"])


async def test_home_and_the_form_show_the_cover_for_a_meeting_and_the_form_ends_it(away):
    await ask(away, "meeting", "deputy")
    assert "Your deputy: Dr Ffion Morris (not accepted yet)" in await read_home(away, MEMBER)
    await answer(away, DEPUTY)
    assert "Your deputy: Dr Ffion Morris" in await read_home(away, MEMBER)
    await away.enter(MEMBER, "away.open meeting")
    assert "Your deputy: Dr Ffion Morris" in read(away.slack.view(MEMBER)["blocks"])
    await away.slack.press_view(MEMBER, "away.end")
    assert "Your deputy" not in str(away.slack.view(MEMBER))
    assert await away.stored() == {"apologies": [MEMBER]}
    assert "Your deputy" not in str(await read_home(away, MEMBER))


@pytest.mark.parametrize("kind", ["meeting", "period"])
async def test_an_unanswered_request_loses_its_buttons_and_its_task_when_its_time_is_over(away, kind):
    await ask(away, kind, "deputy", **({"last": away.last_day} if kind == "period" else {}))
    await away.workspace.move(to=(away.meeting.held_at - timedelta(hours=2)).isoformat(), settle=True)
    assert "mandate.accept" in inbox(away, DEPUTY)[1]
    assert "task.open" in str(await away.slack.home(DEPUTY))
    await away.workspace.move(to=(away.meeting.held_at + timedelta(days=2)).isoformat(), settle=True)
    await wait_until_gone(away, (MEMBER, DEPUTY), ["not covered until"], ANSWERS | ENDS)
    assert "task.open" not in str(await away.slack.home(DEPUTY))


async def test_a_proxy_for_a_meeting_joins_its_deputy_and_no_one_leaves_them(away):
    await ask(away, "meeting", "deputy")
    await answer(away, DEPUTY)
    await ask(away, "meeting", "proxy")
    cover = [(MEMBER, "alternate", DEPUTY, True, False, None), (MEMBER, "proxy", HOLDER, True, False, None)]
    assert (await away.stored())["mandates"] == cover
    await away.enter(MEMBER, "/apologies")
    await away.send(MEMBER)
    await away.confirmed(MEMBER, "Your cover stays in place until you end it.")
    await tap(away, MEMBER, {"meeting.come"})
    assert "Your proxy: Bethan Rowlands (not accepted yet)" in await read_home(away, MEMBER)


async def test_the_form_names_the_person_who_was_asked_to_cover_a_vote(away):
    await ask(away, "vote", "deputy")
    await away.enter(MEMBER, "card")
    assert "Your deputy: Dr Ffion Morris (not accepted yet)" in read(away.slack.view(MEMBER)["blocks"])


async def test_a_member_who_has_sent_a_deputy_to_a_vote_is_not_offered_as_a_proxy(away):
    async def is_offered():
        await away.enter(MEMBER, "/proxy")
        return HOLDER in str(away.fields(MEMBER)["holder"])

    assert await is_offered()
    await ask(away, "vote", "deputy", HOLDER)
    assert not await is_offered()


@pytest.mark.parametrize("instruction", ["against", "free"])
async def test_turnout_counts_a_proxy_once_it_is_cast_and_the_quorum_does_not(away, instruction):
    await ask(away, "vote", "proxy", instruction=instruction)
    if instruction == "free":
        await answer(away, HOLDER)
        assert "Yet to vote by proxy: Siân Maddocks" in await read_details(away, CHAIR)
        assert "5 of 12 have voted" in str(await away.slack.home(CHAIR))
        await tap(away, HOLDER, {"proxyvote.for"})
    await away.workspace.card_says("6 of 12 have voted")
    assert "6 of 12 have voted" in str(await away.slack.home(CHAIR))
    details = await read_details(away, CHAIR)
    waiting = details[details.index("Yet to vote") + 1]
    assert len(waiting.split(", ")) == 6
    assert "Siân" not in waiting
    assert any(line.startswith("Not met: 5 have voted in person") for line in details)
    await away.workspace.tap(MEMBER, "vote.for")
    assert any(line.startswith("Met: 6 have voted,") for line in await read_details(away, CHAIR))
    assert "6 of 12 have voted" in str(await away.slack.home(CHAIR))


@pytest.mark.parametrize("kind", ["period", "meeting"])
async def test_a_deputy_who_votes_too_early_is_told_when_they_start(away, kind):
    first = date.fromisoformat(away.last_day) - timedelta(days=1)
    await ask(away, kind, "deputy", **{"first": first.isoformat(), "last": away.last_day} if kind == "period" else {})
    await answer(away, DEPUTY)
    await away.workspace.tap(DEPUTY, "vote.for")
    reason = f"You don’t start deputising for Siân Maddocks until {first:%a} {first.day} {first:%b}"
    assert reason in shown(await away.workspace.told(DEPUTY, "Your vote was not recorded.")).replace("\xa0", " ")
    assert reason in " ".join(await read_details(away, DEPUTY)).replace("\xa0", " ")


async def test_the_three_forms_start_on_the_same_committee(away):
    async def list_presets():
        presets = []
        for verb in ("away", "declare", "new"):
            await away.slack.command(CHAIR, away.slack.dm_channel(CHAIR), f"/quorate {verb}")
            controls = (
                b.get("element") or b.get("accessory") or b.get("elements", [{}])[0]
                for b in away.slack.view(CHAIR)["blocks"]
            )
            presets.append(next(c for c in controls if c.get("type") == "static_select")["initial_option"]["value"])
            await away.slack.close(CHAIR)
        return presets

    await away.workspace.told(CHAIR, "You voted")
    assert await list_presets() == [away.body.id] * 3, "the open vote, although she has voted on it"
    await away.workspace.advance(timedelta(days=6))
    planning_group = await away.query(lambda tx: tx.body_by_key("pcpg").id)
    assert await list_presets() == [planning_group] * 3, "the next meeting"


async def test_no_private_copy_of_a_confidential_vote_keeps_its_buttons_after_the_close(away):
    await opens(away.workspace, CHANNEL, confidential="It names staff.")
    workspace, slack = away.workspace, away.slack
    copies = {user: await workspace.told(user, "Confidential: It names staff") for user in ("U0GP", MEMBER)}
    assert "have voted" not in shown(copies["U0GP"]), "it has no turnout"

    def get_copy(user):
        return next(message for message in list_dms(slack, user) if message["ts"] == copies[user]["ts"])

    await workspace.answer_in_confidence(MEMBER, "That we open a second clinic.", "conflict.declare")
    fields = away.fields(MEMBER)
    await slack.submit(MEMBER, {fields["kind"]["block_id"]: "personal", fields["nature"]["block_id"]: "My sister"})
    await workspace.answer_in_confidence(CHAIR, "My sister", "conflict.rule.withdraw")
    await workspace.until(lambda: "message.open" not in slack.actions(get_copy(MEMBER)), "the copy to be withheld")
    await workspace.advance(timedelta(days=4))
    await workspace.until(lambda: slack.actions(get_copy(MEMBER)) == ["decision.explain"], "the closed copy")
    assert "No decision" in await workspace.open_message("U0GP", copies["U0GP"])
    assert "vote.for" not in slack.actions(slack.view("U0GP"))


@pytest.mark.parametrize("cover", ["deputy", "proxy"])
async def test_home_opens_the_request_for_a_meeting_and_shows_the_members_apologies(away, cover):
    slack, asked = away.slack, ASKED[cover]
    assert "You’ve sent apologies." not in read((await slack.home(MEMBER))["blocks"])
    await ask(away, "meeting", cover)
    assert "You’ve sent apologies." in read((await slack.home(MEMBER))["blocks"])
    row = next(block for block in (await slack.home(asked))["blocks"] if "answer-mandate" in str(block))
    assert read([row])[1].startswith("Siân Maddocks · Meeting on Thu 17 Dec")
    await slack.press_view(asked, "task.open", block_id=row["block_id"], home=True)
    heading, meeting, *_ = read(slack.view(asked)["blocks"])
    assert ("Siân Maddocks" in heading, meeting.startswith("Meeting on Thu 17 Dec")) == (True, True)
    await slack.press_view(asked, "mandate.accept")
    await away.workspace.until(lambda: "You’re" in read(slack.view(asked)["blocks"])[0], "the outcome")


@pytest.mark.parametrize(("kind", "cover"), REQUESTS)
async def test_the_last_reminder_warns_a_member_whose_request_is_unanswered(away, kind, cover):
    def list_warnings():
        texts = map(shown, list_dms(away.slack, MEMBER))
        return [text for text in texts if "You’re not covered until" in text and "Request sent" not in text]

    await ask(away, kind, cover)
    await away.workspace.move(seconds=1, settle=True)
    assert list_warnings() == []
    deadline = away.decision.closes_at if kind == "vote" else away.meeting.held_at
    for hours in (48, 26):
        await away.workspace.move(to=(deadline - timedelta(hours=hours)).isoformat(), settle=True)
    (warning,) = list_warnings()
    assert ("Meeting reminder" in warning) is (kind == "meeting")
    await answer(away, ASKED[cover], "decline")
    await wait_until_gone(away, [MEMBER], ["not covered until"])


async def test_apologies_name_a_proxy_who_has_not_yet_accepted(away):
    await ask(away, "meeting", "proxy")
    await away.workspace.told(MEMBER, "Your proxy: Bethan Rowlands (not accepted yet)")


async def test_the_task_for_a_period_gives_the_member_and_the_last_day(away):
    await ask(away, "period", "deputy", last=away.last_day)
    subject = (await read_home(away, DEPUTY))[2]
    assert (subject.startswith("Siân Maddocks · All votes and meetings"), subject.endswith("18 Dec")) == (True, True)


async def test_a_deputy_for_one_meeting_sees_only_that_meeting_and_its_date(away):
    await ask(away, "meeting", "deputy")
    await answer(away, DEPUTY)
    lines = await read_home(away, DEPUTY)
    assert lines.count("Rhydfelin Cluster meeting") == 1
    assert lines[-1] == "Deputy for Siân Maddocks at the meeting on 17 Dec"


@pytest.mark.parametrize("has_member_voted", [False, True])
async def test_the_receipt_for_a_holders_own_vote_offers_the_proxy_until_it_is_cast(away, has_member_voted):
    prompt = "You also hold Siân Maddocks’s proxy"

    def find_in_channel(text):
        return next((m for m in away.slack.messages(CHANNEL, HOLDER) if m["ephemeral"] and text in shown(m)), None)

    await ask(away, "vote", "proxy", instruction="free")
    await answer(away, HOLDER)
    await away.workspace.tap(HOLDER, "vote.for")
    receipt = await away.workspace.until(lambda: find_in_channel(prompt), "the receipt in the channel")
    *choices, others = (
        element for block in receipt["blocks"] if block["type"] == "actions" for element in block["elements"]
    )
    assert (len(choices), [option["text"]["text"] for option in others["options"]]) == (
        1,
        ["Change vote", "Comment", "Details"],
    )
    await away.workspace.until(lambda: prompt in inbox(away, HOLDER)[0], "the receipt in Messages")
    await away.slack.press(HOLDER, CHANNEL, receipt["ts"], "task.open")
    if has_member_voted:
        await away.workspace.tap(MEMBER, "vote.for")
    await away.slack.press_view(HOLDER, "proxyvote.against")
    if has_member_voted:
        await away.workspace.told(HOLDER, "not recorded")
    else:
        await away.workspace.until(lambda: "You voted Against as" in inbox(away, HOLDER)[0], "the proxy's receipt")
        await away.workspace.until(lambda: "You voted Against as" in str(away.slack.view(HOLDER)), "the updated task")
        await wait_until_gone(away, [HOLDER], [prompt])
        assert "proxyvote.for" not in away.slack.actions(away.slack.view(HOLDER))
        await away.slack.press_view(HOLDER, "vote.change")
        await away.slack.press_view(HOLDER, "proxyvote.for")
        await away.workspace.until(lambda: "You voted For as" in str(away.slack.view(HOLDER)), "the changed vote")


async def test_an_older_receipt_casts_the_proxy_and_shows_both_votes_until_the_member_votes(away, monkeypatch):
    def find_receipt():
        messages = reversed(away.slack.messages(CHANNEL, HOLDER))
        return next((message for message in messages if "You voted For" in shown(message)), None)

    # Earlier versions gave a temporary receipt the buttons of a lasting one.
    monkeypatch.setattr(voting, "render_own_vote", lambda brief, words, **_: render_own_vote(brief, words))
    both = "You voted Against as Siân Maddocks’s proxy."
    await ask(away, "vote", "proxy", instruction="free")
    await answer(away, HOLDER)
    await away.workspace.tap(HOLDER, "vote.for")
    receipt = await away.workspace.until(find_receipt, "the receipt in the channel")
    await away.slack.press(HOLDER, CHANNEL, receipt["ts"], "proxyvote.against")
    await away.workspace.until(lambda: both in shown(find_receipt()), "both votes")
    assert "Against" not in find_receipt()["text"]

    def count_lasting():
        return sum(both in shown(dm) and "You voted For" in shown(dm) for dm in list_dms(away.slack, HOLDER))

    await away.workspace.until(count_lasting, "both votes in Messages")
    await away.workspace.tap(MEMBER, "vote.for")
    await away.workspace.until(lambda: not count_lasting(), "the proxy to leave the receipt")


async def test_a_members_deputy_is_told_who_can_start_a_vote(away):
    async def try_to_open():
        await away.slack.command(DEPUTY, away.slack.dm_channel(DEPUTY), "/quorate open")
        page = " ".join(read(away.slack.view(DEPUTY)["blocks"]))
        await away.slack.close(DEPUTY)
        return page

    await ask(away, "period", "deputy")
    assert "Deputising" not in await try_to_open()
    await answer(away, DEPUTY)
    page = await try_to_open()
    assert "Only the Lead can start a vote between meetings" in page
    assert "Deputising doesn’t include this. Ask the Lead to do it" in page
    assert "not a member" not in page
