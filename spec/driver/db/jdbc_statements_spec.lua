-- sql/standard inherits SQLite's statements, so nothing else notices a new one that H2 or HSQLDB cannot run.
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local jdbc_session = require "spec.support.jdbc_session"
local json = require("moontide").json

-- erasure_cell is only a part of a statement. Side-by-side rebuilds use the others, and are refused.
local UNUSED = { erasure_cell = true, swap_obstacles = true, swap_prepare = true, swap_set_drop = true,
  swap_set_obstacles = true, swap_set_prepare = true, swap_set_tables = true, swap_tables = true }

-- The types of parameters that PostgreSQL's texts do not give.
local TYPES = {
  checkpoints_move = { "texts", "text", "integer", "text", "integers", "integers", "integers", "integers", "integers",
    "integers" },
}
TYPES.read_model_positions = { "text", "integer" }
TYPES.mark_advance = { "text", "integer", "integer", "text", "integer" }
TYPES.mark_follow_counter = { "integer" }
TYPES.checkpoints_verify = TYPES.checkpoints_move

-- Prints the name, the text and PostgreSQL's text of each statement.
local LIST = [[
import json, pathlib, sys
sys.path.insert(0, sys.argv[1])
import embed
sources = embed.Sources(pathlib.Path(sys.argv[1]))
dialects = {each.name: each for each in sources.dialects}
print(json.dumps([(name, text, sources.statement(dialects["postgres"], name) or "")
                  for name in sources.statements if (text := sources.statement(dialects[sys.argv[2] ], name))]))
]]

local CASTS = { text = "text", uuid = "text", bigint = "integer", int = "integer", integer = "integer",
  smallint = "integer", boolean = "boolean", timestamptz = "time", timestamp = "time" }

local function types_of(text, typed)
  local types = {}
  for i = 1, 24 do
    local cast, list = typed:match("%?" .. i .. "::(%a+)(%[?)")
    local limit = text:find("LIMIT %?" .. i .. "%f[%D]")
    types[i] = CASTS[cast] and CASTS[cast] .. (list == "[" and "s" or "") or limit and "integer" or "null"
  end
  return types
end

local function blames_sample(problem)
  return problem:find " violation" or problem:find "^NULL not allowed" or problem:find "^Value too long"
    or problem:find "right truncation"
end

dialect.jdbc(function(kind)
  it("has a text for every statement, which the server accepts", function()
    local place = folder.new()
    finally(function() place:close() end)
    local database = kind:create(place)
    assert.equal(0, place:moontide("schema", "upgrade", "--database", database.url).code)
    local names = json.decode(place:moontide("schema", "names", "--json").out)
    local statements = json.decode(place:exec("python3", "-B", "-c", LIST, folder.source "sql", database.name).out)
    local session, refused = jdbc_session.open(database.url), {}
    for _, item in ipairs(statements) do
      local name, text = item[1], item[2]:gsub("%${(.-)}", names)
      local ok, problem = pcall(session.run, session, text, TYPES[name] or types_of(text, item[3]))
      problem = not ok and problem:match "[^\n]*"
      if problem and not UNUSED[name] and not blames_sample(problem) then
        refused[#refused + 1] = name .. ": " .. problem
        session:close()
        session = jdbc_session.open(database.url)
      end
    end
    session:close()
    assert.is_true(#statements > 400)
    assert(#refused == 0, "add these to sql/standard/statement:\n" .. table.concat(refused, "\n"))
  end)
end)
