-- Which edits count as a changed key, while the partitions are at different positions.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local m = require "moontide"
local function who(event) return event.payload.who end
return { m.listener "c" { start = "beginning", on = { Paid = function(_, ctx) ctx:emit("Seen", {}) end },
  key = %s,
}, %s }]]

local function steps(...)
  return ('m.event_type "Paid" { revision = %d, upcast = { [0] = %s } }')
    :format(select("#", ...), table.concat({ ... }, ",\n"))
end

local function key(expression) return ("function(e) return %s end"):format(expression) end

local BY, DEFAULT, CODE = 'm.by "who"', '{ default = { unit = "kg" } }', 'function(p) p.who = "x" return p end'
local KEEP = 'function(p) p.who = p.unit == "x" and "x" or p.who return p end'
local RENAME = '{ rename = { name = "who" } }'

-- The key, and the event types after and before the edit.
local HARMLESS = {
  ["a default of another member"] = { BY, steps(DEFAULT) },
  ["other members than a function reads"] = { key "e.key .. e.payload.who:lower()",
    steps '{ rename = { a = "b" }, remove = { "c" } }' },
  ["a function, if the key reads no payload"] = { key "e.aggregate_id", steps(CODE) },
  ["a step after one that matters"] = { BY, steps(RENAME, DEFAULT), steps(RENAME) },
  ["a step, if a helper gets the event"] = { key "who(e)", steps(DEFAULT) },
  ["a removed step"] = { 'm.by_first "who"', "", steps(DEFAULT) },
}
local HARMFUL = {
  ["a default of the member"] = { key 'e.payload.unit or "Ann"', steps '{ default = { unit = "x" } }' },
  ["a function"] = { BY, steps(CODE) },
  ["a step before a function"] = { BY, steps('{ default = { unit = "x" } }', KEEP), steps(DEFAULT, KEEP) },
  ["a step, if the key reads the revision"] = { key 'e.revision == 0 and "Ann" or "x"', steps(DEFAULT) },
}

describe("a key", function()
  local app

  local function write(key_text, types) app:write("handlers/c.lua", SCRIPT:format(key_text, types or "")) end
  local function deploy(...)
    app = application.new { database = dialect.sqlite(), config = "partitions = 4" }
    write(...)
    app:append { { type = "Paid", payload = '{"who":"Ann"}', revision = 0 } }
    app:ok("run", "--until-idle")
  end
  -- The partition of the event under its first key.
  local function home()
    app:append { { type = "Other", aggregate_id = "Ann" } }
    return tonumber(app.db:value "SELECT partition_key FROM EVENT_STORE WHERE aggregate_id = 'Ann'")
  end
  local function rewind(which) app.db:execute("UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE " .. which) end

  after_each(function() app:close() end)

  for verb, cases in pairs { ["is kept by "] = HARMLESS, ["is changed by "] = HARMFUL } do
    for name, case in pairs(cases) do
      it(verb .. name, function()
        deploy(case[1], case[3])
        rewind(("partition_no = %d"):format(home()))
        write(case[1], case[2])
        local plan = app:expect(cases == HARMLESS and 0 or 3, "plan").out
        for _, change in ipairs { "key%-code ", "key %(refuse" } do
          assert.equal(cases == HARMFUL, plan:find(change) ~= nil, plan)
        end
        if cases == HARMLESS then app:ok("run", "--until-idle") end
      end)
    end
  end

  it("can be added while partitions without messages lag", function()
    deploy "nil"
    rewind "partition_no <> (SELECT partition_key FROM EVENT_STORE)"
    write(BY)
    app:ok("run", "--until-idle")
    assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
  end)

  it("cannot be added while a lagging partition would lose its message", function()
    deploy "nil"
    rewind "partition_no = (SELECT partition_key FROM EVENT_STORE)"
    write(BY)
    assert.matches("could be skipped", app:expect(3, "deploy").err)
  end)
end)
