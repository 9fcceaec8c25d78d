package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.family.programs.ProgramShrinkRestrictions;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.program.InGuest;
import dev.faultline.program.OperationFailedException;
import dev.faultline.program.ProgramRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.workload.PlannedOperation;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FinalCheckTest {
  private static final String[] ORDERS = {
    "system.config.client.main=" + Orders.class.getName(),
    "workload={service: custom, clients: 1, rate: 3/s, mix: {order: 70%, list: 30%}}"
  };
  private static final String CRASH = "faults=[{at: 2s, for: 500ms, crash: {target: n1}}]";

  /** Keeps orders in memory, and lists them only after five seconds. */
  static final class Shop {
    public static void main(String[] arguments) throws IOException {
      Set<String> orders = new TreeSet<>();
      long visible = System.currentTimeMillis() + 5_000;
      try (ServerSocket server = new ServerSocket(7000)) {
        while (true) {
          try (Socket socket = server.accept()) {
            String request = new DataInputStream(socket.getInputStream()).readUTF();
            if (!request.isEmpty()) {
              orders.add(request);
            }
            new DataOutputStream(socket.getOutputStream())
                .writeUTF(System.currentTimeMillis() < visible ? "" : String.join(" ", orders));
          }
        }
      }
    }
  }

  private static List<String> send(String request) throws IOException {
    try (Socket socket = new Socket("n1", 7000)) {
      new DataOutputStream(socket.getOutputStream()).writeUTF(request);
      return List.of(new DataInputStream(socket.getInputStream()).readUTF().split(" ", -1));
    }
  }

  public record Orders(List<String> servers)
      implements ClientAdapter<CustomOperation, @Nullable String> {
    @Override
    public @Nullable String invoke(CustomOperation operation) throws Exception {
      return switch (operation.name()) {
        case "order" -> {
          send(operation.requestId());
          yield "accepted";
        }
        case "list" -> {
          send("");
          yield null;
        }
        default -> throw new OperationFailedException("not implemented");
      };
    }
  }

  public record NothingLost(List<String> servers) implements FinalCheck<CustomOperation, String> {
    @Override
    public void check(List<HistoryEntry<CustomOperation, String>> history) throws IOException {
      List<String> stored = send("");
      List<String> accepted =
          history.stream()
              .filter(entry -> entry.result().filter("accepted"::equals).isPresent())
              .map(entry -> entry.operation().requestId())
              .toList();
      List<String> lost = accepted.stream().filter(id -> !stored.contains(id)).toList();
      assert lost.isEmpty() : "lost " + lost;
      System.out.println("found " + accepted);
    }
  }

  public record Throws(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws IOException {
      new Socket("n1", 1).close();
    }
  }

  public record Hangs(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      InGuest.hang();
    }
  }

  public record FailsInAFuture(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      CompletableFuture.runAsync(
              () -> {
                assert servers.isEmpty() : "charged twice";
              })
          .join();
    }
  }

  public record ReportsAssertionStatus(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      System.out.println(
          InGuest.class.desiredAssertionStatus() + " " + String.class.desiredAssertionStatus());
    }
  }

  public record OfKv(List<String> servers) implements FinalCheck<KvOperation, KvResult> {
    @Override
    public void check(List<HistoryEntry<KvOperation, KvResult>> history) {}
  }

  public record WithoutServers() implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {}
  }

  private static String[] settings(Class<?> check, String[] workload, String... more) {
    Stream<String> own =
        Stream.of("duration=3s", "system.config.finalCheck.main=" + check.getName());
    return Stream.of(own, Stream.of(workload), Stream.of(more))
        .flatMap(each -> each)
        .toArray(String[]::new);
  }

  private static ProgramRun withOrders(Class<?> check, String... more) {
    return ProgramRun.once(Shop.class, settings(check, ORDERS, more));
  }

  private static ProgramRun withoutWorkload(Class<?> check, String... more) {
    return ProgramRun.once(Shop.class, settings(check, new String[0], more));
  }

  private static Scenario load(String... more) {
    String text =
        "{system: {protocol: program, nodes: 1, config: {main: " + Shop.class.getName() + "}}}";
    return new ScenarioLoader(Protocols.installed())
        .parse(text, "test.yaml", List.of(settings(NothingLost.class, ORDERS, more)));
  }

  private static CheckResult finalCheck(ProgramRun run) {
    return run.result().checks().stream()
        .filter(check -> check.name().equals("program/final-check"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void isRepeatedUntilTheSystemHasCaughtUpAndSeesTheProbesToo() {
    ProgramRun run = ProgramRun.of(Shop.class, settings(NothingLost.class, ORDERS));

    assertThat(run.withoutViolation().result().verdict()).isEqualTo(Verdict.PASS);
    assertThat(run.log().getFirst()).startsWith("check attempt 1 failed: ");
    assertThat(run.log().getLast()).matches("check found \\[c1-\\d+, .*c1-probe-2]");
  }

  @Test
  void failsOnceItsTimeIsUpWithASignatureThatIgnoresTheIds() {
    Violation late =
        withOrders(NothingLost.class, "system.config.finalCheck.within=1s").violation();
    Violation lost = withOrders(NothingLost.class, CRASH).violation();

    assertThat(lost.check()).isEqualTo("program/final-check");
    assertThat(lost.message()).startsWith("lost [c1-").isNotEqualTo(late.message());
    assertThat(lost.signature()).isPresent().isEqualTo(late.signature());
    assertThat(lost.stack().orElseThrow()).contains("NothingLost.check(FinalCheckTest.java:");
    assertThat(lost.needsRecovery()).isTrue();
    assertThat(lost.operations())
        .isNotEmpty()
        .allSatisfy(cited ->
            assertThat(lost.message()).contains(((CustomOperation) cited.operation()).requestId()));
    assertThat(lost.time()).isBetween(33_000_000_000L, 35_000_000_000L);
  }

  @Test
  void getsTheHistoryAlsoIfTheScenarioOnlyCountsOperations() {
    assertThat(withOrders(NothingLost.class, CRASH, "history=summary").violation().message())
        .startsWith("lost [c1-");
  }

  @Test
  void runsWithoutAWorkloadAfterTheFaultsHaveEnded() {
    ProgramRun run = withoutWorkload(NothingLost.class, "faults=[{at: 1s, crash: {target: n1}}]");

    assertThat(run.result().verdict()).isEqualTo(Verdict.PASS);
    assertThat(run.log()).endsWith("check found []");
  }

  @Test
  void anAssertionErrorThatCausesAnExceptionIsAViolation() {
    assertThat(withoutWorkload(FailsInAFuture.class).violation().message())
        .isEqualTo("charged twice");
  }

  @Test
  void assertStatementsAreEnabledInOtherPackagesButNotInTheJdk() {
    assertThat(withoutWorkload(ReportsAssertionStatus.class).log()).endsWith("check true false");
  }

  @Test
  void isUndecidedIfItThrowsHangsOrDoesNotRun() {
    assertThat(
            List.of(
                withoutWorkload(Throws.class),
                withoutWorkload(Hangs.class),
                withoutWorkload(NothingLost.class, "recovery=false")))
        .allSatisfy(run -> assertThat(run.result().verdict()).isEqualTo(Verdict.UNDECIDED))
        .map(run -> finalCheck(run).why().orElseThrow())
        .containsExactly(
            "its last attempt threw java.net.ConnectException: Connection refused",
            "it was still running after 90s",
            "the run has no recovery phase");
  }

  @Test
  void doesNotRunUnlessEveryOperationOfTheMixSucceedsAfterTheFaults() {
    ProgramRun run =
        withOrders(
            NothingLost.class,
            "workload.mix={order: 90%, refund: 10%}",
            "system.config.recoversWithin=1s");

    assertThat(run.violation().message()).startsWith("no operation 'refund' of c1 succeeded");
    assertThat(finalCheck(run).verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void availabilityIsByOperationName() {
    ProgramRun run =
        withOrders(
            NothingLost.class,
            "checks=[{availability: {of: refund, atLeast: 1%}}, {availability: {of: order, atLeast: 50%}}]",
            "workload.mix={order: 50%, refund: 50%}",
            "workload.rate=20/s",
            "recovery=false");

    assertThat(run.result().checks())
        .filteredOn(check -> check.name().startsWith("availability"))
        .map(check -> check.name() + " " + check.verdict())
        .containsExactly("availability.refund VIOLATION", "availability.order PASS");
  }

  @Test
  void customOperationsAreWrittenAsTheyAreRead() {
    Protocols protocols = Protocols.installed();
    ScenarioLoader loader = new ScenarioLoader(protocols);
    Scenario read =
        load(
            "operations=[{at: 1s, client: c1, order: {requestId: a, key: k2, seed: 9}}, {at: 2s, client: c1, list: {requestId: b}}]");

    assertThat(read.operations())
        .map(PlannedOperation::operation)
        .containsExactly(
            new CustomOperation("order", "a", "k2", 9), new CustomOperation("list", "b", "k1", 1));
    assertThat(
            loader
                .parse(new ScenarioWriter(protocols).printBriefly(read), "test.yaml", List.of())
                .operations())
        .isEqualTo(read.operations());
  }

  @Test
  void shrinkingKeepsTheRecoveryPhase() {
    Scenario failing = load();
    Predicate<Scenario> permitted =
        new ProgramShrinkRestrictions().permitted(failing, Protocols.installed());

    assertThat(permitted).accepts(failing).rejects(load("recovery=false"));
  }

  @Test
  void aWrongClassIsRejectedWhenTheScenarioIsLoaded() {
    assertThatThrownBy(() -> withOrders(Orders.class))
        .hasMessageContainingAll(
            "finalCheck.main", "does not implement dev.faultline.program.FinalCheck");
    assertThatThrownBy(() -> withOrders(WithoutServers.class))
        .hasMessageContainingAll("finalCheck.main", "needs a public constructor");
    assertThatThrownBy(() -> withOrders(OfKv.class))
        .hasMessageContainingAll("finalCheck.main", "not an operation of the service custom");
  }

  @Test
  void nestedCollectionsOfValuesAreNoPartOfASignature() {
    assertThat(
            ProgramFinalChecker.withoutCollections("[once] got {a=[c1-2, c1-3], b=[]} not [PAID]"))
        .isEqualTo("[once] got 0 not [PAID]");
  }
}
