"""The pytest plugins, and the helpers that more than one folder of tests uses."""
