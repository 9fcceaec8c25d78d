package dev.faultline.standin.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.standin.support.ConfigurationError;
import dev.faultline.standin.support.WriteAheadLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import jdk.net.ExtendedSocketOptions;

/** Recovers the database from its log, and gives each client a session and a thread. */
public final class PostgresServer {
  private static final int KEEPALIVE_SECONDS = 5;
  private static final int KEEPALIVE_PROBES = 3;

  private final Database database;
  private final Map<Integer, Session> sessionsByProcessId = new ConcurrentHashMap<>();

  /**
   * Opens the database in a folder.
   *
   * @param scripts the files or class path resources whose SQL initializes a new database
   */
  public PostgresServer(Path folder, List<String> scripts) throws IOException, SQLException {
    Path log = folder.resolve("log");
    List<String> records = WriteAheadLog.read(log);
    database = new Database(folder.toString(), records);
    if (Files.exists(log)) {
      System.out.println("recovered " + records.size() + " transactions");
    } else {
      for (String script : scripts) {
        initialize(script);
      }
    }
    database.startLogging(log);
  }

  /** Accepts connections until the listener is closed. */
  public void serve(ServerSocket listener) throws IOException {
    System.out.println("ready to accept connections on port " + listener.getLocalPort());
    for (int count = 1; ; count++) {
      Socket socket = listener.accept();
      int processId = count;
      new Thread(() -> serve(socket, processId), "session-" + processId).start();
    }
  }

  private void serve(Socket socket, int processId) {
    try (socket;
        Session session = new Session(database)) {
      // By PostgreSQL's defaults, a client that has lost power would keep its locks for two hours.
      socket.setKeepAlive(true);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
      socket.setTcpNoDelay(true);
      sessionsByProcessId.put(processId, session);
      new ClientConnection(socket, session).serve(processId, this::cancel);
    } catch (IOException | SqlError e) {
      System.out.println("lost the connection to " + socket.getRemoteSocketAddress());
    } finally {
      sessionsByProcessId.remove(processId);
    }
  }

  private void cancel(int processId) {
    Session session = sessionsByProcessId.get(processId);
    if (session != null) {
      session.cancel();
    }
  }

  private void initialize(String script) throws IOException {
    String current = "";
    try (Session session = new Session(database)) {
      for (Tokens statement : Tokens.statementsOf(read(script))) {
        current = statement.toString();
        session.execute(CommandParser.parse(statement, List.of()), List.of());
        session.endImplicitTransaction();
      }
    } catch (SqlError e) {
      throw new ConfigurationError(script + ": " + e.describe(current));
    }
  }

  private static String read(String script) throws IOException {
    if (Files.isRegularFile(Path.of(script))) {
      return Files.readString(Path.of(script));
    }
    try (InputStream resource = PostgresServer.class.getResourceAsStream("/" + script)) {
      if (resource == null) {
        throw new ConfigurationError(
            "expected an SQL script on the node's disk or on the class path, got '" + script + "'");
      }
      return new String(resource.readAllBytes(), UTF_8);
    }
  }
}
