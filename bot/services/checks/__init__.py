"""The checks that come before any act: who may do it, who may see it, and whether its typed fields are valid.

This is the lowest layer of the services, and it only reads. Start with `permissions`.
"""
