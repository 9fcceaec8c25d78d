package dev.faultline.protocols.timedlock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.network.Envelope;
import dev.faultline.protocols.exclusion.CriticalSectionClient;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.LocksService.Hold;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.timedlock.TimedLockMessage.OfResource;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One client and one server of a lock that runs out, message by message. */
class TimedLockTest {
  private static final TimedLockConfig CONFIG = TimedLockConfig.DEFAULT;
  private static final List<NodeId> SERVERS = Tier.SERVERS.numbered(3);
  private static final NodeId RESOURCE = NodeId.of("r1");

  private final FakeContext<TimedLockMessage> context = new FakeContext<>("c1");
  private final List<Outcome<LocksService.Raised>> told = new ArrayList<>();
  private final CriticalSectionClient<TimedLockMessage> holder =
      new CriticalSectionClient<>(
          context.embed("resource", OfResource::new),
          new MajorityLockAcquirer(context, CONFIG, lock -> SERVERS),
          List.of(RESOURCE),
          CONFIG.clientRetry());

  /** The first attempt, and the first critical section. */
  private final Tenure first = tenure("c1");

  private static Tenure tenure(String client) {
    return new Tenure(new Session(NodeId.of(client), 0), 1);
  }

  private List<Object> sent() {
    return context.takeSent().stream().map(sent -> Envelope.open(sent.message())).toList();
  }

  private void ask(long workMillis, long limitMillis) {
    holder.invoke(new Hold("k", Duration.ofMillis(workMillis)), limitMillis * 1_000_000, told::add);
    context.takeSent();
  }

  private void grant(int... servers) {
    IntStream.of(servers).forEach(i -> holder.receive(SERVERS.get(i), new Taken(first, true)));
  }

  private void read() {
    holder.receive(RESOURCE, new OfResource(new ValueIs(first, 0)));
  }

  @Test
  void aServerCountsOnceTowardsTheMajority() {
    ask(10, 1000);
    grant(0, 0);
    assertThat(sent()).isEmpty();

    grant(1);

    assertThat(sent()).singleElement().isInstanceOf(ResourceMessage.ReadValue.class);
  }

  @Test
  void whoLosesUnlocksEverywhere() {
    ask(10, 1000);
    holder.receive(SERVERS.get(0), new Taken(first, false));
    holder.receive(SERVERS.get(1), new Taken(first, false));

    assertThat(sent()).hasSize(3).containsOnly(new Release("k", first));
  }

  @Test
  void theTimeThatAskingTookComesOffTheLock() {
    ask(600, 5000);
    context.runFor(Duration.ofMillis(160));
    grant(0, 1);
    read();

    assertThat(told).containsExactly(new Outcome.Failed<>("the lock would not last for the work"));
  }

  @Test
  void aLockIsReleasedOnceItsWriteIsConfirmed() {
    ask(10, 1000);
    grant(0, 1);
    read();
    context.runFor(Duration.ofMillis(20));
    holder.receive(RESOURCE, new OfResource(new ValueWritten(first)));

    assertThat(sent()).contains(new Release("k", first));
  }

  @Test
  void aLockIsLeftToRunOutWhileItsWriteMayBeOnItsWay() {
    ask(10, 15);
    grant(0, 1);
    read();
    context.runFor(Duration.ofMillis(20));

    assertThat(sent())
        .hasAtLeastOneElementOfType(ResourceMessage.WriteValue.class)
        .doesNotHaveAnyElementsOfTypes(Release.class);
  }

  private RedlockServer newServer() {
    RedlockServer server = new RedlockServer(context, new TimedLockRules(), CONFIG.lease());
    server.start();
    context.fakeDisk().completeSyncs();
    context.runFor(Duration.ZERO);
    return server;
  }

  private boolean grants(RedlockServer server, String client) {
    server.receive(NodeId.of(client), new Take("k", tenure(client)));
    return ((Taken) sent().getLast()).granted();
  }

  @Test
  void aKeyIsItsOwnersUntilItRunsOut() {
    RedlockServer server = newServer();
    assertThat(grants(server, "c1")).isTrue();
    server.receive(NodeId.of("c2"), new Release("k", tenure("c2")));
    context.runFor(CONFIG.lease().minusNanos(1));
    assertThat(grants(server, "c2")).isFalse();
    assertThat(grants(server, "c1")).isTrue();

    context.runFor(Duration.ofNanos(1));

    assertThat(grants(server, "c2")).isTrue();
  }

  @Test
  void aServerThatRestartedStaysAwayForALease() {
    newServer();
    RedlockServer again = newServer();
    context.runFor(CONFIG.lease().minusNanos(1));
    assertThat(grants(again, "c1")).isFalse();

    context.runFor(Duration.ofNanos(1));

    assertThat(grants(again, "c1")).isTrue();
  }
}
