package dev.faultline.protocols.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.threephase.system.ThreePhaseProtocol;
import dev.faultline.protocols.twophase.Isolation;
import dev.faultline.protocols.twophase.TwoPhaseConfig;
import dev.faultline.protocols.twophase.system.TwoPhaseProtocol;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Under contention, each level keeps its guarantee and violates the next stronger one. */
class IsolationLevelsTest {
  private static final List<NodeId> SERVERS = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();
  private static final Service LISTS = new ListAppendService();

  private static Deployment<?> deploy(Isolation isolation) {
    return new TwoPhaseProtocol()
        .deploy(
            ConfigOverrides.with(TwoPhaseConfig.DEFAULT, "isolation", isolation),
            SERVERS,
            Optional.empty());
  }

  private static RunSettings load(Service service, Map<String, Share> mix, int keys) {
    return RunSettings.calm(1, Duration.ofSeconds(3), SERVERS)
        .with(
            new WorkloadSettings(
                service.name(),
                8,
                Optional.of(new Rate(200)),
                new WorkloadSettings.Keys(keys, WorkloadSettings.Popularity.UNIFORM),
                mix,
                Duration.ofSeconds(1)));
  }

  private static List<Operation> run(Deployment<?> system, RunSettings settings) {
    RunResult result = new Simulation(system, settings, Options.DEFAULT).run();
    assertThat(result.violations()).isEmpty();
    return result.history();
  }

  private static Verdict check(Service service, List<Operation> history, ConsistencyModel model) {
    return service.checkers().getFirst().check(history, model).verdict();
  }

  private static void assertExactly(Isolation isolation, Service service, Map<String, Share> mix) {
    List<Operation> history = run(deploy(isolation), load(service, mix, 3));
    for (Isolation demanded : Isolation.values()) {
      boolean holds = isolation.guarantee().implies(demanded.guarantee());
      assertThat(check(service, history, demanded.guarantee()))
          .as("%s", demanded)
          .isEqualTo(holds ? Verdict.PASS : Verdict.VIOLATION);
    }
  }

  @ParameterizedTest
  @EnumSource
  void listHistoriesSatisfyExactlyTheImpliedLevels(Isolation isolation) {
    assertExactly(isolation, LISTS, LISTS.defaultMix());
  }

  @ParameterizedTest
  @EnumSource
  void registerHistoriesSatisfyExactlyTheImpliedLevels(Isolation isolation) {
    assertExactly(
        isolation, new TxnService(), Map.of("skew", new Share(0.7), "update", new Share(0.3)));
  }

  @Test
  void aKeyThatIsListedTwiceIsWrittenOnce() {
    Service txn = new TxnService();
    List<Operation> history = run(deploy(Isolation.SERIALIZABLE), load(txn, txn.defaultMix(), 1));

    assertThat(check(txn, history, ConsistencyModel.STRICT_SERIALIZABLE)).isEqualTo(Verdict.PASS);
  }

  @Test
  void listsStayShortAndSerializableUnderThreePhaseCommit() {
    ThreePhaseProtocol protocol = new ThreePhaseProtocol();
    List<Operation> history =
        run(
            protocol.deploy(protocol.defaults(), SERVERS, Optional.empty()),
            load(LISTS, LISTS.defaultMix(), 3));

    int longest =
        history.stream()
            .flatMap(each ->
                each.outcome() instanceof Outcome.Ok<?>(ListsRead result)
                    ? result.lists().stream()
                    : Stream.<List<String>>empty())
            .mapToInt(List::size)
            .max()
            .orElseThrow();
    assertThat(longest).isBetween(10, ListAppendService.USES_PER_KEY);
    assertThat(check(LISTS, history, ConsistencyModel.STRICT_SERIALIZABLE)).isEqualTo(Verdict.PASS);
  }

  @Test
  void elementsOfListsAreAnyText() {
    ListAppendTransactionMapper translation = new ListAppendTransactionMapper();
    List<String> elements = List.of("a,b", "%2C + é", "");
    Optional<String> stored = Optional.empty();
    for (String element : elements) {
      Item append =
          translation
              .items(new ListAppendOperation.Append(List.of(), List.of("k1"), element))
              .getFirst();
      stored = append.after(stored).orElseThrow();
    }

    ListsRead result =
        translation.result(
            new ListAppendOperation.Read(List.of("k1", "k2")),
            Optional.of(List.of(new Seen("k1", stored))));
    assertThat(result.lists()).containsExactly(elements, List.of());
  }

  @ParameterizedTest
  @CsvSource({"SERIALIZABLE, true", "SNAPSHOT_ISOLATION, true", "READ_COMMITTED, false"})
  void aBankNeedsOnlySnapshotIsolation(Isolation isolation, boolean linearizable) {
    assertThat(deploy(isolation).isLinearizable(BankService.NAME)).isEqualTo(linearizable);
  }
}
