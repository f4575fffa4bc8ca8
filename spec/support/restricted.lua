--- A database user who owns no table, and scripts that use most of the host's tables.
local M = {}

M.JOBS = [[m.event_type "Due" { store = "typed", fields = { n = t.integer() } },
  m.listener "worker" { delivery = "deferred", on = { Due = function(_, ctx) ctx:emit("Done", {}) end } },
  m.listener "feeder" { start = "beginning", on = { ["thing.Happened"] = function(_, ctx)
    ctx:emit("Due", { n = 1 })
  end } },]]

M.EVERYTHING = M.JOBS .. [[
  m.event_type "Opened" { fields = { who = t.text() }, tags = { "who" } },
  m.aggregate "account" { snapshot = { every = 1, version = 1 }, apply = { Opened = function(s) s.open = true end },
    closes = true, commands = { open = function() return { m.event("Opened", { who = "Ann" }) } end } },
  m.projection "sums" { on_change = "side-by-side", on = { ["thing.Happened"] = function(s) s.n = 1 end } },
  m.projection "copies" { source = "read-model:sums", on = { ["read-model.Changed"] = function(s) s.n = 1 end } },
  m.publisher "mail" { to = "stdout:" },
  m.outbox "legacy" { table = "legacy", layout = "debezium", to = "mail" },
  m.inbox "hooks" { from = "http:", secret = "hooks" },
  m.schedule "hourly" { every = "1h", emit = "Struck" },
  m.source "shop" { table = "shop", ordered = true,
    columns = { position = "seq", key = "stream", type = "kind", payload = "body" } },
  m.projection "sales" { source = "table:shop", on = { Sold = function(s) s.n = 1 end } },
  m.saga "calling" { id = function(e) return e.aggregate_id end, start = "beginning", starts = { "thing.Happened" },
    steps = { { name = "call", timeout = "1h", pivot = true, call = function() return 1 end } } },
  m.saga "watch" { id = function(e) return e.aggregate_id end, start = "beginning", starts = { "thing.Happened" },
    revision = 1, upcast = { [0] = function(state) return state end },
    associations = { parcel = { value = m.by "parcel", events = { "Scanned" } } },
    on = { Scanned = function() end, ["thing.Happened"] = function(saga, e, ctx)
      saga:associate("parcel", e.aggregate_id)
      saga:deadline("later", "1h")
      ctx:dispatch("account", "A", "open", {})
      ctx:publish("mail", "Send", {})
      ctx:publish("mail", "Remind", {}, { after = "1h" })
    end },
    deadlines = { later = function() end } },]]

M.SETTINGS = [[partitions = 4, strict = true, outbox = { relay = true, keep = "1d" }, capture = { max_age = "1d" },
  http = { allow = { "127.0.0.1" } }, secrets = { hooks = "whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0" },]]

--- The tables that EVERYTHING reads.
M.TABLES = { "CREATE TABLE shop (seq BIGINT PRIMARY KEY, stream TEXT, kind TEXT, body TEXT)",
  "CREATE TABLE legacy (id VARCHAR(36) PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, type TEXT, payload TEXT)" }

---@class spec.RestrictedUser
---@field name string
---@field who string as GRANT names the user
---@field url string
---@field app table
local User = {}
User.__index = User

--- Creates a user without privileges, who is dropped when the application closes.
---@param app table
---@param database { name: string }
---@return spec.RestrictedUser
function M.new(app, database)
  local postgres = database.name == "postgres"
  local name = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
  local who = postgres and name or name .. "@'%'"
  app.db:execute((postgres and "CREATE ROLE %s LOGIN PASSWORD 'secret'" or "CREATE USER %s IDENTIFIED BY 'secret'")
    :format(who))
  app:on_close(function()
    app.db:execute(postgres and ("DROP OWNED BY %s; DROP ROLE %s"):format(who, who) or "DROP USER " .. who)
  end)
  local url = app.db.url:gsub("://[^/@]*@", "://" .. name .. ":secret@")
  return setmetatable({ app = app, name = name, who = who, url = url }, User)
end

--- Runs the statements that `plan` prints, and returns them.
---@param role? string
---@return string
function User:grant_role(role)
  local plan = self.app:moontide("plan", "--user", self.name, "--role", role or "host")
  local statements = assert(plan.out:match "GRANT [^\n]*;", plan.out .. plan.err)
  self.app.db:execute(statements)
  return statements
end

---@param rights string
---@param name string
function User:grant(rights, name) self.app.db:execute(("GRANT %s ON %s TO %s"):format(rights, name, self.who)) end

---@param rights string
---@param name string
function User:revoke(rights, name) self.app.db:execute(("REVOKE %s ON %s FROM %s"):format(rights, name, self.who)) end

return M
