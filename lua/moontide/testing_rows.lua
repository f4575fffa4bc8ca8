--- Reads stored data for the testing kit, in the shapes that the kit documents.
local moontide = require "moontide"

local rows = {}

--- The largest limit of a list operation.
rows.ALL = 2147483647

--- Runs an operation. Returns nil if its subject does not exist.
---@param host table
---@param name string
---@param args table
---@return any
function rows.call(host, name, args)
  local text = host.core:call(name, args, true)
  return text and moontide.json.decode(text)
end

--- Copies the fields of each item, leaving out nulls. "a=b" names field b as a.
---@param items table[]
---@param fields string
---@return table[]
function rows.pick(items, fields)
  local list = {}
  for i, item in ipairs(items) do
    list[i] = {}
    for name, from in fields:gmatch "([%w_]+)=?([%w_]*)" do
      local value = item[from ~= "" and from or name]
      if value ~= moontide.null then list[i][name] = value end
    end
  end
  return list
end

--- All events that match the arguments of events.list. An emitted type may be a typed event.
---@param host table
---@param args table
---@return table[]
function rows.events(host, args)
  local typed = args.topic == "event-capture" and args.type
    and rows.call(host, "jobs.events", { type = args.type, limit = rows.ALL })
  if typed then return typed.events end
  local list = {}
  args.limit = rows.ALL
  repeat
    local page = rows.call(host, "events.list", args)
    for _, event in ipairs(page.events) do list[#list + 1] = event end
    args.after = page.next
  until not page.more
  return list
end

return rows
