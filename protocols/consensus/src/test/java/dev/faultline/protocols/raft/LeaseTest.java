package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftMessage.Answer;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.raft.RaftMessage.TimeoutNow;
import dev.faultline.protocols.raft.RaftMessage.TransferLead;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Reads by lease, message by message, and what R27, R28 and R29 make of them: dissertation, section
 * 6.4.1. With clocks off by a tenth, a lease lasts 150 ms · 0.9 / 1.1, a bit over 122 ms.
 */
class LeaseTest {
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);
  private static final RaftConfig CONFIG = RaftConfig.DEFAULT.withLeases(Drift.parse("10%"));

  private final FakeContext<RaftMessage> context = new FakeContext<>("n1");
  private long reads;

  private RaftNode start(RaftRules rules, int servers) {
    List<NodeId> all = IntStream.rangeClosed(1, servers).mapToObj(i -> NodeId.of("n" + i)).toList();
    Identity.format(context.disk(), Configuration.initial(all));
    RaftNode server = new RaftNode(context, CONFIG, rules);
    server.start();
    return server;
  }

  /** n1 leads term 1 and has committed its entry. */
  private RaftNode lead(RaftRules rules, int servers) {
    RaftNode server = start(rules, servers);
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();
    for (int voter = 2; voter <= servers / 2 + 1; voter++) {
      server.receive(NodeId.of("n" + voter), new Vote(1, true));
    }
    context.fakeDisk().completeSyncs();
    for (int voter = 2; voter <= servers / 2 + 1; voter++) {
      server.receive(NodeId.of("n" + voter), new AppendAccepted(1, 1, 0));
    }
    assertThat(server.view().commitIndex()).isEqualTo(1);
    return server;
  }

  private RaftNode lead(RaftRules rules) {
    return lead(rules, 3);
  }

  /** The leader makes itself heard. */
  private long beat() {
    context.takeSent();
    context.timer("heartbeat").fire();
    return ((AppendEntries) context.takeSent().get(0).message()).round();
  }

  private void confirm(RaftNode server, String follower, long round) {
    server.receive(NodeId.of(follower), new AppendAccepted(1, 1, round));
  }

  private void pass(long millis) {
    context.pass(Duration.ofMillis(millis));
  }

  /** Is a read answered without asking anyone? */
  private boolean readsAlone(RaftNode server) {
    context.takeSent();
    server.receive(NodeId.of("c1"), new ClientRequest(SESSION, ++reads, new Get("k")));
    List<Sent<RaftMessage>> sent = context.takeSent();
    boolean answered = sent.stream().anyMatch(each -> each.message() instanceof Answer);
    boolean asked = sent.stream().anyMatch(each -> each.message() instanceof AppendEntries);
    assertThat(answered).isNotEqualTo(asked);
    return answered;
  }

  @Test
  @DisplayName("no lease before a majority has answered a heartbeat")
  void notAtFirst() {
    RaftNode server = lead(new RaftRules());
    beat();
    assertThat(readsAlone(server)).isFalse();
  }

  @Test
  @DisplayName("a lease ends when its time is over, and the next one begins with the next answer")
  void ends() {
    RaftNode server = lead(new RaftRules());
    confirm(server, "n2", beat());
    pass(122);
    assertThat(readsAlone(server)).isTrue();
    pass(1);
    assertThat(readsAlone(server)).isFalse();

    confirm(server, "n3", beat());
    assertThat(readsAlone(server)).isTrue();
  }

  @Test
  @DisplayName("a lease counts from when the heartbeat was sent, not from its answer")
  void countsFromSending() {
    RaftNode server = lead(new RaftRules());
    long round = beat();
    pass(100);
    confirm(server, "n2", round);
    pass(30);
    assertThat(readsAlone(server)).isFalse();
  }

  @Test
  @DisplayName("one answer of four is no majority of five")
  void needsMajority() {
    RaftNode server = lead(new RaftRules(), 5);
    long round = beat();
    confirm(server, "n2", round);
    assertThat(readsAlone(server)).isFalse();
    confirm(server, "n3", round);
    assertThat(readsAlone(server)).isTrue();
  }

  @Test
  @DisplayName("who told another to take over has no lease, even when it gave that up")
  void endsWithTransfer() {
    RaftNode server = lead(new RaftRules());
    confirm(server, "n2", beat());
    server.receive(NodeId.of("admin"), new TransferLead(1, NodeId.of("n2")));
    assertThat(readsAlone(server)).isFalse();

    context.timer("leadership transfer").fire();
    confirm(server, "n2", beat()); // answers that read, and asks on behalf of the operator
    confirm(server, "n2", beat());
    assertThat(readsAlone(server)).isFalse();
  }

  @Test
  @DisplayName("R27: a lease that nobody looks at is over, and is used")
  void unexaminedLease() {
    RaftNode server = lead(RaftFlaw.R27.rules());
    confirm(server, "n2", beat());
    pass(1_000);
    assertThat(readsAlone(server)).isTrue();
  }

  @Test
  @DisplayName("R28: a lease as long as an election timeout is used when clocks may differ")
  void leaseOfSlowClock() {
    RaftNode server = lead(RaftFlaw.R28.rules());
    confirm(server, "n2", beat());
    pass(149);
    assertThat(readsAlone(server)).isTrue();
  }

  @Test
  @DisplayName("R29: a lease is used although the other was told to take over")
  void leaseInTransfer() {
    RaftNode server = lead(RaftFlaw.R29.rules());
    confirm(server, "n2", beat());
    server.receive(NodeId.of("admin"), new TransferLead(1, NodeId.of("n2")));
    assertThat(context.takeSent()).contains(new Sent<>("n2", new TimeoutNow(1, 0)));
    assertThat(readsAlone(server)).isTrue();
  }

  @Test
  @DisplayName("a voter that starts anew votes for nobody until leases it may have given are over")
  void restartedVoter() {
    RaftNode server = start(new RaftRules(), 3);
    pass(149);
    server.receive(NodeId.of("n2"), new RequestVote(1, 0, 0, 0, false));
    assertThat(server.view().votedFor()).isEmpty();

    pass(1);
    server.receive(NodeId.of("n2"), new RequestVote(1, 0, 0, 0, false));
    assertThat(server.view().votedFor()).contains(NodeId.of("n2"));
  }
}
