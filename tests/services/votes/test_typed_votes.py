from datetime import timedelta

import pytest

from bot.services.votes.my_votes import MeantQuery, meant
from bot.services.votes.typed_votes import Nudged, TypedWords, find_signature, is_like_a_vote, nudge
from tests.support.services.world import ATTENDING, CHANNEL, PEOPLE, SECRETARY, STRANGER, refused

CARD = "1764000000.000100"


@pytest.mark.parametrize(
    "text",
    [
        *(
            "agree",
            "Agreed!",
            "+1",
            ":+1:",
            ":thumbsup::skin-tone-3:",
            "👍",
            "👍🏽",
            "I support this.",
            "for",
            "No objections",
        ),
        *(
            "Agreed 👍",
            "Agreed :+1:",
            "Agree, thanks",
            "Yes please",
            "Yes from me",
            "I agree with this",
            "✅",
            "No 👎🏽",
        ),
        *("Dwi'n cytuno", "Cytuno'n llwyr", "Cytuno, diolch yn fawr"),
        *("Yep", "I'm happy with this", "Happy to support this", "Fully supportive", "Agree 100%", "Agree - thanks"),
        *("Approved with thanks", "_Agreed_", "I don't agree", "Hapus gyda hyn"),
        *("I vote against", "I agree, count me in favour", "I'm against!"),
        *("Cytuno", "o blaid", "Rwy’n cytuno", "Yn erbyn.", "against", "abstain", "  YES  "),
    ],
)
def test_a_word_of_assent_or_dissent_alone_is_taken_for_a_vote_that_was_meant(text):
    assert is_like_a_vote(text)


@pytest.mark.parametrize(
    "text",
    [
        "I agree with the second paragraph, but who pays?",
        "I agree, but who pays?",
        "...",
        "for whom?",
        "",
        "No idea",
        "Agreed that we meet on Monday?",
        "Thanks all",
        "Diolch",
        "agreement",
        "1",
        "forward",
        "+10",
        "Happy to support this if the rent falls",
        "This",
        "100",
    ],
)
def test_what_is_more_than_that_is_left_alone(text):
    assert not is_like_a_vote(text)


@pytest.mark.parametrize(
    ("text", "signature"),
    [
        *((text, "") for text in ("Agreed", "Agreed - Huw", "Agree – Dr Huw Bevan", "Cytuno -Siân", "+1 — H.B.")),
        ("Agreed, Huw", "Huw"),
        ("Agreed. Thanks, Huw Bevan", "Huw Bevan"),
        ("I agree\nKind regards,\nHuw", "Huw"),
        ("Agreed (HB)", "HB)"),
        ("No - Carys", "Carys"),
        ("Agreed - Monday", "Monday"),
        ("Agreed - see you there", "see you there"),
        *((text, None) for text in ("Agreed - Huw?", "Thanks - Huw", "Huw", "Agreed, but who is going to pay")),
    ],
)
def test_a_vote_can_be_signed(text, signature):
    assert find_signature(text) == signature


async def test_words_after_a_vote_count_as_a_signature_only_if_they_are_the_senders_name(world):
    await posted(world)
    name = await world.look(lambda tx: tx.person(PEOPLE["dental"]).name)

    async def sign(signature):
        return await world.do(nudge, TypedWords, PEOPLE["dental"], channel=CHANNEL, thread=CARD, signature=signature)

    for words in ("Carys", "see you there", f"{name} pays", "Dr"):
        assert await sign(words) is None
    for words in (name, f"Dr {name.split()[0].lower()}", "".join(part[0] for part in name.split())):
        assert isinstance(await sign(words), Nudged)


async def posted(world):
    """A decision whose card stands in the channel."""
    decision = await world.opened()
    for message in await world.store.claim(100, world.now + timedelta(seconds=1), 30):
        if message.kind == "card":
            await world.store.mark_sent(message, CHANNEL, CARD)
    return decision


async def types(world, by, *, channel=CHANNEL, thread=CARD):
    return await world.do(nudge, TypedWords, PEOPLE.get(by, by), channel=channel, thread=thread)


async def test_whoever_types_a_vote_is_shown_the_buttons_once_and_nothing_is_recorded(either):
    world = either
    decision = await posted(world)
    rows, events = await world.rows(), await world.events()
    for _ in range(2):
        assert isinstance(await types(world, "dental"), Nudged)
    assert [(p["to"], p["decision"]) for p in await world.parcels("nudge")] == [(PEOPLE["dental"], decision)]
    assert (await world.rows(), await world.events()) == (rows, events)


async def test_nobody_is_nudged_who_has_no_vote_or_types_elsewhere_or_too_late(world):
    decision = await posted(world)
    assert await types(world, ATTENDING["finance"]) is None
    assert await types(world, "gp", thread="1764000000.000200") is None
    assert await types(world, "gp", channel="C0OTHER") is None
    await world.close(decision)
    assert await types(world, "gp") is None
    assert await world.parcels("nudge") == []


async def test_a_vote_typed_after_the_command_means_the_decision_that_is_open_here(world):
    decision = await world.opened()
    for typed in ("", "for", "i vote for", "cluster-2026-1"):
        assert await world.ask(meant, MeantQuery, PEOPLE["gp"], typed=typed, channel=CHANNEL) == decision


async def test_whoever_may_not_do_it_is_told_so_before_a_form_opens(world):
    decision = await world.opened()
    for to, may, code, clause in (
        ("withdrawal", PEOPLE["lead"], "not-the-opener", "3.2.6"),
        ("recording", SECRETARY, "not-the-secretariat", "2.2"),
    ):
        assert await world.ask(meant, MeantQuery, may, typed="", channel=CHANNEL, to=to) == decision
        refused(await world.ask(meant, MeantQuery, PEOPLE["gp"], typed="", channel=CHANNEL, to=to), code, clause)


async def test_what_names_no_decision_is_said_with_the_nearest_that_the_person_may_know(world):
    await world.opened()
    for by, typed, near in (
        ("gp", "cluster-2026-11", "cluster-2026-1"),
        ("gp", "clinic", "none"),
        ("", "cluster-2026-11", "none"),
    ):
        answer = await world.ask(meant, MeantQuery, PEOPLE.get(by, STRANGER), typed=typed, channel=CHANNEL)
        assert refused(answer, "no-such-reference").facts == {"typed": typed, "near": near}


async def test_in_the_channel_itself_whoever_has_not_voted_is_shown_the_buttons_of_what_is_open(either):
    first, second = await posted(either), await either.opened(if_asked="different")
    await either.vote(first, "dental")
    assert (await types(either, "dental", thread="")).refs == ("cluster-2026-2",)
    assert set((await types(either, "gp", thread="")).refs) == {"cluster-2026-1", "cluster-2026-2"}
    assert await types(either, ATTENDING["finance"], thread="") is None
    assert await types(either, "gp", thread="", channel="C0OTHER") is None
    told = {(p["to"], p["decision"]) for p in await either.parcels("nudge")}
    assert told == {(PEOPLE["dental"], second), (PEOPLE["gp"], first), (PEOPLE["gp"], second)}
