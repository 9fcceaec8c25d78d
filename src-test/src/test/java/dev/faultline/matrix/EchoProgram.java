package dev.faultline.matrix;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** A program in which each node serves one byte at a time, and keeps calling {@code n1}. */
public final class EchoProgram {
  private static final int PORT = 7000;

  private EchoProgram() {}

  public static void main(String[] args) throws Exception {
    ServerSocket listener = new ServerSocket(PORT);
    new Thread(() -> serve(listener)).start();
    while (true) {
      Thread.sleep(200);
      try (Socket socket = new Socket("n1", PORT)) {
        socket.getOutputStream().write(1);
        System.out.println(socket.getInputStream().read());
      } catch (IOException reset) {
        System.out.println(reset);
      }
    }
  }

  private static void serve(ServerSocket listener) {
    while (true) {
      try (Socket socket = listener.accept()) {
        socket.getOutputStream().write(socket.getInputStream().read());
      } catch (IOException reset) {
        System.out.println(reset);
      }
    }
  }
}
