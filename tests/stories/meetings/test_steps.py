"""Each job around a meeting takes fewer steps than it would by email. A step is a command, a tap or a field."""

from bot.handlers.meetings import minutes, papers
from bot.rules.facts.record import Channel, Choice
from bot.services.decisions.opening import OpenDecision, open_decision
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import Act
from tests.support.form_mode import build_command
from tests.support.outside.pages import run
from tests.support.simulated import hand_in, list_dms
from tests.support.stories.meetings.running import GP, LEAD, MANAGER, SECRETARY, day, workspace
from tests.support.stories.papers.own_minutes import WORD, hold_meeting
from tests.support.stories.workspace import CHANNEL
from tests.support.writers.uploaded import make_pdf, make_word
from tests.write_ups.meetings.secretary import Secretary

__all__ = ["workspace"]
AGENDA = "1. Apologies\n2. Declarations of interest\n3. Finance\n4. Flu clinics\n5. Estates\n6. Risks\n7. Training"
PAPERS = {
    "3. Finance": ("Month 8.pdf", make_pdf("Month eight")),
    "4. Flu clinics": ("Clinic plan.docx", make_word("Three clinics")),
    "5. Estates": ("Roof survey.docx", make_word("It leaks")),
    "6. Risks": ("Risk list.csv", b"Risk,Owner\nRoof,Estates\n"),
    "7. Training": ("Courses.pdf", make_pdf("First aid")),
}


class Stepper(Secretary):
    """Counts its steps in `taps`, with one for a field of any kind."""

    accepts_agenda_check = False

    async def type(self, command):
        self.taps += 1
        await self.slack.command(self.user, self.channel, command)

    async def choose(self, name, wanted):
        before = self.taps
        text = await super().choose(name, wanted)
        self.taps = before + 1
        return text

    async def upload(self, files):
        """Put each file in the field with that label, and submit the form."""
        fields = {block["label"]["text"]: block["block_id"] for block in self.view["blocks"] if "label" in block}
        self.taps += len(files) + 1
        values = {fields[label]: [hand_in(self.slack, *file)] for label, file in files.items()}
        assert (await self.slack.submit(self.user, values)).errors == {}


async def receive_files(workspace, person, count):
    def read():
        sent = [file for message in list_dms(workspace.slack, person) for file in message.get("files", ())]
        return len(sent) >= count and {file["name"]: workspace.slack.stage.files[file["id"]].data for file in sent}

    return await workspace.until(read, f"{count} files")


async def test_an_agenda_goes_once_with_five_papers_and_a_member_gets_them_all(workspace, monkeypatch):
    monkeypatch.setattr(papers, "WAIT_SECONDS", 30)
    secretary, member = (Stepper(workspace.slack, user, CHANNEL) for user in (SECRETARY, GP))
    await secretary.type("/quorate agenda")
    await secretary.fill_in("agenda.add-items", titles=AGENDA)
    await secretary.submit(part_two=["None"])
    await secretary.press("agenda.paper")
    await secretary.upload(PAPERS)
    assert "5 papers added." in secretary.text
    await secretary.press("agenda.send")
    assert secretary.taps == 14

    for person in (LEAD, MANAGER):
        await workspace.answer(person, "Agree the agenda", "agenda.agree")
    await workspace.answer(GP, "Agenda and papers", "papers.show")
    await member.press("papers.pack")
    files = await receive_files(workspace, GP, 4)
    apart = {data for name, data in PAPERS.values() if not name.endswith(".pdf")}
    (pack,) = set(files.values()) - apart
    assert (len(files), pack[:4]) == (4, b"%PDF")
    assert sum(message["text"].startswith("Agenda") for message in workspace.slack.messages(CHANNEL, GP)) == 1


async def test_minutes_are_edited_in_word_and_sent_in_four_steps(workspace, monkeypatch, claims_checked):
    monkeypatch.setattr(minutes, "WAIT_SECONDS", 30)
    await hold_meeting(workspace)
    secretary = Stepper(workspace.slack, SECRETARY, CHANNEL)
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.word")
    (name,) = await receive_files(workspace, SECRETARY, 1)
    await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.own")
    assert "That we open more beds" in secretary.text
    await secretary.upload({"Your minutes": (name, WORD)})
    assert (name.endswith(".docx"), 2 + secretary.taps) == (True, 4)
    await workspace.answer(GP, "Check the draft minutes", "minutes.download")
    assert list((await receive_files(workspace, GP, 1)).values()) == [WORD]


async def test_three_ratifications_are_recorded_in_three_steps(workspace, claims_checked):
    store, team = workspace.demo.bot.store, workspace.slack.world.team_id
    body = next(body for body in await store.bodies() if body.channel == CHANNEL)
    holders = await run(workspace, lambda tx: tx.holders(body.id))
    titles = ("Opening hours", "Training day", "Newsletter")
    for title in titles:
        facts = {"body": body.id, "title": title, "text": f"Agree the {title}.", "decision_class": "ordinary"}
        facts |= {"channel": Channel.REMOTE, "date": day(workspace, 5), "time": "17:00", "zone": "Europe/London"}
        opened = await store.run(open_decision, build_command(OpenDecision, act=Act(team=team, person=LEAD), **facts))
        for person in holders.values():
            ballot = {"act": Act(team=team, person=person), "decision": opened.decision, "choice": Choice.FOR}
            await store.run(cast_ballot, CastBallot(**ballot))
    await workspace.move(to=f"{day(workspace, 6)}T09:00:00+00:00")
    await workspace.move(to="2026-12-19T09:00:00+00:00")
    secretary = Stepper(workspace.slack, SECRETARY, CHANNEL)
    secretary.uses_agenda = True
    await secretary.start()
    await secretary.tap_row("Declarations", "None declared")
    secretary.taps = 0
    assert "3 decisions recorded as ratified." in await secretary.fill_in("console.ratify-several", items=list(titles))
    assert secretary.taps == 3
