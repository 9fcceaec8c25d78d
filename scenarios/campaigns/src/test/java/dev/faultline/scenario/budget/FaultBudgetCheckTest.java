package dev.faultline.scenario.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Five servers of Raft: two may stop for good, no disk may lose what it synced. */
class FaultBudgetCheckTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults: []",
        "faults: [{ every: 1s, for: 5s, crash: { target: all } }]",
        "faults: [{ at: 1s, crash: { target: [n1, n2] } }, { at: 2s, crash: { target: n2 } }]",
        "faults: [{ at: 1s, partition: { split: majority } }, { at: 1s, pause: { target: all } }]",
        "faults: [{ at: 1s, for: 1s, disk: { target: all, fail: true } }]",
        "faults: [{ at: 1s, for: 1s, clock: { target: all, drift: -50% } }]",
        "faults: [{ at: 1s, corrupt: {} }]",
        "network: { loss: 90%, duplicate: 90%, corrupt: 90% }",
        "network: { checksums: false }",
        "disk: { damage: 90%, holes: true }",
        "clocks: { drift: 50%, offset: 1h }"
      })
  void faultsWithinTheBudgetArePermitted(String world) throws IOException {
    assertThat(permits(world)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults: [{ at: 1s, crash: { target: [n1, n2, n3] } }]",
        "faults: [{ at: 1s, crash: { target: [n1, n2] } }, { at: 2s, crash: { target: follower } }]",
        "faults: [{ at: 1s, for: 1s, wipe: { target: [n1, n2, n3] } }]",
        "faults: [{ at: 1s, for: 1s, wipe: { target: n1 } }, { at: 9s, crash: { target: [n2, n3] } }]",
        "faults: [{ random: 1/h, for: 1s, wipe: { target: leader } }]",
        "faults: [{ at: 1s, disk: { target: n1, corrupt: 1% } }]",
        "disk: { checksums: false }",
        "network: { checksums: false, corrupt: 1% }",
        "network: { checksums: false, links: [{ from: n1, corrupt: 1% }] }",
        "network: { checksums: false }\nfaults: [{ at: 1s, corrupt: {} }]",
        "network: { checksums: false }\nfaults: [{ at: 1s, network: { corrupt: 1% } }]"
      })
  void isBeyondTheBudget(String world) throws IOException {
    assertThat(permits(world)).isFalse();
  }

  @Test
  @DisplayName("a member that an order takes out is one less to survive the loss of a disk with")
  void removedAndWiped() throws IOException {
    String wipe = "{ at: 1s, for: 1s, wipe: { target: n1 } }";

    assertThat(permits(faults(wipe, "{ at: 2s, remove: { target: n1 } }"))).isTrue();
    assertThat(permits(faults(wipe, "{ at: 2s, remove: { target: [n2, n3] } }"))).isFalse();
  }

  @Test
  void theVariantsOfAScenarioThatOnlyStopsTooManyServersKeepTheRestOfTheBudget()
      throws IOException {
    Scenario calm = load(faults());
    Scenario stops = load(faults("{ at: 1s, crash: { target: [n1, n2, n3] } }"));
    Scenario wipes = load(faults("{ at: 1s, for: 1s, wipe: { target: [n1, n2, n3] } }"));

    assertThat(MutatedScenarioBudgetCheck.forMutations(calm, PROTOCOLS))
        .accepts(calm)
        .rejects(stops, wipes);
    assertThat(MutatedScenarioBudgetCheck.forMutations(stops, PROTOCOLS))
        .accepts(calm, stops)
        .rejects(wipes);
    assertThat(MutatedScenarioBudgetCheck.forMutations(wipes, PROTOCOLS))
        .accepts(calm, stops, wipes);
    assertThat(MutatedScenarioBudgetCheck.forShrinking(calm, PROTOCOLS))
        .accepts(calm)
        .rejects(stops, wipes);
    assertThat(MutatedScenarioBudgetCheck.forShrinking(stops, PROTOCOLS))
        .accepts(calm, stops)
        .rejects(wipes);
  }

  @Test
  void variantsOfAnExcessHaveNoLongerFaultsExceptOnSingleMessages() throws IOException {
    String wipe = "{ at: 1s, for: 2s, wipe: { target: [n1, n2, n3] } }";
    String drops = "{ at: 1s, for: 100ms, drop: { from: n1, count: 5 } }";

    assertThat(MutatedScenarioBudgetCheck.forShrinking(load(faults(wipe, drops)), PROTOCOLS))
        .accepts(
            load(faults(wipe.replace("2s", "1s"))),
            load(faults(wipe, "{ at: 1s, for: 2s, pause: { target: n4 } }")),
            load(faults(wipe, "{ at: 1s, drop: { from: n1, count: 1 } }")))
        .rejects(
            load(faults(wipe.replace("2s", "3s"))),
            load(faults(wipe, drops.replace("100ms", "1s"))),
            load(faults(wipe, "{ at: 1s, pause: { target: n4 } }")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 1s, clock: { target: n1, jump: 1s } }",
        "{ at: 1s, drop: { from: n1, count: 5 } }",
        "{ at: 1s, transfer: { target: n2 } }",
        "{ at: 58s, partition: { split: majority } }"
      })
  void aShortFaultWithoutADurationDoesNotPermitLongFaultsOfOtherKinds(String other)
      throws IOException {
    String wipe = "{ at: 1s, for: 2s, wipe: { target: [n1, n2, n3] } }";

    assertThat(MutatedScenarioBudgetCheck.forShrinking(load(faults(wipe, other)), PROTOCOLS))
        .accepts(load(faults(wipe, other, "{ at: 1s, for: 2s, pause: { target: n4 } }")))
        .rejects(load(faults(wipe, other, "{ at: 1s, for: 3s, pause: { target: n4 } }")));
  }

  @Test
  void variantsOfAnExcessWithoutFaultsGetOnlyFaultsOnSingleMessages() throws IOException {
    String disk = "disk: { checksums: false }\n";

    assertThat(MutatedScenarioBudgetCheck.forShrinking(load(disk), PROTOCOLS))
        .accepts(load(disk + faults("{ at: 1s, drop: { from: n1, count: 1 } }")))
        .rejects(load(disk + faults("{ at: 1s, for: 1s, pause: { target: n4 } }")));
  }

  @Test
  void theExcessNamesItsCause() throws IOException {
    Scenario replaced =
        load(
            faults(
                "{ at: 1s, for: 1s, wipe: { target: n1 } }",
                "{ at: 3s, for: 1s, replace: { target: n1, by: n1 } }",
                "{ at: 6s, for: 1s, wipe: { target: [n2, n3] } }"));

    assertThat(FaultBudgetCheck.excess(replaced, PROTOCOLS))
        .singleElement()
        .asString()
        .endsWith("only if a server is not replaced in time");
    assertThat(FaultBudgetCheck.excess(load("disk: { checksums: false }"), PROTOCOLS))
        .containsExactly("data can be corrupted without detection, which raft does not tolerate");
  }

  private static String faults(String... faults) {
    return "faults: [" + String.join(", ", faults) + "]";
  }

  private boolean permits(String world) throws IOException {
    return FaultBudgetCheck.permits(load(world), PROTOCOLS);
  }

  private Scenario load(String world) throws IOException {
    String text = "system: { protocol: raft, nodes: 5 }\n" + world + "\n";
    Path file = Files.writeString(folder.resolve("world.yaml"), text);
    return new ScenarioLoader(PROTOCOLS).load(file, List.of());
  }
}
