-- The setting `strict`: the values that handlers receive, the notes of `check`, and switching it.
local application = require("spec.support.application").continuing
local dialect = require "spec.support.dialect"

local json = application.json

local UUID = "0190F6A0-0000-7000-8000-00000000000A"
local NINE, TEN = "2030-01-02T09:00:00.000000Z", "2030-01-02T10:00:00+01:00"
local SENT = ([[{"at":"%s","time":"08:00:00.500","id":"%s","price":"+07.5","free":null,"note":"x",
  "guests":[{"id":"%s","name":null}],"times":[null,"08:00:00.0"]}]]):format(TEN, UUID, UUID)
local RECEIVED = { at = NINE, time = "08:00:00.5", id = UUID:lower(), price = "7.50", note = "x",
  guests = { { id = UUID:lower() } }, times = { require("moontide").null, "08:00:00" } }

local TYPES = [[
local m = require "moontide"
local t, optional = m.types, { optional = true }
return { at = t.timestamp(), time = t.time(optional), id = t.uuid(optional), price = t.decimal(8, 2, optional),
  free = t.boolean(optional), note = t.text(optional), story = t.text { max = 300, optional = true },
  guests = t.set(t.record { id = t.uuid(), name = t.text(optional) }, optional),
  times = t.list(t.time(optional), optional) }]]

local EVENTS = [[
local m, fields = require "moontide", require "handlers.lib.fields"
return { m.event_type "Booked" { fields = fields }, m.event_type "Said" { store = "typed", fields = fields },
  m.event_type "Counted" { fields = { n = m.types.integer() } },
  m.event_type "Old" { revision = 1, into = { "Booked" },
    upcast = { [0] = function(p) return m.split { m.event("Booked", p) } end } } }]]

local ROOMS = [[
local m = require "moontide"
return m.aggregate "room" { snapshot = { every = 1 },
  apply = { Booked = function(room, event) room.at = event.payload.at end, Old = function() end },
  commands = {
    show = { args = require "handlers.lib.fields", run = function(_, args) return m.reject("shown", args) end },
    state = function(room) return m.reject("shown", room) end,
  } }]]

local VIEWS = [[
local m = require "moontide"
local function keep(_, event) return event.payload end
local function member(name) return function(event) return event.payload[name] end end
return {
  m.projection "by_field" { key = m.by "at", on = { Booked = keep } },
  m.projection "by_function" { key = member "at", on = { Booked = keep } },
  m.projection "by_note" { key = m.by "note", on = { Booked = keep } },
  m.projection "by_stream" { on = { Booked = keep } },
  m.projection "counts" { key = member "n", on = { Counted = keep } },
  m.saga "visit" { id = m.by "at", starts = { "Booked" },
    on = { Booked = function(saga, event) saga.state.at = event.payload.at end } },
}]]

dialect.each(function(database)
  describe("strict", function()
    local app

    before_each(function()
      app = application.new { database = database, config = "strict = true", handlers = {
        ["lib/fields.lua"] = TYPES, ["events.lua"] = EVENTS, ["rooms.lua"] = ROOMS, ["views.lua"] = VIEWS } }
    end)
    after_each(function() app:close() end)

    local function shown(command, args)
      return json.decode(app:expect(3, "command", "room", "R", command, args or "{}", "--json").out).details
    end

    local function book(event_type)
      app:append { { aggregate_type = "room", aggregate_id = "R", type = event_type or "Booked", revision = 0,
        payload = SENT:gsub("\n", "") } }
    end

    it("gives commands canonical values, and nil for null", function()
      assert.same(RECEIVED, shown("show", SENT))
      app:configure ""
      assert.same(json.decode(SENT), shown("show", SENT))
    end)

    for _, event_type in ipairs { "Booked", "Old" } do
      it("gives handlers and keys the same values of an event of type " .. event_type, function()
        book(event_type)
        app:ok("run", "--until-idle")
        assert.same(RECEIVED, app:json("read", "by_field", NINE)[1].state)
        assert.same(RECEIVED, app:json("read", "by_function", NINE)[1].state)
        assert.same({ at = NINE }, shown "state")
        assert.same(json.decode(SENT), app:events()[1].payload)
      end)
    end

    it("limits text that has no max, and compares the items of a set by value", function()
      local function with(members) return ('{"at":"%s",%s}'):format(NINE, members) end
      assert.equal(255, #shown("show", with(('"note":"%s","story":"%s"'):format(("x"):rep(255), ("x"):rep(300)))).note)
      local long = with(('"note":"%s"'):format(("x"):rep(256)))
      for payload, problem in pairs {
        [long] = "note: expected text of at most 255 characters",
        [with [["note":"a\u0000"]]] = "note: expected UTF-8 text without NUL",
        [with(('"guests":[{"id":"%s"},{"id":"%s","name":null}]'):format(UUID, UUID:lower()))] = "duplicate",
      } do
        assert.matches(problem, app:fails(1, "command", "room", "R", "show", payload), 1, true)
        assert.matches(problem, app:refuses({ { type = "Booked", payload = payload } }, 1), 1, true)
        local said = '{"type":"Said","payload":' .. payload .. "}"
        assert.matches(problem, app:fails(1, "emit", { stdin = said }), 1, true)
      end
      local schemas = json.encode(json.decode(app:ok "openapi").components.schemas)
      assert.matches('"maxLength":255', schemas:match '"note".-}')
      app:configure ""
      assert.equal(256, #shown("show", long).note)
    end)

    it("is suggested by check for the exposed declarations only", function()
      assert.same({}, app:json("check").exposed)
      app:configure ""
      local exposed = app:json("check").exposed
      assert.equal(3, #exposed)
      assert.matches('^handlers/events.lua:2: event_type "Booked": null is truthy in free, .*guests%[%].name, .*; '
        .. "equal values can differ in at, guests%[%].id, id, price, time, times%[%]; "
        .. "text has no limit in guests%[%].name, note$", exposed[1])
      assert.matches('"Said": text has no limit in guests%[%].name, note$', exposed[2])
      assert.matches('aggregate "room": null is truthy in show.free.*reused command id', exposed[3])
      assert.matches(exposed[3], app:ok "check", 1, true)
      assert.matches("docs/guide/event-types.md#strict-mode", app:ok "check", 1, true)
      assert.equal("", app:ok("check", "--quiet"))
    end)

    it("does not share snapshots with the other mode", function()
      book()
      for _, step in ipairs { { "", TEN }, { "strict = true", NINE }, { "", TEN } } do
        app:configure(step[1])
        assert.same({ at = step[2] }, shown "state")
        assert.equal(1, tonumber(app.db:value "SELECT count(*) FROM AGGREGATE_SNAPSHOTS"))
      end
    end)

    local function findings()
      local found = {}
      for _, finding in ipairs(json.decode(app:moontide("plan", "--json").out).changes) do
        found[finding.name] = (found[finding.name] and found[finding.name] .. " " or "") .. finding.change
        assert.is_true(finding.change ~= "key-code" or finding.message:find "strict is now" ~= nil)
      end
      return found
    end

    for _, switch in ipairs { { "on", "", "strict = true", NINE }, { "off", "strict = true", "", TEN } } do
      it("changes the keys that read an affected field when it is switched " .. switch[1], function()
        app:configure(switch[2])
        book()
        app:ok("run", "--until-idle")
        app:configure(switch[3])
        assert.same({ by_field = "declaration key-code", by_function = "declaration key-code", by_note = "code",
          by_stream = "code", visit = "key-code stranded", room = switch[1] == "off" and "spelling" or nil },
          findings())
        app:ok("deploy", "--accept")
        for _, name in ipairs { "by_field", "by_function" } do app:ok("rebuild", name) end
        app:ok("run", "--until-idle")
        assert.equal(switch[4], app:json("read", "by_field")[1].key)
        assert.same({}, findings())
      end)
    end

    it("keeps the keys when an event type gains an optional field", function()
      app:ok("run", "--until-idle")
      app:write("handlers/events.lua", (EVENTS:gsub("n = m", "why = m.types.uuid { optional = true }, %0")))
      assert.equal("code", findings().counts)
    end)

    it("applies in the testing kit as in a host", function()
      app:write("spec/strict_spec.lua", ([=[
        local m, testing = require "moontide", require "moontide.testing"
        local room, views = require "handlers.rooms", require "handlers.views"
        local sent, received, nine = m.json.decode [[%s]], m.json.decode [[%s]], %q
        local booked = m.event("Booked", sent)
        local function same(value) assert.equal(m.json.encode(received), m.json.encode(value)) end
        it("agrees", function()
          local host = testing.host { database = testing.database() }
          same(host:command("room", "R", "show", sent).details)
          host:close()
          same(testing.given(room, {}):when("show", sent).details)
          same(testing.project(views[1], { booked })[nine])
          local saga = testing.saga(views[6])
          saga:start(booked)
          assert.same({ nine, { at = nine } }, { saga.id, saga:state() })
          saga:close()
        end)
        it("agrees for declarations of the spec", function()
          local fields = require "handlers.lib.fields"
          m.event_type "Booked" { fields = fields }
          same(testing.given(m.aggregate "own" { apply = { Booked = function() end }, commands = {
            show = { args = fields, run = function(_, args) return m.reject("shown", args) end } } }, {})
            :when("show", sent).details)
          same(testing.project(m.projection "own" { key = m.by "at",
            on = { Booked = function(_, event) return event.payload end } }, { booked })[nine])
        end)]=]):format(SENT, json.encode(RECEIVED), NINE))
      assert.matches("2 successes", app:ok("test", { env = { DATABASE_URL = app.db.url } }))
    end)
  end)
end)
