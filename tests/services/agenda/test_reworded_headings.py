"""Pasting an agenda whose headings were reworded, or lost their numbers, separates no business from its safeguards."""

import pytest

from bot.rules.parsing.agendas import read_agenda
from bot.services.meetings.agenda_check import UNCHECKED
from tests.services.agenda.helpers.agenda_check import KEPT, list_codes, show
from tests.services.agenda.helpers.pasted import ids
from tests.services.agenda.helpers.sub_items import find, mark, read_headings
from tests.storage.released.moor import rule_out
from tests.support.services.meeting_world import called, matters, put
from tests.support.services.meetings.proxy_world import WAITING, agree, count_hands, instruct, list_errors, start
from tests.support.services.write_up_world import get_result

BIDS = "3. Bids\n3.1 Physio\n3.2 Flu clinics"
REVISED = ("3. Finance", "4. Funding bids", "4.1 Physio", "4.2 Flu clinics")


@pytest.mark.parametrize(
    ("first", "second", "added"),
    [
        (BIDS, "\n".join(REVISED), ["Finance"]),
        (BIDS, "3. Finance\n4. Grants\n4.1 Physio", ["Finance", "Grants"]),
        ("7:45 Post\n- Mailings", "7:40 Hall\n7:50 Post\n- Stamps\n- Mailings", ["7:40 Hall", "Stamps"]),
        ("3. Hall\na. Report\n4. Park\na. Report", "3. Roof\n5. Pond\na. Report", ["Pond", "Report", "Roof"]),
        ("3. Hall\na. Report", "4. Pond\na. Report", ["Pond", "Report"]),
    ],
)
async def test_the_presets_add_only_what_is_new(world, first, second, added):
    meeting = await called(world, matters=first)
    before = {item.id for item in await matters(world, meeting)}
    await (await show(world, meeting, second)).answer()
    assert sorted(item.title for item in await matters(world, meeting) if item.id not in before) == added


async def test_a_confidential_heading_is_not_preset_by_its_parts(world):
    meeting = await called(world, matters=BIDS)
    await mark(world, meeting, "Bids")
    presets = (await show(world, meeting, *REVISED)).presets
    assert [label for label, preset in presets.items() if not preset] == ["3. Bids (confidential: Personal)"]


@pytest.mark.parametrize("title", ["Bids", "Physio"])
@pytest.mark.parametrize("safeguard", ["interest", "proxy"])
async def test_an_unmatched_item_that_members_acted_on_needs_an_answer(world, safeguard, title):
    meeting = await called(world, matters=BIDS)
    item = await find(world, meeting, title)
    await (rule_out(world, "gp", item) if safeguard == "interest" else instruct(world, meeting, {item: "against"}))
    for harmless in ("4. Hall\n5. Park", "3. Bids\n3.1 Flu clinics"):
        assert (await show(world, meeting, harmless)).presets["3.1 Physio"] == KEPT
    check = await show(world, meeting, "3. Bids", "3.1 Back pain", "3.2 Flu clinics")
    assert "interests or proxy votes" in check.rows["3.1 Physio"]["hint"]["text"]
    assert list_codes(await check.answer()) == [UNCHECKED]
    assert (await check.answer({"3.1 Physio": KEPT})).meeting


async def plan_duplicate(world, number, vote, present):
    meeting = await called(world, matters=f"{BIDS}\n4. Grants\n4.1 Physio")
    items = await ids(world, meeting)
    await rule_out(world, "nursing", items["3.1"])
    await instruct(world, meeting, {items[number]: vote})
    await start(world, meeting, present)
    return meeting, items["3.1"], items["4.1"]


@pytest.mark.parametrize("number", ["3.1", "3"])
async def test_a_proxy_against_counts_on_a_duplicate_that_is_the_same_matter(world, number):
    meeting, original, duplicate = await plan_duplicate(world, number, "against", 9)
    motion = await count_hands(world, meeting, duplicate, can_ask=True, same_matter={original: "same"})
    assert await world.look(lambda tx: tx.decision(motion).outcome.votes_against) == 1


async def test_a_proxy_vote_does_not_reach_a_namesake_that_is_a_different_matter(world):
    meeting, original, duplicate = await plan_duplicate(world, "3.1", "against", 9)
    motion = await put(world, meeting, item=duplicate, can_ask=True, same_matter={original: "different"})
    assert [proxy.instruction for proxy in await world.look(lambda tx: tx.proxies(motion.decision))] == [None]


async def test_a_proxy_against_prevents_a_consensus_on_a_duplicate(world):
    meeting, original, duplicate = await plan_duplicate(world, "3.1", "against", 9)
    refusal = list_errors(await agree(world, meeting, original))
    assert list_errors(await agree(world, meeting, duplicate, can_ask=True, same_matter={original: "same"})) == refusal


async def test_a_result_that_depends_on_a_for_from_a_duplicate_waits(world):
    meeting, original, duplicate = await plan_duplicate(world, "3.1", "for", 8)
    motion = await count_hands(world, meeting, duplicate, can_ask=True, same_matter={original: "same"})
    assert await get_result(world, motion) == WAITING


@pytest.mark.parametrize(
    ("text", "labels"),
    [
        ("9. Reports|9.2 Pavilion|- FINANCE|10.1 Balances|- Bank", "9.|9.2|10.|10.1|•"),
        ("9.2 Pavilion|FINANCE|10.1 Balances", "9.2|10.|10.1"),
        ("- Reports|9.1 Shop|- FINANCE|10.1 Balances|- Visits|- Dates|12.1 March", "9.|9.1|10.|10.1||12.|12.1"),
        ("10. Finance|- Note|10.1 Balances", "10.|•|10.1"),
        ("Hall|5.1 Pay", "|5.1"),
    ],
)
def test_an_unnumbered_line_before_a_first_part_is_its_missing_heading(text, labels):
    assert [line.label for line in read_agenda(text.replace("|", "\n"))] == labels.split("|")


async def test_bulleted_headings_get_their_own_parts(world):
    meeting = await called(world, matters="- Reports\n9.1 Shop\n- FINANCE\n10.1 Balances\n- Visits")
    assert await read_headings(world, meeting) == {"Shop": "Reports", "Balances": "FINANCE"}
