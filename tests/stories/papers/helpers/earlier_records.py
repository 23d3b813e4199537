HEAD = ["Decision", "Date", "Amount (£000)", "Proposer"]
