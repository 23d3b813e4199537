"""The names of the button that opens a confidential message, and of its window."""

OPEN_MESSAGE, WINDOW = "message.open", "page.message"
