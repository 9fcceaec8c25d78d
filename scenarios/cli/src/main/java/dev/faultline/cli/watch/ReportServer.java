package dev.faultline.cli.watch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the page of {@code --watch} on the loopback interface, and sends each of its states as a
 * server-sent event. It serves only what {@link #show} was given, and reads no file.
 */
final class ReportServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  /**
   * Other names are refused, or a web site could read the page by resolving its own name to this
   * machine (DNS rebinding). Any port is accepted, because it may be forwarded.
   */
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

  private static final List<String> METHODS = List.of("GET", "HEAD");
  private static final String EVENTS = "text/event-stream";
  private static final String HTML = "text/html; charset=utf-8";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("watch-http-", 1).daemon().factory());

  private WatchPage page = WatchPage.EMPTY;
  private long version;

  /** Starts the server; port 0 selects a free one. */
  ReportServer(int port) throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  URI address() {
    return URI.create("http://" + LOOPBACK + ":" + server.getAddress().getPort() + "/");
  }

  synchronized void show(WatchPage next) {
    page = next;
    version++;
    notifyAll();
  }

  private synchronized WatchPage page() {
    return page;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      String path = exchange.getRequestURI().getPath();
      if (!isLocal(exchange.getRequestHeaders().getFirst("Host"))) {
        send(
            exchange,
            HttpURLConnection.HTTP_FORBIDDEN,
            TEXT,
            bytes("expected the host localhost or " + LOOPBACK + "\n"));
      } else if (!METHODS.contains(exchange.getRequestMethod())) {
        exchange.getResponseHeaders().set("Allow", String.join(", ", METHODS));
        send(exchange, HttpURLConnection.HTTP_BAD_METHOD, TEXT, bytes("expected GET\n"));
      } else if (path.equals("/")) {
        send(exchange, HttpURLConnection.HTTP_OK, HTML, bytes(ReportPage.ofWatch()));
      } else if (path.equals("/events")) {
        sendEvents(exchange);
      } else {
        sendFile(exchange, path.substring(1));
      }
    }
  }

  private static boolean isLocal(@Nullable String host) {
    return host != null && LOCAL_HOST.matcher(host).matches();
  }

  private void sendFile(HttpExchange exchange, String name) throws IOException {
    Optional<byte[]> file = page().file(name);
    if (file.isPresent()) {
      send(
          exchange,
          HttpURLConnection.HTTP_OK,
          name.endsWith(".png") ? "image/png" : HTML,
          file.get());
    } else {
      send(exchange, HttpURLConnection.HTTP_NOT_FOUND, TEXT, bytes("not found\n"));
    }
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, isHead(exchange) ? -1 : body.length);
    if (!isHead(exchange)) {
      exchange.getResponseBody().write(body);
    }
  }

  private static boolean isHead(HttpExchange exchange) {
    return exchange.getRequestMethod().equals("HEAD");
  }

  /** Sends events until the server closes, or a write shows that the browser has left. */
  private void sendEvents(HttpExchange exchange) throws IOException {
    if (isHead(exchange)) {
      send(exchange, HttpURLConnection.HTTP_OK, EVENTS, new byte[0]);
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", EVENTS);
    exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
    OutputStream body = exchange.getResponseBody();
    try {
      for (long sent = -1; ; ) {
        sent = awaitVersionAfter(sent);
        body.write(
            bytes(page().json().lines().collect(Collectors.joining("\ndata:", "data:", "\n\n"))));
        body.flush();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized long awaitVersionAfter(long known) throws InterruptedException {
    while (version == known) {
      wait();
    }
    return version;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
