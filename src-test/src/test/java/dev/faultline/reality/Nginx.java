package dev.faultline.reality;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** An nginx with one worker on loopback, in front of some servers, and without retries. */
final class Nginx implements AutoCloseable {
  private static final String CONFIG =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      error_log error.log crit;
      events { worker_connections 1000; }
      http {
        access_log off;
        client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .;
        uwsgi_temp_path .; scgi_temp_path .;
        upstream servers { %s %s }
        server {
          listen 127.0.0.1:%d;
          location / { proxy_pass http://servers; proxy_next_upstream off; }
        }
      }
      """;
  private static final int ATTEMPTS = 100;
  private static final long BETWEEN_ATTEMPTS = 50_000_000;

  private final Process process;
  private final int port;

  /** Starts it with its files in a folder, and waits until it listens. */
  Nginx(Path folder, Method method, List<Integer> servers, boolean passive) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String checks = passive ? " max_fails=3 fail_timeout=2s;" : " max_fails=0;";
    String upstreams =
        servers.stream()
            .map(each -> "server 127.0.0.1:" + each + checks)
            .collect(Collectors.joining(" "));
    Files.createDirectories(folder);
    Files.writeString(
        folder.resolve("nginx.conf"), CONFIG.formatted(method.directive, upstreams, port));
    process =
        new ProcessBuilder("nginx", "-p", folder + "/", "-c", "nginx.conf", "-e", "error.log")
            .inheritIO()
            .start();
    awaitListening();
  }

  static String version() throws IOException {
    Process asked = new ProcessBuilder("nginx", "-v").redirectErrorStream(true).start();
    return new String(asked.getInputStream().readAllBytes(), US_ASCII)
        .replaceAll("(?s).*?/([0-9.]+).*", "$1");
  }

  private void awaitListening() throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        return;
      } catch (IOException refused) {
        if (attempt == ATTEMPTS || !process.isAlive()) {
          close();
          throw new IOException("nginx did not start", refused);
        }
        Pace.waitUntil(System.nanoTime() + BETWEEN_ATTEMPTS);
      }
    }
  }

  /** Whether a request of so much work is answered with 200 in time. */
  boolean get(long workMicros) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Story.TIMEOUT.toMillis());
      socket
          .getOutputStream()
          .write(("GET /" + workMicros + " HTTP/1.0\r\n\r\n").getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII)
          .startsWith("HTTP/1.1 200");
    } catch (IOException failed) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
