-- application_fuzz.c sets `strict` and `batch` for each input.
return {
  partitions = 2,
  lease = { duration = "1h", heartbeat = "10m", rebalance = "10m" },
  retry = { attempts = 2, delay = "1ms", factor = 1, jitter = 0 },
  on_error = "dead_letter",
  outbox = { relay = true },
  log = { format = "json" },
}
