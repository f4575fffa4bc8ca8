--- Composes the files and the report of `moontide new --from`. They contain the store's event types and field names,
--- but no values, because the files are likely to be committed.
local moontide = require "moontide"
local take = require "moontide.declare_take"

---@class AdoptPlan
---@field [integer] { path: string, text: string }
---@field summary string
---@field json string
---@field warnings string
---@field next string

local TYPES_SHOWN, LINE_MAX = 10, 120

local CONFIGURATION = [[
-- Application settings. `moontide check` prints every setting, including the defaults.
return {
  -- Checkpoints and read models go here. DATABASE_URL and --database override it.
  database = "sqlite:moontide.db",
  -- Moontide only reads this database.
  databases = { store = @url },
  scripts = "handlers",
  strict = true, -- declared values arrive in one form, and null as nil
  test = {
    scratch = true, -- specs never write to the file in DATABASE_URL
    unique = true, -- testing.project enforces unique fields
    chain_deadlines = true, -- host:advance fires each deadline at its time
  },
}
]]

local HANDLER = [[
-- One read model per stream: how many events it has, and the type of the last one.
local moontide = require "moontide"
local t = moontide.types

local function count(stream, event)
  stream.events = stream.events + 1
  stream.last_type = event.type
end

return {
  moontide.source "store" {
    database = "store",
@options  },

  moontide.projection "streams" {
    source = "table:store",

    -- Columns of the query table `streams`; the state may hold more.
    fields = { events = t.integer(), last_type = t.text() },

    initial = function() return { events = 0 } end,

    on = {
@handlers      ["*"] = count, -- every other type
    },
  },
}
]]

local SETTLE = [[
    -- Choose a time above that of the writers' longest transaction. A later commit becomes a dead letter.
    settle = "5s",
]]

local MAP_XML = [[
    -- Handlers need JSON or tables. Extract the values that they need from the XML here.
    map = function(row)
      return row.payload:find "^%s*<" and { payload = { xml = row.payload } } or {}
    end,
]]

local MAP_BYTES = [[
    -- Handlers need JSON or tables. Decode the store's format here.
    map = function(row)
      if pcall(moontide.json.decode, row.payload) then return {} end
      return { payload = { base64 = moontide.base64.encode(row.payload) } }
    end,
]]

local SPEC = [[
local moontide = require "moontide"
local testing = require "moontide.testing"

describe("streams", function()
  local host

  before_each(function()
    host = testing.host { database = testing.database() } -- with an empty stand-in for the store
  end)

  after_each(function()
    host:close()
  end)

  it("count their own events", function()
    host:insert("store", "stream-1", {
      moontide.event(@first, {}),
      moontide.event(@second, {}),
    })
    host:insert("store", "stream-2", { moontide.event(@first, {}) })
    host:run()

    assert.same({ events = 2, last_type = @second }, host:read("streams", "stream-1"))
    assert.equal(1, host:read("streams", "stream-2").events)
  end)
end)
]]

local README = [[
# Read models of an existing event store

Moontide reads the table `@table` (layout `@layout`) and never writes to it. `SOURCE_URL` names its database.

    moontide test                           # run the specs in spec/
    moontide run --until-idle               # apply the store's events
    moontide read streams                   # show the read models
    moontide events --topic table:store     # show the events as handlers see them
    moontide status                         # show progress and problems

Next steps:

* `handlers/streams.lua` declares the source and the projection. After a change, run `moontide rebuild streams`.
* `moontide run` applies new events until it receives SIGTERM.
* `moontide.conf.lua` chooses the database of the read models.
]]

--- Returns a Lua literal on one line, which is also safe to print on a terminal.
---@param text string
---@return string
local function quote(text)
  return (("%q"):format(text):gsub("\n", "n"):gsub("\194([\128-\159])", function(c) return "\\194\\" .. c:byte() end))
end

---@param template string
---@param values table<string, string>
---@return string
local function fill(template, values)
  return (template:gsub("@(%l+)", values))
end

--- Returns the types, the commonest first, and the number of events.
---@param sample AdoptSample
---@return AdoptType[], integer
local function ranked_types(sample)
  local types, total = {}, 0
  for name, found in pairs(sample.types) do
    found.name, types[#types + 1], total = name, found, total + found.count
  end
  table.sort(types, function(a, b) return a.count > b.count or a.count == b.count and a.name < b.name end)
  return types, total
end

--- Returns the entry of `on`, with as many of the payload's field names as fit on the line.
---@param found AdoptType
---@return string
local function handler_line(found)
  local line, separator = ("      [%s] = count,"):format(quote(found.name)), " -- payload: "
  local good, payload = pcall(moontide.json.decode, found.payload)
  local is_object = good and type(payload) == "table" and found.payload:find "^%s*{"
  for _, name in ipairs(is_object and take.sorted_keys(payload) or {}) do
    if take.is_identifier(name) and #line + #separator + #name <= LINE_MAX then
      line, separator = line .. separator .. name, ", "
    end
  end
  return line .. "\n"
end

--- Returns the `map` that the payloads need, and a warning. A few invalid payloads are not a format.
---@param types AdoptType[]
---@param total integer
---@return string?, string?
local function converter(types, total)
  local flawed, not_json, flaw = 0, 0, nil
  for _, found in ipairs(types) do
    if found.flaw and found.flaw:find "payload is not JSON" then
      if found.payload:find '^"%s*<' then return MAP_XML, "the payloads are XML; complete `map`" end
      not_json = not_json + found.flawed
    end
    flawed, flaw = flawed + (found.flawed or 0), flaw or found.flaw
  end
  if not_json > total / 2 then return MAP_BYTES, "the payloads are not JSON; complete `map`" end
  return nil, flaw and ("%d of these events will become dead letters, for example because %s"):format(flawed, flaw)
end

---@param options table
---@return string
local function option_lines(options)
  local lines = {}
  for _, key in ipairs { "layout", "table", "marks", "counter" } do
    local values = {}
    for i, value in ipairs(type(options[key]) == "table" and options[key] or { options[key] }) do
      values[i] = quote(value)
    end
    if #values > 0 then
      lines[#lines + 1] = (#values > 1 and "    %s = { %s },\n" or "    %s = %s,\n")
        :format(key, table.concat(values, ", "))
    end
  end
  return table.concat(lines)
end

---@param store AdoptStore
---@param problem string?
---@return string[]
local function warnings_of(store, problem)
  local sample, warnings = store.sample, moontide.array { problem }
  for _, finding in ipairs(sample.findings) do warnings[#warnings + 1] = finding end
  if sample.no_rule and sample.blocks then
    warnings[#warnings + 1] = "the source is refused until then; a rule for gaps is safe only with a single writer"
  elseif sample.no_rule and store.options.layout ~= "moontide" then
    warnings[#warnings + 1] = ('%s; the source has settle = "5s", which must exceed the writers\' longest transaction')
      :format(sample.no_rule:match "^[^;]*")
  end
  if (os.getenv "DATABASE_URL" or "") ~= "" then
    warnings[#warnings + 1] = "DATABASE_URL is set, so Moontide will create its own tables in that database; "
      .. "unset it to use moontide.db"
  end
  return warnings
end

---@param store AdoptStore
---@param url string? absent if the URL has a password
---@return AdoptPlan
return function(store, url)
  local layout = store.options.layout
  local types, total = ranked_types(store.sample)
  local map, problem = converter(types, total)
  local warnings = warnings_of(store, problem)
  local shown, handlers = moontide.array {}, {}
  local summary = { ("Found %s with the layout %s. %s\n"):format(store.table, layout,
    total == 0 and "It has no events yet." or ("The commonest types of its last %d events:"):format(total)) }
  for i = 1, math.min(#types, TYPES_SHOWN) do
    shown[i] = { type = types[i].name, count = types[i].count }
    summary[i + 1] = ("%7d  %s\n"):format(types[i].count, quote(types[i].name):sub(2, -2))
    handlers[i] = types[i].name ~= "*" and handler_line(types[i]) or ""
  end
  local first = types[1] and types[1].name or "Opened"
  local settles = store.sample.no_rule and not store.sample.blocks and layout ~= "moontide"
  local values = {
    url = url and ('env("SOURCE_URL", %s)'):format(quote(url)) or 'env "SOURCE_URL"',
    options = option_lines(store.options) .. (settles and SETTLE or "") .. (map or ""),
    handlers = table.concat(handlers),
    first = quote(first),
    second = quote(types[2] and types[2].name or first),
    table = store.table,
    layout = layout,
  }
  return {
    { path = "moontide.conf.lua", text = fill(CONFIGURATION, values) },
    { path = "handlers/streams.lua", text = fill(HANDLER, values) },
    { path = "spec/streams_spec.lua", text = fill(SPEC, values) },
    { path = "README.md", text = fill(README, values) },
    summary = table.concat(summary) .. "\n",
    json = moontide.json.encode { layout = layout, table = store.table, sampled = total, types = shown,
      warnings = warnings },
    warnings = #warnings > 0 and "warning: " .. table.concat(warnings, "\nwarning: ") .. "\n" or "",
    next = (url and "" or "  export SOURCE_URL=...   # the URL has a password, so it is not stored\n")
      .. "  moontide test\n  moontide run --until-idle\n  moontide read streams\n",
  }
end
