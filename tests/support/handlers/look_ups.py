"""Find and press the buttons and menu options that only show something or open a form."""

from bot.handlers import ACTIONS
from tests.support.views.reading import buttons, controls

ENDS = (".show", ".explain", ".needed", ".chosen", ".read", ".readings")
LOOKS = frozenset(
    {"vote.check", "away.open", "decision.new", "interest.declare", "conflict.declare", "task.open", "message.open"}
    | {action for action in ACTIONS if action.endswith(ENDS) or action.startswith(("home.", "committee."))}
) - {"committee.bring-forward"}  # It changes an agenda.


def find_look_ups(screen):
    """Map the action and value of each look-up on a screen to the control, option and block that choose it."""
    look_ups = {}
    for block in screen["blocks"] if screen else ():
        for control in controls([block]):
            commands = buttons([{"type": "actions", "elements": [control]}])
            for command, option in zip(commands, control.get("options", [None]), strict=False):
                if command["action_id"] in LOOKS:
                    look_ups[command["action_id"], command.get("value")] = (
                        control["action_id"],
                        option,
                        block["block_id"],
                    )
    return look_ups


async def press_in_message(slack, person, channel, message, look_up):
    action, option, block = find_look_ups(message)[look_up]
    return await slack.press(person, channel, message["ts"], action, option, block_id=block)


async def press_in_modal(slack, person, look_up):
    action, option, block = find_look_ups(slack.view(person))[look_up]
    return await slack.press_view(person, action, option, block_id=block)


async def press_on_home(slack, person, look_up):
    """Open Home first, because an earlier press may have changed it."""
    await slack.settled()
    action, option, block = find_look_ups(await slack.home(person))[look_up]
    return await slack.press_view(person, action, option, block_id=block, home=True)
