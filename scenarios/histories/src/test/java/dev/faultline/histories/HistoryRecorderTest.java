package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryRecorderTest {
  @Test
  void recordsFromSeveralThreads() {
    HistoryRecorder recorder = HistoryReader.of("register").withInitial("0").recorder();
    AtomicInteger register = new AtomicInteger();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      IntStream.range(0, 4)
          .forEach(process ->
              threads.execute(() -> {
                for (int i = 0; i < 200; i++) {
                  recorder.invoke(process, "read", null).ok(register.get());
                  HistoryRecorder.Call write = recorder.invoke(process, "write", i);
                  register.set(i);
                  write.ok();
                }
              }));
    }
    RecordedHistory before = recorder.history();
    recorder.invoke(0, "read", null).ok(5);
    assertThat(before.operations()).hasSize(1600);
    assertThat(before.check().verdict()).isEqualTo(Verdict.PASS);
    assertThat(recorder.history().check().verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void onlyAnUnknownWriteMayBeRead() {
    HistoryRecorder recorder = HistoryReader.of("kv").recorder();
    recorder.invoke(0, "put", "x", "a").unknown();
    recorder.invoke(1, "put", "y", "a").fail();
    recorder.invoke(1, "get", "x", null).ok("a");
    assertThat(recorder.history().check().verdict()).isEqualTo(Verdict.PASS);
    HistoryRecorder.Call get = recorder.invoke(1, "get", "y", null);
    get.ok("a");
    assertThat(recorder.history().check().verdict()).isEqualTo(Verdict.VIOLATION);
    assertThatThrownBy(get::fail).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void theHistoryRethrowsARejectedEvent() {
    assertRejected("queue", recorder -> recorder.invoke(0, "offer", 1), "offer");
    assertRejected("queue", recorder -> recorder.invoke(0, "enqueue", new Object()), "Object");
  }

  @Test
  void falseIsNoSuccess() {
    assertRejected("queue", recorder -> recorder.invoke(0, "enqueue", 1).ok(false), "fail()");
    assertRejected("mutex", recorder -> recorder.invoke(0, "acquire", null).ok(false), "fail()");
    assertRejected(
        "kv", recorder -> recorder.invoke(0, "cas", "x", List.of(1, 2)).ok(false), "fail()");
  }

  @Test
  void theAssertionExplainsAnythingButAPass() {
    HistoryRecorder recorder = HistoryReader.of("register").strict().recorder();
    Runnable assertion = () -> recorder.history().assertSatisfies(ConsistencyModel.LINEARIZABLE);
    recorder.invoke(0, "read", null).ok(null);
    recorder.invoke(0, "write", false).ok();
    HistoryRecorder.Call read = recorder.invoke(1, "read", null);
    assertThatThrownBy(assertion::run)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "UNDECIDED linearizable", "a strict check", "their effect", "never completed");
    read.ok(false);
    assertion.run();
    recorder.invoke(0, "write", true).ok();
    recorder.invoke(1, "read", null).ok(false);
    assertThatThrownBy(assertion::run)
        .hasMessageContainingAll("Stale read", "process 1  event 9  read false", "O1 precedes O2");
  }

  private static void assertRejected(String model, Consumer<HistoryRecorder> use, String problem) {
    HistoryRecorder recorder = HistoryReader.of(model).recorder();
    assertThatThrownBy(() -> use.accept(recorder)).hasMessageContaining(problem);
    assertThatThrownBy(recorder::history).hasMessageContaining(problem);
  }
}
