return {
  database = env("DATABASE_URL", "sqlite:delivery.db"),
  strict = true,
  http = { allow = { "127.0.0.1:8025" } },
  jobs = { keep = "7d" },
}
