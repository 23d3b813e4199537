"""Services for the register of standing interests and for members' yearly confirmations.

Start with `declarations`. A conflict in a particular decision belongs in `bot.services.conflicts`.
"""
