--- Prints the JSON result of an operation as text. host/front/cli/printer.c calls `run`, which selects the function of
-- a module print_SUBJECT. Not part of the interface for scripts or specs.

---@class moontide.print.Native
---@field result fun(documents: table<string, boolean>): any the result, as host/script/vm/tool.h decodes it
---@field argument fun(name: string): string? an argument of the operation
---@field write fun(text: string, to_errors?: boolean)
---@field table fun(cells: string[], ...: string) prints the cells under the headings
---@field safe fun(text: string): string escapes the characters that could control a terminal
---@field grouped fun(count: number): string
---@field duration fun(microseconds: number): string
---@field age fun(time: string?): number the microseconds since a time
---@field base64 fun(text: string): string decodes
---@field failure_code fun(reason: string): string? the code of the class that a reason begins with
---@field hint fun(code: string) prints the closing hint that names `moontide explain`

--- A label, which also names the member ("last error" is `last_error`), or a label with a member's name or a function.
-- In a table, a label that starts with ">" is aligned to the right.
---@alias moontide.print.Item string|{ [1]: string, [2]: string|fun(row: table, out: moontide.print.Out): any }

---@alias moontide.print.Printer fun(out: moontide.print.Out, result: table)
--- A printer for each action. `documents` has the members that stay JSON text.
---@alias moontide.print.Subject table<string, moontide.print.Printer|table<string, boolean>>

---@class moontide.print.Out: moontide.print.Native
---@field quiet boolean
---@field code? string the code for the closing hint
local Out = {}
Out.__index = Out

local M = {}

---@param item moontide.print.Item
---@return string
local function label_of(item)
  return type(item) == "table" and item[1] or item --[[@as string]]
end

---@param item moontide.print.Item
---@param row table
---@return any
function Out:value(item, row)
  local source = type(item) == "table" and item[2] or label_of(item):gsub("^>", ""):gsub(" ", "_")
  if type(source) == "function" then return source(row, self) end
  return row[source]
end

--- "1 job" or "1,200 jobs".
---@param count number
---@param noun string
---@return string
function Out:count(count, noun)
  return ("%s %s%s"):format(self.grouped(count), noun, count == 1 and "" or "s")
end

--- Prints a summary to standard output, unless --quiet is set.
---@param format string
---@param ... any
function Out:say(format, ...)
  if not self.quiet then self.write(self.safe(format:format(...)) .. "\n") end
end

--- Like `say`, to standard error.
---@param format string
---@param ... any
function Out:note(format, ...)
  if not self.quiet then self.write(self.safe(format:format(...)) .. "\n", true) end
end

--- Ends the reason of a failure with its code.
---@param reason string?
---@return string?
function Out:failure(reason)
  local code = reason and self.failure_code(reason)
  self.code = self.code or code
  return code and ("%s [%s]"):format(reason, code) or reason
end

--- Prints a table, or the note `empty` if it is given and there are no rows.
---@param rows table[]
---@param columns moontide.print.Item[]
---@param empty? string
function Out:rows(rows, columns, empty)
  if empty and #rows == 0 then return self:note("%s", empty) end
  local headings, cells = {}, {}
  for i, column in ipairs(columns) do headings[i] = label_of(column) end
  for _, row in ipairs(rows) do
    for _, column in ipairs(columns) do cells[#cells + 1] = tostring(self:value(column, row) or "") end
  end
  self.table(cells, unpack(headings))
end

--- Prints each row with one field per line, and omits absent values. A list repeats the label.
---@param rows table[]
---@param fields moontide.print.Item[]
---@param width? integer of the labels
function Out:records(rows, fields, width)
  local line = "%-" .. (width or 14) .. "s"
  for i, row in ipairs(rows) do
    if i > 1 then self.write "\n" end
    for _, field in ipairs(fields) do
      local label, value = label_of(field), self:value(field, row)
      for _, item in ipairs(type(value) == "table" and value or { value or nil }) do
        self.write(line:format(label) .. self.safe(tostring(item)) .. "\n")
        if field == M.STACK_TRACE then label = "" end
      end
    end
  end
end

--- Notes that a page has only some of the matches.
---@param page { more: boolean?, total: number? }
---@param rows table[]
function Out:rest(page, rows)
  if page.more then
    self:note("the first %d; --limit shows more", #rows)
  elseif page.more == nil and #rows > 0 and page.total > #rows then
    self:note("the first %s of %s; --limit shows more", self.grouped(#rows), self.grouped(page.total))
  end
end

--- If the result is from a dry run, prints its rows and returns true.
---@param result table
---@param columns moontide.print.Item[]
---@param noun string
---@param outcome string such as "deleted"
---@return boolean
function Out:dry_run(result, columns, noun, outcome)
  if not result.dry_run then return false end
  if #result.rows > 0 then self:rows(result.rows, columns) end
  self:note("dry run: %s would be %s", self:count(#result.rows, noun), outcome)
  return true
end

---@type moontide.print.Item
M.STACK_TRACE = { "stack trace", function(row)
  local frames = {}
  for frame in (row.stack_trace or ""):gmatch "[^\n]+" do frames[#frames + 1] = frame end
  return frames
end }

--- A column or field with the reason of a failure.
---@param label string
---@param member string
---@return moontide.print.Item
function M.failure(label, member)
  return { label, function(row, out) return out:failure(row[member]) end }
end

--- A column with the age of a time.
---@param member string
---@return moontide.print.Item
function M.age(member)
  return { ">age", function(row, out) return out.duration(out.age(row[member])) end }
end

--- Returns the printer of `pause` or `resume` for an argument such as "inbox".
---@param argument string
---@param state string
---@return moontide.print.Printer
function M.switched(argument, state)
  return function(out, result)
    out:say("%s '%s' is %s%s", argument, out.argument(argument), result.changed == 0 and "already " or "", state)
  end
end

---@param native table
---@param operation string
---@param quiet boolean
function M.run(native, operation, quiet)
  local subject, action = operation:gsub("-", "_"):match "(.*)%.(.*)"
  local printers = require("moontide.print_" .. subject)
  native.quiet = quiet
  local out = setmetatable(native, Out)
  printers[action](out, native.result(printers.documents or {}))
  if out.code then out.hint(out.code) end
end

return M
