-- The host reads a member of a payload or of metadata as a handler does: in any spelling, and the last of equal names.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local ID = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07"
local FIRST = "00-11111111111111111111111111111111-00f067aa0ba902b7-01"
local LAST = "00-22222222222222222222222222222222-00f067aa0ba902b7-01"

local PASSING = [[m.publisher "out" { to = "stdout:" },
  m.listener "passing" { start = "beginning", on = { ["thing.Happened"] = function(_, ctx)
    ctx:emit("Passed", {})
    ctx:publish("out", "Passed", {})
  end } }]]

local PEOPLE = [[m.event_type "Named" { personal = { subject = "customer", erase = { name = "(erased)" } } },
  m.event_type "Copied" { personal = { subject = "customer", erase = { name = "(erased)" } } },]]

dialect.each(function(database)
  local app
  after_each(function() app:close() end)

  local function declare(declarations)
    app = application.new { database = database, config = "outbox = { relay = true },",
      handlers = { ["a.lua"] = 'local m = require "moontide"\nlocal t = m.types\nreturn { ' .. declarations .. " }" } }
  end

  -- The metadata of the emitted event, and the published message.
  local function pass_on(metadata)
    declare(PASSING)
    app:append { { metadata = metadata } }
    local message = application.lines(app:ok("run", "--until-idle"))[1]
    return app:events("--topic", "event-capture")[1].metadata, message
  end

  for part, metadata in pairs { name = ([[{"tr\u0061ceparent":"%s"}]]):format(LAST),
    value = ([[{"traceparent":"\u0030%s"}]]):format(LAST:sub(2)) } do
    it("passes on a traceparent with an escape in its " .. part, function()
      local emitted, published = pass_on(metadata)
      assert.same({ LAST, LAST }, { emitted.traceparent, published.traceparent })
    end)

    it("ignores a traceparent with an escape in its " .. part .. " when it compares a repeated event", function()
      declare(PASSING)
      app:append { { id = ID, metadata = metadata } }
      assert.equal(1, app:append { { id = ID, metadata = metadata:gsub("2222", "3333") } }.repeated)
    end)
  end

  it("passes on no traceparent that has a control character", function()
    assert.is_nil(pass_on(([[{"traceparent":"01%s-a\r\nb: c"}]]):format(LAST:sub(3))).traceparent)
  end)

  it("passes on the last of two correlation ids and traceparents", function()
    local emitted, published = pass_on(([[{"correlation_id":"first","traceparent":"%s",
      "correlation_id":"%s","traceparent":"%s"}]]):format(FIRST, ID, LAST):gsub("\n", ""))
    assert.same({ ID, LAST, ID, LAST },
      { emitted.correlation_id, emitted.traceparent, published.correlationid, published.traceparent })
  end)

  it("matches a reply by the last of two command ids", function()
    declare [[m.publisher "out" { to = "stdout:" }, m.saga "order" { id = m.by "id", starts = { "Placed" }, steps = {
      { name = "pay", to = "out", command = "Pay", timeout = "1d", succeeds = "Paid", pivot = true } } }]]
    app:append { { type = "Placed", payload = '{"id":"O-1"}' } }
    local command = application.lines(app:ok("run", "--until-idle"))[1]
    app:append { { type = "Paid", payload = '{"id":"O-1"}',
      metadata = ('{"command_id":"%s","command_id":"%s"}'):format(ID, command.id) } }
    app:ok("run", "--until-idle")
    assert.equal("completed", app:json("sagas").sagas[1].state)
  end)

  it("merges a correction into the last of two equal members", function()
    declare(([[m.event_type "Paid" { corrections = { [%q] = { price = { cents = 20 } } } },
      m.projection "prices" { on = { Paid = function(_, event) return event.payload end } }]]):format(ID))
    app:append { { id = ID, type = "Paid", payload = '{"price":{"unit":"first"},"price":{"unit":"last"}}' } }
    app:ok("run", "--until-idle")
    assert.same({ price = { cents = 20, unit = "last" } }, app:json("read", "prices")[1].state)
  end)

  it("takes an empty object with white space for a declared list", function()
    declare [[m.event_type "Packed" { store = "typed", recorded = true, fields = { items = t.list(t.text()) } },
      m.aggregate "cart" { apply = { Filled = function() end }, commands = {
        fill = { args = { items = t.list(t.text()) }, run = function(_, args) return m.event("Filled", args) end } } }]]
    app:ok("command", "cart", "C-1", "fill", '{"items":{\n}}')
    assert.matches('"payload":{"items":[]}', app:ok("events", "--json"), 1, true)
    app:ok("emit", { stdin = '{"type":"Packed","payload":{"items":{ }}}' })
    assert.same({ 1, 0 }, { app:count "typed_packed", app:count "typed_packed_items" })
  end)

  describe("a JSON number", function()
    before_each(function()
      declare [[m.projection "sums" { fields = { n = t.integer(), s = t.text() },
          on = { Added = function(_, e) return e.payload end } },
        m.query "above" { args = { n = t.integer() },
          sql = "SELECT n FROM sums WHERE n > :n", fields = { n = t.integer() } }]]
      app:append { { type = "Added", payload = '{"n":120,"s":"1.0"}' } }
      app:ok("run", "--until-idle")
    end)

    it("is an integer for a query and for `in` if it is whole", function()
      for _, number in ipairs { "120.0", "1.2e2", "12E+1", "1200e-1", "0.012e4" } do
        assert.equal(1, #app:json("read", "sums", "--where", ("n in [%s]"):format(number)), number)
      end
      for number, rows in pairs { ["119.0"] = 1, ["1.2e2"] = 0, ["-1.21e2"] = 1, ["-0.0"] = 1, ["0e999999999"] = 1 } do
        assert.equal(rows, #app:json("query", "above", ('{"n":%s}'):format(number)).rows, number)
      end
    end)

    it("keeps its spelling for a text field", function()
      assert.equal(1, #app:json("read", "sums", "--where", "s in [1.0]"))
      assert.equal(0, #app:json("read", "sums", "--where", "s in [1]"))
    end)

    it("is not rounded to an integer", function()
      for _, number in ipairs { "119.5", "1e-1", "119.00000000000000000001", "1e19", "1e22", "9007199254740993.0",
        "1e99999999999999999999" } do
        assert.matches("takes an integer", app:fails(64, "query", "above", ('{"n":%s}'):format(number)))
      end
      assert.matches("cannot contain NUL", app:fails(64, "query", "above", [[{"n\u0000x":1}]]))
    end)
  end)

  describe("an erasure", function()
    local function names(topic)
      local list = {}
      for i, event in ipairs(app:events("--topic", topic)) do list[i] = event.payload.name end
      return list
    end

    it("finds its subject's number in any spelling", function()
      declare(PEOPLE)
      local events = {}
      for i, number in ipairs { "42", "42.0", "4.2e1", "420E-1", "42.5" } do
        events[i] = { aggregate_id = "S-" .. i, type = "Named",
          payload = ('{"customer":%s,"name":"Ann"}'):format(number) }
      end
      app:append(events)
      app:moontide("forget", "customer=42")
      assert.same({ "(erased)", "(erased)", "(erased)", "(erased)", "Ann" }, names "event-store")
    end)

    for subject, spellings in pairs {
      ["42"] = { "4.2e1", "0.42E+2", [["\u0034\u0032"]], other = "43" },
      ["1000"] = { "1e3", "1000.0", other = "100" },
      ["12345678"] = { "1.2345678E7", "1234.5678e4", "1234567.8e1", other = "1234567.8" },
      ["C-17"] = { [["C\u002d17"]], [["\u0043-17"]], other = [["\u0043-18"]] },
      ["1.5"] = { "1.50", "15e-1", other = '"1.50"' },
      ["0"] = { "-0", "0.0", other = '"-0"' },
    } do
      it(("finds the subject %s in any spelling in both topics, and nobody else"):format(subject), function()
        declare(PEOPLE)
        local stored, emitted, expected = {}, {}, {}
        for i, spelling in ipairs { spellings.other, unpack(spellings) } do
          local payload = ('{"customer":%s,"name":"%s"}'):format(spelling, i == 1 and "Bo" or "Ann")
          stored[i] = { aggregate_id = "S-" .. i, type = "Named", payload = payload }
          emitted[i] = ('{"type":"Copied","payload":%s}'):format(payload)
          expected[i] = i == 1 and "Bo" or "(erased)"
        end
        app:append(stored)
        app:ok("emit", { stdin = application.ndjson(emitted) })
        app:moontide("forget", "customer=" .. subject)
        assert.same({ expected, expected }, { names "event-store", names "event-capture" })
      end)
    end

    it("finds a number under the spelling that its stream has", function()
      declare(PEOPLE)
      app:append { { aggregate_id = "42.0", type = "Named", payload = '{"customer":42.0,"name":"Ann"}' } }
      app:ok("forget", "customer=42.0")
      assert.same({ "(erased)" }, names "event-store")
    end)

    it("finds the copies of a personal number that was written with an exponent", function()
      declare [[m.event_type "Called" { personal = { subject = "customer", erase = { phone = m.null } } },
        m.publisher "out" { to = "stdout:" }, m.listener "dial" { start = "beginning", on = {
          Called = function(event, ctx) ctx:publish("out", "Dial", { event.payload.phone }) end } }]]
      app:append { { type = "Called", payload = '{"customer":"C-1","phone":4.930123456e9}' } }
      assert.matches('"data":[4930123456]', app:ok("run", "--until-idle"), 1, true)
      app:ok("forget", "customer=C-1")
      assert.equal("{}", app.db:value "SELECT payload FROM OUTBOX")
    end)

    for case, metadata in pairs { ["an escaped name"] = [[{"gr\u00f6\u00dfe":1,"causation_id":"%s"}]],
      ["an exponent"] = '{"rate":1e-7,"causation_id":"%s"}', ["only plain members"] = '{"causation_id":"%s"}' } do
      it("follows the causation id in metadata with " .. case, function()
        declare(PEOPLE)
        app:append { { id = ID, type = "Named", payload = '{"customer":"C-1","name":"Annabel"}' },
          { type = "Undeclared", payload = '{"customer":"C-1","name":"Annabel"}' } } -- it keeps the request open
        app:moontide("forget", "customer=C-1")
        app:ok("emit", { stdin = ('{"type":"Copied","payload":{"customer":"C-1","name":"Annabel"},"metadata":%s}')
          :format(metadata:format(ID)) })
        app:moontide("forget", "--resume")
        assert.same({ "(erased)" }, names "event-capture")
      end)
    end
  end)
end)
