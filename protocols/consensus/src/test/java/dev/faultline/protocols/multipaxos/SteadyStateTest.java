package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.system.MultiPaxosProtocol;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a write costs under a stable leader: 2(n-1) messages among the servers, and two latencies
 * and one sync, because the leader's own sync runs beside the messages.
 */
class SteadyStateTest {
  private static final long LATENCY = 1_000_000;
  private static final long SYNC = 500_000;

  /** Elections take a tenth of a second; nobody beats again before a minute has passed. */
  private static final DurationRange TIMEOUT = DurationRange.parse("61s..70s");

  private static final Duration HEARTBEAT = Duration.ofSeconds(60);

  @ParameterizedTest(name = "{0} servers")
  @ValueSource(ints = {3, 5, 7})
  @DisplayName("Multi-Paxos: 2(n-1) messages, 2l + W")
  void multiPaxos(int servers) {
    MultiPaxosConfig slow =
        ConfigOverrides.with(MultiPaxosConfig.DEFAULT, "electionTimeout", TIMEOUT);
    MultiPaxosConfig config = ConfigOverrides.with(slow, "heartbeat", HEARTBEAT);
    List<TraceEntry> trace =
        run(servers, nodes -> new MultiPaxosProtocol().deploy(config, nodes, Optional.empty()));

    long proposed = time(trace, fact -> fact instanceof MultiPaxosFact.Proposed);
    long chosen = time(trace, fact -> fact instanceof MultiPaxosFact.Chosen);
    assertThat(chosen - proposed).isEqualTo(2 * LATENCY + SYNC);
    assertThat(sentBetween(trace, proposed, chosen)).isEqualTo(2L * (servers - 1));
  }

  @ParameterizedTest(name = "{0} servers")
  @ValueSource(ints = {3, 5, 7})
  @DisplayName("Raft: 2(n-1) messages, 2l + W")
  void raft(int servers) {
    RaftConfig config = new RaftConfig(TIMEOUT, HEARTBEAT, 64, Duration.ofMillis(200));
    List<TraceEntry> trace =
        run(servers, nodes -> new RaftProtocol().deploy(config, nodes, Optional.empty()));

    long appended =
        time(
            trace,
            fact ->
                fact instanceof RaftFact.Appended entry
                    && entry.command() instanceof Command.Write);
    long committed =
        time(trace, fact -> fact instanceof RaftFact.Committed entry && entry.index() == 2);
    assertThat(committed - appended).isEqualTo(2 * LATENCY + SYNC);
    assertThat(sentBetween(trace, appended, committed)).isEqualTo(2L * (servers - 1));
  }

  private static List<TraceEntry> run(
      int servers, Function<List<NodeId>, Deployment<?>> deployment) {
    Put put = new Put("k1", "a");
    return new Steady(servers, deployment).at(80_000, "c1", put).begin().runUntil(90_000).trace();
  }

  /** The story of any system. */
  private static final class Steady extends SteppedSimulationFixture<Steady> {
    private final Function<List<NodeId>, Deployment<?>> deployment;

    Steady(int servers, Function<List<NodeId>, Deployment<?>> deployment) {
      super("kv", servers);
      this.deployment = deployment;
    }

    @Override
    protected Deployment<?> system() {
      return deployment.apply(servers());
    }
  }

  private static long time(List<TraceEntry> trace, Predicate<Fact> which) {
    return trace.stream()
        .filter(entry -> entry instanceof Reported reported && which.test(reported.fact()))
        .mapToLong(entry -> ((Reported) entry).time())
        .findFirst()
        .orElseThrow();
  }

  /** Messages among servers, from one moment to just before another. */
  private static long sentBetween(List<TraceEntry> trace, long from, long until) {
    return trace.stream()
        .filter(entry ->
            entry instanceof Sent sent
                && sent.time() >= from
                && sent.time() < until
                && sent.from().name().startsWith("n")
                && sent.to().name().startsWith("n"))
        .count();
  }
}
