--- Converts the message of host:deliver to what a broker would carry.
local json = require("moontide").json
local sorted_keys = require("moontide.declare_take").sorted_keys

local HEADERS = {
  id = "webhook-id", source = "ce_source", type = "ce_type", revision = "ce_revision", occurred_at = "ce_time",
  traceparent = "ce_traceparent", correlation_id = "ce_correlationid", causation_id = "ce_causationid",
  tenant_id = "ce_tenantid", execution_id = "ce_executionid", resend = "ce_resend", metadata = "ce_metadata",
}

local inbox = {}

-- `publisher` is allowed so that a result of host:relay can be delivered as it is.
inbox.FIELDS = {
  "key", "payload", "body", "headers", "fields", "position", "tombstone", "publisher", unpack(sorted_keys(HEADERS)),
}

---@param message table
---@return string body, string? key, string? position, boolean? tombstone, string ... header names and values
function inbox.encode(message)
  local headers, list = {}, {}
  for field, name in pairs(HEADERS) do headers[name] = message[field] end
  for name, value in pairs(message.headers or {}) do headers[name] = value end
  for name, value in pairs(message.fields or {}) do headers[name] = name ~= "data" and value or nil end
  for _, name in ipairs(sorted_keys(headers)) do
    local value = headers[name]
    list[#list + 1] = name
    list[#list + 1] = type(value) == "string" and value or json.encode(value)
  end
  local body = message.body or message.tombstone and "" or message.fields and (message.fields.data or "")
    or message.payload == nil and "{}" or json.encode(message.payload)
  return body, message.key, message.position, message.tombstone, unpack(list)
end

return inbox
