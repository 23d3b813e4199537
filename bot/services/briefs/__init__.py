"""Build the read models that views render, which are called briefs.

A brief holds only what its reader may see, so confidentiality is enforced here and not in the views. This package
only reads. Start with `decision_for_reader` and `meeting`.
"""
