-- `moontide plan` inspects the store of each source.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

dialect.each(function(database)
  describe("the plan for a source", function()
    local app

    --- The exit status, and the findings about the source as "CHANGE: MESSAGE".
    local function plan()
      local result, lines = app:moontide("plan", "--json"), {}
      for _, found in ipairs(application.json.decode(result.out).changes) do
        if found.message:find "source 'shop'" then lines[#lines + 1] = found.change .. ": " .. found.message end
      end
      return result.code, table.concat(lines, "\n")
    end

    before_each(function()
      app = source.new(database)
      app:add { { "A", 1 } }
      app:drain()
    end)

    after_each(function() app:close() end)

    it("passes a sound store, warns of an ignored column, and fails for a missing one", function()
      assert.same({ 0, "" }, { plan() })
      app.shop:execute "ALTER TABLE events ADD tenant_id VARCHAR(9)"
      assert.matches("^0 source%-warning: .*tenant_id is ignored", ("%d %s"):format(plan()):lower())
      app:declare(app.fields:gsub('"body"', '"content"') .. app.rule)
      assert.matches("^3 source: .*content", ("%d %s"):format(plan()))
    end)

    it("fails for a restore that no host has noticed, and leaves it to the hosts", function()
      app.shop:execute "UPDATE events SET stream = 'B'"
      assert.matches("^3 source: .*was restored", ("%d %s"):format(plan()))
      assert.matches("MISSING_HISTORY", app:moontide("run", "--until-idle").err)
    end)
  end)
end)

it("plan does not fail for a source that is down", function()
  local app = source.new(dialect.sqlite())
  finally(function() app:close() end)
  app:drain()
  app:configure(("databases = { shop = 'postgresql:///shop?host=%s' }"):format(app:file "no-server"))
  assert.matches("not checked: source 'shop'", app:ok "plan")
end)
