"""Follows the demo's guide from the first vote to ratification, through the routes that the demo's page uses."""

import json
import time
from urllib.request import Request, urlopen

from bot.demo.simulator.blocks.elements import elements_of
from tests.support.waiting import STEP_SECONDS, TIMEOUT_SECONDS


def call(url, route, body=None):
    data = None if body is None else json.dumps(body).encode()
    request = Request(f"{url.rstrip('/')}/desk/{route}", data, {"Content-Type": "application/json"})  # noqa: S310
    with urlopen(request, timeout=TIMEOUT_SECONDS) as response:  # noqa: S310  the demo that the test started
        answer = json.load(response)
    assert answer["ok"], answer
    return answer


def wait_for(find, what):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := find()):
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(5 * STEP_SECONDS)
    return result


def has_button(surface, action):
    return any(element["action_id"] == action for block in surface["blocks"] for _, element in elements_of(block))


def follow_guide(url):
    """Take the demo's open vote through to ratification, and wait until its channel is told that it is final."""

    def reach(number):
        return wait_for(lambda: (step := call(url, "guide")["guide"])["number"] == number and step, f"step {number}")

    def read_messages(step):
        return call(url, f"messages?as={step['who']}&channel={step['place']}")["messages"]

    def press(step, action):
        message = wait_for(lambda: next((m for m in read_messages(step) if has_button(m, action)), None), action)
        place = {"channel": step["place"], "ts": message["ts"]}
        call(url, "action", {"as": step["who"], "message": place, "action_id": action})

    press(reach(1), "vote.for")
    reach(2)
    call(url, "guide", {})
    mailbox = reach(3)["mailbox"]

    def read_mailbox():
        with urlopen(mailbox, timeout=TIMEOUT_SECONDS) as page:  # noqa: S310  the demo's own
            return page.read().decode()

    wait_for(lambda: "Vote: Wound-care clinic" in read_mailbox(), "the dentist's request to vote")
    call(url, "guide", {})  # He doesn't vote, so step 4, "Everyone has voted", is skipped.
    press(reach(5), "signature.sign")
    reach(6)
    call(url, "guide", {})
    chair = reach(7)["who"]
    meeting = call(url, f"view?as={chair}")["view"]
    (field,) = [block["element"] for block in meeting["blocks"] if block["block_id"] == "ratification"]
    values = {"ratification": {field["action_id"]: "consensus"}}
    assert not call(url, "submit", {"as": chair, "view_id": meeting["id"], "values": values})["errors"]
    reach(8)
    call(url, "guide", {})
    last = reach(9)
    wait_for(lambda: any("Carried and final" in message["text"] for message in read_messages(last)), "the final result")
