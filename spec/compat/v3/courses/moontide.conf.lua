return {
  database = env("DATABASE_URL", "sqlite:courses.db"),
  outbox = { relay = true },
}
