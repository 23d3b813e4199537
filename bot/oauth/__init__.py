"""Installation in several workspaces: the OAuth flow, and the storage, encryption and rotation of tokens.

`routes` serves the installation pages, and `accounts` supplies the token for each workspace.
"""
