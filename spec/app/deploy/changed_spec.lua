-- Which consumers a deployment fences, although their own files are unchanged.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local CONSUMERS = [[local m = require "moontide"
return { m.listener "plain" { start = "now", on = { Other = function() end } },
  m.listener "typed" { start = "now", on = { Paid = function() end } },
  m.listener "foreign" { source = "table:shop", start = "now", on = { Sold = function() end } },
  m.route "sender" { to = "out", start = "now", types = { "Other" } } }]]

local OTHERS = [[local m = require "moontide"
return { m.publisher "out" { to = "stdout:" }, m.source "shop" { table = "shop",
  ordered = true, columns = { position = "seq", key = "stream", type = "kind", payload = "body" } } }]]

local TYPE = 'return require("moontide").event_type "Paid" { revision = 1, upcast = { [0] = { remove = { %q } } } }'
local ALL = { "foreign", "plain", "sender", "typed" }

describe("a deployment", function()
  local app

  local function generations()
    local all = {}
    local rows = app.db:query "SELECT consumer_name, sum(generation) AS n FROM PARTITION_OWNERSHIP GROUP BY 1"
    for _, row in ipairs(rows) do all[row.consumer_name] = row.n end
    return all
  end

  local function fenced()
    local before, names = generations(), {}
    app:ok "deploy"
    for name, n in pairs(generations()) do names[#names + 1] = n ~= before[name] and name or nil end
    table.sort(names)
    return names
  end

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = "app = { rate = 1 }",
      handlers = { ["consumers.lua"] = CONSUMERS, ["others.lua"] = OTHERS, ["type.lua"] = TYPE:format "a" } }
    app.db:execute "CREATE TABLE shop (seq INTEGER PRIMARY KEY, stream TEXT, kind TEXT, body TEXT, body2 TEXT)"
    app:ok("run", "--until-idle")
  end)

  after_each(function() app:close() end)

  for name, case in pairs {
    ["nobody for another file"] = { "more.lua", 'return require("moontide").event_type "New" {}', {} },
    ["the readers of a changed upcast step"] = { "type.lua", TYPE:format "b", { "typed" } },
    ["the readers of a changed source"] = { "others.lua", OTHERS:gsub('"body"', '"body2"'), { "foreign" } },
    ["a route with another destination"] = { "others.lua",
      OTHERS:gsub("stdout:", "http://localhost/out"), { "sender" } },
  } do
    it("fences " .. name, function()
      app:write("handlers/" .. case[1], case[2])
      assert.same(case[3], fenced())
    end)
  end

  for _, config in ipairs { "app = { rate = 2 }", "app = { rate = 1 }, strict = true" } do
    it("fences all consumers for " .. config, function()
      app:configure(config)
      assert.same(ALL, fenced())
    end)
  end
end)
