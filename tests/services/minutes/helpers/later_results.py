VETO = {"veto": True, "within_days": 10}
