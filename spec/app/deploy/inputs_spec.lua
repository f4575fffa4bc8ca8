-- A projection has changed if its results depend on something that has changed outside its file.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local TOTALS = [[
local m = require "moontide"
local large = {}
for i = 1, 5000 do large[i] = i end
return {
  m.projection "scaled" { on = { Paid = function(s) s.n = large[1] * m.config.rate end } },
  m.projection "plain" { on = { Paid = function(s) s.n = 1 end } },
  m.projection "foreign" { source = "table:shop", on = { Paid = function(s, e) s.n = e.payload.n end } },
}]]

local SOURCE = [[return require("moontide").source "shop" { table = "shop", %s,
  columns = { position = "seq", key = "stream", type = "kind", payload = %q } }]]

describe("a changed input of a projection", function()
  local app

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = "app = { rate = 1, other = 1 }",
      handlers = { ["totals.lua"] = TOTALS, ["shop.lua"] = SOURCE:format("ordered = true", "body") } }
    app.db:execute "CREATE TABLE shop (seq INTEGER PRIMARY KEY, stream TEXT, kind TEXT, body TEXT, body2 TEXT)"
    app:append { { type = "Paid" } }
    app:ok("run", "--until-idle")
  end)

  after_each(function() app:close() end)

  local function findings()
    local found = {}
    for _, finding in ipairs(application.json.decode(app:moontide("--json", "plan").out).changes) do
      if finding.change ~= "not-checked" then found[finding.name] = finding.change end
    end
    return found
  end

  it("rebuilds it for a setting that a handler reads", function()
    app:configure "app = { rate = 1, other = 2 }"
    assert.same({}, findings())
    app:configure "app = { rate = 2, other = 2 }"
    assert.same({ scaled = "side-by-side" }, findings())
    app:ok("run", "--until-idle")
    assert.equal(2, app:json("read", "scaled", "A-1")[1].state.n)
    assert.same({}, findings())
  end)

  it("rebuilds it for a member of a large table", function()
    app:write("handlers/totals.lua", (TOTALS:gsub("large%[i%] = i", "large[i] = i + 1")))
    assert.same({ scaled = "side-by-side" }, findings())
  end)

  it("needs a decision for the columns or the map of a source", function()
    app:write("handlers/shop.lua", SOURCE:format("ordered = true", "body2"))
    assert.same({ foreign = "declaration" }, findings())
    app:write("handlers/shop.lua", SOURCE:format("map = function() return false end", "body"))
    assert.same({ foreign = "declaration" }, findings())
    app:write("handlers/shop.lua", SOURCE:format('settle = "5s"', "body"))
    assert.same({}, findings())
  end)
end)
