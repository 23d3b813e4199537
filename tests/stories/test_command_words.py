"""Words after a command reach its form, through any chooser, and never act by themselves."""

from tests.stories.deciding.talks import answered, opens
from tests.stories.helpers.new_decision import LEAD, MEMBER, find_decision, follow, list_buttons, workspace
from tests.support.stories.forms import list_fields, read_page, read_store, submit
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR

__all__ = ["workspace"]

REF, WORDS = f"cluster-{YEAR}-1", "Cluster fridge for A&E"
SENT = "Cluster fridge for A&amp;E"


def read_filled(workspace, user):
    texts = {name: field["element"].get("initial_value") for name, field in list_fields(workspace, user).items()}
    return workspace.slack.view(user)["callback_id"], {name: text for name, text in texts.items() if text}


async def choose_committee(workspace, user, name):
    block = next(block for block in workspace.slack.view(user)["blocks"] if block["block_id"] == "body")
    select = block.get("accessory") or block["element"]
    option = next(option for option in select["options"] if name in option["text"]["text"])
    await workspace.slack.press_view(user, select["action_id"], option)


async def test_each_command_fills_in_its_form_and_starts_nothing(workspace):
    before = await read_store(workspace, lambda tx: [(vote.id, vote.state) for vote in tx.decisions(limit=20)])
    for user, route, form, field in (
        *((MEMBER, f"{verb} _", "interest.submit", "nature") for verb in ("conflict", "recuse", "coi", "datgan")),
        (MEMBER, f"declare {REF} _", "interest.submit", "nature"),
        (MEMBER, "propose a vote on _", "decision.propose", "title"),
        (MEMBER, "extraordinary meeting _ > meeting.request", "meeting.request", "title"),
        (MEMBER, "agenda add _ > agenda.add", "agenda.add", "title"),
        (MEMBER, "share _", "away.send", "words"),
        ("U0DENTAL", "views _", "away.send", "words"),
        (LEAD, "poll _", "decision.open", "title"),
        (LEAD, "urgent vote: _ > decision.urgent", "decision.urgent", "title"),
        (LEAD, "urgent meeting about _ > meeting.call-extra", "meeting.call", "matters"),
        (LEAD, "meeting new _", "meeting.call", "matters"),
        (LEAD, "reschedule _", "meeting.move", "reason"),
        (LEAD, f"cancel {REF}: _", "decision.withdraw", "reason"),
        (LEAD, "risks _ > matter.mark", "matter.mark", "title"),
        (LEAD, "groups _ > group.new", "group.keep", "name"),
        (LEAD, "outside _", "members.outside", "name"),
        (LEAD, "invite _", "meeting.invite", "name"),
        ("U0SECRETARY", "record _", "vote.record", "evidence"),
        (LEAD, "erase _", "record.erase", "words"),
        (LEAD, "report _", "report.up", "title"),
        (LEAD, "setup _", "setup.terms", "name"),
    ):
        await follow(workspace, route.replace("_", SENT), user)
        opened, texts = read_filled(workspace, user)
        assert (opened, texts.get(field)) == (form, WORDS), route
        while workspace.slack.view(user):
            await workspace.slack.close(user)
    assert await read_store(workspace, lambda tx: [(vote.id, vote.state) for vote in tx.decisions(limit=20)]) == before


async def test_a_mention_chooses_the_person(workspace):
    for typed in ("invite @Rhodri", f"appoint <@{MEMBER}|rhodri>"):
        await follow(workspace, typed)
        assert list_fields(workspace, LEAD)["person"]["element"]["initial_user"] == MEMBER
        assert read_filled(workspace, LEAD)[1] == {}


async def test_words_that_name_a_screen_open_it_empty(workspace):
    for typed, same_as in {
        "delegate": "away",
        "amend the cost": "status",
        "declare a conflict of interest": "declare",
        "apologies I am ill": "apologies",
        "open cluster": "open",
    }.items():
        await follow(workspace, typed, MEMBER)
        shown = read_page(workspace, MEMBER), read_filled(workspace, MEMBER)
        await workspace.slack.close(MEMBER)
        await follow(workspace, same_as, MEMBER)
        assert shown == (read_page(workspace, MEMBER), read_filled(workspace, MEMBER)), typed
        await workspace.slack.close(MEMBER)


async def test_cancelling_a_proxy_shows_the_cover_and_not_the_withdrawal_of_a_vote(workspace):
    for typed in ("acting", "cancel my proxy", "withdraw proxy"):
        await follow(workspace, typed)
    assert workspace.slack.view(LEAD) is None
    assert len({message["text"] for message in workspace.slack.messages(CHANNEL, LEAD)[-3:]}) == 1


async def test_words_outlast_a_change_of_committee_from_the_messages_tab(workspace):
    direct = workspace.slack.dm_channel(LEAD)
    await follow(workspace, f"urgent {SENT}", LEAD, direct)
    await choose_committee(workspace, LEAD, "Planning")
    assert "Urgent vote" not in read_page(workspace, LEAD)
    await choose_committee(workspace, LEAD, (await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL))).name)
    assert read_page(workspace, LEAD).split("\n")[:3] == [f"> {WORDS}", "Committee", "Urgent vote"]
    await workspace.slack.press_view(LEAD, "decision.urgent-vote")
    assert read_filled(workspace, LEAD) == ("decision.open", {"title": WORDS})
    await follow(workspace, f"conflict {SENT}", LEAD, direct)
    await choose_committee(workspace, LEAD, "Planning")
    assert read_filled(workspace, LEAD) == ("interest.submit", {"nature": WORDS})


async def test_a_doubtful_reference_is_asked_about_and_the_words_are_kept(workspace):
    await opens(workspace, CHANNEL)
    for typed, question, filled in (
        (f"withdraw {SENT}", "Choose a proposal.", {"reason": WORDS}),
        (f"withdraw replaced by {REF}", "Choose a proposal.", {"reason": f"replaced by {REF}"}),
        (f"conflict {REF}1 {SENT}", f"has the reference “{REF}1”", {"nature": WORDS}),
        (f"declar {SENT * 3}", "declar", {"nature": WORDS * 3}),
    ):
        await follow(workspace, typed)
        assert workspace.slack.view(LEAD) is None, typed
        shown = answered(workspace, LEAD, CHANNEL, question)
        await workspace.slack.press(LEAD, CHANNEL, shown["ts"], "decision.chosen")
        assert read_filled(workspace, LEAD)[1] == filled
        await workspace.slack.close(LEAD)


async def test_a_members_urgent_proposal_reaches_the_chair_as_urgent(workspace):
    for route in ("urgent > decision.urgent-vote", "urgent Replace the fridge"):
        await follow(workspace, route, MEMBER)
        assert workspace.slack.view(MEMBER)["title"] == "Propose urgent vote"
    await submit(workspace, MEMBER, text="That we replace it.")
    await workspace.answer(LEAD, "Will you start this urgent vote?", "proposal.take")
    assert await find_decision(workspace, "Replace the fridge") is None
    await submit(workspace, LEAD, hours="3")
    vote = await find_decision(workspace, "Replace the fridge")
    assert (vote.closes_at.date(), vote.closes_at.hour) == (vote.opened_at.date(), 12)


async def test_chairs_action_turns_into_an_urgent_vote_with_what_was_entered(workspace):
    await follow(workspace, "urgent vote")
    assert list_buttons(workspace, LEAD)[:2] == ["Start vote", "Take action"]
    await follow(workspace, "urgent Boiler > decision.urgent > decision.urgent-vote")
    assert read_filled(workspace, LEAD) == ("decision.open", {"title": "Boiler"})


async def test_long_text_moves_to_the_proposal_and_what_cannot_fit_is_shown(workspace):
    for length in (149, 150, 151):
        text = "Buy a fridge. ".ljust(length, "x")
        await follow(workspace, f"open {text}")
        assert read_filled(workspace, LEAD)[1] == (
            {"title": text} if length <= 150 else {"title": "Buy a fridge", "text": text}
        )
    await follow(workspace, f"conflict {'word ' * 99}pharmacy shares")
    assert read_filled(workspace, LEAD)[1] == {"nature": ("word " * 99).strip()}
    assert all(part in read_page(workspace, LEAD) for part in ("did not fit", "pharmacy shares"))
    await follow(workspace, f"new {'💊 word ' * 560}> decision.open")
    assert "did not fit" in read_page(workspace, LEAD)


async def test_a_command_with_no_form_asks_before_it_drops_words(workspace):
    def list_replies(tx):
        meetings = tx.meetings(tx.body_in_channel(CHANNEL).id, after=tx.now())
        return [reply.state for reply in tx.presences(meetings[0].id) if reply.person == MEMBER]

    await follow(workspace, "coming only if I find a locum", MEMBER)
    shown = answered(workspace, MEMBER, CHANNEL, "Nothing was recorded")
    assert await read_store(workspace, list_replies) == []
    await workspace.slack.press(MEMBER, CHANNEL, shown["ts"], "decision.chosen")
    assert await read_store(workspace, list_replies) == ["expected"]
