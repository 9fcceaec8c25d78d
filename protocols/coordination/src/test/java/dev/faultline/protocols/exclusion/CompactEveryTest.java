package dev.faultline.protocols.exclusion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.exclusion.ResourceMessage.WriteValue;
import dev.faultline.protocols.lock.LockMessage;
import dev.faultline.protocols.lock.LockProtocol;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.timedlock.FileLockProtocol;
import dev.faultline.protocols.timedlock.RedlockProtocol;
import dev.faultline.protocols.timedlock.TimedLockMessage;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Compaction at a resource changes no fingerprint, so only its disk shows the setting's effect. */
class CompactEveryTest {
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);

  @Test
  void everyLockProtocolPassesTheSettingToItsResources() {
    assertThat(recordsAfterTenWrites(new LockProtocol(), LockMessage.OfResource::new)).isOne();
    assertThat(recordsAfterTenWrites(new RedlockProtocol(), TimedLockMessage.OfResource::new))
        .isOne();
    assertThat(recordsAfterTenWrites(new FileLockProtocol(), TimedLockMessage.OfResource::new))
        .isOne();
  }

  @SuppressWarnings("unchecked")
  private static <C extends Record, M> int recordsAfterTenWrites(
      Protocol<C> protocol, Function<ResourceMessage, M> wrap) {
    FakeContext<ResourceMessage> inner = new FakeContext<>("r1");
    Context<M> outer =
        (Context<M>)
            Proxy.newProxyInstance(
                Context.class.getClassLoader(),
                new Class<?>[] {Context.class},
                (proxy, method, args) ->
                    method.getName().equals("embed") ? inner : method.invoke(inner, args));
    C config = ConfigOverrides.with(protocol.defaults(), "compactEvery", Optional.of(5));
    List<NodeId> nodes = List.of(NodeId.of("n1"), inner.self());
    Node<M> resource =
        ((Deployment<M>) protocol.deploy(config, nodes, Optional.empty())).node(outer);
    resource.start();
    for (int number = 1; number <= 10; number++) {
      resource.receive(
          SESSION.client(),
          wrap.apply(new WriteValue(new Tenure(SESSION, number), "k", 0, number)));
      inner.fakeDisk().completeSyncs();
    }
    return inner.fakeDisk().wal().copy().size();
  }
}
