package dev.faultline.protocols.balancer.health;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hosts s1 onwards as b1 sees them, in the hands of a test. */
final class Fleet {
  final FakeContext<HealthMessage> context = new FakeContext<>("b1");
  final List<Host> hosts;
  final HostSet set;

  record Idle(NodeId id, int index, int weight, int active) implements Host {}

  Fleet(int size, HealthSettings health) {
    this(size, health, false);
  }

  Fleet(int size, HealthSettings health, boolean byKey) {
    this(size, health, RoutingSettings.DEFAULT, byKey);
  }

  Fleet(int size, HealthSettings health, RoutingSettings routing, boolean byKey) {
    hosts = hosts(size);
    set = HostSet.of(context, new Cluster("servers", health, routing, List.of(), byKey), hosts);
    set.start();
    // Tests count whole intervals from the start.
    health.outliers().ifPresent(its -> context.timer("outlier detection").restart(its.interval()));
  }

  static List<Host> hosts(int size) {
    return IntStream.range(0, size)
        .<Host>mapToObj(i -> new Idle(NodeId.of("s" + (i + 1)), i, 1, 0))
        .toList();
  }

  List<Host> offer(long key) {
    List<List<Host>> offers = new ArrayList<>();
    set.pick(
        key,
        offered -> {
          offers.add(offered);
          return offered.getFirst();
        });
    return offers.isEmpty() ? List.of() : offers.getFirst();
  }

  /** For each host, + if it is offered and - if not. */
  String offered() {
    List<Host> offer = offer(0);
    return hosts.stream()
        .map(host -> offer.contains(host) ? "+" : "-")
        .collect(Collectors.joining());
  }

  /** Rounds of probes, in which each host answers (+), is silent (-) or drains (d). */
  Fleet probed(String... rounds) {
    for (String answers : rounds) {
      long round = ((HealthMessage.Probe) context.takeSent().getLast().message()).round();
      for (Host host : hosts) {
        char answer = answers.charAt(host.index());
        // The silent one is a round late, and the network duplicates all.
        HealthMessage reply =
            new HealthMessage.ProbeReply(answer == '-' ? round - 1 : round, answer == 'd');
        set.receive(host.id(), reply);
        set.receive(host.id(), reply);
      }
      context.timer("health check timeout").fire();
      context.timer("health check").fire();
    }
    return this;
  }

  /** Requests to a host succeed (+) or fail (-). */
  Fleet served(int host, String outcomes) {
    outcomes
        .chars()
        .forEach(outcome ->
            set.ended(
                hosts.get(host), outcome == '+' ? Status.OK : Status.ERROR, context.nanoTime()));
    return this;
  }

  Fleet after(int seconds) {
    context.runFor(Duration.ofSeconds(seconds));
    return this;
  }
}
