-- Under `strict`, a command id belongs to its arguments.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local SCRIPT = [[
local m = require "moontide"
local t, optional = m.types, { optional = true }
local args = { who = t.text(), at = t.timestamp(optional), price = t.decimal(6, 2, optional), n = t.double(optional),
  list = t.list(t.record { id = t.uuid() }, optional) }
local function book(_, given)
  if given.n == 13 then return m.reject "unlucky" end
  return m.event("Booked", { who = given.who, name = "Name of " .. given.who })
end
local apply = { Booked = function() end }
return {
  m.event_type "Booked" { tags = { who = "who" }, personal = { subject = "who", erase = { name = "gone" } } },
  m.aggregate "room" { apply = apply, commands = { book = { args = args, run = book }, free = function() end } },
  m.decision "reserve" { args = args, query = function(given) return { { tags = { who = given.who } } } end,
    apply = apply, run = book },
}]]

local function id_of(n) return ("0190f6a0-0000-7000-8000-%012d"):format(n) end

dialect.each(function(database)
  describe("a command id under strict", function()
    local app

    before_each(function()
      app = application.new { database = database, config = "strict = true", handlers = { ["spec.lua"] = SCRIPT } }
    end)
    after_each(function() app:close() end)

    local function command(n, args, room, name)
      local result = app:moontide("command", "room", room or "R", name or "book", args, "--id", id_of(n), "--json")
      if result.err:find "other arguments" then return "reused" end
      return application.json.decode(result.out).repeated and "repeated" or "new"
    end

    local function digests() return app:count "COMMAND_RESULTS WHERE digest IS NOT NULL" end

    it("is refused with other arguments, and repeats with equal values #wide", function()
      local api = http.serve(app)
      finally(function() api:stop() end)
      local uuid = id_of(1)
      local first = '{"who":"a","at":"2030-01-02T09:00:00Z","price":"1.5","n":2,"list":[{"id":"' .. uuid .. '"}]}'
      for _, path in ipairs { "/v1/commands/room/R/book", "/v1/decisions/reserve" } do
        local function post(body) return api:post(path, body, { ["Idempotency-Key"] = path }) end
        assert.is_false(post(first).json.repeated)
        assert.is_true(post('{ "list":[{"id":"' .. uuid:upper() .. '"}], "n":2.0, "price":"01.50", "who":"b",'
          .. '"at":"2030-01-02 10:00:00+01", "who":"\\u0061"}').json.repeated)
        for old, new in pairs { ['"a"'] = '"b"', ["09:00"] = "09:01", ["1%.5"] = "1.6", [":2,"] = ":3,",
          ['"n":2,'] = "", ["%[.*%]"] = "[]" } do
          local response = post((first:gsub(old, new)))
          assert.same({ 409, "urn:moontide:problem:id-reused" }, { response.code, response.json.type }, old)
        end
      end
      assert.equal(2, app:count())
    end)

    it("treats null as absent only if it is declared, and covers rejections and undeclared arguments", function()
      assert.same({ "new", "repeated" }, { command(1, '{"who":"a"}'), command(1, '{"who":"a","at":null}') })
      assert.same({ "new", "reused" }, { command(2, '{"who":"a","n":13}'), command(2, '{"who":"b","n":13}') })
      assert.equal("new", command(3, '{"a":[9007199254740993],"b":[]}', "R", "free"))
      for _, args in ipairs { '{"a":[9007199254740992],"b":[]}', '{"a":[],"b":[9007199254740993]}',
        '{"a":["9007199254740993"],"b":[]}', '{"a":[9007199254740993],"b":[],"c":null}' } do
        assert.equal("reused", command(3, args, "R", "free"), args)
      end
    end)

    it("repeats a result that has no digest", function()
      app:configure ""
      assert.equal("new", command(1, '{"who":"a"}'))
      app:configure "strict = true"
      assert.same({ "repeated", "new" }, { command(1, '{"who":"b"}'), command(2, '{"who":"a"}') })
      app:configure ""
      assert.equal("repeated", command(2, '{"who":"b"}'))
    end)

    it("has a digest that does not link equal arguments", function()
      command(1, '{"who":"a"}')
      command(2, '{"who":"a"}')
      assert.equal(2, tonumber(app.db:value "SELECT count(DISTINCT digest) FROM COMMAND_RESULTS"))
    end)

    it("loses its digest in an erasure if the arguments may concern the subject", function()
      local commands = { { '{"who":"ada"}' }, { '{"who":"ada","n":13}' }, { '{"who":"bob"}', "ada" },
        { '{"who":"bob"}' } }
      for n, sent in ipairs(commands) do assert.equal("new", command(n, sent[1], sent[2])) end
      app:ok("run", "--until-idle")
      app:ok("forget", "who=ada")
      assert.equal(1, digests())
      assert.equal("reused", command(4, '{"who":"eve"}'))
      assert.equal("repeated", command(1, '{"who":"ada"}'))
    end)
  end)
end)
