package dev.faultline.protocols.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.coordination.TreeAnswer.Expired;
import dev.faultline.protocols.coordination.TreeAnswer.NotRenewed;
import dev.faultline.protocols.coordination.TreeAnswer.Opened;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeCommand.Expire;
import dev.faultline.protocols.coordination.TreeCommand.KeepAlive;
import dev.faultline.protocols.coordination.TreeCommand.Open;
import dev.faultline.protocols.coordination.TreeCommand.TakeOffice;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A server's clock beside a log that the test plays. */
class CoordinationServerTest {
  private static final Duration LEASE = Duration.ofSeconds(1);

  private final FakeContext<CoordinationMessage> context = new FakeContext<>("n1");
  private final Deque<TreeCommand> proposed = new ArrayDeque<>();
  private StateMachine<TreeCommand, TreeAnswer> machine;
  private LeaderProgram program;
  private long session;

  @BeforeEach
  @SuppressWarnings("unchecked")
  void leadAfterASessionWasOpened() {
    new CoordinationServer(
            context,
            (driven, leading) -> {
              machine = (StateMachine<TreeCommand, TreeAnswer>) driven;
              program = leading;
              return new Log();
            },
            LEASE,
            0,
            new CoordinationRules())
        .start();
    session = ((Opened) machine.execute(new Open(NodeId.of("c1")))).session();
    context.runFor(Duration.ofSeconds(5));
    program.begin();
  }

  private record Nothing() {}

  private final class Log implements LogServer<LogMessage> {
    @Override
    public boolean propose(Object operation) {
      return proposed.add((TreeCommand) operation);
    }

    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, LogMessage message) {}

    @Override
    public Record view() {
      return new Nothing();
    }
  }

  private void executeProposed() {
    while (!proposed.isEmpty()) {
      machine.execute(proposed.remove());
    }
  }

  private TreeAnswer heartbeat() {
    return machine.execute(new KeepAlive(session, 0));
  }

  @Test
  void aLeaderPromisesNothingBeforeItIsInOffice() {
    assertThat(heartbeat()).isEqualTo(new NotRenewed());
    executeProposed();
    assertThat(heartbeat()).isInstanceOf(Renewed.class);
  }

  @Test
  void aSessionHasAWholeLeaseFromANewLeaderAndFromEachHeartbeat() {
    executeProposed();
    context.runFor(LEASE.minusNanos(1));
    heartbeat();
    context.runFor(LEASE.minusNanos(1));
    assertThat(proposed).isEmpty();

    context.runFor(Duration.ofNanos(1));

    assertThat(proposed).containsExactly(new Expire(1, session));
  }

  @Test
  void aSessionWhoseEndIsOnItsWayIsNotRenewed() {
    executeProposed();
    context.runFor(LEASE);

    assertThat(heartbeat()).isEqualTo(new NotRenewed());
    executeProposed();
    assertThat(heartbeat()).isEqualTo(new Expired());
  }

  @Test
  void aServerThatLeadsNoMoreEndsNoSession() {
    executeProposed();
    program.end();
    context.runFor(LEASE.multipliedBy(2));

    assertThat(proposed).isEmpty();
  }

  @Test
  void aLeaderTakesItsOfficeBackFromAPredecessorsLateClaim() {
    executeProposed();
    machine.execute(new TakeOffice(2));
    context.runFor(Duration.ZERO);
    executeProposed();
    context.runFor(LEASE);

    assertThat(proposed).containsExactly(new Expire(3, session));
  }
}
