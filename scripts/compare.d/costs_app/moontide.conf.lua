-- luacheck: read globals env
return {
  lease = { duration = "30m" }, -- leases expire on the server's clock, which keeps running
  -- The former release may lack a member of ctx. That failure must not stop the other handlers.
  retry = { attempts = 1 },
  on_error = "dead_letter",
  http = { allow = { "127.0.0.1" } },
  app = { consumer = env "COSTS_CONSUMER", tags = env("COSTS_TAGS", "true"), service = env("COSTS_SERVICE", "") },
}
