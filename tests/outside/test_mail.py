"""What people without Slack are emailed, what they are not, and what happens when the mail server fails."""

import asyncio
import re
from dataclasses import replace
from datetime import timedelta
from email.message import EmailMessage
from io import BytesIO
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from icalendar import Calendar
from pypdf import PdfReader
from slack_sdk.errors import SlackApiError

from bot.cli.doctor.mail import check_members_by_email, check_waiting_emails
from bot.delivery import mail_server, outbox
from bot.delivery.mail_server import MailRateLimit, PausedError
from bot.rules.days.reminders import RungKind
from bot.rules.facts.record import Channel, Choice
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.bodies.members import REPLIES, KeepContact, keep_contact
from bot.services.bodies.profiles import end_address
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.proposals import DeclineProposal, Propose, decline, propose
from bot.services.decisions.reminders import Asked, queue_vote_reminder
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.absences import DEPUTY, ReportAbsence, report_absence
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.participants import contacts
from bot.services.reminders.calendars import entries_of
from bot.services.reminders.digests import DigestBrief, DigestLine
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from bot.services.reminders.reminders import owed_now
from bot.services.shared_writes.files import Wanted, send_file
from bot.services.web import address_changes as changes
from bot.text import BOTH, tongues
from bot.views import email_subjects, emails
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_DAILY
from bot.web.portal.signing_in import SignInPages
from storage.facts import Body, Notices, PersonKind
from storage.message_kinds import KINDS, list_kinds
from storage.message_traits import Mail
from storage.proof.erasing import AFTER_ERASURE
from tests.outside.helpers.mail import bare, do, no_waiting
from tests.support.outside.post_room import NIA, SENDER, SITE, open_post_room, text_of
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, agree, called
from tests.support.services.meetings.moving import move
from tests.support.services.meetings.venue import change_venue
from tests.support.services.minutes.smtp_server import HANG_UP
from tests.support.services.participation.deputies import record, register
from tests.support.services.secrecy import months
from tests.support.services.secrecy.played_twice import ZEBRA
from tests.support.services.world import COLLEAGUE, GUEST, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query
from tests.support.views import every
from tests.support.views.handed_in import vary

__all__ = ["bare", "no_waiting"]

VOTE = "Vote by Tue 1 Dec, 5pm GMT: Wound clinic at the hub, £12,500"
SLACK_ONLY = re.compile(
    r"(?<!/)/quorate|(?<!-)\bchannel\b(?!-)|\bHome\b|\bsianel\b|\bthe card\b|<@|<!|<#|&(amp|lt|gt);"
)
"""A hyphen rules out a verification code, one of whose four random words can be "channel"."""


@pytest.fixture
async def room(bare):
    await bare.move_outside(NIA)
    await bare.welcome()
    return bare


async def test_the_welcome_comes_first_in_both_languages_and_says_whom_to_ask(bare):
    await bare.move_outside(NIA, both_languages=True)
    contact = {"office": REPLIES, "name": "Office", "email": "office@cluster.example", "agreed": "By the Lead"}
    await bare.world.do(keep_contact, KeepContact, SECRETARY, body=bare.world.body, **contact)
    await bare.world.opened(papers="https://example.org/paper")
    welcome, request = await bare.deliver()
    assert welcome["Subject"] == "Croeso. Eich pwyllgor: Cwm Taf North Cluster / Welcome to Cwm Taf North Cluster"
    for words in (
        "Person U32 has entered",
        "secretary, Person U32 (office@",
        "forwards these codes",
        "choose a language",
    ):
        assert words in text_of(welcome)
    assert request["Subject"] == "Pleidlais / Vote: Wound clinic at the hub, £12,500"
    assert request["From"] == f"Cwm Taf North Cluster <{SENDER}>"
    assert (request["Reply-To"], request["X-Auto-Response-Suppress"]) == ("office@cluster.example", "OOF, AutoReply")
    text = text_of(request)
    assert text.index("Pleidleisiwch") < text.index(VOTE) < text.index("A reply to this email is not a vote.")
    (link,) = re.findall(r"http\S+", text)
    assert text.split("\n\n")[1] == f"Pleidleisio / Vote:\n{link}"
    assert [text.count(words) for words in ("Wound clinic at the hub", "That we fund", "choose a language")] == [1] * 3
    assert link.startswith(f"{SITE}/me/T1/message/")
    assert re.findall(r'href="(.*?)"', request.get_body(("html",)).get_content()) == [link]
    assert NIA not in dict(bare.slack.posted)


async def test_a_vote_is_followed_to_its_end_without_an_email_for_each_edit(room):
    world = room.world
    decision = await world.opened()
    assert await room.subjects() == [VOTE]
    await world.vote(decision, "dental", Choice.AGAINST)
    (receipt,) = await room.deliver()
    assert receipt["Subject"].startswith("Vote recorded")
    assert "against" not in text_of(receipt).lower()
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    assert await room.subjects() == []
    await world.close(decision)
    (result,) = await room.deliver()
    assert result["Subject"].startswith("Carried, not yet final")

    def refresh_after_erasure(tx):
        key = f"result-notice:{decision}:{NIA}"
        tx.post("result-notice", body=world.body, to=NIA, key=key, data={AFTER_ERASURE: True}, share=True)

    await do(room, refresh_after_erasure)
    assert await room.subjects() == []
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert "until this is signed" in text_of(result)
    assert await room.subjects() == []


@pytest.mark.parametrize(
    ("route", "answers"),
    [
        ("vote", [True]),
        ("vote", [False, True]),
        ("confidential", [True]),
        ("action", [True]),
        ("action", [False, True]),
    ],
)
async def test_a_proposer_gets_one_email_for_each_answer_of_the_signatory(room, route, answers):
    world = room.world
    proposal = (
        await world.do(propose, Propose, NIA, body=world.body, title="Clinic", text="That we fund it.")
    ).proposal
    if route == "action":
        action = {"channel": Channel.URGENT, "reason": "It has failed.", "amount": "£4,000", "date": "", "time": ""}
        decision = await world.opened(proposal=proposal, **action)
    else:
        decision = await world.opened(proposal=proposal, confidential="Staffing" if route == "confidential" else "")
        await world.votes(decision, SEATS)
        await world.close(decision)
    await room.deliver()
    for is_signed in answers:
        await world.do(
            sign, Sign, SIGNATORY, decision=decision, signed=is_signed, reason="" if is_signed else "No code"
        )
        (email,) = await room.deliver(minutes=1)
        assert ("Wound clinic" in email.as_string()) is (route != "confidential")
        assert route == "confidential" or ("signed" if is_signed else "declined") in text_of(email).lower()


@pytest.mark.parametrize("is_signed", [True, False])
async def test_a_result_is_emailed_again_only_if_it_is_reversed(room, is_signed):
    world = room.world
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    result = (await room.deliver())[-1]
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=is_signed, reason="" if is_signed else "No budget")
    again = await room.deliver()
    assert len(again) == (not is_signed)
    assert all(email["Message-ID"] != result["Message-ID"] for email in again)


@pytest.mark.parametrize("has_voted", [False, True])
async def test_a_withdrawal_is_emailed_once(room, has_voted):
    decision = await room.world.opened()
    await room.world.votes(decision, ["dental"] * has_voted)
    await room.deliver()
    await room.world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="No rooms")
    (subject,) = await room.subjects()
    assert subject.startswith("Person U01 has withdrawn this proposal")


async def test_a_withdrawal_is_not_emailed_to_someone_who_was_never_sent_the_request(room):
    room.box.replies = {"MAIL": "550 5.7.1 Not you"}
    decision = await room.world.opened()
    await room.deliver()
    await room.world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="No rooms")
    room.box.replies = {}
    assert await room.subjects(hours=1) == []


@pytest.mark.parametrize("moves_to_slack", [False, True])
async def test_a_message_that_takes_the_place_of_an_email_is_not_lost(room, moves_to_slack):
    decision = await room.world.opened()
    await room.deliver()
    (old,) = [message for message in await room.world.parcels("reminder") if message["to"] == NIA]

    def replace_request(tx):
        if moves_to_slack:
            tx.put_person(replace(tx.person(NIA), kind=PersonKind.MEMBER))
        tx.post("reminder", body=room.world.body, to=NIA, key="new", decision=decision, data=old["data"], reminder=True)
        assert tx.put_in_place("new", old["key"])

    for work in (replace_request, lambda tx: tx.redraw(key="new")):
        await do(room, work)
        await room.deliver()
    assert [email["Subject"] for email in room.box.letters].count(VOTE) == 2 - moves_to_slack
    assert [channel for channel, _ in room.slack.posted].count(NIA) == moves_to_slack


async def test_a_very_large_committee_still_emails_those_who_cannot_read_its_channel(room, monkeypatch):
    monkeypatch.setattr(contacts, "MAX_TOLD", 5)
    await room.world.opened()
    await called(room.world)
    assert len(await room.subjects()) == 2
    assert PEOPLE["gp"] not in dict(room.slack.posted)


async def test_notification_settings_hold_and_what_the_page_showed_is_not_emailed(room):
    await room.world.do(choose_notices, ChooseNotices, NIA, notices=Notices.OWED)
    decision = await room.world.opened()
    assert await room.subjects() == [VOTE]
    await room.world.close(decision)
    await room.world.vote(decision, "dental")
    assert [message["to"] for message in await room.world.parcels("refusal")] == [NIA]
    register = Wanted(document="decisions", forms=("pdf",))
    await do(room, lambda tx: send_file(tx, room.world.body, NIA, register))
    assert await room.subjects() == []
    await do(room, lambda tx: send_file(tx, room.world.body, NIA, register, once="meeting"))
    assert await room.subjects(seconds=2) == ["A document is ready on your page"]


async def test_a_meeting_brings_an_invitation_that_follows_it_and_its_agenda(room):
    world = room.world

    async def read_invitation():
        (email,) = await room.deliver()
        (part,) = [part for part in email.walk() if part.get_content_type() == "text/calendar"]
        calendar = Calendar.from_ical(part.get_content())
        (event,) = calendar.walk("VEVENT")
        entries = await world.look(lambda tx: entries_of(tx, tx.body(world.body), NIA, own=False))
        (entry,) = [entry for entry in entries if entry.uid == f"meeting-{meeting}"]
        (versions,) = [node for node in email.walk() if node.get_content_type() == "multipart/alternative"]
        assert (part in versions.get_payload(), part.get_param("method")) == (True, calendar["METHOD"])
        assert (event["UID"], event["SEQUENCE"]) == (f"{entry.uid}@t1.quorate", entry.sequence)
        assert (event["ORGANIZER"], event["ATTENDEE"].params["RSVP"]) == (f"mailto:{SENDER}", "FALSE")
        assert ("does not send your apologies" in text_of(email)) is not entry.cancelled
        return calendar["METHOD"], event["SEQUENCE"], event["DTSTART"].dt.day

    meeting = await called(world)
    assert await read_invitation() == ("REQUEST", 0, 3)
    await move(world, meeting, date="2026-12-08")
    assert await read_invitation() == ("REQUEST", 1, 8)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    (agenda,) = await room.deliver()
    assert agenda.get_body(("calendar",)) is None
    (pdf,) = room.box.letters[-1].iter_attachments()
    assert "Winter pressures" in read_pdf(pdf)
    assert re.search(r"^1\. Welcome.*\n2\. Declarations", text_of(room.box.letters[-1]), re.MULTILINE)
    await do(
        room, lambda tx: tx.post("meeting-tomorrow", body=world.body, to=NIA, key="eve", data={"meeting": meeting})
    )
    (reminder,) = await room.deliver()
    assert reminder.get_body(("calendar",)) is None
    await change_venue(world, meeting)
    assert await read_invitation() == ("REQUEST", 2, 8)
    assert room.box.letters[-1]["Subject"].startswith("Venue changed: ")
    assert "LOCATION:Library" in room.box.letters[-1].get_body(("calendar",)).get_content()
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await world.do(stand_down, StandDown, person, meeting=meeting, reason="Snow")
    assert await read_invitation() == ("CANCEL", 3, 8)


async def test_each_real_change_of_vote_is_emailed_once(room):
    decision = await room.world.opened()
    await room.deliver()
    for choices, leads in (
        ((Choice.FOR, Choice.FOR), ["Vote recorded"]),
        ((Choice.FOR,), []),
        ((Choice.AGAINST, Choice.ABSTAIN), ["Vote changed"]),
    ):
        for choice in choices:
            await room.world.vote(decision, "dental", choice)
        assert await room.subjects() == [f"{lead}: Wound clinic at the hub, £12,500" for lead in leads]


async def test_a_deputys_receipt_says_for_whom_she_voted(bare):
    await bare.move_outside(COLLEAGUE)
    given = await naming.name(bare.world)
    await bare.world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=given.mandate, accept=True)
    await bare.world.vote(await bare.world.opened(), COLLEAGUE)
    (receipt,) = [email for email in await bare.deliver() if email["Subject"].startswith("Vote recorded")]
    assert "You voted on behalf of Person" in text_of(receipt)


async def test_rule_10_a_digest_gives_each_deadline_but_only_public_titles(room):
    await room.world.opened()
    body = await room.world.look(lambda tx: tx.body(room.world.body))
    vote = next(task for task in await room.world.look(lambda tx: owed_now(tx, body, tx.now())) if task.name == "vote")
    private = replace(vote, name="proposal", key="private", decision="", ref="", title="Zebra")
    facts = {"body": body, "zone": vote.zone, "kind": next(iter(RungKind)), "yours": True, "late": False}
    lines = tuple(DigestLine(owed=task, **facts) for task in (vote, private))
    digest = DigestBrief(person=NIA, day=room.world.now.date(), lines=lines)
    assert emails.write_text("digest", digest, {}, tongues("en")[0].away()).splitlines() == [
        "2 things to do",
        "A task on your page. Due Tue 1 Dec, 5pm GMT.",
        "Wound clinic at the hub. Voting closes Tue 1 Dec, 5pm GMT, £12,500.",
    ]


async def test_a_member_who_leaves_gets_no_link_and_leaves_no_request_behind(room):
    world = room.world
    await naming.name(world, by="dental")

    async def count_requests():
        tasks = await world.look(lambda tx: owed_now(tx, tx.body(world.body), tx.now()))
        return sum(task.name == "answer-mandate" for task in tasks)

    assert await count_requests() == 1
    await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, place="seat:dental", agreed="Retired")
    assert await count_requests() == 0
    assert [message["data"]["state"] for message in await world.parcels("mandate-offer")] == ["ended"]
    (email,) = await room.deliver()
    assert "http" not in text_of(email)
    assert "For help, contact the committee’s secretary, Person U32." in text_of(email)


async def test_a_new_member_is_invited_to_the_next_meeting(bare):
    await bare.move_outside(COLLEAGUE)
    facts = {"body": bare.world.body, "place": "seat:dental", "person": COLLEAGUE, "agreed": "By the Lead"}
    await bare.world.do(appoint, Appoint, SECRETARY, **facts)
    parts = [part for email in await bare.deliver() for part in email.walk()]
    assert [part.get_param("method") for part in parts if part.get_content_subtype() == "calendar"] == ["REQUEST"]


async def test_asking_a_deputy_for_a_meeting_sends_one_email_that_names_it(room):
    meeting = await called(room.world, place="Room 2, https://video.example/1")
    (notice,) = await room.deliver()
    assert "Room 2 (link on your page)" in text_of(notice)
    facts = {"target": f"meeting:{meeting}", "cover": DEPUTY, "person": COLLEAGUE, "authority": True}
    await room.world.do(report_absence, ReportAbsence, NIA, body=room.world.body, **facts)
    (email,) = await room.deliver()
    assert email["Subject"] == "You’ve sent apologies: Cwm Taf North Cluster, Thu 3 Dec, 2pm GMT"
    assert f"Person {COLLEAGUE}" in text_of(email)


async def test_a_request_has_a_bold_first_line_and_a_labelled_link_and_its_repeat_is_a_reminder(room):
    decision = await room.world.opened()
    (email,) = await room.deliver()
    html = email.get_body(("html",)).get_content()
    assert re.search(f'<body><p><strong>{VOTE}</strong></p><p><a href="[^"]+">Vote</a></p><p>That we fund', html)
    asked = Asked("reminder", "dental", NIA, {"seat": "dental"})
    await do(room, lambda tx: queue_vote_reminder(tx, tx.decision(decision), asked, "asked", tx.now()))
    assert await room.subjects() == [f"Reminder: {VOTE}"]


@pytest.mark.parametrize("both", [False, True])
async def test_the_longest_title_is_whole_in_the_subject(bare, both):
    await bare.move_outside(NIA, both_languages=both)
    title = ("Wound clinic at the new health centre in St. David’s: " + "phase two " * 10)[:149] + "x"
    decision = await bare.world.opened(title=title)
    await bare.deliver()
    await bare.world.vote(decision, "dental")
    await bare.deliver()
    _, request, receipt = (email["Subject"] for email in bare.box.letters)
    assert request == f"{'Pleidlais / Vote' if both else 'Vote by Tue 1 Dec, 5pm GMT'}: {title}, £12,500"
    assert receipt.endswith(f"Vote recorded: {title}, £12,500")
    await bare.world.close(decision)
    (result,) = await bare.subjects()
    assert (receipt.count(title), result.count(title)) == (1, 1)


async def test_a_confidential_vote_and_its_result_say_what_they_are(room):
    decision = await room.world.opened(confidential="Staffing")
    assert await room.subjects() == ["Confidential vote: cluster-2026-1 · Vote by Tue 1 Dec, 5pm GMT"]
    await room.world.close(decision)
    assert await room.subjects() == ["Result of a confidential vote: cluster-2026-1"]


async def make_proposal(room) -> str:
    return (await room.world.do(propose, Propose, NIA, body=room.world.body, title="Locum", text="Hire one")).proposal


async def test_a_proposer_is_told_what_became_of_her_proposal(room):
    proposal = await make_proposal(room)
    assert await room.subjects() == ["Proposal sent: Locum"]
    await room.world.opened(proposal=proposal)
    assert "Vote started on your proposal: Locum" in await room.subjects()
    proposal = await make_proposal(room)
    await room.deliver()
    await room.world.do(decline, DeclineProposal, LEAD, proposal=proposal, reason="Zebra")
    (email,) = await room.deliver()
    assert (email["Subject"], "Zebra" in text_of(email)) == ("Proposal declined: Locum", False)


async def test_rule_10_a_proposal_that_becomes_confidential_is_not_named(room):
    await room.move_outside(LEAD)
    await room.world.opened(proposal=await make_proposal(room), confidential="Staffing")
    sent = await room.deliver()
    subjects = {"Proposal sent", "Vote started on your proposal: cluster-2026-1", "A member has proposed a vote"}
    assert {email["Subject"] for email in sent} > subjects
    assert not any("Locum" in email["Subject"] + text_of(email) for email in sent)


def test_each_fixed_phrase_and_short_subject_fits_a_phone_in_two_languages():
    keys = [f"email-about-{kind}" for kind in list_kinds(Mail.DESCRIBED)]
    keys += [f"email-topic-{kind.topic}" for kind in KINDS.values() if kind.topic]
    assert all(Mail.IN_FULL in kind.traits for kind in KINDS.values() if kind.topic)
    for key in keys + [f"email-subject-{kind}" for kind in list_kinds(Mail.SHORT_SUBJECT)]:
        assert len(" / ".join(words.say(key) for words in tongues(BOTH))) <= 70, key


async def test_two_languages_name_a_meeting_and_its_date_once(bare):
    await bare.move_outside(NIA, both_languages=True)
    await bare.welcome()
    meeting = await called(bare.world)
    subjects = await bare.subjects()
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(bare.world, meeting, person)
    assert subjects + await bare.subjects() == [
        "Cyfarfod ychwanegol / Additional meeting: Cwm Taf North Cluster, 3/12/2026",
        "Agenda wedi’i chytuno / Agenda agreed: Cwm Taf North Cluster, 3/12/2026",
    ]


async def test_a_short_subject_with_no_vote_or_meeting_names_the_committee(bare):
    await bare.move_outside(COLLEAGUE, both_languages=True)
    facts = {"target": "period", "cover": DEPUTY, "person": COLLEAGUE, "authority": True, "last": "2026-12-20"}
    await bare.world.do(report_absence, ReportAbsence, NIA, body=bare.world.body, first="2026-12-10", **facts)
    assert "Angen ateb / Answer needed: Cwm Taf North Cluster" in await bare.subjects()


async def test_a_named_deputy_is_not_told_that_an_answer_is_needed(bare):
    await bare.move_outside(COLLEAGUE, both_languages=True)
    await register(bare.world)
    await bare.subjects()
    await record(bare.world, first="2026-12-11", last="2026-12-20")
    (subject,) = await bare.subjects()
    assert "Deputy or proxy" in subject


def test_rule_10_a_short_subject_does_not_say_what_waits_on_a_confidential_vote():
    brief = vary(every.decisions("Zebra")[0], confidential="Zebra")
    lines = [(words, f"{words.say('email-asks')}: {brief.decision.ref}") for words in tongues(BOTH)]
    assert email_subjects.shorten("conflict-ruling", lines, brief, [brief.decision.ref] * 2) == [
        line for _, line in lines
    ]


async def test_two_languages_leave_dates_out_of_the_subject_and_give_a_reason_once(bare):
    world = bare.world
    await bare.move_outside(NIA, both_languages=True)
    await bare.welcome()
    data = {"at": world.now.isoformat(), "zone": "Europe/London", "browser": "W1"}
    await do(bare, lambda tx: tx.post("browser-new", body=world.body, to=NIA, key="browser", data=data))
    assert await bare.subjects() == ["Porwr newydd wedi mewngofnodi / A new browser signed in"]
    await world.opened(confidential="Staffing", title="Staff", decision_class="ordinary", amount="")
    (email,) = await bare.deliver()
    assert email["Subject"] == "Pleidlais gyfrinachol / Confidential vote: cluster-2026-1"
    assert "Vote by " in text_of(email).split("\n\n")[0]
    decision = await world.opened()
    await bare.deliver()
    await do(bare, lambda tx: tx.post("vote-opened", body=world.body, to=NIA, key="opened", decision=decision))
    assert (await bare.subjects())[0].startswith("Pleidlais / Vote: Wound clinic at the hub")
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="No rooms.\nTry in May")
    (email,) = await bare.deliver()
    assert email["Subject"] == "Wedi’i dynnu’n ôl / Withdrawn: Wound clinic at the hub, £12,500"
    assert re.findall(".*(?:rooms|May).*", text_of(email)) == ["No rooms.", "Try in May."]


@pytest.mark.parametrize("reply", ["", "550 5.1.1 No such mailbox", "550 Relay not permitted"])
async def test_a_corrected_address_gets_one_welcome_and_one_request_to_vote(bare, reply):
    world = bare.world
    await bare.move_outside(NIA, "nia@typo.example")
    bare.box.replies = {"RCPT": reply} if reply else {}
    await world.opened()
    await bare.deliver()
    bare.box.replies = {}
    facts = {"body": world.body, "person": NIA, "email": "nia@right.example"}
    asked = await world.do(changes.ask_to_change_address, changes.AskToChangeAddress, SECRETARY, **facts)
    await world.do(changes.answer_address_change, changes.AnswerAddressChange, LEAD, change=asked.change, agree=True)
    sent = [email for email in await bare.deliver() + await bare.deliver(hours=1) if "right" in email["To"]]
    assert [email["Subject"][:10] for email in sent] == ["Welcome to", "Quorate no", VOTE[:10]]
    assert f"Person {SECRETARY} has entered" in text_of(sent[0])


@pytest.mark.parametrize(("reply", "is_reported"), [("550 5.7.1 Not you", True), ("432 4.3.2 Busy", False)])
async def test_the_doctor_counts_the_emails_behind_a_refusal(room, reply, is_reported):
    room.box.replies, store, since = {"MAIL": reply}, room.world.store, room.world.now
    await room.world.opened()
    await room.deliver()
    await called(room.world)
    await room.deliver(minutes=6)
    found = [(remark.grade.value, remark.said.partition(": ")[2]) for remark in await check_waiting_emails(store)]
    assert found == [("mend", f"2, since {since:%Y-%m-%d %H:%M} UTC.")] * is_reported
    assert await check_waiting_emails(store, "T2") == []
    room.box.replies = {}
    await room.deliver(hours=1)
    assert await check_waiting_emails(store) == []


def read_pdf(part) -> str:
    return " ".join(page.extract_text() for page in PdfReader(BytesIO(part.get_content())).pages)


def test_rule_10_no_kind_of_email_has_a_choice_an_interest_a_view_or_anything_confidential():
    emailed = {kind for trait in (Mail.IN_FULL, Mail.NEVER, Mail.ASKED_AGAIN) for kind in list_kinds(trait)}
    assert {*RENDER, *AT_MEETINGS, *RENDER_DAILY} >= emailed
    marked = {
        "conflicts": tuple(vary(conflict, nature="Zebra") for conflict in every.decisions("Plain")[0].conflicts),
        "statements": every.decisions("Zebra")[0].statements,
    }
    secret = [vary(brief, confidential="Zebra") for brief in every.decisions("Zebra")]
    written = set()
    for kind in RENDER:
        plain, hidden = (every.data(words).get(kind, {}) for words in ("Plain", "Zebra"))
        plain = plain | {
            name: "Zebra" for name in ("nature", "organisation", "words") if isinstance(plain.get(name), str)
        }
        for words in (language.away() for language in tongues(BOTH)):
            for brief in (vary(brief, **marked) for brief in every.decisions("Plain")):
                choices = [{**plain, "choice": choice, "replaced": choice} for choice in ("for", "against", "abstain")]
                (text,) = {emails.write_text(kind, brief, data, words) or "" for data in choices}
                assert "Zebra" not in text, kind
                assert not SLACK_ONLY.search(emails.MENTION.sub("", text)), text
                written |= {kind} if text else set()
            for brief in secret:
                assert "Zebra" not in (emails.write_text(kind, brief, hidden, words) or ""), kind
    assert written > {"receipt", "conflict-ruling", "statement-shared", "mandate-offer", "item-ruling"}
    assert emails.write_text("matter-told", secret[0], {}, words) == (
        "Confidential vote: cluster-2026-3 · Vote by Tue 1 Dec 2026, 5pm GMT"
    )


async def test_rule_10_nothing_confidential_is_emailed_in_a_month_of_business(bare, monkeypatch):
    for person in (LEAD, months.OWNER):
        await bare.move_outside(person)

    async def deliver(*_):
        await bare.deliver()

    for name in ("read_messages", "look_in_slack", "look_everywhere", "download_part_one"):
        monkeypatch.setattr(months.Outsiders, name, deliver)
    monkeypatch.setattr(outbox.Delivery, "_render_and_send", lambda self, m, *_: self.store.mark_sent(m, "C", "1"))
    do_and_deliver, kinds = months.do, set()

    async def step(*arguments, **facts):
        answer = await do_and_deliver(*arguments, **facts)
        await bare.deliver()
        return answer

    monkeypatch.setattr(months, "do", step)
    write_text = emails.write_text
    monkeypatch.setattr(emails, "write_text", lambda kind, *rest: kinds.add(kind) or write_text(kind, *rest))
    await months.play_cluster(bare.world, ZEBRA)
    assert kinds >= {"matter-told", "result-notice", "agenda", "action-given", "digest", "meeting-over", "receipt"}
    assert await bare.alerts() == []
    agendas = []
    for email in bare.box.letters:
        parts = [part.get_content() for part in email.walk() if part.get_content_maintype() == "text"]
        whole = " ".join([email["Subject"], *parts, *map(read_pdf, email.iter_attachments())])
        assert not re.search(r"Zebra|17,[345]\d\d|My sister|members of staff|" + GUEST, whole), text_of(email)
        if NIA in email["To"].upper() and email["Subject"].startswith("Agenda"):
            agendas.append(email["Subject"].partition(":")[0])
            assert whole.count("Item 5 will be taken in Part II.") == 2  # as text and HTML
            assert "5 Confidential item (Part II)" in " ".join(whole.split())  # in the PDF
        assert not SLACK_ONLY.search(text_of(email)), text_of(email)
    assert agendas == ["Agenda and papers"]
    assert any(list(email.iter_attachments()) for email in bare.box.letters)


async def test_rule_14_hostile_words_make_no_markup_or_header_in_an_email(room):
    hostile = "<b>&amp; <@U02>"
    await do(room, lambda tx: tx.put_person(replace(tx.person(LEAD), name=f"{hostile}\r\nBcc: a@b.example")))
    await do(room, lambda tx: tx.update(Body, room.world.body, name='A" <a@b.example>,\r\nBcc: a@b.example'))
    decision = await room.world.opened(title=f"{hostile} =?utf-8?q?=0ABcc:?= https://b.example")
    await room.deliver()
    await room.world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason='<a href="x">')
    (email,) = await room.deliver()
    assert (email["Bcc"], room.box.sent_to[-1]) == (None, (f"{NIA.lower()}@practice.example",))
    assert [address.addr_spec for address in email["From"].addresses] == [SENDER]
    assert text_of(email).count(hostile) == 2
    assert "https://b.example" not in text_of(email).replace("\u2060", "")
    html = email.get_body(("html",)).get_content()
    assert re.findall(r"<(\w+)", html.partition("<body>")[2]).count("a") == 1
    assert "<b>" not in html


async def test_a_member_with_no_address_is_reported_once_a_day(room):
    await room.world.do(lambda tx, _: end_address(tx, NIA), Query, SECRETARY, "")
    for title in ("First", "Second"):
        await room.world.opened(decision_class="ordinary", amount="", title=title)
        assert await room.deliver() == []
    assert len(room.told_secretary(f"<@{NIA}> has no email address")) == 1


async def test_a_refused_address_is_marked_and_reported_once_a_day(room):
    async def is_failing():
        return (await room.world.look(lambda tx: tx.address_of(NIA))).failing

    for days, alerts in ((0, 1), (0, 1), (1, 2)):
        room.box.answers = ["550 5.1.1 No such mailbox"]
        room.world.now += timedelta(days=days)
        await room.world.opened(decision_class="ordinary", amount="", title=f"Item {next(room.world.requests)}")
        assert await room.deliver() == []
        assert (await is_failing(), len(room.told_secretary(f"refused an email to <@{NIA}>"))) == (True, alerts)
    await called(room.world)
    assert len(await room.deliver(hours=1)) == 1
    assert not await is_failing()


async def test_a_server_that_is_away_is_reported_after_15_minutes_and_tried_until_it_is_back(room):
    room.box.replies = {"MAIL": "432 4.3.2 Too many connections"}
    await room.world.opened()
    for minutes in (0, 1, 2, 3, 4, 4):
        await room.deliver(minutes=minutes)
    assert await room.alerts() == []
    await room.deliver(minutes=1)
    await room.deliver(hours=24)
    (alert,) = room.told_secretary("have not gone out for 15 minutes")
    assert "432 4.3.2 Too many connections" in alert
    room.box.replies = {}
    assert await room.subjects(minutes=15) == [VOTE]


@pytest.mark.parametrize(
    ("command", "reply"),
    [("AUTH", "535 5.7.3 No"), ("AUTH", "454 4.7.0 Too many"), ("MAIL", "550 5.7.1 Not you"), ("DATA", "554 5.2.252 No")],
)  # fmt: skip
async def test_a_refusal_of_quorate_is_quoted_at_once_and_pauses_sign_in_codes_too(room, command, reply):
    room.box.mechanisms, room.box.accepted = ("PLAIN",), {("user", "right")}
    room.restart(room.box.url.replace("//", "//user:right@"))
    room.box.replies = {command: reply}
    await room.world.opened()
    await room.deliver()
    assert (await room.alerts(), len(room.told_secretary(reply))) == (["paused"], 1)
    room.box.replies = {}
    with pytest.raises(PausedError):
        await room.delivery.mail.server.send(room.box.letters[0], first=True)
    assert (await room.subjects(minutes=10), len(room.box.logins)) == ([], 1)
    assert await room.subjects(minutes=5) == [VOTE]
    assert not (await room.world.look(lambda tx: tx.address_of(NIA))).failing


@pytest.mark.parametrize(("seconds", "notices"), [(-1, 1), (0, 0), (1, 0)])
async def test_after_a_repair_only_what_is_still_current_goes_out(room, seconds, notices):
    room.box.replies = {"MAIL": "550 5.7.1 Not you"}
    decision, meeting = await room.world.opened(), await called(room.world)
    await room.deliver()
    await room.world.close(decision)
    room.box.replies = {}
    room.world.now = (await room.world.look(lambda tx: tx.meeting(meeting))).held_at
    subjects = await room.subjects(seconds=seconds)
    assert VOTE not in subjects
    assert (len(subjects), sum(" meeting on Thu 3 Dec" in subject for subject in subjects)) == (1 + notices, notices)


@pytest.mark.parametrize(
    ("reply", "trouble"), [("550 5.1.8 Sender", "paused"), ("550 Relay denied", "domain-paused"), ("451 Busy", "late")]
)
async def test_an_alert_says_when_email_goes_again_and_a_second_outage_gets_its_own(room, reply, trouble):
    async def fail_for_a_while():
        room.box.answers = [reply] * 9
        await do(room, lambda tx: tx.post("member-stops", body=room.world.body, to=NIA, key=str(room.world.now)))
        for minutes in (0, 15):
            await room.deliver(minutes=minutes)

    async def update(*, text, **_):
        updates.append(text)

    room.slack.chat_update, updates = update, []
    await fail_for_a_while()
    assert (await room.alerts(), updates) == ([trouble], [])
    room.box.answers = []
    room.restart()
    assert len(await room.deliver(minutes=15)) == 1
    assert [text.startswith(f"Emails are going out again. The problem affected <@{NIA}>") for text in updates] == [True]
    await fail_for_a_while()
    assert sorted(await room.alerts()) == sorted(["resumed", trouble])


async def test_an_outage_has_one_alert_a_day_which_quotes_the_latest_reply(room):
    async def list_alerts():
        return [(alert["data"]["said"], alert["data"]["ref"]) for alert in await room.world.parcels("person-alert")]

    room.slack.chat_update, room.box.replies = AsyncMock(), {"MAIL": "550 5.7.1 Not you"}
    for _ in range(2):
        await room.world.opened(if_asked="different")
        await room.deliver()
    room.box.replies = {"MAIL": "553 5.7.1 Not yours"}
    await room.deliver(minutes=15)
    await room.deliver(hours=24)
    assert await list_alerts() == [("553 5.7.1 Not yours", "")]
    await room.world.opened(if_asked="different")
    await room.deliver()
    assert len(room.told_secretary("Emails are paused")) == 2


async def test_a_sign_in_code_that_is_refused_is_reported_and_its_owner_told_after_the_repair(room):
    async def ask(email):
        context = SimpleNamespace(store=room.world.store)
        facts = {"request": None, "team": team, "here": "", "words": None}
        await SignInPages(context=context, mail=room.delivery.mail, **facts)._email_code(email, str(room.world.now))
        return await room.subjects(seconds=1)

    address = await room.world.look(lambda tx: tx.address_of(NIA))
    team, room.box.replies = address.team, {"MAIL": "550 5.7.1 Not you"}
    assert (await ask("stranger@practice.example"), await room.alerts()) == ([], [])
    assert (await ask(address.email), len(room.told_secretary("550 5.7.1 Not you"))) == ([], 1)
    room.box.replies, room.slack.chat_update = {}, AsyncMock()
    assert await ask(address.email) == []
    (remark,) = await check_waiting_emails(room.world.store)
    assert ("them: 1," in remark.said, "Restart Quorate" in str(remark)) == (True, True)
    assert (await room.subjects(minutes=15), await room.alerts()) == (["Your code was not sent."], ["resumed"])
    await ask(address.email)
    assert room.box.letters[-1]["Subject"] == "Your sign-in code"


async def test_the_chair_hears_of_a_pause_that_keeps_it_from_the_secretary(room):
    await room.move_outside(SECRETARY)
    room.box.replies = {"MAIL": "550 5.7.1 Not you"}
    await room.world.opened()
    await room.deliver()
    assert any(to == LEAD and "Emails are paused" in text for to, text in room.slack.posted)
    room.box.replies = {}
    subjects = await room.subjects(minutes=15)
    assert VOTE in subjects
    assert not any("paused" in subject for subject in subjects)


async def test_an_email_that_is_refused_for_its_content_holds_up_no_other_and_is_given_up_after_a_week(room):
    room.box.replies = {"DATA": "554 5.7.1 Looks like spam"}
    await do(room, lambda tx: tx.post("member-stops", body=room.world.body, to=NIA, key="spam"))
    await room.deliver()
    room.box.replies = {}
    await room.world.opened()
    assert await room.subjects() == [VOTE]
    room.box.replies = {"DATA": "554 5.7.1 Looks like spam"}
    for days in (1, 1, 5):
        await room.deliver(days=days)
    room.box.replies = {}
    assert (await room.deliver(hours=1), sorted(await room.alerts())) == ([], ["given-up", "held"])


async def test_after_a_hang_up_the_email_is_repeated_with_the_same_id(room):
    room.box.answers = [HANG_UP]
    await room.world.opened()
    (first,), (second,) = await room.deliver(), await room.deliver(minutes=1)
    assert first["Message-ID"] == second["Message-ID"]
    assert await room.deliver(hours=1) == []


@pytest.mark.parametrize("was_accepted", [False, True])
async def test_a_kill_before_or_after_the_servers_250_loses_no_request_to_vote(room, was_accepted):
    server = room.delivery.mail.server

    async def send_and_die(email, **_):
        if was_accepted:
            await server.send(email)
        raise asyncio.CancelledError

    room.delivery.mail.server = SimpleNamespace(sender=SENDER, send=send_and_die, check_pause=server.check_pause)
    await room.world.opened()
    with pytest.raises(asyncio.CancelledError):
        await room.deliver()
    room.restart()
    assert await room.subjects(minutes=1) == [VOTE]
    ids = [email["Message-ID"] for email in room.box.letters if email["Subject"] == VOTE]
    assert (len(ids), len(set(ids))) == (1 + was_accepted, 1)


@pytest.mark.parametrize("site", ["", "http://quorate.example"])
async def test_without_a_public_address_an_email_says_whom_to_contact(room, site):
    room.delivery.uploads.site = site
    await room.world.opened()
    (email,) = await room.deliver()
    assert "http" not in text_of(email)
    assert "To vote, answer or find out more, contact the committee’s secretary, Person U32." in text_of(email)


async def test_without_a_mail_server_the_secretary_is_reminded_once_a_matter(room):
    await room.move_outside(PEOPLE["gp"])
    room.delivery.mail.server = None
    decision = await room.world.opened()
    await called(room.world)
    await room.deliver()
    await room.world.close(decision)
    await room.deliver()
    vote, meeting = room.told_secretary(f"pass this on to <@U02> and <@{NIA}>")
    assert (vote[-14:], meeting[-25:]) == ("cluster-2026-1", "meeting on Thu 3 Dec, 2pm")


async def test_when_a_vote_opens_the_officers_hear_who_has_never_signed_in(room):
    for seat in ("gp", "ahp"):
        await room.move_outside(PEOPLE[seat], proven_at=None)
    await room.world.opened()
    await room.deliver()
    assert len(room.told_secretary("never signed in: <@U02> and <@U07>.")) == len(await room.alerts()) == 1


async def test_emails_go_one_at_a_time_within_the_limit_and_codes_go_first(monkeypatch):
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 3600)
    limit, events = MailRateLimit(), []

    async def send(name, *, first=False):
        async with limit.take_turn(first=first):
            events.append(name)
            await asyncio.sleep(0)
            events.append(name)

    emails = [asyncio.create_task(send(number)) for number in range(30)]
    await asyncio.create_task(send("code", first=True))
    await emails[20]
    codes = [asyncio.create_task(send("late code", first=True)) for _ in range(4)]
    await codes[2]
    for _ in range(20):
        await asyncio.sleep(0)
    assert events[::2] == events[1::2] == [0, "code", *range(1, 21), *["late code"] * 3]
    for task in (*emails, *codes):
        task.cancel()


class SlowMailbox:
    """Takes no email until it is opened."""

    def __init__(self):
        self.sender, self.taken, self.opened, self.changed = SENDER, [], asyncio.Event(), asyncio.Event()

    def check_pause(self, _recipient):
        pass

    async def send(self, letter: EmailMessage, *, first=False):
        await self.opened.wait()
        self.taken.append(letter["Message-ID"])
        self.changed.set()


async def until(changed: asyncio.Event, condition) -> None:
    async with asyncio.timeout(60):
        while not condition():
            await changed.wait()
            changed.clear()


async def test_waiting_emails_keep_their_leases_and_do_not_hold_up_slack(bare, monkeypatch):
    for seat in SEATS[1:11]:
        await bare.move_outside(PEOPLE[seat])
    store, renewed, changed = bare.world.store, set(), asyncio.Event()
    renew, claim = store.renew, store.claim

    async def count_renewal(message, _now, _seconds):
        held = await renew(message, store.time(), 30)  # The loop claims by the real clock, not the test's.
        renewed.add(message.to)
        changed.set()
        return held

    monkeypatch.setattr(outbox, "LEASE_SECONDS", 1)
    monkeypatch.setattr(store, "renew", count_renewal)
    # Only the renewals are hurried. A real lease of one second could expire on a busy machine.
    monkeypatch.setattr(store, "claim", lambda limit, now, _, *redraws, **pace: claim(limit, now, 30, *redraws, **pace))
    bare.delivery.mail.server = mailbox = SlowMailbox()
    await bare.world.opened()
    loop = asyncio.create_task(bare.delivery.run())
    try:
        await until(changed, lambda: renewed >= {PEOPLE[seat] for seat in SEATS[1:11]})
        monkeypatch.setattr(outbox, "LEASE_SECONDS", 30)  # A busy machine can take over a second to post to Slack.
        await called(bare.world)
        await until(bare.slack.changed, lambda: SECRETARY in dict(bare.slack.posted))
        mailbox.opened.set()
        await until(mailbox.changed, lambda: len(mailbox.taken) == 30)
        assert len(set(mailbox.taken)) == 30
    finally:
        await bare.delivery.stop(loop, 5)


@pytest.mark.parametrize("database", ["sqlite", pytest.param("postgresql", marks=pytest.mark.long)])
async def test_email_goes_on_while_slack_is_paused(tmp_path, database):
    async with open_post_room(tmp_path, database) as room:
        await room.move_outside(NIA)
        room.delivery.mail.server = mailbox = SlowMailbox()
        mailbox.opened.set()
        room.delivery.gate.hold("").pause(3600)
        await room.world.opened()
        loop = asyncio.create_task(room.delivery.run())
        try:
            await until(mailbox.changed, lambda: len(mailbox.taken) == 2)
        finally:
            await room.delivery.stop(loop, 5)
        assert room.slack.posted == []


@pytest.mark.provokes("Slack takes nothing from this app")
@pytest.mark.parametrize(("code", "emailed"), [("token_revoked", 0), ("accesslimited", 1)])
async def test_email_stops_only_when_the_app_is_removed(room, code, emailed):
    async def refuse(**_):
        raise SlackApiError(code, SimpleNamespace(status_code=200, headers={}, data={"ok": False, "error": code}))

    room.slack.chat_postMessage = refuse
    await do(room, lambda tx: tx.post("member-stops", body=room.world.body, to=LEAD, key="refused"))
    await room.deliver()
    await room.world.opened()
    assert len(await room.deliver()) == emailed


async def test_the_doctor_says_how_members_without_slack_are_reached(room):
    (address,) = await room.world.look(lambda tx: tx.addresses())

    def check(server, site, *addresses):
        settings = SimpleNamespace(smtp_url=server, quorate_url=site)
        return " ".join(remark.said for remark in check_members_by_email(settings, addresses))

    assert check(None, "") == ""
    assert "There is no mail server" in check(None, SITE, address)
    assert "have no link" in check("smtps://mail.example", "http://quorate.example", address)
    assert check("smtps://mail.example", SITE, replace(address, failing=True)).endswith(
        f"their page on {SITE}. Addresses that the mail server refuses: 1."
    )
