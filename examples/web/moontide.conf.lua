return {
  database = "sqlite:seats.db",
  strict = true,
  scripts = "handlers",
  admin = { listen = "127.0.0.1:7780", token = env "API_TOKEN" },
}
