-- Writes the dumps and recorded answers of v1/. See README.md.
local dialect = require "spec.support.dialect"
local interface = require "spec.compat.interface"
local json = require("moontide").json
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"

local QUESTIONS = {
  "events", "events --topic event-capture", "events --topic read-model:account-summary",
  "read account-summary", "read order-status", "read samples", "read groups", "read mirror",
  "read samples --where raw=AP9=", "read account-summary A-2",
  "sagas list", "sagas show order-fulfilment O-2", "sagas show order-fulfilment O-3", "deadlines list",
  "dead-letters list", "dead-letters show --consumer blocked", "outbox list", "topics list", "status",
}

local function write_history(app)
  local function run() app:moontide("run", "--until-idle") end -- fails once "halted" has halted
  app:ok("run", "--until-idle")
  app:ok("pause", "paused")
  app:ok("command", "bank.account", "A-1", "open", '{"iban":"DE01"}')
  app:ok("command", "bank.account", "A-1", "deposit", '{"amount":3000000}', "--id", scenario.COMMAND_ID)
  app:ok("command", "bank.account", "A-1", "withdraw", '{"amount":1000000}', "--metadata", '{"by":"Zoë"}')
  app:ok("command", "bank.account", "A-2", "open", '{"iban":"DE02"}')
  app:ok("emit", { stdin = '{"type":"sample.Taken","revision":0,"payload":{"amount":4,"junk":1}}\n' })
  for _, order in ipairs { "O-1", "O-2", "O-3" } do
    app:ok("command", "shop.order", order, "place", '{"customer":"Ada","item":"tea","total":450}')
  end
  scenario.reply(app, "O-1", "payment.Authorized", "stock.Reserved", "shipment.Accepted")
  scenario.reply(app, "O-2", "payment.Authorized")
  scenario.reply(app, "O-3", "payment.Authorized", "stock.SoldOut")
  run()
  app:ok("rebuild", "order-status")
  app:ok("command", "bank.account", "A-2", "close")
  for n = 12, 14 do app:ok("command", "meter", "M-1", "read", json.encode { n = n }) end
  run()
  -- Only a long-running host compacts topics and records its script version.
  local host = app:start("run", "--workers", "1", { env = { MOONTIDE_COMPACTION_SCHEDULE = "50ms" } })
  process.wait_until(function()
    return app:count "SCRIPT_VERSIONS" > 0 and app:count "TOPIC_COMPACTION WHERE compacted_through > 0" == 2
  end, 30, "compaction")
  host:signal "TERM"
  host:wait(30)
  app:ok("rebuild", "groups", "--key", "all")
  app:ok("command", "bank.account", "A-1", "deposit", '{"amount":5}') -- left unprocessed
end

local function output(app, ...)
  local result = app:exec(...)
  assert(result.code == 0, result.err)
  return result.out
end

local DUMP = {}

function DUMP.sqlite(app)
  return "PRAGMA journal_mode = WAL;\n" .. output(app, "sqlite3", app.db.path, ".dump")
end

function DUMP.postgres(app)
  return (output(app, "pg_dump", app.db.url, "--no-owner", "--rows-per-insert=100", "--schema=" .. app.db.schema)
    :gsub("\n%-%-[^\n]*", ""):gsub("\n\\%l*restrict %w+", ""):gsub("\nCREATE SCHEMA [^\n]*", "")
    :gsub("\nSELECT pg_catalog.set_config[^\n]*", ""):gsub(app.db.schema .. "%.", "")
    :gsub(app.db.schema, "@schema@"):gsub("\n\n+", "\n"))
end

function DUMP.mysql(app)
  local words = { "--no-defaults", "--compact", "--routines", "--hex-blob", app.db.database }
  for _, word in ipairs(app.db.words) do
    if not (word:find "^%-%-init" or not word:find "=") then words[#words + 1] = word end
  end
  words[#words + 1] = { env = { MYSQL_PWD = app.db.password } }
  return "SET foreign_key_checks = 0;\n" .. output(app, "mariadb-dump", unpack(words))
    :gsub(" DEFINER=%S+", ""):gsub("/%*M?!999999[^\n]*\n", ""):gsub("/%*!40101 [^\n]*\n", "")
end

dialect.each(function(database)
  it("records version 1", function()
    local app = scenario.new(database)
    finally(function() app:close() end)
    local host_name = output(app, "uname", "-n"):gsub("\n", ""):gsub("%p", "%%%0")
    local function save(extension, text)
      text = text:gsub("%f[%w]" .. host_name .. "%f[%W]", "old-host")
      process.write_file(scenario.FIXTURES .. database.name .. extension, text)
    end
    scenario.configure(app, 0, true)
    write_history(app)
    save(".sql", DUMP[database.name](app))
    local answers = {}
    for i, line in ipairs(QUESTIONS) do
      local answer = scenario.ask(app, line)
      assert.are_not.equal(64, answer.code, line)
      answers[i] = json.encode(answer) .. "\n"
    end
    save(".ndjson", table.concat(answers))
  end)
end)

it("records the options and defaults", function()
  process.write_file(scenario.FIXTURES .. "interface.txt", table.concat(interface(), "\n") .. "\n")
end)
