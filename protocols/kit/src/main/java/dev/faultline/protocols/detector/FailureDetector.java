package dev.faultline.protocols.detector;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A heartbeat failure detector. While message delays and pauses stay within {@link
 * Heartbeats#bound}, it is perfect (Chandra and Toueg, "Unreliable Failure Detectors for Reliable
 * Distributed Systems", JACM 1996): it detects every crash and never suspects a running server.
 * Beyond that bound it has false positives.
 *
 * <p>A restarted server has lost state that its peers assume it has, so it stays silent until all
 * have detected its crash. By the time a crash is detected, all messages of that server have
 * arrived.
 */
public final class FailureDetector {
  private final Context<?> context;
  private final List<NodeId> others;
  private final Heartbeats heartbeats;
  private final Consumer<NodeId> sendHeartbeat;
  private final Consumer<NodeId> onSuspected;
  private final Timer tick;
  private final Timer rejoinTimer;

  /** The time of the last heartbeat of each unsuspected peer. */
  private final SortedMap<NodeId, Long> heard = new TreeMap<>();

  private boolean joined;
  private Runnable onJoined = () -> {};

  /**
   * @param others all servers but this one
   * @param sendHeartbeat sends a heartbeat to a peer, which must then call {@link #heard}
   * @param onSuspected is called each time a peer becomes suspected
   */
  public FailureDetector(
      Context<?> context,
      List<NodeId> others,
      Heartbeats heartbeats,
      Consumer<NodeId> sendHeartbeat,
      Consumer<NodeId> onSuspected) {
    this.context = context;
    this.others = List.copyOf(others);
    this.heartbeats = heartbeats;
    this.sendHeartbeat = sendHeartbeat;
    this.onSuspected = onSuspected;
    this.tick = context.timer("heartbeat", () -> tick(heartbeats.interval()));
    this.rejoinTimer = context.timer("absence", this::join);
  }

  /**
   * Starts the detector after a boot or restart. It suspects no peer before this server has joined.
   *
   * @param first whether this is the server's first incarnation, which joins at once
   * @param appeared runs when the server joins; after a restart, once all peers have detected its
   *     crash
   */
  public void start(boolean first, Runnable appeared) {
    others.forEach(this::heard);
    onJoined = appeared;
    if (first) {
      join();
    } else {
      rejoinTimer.restart(heartbeats.absence());
    }
    tick(TimerPhase.firstDelay(context, heartbeats.interval()));
  }

  private void join() {
    joined = true;
    onJoined.run();
    // Check now: by the next tick, a crashed peer may be back and in a new transaction.
    suspectSilentPeers();
  }

  private void tick(Duration untilNext) {
    if (joined) {
      others.forEach(sendHeartbeat);
      suspectSilentPeers();
    }
    tick.restart(untilNext);
  }

  private void suspectSilentPeers() {
    long now = context.nanoTime();
    List<NodeId> dead = new ArrayList<>();
    for (Map.Entry<NodeId, Long> each : heard.entrySet()) {
      if (now - each.getValue() > heartbeats.silence().toNanos()) {
        dead.add(each.getKey());
      }
    }
    heard.keySet().removeAll(dead);
    dead.forEach(onSuspected);
  }

  public void heard(NodeId server) {
    heard.put(server, context.nanoTime());
  }

  /** Returns whether a server is this one or an unsuspected peer. */
  public boolean isUp(NodeId server) {
    return server.equals(context.self()) || heard.containsKey(server);
  }

  /**
   * Returns whether this server has joined. Until then it must not send, and should ignore peers.
   */
  public boolean isPresent() {
    return joined;
  }
}
