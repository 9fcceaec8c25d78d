package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.raft.RaftMessage.Answer;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.NotLeader;
import dev.faultline.protocols.raft.RaftMessage.SessionExpired;
import dev.faultline.protocols.raft.RaftMessage.SessionOpened;
import dev.faultline.protocols.raft.RaftMessage.SessionRequest;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.service.KvResult;
import dev.faultline.service.KvResult.Written;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.FakeTimer;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class KvClientTest {
  private static final Session OPENED = new Session(NodeId.of("c1"), 7);

  private final FakeContext<RaftMessage> context = new FakeContext<>("c1");
  private final List<NodeId> servers = List.of(id("n1"), id("n2"), id("n3"));
  private final KvClient<RaftMessage> client =
      new KvClient<>(
          context,
          servers,
          new RaftClientCodec(RaftConfig.DEFAULT),
          RaftClientCodec.timeouts(RaftConfig.DEFAULT));
  private final List<Outcome<KvResult>> outcomes = new ArrayList<>();
  private final FakeTimer retry = context.timer("retry");

  @BeforeEach
  void start() {
    client.start();
  }

  private Session session() {
    return new Session(context.self(), client.view().life());
  }

  @Test
  @DisplayName("an answer to an earlier life's operation of the same number is not taken")
  void answerToAnEarlierLife() {
    Session before = session();
    client.start();
    invoke("a");
    client.receive(id(onlyRequest().to()), new Answer(before, 1, new Written()));

    assertThat(session()).isNotEqualTo(before);
    assertThat(outcomes).isEmpty();
  }

  @Test
  @DisplayName("an answer ends the operation, once")
  void answer() {
    invoke("a");
    String server = onlyRequest().to();
    client.receive(id(server), new Answer(session(), 1, new Written()));
    client.receive(id(server), new Answer(session(), 1, new Written()));

    assertThat(outcomes).containsExactly(new Outcome.Ok<>(new Written()));
    assertThat(retry.isRunning()).isFalse();
  }

  @Test
  @DisplayName("the same operation, under the same number, goes to the next server after a while")
  void silence() {
    invoke("a");
    Sent<RaftMessage> first = onlyRequest();
    assertThat(retry.delayNanos()).isEqualTo(RaftConfig.DEFAULT.clientRetry().toNanos());

    retry.fire();

    Sent<RaftMessage> second = onlyRequest();
    assertThat(second.message()).isEqualTo(first.message());
    assertThat(second.to()).isEqualTo(after(first.to()));
  }

  @Test
  @DisplayName("labels have the declared subjects, and a rejection until the answer arrives")
  void labels() {
    OperationLabels labels = new OperationLabels();
    client
        .withSubjects(operation -> List.of(MetricSubject.of("key", operation.key())))
        .invoke(new Put("k", "a"), Long.MAX_VALUE, labels, outcomes::add);
    NodeId server = id(onlyRequest().to());

    client.receive(server, new NotLeader(session(), 1, Optional.empty()));
    assertThat(labels.subjects()).containsExactly(MetricSubject.of("key", "k"));
    assertThat(labels.lastError()).contains("NotLeader");

    client.receive(server, new Answer(session(), 1, new Written()));
    assertThat(labels.lastError()).isEmpty();
  }

  @Test
  @DisplayName("a hint is followed at once")
  void hint() {
    invoke("a");
    String first = onlyRequest().to();
    String leader = after(after(first));

    client.receive(id(first), new NotLeader(session(), 1, Optional.of(id(leader))));

    assertThat(onlyRequest().to()).isEqualTo(leader);
  }

  @Test
  @DisplayName("without a hint the next server is asked, a heartbeat later")
  void noHint() {
    invoke("a");
    String first = onlyRequest().to();

    client.receive(id(first), new NotLeader(session(), 1, Optional.empty()));
    assertThat(context.takeSent()).isEmpty();
    assertThat(retry.delayNanos()).isEqualTo(RaftConfig.DEFAULT.heartbeat().toNanos());
    retry.fire();

    assertThat(onlyRequest().to()).isEqualTo(after(first));
  }

  @Test
  @DisplayName("a hint at a server that was silent is followed in passing: nobody waits for it")
  void hintAtTheSilent() {
    invoke("a");
    String silent = onlyRequest().to();
    retry.fire();
    String second = onlyRequest().to();

    client.receive(id(second), new NotLeader(session(), 1, Optional.of(id(silent))));
    assertThat(onlyRequest().to()).isEqualTo(silent);
    assertThat(retry.delayNanos()).isEqualTo(RaftConfig.DEFAULT.heartbeat().toNanos());
    retry.fire();

    assertThat(onlyRequest().to()).isEqualTo(after(second));
  }

  @Test
  @DisplayName("a leader that stays silent soon gets another copy, but not again and again")
  void fewCopies() {
    invoke("a");
    String silent = onlyRequest().to();
    List<Integer> copies = new ArrayList<>();
    for (int second = 0; second < 3; second++) {
      copies.add(copiesWithinASecond(silent));
    }

    assertThat(copies.get(0)).isGreaterThan(copies.get(1));
    assertThat(copies.subList(1, 3)).containsOnly(5); // one each clientRetry, which is 200 ms

    invoke("b");
    context.takeSent();
    assertThat(copiesWithinASecond(silent)).isGreaterThan(5);
  }

  /** All others name it as the leader. */
  private int copiesWithinASecond(String silent) {
    NotLeader refusal = new NotLeader(session(), client.view().sequence(), Optional.of(id(silent)));
    Duration heartbeat = RaftConfig.DEFAULT.heartbeat();
    int copies = 0;
    for (long left = Duration.ofSeconds(1).dividedBy(heartbeat); left > 0; left--) {
      context.pass(heartbeat);
      retry.fire();
      for (Sent<RaftMessage> asked : context.takeSent()) {
        client.receive(id(asked.to()), refusal);
        copies += context.takeSent().size();
      }
    }
    return copies;
  }

  @Test
  @DisplayName("after one lost message the leader answers, and is asked first again")
  void lostMessage() {
    invoke("a");
    String leader = onlyRequest().to();
    retry.fire();
    String second = onlyRequest().to();
    client.receive(id(second), new NotLeader(session(), 1, Optional.of(id(leader))));
    client.receive(id(onlyRequest().to()), new Answer(session(), 1, new Written()));

    invoke("b");
    assertThat(onlyRequest().to()).isEqualTo(leader);
  }

  @Test
  @DisplayName("a server that was silent throughout an operation is not waited for in the next")
  void remembersSilence() {
    invoke("a");
    String silent = onlyRequest().to();

    invoke("b");
    List<Sent<RaftMessage>> sent = context.takeSent();
    assertThat(sent).extracting(Sent::to).containsExactly(after(silent), silent);
    assertThat(client.view().server()).isEqualTo(id(after(silent)));
  }

  @Test
  @DisplayName("a late hint helps as well, where a round trip takes longer than patience")
  void lateHint() {
    invoke("a");
    String first = onlyRequest().to();
    retry.fire();
    onlyRequest();

    client.receive(id(first), new NotLeader(session(), 1, Optional.of(id(after(after(first))))));

    assertThat(onlyRequest().to()).isEqualTo(after(after(first)));
  }

  @Test
  @DisplayName("answers to an abandoned operation change nothing")
  void abandoned() {
    invoke("a");
    String server = onlyRequest().to();
    invoke("b");
    ClientRequest second = (ClientRequest) context.takeSent().getFirst().message();

    client.receive(id(server), new Answer(session(), 1, new Written()));
    client.receive(id(server), new NotLeader(session(), 1, Optional.of(id("n3"))));

    assertThat(second.sequence()).isEqualTo(2);
    assertThat(outcomes).isEmpty();
    assertThat(context.takeSent()).isEmpty();
  }

  @Test
  @DisplayName("a new life has a session of its own")
  void newIncarnation() {
    invoke("a");
    Session before = ((ClientRequest) onlyRequest().message()).session();
    KvClient<RaftMessage> next =
        new KvClient<>(
            context,
            servers,
            new RaftClientCodec(RaftConfig.DEFAULT),
            RaftClientCodec.timeouts(RaftConfig.DEFAULT));
    next.start();
    next.invoke(new Put("k", "b"), outcomes::add);

    Session after = ((ClientRequest) onlyRequest().message()).session();
    assertThat(after.client()).isEqualTo(before.client());
    assertThat(after).isNotEqualTo(before);
  }

  @Test
  @DisplayName("after its session expired, a client does not know, and asks for another")
  void expiredSession() {
    KvClient<RaftMessage> limited = limited();
    limited.invoke(new Put("k", "a"), outcomes::add);
    open(limited, onlyRequest());
    expire(limited, onlyRequest());
    assertThat(outcomes).containsExactly(new Outcome.Unknown<>());

    limited.invoke(new Put("k", "b"), outcomes::add);
    assertThat(onlyRequest().message()).isInstanceOf(SessionRequest.class);
  }

  /** A client that needs a session. */
  private KvClient<RaftMessage> limited() {
    RaftConfig config = RaftConfig.DEFAULT.withSessions(1);
    KvClient<RaftMessage> limited =
        new KvClient<>(
            context, servers, new RaftClientCodec(config), RaftClientCodec.timeouts(config));
    limited.start();
    return limited;
  }

  private void open(KvClient<RaftMessage> client, Sent<RaftMessage> asked) {
    SessionRequest request = (SessionRequest) asked.message();
    client.receive(
        id(asked.to()), new SessionOpened(request.session(), request.sequence(), OPENED));
  }

  private void expire(KvClient<RaftMessage> client, Sent<RaftMessage> command) {
    ClientRequest request = (ClientRequest) command.message();
    client.receive(id(command.to()), new SessionExpired(request.session(), request.sequence()));
  }

  private void invoke(String value) {
    client.invoke(new Put("k", value), outcomes::add);
  }

  private Sent<RaftMessage> onlyRequest() {
    List<Sent<RaftMessage>> sent = context.takeSent();
    assertThat(sent).hasSize(1);
    return sent.get(0);
  }

  private String after(String server) {
    return servers.get((servers.indexOf(id(server)) + 1) % servers.size()).name();
  }

  private static NodeId id(String name) {
    return NodeId.of(name);
  }
}
