-- Tags that are compared by value, and the switch from exact text.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local tagged = require "spec.support.tagged"

local AS_TEXT = 'tags = { "email" }, personal = { subject = "email", erase = { name = "-" } }'
local UTC, PARIS, MILLIS = "2030-03-01T09:00:00Z", "2030-03-01T10:00:00+01:00", "2030-03-01T09:00:00.000Z"

local function declared(field)
  return tagged.HEAD .. tagged.users(("%s, extra_fields = true, fields = { email = %s }"):format(AS_TEXT, field))
end

local function args(value) return ('{"email":"%s","name":"Ada"}'):format(value) end
local function register(value) return "decide", "register", args(value) end

dialect.each(function(database)
  describe("a tag with a declared type", function()
    local app

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    local function note()
      for _, text in ipairs(application.lines(app:moontide("status", "--json").out)[1].notes) do
        if text:find "tag 'email' is compared as text" then return text end
      end
    end

    for field, values in pairs {
      ["t.timestamp()"] = { PARIS, MILLIS, "2030-03-01T09:00:00.000001Z" },
      ["t.time()"] = { "09:00:00.50", "09:00:00.500", "09:00:00.05" },
      ["t.uuid()"] = { "01890A5D-ac96-774b-bcce-b302099a8057", "01890a5d-AC96-774b-bcce-b302099a8057",
        "01890a5d-ac96-774b-bcce-b302099a8058" },
      ["t.decimal(6, 2)"] = { "1.50", "01.5", "1.05" },
    } do
      it("is decided, listed and erased by value: " .. field, function()
        app:write("handlers/spec.lua", declared(field))
        app:ok(register(values[1]))
        assert.matches("rejected: taken", app:fails(3, register(values[2])))
        app:ok(register(values[3]))
        local found = app:events("--tag", "email=" .. values[2])
        assert.same({ 1, values[1] }, { #found, found[1].payload.email })
        app:append { { type = "Released", payload = args(values[2]) } } -- this type declares no fields
        app:ok(register(values[1]))
        app:ok("forget", "email=" .. values[2])
        local names = {}
        for i, event in ipairs(app:events("--type", "Registered")) do names[i] = event.payload.name end
        assert.same({ "-", "Ada", "-" }, names)
      end)
    end

    it("loses both digests if it is erased itself", function()
      app:write("handlers/spec.lua", tagged.HEAD .. [[
        return moontide.event_type "Born" { tags = { "at" }, fields = { n = t.text(), at = t.timestamp() },
          personal = { subject = "n", erase = { at = "2000-01-01T00:00:00.000000Z" } } }]])
      app:ok("run", "--until-idle")
      app:append { { type = "Born", payload = ('{"n":"1","at":"%s"}'):format(PARIS) } }
      app:ok("tags", "index")
      assert.equal(3, app:count "MOONTIDE_EVENT_TAGS")
      app:ok("forget", "n=1")
      assert.equal(2, app:count "MOONTIDE_EVENT_TAGS")
    end)

    it("is compared by value once the stored events are indexed, and status says so #wide", function()
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users(AS_TEXT))
      app:ok(register(PARIS))
      app:write("handlers/spec.lua", declared "t.timestamp()")
      assert.matches("as a timestamp until the existing events are indexed", note())
      assert.matches("rejected: taken", app:fails(3, register(MILLIS)))
      assert.is_nil(note())
    end)

    it("is compared by value at once under strict, also by a host that has compared text #wide", function()
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users(AS_TEXT))
      app:ok(register(PARIS))
      local api = http.serve(app)
      app:write("next/spec.lua", declared "t.timestamp()")
      app:configure 'scripts = "next", strict = true'
      app:ok "deploy"
      assert.matches("rejected: taken", app:fails(3, register(MILLIS)))
      assert.equal(422, api:post("/v1/decisions/register", args(UTC)).code)
      api:stop()
    end)
  end)
end)
