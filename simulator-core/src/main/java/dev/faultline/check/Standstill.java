package dev.faultline.check;

import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What goes on in a system that gets nothing done any more. It tells causes apart, whatever the
 * protocol, and stays much the same with fewer servers, other seeds and other times.
 *
 * @param lead does somebody lead in the end, as far as facts tell?
 * @param leaders who does, if it is {@link Lead#STEADY}
 * @param messages the kinds of messages that servers send each other again and again
 */
@API(status = API.Status.STABLE)
public record Standstill(Lead lead, List<NodeId> leaders, List<String> messages) {
  /** Leaders change on and on, whatever gets done meanwhile. */
  public static final Standstill UNREST = new Standstill(Lead.CHANGING, List.of(), List.of());

  private static final int TOLD = 4;

  /** What became of leaders. */
  public enum Lead {
    /** There never was one. */
    NEVER,
    /** There is none any more. */
    LOST,
    /** Somebody leads, and goes on leading. */
    STEADY,
    /** They change on and on. */
    CHANGING,
    /** Many lead, each in something of its own. */
    MANY
  }

  public Standstill {
    leaders = List.copyOf(leaders);
    messages = List.copyOf(messages);
  }

  /**
   * Is it the same that goes on? More than half of the kinds of messages are the same: a server or
   * a client more may bring another one, and where nobody leads, some may have fallen silent. Where
   * leaders change on and on, messages are of all kinds.
   */
  public boolean isLike(Standstill other) {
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
   * Does somebody lead here as there, or nobody, or one after the other? That alone tells systems
   * apart in which a server is by itself and sends no messages. Where many lead in a large system,
   * there may be one or none in a small one.
   */
  public boolean isLedLike(Standstill other) {
    if (lead == Lead.CHANGING || other.lead == Lead.CHANGING) {
      return lead == other.lead;
    }
    return lead == Lead.MANY
        || other.lead == Lead.MANY
        || (lead == Lead.STEADY) == (other.lead == Lead.STEADY);
  }

  /** Does somebody lead, be it one after the other? */
  public boolean isLed() {
    return lead == Lead.STEADY || lead == Lead.CHANGING;
  }

  /** {@code "n1 leads, servers keep sending Append, Refusal"}; empty where nothing is known. */
  public String inWords() {
    String names = leaders.stream().map(NodeId::name).collect(Collectors.joining(" and "));
    String who =
        switch (lead) {
          case NEVER, MANY -> "";
          case LOST -> "nobody leads";
          case STEADY -> names + (leaders.size() == 1 ? " leads" : " lead");
          case CHANGING -> "leaders change on and on";
        };
    String kinds = messages.stream().limit(TOLD).collect(Collectors.joining(", "));
    String what =
        messages.isEmpty() || lead == Lead.CHANGING
            ? ""
            : "servers keep sending " + kinds + (messages.size() > TOLD ? ", …" : "");
    return Stream.of(who, what).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}
