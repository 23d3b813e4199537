PLURALS = {"zero", "one", "two", "few", "many", "other"}
