package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.commitment.ParticipantLockTable.Answer;
import dev.faultline.protocols.transactions.commitment.ParticipantLockTable.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ParticipantLockTableTest {
  private final ParticipantLockTable locks = new ParticipantLockTable(LockPolicy.WAIT_DIE);
  private final List<Txid> dying = new ArrayList<>();

  private static Txid id(long number) {
    return new Txid(1, number);
  }

  private static Request request(long number, String... keys) {
    return new Request(id(number), id(number), new TreeSet<>(Set.of(keys)));
  }

  @Test
  void anOlderTransactionWaitsAndAYoungerOneDies() {
    assertThat(locks.request(request(5, "a", "b"))).isEqualTo(Answer.GRANTED);
    assertThat(locks.request(request(3, "b"))).isEqualTo(Answer.WAITS);
    assertThat(locks.request(request(7, "a"))).isEqualTo(Answer.DIES);
    assertThat(locks.request(request(8, "c"))).isEqualTo(Answer.GRANTED);
  }

  @Test
  void keysGoToTheOldestThatWaits() {
    locks.request(request(9, "a"));
    locks.request(request(5, "a"));
    locks.request(request(3, "a"));
    locks.release(id(9));

    assertThat(locks.serve(dying)).containsExactly(id(3));
    assertThat(dying).containsExactly(id(5));
  }

  @Test
  void whoWaitsForSeveralKeysIsOvertakenByOlderOnesOnly() {
    locks.request(request(9, "a"));
    assertThat(locks.request(request(3, "a", "b"))).isEqualTo(Answer.WAITS);
    assertThat(locks.request(request(8, "b"))).isEqualTo(Answer.DIES);
    assertThat(locks.request(request(2, "b"))).isEqualTo(Answer.GRANTED);
    locks.release(id(2));
    assertThat(locks.serve(dying)).isEmpty();

    locks.release(id(9));
    assertThat(locks.serve(dying)).containsExactly(id(3));
    assertThat(dying).isEmpty();
  }

  @Test
  void aTransactionThatIsTriedAgainIsAsOldAsBefore() {
    locks.request(request(5, "a"));
    assertThat(locks.request(new Request(id(9), id(2), new TreeSet<>(Set.of("a")))))
        .isEqualTo(Answer.WAITS);
  }

  @Test
  void withATimeLimitEverybodyWaits() {
    ParticipantLockTable patient = new ParticipantLockTable(LockPolicy.TIME_LIMIT);
    patient.request(request(5, "a"));
    assertThat(patient.request(request(7, "a"))).isEqualTo(Answer.WAITS);
  }
}
