-- A held mark is a problem only once the same transaction has held it for a second.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SCRIPT = 'return require("moontide").projection "sums" { on = { Other = function() end } }'
local APPEND = "SELECT moontide_append(NULL::event_store, 'x', '%s', 'any', ARRAY['Put'], ARRAY['{}']::json[]);"

dialect.only("postgres", function()
  describe("a held mark", function()
    local app

    -- The URL of a user from whom the server hides the age of other users' transactions.
    local function reader()
      local role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      app.db:execute(([[CREATE ROLE %s LOGIN; GRANT USAGE ON SCHEMA %s TO %s;
        GRANT SELECT ON ALL TABLES IN SCHEMA %s TO %s; GRANT SELECT ON ALL SEQUENCES IN SCHEMA %s TO %s]])
        :format(role, app.db.schema, role, app.db.schema, role, app.db.schema, role))
      app:on_close(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      return (app.db.url:gsub("://[^/@]*@", "://" .. role .. "@"))
    end

    -- Returns the description of the hold, and whether it is a problem.
    local function look(url)
      local report = app:json("status", "--database", url)
      for _, topic in ipairs(report.topics) do
        if topic.name == "event-store" then
          return topic.held, report.findings[1] ~= nil and report.findings[1].kind == "topic_held"
        end
      end
    end

    before_each(function()
      app = application.new { database = dialect.named "postgres", handlers = { ["a.lua"] = SCRIPT } }
      app:ok("schema", "upgrade")
    end)
    after_each(function() app:close() end)

    it("is a problem after a second, also for a user who cannot see its age", function()
      local writer = app.db:hold("BEGIN; " .. APPEND:format "a")
      local held, problem = look(reader())
      assert.matches("pid " .. writer.said():match "session (%d+)", held)
      assert.not_matches("open for", held)
      assert.is_true(problem)
      held, problem = look(app.db.url)
      assert.matches("open for", held)
      assert.is_true(problem)
    end)

    it("is a problem while its transaction keeps running statements", function()
      app:write("busy.sql", "BEGIN; " .. APPEND:format "a" .. ("SELECT pg_sleep(0.05);\n"):rep(5000))
      app:launch("psql", app.db.url, "-Xq", "-o", "/dev/null", "-f", "busy.sql")
      process.wait_until(function() return select(2, look(app.db.url)) end, 60, "the problem")
    end)

    for name, before in pairs { ["short transactions"] = 0, ["transactions that append at their end"] = 1.2 } do
      it(("is no problem under %s #slow"):format(name), function()
        for i = 1, before == 0 and 2 or 8 do
          local transaction = ("BEGIN; SELECT pg_sleep(%s); %s SELECT pg_sleep(0.05); COMMIT;\n")
            :format(before * (1 + i / 20), APPEND:format(i))
          app:write(i .. ".sql", transaction:rep(3000))
          app:launch("psql", app.db.url, "-Xq", "-o", "/dev/null", "-f", i .. ".sql")
        end
        for _, url in ipairs { app.db.url, reader() } do
          local holds = 0
          process.wait_until(function()
            local held, problem = look(url)
            assert.is_false(problem, held)
            if held then holds = holds + 1 end
            return holds == 5
          end, 120, "reports of a held mark")
        end
      end)
    end
  end)
end)
