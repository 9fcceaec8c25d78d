package dev.faultline.protocols.timedlock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Context;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file server with compaction that crashes before every request. */
class FileServerTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final TimedLockConfig CONFIG =
      ConfigOverrides.with(TimedLockConfig.DEFAULT, "compactEvery", Optional.of(3));

  private final FakeContext<TimedLockMessage> context = new FakeContext<>("n1");

  /** Adds the wall clock that the fake context lacks. */
  @SuppressWarnings("unchecked")
  private Context<TimedLockMessage> withClock() {
    InstantSource clock = () -> Instant.EPOCH.plusSeconds(100).plusNanos(context.nanoTime());
    return (Context<TimedLockMessage>)
        Proxy.newProxyInstance(
            Context.class.getClassLoader(),
            new Class<?>[] {Context.class},
            (proxy, method, args) ->
                method.getName().equals("clock") ? clock : method.invoke(context, args));
  }

  private static Tenure owner(long number) {
    return new Tenure(new Session(CLIENT, 1), number);
  }

  private void restartAndSend(TimedLockMessage request) {
    context.fakeDisk().crash();
    FileServer server = new FileServer(withClock(), new TimedLockRules(), CONFIG);
    server.start();
    server.receive(CLIENT, request);
    context.fakeDisk().completeSyncs();
  }

  private boolean grants(String lock, long number) {
    restartAndSend(new Take(lock, owner(number)));
    return ((Taken) context.takeSent().getLast().message()).granted();
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void locksKeepTheirOwnersAndTimesAndTheLogStaysBounded(int rounds) {
    assertThat(grants("kept", 1)).isTrue();
    context.pass(CONFIG.lease().minusNanos(1));
    for (int number = 2; number <= rounds; number++) {
      assertThat(grants("busy", number)).isTrue();
      assertThat(context.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(3);
      restartAndSend(new Release("busy", owner(number)));
    }

    assertThat(grants("kept", 2)).isFalse();
    assertThat(grants("kept", 1)).isTrue();
    context.pass(Duration.ofNanos(1));
    assertThat(grants("kept", 2)).isTrue();
  }
}
