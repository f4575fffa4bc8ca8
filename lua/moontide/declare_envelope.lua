--- The CloudEvents source and the headers of publishers, routes and outboxes.
local take = require "moontide.declare_take"

local envelope = {}

---@param d table the declaration to fill
---@param source any
---@param headers any the host checks their names and values
function envelope.build(d, source, headers)
  if source ~= nil and (not take.is_text(source, take.NAME_MAX) or source:find "[^!-~]") then
    take.fail(d, 'the message source is %s; it must be a URI reference like "/shop/east"', take.describe(source))
  elseif headers ~= nil and type(headers) ~= "table" then
    take.fail(d, "headers is %s; it must be a table of strings by name", take.describe(headers))
  end
  d.message_source, d.headers = source, headers and next(headers) ~= nil and headers or nil
end

--- Gives each publisher its routes, and refuses outboxes whose ids could collide.
---@param publishers table the list, with the field `outboxes`
---@param consumers table[]
function envelope.check_all(publishers, consumers)
  local named, owners = {}, {}
  for _, publisher in ipairs(publishers) do
    named[publisher.name], publisher.routes = publisher, {}
  end
  for _, d in ipairs(consumers) do
    if d.kind == "route" and named[d.to] then table.insert(named[d.to].routes, d) end
  end
  for _, d in ipairs(publishers.outboxes) do
    for _, target in ipairs(d.publishes) do
      local source = not d.message_source and named[target.to] and named[target.to].message_source
      if source and (owners[source] or d) ~= d then
        take.fail(d, 'would share the source "%s" with outbox "%s", so that equal ids look like duplicates; '
          .. "give it a source of its own", source, owners[source].name)
      elseif source then
        owners[source] = d
      end
    end
  end
end

return envelope
