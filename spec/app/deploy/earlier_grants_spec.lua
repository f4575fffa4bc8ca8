-- A user with the privileges of 0.3.0 keeps working while the application uses no newer feature.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local NEWER = { MOONTIDE_STATE = true, MOONTIDE_COMMAND_DIGESTS = true, MOONTIDE_CLOSED_STREAMS = true,
  MOONTIDE_ARCHIVES = true, MOONTIDE_ARCHIVED_TYPES = true, MOONTIDE_ARCHIVED_EVENTS = true }

local SCRIPT = [[local m = require "moontide"
return { m.event_type "Named" { personal = { subject = "who", erase = { name = "-" } } },
  m.aggregate "spec.thing" { closes = %s, commands = { touch = function() end },
    apply = { Named = function() end } } }]]

dialect.servers(function(database)
  describe("a user without privileges on the newer tables", function()
    local app, who, as_user

    before_each(function()
      app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT:format(false) } }
      app:append { { type = "Named", payload = '{"who":"C-1","name":"Ada Lovelace"}' } }
      app:ok("run", "--until-idle")
      app:ok("schema", "upgrade")
      app:configure "schema = { create = false }"
      who = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      as_user = "--database=" .. app.db.url:gsub("://[^/@]*@", "://" .. who .. ":secret@")
      local create, drop = "CREATE USER $r IDENTIFIED BY 'secret'", "DROP USER $r"
      if database.name == "postgres" then
        create = "CREATE ROLE $r LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA " .. app.db.schema .. " TO $r"
        drop = "DROP OWNED BY $r; DROP ROLE $r"
      end
      for _, name in ipairs(app.db:tables()) do
        if not NEWER[name] then create = ("%s; GRANT ALL ON %s TO $r"):format(create, name) end
      end
      app.db:execute((create:gsub("%$r", who)))
      app:on_close(function() app.db:execute((drop:gsub("%$r", who))) end)
    end)
    after_each(function() app:close() end)

    -- The user's own scripts do not declare `closes`.
    local function close_as_owner()
      app:write("handlers/all.lua", SCRIPT:format(true))
      app:ok("close", "spec.thing", "A-1")
      app:write("handlers/all.lua", SCRIPT:format(false))
    end

    it("forgets a subject", function()
      assert.is_true(app:json("forget", "C-1", as_user).complete)
      assert.equal("-", app:events()[1].payload.name)
    end)

    it("appends its own stream.Closed, but never to a closed stream", function()
      app:append({ { aggregate_type = "video", type = "stream.Closed" }, { aggregate_type = "video" } }, as_user)
      close_as_owner()
      local refused = app:moontide("append", as_user, { stdin = application.ndjson { {} } })
      assert.matches("moontide_state", refused.err:lower())
      assert.equal(4, app:count())
    end)

    if database.name ~= "postgres" then return end -- elsewhere, the tables are hidden and routines run as their owner

    it("is warned of the command digests, and needs them only under strict", function()
      assert.matches("GRANT SELECT, DELETE ON %S*MOONTIDE_COMMAND_DIGESTS",
        app:fails(3, "forget", "C-1", as_user, { env = { MOONTIDE_STRICT = "true" } }):upper())
      assert.matches("if commands have run under `strict`", app:ok("forget", "C-1", as_user))
    end)

    it("appends its own stream.Closed from SQL, but never to a closed stream", function()
      local function append(aggregate, event_type)
        app.db:execute(("BEGIN; SET LOCAL ROLE %s; \z
          SELECT moontide_append(NULL::event_store, '%s', 'A-1', 'any', '{%s}', '{1}'); COMMIT")
          :format(who, aggregate, event_type))
      end
      append("video", "stream.Closed")
      close_as_owner()
      append("video", "stream.Opened")
      assert.error_matches(function() append("spec.thing", "More") end, "is closed")
      assert.equal(4, app:count())
    end)
  end)
end)
