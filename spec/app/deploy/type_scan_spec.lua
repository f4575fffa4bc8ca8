-- The search for passed events of the types that projections gain.
-- Tags: #wide
local application = require("spec.support.application").continuing
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local PROJECTION = 'return require("moontide").projection %q { aggregates = %s, on = { Paid = function() end, %s } }'
local AGGREGATES = { a = '{ "order" }', b = '{ "order" }', c = '{ "cart" }', d = "nil" }

dialect.each(function(database)
  describe("projections that gain event types", function()
    local app

    local function write(gains)
      for name, aggregates in pairs(AGGREGATES) do
        app:write(("handlers/%s.lua"):format(name),
          PROJECTION:format(name, aggregates, gains[name] and gains[name] .. " = function() end" or ""))
      end
    end

    local function deploy(fillers)
      local events = { { aggregate_type = "order", type = "Early" } }
      for i = 1, fillers do events[i + 1] = { aggregate_type = "order", type = "Other" } end
      events[#events + 1] = { aggregate_type = "order", type = "Late" }
      app = application.new { database = database }
      write {}
      app:append(events)
      app:ok("run", "--until-idle")
    end

    local function json(subcommand) return application.json.decode(app:moontide(subcommand, "--json").out) end

    after_each(function() app:close() end)

    it("each get their own verdict, and status leaves a long search to the plan", function()
      deploy(1000)
      write { a = "Early", b = "Late", c = "Late", d = "Unused" }
      local changes, states, status = {}, {}, json "status"
      for _, found in ipairs(json "plan".changes) do changes[#changes + 1] = found.name .. " " .. found.change end
      assert.same({ "a declaration", "b declaration", "c types", "d types", "a one-way", "b one-way", "c one-way",
        "d one-way" }, changes)
      assert.matches("^projection 'a' cannot continue[^\n]*$", table.concat(status.problems, "\n"))
      assert.equal(3, select(2, table.concat(status.notes):gsub("plan` shows whether", "")))
      app:fails(3, "run", "--until-idle")
      write { c = "Late", d = "Unused" }
      app:ok("run", "--until-idle")
      for _, consumer in ipairs(json "status".consumers) do states[consumer.name] = consumer.state end
      assert.same({ a = "RUNNING", b = "RUNNING", c = "RUNNING", d = "RUNNING" }, states)
    end)

    if database.name == "postgres" then
      it("share one scan, which a start does not repeat", function()
        deploy(1)
        local function pages_of_a_start()
          local proxied, pages = proxy.start(app, {}), 0
          app:ok("run", "--until-idle", "--database", proxied.url)
          for _, event in ipairs(proxied:trace()) do
            if (event.statement or ""):lower():find "payload.*from event_store" then pages = pages + 1 end
          end
          return pages
        end
        local unchanged = pages_of_a_start()
        write { a = "A", b = "B", c = "C", d = "D" }
        assert.equal(unchanged + 1, pages_of_a_start())
      end)
    end
  end)
end)
