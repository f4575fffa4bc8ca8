--- Builds the OpenAPI document from the routes and declarations that host/front/http/openapi.c describes.
local json = require "moontide.openapi_json"
local schemas = require "moontide.openapi_schema"

local put, ref = json.put, schemas.ref

---@class moontide.openapi.Document
---@field routes table<string, table> by operation
---@field names table<string, boolean> reserved
---@field schemas table
---@field paths table
local Document = {}
Document.__index = Document

--- A route, or a form of it with some path parameters filled in. `body` and `result` name schemas.
---@alias moontide.openapi.Form { id: string?, summary: string?, body: string?, result: string? }

--- Adds a number to a name that is taken. Names that differ only in case or punctuation clash, as in generated code.
---@param name string
---@return string
function Document:reserve(name)
  local tried, n = name, 1
  while true do
    local key = tried:gsub("%W", ""):lower():gsub("^%d", "n%0")
    if not self.names[key] then
      self.names[key] = true
      return tried
    end
    n = n + 1
    tried = name .. n
  end
end

--- Adds a schema under the PascalCase form of the words, and returns that name.
---@param words string
---@param schema table
---@return string
function Document:schema(words, schema)
  local name = self:reserve((words:gsub("%f[%w]%l", string.upper):gsub("%W", ""):gsub("^%d", "N%0")))
  put(self.schemas, name, schema)
  return name
end

---@param route table
---@param form moontide.openapi.Form
---@return table
local function responses(route, form)
  local ok = { description = "OK", content = {} }
  if route.result then
    ok.content["application/json"] = { schema = form.result and ref(form.result) or schemas.shape(route.result) }
    -- A generator would merge a second media type into the type of the JSON result, so only the description names it.
    if route.produces then ok.description = ("OK; %s if the Accept header asks for it"):format(route.produces) end
  elseif route.produces then
    ok.content[route.produces] = { schema = { type = "string" } }
  end
  if route.has_position then ok.headers = { ["Moontide-Position"] = { schema = { type = "string" } } } end
  if route.name == "events.list" then
    ok.headers = { ["Moontide-Archived"] = { schema = { type = "string" },
      description = "true if server-sent events may lack archived events; a page has the member archived instead" } }
  end
  return { ["200"] = ok, default = { ["$ref"] = "#/components/responses/Problem" } }
end

---@param route table
---@param path string
---@param form moontide.openapi.Form
---@return table
function Document:operation(route, path, form)
  local operation = { operationId = form.id and self:reserve(form.id) or route.name,
    summary = form.summary or route.doc, tags = { route.name:match "^[^.]*" }, security = json.list(),
    parameters = json.list(), responses = responses(route, form) }
  local arguments = { type = "object", properties = json.map(), required = json.list(), additionalProperties = false }
  local function add(param, place)
    table.insert(operation.parameters, { name = param.name, ["in"] = place,
      required = param.required or place == "path", schema = schemas.param(param) })
  end
  for i, scope in ipairs(route.scopes) do operation.security[i] = { token = { scope } } end
  for _, param in ipairs(route.params) do
    local placeholder = "{" .. param.name .. "}"
    if route.path:find(placeholder, 1, true) then
      if path:find(placeholder, 1, true) then add(param, "path") end
    elseif route.method == "POST" and not route.body then
      put(arguments.properties, param.name, schemas.param(param))
      if param.required then table.insert(arguments.required, param.name) end
    else
      add(param, "query")
    end
  end
  if route.ticket then add(route.ticket, "query") end
  for _, header in ipairs(route.headers) do add(header, "header") end
  if route.method == "POST" then
    local schema = form.body and ref(form.body) or route.body and json.raw(route.body) or arguments
    operation.requestBody = { required = true, content = { ["application/json"] = { schema = schema } } }
  end
  return operation
end

---@param text string
---@return string
local function segment(text)
  return (text:gsub("[^%w._~-]", function(character) return ("%%%02X"):format(character:byte()) end))
end

--- Adds the route of an operation with some path parameters filled in.
---@param name string
---@param values table<string, string>
---@param form moontide.openapi.Form
---@return table operation
function Document:form(name, values, form)
  local route = self.routes[name]
  local path = route.path:gsub("{(%w+)}", function(param) return values[param] and segment(values[param]) end)
  local operation = self:operation(route, path, form)
  put(self.paths, path, { [route.method:lower()] = operation })
  return operation
end

---@param owner table
---@param name string
---@param args table
function Document:command(owner, name, args)
  local body = args.name
    and self:schema(("%s %s args"):format(owner.name, name), schemas.record(args.fields, args.extra_fields))
  if owner.decides then
    self:form("decisions.run", { decision = owner.name },
      { id = ("decisions.%s.run"):format(owner.name), summary = "Run the decision " .. owner.name, body = body })
  else
    self:form("commands.run", { aggregate = owner.name, name = name }, { body = body,
      id = ("commands.%s.%s"):format(owner.name, name),
      summary = ("Run the command %s of %s"):format(name, owner.name) })
  end
end

--- Adds the commands of an aggregate, or a decision.
---@param owner table
function Document:commands(owner)
  local internal = {}
  for _, name in ipairs(owner.internal) do internal[name] = true end
  for i, name in ipairs(owner.commands) do
    if not internal[name] then self:command(owner, name, owner.arguments[i]) end
  end
end

---@param projection table
function Document:projection(projection)
  local name, fields = projection.name, projection.fields
  local values = { projection = name }
  if fields then
    -- A state may have members besides the declared fields.
    local state = #fields > 0 and self:schema(name .. " state", schemas.record(fields, true)) or "any"
    local one = self:schema(name .. " read model",
      schemas.shape { "key", "state", "position", key = "string", state = state, position = "integer" })
    local page = self:schema(name .. " page",
      schemas.shape { "read_models", "cursor", "total?", read_models = { one }, cursor = "string|null",
        ["total?"] = "integer" })
    self:form("read-models.show", values,
      { id = ("read-models.%s.show"):format(name), summary = "Read one read model of " .. name, result = one })
    self:form("read-models.list", values,
      { id = ("read-models.%s.list"):format(name), summary = "List the read models of " .. name, result = page })
  end
  self:form("projections.wait", values,
    { id = ("projections.%s.wait"):format(name), summary = ("Wait until %s has applied a position"):format(name) })
end

--- A query returns only declared members, and text of any length.
---@param fields table[]
---@return table[] fields
local function as_returned(fields)
  for _, field in ipairs(fields) do
    field.max, field.extra_fields = 0, false
    as_returned(field.fields)
  end
  return fields
end

---@param query table
function Document:query(query)
  local name = query.name
  local row = self:schema(name .. " row", schemas.record(as_returned(query.fields), false))
  local result = self:schema(name .. " result",
    schemas.shape { "rows", "truncated", "behind?", rows = { row }, truncated = "boolean",
      ["behind?"] = { "ListenerBehind" } })
  local operation = self:form("queries.run", { query = name },
    { id = ("queries.%s.run"):format(name), summary = "Run the query " .. name, result = result })
  for i, arg in ipairs(query.args) do
    local required = not arg.optional
    arg.optional = false -- a URL has no null
    table.insert(operation.parameters, i,
      { name = arg.name, ["in"] = "query", required = required, schema = schemas.field(arg) })
  end
end

local NAME = { type = "string", minLength = 1, maxLength = 255 }
local TIME = { type = "string", format = "date-time" }

--- The bodies of the two routes that write events. The members are pairs of a name and a schema.
local WRITERS = {
  { name = "emit", schema = "NewCapturedEvent", required = {},
    { "key", NAME }, { "unique", NAME }, { "after", { type = { "string", "number" } } }, { "at", TIME },
    { "replace", { type = "boolean" } }, { "priority", { type = "integer" } } },
  { name = "append", schema = "NewEvent", required = { "aggregate_type", "aggregate_id" },
    { "aggregate_type", NAME }, { "aggregate_id", NAME }, { "expected", { anyOf = {
      { type = "integer", format = "int64", minimum = -1 }, { type = "string", enum = { "any", "none" } } } } } },
}

--- openapi-python-client drops the operations whose body is an `anyOf` of one reference.
---@param list table[]
---@return table
local function one_of(list) return #list == 1 and list[1] or { anyOf = list } end

--- Adds an alternative for the body of a writer, and returns the reference to it.
---@param writer table
---@param name string
---@param members table[] the type, the payload and any revision
---@param needs_revision? boolean
---@return table
function Document:event_form(writer, name, members, needs_revision)
  local properties, required = json.map(), { unpack(writer.required) }
  local common = { { "metadata", schemas.shape "object" }, { "id", { type = "string" } }, { "occurred_at", TIME } }
  for _, list in ipairs { writer, members, common } do
    for _, member in ipairs(list) do put(properties, member[1], member[2]) end
  end
  for _, member in ipairs { "type", "payload", needs_revision and "revision" or nil } do
    required[#required + 1] = member
  end
  return ref(self:schema(writer.name .. " " .. name,
    { type = "object", additionalProperties = false, required = required, properties = properties }))
end

---@param types table[]
---@param undeclared string[] the types that are only handled
function Document:events(types, undeclared)
  local forms, stored = { emit = {}, append = {} }, {}
  for _, t in ipairs(types) do
    local kind = { type = "string", const = t.name }
    local payload = ref(self:schema(t.name .. " payload", t.fields and schemas.record(t.fields, t.extra_fields) or {}))
    for _, writer in ipairs(t.typed and { WRITERS[1] } or WRITERS) do
      table.insert(forms[writer.name], self:event_form(writer, t.name, { { "type", kind }, { "payload", payload } }))
    end
    if not t.typed then
      local properties = json.map()
      put(properties, "type", kind)
      put(properties, "payload", payload)
      put(properties, "revision", { type = "integer", const = t.revision })
      stored[#stored + 1] = ref(self:schema(t.name .. " event",
        { type = "object", required = { "type", "revision", "payload" }, properties = properties }))
    end
  end
  for _, writer in ipairs { WRITERS[2], WRITERS[1] } do
    local list = forms[writer.name]
    if #types > 0 and #undeclared > 0 then
      list[#list + 1] = self:event_form(writer, "undeclared",
        { { "type", { type = "string", enum = undeclared } }, { "payload", {} } })
    end
    -- A type checker accepts an event if any alternative fits. An alternative for all types would therefore hide a
    -- misspelt type or payload, so it requires a revision once the application declares event types.
    list[#list + 1] = self:event_form(writer, "any",
      { { "type", NAME }, { "payload", {} }, { "revision", { type = "integer", minimum = 0 } } }, #types > 0)
    put(self.schemas, writer.schema, one_of(list))
  end
  if #stored > 0 then put(self.schemas, "DeclaredEvent", one_of(stored)) end
end

--- The types that the application handles without declaring them.
---@param api table
---@return string[]
local function undeclared_types(api)
  local seen, names = { ["*"] = true }, {}
  for _, t in ipairs(api.event_types) do seen[t.name] = true end
  for _, list in ipairs { api.aggregates, api.consumers } do
    for _, declaration in ipairs(list) do
      for _, name in ipairs(declaration.types) do
        if not seen[name] then names[#names + 1] = name end
        seen[name] = true
      end
    end
  end
  return names
end

local APPLICATION_SCOPES = {
  write = true, ["read-models"] = true, queries = true, events = true, history = true, forget = true,
}

---@param route table
---@return boolean
local function serves_application(route)
  for _, scope in ipairs(route.scopes) do
    if APPLICATION_SCOPES[scope] then return true end
  end
  return false
end

--- Removes the host's own schemas to which nothing refers.
---@param shapes table<string, any> these schemas, by name
function Document:prune(shapes)
  local by_name, used = {}, { Problem = true }
  local function follow(value)
    for name in json.encode(value):gmatch '"#/components/schemas/(%w+)"' do
      if not used[name] then
        used[name] = true
        follow(by_name[name])
      end
    end
  end
  for _, member in ipairs(self.schemas) do by_name[member[1]] = member[2] end
  follow(self.paths)
  for i = #self.schemas, 1, -1 do
    local name = self.schemas[i][1]
    if shapes[name] and not used[name] then table.remove(self.schemas, i) end
  end
end

---@param api table
---@return string
return function(api)
  local document = setmetatable({ routes = {}, names = {}, schemas = json.map ",\n", paths = json.map ",\n" }, Document)
  for i, word in ipairs(api.problems) do api.problems[i] = api.problem_prefix .. word end
  document:schema("ProblemType", { type = "string", enum = api.problems })
  for _, name in ipairs(api.shapes) do document:schema(name, schemas.shape(api.shapes[name])) end
  local methods = {}
  for _, route in ipairs(api.routes) do
    document.routes[route.name] = document.routes[route.name] or route
    if not api.for_application or serves_application(route) then
      if not methods[route.path] then
        methods[route.path] = {}
        put(document.paths, route.path, methods[route.path])
      end
      methods[route.path][route.method:lower()] = document:operation(route, route.path, {})
    end
  end
  for _, name in ipairs { "NewEvent", "NewCapturedEvent", "DeclaredEvent" } do document:reserve(name) end
  for _, owner in ipairs(api.aggregates) do document:commands(owner) end
  for _, consumer in ipairs(api.consumers) do
    if consumer.projects then document:projection(consumer) end
  end
  for _, query in ipairs(api.queries) do document:query(query) end
  document:events(api.event_types, undeclared_types(api))
  if api.for_application then document:prune(api.shapes) end
  return json.encode {
    openapi = "3.1.0", info = { title = "Moontide", version = api.version }, servers = { { url = api.url } },
    components = {
      securitySchemes = { token = { type = "http", scheme = "bearer" } },
      responses = { Problem = { description = "An RFC 9457 problem document",
        content = { ["application/problem+json"] = { schema = ref "Problem" } } } },
      schemas = document.schemas,
    },
    paths = document.paths,
  } .. "\n"
end
