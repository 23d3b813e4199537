"""The signs that a sentence states a rule. These only find sentences, so they are generous."""
