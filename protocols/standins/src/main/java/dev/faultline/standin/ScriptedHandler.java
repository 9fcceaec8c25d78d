package dev.faultline.standin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Answers each request by the first route that takes it, and logs one line for it. */
final class ScriptedHandler implements HttpHandler {
  private final List<HttpRoute> routes;
  private final String keyHeader;
  private final HttpEffectStore effects;
  private final Random random = new Random();

  ScriptedHandler(List<HttpRoute> routes, String keyHeader, HttpEffectStore effects) {
    this.routes = routes;
    this.keyHeader = keyHeader;
    this.effects = effects;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String method = exchange.getRequestMethod();
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (path.equals(HttpEffect.LIST_PATH)) {
        String list =
            effects.all().stream().map(HttpEffect::encode).collect(Collectors.joining("\n"));
        send(exchange, 200, list);
        return;
      }
      Optional<String> key =
          Optional.ofNullable(exchange.getRequestHeaders().getFirst(keyHeader))
              .filter(text -> !text.isEmpty());
      List<HttpRoute> matching =
          routes.stream().filter(each -> each.matches(method, path)).toList();
      Optional<HttpRoute> route = HttpRouteSelector.select(matching, key, random);
      if (route.isPresent()) {
        answer(exchange, route.get(), key, body);
        return;
      }
      log(exchange, "404, no route");
      send(exchange, 404, "no route for " + method + " " + path);
    }
  }

  private void answer(HttpExchange exchange, HttpRoute route, Optional<String> key, String body)
      throws IOException {
    String response = route.body();
    String outcome = "no effect";
    if (route.hasEffect()) {
      HttpEffect effect =
          effects.apply(route.method(), exchange.getRequestURI().toString(), key, body);
      if (!effect.body().equals(body)) {
        String problem = "the idempotency key was used with another body";
        log(exchange, "422, " + problem);
        send(exchange, 422, problem);
        return;
      }
      response = response.replace("${id}", String.valueOf(effect.id()));
      outcome = "effect " + effect.id() + key.map(text -> ", key " + text).orElse("");
    }
    log(exchange, route.status() + ", " + outcome + (body.isEmpty() ? "" : ": " + body));
    if (route.delay().isPositive()) {
      try {
        Thread.sleep(route.delay());
      } catch (InterruptedException e) {
        throw new InterruptedIOException();
      }
    }
    send(exchange, route.status(), response);
  }

  private static void log(HttpExchange exchange, String outcome) {
    System.out.println(
        exchange.getRequestMethod() + " " + exchange.getRequestURI() + " -> " + outcome);
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] content = body.getBytes(UTF_8);
    boolean isJson = body.startsWith("{") || body.startsWith("[");
    exchange
        .getResponseHeaders()
        .set("Content-Type", isJson ? "application/json" : "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(status, content.length == 0 ? -1 : content.length);
    exchange.getResponseBody().write(content);
  }
}
