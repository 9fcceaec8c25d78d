package dev.faultline.protocols.detector;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tells a server which others are down. As long as messages arrive, and servers go on, within
 * {@link Heartbeats#bound}, it is perfect (Chandra and Toueg, "Unreliable Failure Detectors for
 * Reliable Distributed Systems", JACM 1996): nobody who is up is taken for dead, and every crash is
 * noticed. Beyond that bound it takes some for dead that are not.
 *
 * <p>A server that came back at once would have forgotten what others believe it knows. So it keeps
 * silent until all have noticed that it was down. By the time a crash is noticed, everything has
 * arrived that the server had sent.
 */
public final class FailureDetector {
  private final Context<?> context;
  private final List<NodeId> others;
  private final Heartbeats heartbeats;
  private final Consumer<NodeId> beat;
  private final Consumer<NodeId> died;
  private final Timer tick;
  private final Timer absence;

  /** When those that are up were heard last. */
  private final SortedMap<NodeId, Long> heard = new TreeMap<>();

  private boolean present;
  private Runnable whenPresent = () -> {};

  /**
   * @param others all servers but this one
   * @param beat sends a heartbeat to a server, which tells its detector that it {@link #heard}
   * @param died hears of each server that is taken for dead, once for each time
   */
  public FailureDetector(
      Context<?> context,
      List<NodeId> others,
      Heartbeats heartbeats,
      Consumer<NodeId> beat,
      Consumer<NodeId> died) {
    this.context = context;
    this.others = List.copyOf(others);
    this.heartbeats = heartbeats;
    this.beat = beat;
    this.died = died;
    this.tick = context.timer("heartbeat", () -> tick(heartbeats.interval()));
    this.absence = context.timer("absence", this::appear);
  }

  /**
   * A life of this server begins. The others count as up until they have been silent, and until it
   * may speak to them.
   *
   * @param first was there no life before?
   * @param appeared runs once the server may speak to others: now, or when all have noticed that it
   *     was down
   */
  public void start(boolean first, Runnable appeared) {
    others.forEach(this::heard);
    whenPresent = appeared;
    if (first) {
      appear();
    } else {
      absence.restart(heartbeats.absence());
    }
    tick(TimerPhase.firstDelay(context, heartbeats.interval()));
  }

  private void appear() {
    present = true;
    whenPresent.run();
    // By the next tick a server that was down may be back too, and part of a new transaction.
    if (context.semantics().isAtLeast(Semantics.V4)) {
      findDead();
    }
  }

  private void tick(Duration untilNext) {
    if (present) {
      others.forEach(beat);
      findDead();
    }
    tick.restart(untilNext);
  }

  private void findDead() {
    long now = context.nanoTime();
    List<NodeId> dead = new ArrayList<>();
    for (Map.Entry<NodeId, Long> each : heard.entrySet()) {
      if (now - each.getValue() > heartbeats.silence().toNanos()) {
        dead.add(each.getKey());
      }
    }
    heard.keySet().removeAll(dead);
    dead.forEach(died);
  }

  /** A heartbeat came. */
  public void heard(NodeId server) {
    heard.put(server, context.nanoTime());
  }

  /** Is it this server, or one that was heard lately? */
  public boolean isUp(NodeId server) {
    return server.equals(context.self()) || heard.containsKey(server);
  }

  /** May this server speak to others? Until then it had better not listen to them either. */
  public boolean isPresent() {
    return present;
  }
}
