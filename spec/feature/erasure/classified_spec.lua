-- Every text column of the host's tables needs a decision on what an erasure does with it.
local process = require "spec.support.process"

-- erased: host/feature/erasure rewrites, redacts, deletes or reports it. Add the column there first.
-- key:    the id of a stream, read model, saga or row. It cannot be erased, and is reported at the row that it names.
-- host:   only the host and the scripts supply it: names, states, positions, code locations and digests.
local TABLES = {
  aggregate_snapshots = { erased = "payload", key = "aggregate_id", host = "aggregate_type code_digest" },
  archived_events = { erased = "digest" },
  archived_types = { host = "aggregate_type event_type tag_rules" },
  archives = { host = "file state digest" },
  call_keys = { host = "calls" },
  closed_streams = { key = "aggregate_id", host = "aggregate_type" },
  command_results = { erased = "outcome aggregate_id digest", host = "aggregate_type name" },
  consumer_checkpoints = { host = "source_name" },
  consumer_skipped_messages = { erased = "resolved_key", host = "source_name" },
  consumer_undelivered_messages = { erased = "resolved_key failure_reason message_copy stack_trace",
    host = "source_name status failure_class" },
  consumers = { host = "consumer_type consumer_name state halt_reason sources_digest key_digest shape_digest \z
    code_digest delivery_name former_sources_digest former_key_digest former_shape_digest \z
    former_code_digest saga_table" },
  erased_events = {},
  erasures = { key = "subject_value", host = "subject_tag state copies" },
  event_capture_records = { erased = "payload metadata", key = "message_key", host = "event_type" },
  event_contracts = { host = "event_type fields" },
  event_store = { erased = "payload metadata", key = "aggregate_id", host = "aggregate_type event_type" },
  event_tags = { erased = "tag" },
  former_names = { host = "name_digest name successor" },
  high_water_mark_store = { host = "topic_name lease_owner" },
  hlc_checkpoint = { host = "node_key" },
  inbox = { erased = "message_id", host = "inbox_name message_source" },
  inbox_letters = { erased = "reason stack_trace", host = "inbox_name" },
  inbox_marks = { host = "inbox_name address entry_id" },
  inbox_parts = { erased = "content", host = "kind name" },
  inbox_sources = { host = "inbox_name" },
  inbox_state = { erased = "last_error", host = "inbox_name" },
  job_listeners = { host = "listener" },
  job_requests = { erased = "payload options last_error", host = "event_type status" },
  job_uniques = { erased = "unique_text", host = "job_ids" },
  jobs = { erased = "ordering_key last_error unique_text gave_up errors stack_trace",
    host = "listener event_type status" },
  outbox = { erased = "payload metadata last_error ordering_key", host = "outbox_route event_type status traceparent" },
  outbox_claims = { erased = "last_error", key = "row_id", host = "outbox_name publisher_name status" },
  outbox_delays = { erased = "payload metadata ordering_key", host = "outbox_route event_type traceparent" },
  outbox_publishers = { erased = "pause_reason outage", host = "publisher_name" },
  partition_instances = { host = "instance_id host_name" },
  partition_members = { host = "consumer_type consumer_name instance_id" },
  partition_metadata = {},
  partition_ownership = { host = "consumer_type consumer_name instance_id" },
  read_model_capture_records = { erased = "payload metadata", key = "read_model_key", host = "topic read_model_type" },
  read_model_epochs = { key = "read_model_key", host = "projection" },
  read_model_topics = { key = "filled_through", host = "topic" },
  rebuilds = { erased = "last_error", key = "synced_through",
    host = "projection phase live_table shadow_table incoming_table old_snapshots" },
  releases = { host = "application state digest origin accepts host_name changes signature bundle" },
  replay_skips = { erased = "resolved_key", host = "projection source_name message_type" },
  saga_associations = { erased = "value", key = "saga_id", host = "saga_type name since_source" },
  saga_deadlines = { erased = "payload_json metadata_json failure_reason stack_trace", key = "saga_id",
    host = "saga_type name status failure_class" },
  saga_rounds = { erased = "message_json metadata_json result_json note", host = "step_name state outcome problem" },
  saga_instances = { erased = "state_json saga_id", host = "saga_type" },
  saga_steps = { erased = "message_json failure_reason", key = "saga_id",
    host = "saga_type step_name state operator_json" },
  schedules = { erased = "last_error", host = "application schedule_name definition timing event_type former_name" },
  schema_version = { host = "migration_key" },
  source_gaps = { host = "source_name partition_set" },
  sources = { host = "source_name anchor_rows" },
  state = { host = "kind name state_key value" },
  tag_heads = { erased = "tag" },
  tag_rules = { host = "event_type tag_name paths pending_tag" },
  topic_compaction = { host = "topic_name" },
  typed_types = { host = "event_type digest" },
  workers = { host = "instance_id application host_id host_name files refusal standby offer_id answer objection" },
}

-- An erasure does not search MOONTIDE_STATE. These modules write it, and store no data of events there.
local STATE_WRITERS = "applied_types archived_replay closed_streams delivery_name dev_change dev_derived "
  .. "dev_effects dropped_source figures first_names installation job_past job_subscription late_watch lost_history "
  .. "lost_types manifest missed_range moved renewed_ids saga_restart source_store state_table tag_trigger"

-- The ids of host/store/schema/names.h that differ from the table's name.
local IDS = { aggregate_snapshots = "SNAPSHOTS", consumer_skipped_messages = "SKIPPED",
  consumer_undelivered_messages = "UNDELIVERED", event_capture_records = "CAPTURE",
  read_model_capture_records = "READ_MODEL_RECORDS" }

local NOT_TEXT = { BIGINT = true, INTEGER = true, INT = true, SMALLINT = true, BOOLEAN = true, UUID = true,
  TIMESTAMPTZ = true, BIGSERIAL = true }

local function sorted_words(text)
  local words = {}
  for word in text:gmatch "%S+" do words[#words + 1] = word end
  table.sort(words)
  return table.concat(words, " ")
end

local function shell(command)
  local pipe = assert(io.popen(command))
  local text = pipe:read "*a"
  pipe:close()
  return text
end

describe("an erasure", function()
  it("has a class for every text column of the host's tables", function()
    local actual, classified = {}, {}
    -- Only PostgreSQL's schema tells texts from UUIDs and times.
    for path in shell("ls sql/postgres/schema/*.sql"):gmatch "%S+" do
      local script = process.read_file(path)
      for name, body in script:gmatch "CREATE TABLE IF NOT EXISTS %${([%w_]+)_table} *(%b())" do
        local columns = {}
        for column, type in body:gmatch "[(\n] +([%l_][%l%d_]*) +(%u+)" do
          if not NOT_TEXT[type] then columns[#columns + 1] = column end
        end
        actual[name] = sorted_words(table.concat(columns, " "))
      end
      assert.is_nil(script:match "ADD COLUMN", path .. " adds a column that this spec does not read")
    end
    for name, classes in pairs(TABLES) do
      classified[name] = sorted_words(("%s %s %s"):format(classes.erased or "", classes.key or "", classes.host or ""))
    end
    for name, columns in pairs(actual) do
      assert.equal(columns, classified[name], "classify the text columns of " .. name .. " in this spec")
    end
    assert.same(actual, classified)
  end)

  it("searches or redacts every column of the class `erased`", function()
    local function entry(file, name) -- from the table's id to the next one
      local id = IDS[name] or name:upper()
      local source = process.read_file(("host/feature/erasure/copies/%s.c"):format(file)):gsub("TABLE_", "@")
      local entries = {}
      for text in source:gmatch("@" .. id .. ",([^@]*)") do entries[#entries + 1] = text end
      return table.concat(entries)
    end
    for name, classes in pairs(TABLES) do
      local listed = entry("erasure_tables", name) .. entry("erasure_texts", name) .. entry("erasure_copies", name)
      for column in (classes.erased or ""):gmatch "%S+" do
        assert(column == "digest" or column == "tag" or listed:find('[" ]' .. column .. '[" ]'),
          ("add %s of %s to erasure_tables.c"):format(column, name))
      end
    end
  end)

  it("knows every module that writes MOONTIDE_STATE", function()
    local writers = shell("grep -rl --include=*.c state_table_put host"):gsub("%S*/([%w_]+)%.c", "%1")
    assert.equal(STATE_WRITERS, sorted_words(writers), "list the module in this spec if it stores no data of events")
  end)
end)
