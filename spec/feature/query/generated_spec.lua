-- Generated queries give the same rows on SQLite as on PostgreSQL. QUERY_SEED and QUERY_COUNT select other ones.
-- Tags: #wide #asan
local dialect = require "spec.support.dialect"
local generated = require "spec.support.generated_queries"
local json = require("moontide").json
local kit = require "spec.support.kit"

local SEED, COUNT = tonumber(os.getenv "QUERY_SEED") or 104, tonumber(os.getenv "QUERY_COUNT") or 500

local function awkward_texts()
  local file = assert(io.open "spec/support/awkward_text.json")
  local groups, texts = json.decode(file:read "*a"), {}
  file:close()
  for _, name in ipairs { "plain", "escapes", "unicode", "quotes" } do
    for _, text in ipairs(groups[name]) do texts[#texts + 1] = text end
  end
  return texts
end

local function start(database)
  local work = generated.generate(SEED, COUNT, database.name, awkward_texts())
  local rig = kit.new { database = database, files = work.files }
  rig.host:append("order", "-", work.events)
  rig:run()
  assert.same({}, rig:waiting())
  return rig, work.queries
end

dialect.only("postgres", function(database)
  it("answers generated queries as SQLite does, with seed " .. SEED, function()
    local sqlite, queries = start(dialect.sqlite())
    local server = start(database)
    finally(function()
      server:close()
      sqlite:close()
    end)
    local differences, with_rows = {}, 0
    for _, query in ipairs(queries) do
      local ours = generated.answer(sqlite.host, query)
      local theirs = query.only_sqlite and ours or generated.answer(server.host, query)
      if ours ~= theirs or ours:find "^error" then
        differences[#differences + 1] = ("%s with %s\n  SQLite:     %s\n  PostgreSQL: %s")
          :format(query.sql, json.encode(query.args), ours, theirs)
      end
      with_rows = with_rows + (ours ~= "" and 1 or 0)
    end
    assert(#differences == 0, #differences .. " differences:\n" .. table.concat(differences, "\n"))
    assert.is_true(with_rows > COUNT / 2)
  end)
end)
