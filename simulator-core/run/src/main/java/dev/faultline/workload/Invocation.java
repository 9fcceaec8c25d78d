package dev.faultline.workload;

import dev.faultline.history.Outcome;
import dev.faultline.node.OperationScope;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.ClassValues;
import dev.faultline.values.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operation on its way to the client that performs it.
 *
 * @param scope null if the retries of an abandoned operation are not stopped
 */
record Invocation(
    Object operation, long timeoutNanos, OperationLabels labels, @Nullable OperationScope scope) {

  /**
   * A client that asks for the timeout ends its operations itself, and may need retries to do so.
   */
  private static final ClassValue<Boolean> TAKES_TIMEOUT = ClassValues.of(Invocation::takesTimeout);

  private static boolean takesTimeout(Class<?> client) {
    try {
      return client
              .getMethod("invoke", Object.class, long.class, Consumer.class)
              .getDeclaringClass()
          != Client.class;
    } catch (NoSuchMethodException e) {
      throw new LinkageError(client + " is no client", e);
    }
  }

  void startSession() {
    if (scope != null) {
      scope.startSession();
    }
  }

  void passTo(NodeId session, Client<?, Object, Object> client, Consumer<Outcome<Object>> done) {
    if (scope != null && !TAKES_TIMEOUT.get(client.getClass())) {
      scope.enter(session);
    }
    client.invoke(operation, timeoutNanos, labels, done);
  }
}
