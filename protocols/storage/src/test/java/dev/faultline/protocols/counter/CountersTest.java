package dev.faultline.protocols.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Linearizability;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.protocols.counter.CounterFact.ChangeAsked;
import dev.faultline.protocols.counter.CounterFact.ChangeConfirmed;
import dev.faultline.protocols.counter.CounterFact.CounterIs;
import dev.faultline.protocols.counter.CounterFact.CountersEmpty;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.counter.CounterMessage.Rumour;
import dev.faultline.protocols.counter.CounterOperation.Count;
import dev.faultline.protocols.counter.CounterOperation.Increment;
import dev.faultline.protocols.counter.invariants.CounterConvergenceInvariant;
import dev.faultline.protocols.counter.invariants.NoLostIncrements;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.random.KeyedRandom;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CountersTest {
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(3);

  private final FakeContext<CounterMessage> context = new FakeContext<>("n1");

  private static CounterRequest increment(String client) {
    return new CounterRequest(new Session(NodeId.of(client), 1), 1, new Add("k", 1));
  }

  private static void ask(DurableCounterServer server, String client) {
    server.receive(NodeId.of(client), increment(client));
  }

  private <S extends DurableCounterServer> S started(S server) {
    server.start();
    context.fakeDisk().completeSyncs();
    return server;
  }

  private <M> List<M> sent(Class<M> type) {
    return context.takeSent().stream()
        .map(FakeContext.Sent::message)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  @Test
  void aSingleServerCountsOneAfterTheOtherAndEachOnce() {
    SingleCounterServer server = started(new SingleCounterServer(context, new CounterRules(), 0));
    Stream.of("c1", "c2", "c1", "c2").forEach(client -> ask(server, client));
    assertThat(context.takeSent()).isEmpty();
    context.fakeDisk().completeSyncs();

    ask(started(new SingleCounterServer(context, new CounterRules(), 0)), "c1");

    assertThat(sent(CounterAnswer.class)).map(CounterAnswer::value).containsExactly(1L, 2L, 1L);
  }

  @Test
  void aServerGossipsNothingThatACrashCouldTakeBack() {
    CrdtCounterServer server =
        started(
            new CrdtCounterServer(
                context.embed("", message -> message),
                SERVERS,
                CounterConfig.DEFAULT.gossip(),
                new CounterRules(),
                0));
    ask(server, "c1");
    context.runFor(CounterConfig.DEFAULT.round());
    assertThat(sent(Rumour.class)).isEmpty();

    context.fakeDisk().completeSyncs();
    context.runFor(CounterConfig.DEFAULT.round());

    assertThat(sent(Rumour.class))
        .containsExactly(
            new Rumour(
                List.of(
                    new PnCounter.State(
                        "k", List.of(new GCounter.Slot(context.self(), 1)), List.of()))));
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 300})
  void aSingleServerCompactsItsLog(int requests) {
    compacts(requests, () -> new SingleCounterServer(context, new CounterRules(), 4));
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 300})
  void aGossipingServerCompactsItsLog(int requests) {
    GossipSettings gossip = CounterConfig.DEFAULT.gossip();
    compacts(
        requests,
        () ->
            new CrdtCounterServer(
                context.embed("", message -> message), SERVERS, gossip, new CounterRules(), 4));
  }

  @Test
  void aSnapshotKeepsTheRepliesOfOtherClients() {
    SingleCounterServer server = started(new SingleCounterServer(context, new CounterRules(), 2));
    for (String client : List.of("c1", "c2", "c3", "c4", "c5")) {
      ask(server, client);
      context.fakeDisk().completeSyncs();
    }
    context.takeSent();

    SingleCounterServer restarted =
        started(new SingleCounterServer(context, new CounterRules(), 2));
    ask(restarted, "c1");
    context.fakeDisk().completeSyncs();

    assertThat(sent(CounterAnswer.class)).map(CounterAnswer::value).containsExactly(1L);
    assertThat(restarted.valueOf("k")).isEqualTo(5);
  }

  /** Sends two increments for each decrement, and retries each after a restart. */
  private void compacts(int requests, Supplier<DurableCounterServer> servers) {
    NodeId client = NodeId.of("c1");
    DurableCounterServer server = started(servers.get());
    for (int i = 1; i <= requests; i++) {
      CounterRequest request =
          new CounterRequest(new Session(client, 1), i, new Add("k", i % 3 == 0 ? -1 : 1));
      server.receive(client, request);
      context.fakeDisk().completeSyncs();
      server = started(servers.get());
      server.receive(client, request);
      context.fakeDisk().completeSyncs();
      assertThat(sent(CounterAnswer.class)).hasSize(2);
      assertThat(context.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(4);
    }
    assertThat(server.valueOf("k")).isEqualTo(requests / 3);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void copiesEndAtTheSumHoweverOldAndOftenTheirStatesCome(long seed) {
    KeyedRandom random = new KeyedRandom(seed);
    List<PnCounter> copies = SERVERS.stream().map(server -> new PnCounter("k")).toList();
    List<PnCounter.State> states = new ArrayList<>();
    long sum = 0;
    for (int step = 0; step < 500; step++) {
      int at = random.nextInt(copies.size());
      long delta = random.nextBoolean() ? 1 : -1;
      copies.get(at).add(SERVERS.get(at), delta);
      sum += delta;
      states.add(copies.get(at).state());
      copies.get(random.nextInt(copies.size())).merge(states.get(random.nextInt(states.size())));
    }

    copies.forEach(copy -> states.reversed().forEach(copy::merge));

    assertThat(copies).map(PnCounter::value).containsOnly(sum);
  }

  /** Sixty increments of unknown outcome, and then reads one after the other. */
  private static Verdict verdictOnReads(long... values) {
    List<Operation> history = new ArrayList<>();
    for (int i = 0; i < 60 + values.length; i++) {
      Outcome<CounterValue> outcome =
          i < 60 ? new Outcome.Unknown<>() : new Outcome.Ok<>(new CounterValue(values[i - 60]));
      history.add(
          new Operation(
              i,
              NodeId.of("c1"),
              i,
              i < 60 ? new Increment("k") : new Count("k"),
              outcome,
              10L * i,
              10L * i,
              10L * i + 5));
    }
    return new Linearizability<>(new CounterModel()).check(history).verdict();
  }

  @Test
  void manyIncrementsOfUnknownOutcomeAreJudged() {
    assertThat(verdictOnReads(20, 20, 45)).isEqualTo(Verdict.PASS);
    assertThat(verdictOnReads(45, 20)).isEqualTo(Verdict.VIOLATION);
    assertThat(verdictOnReads(61)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aChangeOfUnknownOutcomeMayCountOrNot() {
    ChangeConfirmed confirmed = new ChangeConfirmed("k", 1, 1);
    Fact[] changes = {
      new ChangeAsked("k", 1), confirmed, new ChangeAsked("k", 1), new ChangeAsked("k", -1)
    };
    Function<Long, InvariantHarness> restingAt =
        value ->
            new InvariantHarness(new NoLostIncrements(SERVERS.subList(0, 1)))
                .sees("c1", changes)
                .sees("n1", new CounterIs("k", value))
                .atRest();

    Stream.of(0L, 1L, 2L).forEach(value -> restingAt.apply(value).findsNothing());
    restingAt
        .apply(-1L)
        .finds(
            "at quiescence the counter k is -1 on n1, but the clients' operations imply at least 0",
            confirmed,
            new CounterIs("k", -1));
    restingAt
        .apply(3L)
        .finds(
            "at quiescence the counter k is 3 on n1, but the clients' operations imply at most 2",
            confirmed,
            new CounterIs("k", 3));
  }

  @Test
  void whatAnEarlierLifeKnewDoesNotCountAsConverged() {
    CounterIs two = new CounterIs("k", 2);
    new InvariantHarness(new CounterConvergenceInvariant(SERVERS.subList(0, 2)))
        .sees("n1", two)
        .sees("n2", two)
        .atRest()
        .findsNothing();
    new InvariantHarness(new CounterConvergenceInvariant(SERVERS.subList(0, 2)))
        .sees("n1", two)
        .sees("n2", two, new CountersEmpty())
        .atRest()
        .finds("at quiescence the counter k is 2 on n1, but 0 on n2", two);
  }
}
