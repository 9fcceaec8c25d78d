package dev.faultline.check;

import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stall diagnosis: what a stalled system does instead of making progress: who leads, and which
 * messages keep being sent. It tells causes of stalls apart for any protocol, and is largely stable
 * across cluster sizes, seeds and timings.
 *
 * @param lead the state of leadership at the end, according to the facts
 * @param leaders the current leaders if it is {@link Lead#STEADY}
 * @param messages the message types that servers keep sending to each other
 */
public record StalledSystemState(Lead lead, List<NodeId> leaders, List<String> messages) {
  /**
   * The summary for leader churn: leaders keep changing, whether or not the system makes progress.
   */
  public static final StalledSystemState UNREST =
      new StalledSystemState(Lead.CHANGING, List.of(), List.of());

  private static final int MAX_SHOWN = 4;

  /** The state of leadership during a stall. */
  public enum Lead {
    /** There never was a leader. */
    NEVER,
    /** There was a leader, but there is none now. */
    LOST,
    /** There is a stable leader. */
    STEADY,
    /** The leader keeps changing. */
    CHANGING,
    /** There are many leaders, each for its own part of the system. */
    MANY
  }

  public StalledSystemState {
    leaders = List.copyOf(leaders);
    messages = List.copyOf(messages);
  }

  /**
   * Returns whether two stalls are similar: leadership matches, and so do more than half of the
   * message types. An extra node may add a type, and servers without a leader may be silent.
   * Messages are ignored if the leader keeps changing.
   */
  public boolean isLike(StalledSystemState other) {
    if (!isLedLike(other)) {
      return false;
    }
    if (lead == Lead.CHANGING) {
      return true;
    }
    if (messages.isEmpty() || other.messages.isEmpty()) {
      return lead != Lead.STEADY || messages.equals(other.messages);
    }
    Set<String> shared = new HashSet<>(messages);
    shared.retainAll(other.messages);
    return 2 * shared.size() > Math.min(messages.size(), other.messages.size());
  }

  /**
   * Returns whether two stalls have the same kind of leadership: a stable leader, no leader, or
   * changing leaders. This is all that tells stalls of single-server systems apart, since they send
   * no messages. {@link Lead#MANY} also matches a stable leader or none, because a smaller system
   * may have fewer leaders.
   */
  public boolean isLedLike(StalledSystemState other) {
    if (lead == Lead.CHANGING || other.lead == Lead.CHANGING) {
      return lead == other.lead;
    }
    return lead == Lead.MANY
        || other.lead == Lead.MANY
        || (lead == Lead.STEADY) == (other.lead == Lead.STEADY);
  }

  /** Returns whether there is a leader, either stable or changing. */
  public boolean isLed() {
    return lead == Lead.STEADY || lead == Lead.CHANGING;
  }

  /** Returns a text such as {@code "n1 leads, servers keep sending Append"}, or an empty one. */
  public String describe() {
    String names = leaders.stream().map(NodeId::name).collect(Collectors.joining(" and "));
    String who =
        switch (lead) {
          case NEVER, MANY -> "";
          case LOST -> "nobody leads";
          case STEADY -> names + NumberFormats.plural(leaders.size(), " leads", " lead");
          case CHANGING -> "leadership keeps changing";
        };
    String kinds = messages.stream().limit(MAX_SHOWN).collect(Collectors.joining(", "));
    String what =
        messages.isEmpty() || lead == Lead.CHANGING
            ? ""
            : "servers keep sending " + kinds + (messages.size() > MAX_SHOWN ? ", …" : "");
    return Stream.of(who, what).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}
