--- The text of `moontide check`.

local FATES = { ignore = "ignored", dead_letter = "a dead letter", error = "an error" }
local ON_CHANGE = { ["side-by-side"] = "rebuilt side by side when it changes", rebuild = "rebuilt when it changes",
  continue = "keeps its rows when its code changes" }

--- The lines below an item's heading. A line that is false is omitted.
---@alias moontide.print.Lines (string|false)[]

---@param label string
---@param items? string[]
---@return string|false
local function list(label, items)
  return items ~= nil and #items > 0 and label .. " " .. table.concat(items, ", ")
end

---@param a table
---@param b table
---@return boolean
local function same_retry(a, b)
  for _, key in ipairs(a) do
    if a[key] ~= b[key] then return false end
  end
  return true
end

---@param d table
---@return string
local function query_table(d)
  local fields = {}
  for i, f in ipairs(d.fields) do
    fields[i] = ("%s %s%s%s%s"):format(f.name, f.type, f.values and "(" .. table.concat(f.values, ", ") .. ")" or "",
      f.unique and " unique" or "", f.optional and " optional" or "")
  end
  return "table " .. d.table .. (list(":", fields) or "")
end

--- Shows only the parts of the failure policy that differ from the configuration.
---@param d table
---@param report table
---@return moontide.print.Lines
local function consumer(d, report)
  local retry, steps = d.retry, {}
  for i, step in ipairs(d.steps or {}) do steps[i] = step == d.pivot and step .. " (pivot)" or step end
  return {
    list("source", d.sources or { d.source }), list("aggregates", d.aggregates), list("types", d.types),
    not same_retry(retry, report.policy.retry) and ("attempts %d, first delay %s s, factor %s, maximum delay %s s")
      :format(retry.attempts, retry.delay, retry.factor, retry.max_delay),
    d.on_error ~= report.policy.on_error and "on error " .. d.on_error,
    ON_CHANGE[d.on_change] or false,
    list("started by", d.starts), d.unknown ~= nil and "an event without a saga is " .. FATES[d.unknown],
    list("deadlines", d.deadlines), list("steps", steps), list("calls", d.calls), list("cancelled by", d.cancels),
    d.to ~= nil and "to publisher " .. d.to,
    d.delivery ~= nil and "delivery " .. d.delivery .. (d.ordered and ", ordered" or ""),
    d.start ~= nil and "starts " .. (d.start == "now" and "now" or "at the beginning"),
    d.resettable == false and "no reset: it cannot be rebuilt",
    d.fields and query_table(d) or d.tables ~= nil and "tables from " .. d.tables,
  }
end

--- The member of the report, the word for its items, and their lines.
---@type { [1]: string, [2]: string?, [3]: fun(item: table, report: table): moontide.print.Lines }[]
local SECTIONS = {
  { "declarations", nil, consumer },
  { "aggregates", "aggregate", function(a)
    return { list("commands", a.commands), list("internal", a.internal), list("types", a.types),
      a.snapshot ~= nil and ("snapshot every %d, version %d"):format(a.snapshot.every, a.snapshot.version) }
  end },
  { "queries", "query", function(q) return { list("reads", q.reads) } end },
  { "decisions", "decision", function(d) return { d.internal ~= nil and "internal", list("types", d.types) } end },
  { "event_types", "event_type", function(t)
    if t.table then return { ("typed%s, table %s"):format(t.recorded and " and recorded" or "", t.table) } end
    return { ("revision %d%s%s"):format(t.revision, t.oldest < t.revision and ", reads from " .. t.oldest or "",
      t.checked and ", payloads are checked" or ""), list("into", t.into), list("tags", t.tags) }
  end },
  { "publishers", "publisher", function(p) return { "to " .. (p.to or "a function") } end },
  { "outboxes", "outbox", function(o) return { "to publisher " .. o.to } end },
  { "inboxes", "inbox", function(i)
    return { ("from %s to %s"):format(i.from, i.aggregate and "aggregate " .. i.aggregate or "event-capture") }
  end },
  { "sources", "source", function(s)
    return { "reads " .. s.table .. (s.database and " in databases." .. s.database or "")
      .. (s.layout and ", layout " .. s.layout or "") }
  end },
  { "schedules", "schedule", function(s) return { ("%s emits %s"):format(s.timing, s.emit) } end },
}

---@param out moontide.print.Out
---@param report table
local function declarations(out, report)
  local count = 0
  for _, section in ipairs(SECTIONS) do
    for _, item in ipairs(report[section[1]]) do
      count = count + 1
      out:say("  %s %s (%s:%d)", section[2] or item.kind, item.name .. (item.route and "/" .. item.route or ""),
        item.file, item.line)
      for _, line in ipairs(section[3](item, report)) do
        if line then out:say("    %s", line) end
      end
    end
    if section[1] == "outboxes" and #report.publishers > 0 and report.configuration["outbox.relay"].value ~= "true" then
      out:say "  ctx:publish and saga steps only stage messages; set outbox.relay = true to send them"
    end
  end
  if count == 0 then out:say "  none" end
end

---@type moontide.print.Subject
return {
  documents = { value = true },
  report = function(out, report)
    local settings = report.configuration
    out:say("Configuration (%s)", report.configuration_file or "no file")
    for _, name in ipairs(settings) do
      local value = (settings[name].value or "null"):gsub("^%[(.*)%]$", "{%1}")
      -- Its default differs from false, which the JSON keeps for compatibility.
      if name == "test.scratch" and settings[name].origin == "default" then value = "not set" end
      out:say("  %s = %s (%s)", name, value, settings[name].origin)
    end
    if #report.unset_variables > 0 then
      out:say ""
      out:say "Environment variables that the configuration reads and that are not set"
    end
    for _, name in ipairs(report.unset_variables) do out:say("  %s", name) end
    out:say ""
    out:say("Declarations (%s/)", report.scripts)
    declarations(out, report)
    if #report.exposed > 0 then
      out:say ""
      out:say "Exposed without strict = true (see docs/guide/event-types.md#strict-mode)"
    end
    for _, note in ipairs(report.exposed) do out:say("  %s", note) end
    out:say ""
    local library = report.client_library
    out:say("Client library for %s: %s %s", library.databases, library.name, library.version)
    out:say ""
    out:say "Configuration and scripts are valid."
    if #report.warnings > 0 then
      out:say ""
      out:say "Warnings"
    end
    for _, warning in ipairs(report.warnings) do out.write((out.quiet and "" or "  ") .. out.safe(warning) .. "\n") end
  end,
}
