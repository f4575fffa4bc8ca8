return {
  database = env("DATABASE_URL", "sqlite:checkout.db"),
  strict = true,
  http = { allow = { "127.0.0.1:8026" } },
  jobs = { keep = "7d" },
}
