-- No change of the scripts or of `strict` lets a decision accept a value twice.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local tagged = require "spec.support.tagged"

local PARIS, CANONICAL = "2030-03-01T10:00:00+01:00", "2030-03-01T09:00:00.000000Z"
local UPPER = "01890A5D-AC96-774B-BCCE-B302099A8057"
local SCRIPT = [[return {
  moontide.event_type "Booked" { tags = { $tags }, $more },
  moontide.decision "book" {
    args = { at = $type },
    query = function(a) return { tags = { $tag = $value } } end,
    apply = { Booked = function(state) state.taken = true end },
    run = function(state, a)
      return state.taken and moontide.reject "taken" or moontide.event("Booked", { $member = $value })
    end } }]]
local USUAL = { tags = 'slot = "starts"', more = "", type = "t.timestamp()", tag = "slot", member = "starts",
  value = "a.at" }

local function book(at) return "decide", "book", ('{"at":"%s"}'):format(at or PARIS) end

dialect.each(function(database)
  local app

  local function write(parts)
    local script = SCRIPT:gsub("$(%l+)", function(name) return parts[name] or USUAL[name] end)
    app:write("handlers/spec.lua", tagged.HEAD .. script)
  end
  local function is_taken(at) assert.matches("rejected: taken", app:fails(3, book(at))) end
  local function is_refused(reason, at)
    assert.matches("missed%-events %(refuse%).*" .. reason, app:expect(3, "plan").out)
    assert.matches(reason, app:fails(3, "run", "--until-idle"))
    assert.matches(reason, app:fails(3, "tags", "index"))
    app:fails(3, book(at))
    assert.equal(1, app:count "EVENT_STORE")
  end

  local function has_spelling()
    return app:count "MOONTIDE_TAG_RULES WHERE tag_name = 'slot' AND event_type <> 'Booked'" == 1
  end

  describe("a stored value", function()
    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    for name, parts in pairs {
      ["its member"] = { tags = 'slot = "begins"' },
      ["its member and tag"] = { tags = '"begins"', tag = "begins" },
      ["its member, with an empty step"] = { tags = 'slot = "begins"',
        more = "revision = 1, upcast = { [0] = function() end }" },
    } do
      it("is not lost by a rename of " .. name, function()
        write {}
        app:ok(book())
        write { tags = parts.tags, tag = parts.tag, more = parts.more, member = "begins" }
        is_refused '"begins" in place of "starts"'
        write { tags = parts.tags .. ', "new"', tag = parts.tag, member = "begins",
          more = "revision = 1, upcast = { [0] = function(p) p.begins = p.starts end }" }
        app:ok("run", "--until-idle")
        is_taken()
      end)
    end

    for name, case in pairs {
      timestamp = { type = "t.timestamp()", PARIS },
      time = { type = "t.time()", "09:00:00.000" },
      UUID = { type = "t.uuid()", UPPER },
      decimal = { type = "t.decimal(6, 2)", "1.5" },
      ["text field"] = { type = "t.timestamp()", more = "fields = { starts = t.text() }", PARIS },
    } do
      it("needs a declared type before strict is switched on: " .. name, function()
        write(case)
        app:ok(book(case[1]))
        app:configure "strict = true"
        is_refused("declare its type in fields", case[1])
        write { type = case.type, more = ("fields = { starts = %s }"):format(case.type) }
        assert.matches("spelling %(warn%): strict now converts", app:expect(0, "plan").out)
        is_taken(case[1])
        app:configure ""
        is_taken(case[1])
      end)
    end

    it("needs none if strict keeps its spelling, and later writers may use any", function()
      write { type = "t.uuid()" }
      app:ok(book(UPPER:lower()))
      app:configure "strict = true"
      app:ok("run", "--until-idle")
      is_taken(UPPER)
      local other = UPPER:gsub("7$", "8")
      app:append { { type = "Booked", payload = ('{"starts":"%s"}'):format(other) } }
      app:ok("run", "--until-idle")
      is_taken(other)
    end)

    it("that a query has computed from an argument stops strict, unless the operator accepts it", function()
      write { value = '"room/" .. a.at' }
      app:ok(book())
      app:configure "strict = true"
      is_refused "its own tag"
      app:ok("tags", "index", "--again")
      app:ok("run", "--until-idle")
    end)

    it("of strict scripts refuses the decisions that would compare another spelling as text", function()
      write {}
      app:configure "strict = true"
      app:ok(book())
      app:configure ""
      assert.matches("strict no longer converts", app:expect(0, "plan").out)
      app:ok("run", "--until-idle")
      assert.matches("spell the tag \"slot\" differently", app:fails(3, book()))
      is_taken(CANONICAL)
      assert.is_true(has_spelling())
      app:ok("tags", "prune")
      app:ok(book())
    end)

    it("is not missed after its argument has become text", function()
      write {}
      app:configure "strict = true"
      app:ok(book())
      write { type = "t.text(), by = t.uuid { optional = true }" }
      assert.matches("strict no longer converts", app:expect(0, "plan").out)
      app:ok("run", "--until-idle")
      assert.matches("differently", app:fails(3, book()))
    end)

    it("has a stored spelling only if strict converts an argument of its decision", function()
      app:configure "strict = true"
      write { type = "t.text()", value = '"room"' }
      app:ok(book())
      assert.is_false(has_spelling())
      write { value = '"room"' }
      is_taken()
      assert.is_true(has_spelling())
    end)

    it("that an aggregate compares with an argument needs fields before strict is switched on", function()
      local room = tagged.HEAD .. [[return { moontide.aggregate "room" {
        apply = { Booked = function(state, event) state[event.payload.times[1] ] = true end },
        commands = { book = { args = { at = t.timestamp() }, run = function(state, a)
          return state[a.at] and moontide.reject "taken" or moontide.event("Booked", { times = { a.at } })
        end } } }, %s }]]
      app:write("handlers/spec.lua", room:format "")
      app:configure "strict = true"
      app:ok("run", "--until-idle")
      app:configure ""
      app:ok("run", "--until-idle")
      app:ok("command", "room", "R", select(2, book()))
      app:configure "strict = true"
      assert.matches('declare the fields of "Booked"', app:fails(3, "run", "--until-idle"))
      app:write("handlers/spec.lua",
        room:format 'moontide.event_type "Booked" { fields = { times = t.list(t.timestamp()) } }')
      app:ok("run", "--until-idle")
      assert.matches("rejected: taken", app:fails(3, "command", "room", "R", select(2, book())))
    end)

    it("is not booked again by a client that follows the error after a decision is renamed", function()
      local args = select(3, book())
      write {}
      app:ok("decide", "book", args, "--id", UPPER)
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users())
      assert.matches("the command has run and must not be sent again",
        app:fails(3, "decide", "register", args, "--id", UPPER))
    end)
  end)
end)
