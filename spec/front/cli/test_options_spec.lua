-- The settings `test.unique` and `test.chain_deadlines`.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local USERS = [[moontide.projection "users" { key = function(event) return event.payload.keys end,
  fields = { email = moontide.types.text { unique = true, optional = true },
    name = moontide.types.text { optional = true } },
  on = { Set = function(user, event, ctx) user.email, user.name = event.payload[ctx.key], "same" end,
    Left = function() return moontide.delete end } }]]

local REMINDERS = [[
local moontide = require "moontide"
return moontide.saga "reminders" { id = function(event) return event.key end, start = "beginning", starts = { "Due" },
  restart = true,
  on = { Due = function(saga, event) saga.state.every = event.payload.every saga:deadline("remind", "1d") end },
  deadlines = { remind = function(saga, _, ctx)
    ctx:emit("Reminded", { at = ctx:now() })
    saga:deadline("remind", saga.state.every)
  end } }
]]

local app

local function passes(settings, body, options)
  app:configure(settings)
  app:write("spec/a_spec.lua", ([[local moontide, testing = require "moontide", require "moontide.testing"
    it("holds", function() %s end)]]):format(body))
  app:expect(0, "test", options or {})
end

dialect.only("sqlite", function()
  for place, users in pairs { ["a script"] = 'require "handlers.users"', ["the spec"] = USERS } do
    describe("testing.project of a projection in " .. place, function()
      local HEAD = ([[local users = %s
        local function set(payload) return moontide.event("Set", payload) end
        local a, b = set { keys = "a", a = "x" }, set { keys = "b", b = "x" }
        local function fold(...) return testing.project(users, { ... }) end ]]):format(users)

      before_each(function()
        app = application.new { handlers = { ["users.lua"] = 'local moontide = require "moontide" return ' .. USERS } }
      end)
      after_each(function() app:close() end)

      it("enforces `unique` after each event with test.unique", function()
        passes("test = { unique = true }", HEAD .. [[
          assert.error_matches(function() fold(a, b, set { keys = "a", a = "y" }) end,
            "message 2 (Set): unique: 'a' and 'b' have the same email", 1, true)
          fold(a, a, set { keys = "a", a = "y" }, b)
          fold(a, moontide.event("Left", { keys = "a" }), b)
          fold(set { keys = "a" }, set { keys = "b" })
          fold(a, set { keys = "b", b = "y" }, set { keys = { "a", "b" }, a = "y", b = "x" })]])
      end)

      it("does not enforce it by default", function() passes("", HEAD .. "fold(a, b)") end)
    end)
  end
end)

dialect.each(function(database)
  describe("host:advance", function()
    local options

    before_each(function()
      app = application.new { database = database, handlers = { ["reminders.lua"] = REMINDERS } }
      options = { env = { DATABASE_URL = database.name ~= "sqlite" and app.db.url or "" } }
    end)
    after_each(function() app:close() end)

    local function start(settings)
      return ([[local host = testing.host { %s } finally(function() host:close() end)
        host:append("bill", "B-1", { moontide.event("Due", { every = "1d" }) }) ]]):format(settings)
    end

    it("fires each deadline of a chain at its time with test.chain_deadlines", function()
      passes("test = { chain_deadlines = true }", start 'now = "2025-03-01T08:00:00Z"' .. [[
        host:advance "73h" host:run()
        assert.equal("2025-03-04T09:00:00.000000Z", host:now())
        host:advance_to "2025-03-06T08:00:00Z" host:run()
        assert.emitted(host, "Reminded", { count = 5 })
        for i, event in ipairs(host:emitted()) do
          assert.equal(("2025-03-%02dT08:00:00.000000Z"):format(i + 1), event.payload.at)
        end]], options)
    end)

    it("does so with a running clock", function()
      passes("test = { chain_deadlines = true }",
        start "" .. 'host:advance "73h" host:run() assert.emitted(host, "Reminded", { count = 3 })', options)
    end)

    it("only moves the clock by default", function()
      passes("", start "" .. [[host:run() host:advance "73h" assert.is_not.emitted(host, "Reminded")
        host:run() assert.emitted(host, "Reminded", { count = 1 })]], options)
    end)
  end)
end)
