package dev.faultline.simulation;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of a simulation and its recovery phase. */
public enum SimulationCorrection implements Correction {
  GROWING_BACKLOG_ENDS_RECOVERY(
      Semantics.V2,
      "The recovery phase ends early if the servers' backlog keeps growing under load."),
  LIVENESS_VIOLATION_NAMES_OVERLOAD(
      Semantics.V2, "A violation of `liveness` states the evidence of overload, if there is any."),
  CLIENT_CRASH_ENDS_OPERATIONS(
      Semantics.V3, "A client's open and queued operations end when it crashes."),
  RECOVERY_KEEPS_FASTER_HARDWARE(
      Semantics.V3,
      "The recovery phase keeps the scenario's faster network and disks if the system's timeouts need them."),
  FAILED_PROBES_ARE_REPEATED_WITHOUT_FAULTS(
      Semantics.V3,
      "A violation of `liveness` says so if the probe writes also fail without faults and load."),
  QUIESCENCE_VIOLATION_NAMES_BACKLOG(
      Semantics.V4, "A violation at quiescence names a server's backlog that may explain it."),
  RECOVERY_AWAITS_REPLICATION(
      Semantics.V5,
      "The recovery phase repeats its wait for quiescence while replication makes progress."),
  RECOVERY_COVERS_CLIENT_DISKS(
      Semantics.V5, "In the recovery phase, clients' disks sync as fast as those of servers."),
  ISOLATION_CUTS_OFF_CLIENTS(
      Semantics.V6,
      "`isolate` and `split` cut clients off from standalone servers, such as balancers, caches and single servers."),
  LEADER_TARGET_FOLLOWS_ROLES(
      Semantics.V6,
      "The target `leader` skips servers that the system excludes, and follows appointments as well as elections, so in `mapreduce` it is the job master."),
  SLOW_ASSUMES_A_SERVICE_TIME(
      Semantics.V6, "`slow` affects Kafka's brokers even if the scenario sets no service time."),
  TIERS_CAN_BE_COMBINED(
      Semantics.V7,
      "With Kafka's `process.roles=broker,controller`, controllers run on the brokers' nodes, so a fault on a broker also hits its controller."),
  LOST_REQUESTS_ARE_RETRANSMITTED(
      Semantics.V8,
      "`balancer` retransmits the messages that a link loses (`network.tcp: false` restores datagrams)."),
  OVERLOAD_CHECK_AWAITS_DELAYED_MESSAGES(
      Semantics.V8,
      "`liveness` finds no overload until the messages that a fault left waiting on ordered links have arrived."),
  DEFAULT_CHECKS_INCLUDE_EVENTUAL(
      Semantics.V8,
      "In Java, `Options.DEFAULT` includes the check `eventual` if the system promises it, and its final reads change the run.");

  private final Semantics since;
  private final String description;

  SimulationCorrection(Semantics since, String description) {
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
