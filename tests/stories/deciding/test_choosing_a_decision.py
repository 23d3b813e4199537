"""A command that could mean several decisions offers only those on which the person may use it."""

from tests.support.stories.workspace import CHANNEL
from tests.support.views.reading import buttons


async def test_no_decision_is_offered_on_which_the_command_would_be_refused(demo):
    slack = demo.slack

    async def count_choices(person, verb, channel=CHANNEL):
        reply = await slack.command(person, channel, f"/quorate {verb}")
        assert reply.body
        return len(list(buttons(reply.as_json().get("blocks") or ())))

    await slack.command("U0LEAD", CHANNEL, "/quorate open")
    assert not (await slack.submit("U0LEAD", {"title": "Opening hours", "text": "Open on Saturdays."})).errors
    for verb in ("agree", "concern", "block", "move-on"):  # The cluster votes straight away between meetings.
        assert await count_choices("U0LEAD", verb) == 0, verb
    for verb in ("views", "money", "authority", "authorised", "position"):
        assert [await count_choices(person, verb) for person in ("U0DENTAL", "U0SIGNATORY")] == [2, 0], verb
    for verb, officer in (("withdraw", "U0LEAD"), ("record", "U0SECRETARY")):
        assert [await count_choices(person, verb) for person in (officer, "U0DENTAL")] == [2, 0], verb
    assert await count_choices("U0DENTAL", "object") == 0
    await slack.command("U0SECRETARY", CHANNEL, f"/quorate record {demo.demo.opened}")
    vote = {"seat": "dental", "choice": "for", "received": "e-mail", "evidence": "His email of Monday."}
    assert not (await slack.submit("U0SECRETARY", vote)).errors
    assert await count_choices("U0DENTAL", "object") == 1
    await slack.command("U0LEAD", CHANNEL, f"/quorate withdraw {demo.demo.opened}")
    assert not (await slack.submit("U0LEAD", {"reason": "Not needed"})).errors
    assert [await count_choices(f"U0{name}", "again", f"D0{name}") for name in ("LEAD", "DENTAL")] == [1, 0]
