-- The conversion of missed ranges, and of the types that have left a consumer.
local json = require "cjson"
local scenario = require "spec.compat.scenario"

local NO_END = "9223372036854775807"

scenario.each(function(database)
  describe("the migration of missed events", function()
    local app, id

    local function put(kind, name, key, value)
      app.db:execute(("INSERT INTO MOONTIDE_STATE VALUES ('%s', '%s', '%s', '%s')"):format(kind, name, key, value))
    end

    local function put_range(kind, key, value) put(kind, id .. " 0 event-store", key, value) end

    local function edge(e) return ("%d:%s"):format(e.key, table.concat(e.positions, ",")) end
    local function names(set) return (set.except and "^" or "") .. table.concat(set.except or set.only, ",") end

    -- Returns the ranges as "PHASE TYPES AGGREGATES LEFT RETURNED", and by those texts.
    local function upgrade()
      local texts, ranges = {}, {}
      app:ok("schema", "upgrade")
      for _, row in ipairs(app.db:query(("SELECT value FROM MOONTIDE_STATE WHERE kind = 'missed-range' \z
        AND name = '%s event-store'"):format(id))) do
        local r = json.decode(row.value)
        texts[#texts + 1] = table.concat({ r.phase, names(r.types), names(r.aggregates), edge(r.left),
          edge(r.returned) }, " ")
        ranges[texts[#texts]] = r
      end
      table.sort(texts)
      return texts, ranges
    end

    local function old_rows()
      return app:count "MOONTIDE_STATE WHERE kind IN ('passed-type', 'missed-events', 'left-type', 'held-return')"
    end

    before_each(function()
      app = scenario.load(database, 7)
      id = app.db:value "SELECT id FROM CONSUMERS WHERE consumer_name = 'bills'"
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 90"
    end)

    after_each(function() app:close() end)

    it("keeps the edges, names, attempts and time of each range", function()
      put_range("passed-type", "A", "10 " .. NO_END .. " 7 2 10 14 0 0 1:A@1234")
      put_range("passed-type", "*", "10 " .. NO_END .. " 0 2 10 14 0 0 1:* 1:A 3:B C^ 5:order")
      put_range("passed-type", "1", "10 " .. NO_END .. " 0 2 10 14 9 2 20 21 1:D= 4:cart@1234")
      put_range("missed-events", "2", "12 28 0 2 10 14 0 2 30 25 1:E!2 17")
      local texts, ranges = upgrade()
      assert.same({ "closed E ^ 0:10,14 0:28,25", "open A ^ 7:10,14 0:", "open ^A,B C ^order 0:10,14 0:",
        "taken D cart 0:10,14 9:20,21" }, texts)
      local closed = ranges[texts[1]]
      assert.same({ 12, 2, 17 }, { closed.after, closed.attempts, closed.suspect_through })
      assert.equal(1234, ranges[texts[2]].removed_at)
      assert.is_true(ranges[texts[3]].removed_at > (os.time() - 3600) * 1e6)
      assert.equal(0, old_rows())
    end)

    it("marks the events of an inexact, deferred or damaged range as doubtful", function()
      put_range("passed-type", "A", "8 " .. NO_END)
      put_range("passed-type", "B", "8 24")
      put_range("passed-type", "C", "10 " .. NO_END .. " 0 2 10 14 0 0 1:C?")
      put_range("passed-type", "D", "damaged")
      put_range("missed-events", "1", "1 5 0 999 1")
      put("passed-type", id .. " 7 event-store", "Sought", "8 24")
      assert.same({ "closed B ^ -1:8,24 -1:24,24", "open A ^ -1:8,90 0:", "open C ^ -1:10,90 0:",
        "open D ^ -1:0,90 0:" }, (upgrade()))
      assert.equal(1, old_rows()) -- the closed range without a type
    end)

    it("makes a range of each type that has left, unless it has one", function()
      put("left-type", id, "A", '["","event-store","14 10 14","aggregate","cart","heir",""]')
      put("left-type", id, "B", '["y","heir","y"]')
      put("left-type", id, "C", '["y","event-store","5"]')
      put("left-type", id, "D", '["y","heir",""]')
      put("left-type", id, "Recorded", '["","event-store","14 10 14","heir",""]')
      put_range("passed-type", "Recorded", "10 " .. NO_END .. " 0 2 10 14 0 0 8:Recorded")
      put("held-return", id, "event-store", "24")
      assert.same({ "open A cart -1:10,14 0:", "open Recorded ^ 0:10,14 0:", "taken B ^ 0: 0:", "taken C ^ -1:5,5 0:",
        "taken D ^ 0: -1:0,90" }, (upgrade()))
      assert.equal(0, old_rows())
    end)

    it("lists the successes of a step that 0.6.0 has suspended, and raises no problem for earlier ones", function()
      local function value(kind, key)
        return app.db:value(("SELECT value FROM MOONTIDE_STATE WHERE kind = '%s' AND name = 's' AND state_key = '%s'")
          :format(kind, key))
      end
      put("manifest", "s", "step x", 'suspended step["Done","Failed"]')
      app.db:execute "UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = 90 WHERE topic_name = 'event-store'"
      upgrade()
      assert.equal('removable step["Done","Failed"]', value("manifest", "step x"))
      assert.equal('["Done","Failed"]', value("manifest", "successes of step x"))
      assert.equal('{"position":0,"raises_after":90}', value("late-success", "step x event-store"))
    end)
  end)
end)
