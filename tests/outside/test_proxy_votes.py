"""A member without Slack lodges a proxy vote on the web page."""

from bot.services.agenda.items import set_title
from bot.services.participants.meeting_roles import load_meeting
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.votes.proxies import GiveProxy, give_proxy
from bot.text import words
from storage.facts.acting import ProxyInstruction
from tests.support.outside.pages import act_of, find_decision, find_huw, run
from tests.support.outside.phone import HUW, Phone
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, text_of


async def test_a_proxy_vote_is_lodged_and_changed_on_the_page(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        await workspace.slack.command("U0SECRETARY", CHANNEL, "/quorate agenda")
        await workspace.until(lambda: workspace.slack.view("U0SECRETARY"), "the agenda")
        await Console(workspace.slack, "U0SECRETARY", CHANNEL).fill_in("agenda.add", title="Physio")
        meeting = await run(workspace, lambda tx: tx.meetings_at_hand(tx.body_by_key("cluster").id)[0].id)
        phone = Phone(workspace)
        await phone.sign_in(f"meeting/{meeting}")
        await phone.press("I’m away")
        await phone.press("Continue")
        await phone.press("Continue", {"Who will cover": "A proxy"})
        page = await phone.press("Ask proxy", {"Proxy": "Anita Desai", "Physio": "Against"})
        assert "Physio: Against" in page.text
        assert page.text.count("sent apologies") == 1, page.text
        await phone.press("Change proxy votes")
        await phone.press("Continue")
        await phone.press("Continue")
        await phone.press("Ask proxy", {"Physio": "Abstain"})
        rows = await run(workspace, lambda tx: tx.all(ProxyInstruction, meeting=meeting))
        assert [row.answer for row in rows] == ["against", "abstain"]
        await run(workspace, lambda tx: set_title(tx, tx.item(rows[0].item), "Podiatry"))
        assert "Podiatry" not in text_of(await workspace.emailed(HUW, "renamed or removed"))
        page = await phone.open(f"meeting/{meeting}")
        assert "Physio: Abstain" in page.text
        assert "New title: Podiatry" in page.text


async def test_a_meetings_page_opens_for_a_member_who_was_asked_about_a_correction(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        huw = await find_huw(workspace)

        def ask(tx):
            meeting = tx.meetings_at_hand(tx.body_by_key("cluster").id)[0].id
            tell_at(tx, "correction-request", load_meeting(tx, meeting), huw, "asked", shown="gone", corrections="")
            return meeting

        page = await Phone(workspace).sign_in(f"meeting/{await run(workspace, ask)}")
        assert words().say("correct-request-over") in page.text


async def test_a_holder_can_change_a_proxy_vote_on_the_page(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        facts = {"decision": await find_decision(workspace), "holder_person": await find_huw(workspace)}
        command = GiveProxy(act=act_of(workspace, "U0PHARMACY"), instruction=None, **facts)
        await workspace.demo.bot.store.run(give_proxy, command)
        phone, path = Phone(workspace), f"decision/{workspace.demo.opened}"
        await phone.sign_in(path)
        await phone.press("Accept")
        for choice in ("Against", "For"):
            page = await phone.press(f"{choice} by proxy")
            assert page.text.count("You voted") == page.text.count(f"You voted {choice} as Anita") == 1
        await phone.press("For")
        await phone.open(path)
        page = await phone.press("Against by proxy")
        assert "You voted Against as Anita" in page.text
        assert "You voted For as Anita" not in page.text


async def test_each_change_to_a_lodged_vote_is_emailed_without_the_vote(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        await workspace.slack.command("U0SECRETARY", CHANNEL, "/quorate agenda")
        await workspace.until(lambda: workspace.slack.view("U0SECRETARY"), "the agenda")
        await Console(workspace.slack, "U0SECRETARY", CHANNEL).fill_in("agenda.add", title="Physio")
        meeting = await run(workspace, lambda tx: tx.meetings_at_hand(tx.body_by_key("cluster").id)[0].id)
        phone = Phone(workspace)
        await phone.sign_in(f"meeting/{meeting}")
        await phone.press("I’m away")
        for choice, count in (("Against", 1), ("Abstain", 2), ("Abstain", 2), ("Against", 3)):
            await phone.press("Continue")
            await phone.press("Continue", {"Who will cover": "A proxy"})
            await phone.press("Ask proxy", {"Proxy": "Anita Desai", "Physio": choice})
            await workspace.move(seconds=600, settle=True)
            sent = [letter for letter in workspace.demo.mailbox.letters if "votes are lodged" in text_of(letter)]
            assert len(sent) == len({letter["Message-ID"] for letter in sent}) == count
            assert choice not in text_of(sent[-1])
            assert "Physio" not in text_of(sent[-1])
            await phone.press("Change proxy votes")
