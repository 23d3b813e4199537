VOTING = ["vote.for", "vote.against", "vote.abstain"]
