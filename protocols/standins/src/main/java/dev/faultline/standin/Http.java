package dev.faultline.standin;

import com.sun.net.httpserver.HttpServer;
import dev.faultline.standin.support.Arguments;
import dev.faultline.standin.support.ConfigurationError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.apiguardian.api.API;

/**
 * An HTTP service with scripted responses. It durably records the requests that have an effect,
 * once for each idempotency key; a final check reads them with {@link HttpEffect#fetchAll}.
 */
@API(status = API.Status.STABLE)
public final class Http {
  private static final String KEY_HEADER = "--idempotency-header";

  private Http() {}

  /**
   * Starts the server.
   *
   * @param args optionally {@code --port=8080} and {@code --idempotency-header=Idempotency-Key},
   *     and routes such as {@code POST /charges 503 chance=5%}
   */
  public static void main(String[] args) throws IOException {
    Arguments arguments = new Arguments(args, 8080, Map.of(KEY_HEADER, "Idempotency-Key"));
    int port = arguments.port();
    List<HttpRoute> routes = arguments.operands().stream().map(HttpRoute::parse).toList();
    if (routes.isEmpty()) {
      throw new ConfigurationError("expected at least one route, such as 'POST /charges 201'");
    }
    HttpEffectStore effects = new HttpEffectStore(Path.of("/data/http/log"));
    HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
    server.createContext("/", new ScriptedHandler(routes, arguments.option(KEY_HEADER), effects));
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
    System.out.println("ready to accept connections on port " + port);
  }
}
