package dev.faultline.protocols.balancer.system;

import dev.faultline.protocols.balancer.calls.CircuitBreaker;
import dev.faultline.protocols.balancer.calls.CircuitBreaker.BreakerChanged;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.FoundDraining;
import dev.faultline.protocols.balancer.health.HealthFact.FoundHealthy;
import dev.faultline.protocols.balancer.health.HealthFact.FoundUnhealthy;
import dev.faultline.protocols.balancer.health.HealthFact.Panic;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HealthFact.Watching;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.TableShape;
import dev.faultline.stateview.Tone;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Draws each server's requests in progress and in its queue, and which balancers have it out. */
final class BalancerStateView implements StateView {
  private static final String HEALTH = "as balancers see it";

  /** Health checks and outlier detection take a host out independently. */
  private enum Reason {
    UNHEALTHY,
    DRAINING,
    EJECTED
  }

  private final Shapes shapes;
  private final TableShape servers;

  /** For each host that was ever out, and each reason, the balancers that have it out. */
  private final Map<NodeId, Map<Reason, SortedSet<NodeId>>> out = new TreeMap<>();

  BalancerStateView(Shapes shapes, List<NodeId> hosts) {
    this.shapes = shapes;
    servers = shapes.table("Servers", HEALTH).withQueue("busy").withQueue("waiting");
    hosts.forEach(this::draw);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Watching.class,
        FoundUnhealthy.class,
        FoundDraining.class,
        FoundHealthy.class,
        Ejected.class,
        Readmitted.class,
        BreakerChanged.class,
        Panic.class);
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Watching start ->
          List.copyOf(out.keySet()).forEach(host -> restore(host, node, Reason.values()));
      case FoundUnhealthy(NodeId host) -> {
        restore(host, node, Reason.DRAINING);
        takeOut(host, node, Reason.UNHEALTHY, "failed health check");
      }
      case FoundDraining(NodeId host) -> {
        restore(host, node, Reason.UNHEALTHY);
        takeOut(host, node, Reason.DRAINING, "draining");
      }
      case Ejected ejected -> takeOut(ejected.suspect(), node, Reason.EJECTED, "ejection");
      case FoundHealthy(NodeId host) -> {
        restore(host, node, Reason.UNHEALTHY, Reason.DRAINING);
        shapes.keyMoment("healthy again");
      }
      case Readmitted(NodeId host) -> {
        restore(host, node, Reason.EJECTED);
        shapes.keyMoment("readmission");
      }
      case BreakerChanged change when change.state() != CircuitBreaker.State.HALF_OPEN ->
          shapes.keyMoment(change.value() > 0 ? "open circuit" : "closed circuit");
      case Panic panic when panic.on() -> shapes.keyMoment("panic mode");
      default -> {}
    }
  }

  private void takeOut(NodeId host, NodeId balancer, Reason reason, String moment) {
    out.computeIfAbsent(host, first -> new EnumMap<>(Reason.class))
        .computeIfAbsent(reason, first -> new TreeSet<>())
        .add(balancer);
    draw(host);
    shapes.keyMoment(moment);
  }

  private void restore(NodeId host, NodeId balancer, Reason... reasons) {
    for (Reason reason : reasons) {
      Set<NodeId> balancers = out.getOrDefault(host, Map.of()).get(reason);
      if (balancers != null && balancers.remove(balancer)) {
        draw(host);
      }
    }
  }

  private void draw(NodeId host) {
    String reasons =
        out.getOrDefault(host, Map.of()).entrySet().stream()
            .filter(each -> !each.getValue().isEmpty())
            .map(each ->
                each.getKey().name().toLowerCase(Locale.ROOT) + " (" + names(each.getValue()) + ")")
            .collect(Collectors.joining("; "));
    servers.set(
        host,
        HEALTH,
        reasons.isEmpty() ? "in rotation" : reasons,
        reasons.isEmpty() ? Tone.GOOD : Tone.BAD);
  }

  private static String names(SortedSet<NodeId> balancers) {
    return balancers.size() == 1
        ? balancers.first().name()
        : NumberFormats.count(balancers.size(), "balancer");
  }
}
