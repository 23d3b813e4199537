"""The app in many workspaces: how it gets there, and with which token each of them is spoken to."""
