-- An application whose source is a table of another program.
local application = require "spec.support.application"
local process = require "spec.support.process"

local source = {}

local POSITION = {
  sqlite = "INTEGER PRIMARY KEY AUTOINCREMENT",
  postgres = "BIGSERIAL PRIMARY KEY",
  mysql = "BIGINT AUTO_INCREMENT PRIMARY KEY",
}

-- A projection that keeps the `n` of each key's events in the order in which they were applied.
source.SEEN = [[moontide.projection "seen" { source = "table:shop", %s
  initial = function() return { n = moontide.array {} } end,
  on = { Added = function(state, event) state.n[#state.n + 1] = event.payload.n end } }]]

--- kind(database): "sqlite", "postgres" or "mysql", which includes MariaDB.
function source.kind(database)
  return database.sql_dialect:match "%a+"
end

local App = {}

--- declare(options[, others]): writes the script. `options` are fields of the source, `others` replaces the projection.
function App:declare(options, others)
  self:write("handlers/shop.lua", ('local moontide = require "moontide"\nreturn { moontide.source "shop" { %s },\n%s }')
    :format(options, others or source.SEEN:format ""))
end

--- insert(rows): the INSERT of rows like { "A", 1 }, which may also have `at`, `type` and `payload` as SQL.
function source.insert(rows)
  local statements = {}
  for i, row in ipairs(rows) do
    statements[i] = ("INSERT INTO events (%sstream, kind, body) VALUES (%s%s, %s, %s);"):format(
      row.at and "seq, " or "", row.at and row.at .. ", " or "", row[1] and "'" .. row[1] .. "'" or "NULL",
      row.type or "'Added'", row.payload or ([['{"n":%d}']]):format(row[2]))
  end
  return table.concat(statements, "\n")
end

function App:add(rows)
  self.shop:execute(source.insert(rows))
end

--- seen([projection]): the applied numbers by key, like { A = "1 2" }.
function App:seen(projection)
  local seen = {}
  for _, row in ipairs(self.db:query("SELECT read_model_id, state FROM " .. (projection or "seen"))) do
    local state = type(row.state) == "string" and application.json.decode(row.state) or row.state
    seen[row.read_model_id] = table.concat(state.n, " ")
  end
  return seen
end

--- await(key, numbers): waits until a running host has applied exactly these.
function App:await(key, numbers)
  process.wait_until(function()
    local good, seen = pcall(self.seen, self)
    return good and seen[key] == numbers
  end, 30, ("%s to be %s"):format(key, numbers))
end

--- letters(): the dead letters as "POSITION REASON".
function App:letters()
  local letters = {}
  for i, row in ipairs(self.db:query [[SELECT DISTINCT message_position, failure_reason
      FROM CONSUMER_UNDELIVERED_MESSAGES ORDER BY message_position]]) do
    letters[i] = row.message_position .. " " .. tostring(row.failure_reason)
  end
  return letters
end

function App:drain()
  return self:ok("run", "--until-idle")
end

--- topic(): the source in `status`, and the whole report.
function App:topic()
  local report = application.json.decode(self:moontide("--json", "status").out)
  for _, topic in ipairs(report.topics) do
    if topic.name == "table:shop" then return topic, report end
  end
end

--- bare(database[, options]): `app.shop` is an empty database. The host's own is SQLite unless options.host is given.
function source.bare(database, options)
  options = options or {}
  local app = application.new { database = options.host or require("spec.support.dialect").sqlite() }
  for name, method in pairs(App) do app[name] = method end
  app.shop = database:create(app, "shop.db")
  app:configure(("databases = { shop = %q }, %s"):format(app.shop.url, options.config or ""))
  return app
end

--- new(database[, options]): the same with a table `events`. `app.fields` has the source's fields without a rule.
function source.new(database, options)
  options = options or {}
  local app = source.bare(database, options)
  app.shop:execute(("CREATE TABLE events (seq %s, stream VARCHAR(300), kind VARCHAR(50), body TEXT)"):format(
    POSITION[source.kind(database)]))
  app.fields = [[database = "shop", table = "events",
    columns = { position = "seq", key = "stream", type = "kind", payload = "body" }, ]]
  app.rule = options.rule or source.kind(database) == "mysql" and 'settle = "50ms", ' or ""
  app:declare(app.fields .. app.rule, options.others)
  return app
end

return source
