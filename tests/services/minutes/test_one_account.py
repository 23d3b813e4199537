"""Minutes, notes, notices, registers, the financial log and Slack agree with each other and with what happened."""

import re

import pytest

from bot.documents.model import Heading
from bot.documents.model.kept import said_in
from bot.rules.facts.record import Ruling
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.text import words
from bot.views.minutes.minutes import minutes_blocks, over
from bot.views.papers.downloads import drawn, file_name
from tests.services.minutes.random_meeting import SECRET, Player, succeed
from tests.support.services.meeting_world import LEAD, look
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

EN = words("en")
SEEDS = [*range(3), *(pytest.param(seed, marks=pytest.mark.long) for seed in range(3, 40))]
MINUTED = {
    "carried": "RESOLVED",
    "lost": "NOT CARRIED",
    "noted": "NOTED",
    "ratified": "RESOLVED",
    "refused": "NOT RATIFIED",
    "unanswered": "NO DECISION on ratifying",
}
REGISTERED = {"lost": "Not carried", "refused": "Not ratified"}
LOGGED = {
    "noted": "Chair’s action",
    "ratified": "Ratified",
    "unanswered": "Carried, subject to confirmation, signature and ratification",
    "carried": "Carried",
    **REGISTERED,
}
SUMMARISED = {**LOGGED, "unanswered": "No decision"}
RULED = {
    Ruling.TAKE_PART: ("could speak and vote", "can vote"),
    Ruling.SPEAK: ("could speak but not vote", "can speak only"),
    Ruling.WITHDRAW: ("must withdraw", "must withdraw"),
}


def name(seat):
    return f"Person {PEOPLE[seat]}"


def find(text, start):
    return next((line for line in text if line.startswith(start)), "")


def list_people(text, group):
    """Return the entries of an attendance list, which is either one line or a line for each person."""
    listed = re.search(rf"^{group}:\s+(Person .*(?:\nPerson .*)*)", "\n".join(text), re.MULTILINE)
    timeless = re.sub(r"\d+(\.\d\d)?[ap]m|midday", "TIME", listed[1] if listed else "")
    return list(filter(None, re.split(r"(?:\n|, )(?=Person )", timeless)))


class Documents:
    def __init__(self, world, played):
        self.world, self.played = world, played

    async def brief(self, kind, about="", by=SECRETARY, **facts):
        asked = {"document": kind, "body": self.world.body, "about": about, **facts}
        return succeed(await self.world.ask(document, DocumentQuery, by, **asked))

    async def text(self, kind, about="", **facts):
        paper = drawn(await self.brief(kind, about or self.played.meeting, **facts), EN)
        return [line.replace("\u00a0", " ") for line in lines(paper)]

    async def rows(self, kind):
        sheet = drawn(await self.brief(kind), EN).sheets[0]
        return [dict(zip((column.heading for column in sheet.columns), row, strict=True)) for row in sheet.rows]

    async def slack(self):
        """The minutes as the secretary reads them in Slack, with each mention as a name."""
        page = read(minutes_blocks(await look(self.world, self.played.meeting, SECRETARY), EN))
        return [line.replace("@U", "Person U").replace("\u00a0", " ") for line in page]

    async def ref(self, motion):
        return (await self.world.brief(motion.decision, LEAD)).decision.ref


@pytest.mark.parametrize("seed", SEEDS)
async def test_every_document_gives_the_same_account(world, seed):
    documents = Documents(world, await Player(world, seed).play())
    whole = await documents.text(Document.MINUTES, part_two=True)
    note = await documents.text(Document.NOTE, by=LEAD, part_two=True)
    slack = await documents.slack()
    await check_attendance(documents, whole, note, slack)
    await check_interests(documents, whole, slack)
    await check_results(documents, whole, note, slack)
    await check_money(documents, whole)
    await check_parts(documents, whole)


async def check_attendance(documents, *texts):
    played, world = documents.played, documents.world
    habits = {seat: habit for habit, seat in played.habits.items()}
    expected = {"Present": [], "Apologies": [], "Absent": []}
    column, terms = {}, (await look(world, played.meeting, SECRETARY)).terms
    for seat in SEATS:
        habit = habits.get(seat, "present")
        group = {"mistaken": "Absent", "absent": "Absent", "apologies": "Apologies", "proxy": "Apologies"}.get(habit)
        role = terms.seat(seat).title
        entry = {
            "deputy": f"Person {COLLEAGUE} (deputy for {name(seat)})",
            "early": f"{name(seat)} ({role}; left at TIME, after item {played.turning_point})",
            "late": f"{name(seat)} ({role}; from item {played.turning_point + 1})",
        }.get(habit, name(seat) if group == "Absent" else f"{name(seat)} ({role})")
        expected[group or "Present"].append(entry)
        column[seat] = "Deputy present" if habit == "deputy" else group or "Present"
    expected["Present"].sort(key=lambda entry: "(deputy for" in entry)  # Deputies follow the members.
    expected["In attendance"] = [f"Person {SECRETARY} (Secretary)"]
    expected["Minutes taken by"] = []  # No one is asked who took them.
    expected["Proxies"] = [f"{name('lead')} for {name(seat)}" for seat in habits if habits[seat] == "proxy"]
    for text in texts:
        assert {group: list_people(text, group) for group in expected} == expected

    columns = ("Present", "Deputy present", "Apologies", "Absent")
    register = {row["Name"]: [key for key in columns if row[key]] for row in await documents.rows(Document.ATTENDANCE)}
    assert register == {name(seat): [column[seat]] for seat in SEATS}
    page = await world.ask(attendance, AttendanceQuery, SECRETARY, body=world.body)
    stored = dict(zip(columns, ("member", "alternate", "apologies", "neither"), strict=True))
    assert {line.seat: line.came for line in page.lines} == {seat: (stored[column[seat]],) for seat in SEATS}


async def check_interests(documents, *texts):
    played = documents.played
    sentences = [
        f"{name(interest.seat)} declared {'an' if interest.kind == 'indirect' else 'a'} {interest.kind} interest in item "
        f"{interest.number} (“{interest.nature}”). The Lead ruled that {name(interest.seat)} {RULED[interest.ruling][0]}."
        for interest in played.interests
    ]
    for text in texts:
        assert [line for line in text if " interest in item " in line] == sentences
    register = [" | ".join(map(str, row.values())) for row in await documents.rows(Document.INTERESTS)]
    outside = await documents.text(Document.MINUTES, readers=Readers.OUTSIDE)
    for interest in played.interests:
        facts = (name(interest.seat), interest.kind, interest.nature, RULED[interest.ruling][1])
        (motion,) = (motion for motion in played.motions if motion.number == interest.number)
        for rows in (register, await documents.text(Document.NOTICE, motion.decision)):
            (row,) = (row for row in rows if interest.nature in row)
            assert [fact for fact in facts if fact.lower() not in row.lower()] == []
        withheld = f"{interest.kind} interest in item {interest.number} (details withheld). The Lead ruled"
        assert (withheld in " ".join(outside)) is not interest.is_secret
        assert interest.nature not in " ".join(outside)


def describe_figures(motion):
    in_favour, against, abstained = motion.votes
    abstentions = f", {abstained} abstention{'s' * (abstained > 1)}" if abstained else ""
    return f"({in_favour} for, {against} against{abstentions}"


def find_result(text, motion, title, citation=""):
    """Return a motion's result without the citation that must end it, and the line on any proxy."""
    wording = f": {motion.text}" if motion.result in ("carried", "lost") else f", namely “{motion.text}”"
    if motion.result == "noted":  # A chair's action is quoted above its result, which gives its title.
        (quoted,) = (at for at, line in enumerate(text) if f"by chair’s action: “{motion.text}”" in line)
        text, wording = text[quoted:], f" on “{title}”."
    ((line, details),) = {
        (line.removesuffix(citation), text[at + 1] if motion.by_proxy else "")
        for at, line in enumerate(text)
        if line.endswith(wording + citation)
    }
    return line, details


async def check_results(documents, minutes, note, slack):
    played = documents.played
    register = {row["Reference"]: row for row in await documents.rows(Document.DECISIONS)}
    channel = read(over(await look(documents.world, played.meeting), {}, EN).blocks)
    for motion in played.motions:
        ref = await documents.ref(motion)
        title = (await documents.world.brief(motion.decision, LEAD)).decision.title
        line, details = find_result(note, motion, title, f" ({ref})")
        assert find_result(minutes, motion, title) == find_result(slack, motion, title) == (line, details)
        assert line.startswith(MINUTED[motion.result])
        assert ("on the Lead’s casting vote" in line) is motion.casting
        assert register[ref]["Result"] == REGISTERED.get(motion.result, "Carried")
        summary = [entry for entry in channel if f"(item {motion.number})" in entry or "more." in entry]
        is_summarised = any(entry.startswith(f"- {SUMMARISED[motion.result]}") for entry in summary)
        assert is_summarised or motion.is_secret or motion.result == "noted"
        if motion.result == "noted":
            assert register[ref]["Method"] == "Chair’s action. Why it could not wait: Power cut."
        if motion.by_proxy:
            assert f"{name(played.habits['proxy'])} voted by proxy, held by {name('lead')}." in details
        if motion.votes is not None:
            assert describe_figures(motion) in line or ("unanimously" in line and motion.votes[1:] == (0, 0))
            assert tuple(register[ref][side] for side in ("For", "Against", "Abstained")) == motion.votes
        await check_notices(documents, motion, minutes)


async def check_notices(documents, motion, minutes):
    tables = set()
    for readers in [Readers.MEMBERS] if motion.is_secret else Readers:
        notice = await documents.text(Document.NOTICE, motion.decision, readers=readers)
        assert ("gave the casting vote" in " ".join(notice)) is motion.casting
        tables.add(notice[notice.index("# Votes") + 1] if "# Votes" in notice else "")
        if motion.result == "noted":
            reason = find(notice, "Why it could not wait: Power cut")
            assert reason
            assert "The reason given at the time for the urgency was “Power cut”." in " ".join(minutes)
            assert "Voting closed" not in " ".join(notice)
    (table,) = tables
    if motion.votes is not None:
        assert table.split(" | ")[:4] == [*map(str, motion.votes), "0"]


async def check_money(documents, minutes):
    spending = [motion for motion in documents.played.motions if motion.pounds]
    log = {row["Reference"]: row["Amount"] for row in await documents.rows(Document.LOG)}
    # Nothing here is signed, so spending that is not ratified never started. It stays in the log, and counts nothing.
    committed = [motion for motion in spending if motion.result not in ("lost", "refused")]
    refused = {await documents.ref(motion): 0 for motion in spending if motion.result == "refused"}
    assert log == {await documents.ref(motion): motion.pounds * 100 for motion in committed} | refused
    part_two = minutes.index("# Part II (confidential)")
    for motion in spending:
        part = minutes[part_two:] if motion.is_secret else minutes[:part_two]
        _, _, amount, result = find(part, f"{await documents.ref(motion)} | ").split(" | ")
        assert (amount, result.startswith(LOGGED[motion.result])) == (f"£{motion.pounds:,}", True)
    assert not any("Main fund" in line for line in minutes), "Minutes give no balances, which would go out of date."


async def check_parts(documents, whole):
    played = documents.played
    both, first = [await documents.brief(Document.MINUTES, played.meeting, part_two=flag) for flag in (True, False)]
    paper, default = drawn(both, EN), drawn(first, EN)
    (start,) = (index for index, part in enumerate(paper.parts) if isinstance(part, Heading) and part.marking)
    assert paper.parts[:start] == default.parts
    assert SECRET not in said_in(default)
    assert SECRET not in " ".join(await documents.text(Document.NOTE))
    assert (bool(paper.marking), default.marking) == (True, "")
    assert file_name(both, EN, "pdf").endswith("-minutes-parts-1-and-2-confidential.pdf")
    assert file_name(first, EN, "pdf").endswith("-minutes-part-1.pdf")
    expected = [
        f"ACTION 26/{series}{number}: {text} ({name('lead')})."
        for series, is_secret in (("", False), ("C", True))
        for number, text in enumerate((text for text, secret in played.actions if secret is is_secret), 1)
    ]
    assert [line for line in whole if line.startswith("ACTION")] == expected
