-- Each type's edges and generated values, from an HTTP request to an indexed column and back.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local mime = require "mime"
local seeded = require "spec.support.seeded"

local json, random = application.json, seeded.new()
local GENERATED = 12

local function several(count, draw)
  local parts = {}
  for i = 1, count do parts[i] = draw() end
  return table.concat(parts)
end

local function pick(list) return list[random(#list)] end
local function digits(count) return several(count, function() return random(10) - 1 end) end
local function bytes(count) return several(count, function() return string.char(random(256) - 1) end) end
local function hex(text) return (text:gsub(".", function(c) return ("%02x"):format(c:byte()) end)) end
local function date() return ("%04d-%02d-%02d"):format(pick { 0, 1582, 9999, random(9999) }, random(12), random(28)) end
local function clock() return ("%02d:%02d:%02d"):format(random(24) - 1, random(60) - 1, random(60) - 1) end

-- A value is its JSON, and the usual text of its column.
local function text(sent, stored) return { json.encode(sent), stored or sent } end
local function plain(sent, stored) return { sent, stored or sent } end
local function binary(data) return text(mime.b64(data) or "", hex(data)) end

local function decimal(precision, scale)
  local top = ("9"):rep(precision - scale) .. "." .. ("9"):rep(scale)
  return { kind = "decimal", type = ("t.decimal(%d, %d, OPTIONS)"):format(precision, scale), scale = scale,
    edges = { text(top), text("-" .. top), text("-0.0", "0"), text("+007.5", "7.5"),
      text("0." .. ("0"):rep(scale - 1) .. "1") },
    draw = function() return text(pick { "", "-" } .. "1" .. digits(random(precision - scale) - 1) .. "."
      .. digits(random(scale))) end,
    refused = { '"1' .. top .. '"', '"' .. top .. '1"', '"1e2"', "1" } }
end

local TYPES = {
  { kind = "text",
    edges = { text "", text " ", text "a", text "a ", text "A", text "null", text "\1\127\\%_'\"", text "\239\191\191",
      text(("\244\143\191\191"):rep(255)) },
    draw = function()
      return text(several(random(255), function() return pick { "x", " ", "é", "€", "😀", "\n" } end))
    end,
    refused = { [["\ud800"]], "1" } },
  { kind = "integer",
    edges = { plain "9223372036854775807", plain "-9223372036854775808", plain "9007199254740992",
      plain "9007199254740993", plain "-9007199254740993", plain("-0", "0"), plain("1e3", "1000"), plain("7.0", "7") },
    draw = function() return plain(pick { "", "-" } .. random(8) .. digits(random(15) + 3)) end,
    refused = { "9223372036854775808", "-9223372036854775809", "0.5", "1e19", '"1"' } },
  { kind = "double",
    edges = { plain "1.7976931348623157e308", plain "-1.7976931348623157e308", plain "5e-324", plain "-0.0",
      plain "2.2250738585072014e-308", plain "0.1", plain("9007199254740993", "9007199254740992"),
      plain("100000000000000000", "1e17"), plain("18446744073709551616", "1.8446744073709552e19") },
    draw = function()
      return plain(("%s%d.%se%d"):format(pick { "", "-" }, random(9), digits(20), random(600) - 300))
    end,
    refused = { "1e309", '"1"' } },
  decimal(18, 4),
  { kind = "boolean", edges = { plain "true", plain "false" }, refused = { "0", '"true"' } },
  { kind = "date",
    edges = { text "0000-01-01", text "0000-12-31", text "0001-01-01", text "1582-10-10", text "2024-02-29",
      text "9999-12-31" },
    draw = function() return text(date()) end,
    refused = { '"0000-00-00"', '"0000-02-29"', '"1900-02-29"', '"10000-01-01"', '"infinity"' } },
  { kind = "time",
    edges = { text "00:00:00", text("23:59:59.999999999", "23:59:59.999999"), text("12:00:00.500", "12:00:00.5") },
    draw = function()
      local stored = clock() .. "." .. digits(5) .. random(9)
      return text(stored .. digits(random(4) - 1), stored)
    end,
    refused = { '"24:00:00"', '"23:59:60"', '"12:00:00.0000000001"' } },
  { kind = "timestamp",
    edges = { text "0000-01-01T00:00:00.000000Z", text "1582-10-10T00:00:00.000000Z",
      text("9999-12-31T23:59:59.999999999Z", "9999-12-31T23:59:59.999999Z"),
      text("1969-12-31T23:59:59.9999999Z", "1969-12-31T23:59:59.999999Z"),
      text("0001-01-01 00:00:00+01", "0000-12-31T23:00:00.000000Z"),
      text("2038-01-19T00:00:00-2359", "2038-01-19T23:59:00.000000Z") },
    draw = function()
      local start = date() .. "T" .. clock() .. "." .. digits(6)
      return text(start .. digits(random(4) - 1) .. pick { "Z", "+00:00", "-00" }, start .. "Z")
    end,
    refused = { '"0000-01-01T00:00:00+01:00"', '"9999-12-31T23:59:59-01:00"', '"0000-03-01T00:00:00+01:00"',
      '"2016-12-31T23:59:60Z"' } },
  { kind = "uuid",
    edges = { text "00000000-0000-0000-0000-000000000000",
      text("FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF", "ffffffff-ffff-ffff-ffff-ffffffffffff") },
    draw = function()
      local id = ("%s-%s-%s-%s-%s"):format(hex(bytes(4)), hex(bytes(2)), hex(bytes(2)), hex(bytes(2)), hex(bytes(6)))
      return text(pick { id, id:upper() }, id)
    end,
    refused = { '"00000000000000000000000000000000"' } },
  { kind = "enum", type = [[t.enum({ "a", "a ", "A", ("€"):rep(255) }, OPTIONS)]],
    edges = { text "a", text "a ", text "A", text(("€"):rep(255)) }, refused = { '"b"' } },
  { kind = "bytes",
    edges = { binary "", binary "\0", binary "\0\0", binary " ", binary(bytes(200000)), binary(("x"):rep(4000) .. "a"),
      binary(("x"):rep(4000) .. "b") },
    draw = function() return binary(bytes(pick { 3, 2700, 8200 } + random(100))) end,
    refused = { '"A"', '"AA-_"' } },
}

local DECLARATIONS = [[
  moontide.event_type "SetN" { fields = { v = TYPE } },
  moontide.aggregate "valueN" { apply = { SetN = function() end }, commands = {
    set = { args = { v = TYPE }, run = function(_, args) return moontide.event("SetN", args) end } } },
  moontide.projection "valuesN" { fields = { v = TYPE, u = UNIQUE }, on = {
    SetN = function(_, event) return { v = event.payload.v, u = event.payload.v } end } },
]]

local function values_of(case)
  local values, seen = {}, {}
  for i = 1, #case.edges + (case.draw and GENERATED or 0) do
    local value = case.edges[i] or case.draw()
    if not seen[value[2]] then values[#values + 1] = value end
    seen[value[2]] = true
  end
  return values
end

dialect.each(function(database)
  describe("a declared value (seed " .. seeded.seed .. ")", function()
    local app, api
    local types = { unpack(TYPES) }
    if database.name ~= "sqlite" then types[#types + 1] = decimal(65, 30) end

    setup(function()
      local script = 'local moontide = require "moontide"\nlocal t = moontide.types\nreturn {\n'
      for i, case in ipairs(types) do
        local declared = case.type or "t." .. case.kind .. "(OPTIONS)"
        script = script .. DECLARATIONS:gsub("UNIQUE", (declared:gsub("OPTIONS", "{ unique = true }")))
          :gsub("TYPE", (declared:gsub("OPTIONS", "{}"))):gsub("(%l)N", "%1" .. i)
      end
      app = application.new { database = database, handlers = { ["spec.lua"] = script .. "}" } }
      api = http.serve(app)
    end)

    teardown(function()
      local stopped, problem = pcall(api.stop, api)
      app:close()
      assert(stopped, problem)
    end)

    for i, case in ipairs(types) do
      local function set(key, value)
        return api:post(("/v1/commands/value%d/%s/set"):format(i, key), '{"v":' .. value .. "}")
      end
      local function read(query) return api:get("/v1/read-models/values" .. i .. query) end

      it("of type " .. (case.type or case.kind) .. " is refused at once, or stored and found", function()
        local values, position = values_of(case), nil
        for at = database.name == "hsqldb" and #values or 0, 1, -1 do -- its calendar lacks these days
          if values[at][2]:find "^0000%-" or values[at][2]:find "^1582%-10%-" then table.remove(values, at) end
        end
        for _, value in ipairs(case.refused) do assert.equal(400, set("bad", value).code, value) end
        for key, value in ipairs(values) do
          local response = set("k" .. key, value[1])
          assert.equal(200, response.code, response.body)
          position = response.headers["moontide-position"]
        end
        local all = read("?timeout=20s&wait=" .. position)
        assert.equal(#values, #assert(all.json.read_models, all.body .. api.host:err()))

        for key, value in ipairs(values) do
          local shown, sent = value[1]:sub(1, 60), json.decode(value[case.kind == "double" and 2 or 1])
          assert.same(sent, read("/k" .. key).json.state.v, shown)
          local literal = database:literal(case.kind, value[2], case.scale)
          assert.same({ { id = "k" .. key } }, app.db:query(
            ("SELECT read_model_id AS id FROM values%d WHERE v = %s AND u = v"):format(i, literal)), shown)
          if #value[1] < 1100 and sent ~= "" and sent ~= "null" then
            local found = read("?where=v=" .. http.escape(type(sent) == "string" and sent or value[2]))
            assert.equal(1, #assert(found.json.read_models, found.body), shown)
            assert.equal("k" .. key, found.json.read_models[1].key, shown)
          end
        end

        -- A cursor holds the last value, so long bytes do not fit in a URL.
        local paged, count, cursor = {}, 0, ""
        while cursor and count <= #values do
          local page = read("?limit=1&order=" .. (case.kind == "bytes" and "key" or "v") .. cursor)
          for _, model in ipairs((assert(page.json.read_models, page.body))) do
            assert.is_nil(paged[model.key])
            paged[model.key], count = true, count + 1
          end
          cursor = type(page.json.cursor) == "string" and "&cursor=" .. page.json.cursor
        end
        assert.equal(#values, count)
        assert.matches(#values .. " unchanged", app:ok("diff", "values" .. i), 1, true)
      end)
    end
  end)
end)
