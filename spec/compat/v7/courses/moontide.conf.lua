return {
  database = env("DATABASE_URL", "sqlite:courses.db"),
  strict = true,
  outbox = { relay = true },
}
