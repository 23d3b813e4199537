"""Messages, forms and Home as release fab34837 drew them, which people may still have after an upgrade.

`kept_screens.jsonl` was captured from that release's demo. Its IDs are replaced by `$body`, `$vote`, `$meeting` and
`$item`, so a list of several has only its first entry.
"""

import json
from pathlib import Path
from random import Random
from string import Template

from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.screens import Screen

KEPT = Path(__file__).with_suffix(".jsonl").read_text(encoding="utf-8").splitlines()


def show_kept_screen(steps: CheckedSteps, dice: Random, body: str, person: str, kept: str) -> Screen | None:
    """Show someone an old screen about today's business. Return None if the committee has no such business."""
    business = {key: entry for key, entry in steps.parts.business.items() if entry.body == body}
    items = [key for key, entry in business.items() if entry.meeting and entry.id == key]
    votes = [key for key in business if key not in items and key.isalnum()]
    if "$vote" in kept and not votes:
        return None
    item = dice.choice(items)
    ids = {"body": body, "item": item, "meeting": business[item].meeting, "vote": votes and dice.choice(votes)}
    content, stage = json.loads(Template(kept).substitute(ids)), steps.slack.stage
    if content["type"] == "message":
        stage.world.whisper(stage.world.direct_message(person), person, content["text"], blocks=content["blocks"])
    else:
        (stage.modals.publish if content["type"] == "home" else stage.modals.open)(person, content)
    return steps.accept_kept_screen()
