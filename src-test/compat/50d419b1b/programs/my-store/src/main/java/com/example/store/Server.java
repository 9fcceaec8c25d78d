package com.example.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/** Serves a store over HTTP: GET reads /KEY, PUT replaces it, and POST appends to it. */
public final class Server {
  private record Reply(int status, String body) {}

  private final Store store;

  private Server(Store store) {
    this.store = store;
  }

  /** Takes the port and the data folder. */
  public static void main(String[] args) throws IOException {
    Server server = new Server(new Store(Path.of(args[1])));
    HttpServer http = HttpServer.create(new InetSocketAddress(Integer.parseInt(args[0])), 0);
    http.createContext("/", server::handle);
    http.setExecutor(Executors.newCachedThreadPool());
    http.start();
    System.out.println("listening on port " + args[0]);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply reply =
          execute(
              exchange.getRequestMethod(),
              exchange.getRequestURI().getPath().substring(1),
              exchange.getRequestHeaders().getFirst("If-Match"),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      byte[] body = reply.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private synchronized Reply execute(String method, String key, String expected, String body) {
    String current = store.get(key);
    if (expected != null && !expected.equals(current)) {
      return new Reply(412, "");
    }
    return switch (method) {
      case "GET" -> current == null ? new Reply(404, "") : new Reply(200, current);
      case "PUT" -> write(key, body);
      case "POST" -> write(key, current == null ? body : current + body);
      default -> new Reply(405, "");
    };
  }

  private Reply write(String key, String value) {
    try {
      store.put(key, value);
    } catch (IOException e) {
      // The log may now have a gap, so nothing more can be appended to it.
      System.err.println("ERROR cannot write the log: " + e);
      System.exit(1);
    }
    System.out.println("stored " + key + " = " + value);
    return new Reply(200, "");
  }
}
