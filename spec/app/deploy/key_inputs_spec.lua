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

local function split(from, to)
  return ("m.event_type %q { revision = 1, into = { %q }, upcast = {\n"
    .. "[0] = function(p) return m.split { m.event(%q, p) } end } },"):format(from, to, to)
end

local function key(expression) return ("function(e) return %s end"):format(expression) end

local BY, DEFAULT, CODE = 'm.by "who"', '{ default = { unit = "kg" } }', "function(p) p.who = p.unit or p.who end"
local RENAME = '{ rename = { name = "who" } }'

-- The key, and the event types after and before the edit.
local HARMLESS = {
  ["a default of another member"] = { BY, steps(DEFAULT) },
  ["other members than a function reads"] = { key "e.key .. e.payload.who:lower()",
    steps '{ rename = { a = "b" }, remove = { "c" } }' },
  ["a function, if the key reads no payload"] = { key "e.aggregate_id", steps(CODE) },
  ["a step after one that matters"] = { BY, steps(RENAME, DEFAULT), steps(RENAME) },
  ["a removed step"] = { 'm.by_first "who"', "", steps(DEFAULT) },
}
local HARMFUL = {
  ["a default of the member"] = { BY, steps '{ default = { who = "x" } }' },
  ["a rename to the member"] = { key "e.payload.who", steps(RENAME) },
  ["a rename of the member"] = { BY, steps '{ rename = { who = "name" } }' },
  ["a removal of the member"] = { BY, steps '{ remove = { "who" } }' },
  ["a function"] = { BY, steps(CODE) },
  ["a step before a function"] = { BY, steps(DEFAULT, CODE), steps('{ remove = { "x" } }', CODE) },
  ["any step, if a helper gets the event"] = { key "who(e)", steps(DEFAULT) },
  ["any step, if the member is computed"] = { key 'e.payload["w" .. "ho"]', steps(DEFAULT) },
  ["any step, if the key reads the revision"] = { key '"r" .. e.revision', steps(DEFAULT) },
  ["a split of an indirect origin"] = { BY, split("A", "B"):gsub(", p%)", ", {})") .. split("B", "Paid"),
    split("A", "B") .. split("B", "Paid") },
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
  local function rewind(which) app.db:execute("UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE " .. which) end

  after_each(function() app:close() end)

  for verb, cases in pairs { ["is kept by "] = HARMLESS, ["is changed by "] = HARMFUL } do
    for name, case in pairs(cases) do
      it(verb .. name, function()
        deploy(case[1], case[3])
        rewind "partition_no = 0"
        write(case[1], case[2])
        local plan = app:expect(cases == HARMLESS and 0 or 3, "plan").out
        for _, change in ipairs { "key%-code ", "uneven " } do
          assert.equal(cases == HARMFUL, plan:find(change) ~= nil, plan)
        end
        if cases == HARMLESS then app:ok("run", "--until-idle") end
      end)
    end
  end

  for _, key_text in ipairs { BY, key "e.payload.who" } do
    it("is compared with the digests of 0.5.0: " .. key_text, function()
      local function plan_after_earlier_release(event_types)
        app.db:execute [[UPDATE MOONTIDE_STATE SET value = '["other","scripts","x"]' WHERE state_key = 'key-core']]
        write(key_text, event_types)
        return app:ok "plan"
      end
      deploy(key_text)
      assert.not_matches("key%-code", plan_after_earlier_release(steps(DEFAULT)))
      assert.matches("key%-code", plan_after_earlier_release(steps(RENAME)))
      app:ok("run", "--until-idle")
      assert.equal("", plan_after_earlier_release(steps(RENAME)))
      assert.matches("key%-code", plan_after_earlier_release "")
    end)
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
    assert.matches("could be skipped", app:expect(3, "run", "--until-idle").err)
  end)
end)
