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
import dev.faultline.protocols.coordination.recipes.Presence;
import dev.faultline.protocols.discovery.DiscoveryFact.CheckFailed;
import dev.faultline.protocols.discovery.DiscoveryFact.CheckPassed;
import dev.faultline.protocols.discovery.DiscoveryMessage.CallInstance;
import dev.faultline.protocols.discovery.DiscoveryMessage.InstanceAnswer;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * One instance of the service. It needs its disk for each call, checks that disk regularly, and is
 * in the registry while the check passes. If it dies, its session takes it out.
 */
final class Instance implements Node<DiscoveryMessage> {
  /** Below it are the instances that may be called. */
  static final EntryPath REGISTRY = EntryPath.RECIPES.child("instances");

  private final Context<DiscoveryMessage> context;
  private final Connection connection;
  private final Presence presence;
  private final Duration interval;
  private final Timer timer;
  private final Cell<Long> scratch;
  private long writes;
  private boolean healthy;

  /** Is a check under way, and has it taken too long? */
  private boolean checking;

  private boolean late;

  /** The first interval is shorter than the others, so a check that outlasts it is not late. */
  private boolean opening;

  Instance(Context<DiscoveryMessage> context, Ensemble ensemble, Duration interval) {
    this.context = context;
    this.interval = interval;
    connection = ensemble.connect(context.embed(OfService::new));
    presence = new Presence(connection, REGISTRY);
    timer = context.timer("health check", () -> check(interval));
    scratch = context.disk().cell("scratch");
  }

  @Override
  public void start() {
    connection.start();
    check(TimerPhase.firstDelay(context, interval));
    opening = TimerPhase.isDrawn(context);
  }

  private void check(Duration untilNext) {
    timer.restart(untilNext);
    boolean early = opening && checking;
    opening = false;
    if (early) {
      return;
    }
    late = checking;
    if (late) {
      become(false);
    } else {
      checking = true;
      useDisk(works -> {
        checking = false;
        become(works && !late);
      });
    }
  }

  private void become(boolean passing) {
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
