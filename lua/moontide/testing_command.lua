--- The methods of a test host that send commands to aggregates.
local moontide = require "moontide"
local support = require "moontide.testing_support"

local answer, at_spec, check_words, encode = support.answer, support.at_spec, support.check_words, support.encode

local Host = {}

--- command(aggregate, id, name[, args[, { id, metadata }]]): lets an aggregate
-- decide; gives { outcome = "accepted", events, version, ... } or { outcome =
-- "rejected", reason, details, ... }. options.id: the command's own id.
function Host:command(aggregate, id, command, args, options)
  options = check_words(options or {}, { "id", "metadata" }, "command")
  local outcome = answer(at_spec(self.core.command, self.core, {
    aggregate = aggregate, id = id, command = command, command_id = options.id,
    args = encode(args == nil and moontide.object() or args, "args"),
    metadata = options.metadata and encode(options.metadata, "metadata") or nil,
  }))
  for _, name in ipairs { "details", "version", "snapshot" } do
    if outcome[name] == moontide.null then outcome[name] = nil end
  end
  return outcome
end

return Host
