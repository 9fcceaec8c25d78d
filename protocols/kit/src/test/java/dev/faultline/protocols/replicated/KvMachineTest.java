package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.KvMachine.Executed;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.service.KvResult.Found;
import dev.faultline.service.KvResult.Swapped;
import dev.faultline.service.KvResult.Written;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class KvMachineTest {
  private static final Session ONE = new Session(NodeId.of("c1"), 1);
  private static final Session OTHER = new Session(NodeId.of("c1"), 2);

  private final KvMachine machine = new KvMachine(new SessionRules());

  @Test
  void executesOperations() {
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.empty()));
    assertThat(machine.execute(new CompareAndSet("k", "", "x"))).isEqualTo(new Swapped(false));
    assertThat(machine.execute(new Append("k", "a"))).isEqualTo(new Written());
    assertThat(machine.execute(new Append("k", "b"))).isEqualTo(new Written());
    assertThat(machine.execute(new CompareAndSet("k", "ab", "x"))).isEqualTo(new Swapped(true));
    assertThat(machine.execute(new Put("l", "y"))).isEqualTo(new Written());
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("x")));
  }

  @Test
  @DisplayName("an append extends the latest value, whether it was put, read or restored")
  void appends() {
    machine.execute(new Append("k", "old"));
    machine.execute(new Put("k", "a"));
    machine.execute(new Append("k", "b"));
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("ab")));
    machine.execute(new Append("k", "c"));
    List<Item> snapshot = machine.snapshot();
    machine.execute(new Put("dropped", "x"));

    machine.restore(snapshot);
    machine.execute(new Append("k", "d"));

    assertThat(machine.snapshot()).containsExactly(new Item.Pair("k", "abcd"));
  }

  @Test
  @DisplayName("a repeated command gets the first answer and has no second effect")
  void repeated() {
    Executed first = machine.apply(1, write(ONE, 1, new Append("k", "a")));
    Executed again = machine.apply(2, write(ONE, 1, new Append("k", "a")));

    assertThat(again).isEqualTo(first).isEqualTo(new Executed(1, 1, new Written()));
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("a")));
  }

  @Test
  @DisplayName("a command that a later one of its session overtook has no effect at all")
  void overtaken() {
    machine.apply(1, write(ONE, 2, new Put("k", "new")));

    assertThat(machine.apply(2, write(ONE, 1, new Put("k", "old")))).isNull();
    assertThat(machine.executed(ONE, 1)).isNull();
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("new")));
  }

  @Test
  @DisplayName("sessions number their commands apart")
  void sessions() {
    machine.apply(1, write(ONE, 1, new Append("k", "a")));
    machine.apply(2, write(OTHER, 1, new Append("k", "b")));

    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("ab")));
  }

  private Session open(long index, int most) {
    return machine.open(index, new OpenSession(ONE, 1, most));
  }

  private KvMachine copy() {
    KvMachine copy = new KvMachine(new SessionRules());
    copy.restore(machine.snapshot());
    return copy;
  }

  @Test
  @DisplayName("a session is numbered by its place in the log")
  void opened() {
    assertThat(open(7, 2)).isEqualTo(new Session(ONE.client(), 7));
    assertThat(open(8, 2)).isEqualTo(new Session(ONE.client(), 8));
  }

  @Test
  @DisplayName("the session that was not used for longest makes room for a new one")
  void expires() {
    Session first = open(1, 2);
    Session second = open(2, 2);
    machine.apply(3, write(first, 1, new Append("k", "a")));
    Session third = open(4, 2);

    assertThat(machine.isExpired(second)).isTrue();
    assertThat(machine.isExpired(first)).isFalse();
    assertThat(machine.isExpired(third)).isFalse();
  }

  @Test
  @DisplayName("what an expired session executed is not executed again")
  void expiredCommand() {
    Session first = open(1, 1);
    machine.apply(2, write(first, 1, new Append("k", "a")));
    open(3, 1);

    assertThat(machine.apply(4, write(first, 1, new Append("k", "a")))).isNull();
    assertThat(machine.executed(first, 1)).isNull();
    assertThat(machine.execute(new Get("k"))).isEqualTo(new Found(Optional.of("a")));
  }

  @Test
  @DisplayName("all sessions are kept when there is no limit, but none that was never opened")
  void noLimit() {
    Session first = open(1, 0);
    for (int index = 2; index < 100; index++) {
      open(index, 0);
    }

    assertThat(machine.isExpired(first)).isFalse();
    assertThat(machine.isExpired(new Session(NodeId.of("c2"), 1))).isTrue();
  }

  @Test
  @DisplayName("a snapshot keeps values, sessions, their last commands and the order of their use")
  void snapshot() {
    machine.execute(new Put("l", "y"));
    Session first = open(1, 2);
    Session second = open(2, 2);
    Executed last = machine.apply(3, write(first, 1, new Append("k", "a")));

    KvMachine copy = copy();

    assertThat(copy.snapshot()).isEqualTo(machine.snapshot());
    assertThat(copy.execute(new Get("k"))).isEqualTo(new Found(Optional.of("a")));
    assertThat(copy.executed(first, 1)).isEqualTo(last);
    copy.open(4, new OpenSession(ONE, 1, 2));
    assertThat(copy.isExpired(second)).isTrue();
    assertThat(copy.isExpired(first)).isFalse();
  }

  @Test
  @DisplayName("a machine that takes over a snapshot forgets everything else")
  void restored() {
    KvMachine empty = new KvMachine(new SessionRules());
    open(1, 1);
    machine.execute(new Put("k", "v"));

    machine.restore(empty.snapshot());

    assertThat(machine.snapshot()).isEmpty();
    assertThat(machine.isExpired(ONE)).isFalse();
  }

  private static Write write(Session session, long sequence, KvOperation operation) {
    return new Write(session, sequence, operation);
  }
}
