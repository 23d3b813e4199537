"""Steps that upgrade an earlier release's data, once. Start with `runner`.

They write to the audit log, render minutes or send messages, so they can't be migrations. A migration lists what each
must do in the `pendingupgrades` table instead.
"""
