package dev.faultline.cli.program;

import dev.faultline.program.ClientAdapter;
import dev.faultline.program.OperationFailedException;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * A key-value server with a file for each key. The property {@code sync=false} makes it lose
 * writes.
 */
public final class Store {

  private static final int PORT = 7000;

  private Store() {}

  public static void main(String[] arguments) throws IOException {
    try (ServerSocket server = new ServerSocket(PORT)) {
      System.out.println("serving in term 010");
      while (true) {
        try (Socket socket = server.accept()) {
          socket.setSoTimeout(500);
          String[] request = new DataInputStream(socket.getInputStream()).readUTF().split("=", -1);
          new DataOutputStream(socket.getOutputStream()).writeUTF(serve(request));
        } catch (IOException e) {
          System.out.println("lost a client");
        }
      }
    }
  }

  private static String serve(String[] request) {
    Path file = Path.of(request[0]);
    try {
      if (request.length > 1) {
        Path next = Files.writeString(Path.of("next"), request[1]);
        sync(next);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        System.out.println("stored " + file);
      }
      // A read also syncs, because a killed process may have left a rename in the cache.
      sync(Path.of("/"));
      return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void sync(Path path) throws IOException {
    if (!"false".equals(System.getProperty("sync"))) {
      try (FileChannel channel = FileChannel.open(path)) {
        channel.force(true);
      }
    }
  }

  /** Supports only get and put, on the first server. */
  public record Adapter(List<String> servers) implements ClientAdapter<KvOperation, KvResult> {
    @Override
    public KvResult invoke(KvOperation operation) throws Exception {
      return switch (operation) {
        case KvOperation.Get get ->
            new KvResult.Found(Optional.of(call(get.key())).filter(value -> !value.isEmpty()));
        case KvOperation.Put put -> {
          call(put.key() + "=" + put.value());
          yield new KvResult.Written();
        }
        default -> throw new AssertionError("not in the mix: " + operation);
      };
    }

    private String call(String request) throws Exception {
      try (Socket socket = new Socket()) {
        try {
          socket.connect(new InetSocketAddress(servers.getFirst(), PORT), 500);
        } catch (IOException e) {
          throw new OperationFailedException("no connection");
        }
        socket.setSoTimeout(500);
        new DataOutputStream(socket.getOutputStream()).writeUTF(request);
        return new DataInputStream(socket.getInputStream()).readUTF();
      }
    }
  }
}
