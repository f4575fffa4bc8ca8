--- Checks the table of moontide.inbox and copies it to the declaration.
local take = require "moontide.declare_take"

local fail = take.fail

local SCHEMES = { "amqp", "http", "kafka", "nats", "redis" }
local NAMES = { "aggregate", "broker", "group", "id_header", "reply_to", "secret", "signature" }
local SIGNATURES = { "github", "shopify", "standard", "stripe", "svix" }

---@param d table
---@param source string the part of `from` after the scheme
local function check_http(d, source)
  if source ~= "" then
    fail(d, 'write from = "http:"; the inbox receives requests at POST /inbox/%s', d.name)
  elseif not d.secret then
    fail(d, "secret is missing; it names the entry of `secrets` that senders sign their requests with")
  elseif d.broker or d.group then
    fail(d, "broker and group do not apply to an HTTP inbox")
  elseif d.id_header then
    fail(d, "id_header does not apply to an HTTP inbox, because the signature does not cover that header")
  elseif d.signature and not take.contains(SIGNATURES, d.signature) then
    fail(d, 'signature has the unknown scheme "%s"%s', d.signature, take.hint(d.signature, SIGNATURES))
  end
end

---@param d table
---@param spec table
return function(d, spec)
  take.only(d, spec, { "from", "map", "renamed_from", unpack(NAMES) })
  for _, key in ipairs(NAMES) do
    if spec[key] ~= nil and not take.is_text(spec[key], take.NAME_MAX) then
      fail(d, "%s must be a name of 1 to %d characters", key, take.NAME_MAX)
    end
    d[key] = spec[key]
  end
  if not take.is_text(spec.from, 1000) or spec.from:find "%c" then
    fail(d, 'from must name a source, such as "kafka:payment-replies" or "http:"')
  end
  local scheme, source = spec.from:match "^([^:]*):?(.*)$"
  if not take.contains(SCHEMES, scheme) then
    fail(d, 'from has the unknown scheme "%s"%s', scheme, take.hint(scheme, SCHEMES))
  elseif scheme == "http" then
    check_http(d, source)
  elseif not source:find "%S" or source:find "^//" then
    fail(d, 'from must look like "%s:payment-replies"; the URL belongs in the setting `brokers`', scheme)
  elseif d.secret or d.signature then
    fail(d, "%s applies only to an HTTP inbox", d.secret and "secret" or "signature")
  end
  d.from, d.map = spec.from, take.a_function(d, spec, "map")
  if spec.renamed_from == false then
    d.denies_rename = true
  else
    d.renamed_from = take.renamed_from(d, spec)
  end
  d.publishes = { d.reply_to and { to = d.reply_to, what = "reply_to" } }
end
