"""What another body has to say of a decision: a veto after it, or its own decision instead."""
