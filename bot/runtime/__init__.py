"""What every process needs: settings, the clock, logs, the current tenant, the HTTP proxy and a clean shutdown."""
