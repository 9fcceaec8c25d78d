package dev.faultline.standin;

import com.github.fppt.jedismock.RedisServer;
import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.operations.server.MockExecutor;
import com.github.fppt.jedismock.server.ServiceOptions;
import com.github.fppt.jedismock.storage.OperationExecutorState;
import dev.faultline.standin.support.Refusal;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Keeps the optional library out of {@link Redis}, whose Javadoc is built without it. */
final class JedisMockServer {
  private static final String UNSUPPORTED = "Unsupported operation";

  private JedisMockServer() {}

  static void start(int port) throws IOException {
    new RedisServer(port)
        .setOptions(ServiceOptions.withInterceptor(JedisMockServer::execute))
        .start();
  }

  private static Slice execute(OperationExecutorState state, String name, List<Slice> arguments) {
    Slice response = MockExecutor.proceed(state, name, arguments);
    byte[] content = response.data();
    boolean isError = content.length > 0 && content[0] == '-';
    if (isError && response.toString().contains(UNSUPPORTED)) {
      System.out.println("ERROR " + Refusal.describe(UNSUPPORTED, name.toUpperCase(Locale.ROOT)));
    }
    return response;
  }
}
