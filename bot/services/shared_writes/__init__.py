"""The writes that several subjects share: refusing an act, queueing messages, and holding a result for a second person.

Every layer below this one only reads. Start with `refusals` and `messages`. A write that only one subject needs
belongs in that subject's package.
"""
