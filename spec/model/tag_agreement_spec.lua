-- The trigger and the host compute the same tags for generated events. SEED selects other events.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local tagged = require "spec.support.tagged"

local SEED = tonumber(os.getenv "SEED") or 1

-- Only Declared has fields, so the events of Free can hold values that are not valid.
local SCRIPT = tagged.HEAD .. [[return {
  moontide.event_type "Declared" { tags = { "a", v = { "b", "c", "d", "e" } },
    fields = { a = t.text(), b = t.timestamp(), c = t.time(), d = t.uuid(), e = t.decimal(9, 2) } },
  moontide.event_type "Free" { tags = { "a", v = { "v", "a.b.c" }, w = "a.b" } },
  moontide.decision "all" { query_types = { "Free" }, query = function() end, apply = { Free = print }, run = print },
}]]

local function generator(seed)
  local state, g = seed * 7919 % 2147483646 + 1, {}
  local function below(n)
    state = state * 48271 % 2147483647
    return state % n
  end
  local function any(list) return list[below(#list) + 1] end
  local function run_of(characters, length)
    local text = ""
    for _ = 1, length do
      local at = below(#characters) + 1
      text = text .. characters:sub(at, at)
    end
    return text
  end
  local function two(limit)
    return ("%02d"):format(below(8) == 0 and any { 0, limit, limit + 1 } or below(limit + 1))
  end
  local function fraction()
    return any { "", "." .. run_of("0019", below(12)), "." .. run_of("059", below(7)) .. "0000" }
  end
  local function time() return two(23) .. ":" .. two(59) .. ":" .. two(59) .. fraction() end
  local function timestamp()
    local year = any { "0000", "9999", "1900", "2000", "2024", "1582", run_of("0123456789", 4) }
    local day = any { "01-01", "12-31", "02-28", "02-29", "03-01", "10-10", two(12) .. "-" .. two(31) }
    local offset = any { "+", "-" } .. two(23) .. any { "", ":" .. two(59), two(59) }
    return year .. "-" .. day .. any { "T", "t", " " } .. time() .. any { "Z", "z", offset, offset, offset }
  end
  local function uuid() return (("x-xxxx-xxxx-xxxx-xxxx"):gsub("^x", ("x"):rep(8)):gsub("xxxx$", ("x"):rep(12))
    :gsub("x", function() return run_of("09afAF", 1) end)) end
  local function decimal()
    return any { "", "-", "+" } .. run_of("0017", any { 0, 1, 2, 5, 66 }) .. fraction()
  end
  local function text()
    local value = any { timestamp, timestamp, time, uuid, decimal }()
    if below(6) > 0 then return '"' .. value .. '"' end
    local at = below(#value + 1)
    local damage = any { "", "0", ":", ".", " ", "\\n", "g", "٣", "\\u0031" }
    return '"' .. value:sub(1, at) .. damage .. value:sub(at + 1 + below(2)) .. '"'
  end
  local function integer()
    return any { "0", "9223372036854775807", "-9223372036854775808", "9223372036854775808", "18446744073709551615",
      "9007199254740993", any { "", "-" } .. run_of("19", 1) .. run_of("0189", below(25)) }
  end
  local function word() return any { "true", "null" } end
  local function scalar() return any { text, text, text, text, integer, word }() end
  local function leaf() return below(2) == 0 and scalar() or "[" .. scalar() .. ", " .. scalar() .. "]" end
  -- A value in which the rest of the path a.b.c leads to leaves.
  local function inner()
    if below(3) == 0 then return ("[%s, %s]"):format(inner(), below(2) == 0 and inner() or scalar()) end
    return (any { '{"b.c": %s, "b": %s}', '{"b.c": %s, "x": {"b": %s}}', '{"b": %s, "b": %s}' }):format(leaf(), leaf())
  end
  function g.payload()
    local leaves = {}
    for i = 1, 6 do leaves[i] = leaf() end
    return any {
      ('{"v": [%s, %s, %s], "a": %s}'):format(text(), text(), scalar(), leaves[1]),
      ('{"v": %s, "a.b.c": %s, "a.b": %s}'):format(leaves[2], leaves[3], leaves[4]),
      ('{"a": %s}'):format(inner()),
      ('{"a": {"b": [{"c": %s}, [{"c": %s}]]}, "a.b": {"c": %s}}'):format(leaves[5], leaves[6], leaf()),
    }
  end
  return g
end

dialect.only("postgres", function(database)
  describe("the trigger of the tag index", function()
    local app

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    it("computes the digests that the host does, with seed " .. SEED, function()
      local g, events = generator(SEED), {}
      for i = 1, 2000 do events[i] = { type = "Free", aggregate_id = tostring(i), payload = g.payload() } end
      app:write("handlers/spec.lua", SCRIPT)
      app:ok("run", "--until-idle")
      app:append(events)
      app.db:execute [[CREATE TABLE by_trigger AS SELECT * FROM moontide_event_tags; DELETE FROM moontide_event_tags;]]
      app:ok("tags", "index", "--again")
      assert.equal("", app.db:value [[
        SELECT coalesce(min(e.payload::text), '') FROM event_store AS e JOIN (
          (SELECT * FROM by_trigger WHERE tag NOT LIKE '?%' EXCEPT TABLE moontide_event_tags) UNION ALL
          (TABLE moontide_event_tags EXCEPT TABLE by_trigger)) AS differing USING (global_position)]])
      assert.is_true(app:count "moontide_event_tags" > 8000)
      -- Only an object or a list inside of a list is left to the scripts.
      assert.equal(0, app:count [[by_trigger JOIN event_store USING (global_position)
        WHERE tag LIKE '?%' AND payload::text LIKE '{"v"%']])
    end)
  end)
end)
