TITLE = "Funding request"
MOTION = {"title": "Scanner", "text": "That we borrow a scanner.", "can_ask": True}
