package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns loss into delay for a system that has a TCP connection for each request, so that a lost
 * message holds up no other. Each retransmission meets the link as it is at that time.
 */
final class Retransmissions {
  /** As many as Linux's {@code tcp_syn_retries}; the last is sent after about 13 s. */
  private static final int MAX_RETRANSMISSIONS = 6;

  private static final long UNKNOWN = -1;

  private final Network network;
  private final Engine engine;

  /** The links that have a lost message. */
  private final Map<Long, Backlog> backlogs = new LinkedHashMap<>();

  /** A lost message, or one that must not overtake those that were lost before it. */
  private static final class Waiting {
    final boolean keepsOrder;

    /** Schedules the arrival at the given time. */
    final LongConsumer dispatch;

    long arrival;

    /** The next retransmission; null if there is none. */
    @Nullable Event timer;

    Runnable retransmit = () -> {};
    Runnable giveUp = () -> {};

    Waiting(boolean keepsOrder, LongConsumer dispatch, long arrival) {
      this.keepsOrder = keepsOrder;
      this.dispatch = dispatch;
      this.arrival = arrival;
    }
  }

  /** The waiting messages of one link, in the order of sending. */
  private final class Backlog {
    final Endpoint from;
    final Endpoint to;
    final SequencedSet<Waiting> messages = new LinkedHashSet<>();
    long lastArrival;

    Backlog(Endpoint from, Endpoint to) {
      this.from = from;
      this.to = to;
    }

    void schedule(Waiting message, long timeout, int number) {
      message.retransmit =
          () -> {
            message.timer = null;
            if (!network.losesRetransmission(from, to)) {
              message.arrival = engine.now() + network.travelNanos(from, to);
              if (!message.keepsOrder) {
                dispatch(message);
              }
            } else if (number < MAX_RETRANSMISSIONS) {
              schedule(message, 2 * timeout, number + 1);
            } else {
              giveUp(message);
            }
            dispatchInOrder();
          };
      message.timer = engine.schedule(engine.now() + timeout, event -> message.retransmit.run());
    }

    void giveUp(Waiting message) {
      messages.remove(message);
      message.giveUp.run();
    }

    void giveUpAll() {
      for (Waiting message : List.copyOf(messages)) {
        if (message.timer != null) {
          Engine.defuse(message.timer);
          giveUp(message);
        }
      }
      dispatchInOrder();
    }

    void dispatchInOrder() {
      while (!messages.isEmpty() && messages.getFirst().arrival != UNKNOWN) {
        Waiting first = messages.getFirst();
        first.arrival = Math.max(first.arrival, Math.max(lastArrival, engine.now()));
        dispatch(first);
      }
      if (messages.isEmpty()) {
        backlogs.remove(key(from, to));
      }
    }

    void dispatch(Waiting message) {
      messages.remove(message);
      lastArrival = Math.max(lastArrival, message.arrival);
      message.dispatch.accept(message.arrival);
    }
  }

  Retransmissions(Network network, Engine engine) {
    this.network = network;
    this.engine = engine;
  }

  private static long key(Endpoint from, Endpoint to) {
    return Hash.combine(from.key(), to.key());
  }

  /**
   * Retransmits a message that has just been lost.
   *
   * @param dispatch gets its time of arrival once a retransmission has succeeded
   * @param giveUp runs if the last retransmission is lost too, or if the sender crashes
   */
  void add(
      Endpoint from, Endpoint to, long roundTripNanos, LongConsumer dispatch, Runnable giveUp) {
    Backlog backlog = backlogs.computeIfAbsent(key(from, to), key -> new Backlog(from, to));
    Waiting message = new Waiting(network.route(from, to).link().fifo, dispatch, UNKNOWN);
    message.giveUp = giveUp;
    backlog.messages.add(message);
    backlog.schedule(message, TcpSocket.MIN_RTO + roundTripNanos, 1);
  }

  /** Gives up the lost messages of a machine that has lost power. */
  void crashed(NodeId sender) {
    for (Backlog backlog : List.copyOf(backlogs.values())) {
      if (backlog.from.id().equals(sender)) {
        backlog.giveUpAll();
      }
    }
  }

  /** Passes on a time of arrival, delayed as far as needed to follow the link's lost messages. */
  void afterLostMessages(Endpoint from, Endpoint to, long arrival, LongConsumer dispatch) {
    Backlog backlog = backlogs.get(key(from, to));
    if (backlog == null) {
      dispatch.accept(arrival);
    } else {
      backlog.messages.add(new Waiting(true, dispatch, arrival));
    }
  }

  /** Retransmits every lost message without waiting for its timeout. */
  void retransmitNow() {
    List<Waiting> all = backlogs.values().stream().flatMap(each -> each.messages.stream()).toList();
    for (Waiting message : all) {
      if (message.timer != null) {
        Engine.defuse(message.timer);
        message.retransmit.run();
      }
    }
  }
}
