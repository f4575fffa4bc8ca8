--- Finds the event store for `moontide new --from`. host/front/cli/develop/new_from.c calls this module.
local declare_source = require "moontide.declare_source"
local files = require "moontide.adopt_files"
local guess = require "moontide.adopt_guess"
local take = require "moontide.declare_take"

---@class AdoptType
---@field name string
---@field count integer
---@field flawed? integer how many of the rows would become dead letters
---@field flaw? string the reason for one of them
---@field payload string the payload of that row, or else of the first row

---@class AdoptSample
---@field types table<string, AdoptType>
---@field findings string[] see host/store/source/source_inspect.h
---@field no_rule? string why no rule for gaps applies by default
---@field blocks boolean writers draw positions in blocks, which `settle` cannot make up for
---@field omitted? string a table that has further events of this Moontide store

---@class AdoptDatabase
---@field url? string absent if the URL has a password
---@field table? string the value of --table
---@field tables fun(): table<string, table<string, { type?: string }>> the columns of each table in the default schema
---@field sample fun(declaration: table): AdoptSample?

---@class AdoptStore
---@field options table the options of moontide.source
---@field table string the first table
---@field sample AdoptSample

local LAYOUTS = { "message-db", "emmett", "eventsourcing", "axon", "marten", "moontide" }

--- Returns the source options to try.
---@param database AdoptDatabase
---@return table[]
local function candidates(database)
  local tables, list = database.tables(), {}
  for _, name in ipairs(database.table and { database.table } or take.sorted_keys(tables)) do
    local columns = tables[name] or {}
    local prefix = name:upper():find ".EVENT_STORE$" and name:sub(1, -#"EVENT_STORE" - 1)
    if prefix then
      list[#list + 1] = { layout = "moontide", table = name, marks = prefix .. "HIGH_WATER_MARK_STORE",
        counter = prefix .. "EVENT_STORE_GLOBAL_POSITION" }
    elseif columns.notification_id and columns.originator_id then
      list[#list + 1] = { layout = "eventsourcing", table = name }
    end
  end
  for _, layout in ipairs(LAYOUTS) do list[#list + 1] = { layout = layout, table = database.table } end
  return list
end

--- Returns nil if the options do not fit the database. Adds the aggregates' own tables of a Moontide store.
---@param database AdoptDatabase
---@param options table
---@return AdoptStore?
local function open_store(database, options)
  local declaration = { kind = "source", name = "store", file = "", line = 0 }
  -- A declaration fails for a table name that a script could not use either.
  local sample = pcall(declare_source, declaration, options) and database.sample(declaration)
  if not sample then return nil end
  if not sample.omitted or sample.omitted:upper():find "EVENT_STORE$" then
    return { options = options, table = declaration.tables:match "^[^,|]+", sample = sample }
  end
  options.table = {}
  for name in (declaration.tables .. "," .. sample.omitted):gmatch "[^,]+" do table.insert(options.table, name) end
  return open_store(database, options)
end

---@param database AdoptDatabase
---@return AdoptStore[]
local function find_stores(database)
  local stores, seen = {}, {}
  for _, options in ipairs(candidates(database)) do
    local store = open_store(database, options)
    if store and not seen[store.table:lower()] then
      stores[#stores + 1], seen[store.table:lower()] = store, true
    end
  end
  return stores
end

--- Returns the plan, or the reason why there is none and suggestions.
---@param database AdoptDatabase
---@return AdoptPlan|string, string?
return function(database)
  local stores, filled, names = find_stores(database), {}, {}
  for i, store in ipairs(stores) do
    names[i] = ("%s (%s)"):format(store.table, store.options.layout)
    if next(store.sample.types) then filled[#filled + 1] = store end
  end
  if #stores == 1 or #filled == 1 then
    return files(filled[1] or stores[1], database.url)
  elseif #stores > 1 then
    return ("the database has several event stores; choose one with --table: %s"):format(table.concat(names, ", "))
  end
  return ("found no table %swith a known layout (%s); check the URL and the user's privileges, name another table "
    .. "with --table [SCHEMA.]NAME, or declare a moontide.source with its `columns`")
    :format(database.table and database.table .. " " or "", table.concat(LAYOUTS, ", ")),
    guess(database.tables(), database.table)
end
