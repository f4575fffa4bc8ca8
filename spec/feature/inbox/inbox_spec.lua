-- The rules of an inbox that do not depend on its broker.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local kit = require "spec.support.kit"

local ORDERS = [[return { moontide.inbox "in" { from = "kafka:in", aggregate = "order" },
  moontide.event_type "Paid" { fields = { cents = moontide.types.integer() } },
  moontide.aggregate "order" { commands = { noop = function() return {} end },
    apply = { Paid = function() end, Noted = function() end } } }]]

local function inbox(options) return ('return moontide.inbox "in" { from = "kafka:in", %s }'):format(options or "") end

dialect.each(function(database)
  describe("an inbox", function()
    local rig

    local function open(handlers, options) rig = kit.start(database, handlers, options) end
    local function deliver(message) return rig.host:deliver("in", message) end
    local function count(name) return tonumber(rig:value("SELECT count(*) AS value FROM " .. name)) end
    local function letters() return rig.host:call("inbox.list", { limit = 1000 }).dead_letters end

    after_each(function() rig:close() end)

    it("stores a message once per source, id and higher resend counter", function()
      open(inbox())
      for _, case in ipairs {
        { "stored", "ab", "c" }, { "duplicate", "ab", "c" }, { "stored", "a", "bc" }, { "stored", "ab", "C" },
        { "stored", "ab", "c", 2 }, { "duplicate", "ab", "c", 2 }, { "duplicate", "ab", "c", 1 },
      } do
        assert.equal(case[1], (deliver { source = case[2], id = case[3], resend = case[4], type = case[1] }))
      end
      local events = rig.host:emitted()
      assert.equal(4, #events)
      assert.equal("47ac675d-3174-50d0-8ab2-62c5beaa3b3e", events[1].id) -- computed with Python's uuid.uuid5
      assert.same({ inbox = "in", message_id = "c", message_source = "ab", resend = 2 }, events[4].metadata)
    end)

    it("takes the id only from id_header", function()
      open(inbox 'id_header = "X-Request-Id"')
      for _, case in ipairs { { "stored", "1" }, { "stored", "2" }, { "duplicate", "1" }, { "refused", "\255" } } do
        assert.equal(case[1], (deliver { id = "same", type = "T", headers = { ["x-request-id"] = case[2] } }))
      end
      assert.matches("send the header X%-Request%-Id", select(2, deliver { id = "other", type = "T" }))
    end)

    it("decompresses a gzip body up to the payload limit", function()
      local place = folder.new()
      finally(function() place:close() end)
      local function gzip(command) return place:shell(command).out end
      local two_members = gzip "printf '[1,' | gzip; printf '2]' | gzip"
      open(inbox 'map = function(m) return { metadata = { text = m.decompressed } } end')
      assert.equal("stored", (deliver { id = "1", type = "T", body = two_members }))
      local event = rig.host:emitted()[1]
      assert.same({ { 1, 2 }, "[1,2]" }, { event.payload, event.metadata.text })
      assert.matches("gzip body is damaged", select(2, deliver { id = "2", type = "T", body = two_members:sub(1, -3) }))
      assert.matches("expands to more than",
        select(2, deliver { id = "3", type = "T", body = gzip "head -c 20000000 /dev/zero | gzip -1" }))
    end)

    it("tells map why a body is not usable JSON, also in its error", function()
      open(inbox 'map = function(m) return { payload = m.type == "Why" and m.payload_error or m.payload.n } end')
      assert.matches("map failed: .*nil value.*; message.payload is nil: .*surrogate",
        select(2, deliver { id = "1", type = "T", body = '{"n":1,"cut":"\\ud83d"}' }))
      deliver { id = "2", type = "Why", body = "<xml/>" }
      assert.matches("byte 0", rig.host:emitted()[1].payload)
    end)

    it("keeps a tombstone in its dead letter", function()
      open(inbox 'map = function(m) assert(not m.tombstone, "deleted") end')
      assert.equal("ignored", (deliver { body = "" }))
      assert.equal("refused", (deliver { tombstone = true }))
      assert.same({ changed = 0, refused = 1 }, rig.host:call("inbox.retry", { all = true }))
    end)

    it("keeps the payload's bytes and the sender's metadata", function()
      open(ORDERS)
      deliver { id = "1", type = "Noted", key = "O-1", body = '{ "n": 1.50 }', correlation_id = "c",
        metadata = { command_id = "x", message_id = "of an earlier hop" } }
      assert.same({ { aggregate_type = "order", aggregate_id = "O-1", payload = '{ "n": 1.50 }',
        metadata = '{"inbox":"in","command_id":"x","message_id":"1","correlation_id":"c"}' } },
        rig:query "SELECT aggregate_type, aggregate_id, payload, metadata FROM EVENT_STORE")
    end)

    it("accepts a byte order mark before a payload or an envelope", function()
      open(inbox())
      assert.equal("stored", deliver { id = "1", type = "T", body = '\239\187\191{"n":1}' })
      assert.equal("stored", deliver { headers = { ["content-type"] = "application/cloudevents+json" },
        body = '\239\187\191{"specversion":"1.0","id":"2","source":"s","type":"T","data":{"n":2}}' })
      local events = rig.host:emitted()
      assert.same({ 1, 2 }, { events[1].payload.n, events[2].payload.n })
    end)

    it("expires ids, and still recognizes a message whose event exists", function()
      open(ORDERS, { inbox = { keep = "1d" } })
      deliver { id = "1", type = "Noted", key = "a" }
      rig.host:advance "23h"
      deliver { id = "2", type = "Noted", key = "a" }
      rig.host:advance "2h"
      rig:run()
      assert.same({ { message_id = "2" } }, rig:query "SELECT message_id FROM MOONTIDE_INBOX")
      assert.equal("duplicate", (deliver { id = "1", type = "Noted", key = "b" }))
      assert.equal(2, count "EVENT_STORE")
    end)

    it("keeps one dead letter for each refused message", function()
      open(ORDERS, { limits = { payload = 1500 } })
      local cases = {
        { "no id", id = "" }, { "no type", type = "" }, { "no key", key = "\255" }, { "not valid JSON", body = "{" },
        { "limits.payload", payload = ("x"):rep(2000) }, { "cents", type = "Paid" }, { "no apply", type = "Other" },
        { "1000 bytes", id = ("i"):rep(1001) }, { "UTF-8", id = "a\0b" }, { "revision", revision = -1 },
        { "revision", type = "Paid", revision = 9 }, { "metadata", metadata = "[]" }, { "time", occurred_at = "x" },
        { "255", key = ("k"):rep(256) }, { "expires_at", metadata = { kind = "request", expires_at = 1 } },
      }
      for index, message in ipairs(cases) do
        local reason = table.remove(message)
        message.id, message.type, message.key = message.id or "1", message.type or "Noted", message.key or "a"
        assert.equal("refused", (deliver(message)), reason)
        assert.matches(reason, select(2, deliver(message)), 1, true)
        assert.matches(reason, letters()[index].reason, 1, true)
      end
      assert.equal(0, count "EVENT_STORE")
      assert.same({ changed = 0, refused = #cases }, rig.host:call("inbox.retry", { all = true }))
      assert.has_error(function() rig.host:call "inbox.delete" end)
      assert.equal(0, rig.host:call("inbox.delete", { inbox = "other" }).changed)
      assert.equal(1, rig.host:call("inbox.delete", { id = letters()[2].id }).changed)
      assert.equal(#cases - 1, rig.host:call("inbox.delete", { inbox = "in" }).changed)
      assert.equal(0, count "MOONTIDE_INBOX_PARTS")
      assert.equal("stored", (deliver { id = ("i"):rep(1000), type = "Noted", key = "a" }))
    end)

    it("retries dead letters in order, with their original bytes", function()
      open(inbox())
      for n = 1, 105 do
        deliver { position = tostring(n), key = "\255", headers = { Raw = "\0\254", empty = "" },
          body = ("\0\255x"):rep(n == 3 and 200000 or n - 1) }
      end
      local shown = rig.host:call("inbox.show", { id = letters()[2].id })
      assert.same({ "AP94", "/w==", "2" }, { shown.body_base64, shown.key_base64, shown.position })
      assert.same({ { name = "Raw", value_base64 = "AP4=" }, { name = "empty", value = "" } }, shown.headers)
      rig:script(inbox [[map = function(m)
        local n = tonumber(m.position)
        assert(m.key == "\255" and m.headers.raw == "\0\254" and m.body == ("\0\255x"):rep(n == 3 and 200000 or n - 1))
        assert(n ~= 105, "still wrong")
        return { id = n, type = "Fixed", payload = n }
      end]])
      rig:reopen()
      assert.same({ changed = 104, refused = 1 }, rig.host:call("inbox.retry", { inbox = "in" }))
      local events = rig.host:emitted()
      for n = 1, 104 do assert.equal(n, events[n].payload) end
      assert.equal(1, #letters())
      assert.matches("still wrong", letters()[1].reason)
    end)

    it("keeps a dead letter that exceeds a database packet #slow", function()
      open(inbox())
      local body = ("0123456789"):rep(2e6)
      deliver { id = "1", type = "Large", body = body }
      assert.is_true(body == rig.host:call("inbox.show", { id = letters()[1].id }).body)
    end)

    it("lets map change or ignore a message, and survives its failures #wide", function()
      open(inbox [[map = function(m)
        if m.type == "Same" then m.key = 7 return m end
        while m.type == "Endless" do end
        if m.type == "Greedy" then for n = 1, 100 do m[n] = ("x"):rep(1e6 + n) end end
        return ({ Typo = { kye = 1 }, False = false, Id = { id = {} } })[m.type or ""]
      end]], { limits = { time = "1s", memory = "16MiB" } })
      for name, reason in pairs { Endless = "time", Greedy = "memory", Typo = "kye", False = "boolean", Id = "id" } do
        assert.matches(reason, (select(2, deliver { id = "1", type = name })))
      end
      assert.equal("refused", (deliver { id = "1", type = "Same", occurred_at = "never" }))
      assert.equal("ignored", (deliver { id = "1", type = "Other" }))
      assert.equal("stored", (deliver { id = "1", type = "Same", payload = { n = 1 } }))
      assert.same({ "7", { n = 1 } }, { rig.host:emitted()[1].key, rig.host:emitted()[1].payload })
    end)

    it("identifies a webhook by its signed parts", function()
      open 'return moontide.inbox "in" { from = "http:", secret = "s" }'
      assert.equal("stored", (deliver { id = "1", payload = { type = "user.created" } }))
      assert.equal("duplicate", (deliver { id = "1", source = "x", resend = 1, headers = { ["ce-id"] = "2" },
        payload = { type = "user.created" } }))
      assert.equal("refused", (deliver { id = "2" }))
      assert.same({}, letters())
      assert.equal("user.created", rig.host:emitted()[1].type)
    end)
  end)
end)
