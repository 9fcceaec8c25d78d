package dev.faultline.protocols.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.Journal;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.choreography.system.ChoreographyProtocol;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.saga.system.SagaProtocol;
import dev.faultline.protocols.threephase.system.ThreePhaseProtocol;
import dev.faultline.protocols.twophase.system.TwoPhaseProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With compaction on, all servers crash during every operation, each time at another moment. */
@Tag("system")
class CompactedLogsTest {
  private static final int SHORT = 4;
  private static final int LONG = 10 * SHORT;
  private static final int INTERVAL = 2_000;
  private static final String[] ALL = {"n1", "n2", "n3"};

  private record Wrapped<M>(DeploymentSpec<M> spec) implements DeclaredDeployment<M> {}

  private static final class Crashes extends SteppedSimulationFixture<Crashes> {
    private final String service;
    private final Deployment<?> real;
    private long mostRecords;
    private long mostCharacters;

    <C extends Record> Crashes(Protocol<C> protocol, int compactEvery, String service) {
      super(service, ALL.length);
      this.service = service;
      C config =
          ConfigOverrides.with(protocol.defaults(), "compactEvery", Optional.of(compactEvery));
      this.real = protocol.deploy(config, servers(), Optional.empty());
    }

    @Override
    protected Deployment<?> system() {
      return measured(real);
    }

    /** Measures the log that each incarnation finds. */
    private <M> Deployment<M> measured(Deployment<M> system) {
      return new Wrapped<>(
          new DeploymentSpec<M>("test")
              .role(
                  "measured",
                  servers(),
                  0,
                  context -> {
                    measure(context.disk().journal("wal"));
                    return system.node(context);
                  })
              .client(context -> system.client(service, context))
              .invariants(system::invariants));
    }

    private void measure(Journal<Object> log) {
      mostRecords = Math.max(mostRecords, log.size() - log.first());
      mostCharacters =
          Math.max(
              mostCharacters,
              LongStream.range(log.first(), log.size())
                  .map(position -> log.read(position).toString().length())
                  .max()
                  .orElse(0));
    }

    /** Returns the results of the repeated operation, and then that of the last one. */
    List<Object> run(int count, Record repeated, Record last) {
      for (int i = 1; i <= count + 1; i++) {
        at(i * INTERVAL, "c1", i <= count ? repeated : last);
      }
      strictDisk().begin();
      for (int i = 1; i <= count; i++) {
        runUntil(i * INTERVAL + 1.1 + 0.6 * i).crash(ALL).runFor(5).restart(ALL);
      }
      runUntil((count + 2) * INTERVAL);
      assertThat(violated()).isEmpty();
      // A crash can undo the truncation after a snapshot, so a log may span several intervals.
      assertThat(mostRecords).isBetween(1L, 20L);
      return history().stream()
          .<Object>map(operation -> ((Outcome.Ok<?>) operation.outcome()).result())
          .toList();
    }
  }

  /** Returns the size of the largest log record. */
  private static long transfers(Protocol<?> protocol, int compactEvery, int count) {
    Crashes story = new Crashes(protocol, compactEvery, BankService.NAME);
    List<Object> results =
        story.run(
            count,
            new BankOperation.Transfer("k1", "k2", 1),
            new BankOperation.Audit(List.of("k1", "k2")));
    assertThat(results)
        .hasSize(count + 1)
        .endsWith(
            new BankResult.Balances(
                List.of(BankOperation.OPENING - count, BankOperation.OPENING + count)));
    return story.mostCharacters;
  }

  /** Returns the size of the largest log record. */
  private static long orders(Protocol<?> protocol, int compactEvery, int count) {
    Crashes story = new Crashes(protocol, compactEvery, OrdersService.NAME);
    Record order = new OrdersOperation.Order("k1", "k2");
    assertThat(story.run(count, order, order))
        .hasSize(count + 1)
        .containsOnly(new OrdersResult.Completed());
    CarriedOut last =
        story.facts(CarriedOut.class).stream()
            .filter(fact -> fact.step().equals("reserve"))
            .toList()
            .getLast();
    assertThat(last.shift().orElseThrow().left()).isEqualTo(OrdersOperation.OPENING - count - 1);
    return story.mostCharacters;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theLogsOfTwoPhaseCommitStayBounded(int compactEvery) {
    assertThat(transfers(new TwoPhaseProtocol(), compactEvery, LONG))
        .isLessThan(3 * transfers(new TwoPhaseProtocol(), compactEvery, SHORT));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theLogsOfASagaStayBounded(int compactEvery) {
    assertThat(orders(new SagaProtocol(), compactEvery, LONG))
        .isLessThan(3 * orders(new SagaProtocol(), compactEvery, SHORT));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theLogsOfASagaByEventsStayBounded(int compactEvery) {
    assertThat(orders(new ChoreographyProtocol(), compactEvery, LONG))
        .isLessThan(3 * orders(new ChoreographyProtocol(), compactEvery, SHORT));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theLogsOfThreePhaseCommitStayBounded(int compactEvery) {
    assertThat(transfers(new ThreePhaseProtocol(), compactEvery, LONG))
        .isLessThan(2 * transfers(new ThreePhaseProtocol(), compactEvery, SHORT));
  }
}
