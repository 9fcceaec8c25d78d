package dev.faultline.simulation.precheck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.fixtures.Runs;
import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultTargetMatcherTest {
  private static final List<NodeId> SERVER = List.of(NodeId.of("n1"));
  private static final List<NodeId> BROKER = List.of(NodeId.of("b1"));
  private static final Domains ZONES =
      new Domains(
          List.of(),
          List.of(new Domain("east", BROKER, List.of()), new Domain("west", SERVER, List.of())),
          List.of());

  private final RunSettings run =
      new Runs()
          .nodes(List.of(SERVER.getFirst(), BROKER.getFirst()))
          .network(
              new NetworkSettings(
                  LinkSettings.CALM,
                  List.of(),
                  true,
                  Geography.of(ZONES),
                  Optional.empty(),
                  List.of(),
                  Optional.empty(),
                  Optional.empty()))
          .workload(Runs.kv(1, Optional.empty()))
          .settings();
  private final FaultTargetMatcher brokers =
      FaultTargetMatcher.of(run, new Tier("brokers", 'b', 1, 1));

  @Test
  void aTierIsNamedByItsNodesItsNameAndItsSites() {
    assertThat(
            List.<Target>of(
                new Target.Named(BROKER),
                new Target.Group("brokers"),
                new Target.RandomOf(1, "east"),
                new Target.RandomSets(1, List.of(SERVER, BROKER))))
        .allMatch(brokers::isNamedBy)
        .allMatch(brokers::mayBeHitBy);
    assertThat(
            List.<Target>of(
                new Target.Named(SERVER),
                new Target.Group("servers"),
                new Target.RandomOf(1, "west"),
                new Target.RandomSets(1, List.of(SERVER))))
        .noneMatch(brokers::mayBeHitBy);
  }

  @Test
  void aTargetByRoleMayHitServersButNoClient() {
    FaultTargetMatcher clients = FaultTargetMatcher.ofClients(run);

    assertThat(brokers.isNamedBy(new Target.Leader())).isFalse();
    assertThat(brokers.mayBeHitBy(new Target.Leader())).isTrue();
    assertThat(clients.mayBeHitBy(new Target.All())).isFalse();
    assertThat(clients.mayBeHitBy(new Target.Named(List.of(NodeId.of("c1"))))).isTrue();
  }

  @Test
  void anEffectWithoutATargetNamesTheEndsOfItsLinks() {
    assertThat(brokers.isNamedBy(new Effect.Clog(LinkEnd.of(SERVER), LinkEnd.of(BROKER)))).isTrue();
    assertThat(
            FaultTargetMatcher.ofClients(run)
                .isNamedBy(new Effect.Clog(LinkEnd.of(SERVER), LinkEnd.of(BROKER))))
        .isFalse();
  }
}
