"""Keep the audit log verifiable: checkpoints, verification codes, export, and erasure that leaves its hashes valid.

Appending to the log belongs in `storage.queries`. Start with `checkpoints`.
"""
