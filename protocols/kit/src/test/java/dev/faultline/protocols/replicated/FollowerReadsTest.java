package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.FakeContext;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads at a server that does not lead: Ongaro's dissertation, section 6.4, end. */
class FollowerReadsTest {
  private static final NodeId LEADER = NodeId.of("n1");

  private final List<String> answered = new ArrayList<>();
  private long asked;
  private long executed;

  private final class Server implements FollowerReads.Host<Long, String> {
    @Override
    public boolean isMember() {
      return true;
    }

    @Override
    public Optional<Member> leader() {
      return Optional.of(Member.initial(LEADER));
    }

    @Override
    public Long term() {
      return 1L;
    }

    @Override
    public boolean follows(NodeId server) {
      return server.equals(LEADER);
    }

    @Override
    public void ask(Member leader, Long term, long number) {
      asked = number;
    }

    @Override
    public long executed() {
      return executed;
    }

    @Override
    public void answer(String read) {
      answered.add(read);
    }

    @Override
    public void refuse(String read) {
      throw new AssertionError(read + " was refused");
    }
  }

  @Test
  @DisplayName("a read is answered once the server has executed what the leader tells")
  void answersWhenExecuted() {
    FollowerReads<Long, String> reads =
        new FollowerReads<>(
            new FakeContext<>("n2"),
            true,
            Duration.ofMillis(50),
            DurationRange.parse("150ms..300ms"),
            new Server());
    reads.start();
    assertThat(reads.accepts("read")).isTrue();
    executed = 6;
    reads.receive(1L, asked, 7);
    assertThat(answered).isEmpty();
    executed = 7;
    reads.proceed();
    assertThat(answered).containsExactly("read");
  }
}
