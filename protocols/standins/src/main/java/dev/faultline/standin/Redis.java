package dev.faultline.standin;

import dev.faultline.standin.support.Arguments;
import dev.faultline.standin.support.ConfigurationError;
import dev.faultline.standin.support.Library;
import java.io.IOException;
import java.util.Map;
import org.apiguardian.api.API;

/** A Redis server without persistence. It needs jedis-mock on the class path. */
@API(status = API.Status.STABLE)
public final class Redis {

  private Redis() {}

  /**
   * Starts the server.
   *
   * @param args optionally {@code --port=6379}
   */
  public static void main(String[] args) throws IOException {
    Library.JEDIS_MOCK.require();
    Arguments arguments = new Arguments(args, 6379, Map.of());
    if (!arguments.operands().isEmpty()) {
      throw new ConfigurationError(
          "expected --port=VALUE, got '" + arguments.operands().getFirst() + "'");
    }
    JedisMockServer.start(arguments.port());
    System.out.println("ready to accept connections on port " + arguments.port());
  }
}
