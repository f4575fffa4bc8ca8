--- The part of testing.prove that checks that a projection accepts the replacements of personal members.

--- The distinct subjects of a host's events, as TAG=VALUE.
---@param host table
---@return string[]
local function subjects_of(host)
  local rules, subjects, seen = {}, {}, {}
  for _, rule in ipairs(host:call("declarations.list", {}).personal) do rules[rule.type] = rule end
  if next(rules) == nil then return subjects end
  for _, topic in ipairs { "event-store", "event-capture" } do
    for _, event in ipairs(require("moontide.testing_rows").events(host, { topic = topic })) do
      local rule = rules[event.type]
      local value = rule and type(event.payload) == "table" and event.payload[rule.member]
      if rule and type(rule.member) ~= "string" then value = event.key end
      local subject = type(value) == "string" and ("%s=%s"):format(rule.tag, value)
        or type(value) == "number" and ("%s=%.17g"):format(rule.tag, value)
      if subject and not seen[subject] then subjects[#subjects + 1], seen[subject] = subject, true end
    end
  end
  return subjects
end

--- Forgets every subject and rebuilds the projection. Raises an error if its handlers or columns refuse the result.
---@param host table a test host that has applied the events
---@param name string
return function(host, name)
  local subjects = subjects_of(host)
  if #subjects == 0 then return end
  for _, subject in ipairs(subjects) do
    for _, obstacle in ipairs(host:forget(subject, { force = true }).obstacles) do
      if (obstacle.name == name and obstacle.place ~= "sql-projections") or obstacle.place == "events" then
        error(("projection '%s': a subject cannot be forgotten: %s"):format(name, obstacle.reason), 0)
      end
    end
  end
  host:rebuild(name, { in_place = true })
  host.core:run()
  local failed = host:dead_letters({ consumer = name })[1]
  if failed then
    error(("projection '%s' fails after its subjects were forgotten: %s"):format(name, failed.reason), 0)
  end
end
