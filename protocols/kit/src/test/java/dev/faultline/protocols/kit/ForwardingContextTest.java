package dev.faultline.protocols.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Context;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardingContextTest {
  private final List<Method> forwarded = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final Context<?> delegate =
      (Context<?>)
          Proxy.newProxyInstance(
              Context.class.getClassLoader(),
              new Class<?>[] {Context.class},
              (proxy, method, arguments) -> {
                forwarded.add(method);
                if (method.getReturnType() == boolean.class) {
                  return false;
                }
                return method.getReturnType() == long.class ? 0L : null;
              });
  private final Context<String> context =
      new ForwardingContext<>(delegate) {
        @Override
        public void send(NodeId to, String message) {
          sent.add(message);
        }
      };

  @Test
  void forwardsEveryMethodThatTakesNoMessage() throws ReflectiveOperationException {
    for (Method method : Context.class.getMethods()) {
      if (!List.of("send", "embed", "semantics").contains(method.getName())) {
        forwarded.clear();
        method.invoke(context, new Object[method.getParameterCount()]);
        assertThat(forwarded).containsExactly(method);
      }
    }
  }

  @Test
  void overridesApplyToEmbeddedProtocols() {
    NodeId to = new FakeContext<String>("n1").self();
    context.<Integer>embed(number -> "plain " + number).send(to, 1);
    context.<Integer>embed("log", number -> "named " + number).send(to, 2);
    assertThat(sent).containsExactly("plain 1", "named 2");
  }
}
