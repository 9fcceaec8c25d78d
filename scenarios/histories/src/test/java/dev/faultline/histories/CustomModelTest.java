package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Model;
import dev.faultline.check.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomModelTest extends HistoryFileFixture {
  record Take() {}

  /** Hands out consecutive numbers. */
  public static final class Tickets implements DataType, Model<Long, Take, Long> {
    @Override
    public String name() {
      return "tickets";
    }

    @Override
    public Record request(Event invocation) {
      return new Take();
    }

    @Override
    public Object result(Record request, Event completion) {
      return (Number) completion.value();
    }

    @Override
    public Optional<Model<?, ?, ?>> model() {
      return Optional.of(this);
    }

    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Optional<Long> step(Long next, Take take, Long result) {
      if (result < 0) {
        throw new IllegalStateException("negative");
      }
      return next.equals(result) ? Optional.of(next + 1) : Optional.empty();
    }

    @Override
    public Long stepUnseen(Long next, Take take) {
      return next + 1;
    }

    @Override
    public Object partition(Take take) {
      return "tickets";
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tickets", "dev.faultline.histories.CustomModelTest$Tickets"})
  void findsADataTypeByItsNameOrClass(String model) {
    RecordedHistory history = read(model, events("0 did take 1; 1 did take 0"));
    assertThat(history.check().verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(history.check(ConsistencyModel.SEQUENTIAL).verdict()).isEqualTo(Verdict.PASS);
    assertRefused(model, events("0 did take :one"), 2, "Tickets.result() threw");
  }

  @Test
  void locatesAResultOfAnotherTypeThanTheModelTakes() {
    assertRefused(
        "tickets",
        events("0 did take 0; 0 did take 1.5"),
        4,
        "a result of the type that belongs to the operation");
  }

  @Test
  void aDefectInTheUsersCodeGetsOneLine() {
    assertRefused("tickets", events("0 did take nil"), 2, "Tickets.result() returned null");
    assertRefused("tickets", events("0 did take -1"), 0, "failed at CustomModelTest.java:");
  }
}
