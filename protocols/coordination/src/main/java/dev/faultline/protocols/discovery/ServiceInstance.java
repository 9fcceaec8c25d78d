package dev.faultline.protocols.discovery;

import dev.faultline.disk.Cell;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.recipes.GroupMembershipRecipe;
import dev.faultline.protocols.discovery.DiscoveryFact.CheckFailed;
import dev.faultline.protocols.discovery.DiscoveryFact.CheckPassed;
import dev.faultline.protocols.discovery.DiscoveryMessage.CallInstance;
import dev.faultline.protocols.discovery.DiscoveryMessage.InstanceAnswer;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A service instance. Each call needs its disk, so its health check tests the disk. It is
 * registered while the check passes. If it dies, the expiry of its session deregisters it.
 */
final class ServiceInstance implements Node<DiscoveryMessage> {
  /** The parent of the entries of registered instances. */
  static final EntryPath REGISTRY = EntryPath.RECIPES.child("instances");

  private final Context<DiscoveryMessage> context;
  private final Connection connection;
  private final GroupMembershipRecipe presence;
  private final Duration interval;
  private final Timer timer;
  private final Cell<Long> scratch;
  private long writes;
  private boolean healthy;

  private boolean checkInProgress;

  private boolean checkTimedOut;

  /** Set during the first interval, which is too short to serve as the timeout of a check. */
  private boolean firstInterval;

  ServiceInstance(Context<DiscoveryMessage> context, Ensemble ensemble, Duration interval) {
    this.context = context;
    this.interval = interval;
    connection = ensemble.connect(context.embed(OfService::new));
    presence = new GroupMembershipRecipe(connection, REGISTRY);
    timer = context.timer("health check", () -> check(interval));
    scratch = context.disk().cell("scratch");
  }

  @Override
  public void start() {
    connection.start();
    check(TimerPhase.firstDelay(context, interval));
    firstInterval = true;
  }

  private void check(Duration untilNext) {
    timer.restart(untilNext);
    boolean early = firstInterval && checkInProgress;
    firstInterval = false;
    if (early) {
      return;
    }
    checkTimedOut = checkInProgress;
    if (checkTimedOut) {
      setHealthy(false);
    } else {
      checkInProgress = true;
      useDisk(works -> {
        checkInProgress = false;
        setHealthy(works && !checkTimedOut);
      });
    }
  }

  private void setHealthy(boolean passing) {
    if (passing != healthy) {
      healthy = passing;
      context.report(passing ? new CheckPassed() : new CheckFailed(context.self()));
      presence.want(passing, () -> {});
    }
  }

  private void useDisk(Consumer<Boolean> worked) {
    scratch.write(++writes);
    context.disk().sync(() -> worked.accept(true), () -> worked.accept(false));
  }

  @Override
  public void receive(NodeId from, DiscoveryMessage message) {
    switch (message) {
      case OfService(CoordinationMessage content) -> connection.receive(from, content);
      case CallInstance(long number) ->
          useDisk(served -> context.send(from, new InstanceAnswer(number, served)));
      case InstanceAnswer answer -> {} // for callers
    }
  }

  private record View(boolean healthy, Record connection) {}

  @Override
  public Record view() {
    return new View(healthy, connection.view());
  }
}
