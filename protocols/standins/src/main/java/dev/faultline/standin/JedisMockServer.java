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
import java.util.Optional;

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
    String command = name.toUpperCase(Locale.ROOT);
    // First, because executing EVALSHA changes its arguments.
    Optional<String> script = script(state, command, arguments);
    Slice response = MockExecutor.proceed(state, name, arguments);
    byte[] content = response.data();
    boolean isError = content.length > 0 && content[0] == '-';
    if (isError) {
      String error = response.toString();
      Optional<String> gap =
          error.contains(UNSUPPORTED)
              ? Optional.of(UNSUPPORTED)
              : script.flatMap(text -> LuaGaps.find(text, error));
      gap.ifPresent(what -> System.out.println("ERROR " + Refusal.describe(what, command)));
    }
    return response;
  }

  private static Optional<String> script(
      OperationExecutorState state, String command, List<Slice> arguments) {
    Optional<Slice> first = arguments.stream().findFirst();
    return switch (command) {
      case "EVAL" -> first.map(Slice::toString);
      case "EVALSHA" -> first.map(Slice::toString).map(state.base()::getCachedLuaScript);
      default -> Optional.empty();
    };
  }
}
