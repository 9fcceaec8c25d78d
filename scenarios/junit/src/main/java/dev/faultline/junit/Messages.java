package dev.faultline.junit;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.MessageClog;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Selects messages for {@link TestCluster#hold} and {@link TestCluster#drop}, by type, senders and
 * receivers: {@code Messages.of("RequestVote").from("n1").to("n2", "n3")}. It is immutable.
 */
@API(status = API.Status.STABLE)
public final class Messages {
  private final Optional<String> type;
  private final List<NodeId> from;
  private final List<NodeId> to;

  private Messages(Optional<String> type, List<NodeId> from, List<NodeId> to) {
    this.type = type;
    this.from = from;
    this.to = to;
  }

  /** Selects the messages of every type. */
  public static Messages all() {
    return new Messages(Optional.empty(), List.of(), List.of());
  }

  /** Selects the messages of a class. */
  public static Messages of(Class<? extends Record> type) {
    return of(type.getSimpleName());
  }

  /** Selects the messages whose class has this simple name, as in a trace. */
  public static Messages of(String type) {
    return new Messages(Optional.of(type), List.of(), List.of());
  }

  /** Returns a copy that selects only what these nodes send. */
  public Messages from(String... senders) {
    return new Messages(type, TestCluster.ids(List.of(senders)), to);
  }

  /** Returns a copy that selects only what is sent to these nodes. */
  public Messages to(String... receivers) {
    return new Messages(type, from, TestCluster.ids(List.of(receivers)));
  }

  Optional<String> type() {
    return type;
  }

  Effect held() {
    return type.<Effect>map(name -> new MessageClog(LinkEnd.of(from), LinkEnd.of(to), name))
        .orElseGet(() -> new Effect.Clog(LinkEnd.of(from), LinkEnd.of(to)));
  }

  Effect dropped() {
    return new Effect.MessageFault(
        new Effect.Fate.Drop(), LinkEnd.of(from), LinkEnd.of(to), type, Integer.MAX_VALUE);
  }
}
