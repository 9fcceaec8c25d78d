package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Context;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurableStateTest {
  private final FakeContext<Long> context = new FakeContext<>("n1");

  /** Replaying a change twice, or not at all, gives a wrong sum. */
  private static final class Adder extends DurableServer<Long, Long> {
    private final List<String> hooks = new ArrayList<>();
    private long sum;

    Adder(Context<Long> context, int compactEvery) {
      super(context, compactEvery);
    }

    @Override
    protected void apply(Long change) {
      sum += change;
    }

    @Override
    protected List<Long> snapshot() {
      return List.of(sum);
    }

    @Override
    protected void starting() {
      hooks.add("starting with " + sum);
    }

    @Override
    protected void recovered() {
      hooks.add("recovered " + sum);
    }

    @Override
    protected void handle(NodeId from, Long message) {
      log.commit(message, () -> {});
    }
  }

  private Adder restart(int compactEvery) {
    context.fakeDisk().crash();
    Adder server = new Adder(context, compactEvery);
    server.start();
    return server;
  }

  private void add(Adder server, int times) {
    for (int i = 0; i < times; i++) {
      server.receive(context.self(), 1L);
      context.fakeDisk().completeSyncs();
    }
  }

  @Test
  void keepsEveryRecordWithoutCompaction() {
    add(restart(0), 50);

    assertThat(restart(0).log.size()).isEqualTo(50);
  }

  @Test
  void staysBoundedEvenIfEachIncarnationWritesLittle() {
    for (int i = 1; i <= 100; i++) {
      Adder server = restart(5);
      add(server, 2);
      assertThat(server.sum).isEqualTo(2L * i);
      assertThat(server.log.size()).isLessThanOrEqualTo(5);
    }
  }

  @Test
  void recoversFromACrashBeforeOldRecordsAreDropped() {
    Adder server = restart(3);
    server.log.append(1L);
    server.receive(context.self(), 10L);
    server.receive(context.self(), 100L);

    assertThat(server.log.size()).isEqualTo(4);
    assertThat(restart(3).sum).isEqualTo(111);
  }

  @Test
  void recoversFromATornSnapshot() {
    Adder server = restart(3);
    add(server, 2);
    server.log.append(1L);
    context.fakeDisk().wal().damage(3);

    assertThat(restart(3).sum).isEqualTo(3);
  }

  @Test
  void startingRunsBeforeRecoveryEvenIfRecoveryFails() {
    add(restart(3), 3);
    assertThat(restart(3).hooks).containsExactly("starting with 0", "recovered 3");

    context.fakeDisk().wal().damage(3);
    assertThat(restart(3).hooks).containsExactly("starting with 0");
  }

  @Test
  void reportsADamagedSnapshotAndIgnoresMessages() {
    add(restart(3), 3);
    context.fakeDisk().wal().damage(3);
    Adder server = restart(3);
    add(server, 1);

    assertThat(context.facts()).containsExactly(new FoundDamage(3));
    assertThat(server.sum).isZero();
  }
}
