package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.GroupedServersTestProtocol;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a swarm draws for a system whose servers do different things. */
@Tag("system")
class GroupsInSwarmsTest {
  private static final Protocols PROTOCOLS =
      Protocols.of(List.of(new GroupedServersTestProtocol()));
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

  private static List<Scenario> drawn(int servers) {
    Scenario base =
        load(
            "system: { protocol: grouped }\nfuzz: { config: { behaviour: sound }, nodes: "
                + servers
                + " }\n");
    Swarm swarm = new Swarm(PROTOCOLS);
    return LongStream.rangeClosed(1, 300).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  private static Scenario load(String text) {
    return LOADER.parse(text, "scenario.yaml", List.of());
  }

  private static List<Effect> effects(List<Scenario> scenarios) {
    return scenarios.stream()
        .flatMap(scenario -> scenario.faults().stream())
        .map(fault -> fault.effect())
        .toList();
  }

  @Test
  void someFaultsAimAtGroupsAndAtClients() {
    assertThat(effects(drawn(4)))
        .extracting(Effect::aim)
        .contains(
            Optional.of(new Target.Group("participants")),
            Optional.of(new Target.RandomOf(1, "participants")),
            Optional.of(new Target.RandomOf(1, "coordinators")),
            Optional.of(new Target.RandomOf(1, "clients")))
        .doesNotContain(Optional.of(new Target.Leader()));
  }

  @Test
  void whatIsDrawnIsWithinTheBudgetOfEachGroupAndReadsBackEqual() {
    ScenarioWriter writer = new ScenarioWriter(PROTOCOLS);
    List<Scenario> drawn = drawn(4);
    assertThat(drawn).allMatch(scenario -> FaultBudgetCheck.permits(scenario, PROTOCOLS));
    assertThat(drawn)
        .allSatisfy(scenario ->
            assertThat(load(writer.print(scenario, Optional.empty()))).isEqualTo(scenario));
  }

  @Test
  void onlyDisksThatMayBeLostAreWiped() {
    assertThat(effects(drawn(4))).anyMatch(GroupsInSwarmsTest::isWipe);
    assertThat(effects(drawn(1))).noneMatch(GroupsInSwarmsTest::isWipe);
  }

  private static boolean isWipe(Effect effect) {
    return effect instanceof Effect.Crash crash && crash.wipe();
  }
}
