-- The OpenAPI document. scripts/client-check tries it with real client generators.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local moontide = require "moontide"
local process = require "spec.support.process"
local troubled = require "spec.support.troubled"

local function kind_of(value)
  if value == moontide.null then return "null" end
  if type(value) == "table" then return moontide.json.encode(value):sub(1, 1) == "[" and "array" or "object" end
  return type(value) == "cdata" and "number" or type(value)
end

-- Returns the first difference between a value and its schema. Unlike in JSON Schema, an undescribed member counts.
local function misfit(document, schema, value, path)
  if schema["$ref"] then schema = document.components.schemas[schema["$ref"]:match "%w+$"] end
  if schema.anyOf then return value ~= moontide.null and misfit(document, schema.anyOf[1], value, path) or nil end
  if not schema.type then return nil end
  local kind, kinds = kind_of(value), type(schema.type) == "table" and table.concat(schema.type, " ") or schema.type
  if not kinds:gsub("integer", "number"):find(kind) then return ("%s is %s, not %s"):format(path, kind, kinds) end
  for _, name in ipairs(kind == "object" and schema.required or {}) do
    if value[name] == nil then return ("%s.%s is missing"):format(path, name) end
  end
  for name, member in pairs(type(value) == "table" and value or {}) do
    local inner = schema.items or (schema.properties or {})[name] or schema.additionalProperties
    local found = not inner and ("%s.%s is not described"):format(path, name)
      or inner ~= true and misfit(document, inner, member, path .. "." .. name)
    if found then return found end
  end
end

dialect.only("sqlite", function(database)
  it("omits the operator routes and their schemas for an application", function()
    local app, api = troubled.serve(database)
    finally(function() app:close() end)
    local text = app:ok("openapi", "--application")
    local whole, part = api:get("/openapi.json").json, application.json.decode(text)
    assert.same(part, api:get("/openapi.json?application=true").json)
    for path, methods in pairs(part.paths) do assert.same(whole.paths[path], methods) end
    for name in text:gmatch '"#/components/schemas/(%w+)"' do assert.is_table(part.components.schemas[name], name) end
    for path, wanted in pairs { ["/v1/events"] = true, ["/v1/read-models/orders"] = true, ["/v1/status"] = false,
      ["/v1/commands/{aggregate}/{id}/{name}"] = true, ["/v1/jobs"] = false, ["/v1/jobs/retry"] = false } do
      assert.same({ true, wanted }, { whole.paths[path] ~= nil, part.paths[path] ~= nil }, path)
    end
    assert.same({ true, false }, { whole.components.schemas.Job ~= nil, part.components.schemas.Job ~= nil })
  end)

  it("describes the result of every operation", function()
    local app, api = troubled.serve(database)
    finally(function() app:close() end)
    local document, wrong, checked = api:get("/openapi.json").json, {}, 0
    assert.same(application.json.decode(app:ok "openapi"), document)
    local values = { consumer = "broken", projection = "orders", key = "Key-1", type = "payment", id = "Key-1",
      at = "1000", aggregate = "order", name = "place", topic = "orders" }
    local queries = {
      ["dead-letters.show"] = "all=true", ["deadlines.show"] = "all=true", ["jobs.events"] = "type=Noted",
      ["jobs.show"] = "id=" .. api:get("/v1/jobs").json.jobs[1].id,
      ["outbox.show"] = "id=" .. api:get("/v1/outbox").json.messages[1].id,
      ["inbox.show"] = "id=" .. api:get("/v1/inbox").json.dead_letters[1].id,
      ["scripts.source"] = "file=handlers/spec.lua", ["sagas.delete"] = "force=true",
      ["events.append"] = "", ["events.emit"] = "",
    }
    local bodies = { ["events.emit"] = { type = "Noted", payload = { n = 1 } },
      ["events.append"] = { aggregate_type = "order", aggregate_id = "B", type = "Placed", payload = 1 } }
    local required = { position = 1, listener = "notes", publisher = "mail", inbox = "hooks" }
    -- Operations change each other's results, and the order of pairs differs between runs.
    local patterns = {}
    for pattern in pairs(document.paths) do patterns[#patterns + 1] = pattern end
    table.sort(patterns)
    for _, method in ipairs { "get", "post" } do
      for _, pattern in ipairs(patterns) do
        local operation = document.paths[pattern][method]
        local content = operation and operation.responses["200"].content
        if content and not next(content) then wrong[#wrong + 1] = operation.operationId .. " has no result" end
        if content and content["application/json"] then
          local id, body = operation.operationId, {}
          local arguments = operation.requestBody and operation.requestBody.content["application/json"].schema or {}
          for _, name in ipairs(arguments.required or {}) do body[name] = required[name] end
          body.all = (arguments.properties or {}).all and true
          local query = queries[id] or id:find "%.wait$" and "position=0" or ""
          local response = api:send(method:upper(), pattern:gsub("{(%w+)}", values) .. "?" .. query,
            method == "post" and (bodies[id] or body) or nil):response()
          checked = checked + (response.code == 200 and 1 or 0)
          wrong[#wrong + 1] = misfit(document, response.code == 200 and content["application/json"].schema
            or document.components.schemas.Problem, response.json, id)
        end
      end
    end
    assert.same({}, wrong)
    assert.is_true(checked >= 55, checked)
    api:stop()
  end)
end)

describe("moontide openapi", function()
  local function document_of(source)
    local app = application.new { handlers = { ["spec.lua"] = source },
      config = 'admin = { base_path = "/m", tokens = { a = { token = env "UNSET", scopes = { "read" } } } }' }
    local result = app:ok "openapi"
    app:close()
    return application.json.decode(result)
  end

  it("describes commands, projections and event types by their declared types", function()
    local document = document_of(process.read_file(folder.source "spec/front/clients/handlers/shop.lua"))
    local schemas, add = document.components.schemas, document.paths["/v1/commands/shop.cart/{id}/add"].post
    assert.same({ "/m", "commands.shop.cart.add", "#/components/schemas/ShopCartAddArgs" },
      { document.servers[1].url, add.operationId, add.requestBody.content["application/json"].schema["$ref"] })
    assert.same({ "price", "quantity", "sku" }, schemas.ShopCartAddArgs.required)
    assert.same({ type = "integer", format = "int64" }, schemas.ShopCartAddArgs.properties.quantity)
    assert.equal("^[-+]?0*[0-9]{1,10}(\\.[0-9]{1,2}0*)?$", schemas.CartAddedPayload.properties.price.pattern)
    assert.equal("string", schemas.CartsState.properties.price.type)
    assert.truthy(document.paths["/v1/read-models/carts/{key}"] and document.paths["/v1/projections/audit/wait"])
    assert.is_nil(document.paths["/v1/read-models/audit"])
    assert.equal("commands.run", document.paths["/v1/commands/{aggregate}/{id}/{name}"].post.operationId)
  end)

  it("keeps names apart that generated code would merge", function()
    local document = document_of [[local moontide = require "moontide"
      local function projection(name) return moontide.projection(name) { table = "t" .. #name, on = { A = print } } end
      return { projection "a-b", projection "ab", projection "event", moontide.event_type "declared" {} }]]
    local function result(name)
      local operation = document.paths["/v1/read-models/" .. name].get
      return operation.operationId .. " " .. operation.responses["200"].content["application/json"].schema["$ref"]
    end
    assert.equal("read-models.a-b.list #/components/schemas/ABPage", result "a-b")
    assert.equal("read-models.ab.list2 #/components/schemas/AbPage2", result "ab")
    assert.equal("read-models.event.list #/components/schemas/EventPage2", result "event")
    assert.equal("#/components/schemas/DeclaredEvent2", document.components.schemas.DeclaredEvent["$ref"])
  end)

  it("has no anyOf of one item, for which a Python client would lack the operation", function()
    local schemas = document_of('return require "moontide".projection "p" { on = { A = print } }').components.schemas
    for _, name in ipairs { "NewEvent", "NewCapturedEvent" } do
      assert.is_table(schemas[schemas[name]["$ref"]:match "[^/]*$"].properties.payload)
    end
  end)
end)
