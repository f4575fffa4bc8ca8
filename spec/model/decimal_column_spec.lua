-- A decimal column shows its value to SQL. On SQLite, it is generated from the exact units.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[
local m = require "moontide"
local t = m.types
return {
  m.projection "prices" { fields = { %s }, on = { Priced = function(_, event) return event.payload end } },
  m.event_type "Billed" { store = "typed", recorded = true, table = "bills", fields = { %s } },
  m.listener "bills" { start = "beginning", on = { Sold = function(event, ctx)
    local row = ctx:query("SELECT price FROM prices WHERE read_model_id = ?", event.key)[1]
    ctx:emit("Billed", { amount = m.decimal.round(row.price, 2) })
  end } },
}]]
local MONEY = "price = t.decimal(8, 2)"

dialect.each(function(database)
  local app
  after_each(function() app:close() end)

  local function write(fields, billed)
    app:write("handlers/prices.lua", SCRIPT:format(fields, billed or "amount = t.decimal(8, 2)"))
  end

  local function append(type, key, payload)
    app:append { { aggregate_id = key, type = type, payload = payload or "{}" } }
    app:ok("run", "--until-idle")
  end

  local function start(fields, ...)
    app = application.new { database = database }
    write(fields)
    for i, price in ipairs { ... } do append("Priced", "I-" .. i, ('{"price":"%s"}'):format(price)) end
  end

  local function keys(...)
    local list = {}
    for i, model in ipairs(app:json("read", "prices", ...)) do list[i] = model.key end
    return list
  end

  local function rebuild(fields, ...)
    write(fields)
    app:ok("rebuild", "prices", ...)
    app:ok("run", "--until-idle")
  end

  describe("a decimal column", function()
    it("shows its value to ctx:query and to other programs", function()
      start(MONEY, "12.50")
      append("Sold", "I-1")
      assert.equal(12.5, tonumber(app.db:value "SELECT price FROM prices WHERE price = 12.5"))
      assert.equal(12.5, tonumber(app.db:value "SELECT amount FROM bills"))
    end)

    it("filters, sorts and is unique by all 18 digits", function()
      start("price = t.decimal(18, 2, { unique = true })", "9999999999999999.98", "9999999999999999.97")
      assert.same({ "I-2", "I-1" }, keys("--order", "price"))
      assert.same({ "I-1" }, keys("--where", "price>9999999999999999.97"))
      app:ok("diff", "prices")
    end)

    if database.name ~= "sqlite" then return end

    local function indexed()
      return app.db:value [[SELECT i."unique" || ' ' || c.name
        FROM pragma_index_list('prices') i, pragma_index_info(i.name) c WHERE i.origin = 'c' ORDER BY 1]]
    end

    it("follows its field through rebuilds in place", function()
      start("", "12.50")
      for _, step in ipairs {
        { MONEY, "12.5|1250", "0 price__units" },
        { "price = t.decimal(8, 2, { unique = true })", "12.5|1250", "1 price__units" },
        { "price = t.decimal(9, 3)", "12.5|12500", "0 price__units" },
        { "price = t.text()", "12.50", "0 price" },
        { MONEY, "12.5|1250", "0 price__units" },
      } do
        rebuild(step[1])
        assert.equal(step[2], app.db:value(("SELECT price%s FROM prices"):format(
          step[1]:find "decimal" and ", price__units" or "")))
        assert.equal(step[3], indexed())
      end
    end)

    it("keeps a user's indexes in a side-by-side rebuild", function()
      start(MONEY, "12.50")
      app.db:execute "CREATE INDEX mine ON prices (price)"
      rebuild("price = t.decimal(9, 3)", "--side-by-side")
      assert.equal("12.5|12500", app.db:value "SELECT price, price__units FROM prices")
      assert.equal("0 price\n0 price__units", indexed())
    end)

    it("follows its field through the migration of a typed event", function()
      start(MONEY, "12.50")
      append("Sold", "I-1")
      write(MONEY, "amount = t.decimal(9, 3)")
      app.db:client(app:moontide("jobs", "migration").out)
      append("Sold", "I-1")
      assert.equal("12.5|1250||\n||12.5|12500", app.db:value
        "SELECT old_amount, old_amount__units, amount, amount__units FROM bills ORDER BY rowid")
    end)
  end)
end)
