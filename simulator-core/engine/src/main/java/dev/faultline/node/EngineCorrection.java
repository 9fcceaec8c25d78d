package dev.faultline.node;

import dev.faultline.values.Semantics;

/** The corrections of the engine and its faults. */
public enum EngineCorrection implements Correction {
  TIMERS_HAVE_RANDOM_PHASES(
      Semantics.V2,
      "A periodic timer, such as a heartbeat or health check, first fires after a random part of its period."),
  RECOVERY_AWAITS_DATA_OF_ENDED_PROCESSES(
      Semantics.V6,
      "The time limits of the recovery phase allow for TCP data that an ended process still has in transit, even after its successor has connected."),
  NEW_CONNECTIONS_OVERTAKE_DELAYED_ONES(
      Semantics.V7,
      "A new connection to a Kafka node does not wait for messages that a fault delays on an old one."),
  CONTROL_PLANE_JOINS_A_PARTITION_GROUP(
      Semantics.V7,
      "If a partition's groups cover all hosts of containers, the control plane and the clients join the largest group, unless a group names them."),
  TRANSFERS_ARE_GROUPED(
      Semantics.V7,
      "Once 64 transfers share a link or disk, their rates are computed in groups, which rounds their times differently."),
  NEMESIS_ALWAYS_CUTS_A_LINK(
      Semantics.V8,
      "`partitionNemesis` draws only shapes that cut a link, which changes runs with two or three servers.");

  private final Semantics since;
  private final String description;

  EngineCorrection(Semantics since, String description) {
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
