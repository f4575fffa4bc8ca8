-- The limits of typed events, and values that have several spellings.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

describe("a typed event", function()
  local app

  local function declare(fields)
    app = application.new { database = dialect.sqlite(), handlers = { ["a.lua"] = ([[
      local moontide = require "moontide"
      local t, fields = moontide.types, {}
      %s
      return { moontide.event_type "E" { store = "typed", recorded = true, fields = fields },
        moontide.listener "job" { delivery = "deferred", on = { E = function() end } } }]]):format(fields) } }
  end

  local function event(members) return { stdin = '{"type":"E",' .. members .. "}" } end

  after_each(function() app:close() end)

  it("has at most 300 columns", function()
    declare 'for i = 1, 301 do fields["f" .. i] = t.integer() end'
    assert.matches("columns; the limit is 300", app:fails(78, "check"))
  end)

  it("has at most 100,000 items", function()
    declare "fields.list = t.list(t.integer())"
    assert.matches("at most 100000 items",
      app:fails(1, "emit", event('"payload":{"list":[1' .. (",1"):rep(1e5) .. "]}")))
    assert.equal(0, app:count "MOONTIDE_JOBS")
  end)

  it("is a repeat if its id, values and time are equal", function()
    local members = '"id":"one","payload":{"n":%s},"occurred_at":"2020-01-01T00:00:%sZ"'
    declare "fields.n = t.integer()"
    app:ok("emit", event(members:format("100", "00")))
    app:ok("emit", event(members:format("1e2", "00.0")))
    assert.not_equal(0, app:moontide("emit", event(members:format("100", "00.000000001"))).code)
    assert.equal(1, app:count "MOONTIDE_JOBS")
  end)
end)
