package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.values.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A session has one operation at a time. */
class SessionPoolTest {
  private static final long TIMEOUT = 10;

  private final List<Consumer<Outcome<Object>>> answers = new ArrayList<>();
  private final Stage protocol = new Stage().serving((own, operation, done) -> answers.add(done));
  private long now;
  private int sessions;

  @Test
  void aLateAnswerDoesNotFreeASessionThatHasAnotherOperation() {
    Stage host =
        new Stage()
            .opening((node, context) -> {
              if (node.name().equals("c1")) {
                answerLate(context);
              }
            });
    Runs runs = new Runs().workload(Runs.kv(1, Optional.of(new Rate(1))));

    assertThat(host.play(runs).run().violations()).isEmpty();
    assertThat(sessions).isEqualTo(2);
  }

  private void answerLate(Context<Stage.Message> context) {
    SessionPool<Stage.Message> pool =
        new SessionPool<>(context, own -> protocol.client("kv", own), () -> now);
    pool.invoke(new Stage.Note("times out"), TIMEOUT, outcome -> {});
    now += TIMEOUT;
    pool.invoke(new Stage.Note("reuses the session"), TIMEOUT, outcome -> {});
    answers.getFirst().accept(new Outcome.Ok<>("late"));
    pool.invoke(new Stage.Note("needs another"), TIMEOUT, outcome -> {});
    sessions = pool.size();
  }
}
