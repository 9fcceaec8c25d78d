package dev.faultline.fault;

import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of fault. Rules about kinds are switches without a default, so that a new kind does not
 * compile until each rule covers it. Campaigns draw from them in this order.
 */
public enum FaultKind {
  PARTITION("partition"),
  CLOG("clog"),
  NETWORK("network"),
  CRASH("crash"),
  WIPE("wipe"),
  KILL("kill"),
  STOP("stop"),
  ROLLING_RESTART("rollingRestart"),
  PAUSE("pause"),
  SLOW("slow"),
  DISK("disk"),
  CLOCK("clock"),
  UPGRADE("upgrade"),
  ADD("add"),
  REMOVE("remove"),
  REPLACE("replace"),
  MEMBERS("members"),
  TRANSFER("transfer"),
  DROP("drop"),
  DELAY("delay"),
  DUPLICATE("duplicate"),
  CORRUPT("corrupt"),
  ROLLOUT("rollout"),
  DRAIN("drain"),
  ERRORS("errors"),
  TRAITOR("traitor"),
  RESET("reset"),
  STALL("stall"),
  ADD_PARTITIONS("addPartitions"),
  PARTITION_NEMESIS("partitionNemesis"),

  /** The step of a schedule in which a client gives up its operation. No {@link Effect} has it. */
  ABANDON("abandon");

  private final String word;

  FaultKind(String word) {
    this.word = word;
  }

  /** Returns the kinds that a scenario can state under {@code faults}. */
  public static List<FaultKind> ofEffects() {
    return Stream.of(values()).filter(kind -> kind != ABANDON).toList();
  }

  /**
   * Returns the kind that selects this one in {@code fuzz.faults}. That list has only the kinds
   * that campaigns draw, and they draw neither {@code addPartitions} nor {@code partitionNemesis}.
   */
  public FaultKind listedAs() {
    return this == ADD_PARTITIONS ? ADD : injected();
  }

  /** Returns the key of this kind in a scenario. */
  public String word() {
    return word;
  }

  @Override
  public String toString() {
    return word;
  }

  /** Returns the kind of the faults that this one injects. */
  public FaultKind injected() {
    return this == PARTITION_NEMESIS ? PARTITION : this;
  }

  /** What a kind of fault does to its targets. */
  private enum Category {
    OUTAGE,
    ADMIN_COMMAND,
    LINK_FAULT,
    IMPAIRMENT,
    SEQUENCE_OF_FAULTS
  }

  private Category category() {
    return switch (this) {
      case CRASH, WIPE, KILL, STOP, UPGRADE -> Category.OUTAGE;
      case ADD, REMOVE, REPLACE, MEMBERS, TRANSFER, ROLLOUT, DRAIN, ADD_PARTITIONS ->
          Category.ADMIN_COMMAND;
      case PARTITION, CLOG, NETWORK, DROP, DELAY, DUPLICATE, CORRUPT, RESET -> Category.LINK_FAULT;
      case PAUSE, STALL, SLOW, DISK, CLOCK, ERRORS, TRAITOR, ABANDON -> Category.IMPAIRMENT;
      case ROLLING_RESTART, PARTITION_NEMESIS -> Category.SEQUENCE_OF_FAULTS;
    };
  }

  boolean takesNodesDown() {
    return category() == Category.OUTAGE;
  }

  public boolean isAdminCommand() {
    return category() == Category.ADMIN_COMMAND;
  }

  public boolean isOnLinks() {
    return category() == Category.LINK_FAULT;
  }

  /** Returns whether the targets handle no events while the fault lasts. */
  public boolean haltsNodes() {
    return takesNodesDown() || this == PAUSE;
  }
}
