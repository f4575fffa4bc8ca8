-- Settings of the bank example. Everything that is not here has its default;
-- `moontide check` prints all values and where each one comes from.
return {
  database = "sqlite:bank.db", -- DATABASE_URL and --database win over this
  strict = true,
  scripts = "handlers",
}
