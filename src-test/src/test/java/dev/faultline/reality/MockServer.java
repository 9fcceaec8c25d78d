package dev.faultline.reality;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;

/**
 * An HTTP server on loopback with one worker. The path of a request is its work in microseconds.
 */
final class MockServer implements AutoCloseable {
  private static final int BACKLOG = 1024;

  private final int slowdown;
  private final Set<Socket> open = new HashSet<>();
  private ServerSocket listener;
  private int port;
  private long freeAt;

  MockServer(int slowdown) throws IOException {
    this.slowdown = slowdown;
    start();
  }

  synchronized int port() {
    return port;
  }

  /** Starts with an empty queue, on the port that it had. */
  synchronized void start() throws IOException {
    ServerSocket bound = new ServerSocket();
    bound.setReuseAddress(true);
    bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
    listener = bound;
    port = bound.getLocalPort();
    freeAt = System.nanoTime();
    Thread.startVirtualThread(() -> accept(bound));
  }

  /** Does what the kernel does for a killed process: resets connections, and refuses new ones. */
  @Override
  public synchronized void close() throws IOException {
    listener.close();
    for (Socket socket : open) {
      socket.setSoLinger(true, 0);
      socket.close();
    }
    open.clear();
  }

  private void accept(ServerSocket bound) {
    try {
      while (true) {
        Socket socket = bound.accept();
        synchronized (this) {
          open.add(socket);
        }
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException killed) {
      // The listener was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      try {
        answer(socket);
      } finally {
        synchronized (this) {
          open.remove(socket);
        }
      }
    } catch (IOException reset) {
      // The client counts it.
    }
  }

  private void answer(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    String request = in.readLine();
    String header = request;
    while (header != null && !header.isEmpty()) {
      header = in.readLine();
    }
    if (header != null) {
      Pace.waitUntil(enqueue(Long.parseLong(request.split("[ /]+", -1)[1]) * 1000));
      socket
          .getOutputStream()
          .write("HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
    }
  }

  /** The queue is arithmetic, so that late wake-ups do not add up. */
  private synchronized long enqueue(long workNanos) {
    freeAt = Math.max(freeAt, System.nanoTime()) + workNanos * slowdown;
    return freeAt;
  }
}
