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
 * One term of a controller as leader. It watches the desired release, and resends it to each worker
 * until the worker acknowledges it. It needs no clock: once the controller is deposed, both the
 * workers and the tree reject its writes.
 */
final class ControllerTerm {
  private final Context<ControllerMessage> context;
  private final Connection connection;
  private final List<NodeId> fleet;
  private final Made entry;
  private final Timer retry;
  private final Duration retryTimeout;

  /** The latest version that each worker has acknowledged; iteration order does not matter. */
  private final Map<NodeId, Long> acknowledged = new HashMap<>();

  private @Nullable Found desired;

  /** The highest release version that was sent to {@link FleetZnodePaths#APPLIED}. */
  private long published = -1;

  /** The number of workers that have acknowledged a version above {@link #published}. */
  private long ahead;

  private boolean publishing;
  private boolean ended;

  /** {@code entry} has won the election; {@code retry} must call {@link #sendCommands}. */
  ControllerTerm(
      Context<ControllerMessage> context,
      Connection connection,
      List<NodeId> fleet,
      Made entry,
      Timer retry,
      Duration retryTimeout) {
    this.context = context;
    this.connection = connection;
    this.fleet = fleet;
    this.entry = entry;
    this.retry = retry;
    this.retryTimeout = retryTimeout;
  }

  long epoch() {
    return entry.revision();
  }

  /** Reads the desired release, now and after each change. */
  void watchDesiredRelease() {
    if (!ended) {
      connection.watch(
          Watch.entry(FleetZnodePaths.DESIRED),
          response -> {
            if (!ended && response instanceof Found found) {
              desired = found;
              sendCommands();
            }
          },
          this::watchDesiredRelease);
    }
  }

  /** Sends the desired release to all workers that have not acknowledged it. */
  void sendCommands() {
    Found release = requireNonNull(desired);
    for (NodeId worker : fleet) {
      if (acknowledged.getOrDefault(worker, -1L) < release.version()) {
        context.send(worker, new RunRelease(epoch(), release.version(), release.data()));
        retry.restart(retryTimeout);
      }
    }
  }

  void acknowledged(NodeId worker, long version) {
    long before = acknowledged.getOrDefault(worker, -1L);
    if (version > before) {
      acknowledged.put(worker, version);
      ahead += before <= published && version > published ? 1 : 0;
      publishAppliedVersion();
    }
  }

  /**
   * Publishes the latest version that a majority of workers has acknowledged. The write succeeds
   * only if this controller's election entry exists, which fences a deposed controller.
   */
  private void publishAppliedVersion() {
    if (!publishing && !ended && 2 * ahead > fleet.size()) {
      published =
          acknowledged.values().stream()
              .sorted(Comparator.reverseOrder())
              .toList()
              .get(fleet.size() / 2);
      ahead = acknowledged.values().stream().filter(version -> version > published).count();
      publishing = true;
      connection.call(
          new Request.Put(
              FleetZnodePaths.APPLIED, Long.toString(published), Optional.of(entry.path())),
          response -> {
            publishing = false;
            publishAppliedVersion();
          });
    }
  }

  void end() {
    ended = true;
    retry.cancel();
  }
}
