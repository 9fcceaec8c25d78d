package dev.faultline.program.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

@Tag("system")
class HttpTest {

  @GuestTest
  void theJdksServerAndBothItsClients() throws Exception {
    String body = "0123456789".repeat(100_000);
    HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, body.length());
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    URI uri = URI.create("http://n1/");
    assertThat(
            HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body())
        .isEqualTo(body);
    try (InputStream in = uri.toURL().openStream()) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(body);
    }
  }

  @GuestTest({InGuest.TWO_NODES, "duration=1m", "faults=[{at: 20s, for: 9s, crash: {target: n2}}]"})
  void connectionsAreReusedUntilIdleAndRequestsTimeOut() throws Exception {
    if (InGuest.host().equals("n2")) {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
              out.write(exchange.getRemoteAddress().getPort());
            }
          });
      server.start();
      return;
    }
    URI uri = URI.create("http://n2/");
    byte[] port = get(uri);
    assertThat(get(uri)).isEqualTo(port);
    Thread.sleep(15_000);
    assertThat(get(uri)).isNotEqualTo(port);

    Thread.sleep(6000);
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(2)).build();
    assertThatThrownBy(() -> client.send(request, HttpResponse.BodyHandlers.discarding()))
        .hasMessageContaining("timed out");
    Thread.sleep(7000);
    assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  private static byte[] get(URI uri) throws IOException {
    try (InputStream in = uri.toURL().openStream()) {
      return in.readAllBytes();
    }
  }
}
