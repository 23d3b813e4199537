import asyncio
import re
from dataclasses import replace
from datetime import timedelta

import pytest

from storage.database.connection import compile_sql
from storage.facts.acts import UNKNOWN, WITHHELD
from storage.queries import claiming, redraws
from tests.storage.posting import claim, drain, post, posting
from tests.support.databases import open_bare_store, sqlite_url
from tests.support.storage.acting import BODY, Do, act
from tests.support.storage.raw import execute
from tests.support.waiting import TIMEOUT_SECONDS

__all__ = ["posting"]


async def test_one_a_recipient_and_the_oldest_first(posting):
    await post(posting, "a1")
    await post(posting, "a2")
    await post(posting, "b1", to="U1")
    first = await claim(posting)
    assert [(message.to, message.key) for message in first] == [("C1", "a1"), ("U1", "b1")]
    assert await claim(posting) == []
    assert await posting.mark_sent(first[0], "C1", "1.5")
    assert [message.key for message in await claim(posting)] == ["a2"]


async def test_a_parcel_carries_what_was_posted(posting):
    await post(posting, "k", data={"ballot": "7Q3F-2K", "choices": ["für"]}, decision="D000000001")
    (message,) = await claim(posting)
    assert (message.team, message.kind, message.body, message.to, message.key) == ("T1", "result", BODY, "C1", "k")
    assert message.data == {"ballot": "7Q3F-2K", "choices": ["für"]}
    assert (message.decision, message.attempts, message.version, message.tried_at) == ("D000000001", 1, 0, None)


async def test_two_programs_never_claim_the_same(posting, url):
    other = open_bare_store(url)
    await other.start()
    for number in range(60):
        await post(posting, f"k{number}", to=f"U{number % 40}")
    seen = []
    while len(seen) < 60:
        taken = [message for each in await asyncio.gather(claim(posting, 3), claim(other, 3)) for message in each]
        assert len({message.to for message in taken}) == len(taken)
        for message in taken:
            assert await posting.mark_sent(message, message.to, "1.0")
        seen += [message.key for message in taken]
    assert sorted(seen) == sorted(f"k{number}" for number in range(60))
    assert await claim(posting) == await claim(other) == []
    await other.stop()


async def test_what_was_not_settled_comes_again_after_its_lease(posting):
    await post(posting, "k")
    (first,) = await claim(posting)
    assert await claim(posting, later=29) == []
    (again,) = await claim(posting, later=31)
    assert (again.key, again.attempts) == ("k", 2)
    assert not await posting.mark_sent(first, "C1", "1.0")
    assert not await posting.postpone(first, await posting.now(), "late")
    assert not await posting.dead_letter(first, "late")
    assert await posting.mark_sent(again, "C1", "2.0")
    assert await claim(posting, later=1000) == []


async def test_since_when_it_may_have_gone_out_is_known_until_it_is_settled(posting, url):
    await post(posting, "k", share=True)
    at = await posting.now()
    (first,) = await posting.claim(1, at, 30)
    assert await posting.postpone(first, at + timedelta(seconds=50), "uncertain")
    other = open_bare_store(url)
    await other.start()
    (second,) = await other.claim(1, at + timedelta(seconds=60), 30)
    assert (first.tried_at, second.tried_at) == (None, at)
    await post(posting, "k", share=True)
    (third,) = await posting.claim(1, at + timedelta(seconds=100), 30)
    assert third.tried_at == at
    assert await posting.mark_sent(third, "C1", "1.0")
    await post(posting, "k", share=True)
    (fresh,) = await other.claim(1, at + timedelta(seconds=200), 30)
    assert fresh.tried_at is None
    await other.stop()


@pytest.mark.parametrize(
    ("forgotten", "sent", "kept"),
    [("during", "new", UNKNOWN), ("during", WITHHELD, WITHHELD), ("before", "new", "new"), ("never", "new", "new")],
)
async def test_a_hash_forgotten_during_a_send_stays_so_unless_the_card_was_withheld(posting, forgotten, sent, kept):
    async def refresh(*, forget=False):
        if forget:
            await posting.run(lambda tx, _: tx.doubt_card("D1"), Do(act=act()))
        await post(posting, "card:D1", share=True)

    await refresh()
    (card,) = await claim(posting)
    assert await posting.mark_sent(replace(card, sent_hash="old"), "C1", "1.0")
    await refresh(forget=forgotten == "before")
    (card,) = await claim(posting)
    if forgotten != "before":
        await refresh(forget=forgotten == "during")
    assert await posting.mark_sent(replace(card, sent_hash=sent), "C1", "1.0")
    await refresh()
    assert [card.sent_hash for card in await claim(posting)] == [kept]


async def test_a_lease_given_by_a_clock_that_was_set_back_since_holds_nobody_up(posting):
    await post(posting, "k", "l", to="C1")
    at = await posting.now()
    assert len(await posting.claim(2, at + timedelta(hours=1), 30)) == 1
    assert len(await posting.claim(2, at + timedelta(seconds=1), 30)) == 1, "an hour to wait"
    assert await posting.claim(2, at + timedelta(seconds=2), 30) == []


async def test_a_reminder_is_claimed_again_when_its_lease_expires(posting):
    await post(posting, "k", reminder=True)
    (first,) = await claim(posting)
    assert await claim(posting) == []
    (second,) = await claim(posting, later=1000)
    assert second.tried_at is not None
    assert second.taken != first.taken


async def test_a_reminder_that_stands_is_drawn_anew_though_whoever_did_so_was_ended(posting):
    await post(posting, "k", reminder=True)
    (sent,) = await claim(posting)
    await posting.mark_sent(sent, "C1", "1.0")
    await posting.run(lambda tx, _: tx.redraw(key="k"), Do(act=act()))
    assert len(await claim(posting)) == 1
    assert [message.sent_ts for message in await claim(posting, later=1000)] == ["1.0"]


async def test_a_reminder_that_surely_was_not_sent_may_be_postponed(posting):
    await post(posting, "k", reminder=True)
    (message,) = await claim(posting)
    assert await posting.postpone(message, await posting.now() + timedelta(seconds=60), "429")
    assert await claim(posting) == []
    assert [message.key for message in await claim(posting, later=61)] == ["k"]


async def test_a_poisoned_parcel_keeps_nobody_waiting(posting):
    await post(posting, "poisoned")
    await post(posting, "good")
    (message,) = await claim(posting)
    assert await posting.postpone(message, await posting.now() + timedelta(seconds=60), "500")
    (good,) = await claim(posting)
    assert good.key == "good"
    await posting.mark_sent(good, "C1", "1.0")
    (message,) = await claim(posting, later=61)
    assert (message.key, message.attempts) == ("poisoned", 2)
    assert await posting.dead_letter(message, "channel_not_found")
    assert await claim(posting, later=1000) == []


async def test_nothing_goes_before_its_time(posting):
    await post(posting, "k", not_before=await posting.now() + timedelta(seconds=60))
    assert await claim(posting) == []
    assert await posting.backlog(await posting.now()) == (0, None)
    assert len(await claim(posting, later=61)) == 1


async def test_the_backlog_tells_how_long_the_oldest_waits(posting):
    before = await posting.now()
    await post(posting, "k1")
    await post(posting, "k2")
    waiting, since = await posting.backlog(await posting.now())
    assert waiting == 2
    assert before <= since <= await posting.now()


async def test_a_post_wakes_whoever_waits_for_one(posting):
    await posting.wait_for_messages(0)
    waiting = asyncio.create_task(posting.wait_for_messages(2 * TIMEOUT_SECONDS))
    await asyncio.sleep(0)
    await post(posting, "k")
    await asyncio.wait_for(waiting, TIMEOUT_SECONDS)
    await posting.wait_for_messages(0.01)


async def test_an_act_that_raises_owes_nothing(posting):
    def fails(tx, _):
        tx.post("result", body=BODY, to="C1", key="k")
        raise RuntimeError("a fault of ours")

    (ending,) = await asyncio.gather(posting.run(fails, Do(act=act())), return_exceptions=True)
    assert isinstance(ending, RuntimeError)
    assert await claim(posting) == []


async def test_behind_a_long_queue_to_somebody_who_rests_the_others_get_theirs(posting):
    await post(posting, *[f"a{number:03}" for number in range(claiming.FRONT_SIZE + 5)], to="C1")
    await post(posting, "b1", "b2", to="U1")
    await post(posting, "c1", to="U2")
    assert [message.key for message in await claim(posting, limit=1)] == ["a000"]
    assert [message.key for message in await claim(posting, limit=2)] == ["b1", "c1"]
    assert await claim(posting) == []


async def test_no_workspace_waits_behind_another(posting):
    def elsewhere(tx, _):
        for to in ("A1", "C1", "Z1"):
            tx.post("help", body="", to=to, key=to)

    for team in ("T0", "T2"):
        await posting.run(elsewhere, Do(act=replace(act(), team=team)))
    await post(posting, "a", "b", to="C1")
    claimed = [(message.team, message.to) for message in await claim(posting)]
    assert sorted(claimed) == sorted(
        [(team, to) for team in ("T0", "T2") for to in ("A1", "C1", "Z1")] + [("T1", "C1")]
    )


@pytest.mark.parametrize(
    ("asked", "index"), [("_FROM_FRONT", "ix_outbox_pending"), ("_BY_RECIPIENT", "ix_outbox_queue")]
)
async def test_claiming_looks_at_what_is_pending_and_not_at_what_was_sent(posting, url, asked, index):
    explain = "EXPLAIN QUERY PLAN " if url.startswith("sqlite") else "EXPLAIN "
    ready = compile_sql(getattr(claiming, asked), posting._engine.database.dialect)
    text = ready.sql.replace(" FOR UPDATE OF outbox SKIP LOCKED", "")
    text = re.sub(r"%\((now|far)\)s", "now()", text)
    text = re.sub(r"%\(\w+\)s|\?", "1", text)
    plan = " ".join(str(row) for row in execute(url, explain + text))
    assert index in plan or not url.startswith("sqlite"), plan
    assert "SCAN other" not in plan


@pytest.mark.parametrize("subject", ["decision", "meeting"])
async def test_a_persons_messages_about_a_subject_are_found_by_its_index(posting, url, subject):
    explain = "EXPLAIN QUERY PLAN " if url.startswith("sqlite") else "EXPLAIN "
    empty = "" if url.startswith("sqlite") else ("&" if "?" in url else "?") + "options=-cenable_seqscan%3Doff"
    text = compile_sql(redraws._MARK_OWN[subject], posting._engine.database.dialect).sql.replace("%(version_1)s", "1")
    text = re.sub(r"%\(\w+\)s|\?", "'[]'", text)
    plan = " ".join(str(row) for row in execute(url + empty, explain + text))
    assert f"ix_outbox_{subject}" in plan, plan


@pytest.mark.parametrize(
    ("statement", "steps"),
    [
        (redraws._MARK_ALL, ("ix_outbox_decision", "ix_outbox_meeting", "(team=? AND key=?)", "(rowid=?)")),
        (redraws._MARK_CHANGED_VOTE, ("COVERING INDEX ix_outbox_decision", "(team=? AND key=?)", "(rowid=?)")),
        (redraws._MARK_CHANGED_OWN_VOTE, ("to=? AND kind<?", "to=? AND kind>?", "(team=? AND key=?)")),
        (redraws._SELECT_RELATED, ("(team=? AND matter=?)", "(team=? AND meeting=?)")),
        (claiming._REDRAWS, ("ix_outbox_redraws",)),
    ],
    ids=["marking", "a changed vote", "a single voter's change", "related subjects", "claiming"],
)
def test_sqlite_finds_the_messages_to_redraw_by_their_indexes(tmp_path, statement, steps):
    url = sqlite_url(tmp_path)
    text = compile_sql(statement, open_bare_store(url)._engine.database.dialect).sql.replace("?", "1")
    plan = str(execute(url, f"EXPLAIN QUERY PLAN {text}"))
    assert all(step in plan for step in steps), plan
    assert not re.search(r"SCAN (?!json_each)|\(team=\?\)", plan), plan


@pytest.mark.parametrize("people", [["U1"], ["U1", "U2"]], ids=["a member", "a deputy and their member"])
async def test_a_changed_vote_marks_all_its_peoples_messages_but_history_and_older_receipts(posting, url, people):
    decision = "D000000001"

    def send(tx, _):
        for person in ("U1", "U2", "U3"):
            for kind in ("nudge", "receipt", "refusal", "vote-asked"):
                tx.post(kind, body="B000000001", to=person, key=f"{kind}:{person}", decision=decision)
        tx.post("receipt", body="B000000001", to="U1", key="last", decision=decision)

    def change_vote(tx, _):
        tx.log("B000000001", "slack:ballot:cast", {}, decision)
        tx.limit_redraws(*people, last_receipt="last")

    await posting.run(send, Do(act=act()))
    await drain(posting)
    await posting.run(change_vote, Do(act=act("U1")))
    requests = {f"{kind}:{person}" for kind in ("nudge", "vote-asked") for person in people}
    assert {key for (key,) in execute(url, "SELECT key FROM outbox WHERE state = 'pending'")} == {"last", *requests}


async def test_a_new_message_goes_before_any_number_of_redraws(posting):
    for number in range(2 * claiming.FRONT_SIZE):
        await post(posting, f"k{number}", to=f"U{number}", decision="D000000001")
    await drain(posting)
    await posting.run(lambda tx, _: tx.redraw(decision="D000000001", to="U99"), Do(act=act(person="")))
    await post(posting, "new", to="U0")
    await post(posting, "newer", to="U500")
    assert [message.key for message in await claim(posting, 2)] == ["new", "newer"]
    waiting = [
        message for message in await posting.claim(50, await posting.now(), 30, redraws=20) if message.to != "C1"
    ]
    assert waiting[0].key == "k99", "The person whom the change is about is next."
    assert 0 < len(waiting) <= 20
    assert "U0" not in {message.to for message in waiting}, "A recipient has one message in flight at a time."


@pytest.mark.parametrize(
    ("limit", "expected"), [(50, ["a0", "b1", "a2", "a4", "a6"]), (1, ["a0", "a2", "a4", "a6", "a8"])]
)
async def test_more_redraws_are_claimed_if_they_are_about_the_same_meeting(posting, limit, expected):
    for number, meeting in enumerate("ab" * 5):
        await post(posting, f"{meeting}{number}", to=f"U{number}", data={"meeting": meeting})
    await drain(posting)
    await posting.run(lambda tx, _: [tx.changed(meeting=meeting) for meeting in "ab"], Do(act=act(person="")))
    claimed = await posting.claim(limit, await posting.now(), 30, redraws=2, meeting_redraws=5)
    assert [message.key for message in claimed] == expected


async def test_a_redraw_does_not_wait_for_a_message_that_is_held_until_later(posting):
    await post(posting, "sent", to="U1", decision="D000000001")
    await drain(posting)
    await post(posting, "held", to="U1", not_before=await posting.now() + timedelta(hours=8))
    await posting.run(lambda tx, _: tx.changed(decision="D000000001"), Do(act=act()))
    assert [message.key for message in await claim(posting) if message.to == "U1"] == ["sent"]
    assert (await posting.backlog(await posting.now()))[1] is None, "An old message’s age is not a delay."


@pytest.mark.parametrize(("voters", "redrawn"), [(300, 300), (301, 1)])
async def test_a_crowds_receipts_are_left_alone_unless_the_change_is_about_their_reader(posting, voters, redrawn):
    def send_receipts(tx, _):
        for number in range(voters):
            tx.post("receipt", body=BODY, to=f"U{number}", key=f"r{number}", decision="D000000001")

    await posting.run(send_receipts, Do(act=act()))
    await drain(posting)
    await posting.run(lambda tx, _: tx.redraw(decision="D000000001", to="U7"), Do(act=act(person="")))
    receipts = [message.to for message in await claim(posting, 400) if message.kind == "receipt"]
    assert (len(receipts), receipts[0]) == (redrawn, "U7")


@pytest.mark.parametrize("statement", [claiming._SELECT_BY_ID, claiming._SELECT_ABOUT], ids=["by ID", "by subject"])
def test_sqlite_finds_a_persons_own_messages_by_their_index(tmp_path, statement):
    url = sqlite_url(tmp_path)
    text = compile_sql(statement, open_bare_store(url)._engine.database.dialect).sql.replace("?", "'x'")
    assert "ix_outbox_recipient" in str(execute(url, f"EXPLAIN QUERY PLAN {text}"))
