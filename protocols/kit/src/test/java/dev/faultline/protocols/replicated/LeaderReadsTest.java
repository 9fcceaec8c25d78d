package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderReadsTest {
  private final Reads reads = new Reads();

  @Test
  void aStalledLeaderExaminesEachReadOnce() {
    reads.add(1);
    reads.add(2);
    reads.proceed();
    reads.add(3);

    assertThat(reads.examined).containsExactly(1, 2, 3);
    assertThat(reads.answered).isEmpty();
  }

  @Test
  void waitingReadsAreServedOnceTheLeaderHasCaughtUp() {
    reads.add(1);
    reads.add(3);
    reads.add(2);

    reads.applied = 2;
    reads.proceed();
    assertThat(reads.answered).containsExactly(1, 2);

    reads.add(0);
    assertThat(reads.answered).containsExactly(1, 2, 0);
  }

  @Test
  void aReadAfterSteppingDownIsExamined() {
    reads.add(1);
    reads.giveUp();
    reads.add(0);

    assertThat(reads.refused).containsExactly(1);
    assertThat(reads.answered).containsExactly(0);
  }

  /** A read is the index that must be applied before it is served. */
  private static final class Reads extends LeaderReads<Integer> {
    final List<Integer> examined = new ArrayList<>();
    final List<Integer> answered = new ArrayList<>();
    final List<Integer> refused = new ArrayList<>();
    int applied;
    private int appliedBefore;

    Reads() {
      super(new WithLease());
    }

    @Override
    protected boolean isReady(Integer read) {
      examined.add(read);
      return read <= applied;
    }

    @Override
    protected boolean readinessMayHaveChanged() {
      boolean changed = applied != appliedBefore;
      appliedBefore = applied;
      return changed;
    }

    @Override
    protected void begin(boolean alone) {}

    @Override
    protected void answer(Integer read) {
      answered.add(read);
    }

    @Override
    protected void refuse(Integer read) {
      refused.add(read);
    }
  }

  private static final class WithLease implements LeaderReads.Leadership {
    @Override
    public boolean holdsLease() {
      return true;
    }

    @Override
    public long startRound() {
      throw new AssertionError("a leader with a lease needs no round");
    }

    @Override
    public boolean isConfirmed(long round) {
      return false;
    }
  }
}
