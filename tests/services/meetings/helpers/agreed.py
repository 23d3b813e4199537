def remove_consensus(terms):
    del terms["consensus"]
    for reading in terms["readings"]:
        if "consensus" in reading.get("setting", ""):
            reading["setting"] = "quorum"
