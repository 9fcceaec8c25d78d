package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.node.CallSiteListener;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CodeProfile;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Begins the faults that wait for a {@link CallTrigger}. A process is halted in the middle of an
 * event for such a fault, so its recording keeps the trigger, narrowed to the one call.
 */
public final class CallFaultScheduler implements CallSiteListener {
  private final FaultInjector injector;
  private final Cluster cluster;
  private final Engine engine;
  private final List<Waiter> waiters = new ArrayList<>();
  private final List<FaultAction> triggered = new ArrayList<>();

  /** How often each site has been reached at {@link #instant}; never iterated. */
  private final Map<Place, Integer> occurrences = new HashMap<>();

  private long instant;
  private Halt halt = new Halt(() -> {});
  private @Nullable CodeProfile profile;

  private record Place(NodeId node, CallSite site) {}

  private record Waiter(
      CallSite site,
      Optional<NodeId> node,
      LongPredicate isReady,
      TriggerRegistry.Subscription subscription) {

    boolean awaits(NodeId server, long now) {
      return node.orElse(server).equals(server) && isReady.test(now);
    }
  }

  /** A process that is halted until all faults of one call have begun. */
  private static final class Halt {
    private final Runnable resume;
    private int faults;

    Halt(Runnable resume) {
      this.resume = resume;
    }
  }

  CallFaultScheduler(FaultInjector injector, Cluster cluster, Engine engine) {
    this.injector = injector;
    this.cluster = cluster;
    this.engine = engine;
  }

  /** Makes the run fill a profile; call before any node starts. */
  public void profileInto(CodeProfile target) {
    profile = target;
  }

  /** Plans a fault that occurs once. */
  TriggerRegistry.Subscription await(
      FaultAction action, StartCondition.OnEvent on, CallTrigger trigger) {
    TriggerRegistry.Subscription subscription =
        new TriggerRegistry.Subscription(
            on.node(),
            on.nth(),
            (node, now) ->
                schedule(
                    trigger.site(),
                    node,
                    on.offset(),
                    call -> new FaultAction(action.id(), call, action.duration(), action.effect()),
                    null));
    long from = trigger.from().toNanos();
    waiters.add(new Waiter(trigger.site(), on.node(), now -> now >= from, subscription));
    return subscription;
  }

  /** Notifies a listener of each call at a site while it is ready. */
  void subscribe(
      CallSite site,
      Optional<NodeId> node,
      LongPredicate isReady,
      TriggerRegistry.Listener listener) {
    waiters.add(
        new Waiter(site, node, isReady, new TriggerRegistry.Subscription(node, 0, listener)));
  }

  /**
   * Schedules a fault for the call that is being reported.
   *
   * @param fault creates it, given the trigger that singles out this call
   */
  void schedule(
      CallSite site,
      NodeId node,
      Duration delay,
      Function<StartCondition, FaultAction> fault,
      @Nullable Runnable whenOver) {
    long time = engine.now() + Math.max(1, delay.toNanos());
    if (time >= injector.end()) {
      return;
    }
    StartCondition call =
        new StartCondition.OnEvent(
            new CallTrigger(site, Duration.ofNanos(instant)),
            Optional.of(node),
            occurrences.getOrDefault(new Place(node, site), 1),
            delay);
    FaultAction action = injector.bindReporter(fault.apply(call), node);
    Halt halted = halt;
    halted.faults++;
    triggered.add(action);
    injector.at(
        time,
        () -> {
          triggered.remove(action);
          injector.begin(action, 0, whenOver);
          if (--halted.faults == 0) {
            halted.resume.run();
          }
        });
  }

  /** Returns the call that has triggered a fault which {@link #schedule} created. */
  static Optional<CodeProfile.Visit> callOf(FaultAction action) {
    return CallTrigger.of(action.start())
        .flatMap(trigger ->
            ((StartCondition.OnEvent) action.start())
                .node()
                .map(
                    node -> new CodeProfile.Visit(trigger.site(), node, trigger.from().toNanos())));
  }

  /** Returns the faults for which a process is halted. A replay has to halt it for them too. */
  List<FaultAction> triggered() {
    return triggered;
  }

  @Override
  public List<CallSite> awaited(NodeId node) {
    long now = engine.now();
    if (waiters.isEmpty() || now >= injector.end() || !cluster.isServer(node)) {
      return List.of();
    }
    List<CallSite> sites = new ArrayList<>();
    for (Waiter waiter : waiters) {
      if (waiter.awaits(node, now) && !sites.contains(waiter.site())) {
        sites.add(waiter.site());
      }
    }
    return sites;
  }

  @Override
  public boolean reached(NodeId node, List<CallSite> sites, Runnable resume) {
    if (instant != engine.now()) {
      instant = engine.now();
      occurrences.clear();
    }
    sites.forEach(site -> occurrences.merge(new Place(node, site), 1, Integer::sum));
    halt = new Halt(resume);
    waiters.removeIf(waiter ->
        sites.contains(waiter.site())
            && waiter.awaits(node, instant)
            && waiter.subscription().isDoneAfter(node, instant));
    return halt.faults > 0;
  }

  @Override
  public boolean isProfiling() {
    return profile != null;
  }

  @Override
  public void visited(NodeId node, List<Integer> blocks, List<CallSite> sites) {
    if (profile != null) {
      profile.add(blocks, sites, node, engine.now());
    }
  }
}
