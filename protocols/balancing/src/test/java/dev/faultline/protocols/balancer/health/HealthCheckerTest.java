package dev.faultline.protocols.balancer.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.trace.Level;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HealthCheckerTest {
  private static Fleet fleet(double panicThreshold) {
    return fleet(panicThreshold, RoutingSettings.DEFAULT);
  }

  private static Fleet fleet(double panicThreshold, RoutingSettings routing) {
    return new Fleet(
        4,
        new HealthSettings(
            Optional.of(
                new CheckSettings(
                    Duration.ofSeconds(1), Optional.empty(), 2, 2, /* fixedRate= */ true)),
            Optional.empty(),
            new Share(panicThreshold),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        routing,
        false);
  }

  @Test
  void itTakesTwoProbesInARowToLeaveAndToReturn() {
    Fleet fleet = fleet(0.5);
    assertThat(fleet.probed("-+++", "++++", "-+++").offered()).isEqualTo("++++");
    assertThat(fleet.probed("-+++").offered()).isEqualTo("-+++");
    assertThat(fleet.probed("++++", "-+++", "++++").offered()).isEqualTo("-+++");
    assertThat(fleet.probed("++++").offered()).isEqualTo("++++");
    assertThat(fleet.context.facts())
        .filteredOn(Level.class::isInstance)
        .map(fact -> ((Level) fact).value())
        .containsExactly(1L, 0L);
  }

  @Test
  void panicBeginsBelowTheThreshold() {
    assertThat(fleet(0.5).probed("--++", "--++").offered()).isEqualTo("--++");
    assertThat(fleet(0.5).probed("---+", "---+").offered()).isEqualTo("++++");
    assertThat(fleet(0).probed("----", "----").offered()).isEqualTo("----");
  }

  @Test
  void aDrainingHostIsOutAtOnceAndStaysOutInPanic() {
    Fleet fleet = fleet(0.5);
    assertThat(fleet.probed("d+++").offered()).isEqualTo("-+++");
    assertThat(fleet.probed("----", "----").offered()).isEqualTo("-+++");
  }

  @Test
  void aListKeepsItsIdentityWhileItsMembersStay() {
    Fleet fleet = fleet(0.5).probed("d+++");
    List<Host> before = fleet.offer(0);
    assertThat(fleet.probed("-+++", "-+++").offer(0)).isSameAs(before);
  }

  @Test
  void aRetryGoesToAHealthyHostThatItHasNotBeenAt() {
    Fleet fleet = fleet(0.5).probed("d+++");
    List<Host> offered = fleet.offer(0);
    assertThat(fleet.set.elsewhere(offered.subList(0, 2)::contains)).contains(offered.getLast());
    assertThat(fleet.set.elsewhere(offered::contains)).isEmpty();
  }

  @Test
  void noRetryGoesToADeadLevelWhileAnotherServes() {
    RoutingSettings twoLevels =
        new RoutingSettings(
            new TreeMap<>(Map.of(NodeId.of("s3"), 1, NodeId.of("s4"), 1)),
            1.4,
            false,
            false,
            Capacity.UNLIMITED,
            Capacity.UNLIMITED,
            1);
    Fleet fleet = fleet(0.5, twoLevels).probed("---+", "---+");

    assertThat(fleet.offered()).isEqualTo("---+");
    assertThat(fleet.set.elsewhere(fleet.offer(0)::contains)).isEmpty();
  }

  @Test
  void aPolicyThatClingsToAHostIsReported() {
    Fleet fleet = fleet(0.5).probed("d+++");
    fleet.set.pick(0, offered -> fleet.hosts.getFirst());
    assertThat(fleet.context.facts()).endsWith(new HealthFact.PickedWhileOut(NodeId.of("s1"), 0));
  }

  @Test
  void eachChangeOfHealthIsReportedOnce() {
    Fleet fleet = fleet(0.5).probed("d-++", "d-++", "d-++", "++++", "++++", "++++");
    NodeId s1 = NodeId.of("s1");
    NodeId s2 = NodeId.of("s2");

    assertThat(fleet.offered()).isEqualTo("++++");
    assertThat(fleet.context.facts())
        .filteredOn(fact -> !(fact instanceof Level))
        .containsExactly(
            new HealthFact.Watching(4),
            new HealthFact.FoundDraining(s1),
            new HealthFact.FoundUnhealthy(s2),
            new HealthFact.FoundHealthy(s1),
            new HealthFact.FoundHealthy(s2));
    assertThat(fleet.context.facts())
        .filteredOn(Level.class::isInstance)
        .as("each node has its own view, so the gauges must not be added up")
        .allMatch(fact -> ((Level) fact).isOpinion());
  }
}
