package dev.faultline.protocols.controller;

import static java.util.Objects.requireNonNull;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.controller.ControllerMessage.RunRelease;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a controller takes itself for the one in charge. It watches what is wanted, and
 * orders each worker to run it until that one has. It needs no clock to know when to stop: workers
 * and the tree both refuse it once it is deposed.
 */
final class Reign {
  private final Context<ControllerMessage> context;
  private final Connection connection;
  private final List<NodeId> fleet;
  private final Made entry;
  private final Timer retry;
  private final Duration patience;

  /** By worker, the version that it has taken last; looked up and counted only. */
  private final Map<NodeId, Long> taken = new HashMap<>();

  private @Nullable Found wanted;

  /** The latest version that it has told the tree is done, or is telling it. */
  private long told = -1;

  /** How many workers have taken a later one. */
  private long ahead;

  private boolean telling;
  private boolean over;

  /**
   * @param entry with which it was elected
   * @param retry calls {@link #order}
   */
  Reign(
      Context<ControllerMessage> context,
      Connection connection,
      List<NodeId> fleet,
      Made entry,
      Timer retry,
      Duration patience) {
    this.context = context;
    this.connection = connection;
    this.fleet = fleet;
    this.entry = entry;
    this.retry = retry;
    this.patience = patience;
  }

  long epoch() {
    return entry.revision();
  }

  /** Reads what is wanted, now and after each change. */
  void follow() {
    if (!over) {
      connection.watch(
          Watch.entry(FleetEntries.WANTED),
          response -> {
            if (!over && response instanceof Found found) {
              wanted = found;
              order();
            }
          },
          this::follow);
    }
  }

  /** Tells all who have not taken what is wanted. */
  void order() {
    Found release = requireNonNull(wanted);
    for (NodeId worker : fleet) {
      if (taken.getOrDefault(worker, -1L) < release.version()) {
        context.send(worker, new RunRelease(epoch(), release.version(), release.data()));
        retry.restart(patience);
      }
    }
  }

  void taken(NodeId worker, long version) {
    long before = taken.getOrDefault(worker, -1L);
    if (version > before) {
      taken.put(worker, version);
      ahead += before <= told && version > told ? 1 : 0;
      tellWhatIsDone();
    }
  }

  /**
   * The entry of its election guards the write, so that a deposed controller takes nothing back.
   */
  private void tellWhatIsDone() {
    if (!telling && !over && 2 * ahead > fleet.size()) {
      told =
          taken.values().stream().sorted(Comparator.reverseOrder()).toList().get(fleet.size() / 2);
      ahead = taken.values().stream().filter(version -> version > told).count();
      telling = true;
      connection.call(
          new Request.Put(FleetEntries.DONE, Long.toString(told), Optional.of(entry.path())),
          response -> {
            telling = false;
            tellWhatIsDone();
          });
    }
  }

  void end() {
    over = true;
    retry.cancel();
  }
}
