package dev.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardedProtocolTest {
  /** A default method that is not passed on would answer in the place of the protocol. */
  @Test
  void nothingThatAProtocolOrASystemSaysIsKeptBack() {
    assertThat(signatures(GuardedProtocol.class)).containsAll(signatures(Protocol.class));
    assertThat(signatures(GuardedDeployment.class)).containsAll(signatures(Deployment.class));
    assertThat(signatures(ForwardingDeployment.class)).containsAll(signatures(Deployment.class));
  }

  private static List<String> signatures(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> !method.isSynthetic())
        .map(GuardedProtocolTest::signature)
        .toList();
  }

  private static String signature(Method method) {
    return method.getName() + Arrays.toString(method.getParameterTypes());
  }
}
