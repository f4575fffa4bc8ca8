-- spec/proof/simulator/plan.c sets the batch sizes, the partitions and the lease duration.
return {
  lease = { heartbeat = "500ms", rebalance = "500ms" },
  retry = { attempts = 100, delay = "100ms", max_delay = "1s" },
  on_error = "dead_letter_key",
  compaction = { schedule = "2s" },
  brokers = { redis = { url = "redis://broker.invalid" }, spare = { url = "redis://spare.invalid" } },
  log = { format = "text" },
}
