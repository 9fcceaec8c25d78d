package dev.faultline.protocols.kafka.config;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the model of Kafka. */
public enum KafkaCorrection implements Correction {
  KAFKA_ALWAYS_USES_TCP(
      Semantics.V7,
      "`kafka` and `stream` always use TCP, which retransmits a dropped message, so it takes `delay` instead of `drop` to provoke a retry."),
  RECORDS_HAVE_THE_PRODUCER_TIMEOUT(
      Semantics.V7, "The default `workload.timeout` of `records` is 3m instead of 1s."),
  RECOVERY_BOUND_IGNORES_IMPOSSIBLE_SENDS(
      Semantics.V7,
      "The time limit for writes in the recovery phase is rounded up to seconds, and leaves out the timeouts of sends if every record is too large."),
  REPLICAS_FOLLOW_BROKER_RACK(
      Semantics.V7, "`broker.rack` spreads a partition's replicas over zones, racks or regions."),
  CLIENTS_CHOOSE_THE_LEAST_LOADED_BROKER(
      Semantics.V7,
      "A client asks for metadata on an open connection if it has one, otherwise on the first that opens, and turns to fenced brokers last."),
  CONNECTION_SETUP_BACKS_OFF(
      Semantics.V7,
      "The timeout for connecting doubles after each failed attempt, up to `socket.connection.setup.timeout.max.ms`, and unanswered SYNs are repeated at doubling intervals."),
  COORDINATOR_TRAFFIC_IS_SEPARATE(
      Semantics.V7,
      "Finding a coordinator tells a client nothing about partition leaders, and a consumer has a separate connection to its coordinator."),
  DISCONNECT_REFRESHES_CONSUMER_METADATA(
      Semantics.V7,
      "A consumer refreshes its metadata when it loses a connection to a broker from which it fetches."),
  SENDS_BLOCK_UP_TO_MAX_BLOCK(
      Semantics.V7,
      "A send waits up to `max.block.ms` for the first metadata and for room in `buffer.memory`, and then fails."),
  PRODUCER_LIMITS_REQUEST_SIZE(
      Semantics.V7,
      "A producer keeps its requests within `max.request.size`, and fails a record that exceeds it or `buffer.memory`."),
  BROKER_LIMITS_BATCH_SIZE(
      Semantics.V7,
      "A broker refuses a batch above `message.max.bytes` or the topic's `max.message.bytes`, and a producer that expects acknowledgements keeps its batches within that limit."),
  RECORDS_HAVE_PRODUCER_TIMESTAMPS(
      Semantics.V7,
      "Records carry the time of the producer's clock, the broker applies `log.message.timestamp.*` to it, and retention goes by a segment's largest timestamp."),
  OVERDUE_BATCH_TAKES_NO_RECORDS(
      Semantics.V7,
      "A batch that has outlived `delivery.timeout.ms`, as after a pause of the producer, takes no further records."),
  IN_FLIGHT_LIMIT_IS_PER_CONNECTION(
      Semantics.V7,
      "Without idempotence, a `max.in.flight.requests.per.connection` above 1 limits only the connection, not also each partition."),
  UNACKNOWLEDGED_WRITES_NEVER_TIME_OUT(
      Semantics.V7,
      "With `acks=0`, a request that has been written to a connection is not subject to `request.timeout.ms`."),
  TRANSACTIONAL_SEND_REPORTS_EXPIRY(
      Semantics.V7,
      "The error of an expired transactional send names the expiry as well as its cause, even if the outcome is unknown."),
  FENCED_PRODUCE_HAS_INVALID_EPOCH(
      Semantics.V7,
      "A broker answers a fenced producer's transactional write with `INVALID_PRODUCER_EPOCH` instead of `INVALID_TXN_STATE`."),
  BROKER_DEPENDS_ON_ITS_DISK(
      Semantics.V7,
      "A broker halts if its disk is full or a sync fails, and a slow disk delays its appends (`appendTime`)."),
  BROKER_FOLLOWS_BEFORE_REGISTRATION(
      Semantics.V7,
      "A restarted broker fetches as a follower before the controller has registered it, and reports a blank disk as a new log directory."),
  ISR_LAG_USES_WALL_CLOCK(
      Semantics.V7,
      "A leader measures `replica.lag.time.max.ms` on its wall clock, so a jump of that clock can shrink the ISR."),
  FETCH_COUNTS_ONLY_BYTES_THAT_FIT(
      Semantics.V7,
      "A waiting fetch counts no more bytes of a partition towards its minimum than the response may carry for that partition."),
  SINGLE_CONTROLLER_LEADS_AT_ONCE(
      Semantics.V7,
      "A single controller becomes the leader when it starts, without an election timeout."),
  CONTROLLER_RESIGNS_ON_STOP(
      Semantics.V7, "On `stop`, the active controller hands over its leadership before it exits."),
  STATED_OFFSET_RESET_APPLIES(
      Semantics.V7,
      "A stated `auto.offset.reset` applies to a group that starts late or has lost its offsets, so `latest` skips the records written before."),
  COMMITS_CARRY_THE_LEADER_EPOCH(
      Semantics.V7,
      "A committed offset includes its leader epoch, so that the partition's next owner detects a truncation of the log."),
  CONSUMER_IGNORES_DEPOSED_LEADERS(
      Semantics.V7,
      "A consumer ignores a truncation that is reported by a leader older than the epoch of its position."),
  NO_COMMIT_WHILE_JOINING(
      Semantics.V7,
      "A member of a classic group commits no offsets between `JoinGroup` and `SyncGroup`."),
  STALE_HEARTBEAT_IS_ILLEGAL(
      Semantics.V7,
      "A classic group answers a heartbeat of another generation with `ILLEGAL_GENERATION`, and does not renew the session."),
  GROUP_RESPONSES_AWAIT_EARLIER_WRITES(
      Semantics.V7,
      "A group coordinator answers heartbeats and sends assignments only once its earlier writes, including offsets, are committed."),
  COORDINATOR_WRITES_TIME_OUT(
      Semantics.V7,
      "If a group coordinator's write is not committed within `offsets.commit.timeout.ms`, the client looks for its coordinator again."),
  UNDER_MIN_ISR_COMMIT_LOSES_COORDINATOR(
      Semantics.V7,
      "A consumer whose commit finds the offsets partition below its minimum ISR looks for its coordinator again."),
  ASSIGNMENTS_KEEP_AN_INTERVAL(
      Semantics.V7,
      "With `group.protocol=consumer`, the coordinator computes at most one assignment in each `group.consumer.assignment.interval.ms`."),
  EVICTION_LOOPS_ARE_CHECKED(
      Semantics.V7,
      "The invariant `no-eviction-loop` is checked if a group's full poll outlasts `max.poll.interval.ms`.");

  private final Semantics since;
  private final String description;

  KafkaCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
