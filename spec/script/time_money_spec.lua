local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local moontide = require "moontide"
local date, decimal = moontide.date, moontide.decimal

dialect.only("sqlite", function()
  describe("time and money", function()
    for _, library in ipairs { "date", "decimal" } do
      it("moontide." .. library .. " agrees with Python", function()
        local python, count = assert(io.popen("python3 spec/support/time_money_cases.py " .. library)), 0
        for line in python:lines() do
          local case = moontide.json.decode(line)
          local result = moontide[library][case[2]](unpack(case, 3))
          if result ~= case[1] then assert.same(case[1], result, line) end
          count = count + 1
        end
        python:close()
        assert.is_true(count > (library == "date" and 20000 or 13000))
      end)
    end

    it("converts numbers exactly", function()
      assert.equal("59.97", decimal.mul(19.99, 3))
      assert.equal("9007199254740993.0000001", decimal.add(9007199254740993LL, 1e-7))
      assert.equal(1.5, date.to_unix "1970-01-01T00:00:01.5Z")
      assert.equal(-3599.5, date.seconds("2025-01-01T00:00:00Z", "2025-01-01T00:00:00.5+01:00"))
      assert.equal("2025-02-28", date.add("2024-02-29", 1, "year"))
    end)

    it("refuses invalid arguments", function()
      local time = "2025-01-01T00:00:00Z"
      for _, case in ipairs {
        { "unknown unit", date.add, time, 1, "moon" }, { "cannot add", date.add, "2025-01-01", 1, "hour" },
        { "9999", date.add, time, 1e300, "year", "Europe/Berlin" }, { "15:00", date.at, "2025-01-01", "25:00" },
        { "unknown time zone", date.of, time, "Europe" }, { "unknown time zone", date.of, time, "Europe/../UTC" },
        { "0.30000000000000004", decimal.abs, 0.1 + 0.2 }, { "expected a decimal", decimal.abs, "1,5" },
        { "zero", decimal.div, 1, "0.0", 2 }, { "places", decimal.div, 1, 3 }, { "two values", decimal.add, 1, 2, 3 },
        { "rounding", decimal.round, 1, 2, "near" }, { "200", decimal.abs, ("1"):rep(201) },
        { "not a decimal", moontide.add, "1." },
      } do
        assert.error_matches(function() case[2](unpack(case, 3)) end, case[1], 1, true)
      end
    end)

    it("refuses truncated zone files and survives each changed byte", function()
      local parse, bytes = require("moontide.date_zone").parse, require("moontide.core").zone_file "Europe/Berlin"
      for at = 1, #bytes do
        assert.is_false((pcall(parse, bytes:sub(1, at - 1))))
        local good, offset = pcall(parse, bytes:sub(1, at - 1) .. string.char(at * 37 % 256) .. bytes:sub(at + 1))
        if good then assert.is_number(offset(0) + offset(4e9)) end
      end
    end)
  end)
end)

dialect.each(function(database)
  describe("decimals", function()
    it("stay exact in fields and in moontide.add", function()
      local app = application.new { database = database, handlers = { ["sums.lua"] = [[
        local m = require "moontide"
        return {
          m.projection "totals" { fields = { total = m.types.decimal(18, 2) }, on = { Put = function(state, event)
            state.total = m.decimal.add(state.total or 0, event.payload.n)
            state.day = m.date.of("2025-01-01T23:30:00Z", "Europe/Berlin")
          end } },
          m.sql_projection "summing" { tables = "sums.sql", on = { Put = function(event, ctx)
            ctx:upsert("sums", { id = 1 }, { wide = m.add(event.payload.n), small = m.add "0.10" })
          end } },
        }]] } }
      finally(function() app:close() end)
      app:write("sums.sql", ("CREATE TABLE IF NOT EXISTS sums (id INTEGER PRIMARY KEY, wide %s, small DECIMAL(9, 2));")
        :format(database.name == "sqlite" and "TEXT" or "DECIMAL(30, 2)"))
      local host = require("moontide.testing").host { app = app:file ".", database = app.db.url }
      app:on_close(function() host:close() end)
      for _, batch in ipairs { { "1234567890123456.01", "0.1" }, { "-0.2" }, { "0.01", 1, "0.01" }, { 1 }, { "0" } } do
        for _, n in ipairs(batch) do host:append("a", "A", moontide.event("Put", { n = n })) end
        host:run()
      end
      assert.same({ total = "1234567890123457.93", day = "2025-01-02" }, host:read("totals", "A"))
      assert.same({ { wide = "1234567890123457.93" } }, host:query "SELECT wide FROM sums WHERE small = 0.8")
    end)
  end)
end)
