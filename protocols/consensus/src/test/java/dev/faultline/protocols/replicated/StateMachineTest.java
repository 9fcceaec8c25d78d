package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosNode;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import dev.faultline.protocols.multipaxos.Storage;
import dev.faultline.protocols.raft.Identity;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftNode;
import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A state machine that is no key-value store, on the one server of a replicated log. */
class StateMachineTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final Session SESSION = new Session(CLIENT, 1);

  private final Tickets tickets = new Tickets();
  private final List<String> heard = new ArrayList<>();
  private final LeaderProgram program =
      new LeaderProgram() {
        @Override
        public void begin() {
          heard.add("begin");
        }

        @Override
        public void end() {
          heard.add("end");
        }
      };

  private sealed interface Ask {
    record Draw(String name) implements Ask {}

    record Count() implements Ask {}
  }

  private record Number(long value) {}

  /** Everybody who draws gets the next number. */
  private static final class Tickets implements StateMachine<Ask, Number> {
    private final List<String> drawn = new ArrayList<>();

    @Override
    public boolean isRead(Ask ask) {
      return ask instanceof Ask.Count;
    }

    @Override
    public Number execute(Ask ask) {
      if (ask instanceof Ask.Draw(String name)) {
        drawn.add(name);
      }
      return new Number(drawn.size());
    }

    @Override
    public List<Item> snapshot() {
      return drawn.stream().<Item>map(name -> new Item.Piece(new Ask.Draw(name))).toList();
    }

    @Override
    public void restore(List<Item> snapshot) {
      drawn.clear();
      for (Item item : snapshot) {
        if (item instanceof Item.Piece(Ask.Draw(String name))) {
          drawn.add(name);
        }
      }
    }
  }

  private RaftNode raft(FakeContext<RaftMessage> context) {
    RaftConfig config = RaftConfig.DEFAULT.withSnapshots(2, 10);
    return new RaftNode(context, config, new RaftRules(), tickets, program);
  }

  @Test
  @DisplayName("Raft runs it for clients and for the program of the leader, and keeps its state")
  void onRaft() {
    FakeContext<RaftMessage> context = new FakeContext<>("n1");
    Identity.format(context.disk(), Configuration.initial(List.of(context.self())));
    RaftNode server = raft(context);
    server.start();
    assertThat(server.propose(new Ask.Draw("too soon"))).isFalse();
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();

    assertThat(server.propose(new Ask.Draw("program"))).isTrue();
    server.receive(CLIENT, new RaftMessage.ClientRequest(SESSION, 1, new Ask.Draw("client")));
    context.fakeDisk().completeSyncs();
    server.receive(CLIENT, new RaftMessage.ClientRequest(SESSION, 2, new Ask.Count()));

    Number two = new Number(2);
    assertThat(context.takeSent())
        .containsExactly(
            new FakeContext.Sent<>("c1", new RaftMessage.Answer(SESSION, 1, two)),
            new FakeContext.Sent<>("c1", new RaftMessage.Answer(SESSION, 2, two)));
    assertThat(tickets.drawn).containsExactly("program", "client");
    assertThat(heard).containsExactly("begin");

    tickets.drawn.clear();
    raft(context).start();
    assertThat(tickets.drawn).as("from the snapshot").contains("program");
  }

  @Test
  @DisplayName("Multi-Paxos runs it for both, too")
  void onMultiPaxos() {
    FakeContext<MultiPaxosMessage> context = new FakeContext<>("n1");
    Storage.format(context.disk());
    MultiPaxosNode server =
        new MultiPaxosNode(
            context,
            List.of(context.self()),
            MultiPaxosConfig.DEFAULT,
            new MultiPaxosRules(),
            tickets,
            program);
    server.start();
    assertThat(server.propose(new Ask.Draw("too soon"))).isFalse();
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();

    assertThat(server.propose(new Ask.Draw("program"))).isTrue();
    server.receive(CLIENT, new MultiPaxosMessage.ClientRequest(SESSION, 1, new Ask.Draw("client")));
    context.fakeDisk().completeSyncs();

    assertThat(tickets.drawn).containsExactly("program", "client");
    assertThat(heard).containsExactly("begin");
  }

  @Test
  @DisplayName("the program of a leader hears that another server leads, and proposes no more")
  void deposed() {
    FakeContext<RaftMessage> context = new FakeContext<>("n1");
    NodeId other = NodeId.of("n2");
    Identity.format(context.disk(), Configuration.initial(List.of(context.self(), other)));
    RaftNode server = raft(context);
    server.start();
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();
    server.receive(other, new RaftMessage.Vote(1, true));
    context.fakeDisk().completeSyncs();
    assertThat(heard).containsExactly("begin");

    server.receive(other, new RaftMessage.AppendEntries(2, 0, 0, 0, List.of(), 0, 1));

    assertThat(heard).containsExactly("begin", "end");
    assertThat(server.propose(new Ask.Draw("too late"))).isFalse();
  }

  @Test
  @DisplayName("what a deposed leader proposed later may be executed without what came before")
  void gap() {
    FakeContext<MultiPaxosMessage> context = new FakeContext<>("n1");
    NodeId deposed = NodeId.of("n2");
    NodeId other = NodeId.of("n3");
    Storage.format(context.disk());
    MultiPaxosNode server =
        new MultiPaxosNode(
            context,
            List.of(context.self(), deposed, other),
            MultiPaxosConfig.DEFAULT,
            new MultiPaxosRules(),
            tickets,
            program);
    server.start();
    Command second = new Command.Own(2, new Ask.Draw("second"));
    server.receive(deposed, new Accept(0, new Ballot(1, deposed), 2, List.of(second), 0, 0));
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();

    Ballot ballot = new Ballot(2, context.self());
    server.receive(other, new Promise(0, ballot, 1, 0, List.of(), List.of()));
    context.fakeDisk().completeSyncs();
    server.receive(other, new Accepted(0, ballot, 1, 2, 0, 0));

    assertThat(tickets.drawn).containsExactly("second");
  }
}
