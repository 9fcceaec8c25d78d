package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** When a leader opens sessions: Ongaro's dissertation, section 6.3. */
class SessionRateLimiterTest {
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int MOST = 2;

  private final FakeContext<Object> context = new FakeContext<>("n1");
  private final Sessions machine = new Sessions(new SessionRules(), new KvStore());
  private final SessionRateLimiter sessionLimiter =
      new SessionRateLimiter(context, MOST, PAUSE, machine);
  private long index;

  @Test
  @DisplayName("as long as sessions are free they are opened at once, those under way included")
  void free() {
    sessionLimiter.proposed();
    assertThat(sessionLimiter.mayOpen()).isTrue();
    sessionLimiter.proposed();
    assertThat(sessionLimiter.mayOpen()).isFalse();
  }

  @Test
  @DisplayName("when all are taken, whoever got the last one has time to use it")
  void taken() {
    open();
    open();
    context.pass(PAUSE.minusNanos(1));
    assertThat(sessionLimiter.mayOpen()).isFalse();
    context.pass(Duration.ofNanos(1));
    assertThat(sessionLimiter.mayOpen()).isTrue();

    sessionLimiter.proposed();
    assertThat(sessionLimiter.mayOpen()).isFalse();
  }

  @Test
  @DisplayName("a new leader knows of no opening under way, and may begin one")
  void newTerm() {
    open();
    open();
    sessionLimiter.proposed();
    sessionLimiter.start();
    assertThat(sessionLimiter.mayOpen()).isTrue();
  }

  private void open() {
    sessionLimiter.proposed();
    machine.open(++index, new OpenSession(new Session(NodeId.of("c" + index), 7), 1, MOST));
    sessionLimiter.opened();
  }
}
