"""Find the sentences that state each rule."""
