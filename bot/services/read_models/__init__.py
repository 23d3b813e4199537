"""Build the data that views render. These objects are called briefs.

A brief holds only what its reader may see, so confidentiality is enforced here and not in the views. Start with
`decision_for_reader` and `meeting`. The services that request and issue documents are also here.
"""
