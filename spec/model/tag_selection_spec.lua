-- Nested members, query items with types only, and the arguments in `initial` and `apply`.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local tagged = require "spec.support.tagged"

dialect.each(function(database)
  describe("a decision", function()
    local rig

    after_each(function() rig:close() end)

    local function met(...) return rig.host:decide("met", { query = { ... } }).reason end
    local function guest(mail) return met { tags = { guest = mail } } end

    local function deploy(handlers)
      rig:script(handlers)
      rig:reopen()
    end

    it("selects by nested members, and by top-level members with a dot", function()
      rig = kit.start(database, tagged.NESTED)
      rig:append_all {
        { "1", "Met", { n = 1, guests = { mail = "a" } } },
        { "2", "Met", { n = 2, guests = { { mail = "b" }, { mail = { "a", "c" } }, { name = "d" }, "d" } } },
        { "3", "Met", { n = 3, ["guests.mail"] = "a", mail = "b" } },
      }
      assert.same({ "1 2 3", "2", "2", "none" }, { guest "a", guest "b", guest "c", guest "d" })
    end)

    it("follows a nested member through an upcast step, and compares it by its declared type", function()
      rig = kit.start(database, tagged.NESTED)
      rig:append("1", "Met", { n = 1, people = { { mail = "1.50" } } })
      deploy((tagged.NESTED:gsub('"guests.mail" }', [[%0, revision = 1,
        upcast = { [0] = { rename = { people = "guests" } } },
        fields = { n = t.integer(), guests = t.list(t.record { mail = t.decimal(4, 2) }) }]])))
      rig:append("2", "Met", { n = 2, guests = { { mail = "01.5" } } })
      assert.equal("1 2", guest "1.5")
    end)

    it("compares text, without a refusal, until a long backfill of values is done", function()
      local function register(value) return rig.host:decide("register", { email = value }).outcome end
      local events = {}
      for i = 1, 1001 do events[i] = { "1", "Registered", { email = i .. ".0" } } end
      rig = kit.start(database, tagged.users())
      rig:append_all(events)
      rig:run()
      deploy(tagged.users 'tags = { "email" }, fields = { email = t.decimal(9, 2) }')
      -- The index already has the value of the second event, but a part of the events could mislead a decision.
      assert.same({ "rejected", "accepted", "accepted" }, { register "1.0", register "1.00", register "01" })
      rig:run()
      assert.equal("rejected", register "2.00")
    end)

    it("finishes a long backfill of values under strict", function()
      local events = {}
      for i = 1, 1001 do events[i] = { "1", "Registered", { email = i .. ".0" } } end
      rig = kit.start(database, tagged.users(), { strict = true })
      rig:append_all(events)
      rig:run()
      deploy(tagged.users 'tags = { "email" }, fields = { email = t.decimal(9, 2) }')
      assert.equal("taken", rig.host:decide("register", { email = "1001.00" }).reason)
    end)

    it("passes the id of 0.3.0 to an initial that does not expect the arguments", function()
      local script = [[local function decision(name, initial)
          return moontide.decision(name) { initial = initial, apply = { E = print },
            query = function() return { tags = { n = 1 } } end, run = function(s) return moontide.reject(s.text) end }
        end
        local function shared(id) return { text = "cart" .. id .. id:upper() } end
        return { moontide.event_type "E" { tags = { "n" } },
          decision("shared", shared),
          decision("wrapped", function(...) return shared(...) end),
          decision("member", function(a) return { text = a.text } end),
          decision("named", function(args) return args end) }]]
      rig = kit.start(database, script)
      for name, text in pairs { shared = "cart--", wrapped = "cart--", member = "given", named = "given" } do
        assert.equal(text, rig.host:decide(name, { text = "given" }).reason)
      end
    end)

    it("selects all events of a declared type, also older and split ones, and indexes no other type", function()
      rig = kit.start(database, 'return moontide.event_type "Other" {}')
      rig:append_all { { "1", "Closed", { n = 1 } }, { "2", "Other", { n = 2 } }, { "3", "Ended", { n = 3 } } }
      deploy((tagged.NESTED:gsub("^return {", [[%0 moontide.event_type "Other" {},
        moontide.event_type "Ended" { revision = 1, into = { "Closed" },
          upcast = { [0] = function(p) return moontide.split { moontide.event("Closed", p) } end } },]])))
      assert.equal("1 3", met { types = { "Closed" } })
      rig:append_all { { "4", "Met", { n = 4, guests = { mail = "a" } } }, { "5", "Closed", { n = 5 } },
        { "6", "Other", {} } }
      assert.equal("1 3 4 5", met({ types = { "Closed" } }, { tags = { guest = "a" } }))
      assert.equal(4, rig.app:count "MOONTIDE_EVENT_TAGS")
      assert.error_matches(function() met { types = { "Met" } } end, 'query_types = { "Met" }', 1, true)
      assert.error_matches(function() met { types = {} } end, "must list at least one event type")
      assert.error_matches(function() met { types = { "Closed" }, tags = {} } end, "has no tag")
    end)

    it("passes its arguments to initial and apply", function()
      rig = kit.start(database, tagged.INVOICES)
      for number, series in ipairs { "A", "A" } do
        local outcome = rig.host:decide("invoice", { series = series, first = 101 })
        assert.equal(100 + number, outcome.events[1].payload.number)
      end
      assert.equal(7, rig.host:decide("invoice", { series = "B", first = 7 }).events[1].payload.number)
    end)
  end)
end)
