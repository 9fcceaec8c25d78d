package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RpcClientTest {
  private static final Duration TIMEOUT = Duration.ofMillis(100);
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(3);

  private sealed interface Message {}

  private record Request(RequestId id, String operation) implements Message {}

  private record Reply(RequestId id, String result) implements Message {}

  private record NotLeader(RequestId id, Optional<NodeId> leader) implements Message {}

  private final FakeContext<Message> context = new FakeContext<>("c1");
  private final List<Outcome<String>> outcomes = new ArrayList<>();
  private final RpcClient<Message, String, String> client =
      new RpcClient<>(
          context, SERVERS, TIMEOUT, Request::new, Reply.class, Reply::id, Reply::result);

  private RequestId id(long number) {
    return new RequestId(new Session(context.self(), 0), number);
  }

  private List<String> receivers() {
    return context.takeSent().stream().map(FakeContext.Sent::to).toList();
  }

  @Test
  void spreadsRequestsOverAllServersIncludingOneThatTimedOut() {
    client.spreadRequests().invoke("a", outcomes::add);
    context.runFor(TIMEOUT);
    List<String> tried = new ArrayList<>(List.of(receivers().getLast()));
    for (int number = 1; number <= 30; number++) {
      client.receive(NodeId.of(tried.getLast()), new Reply(id(number), "done"));
      client.invoke("a", outcomes::add);
      tried.addAll(receivers());
    }

    assertThat(tried).containsOnly("n1", "n2", "n3");
  }

  @Test
  void spreadingDoesNotReturnToTheServerOfAnAbandonedRequest() {
    client.spreadRequests();
    for (int round = 0; round < 5; round++) {
      SERVERS.forEach(server -> client.invoke("a", outcomes::add));
      assertThat(receivers()).containsExactlyInAnyOrder("n1", "n2", "n3");
    }
  }

  @Test
  void failsOverAndStaysWithTheServerThatReplied() {
    client.invoke("a", outcomes::add);
    context.runFor(TIMEOUT);
    client.receive(SERVERS.get(1), new Reply(id(1), "done"));
    client.receive(SERVERS.get(1), new Reply(id(1), "done"));
    context.runFor(TIMEOUT);
    client.invoke("b", outcomes::add);

    assertThat(receivers()).containsExactly("n1", "n2", "n2");
    assertThat(outcomes).containsExactly(new Outcome.Ok<>("done"));
  }

  @Test
  void staysWithAServerThatRepliesToTheFirstAttempt() {
    client.invoke("a", outcomes::add);
    client.receive(SERVERS.getFirst(), new Reply(id(1), "done"));
    client.invoke("b", outcomes::add);

    assertThat(receivers()).containsExactly("n1", "n1");
  }

  @Test
  void ignoresRepliesToEarlierRequestsAndIncarnations() {
    client.start();
    client.invoke("a", outcomes::add);
    RequestId first = ((Request) context.takeSent().getFirst().message()).id();
    client.invoke("b", outcomes::add);
    client.receive(SERVERS.getFirst(), new Reply(first, "late"));
    client.receive(SERVERS.getFirst(), new Reply(id(2), "other session"));

    assertThat(outcomes).isEmpty();
  }

  @Test
  void stickyRequestsStayWithTheirServerUnlessIdempotent() {
    client.sticky(3, "read"::equals).invoke("write", outcomes::add);
    context.runFor(TIMEOUT.multipliedBy(10));
    client.invoke("read", outcomes::add);
    context.runFor(TIMEOUT);

    assertThat(receivers()).containsExactly("n1", "n1", "n1", "n2", "n3");
    assertThat(outcomes).containsExactly(new Outcome.Unknown<>());
  }

  @Test
  void followsRedirectsButBacksOffInACycle() {
    client.followLeader(NotLeader.class, NotLeader::id, NotLeader::leader, Duration.ofMillis(1));
    client.invoke("a", outcomes::add);
    for (int i = 0; i < 4; i++) {
      client.receive(
          SERVERS.get(i % 2 * 2), new NotLeader(id(1), Optional.of(SERVERS.get(2 - i % 2 * 2))));
    }
    assertThat(receivers()).containsExactly("n1", "n3", "n1", "n3");

    context.runFor(Duration.ofMillis(1));
    assertThat(receivers()).containsExactly("n2");
  }

  @Test
  void labelsOperationsWithTheDeclaredSubjects() {
    OperationLabels labels = new OperationLabels();

    client
        .withSubjects(operation -> List.of(MetricSubject.of("shard", operation)))
        .invoke("a", Long.MAX_VALUE, labels, outcomes::add);

    assertThat(labels.subjects()).containsExactly(MetricSubject.of("shard", "a"));
    assertThat(receivers()).containsExactly("n1");
  }

  @Test
  void namesARedirectAsTheErrorOnlyIfItCannotFollowIt() {
    OperationLabels labels = new OperationLabels();
    client.followLeader(NotLeader.class, NotLeader::id, NotLeader::leader, Duration.ofMillis(1));
    client.invoke("a", Long.MAX_VALUE, labels, outcomes::add);

    client.receive(SERVERS.get(0), new NotLeader(id(1), Optional.of(SERVERS.get(2))));
    assertThat(labels.lastError()).isEmpty();

    client.receive(SERVERS.get(2), new NotLeader(id(1), Optional.empty()));
    assertThat(labels.lastError()).contains("NotLeader");

    client.receive(SERVERS.get(1), new Reply(id(1), "done"));
    assertThat(labels.lastError()).isEmpty();
  }

  @Test
  void usesTheProtocolsTimerName() {
    client.timerName("resend").invoke("a", outcomes::add);

    assertThat(context.timer("resend").isRunning()).isTrue();
  }

  @Test
  void rejectsATimeoutThatWouldRetryForeverAtOneInstant() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new RpcClient<Message, String, String>(
                context,
                SERVERS,
                Duration.ZERO,
                Request::new,
                Reply.class,
                Reply::id,
                Reply::result))
        .withMessageStartingWith("timeout");
  }
}
