package dev.faultline.fault;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kind of an {@link Effect} or a {@link FaultSpan}, which their stable API gives as a string.
 * Rules about kinds are switches without a default, so that a new kind does not compile until each
 * rule covers it.
 */
public enum EffectKind {
  PARTITION,
  CLOG,
  NETWORK,
  CRASH,
  WIPE,
  KILL,
  STOP,
  PAUSE,
  SLOW,
  DISK,
  CLOCK,
  UPGRADE,
  ADD,
  REMOVE,
  REPLACE,
  MEMBERS,
  TRANSFER,
  DROP,
  DELAY,
  DUPLICATE,
  CORRUPT,
  ROLLOUT,
  DRAIN,
  ERRORS,
  TRAITOR,
  RESET,
  STALL,
  /** An {@link CustomFaultEffect} without a constant here, or a fault that expands into others. */
  OTHER;

  private static final Map<String, EffectKind> BY_KEY =
      Stream.of(values())
          .collect(
              Collectors.toUnmodifiableMap(
                  kind -> kind.name().toLowerCase(Locale.ROOT), kind -> kind));

  /** Returns the kind with this key in the scenario language. */
  public static EffectKind of(String key) {
    return BY_KEY.getOrDefault(key, OTHER);
  }

  /** What a kind of fault does to its targets. */
  private enum Category {
    OUTAGE,
    ADMIN_COMMAND,
    LINK_FAULT,
    IMPAIRMENT
  }

  private Category category() {
    return switch (this) {
      case CRASH, WIPE, KILL, STOP, UPGRADE -> Category.OUTAGE;
      case ADD, REMOVE, REPLACE, MEMBERS, TRANSFER, ROLLOUT, DRAIN -> Category.ADMIN_COMMAND;
      case PARTITION, CLOG, NETWORK, DROP, DELAY, DUPLICATE, CORRUPT, RESET -> Category.LINK_FAULT;
      case PAUSE, STALL, SLOW, DISK, CLOCK, ERRORS, TRAITOR, OTHER -> Category.IMPAIRMENT;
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
