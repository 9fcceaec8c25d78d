package dev.faultline.standin;

import dev.faultline.standin.postgres.PostgresServer;
import dev.faultline.standin.support.Arguments;
import dev.faultline.standin.support.Library;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * An SQL database that PostgreSQL's JDBC driver connects to, and whose commits survive a power
 * loss. It needs H2 on the class path.
 */
@API(status = API.Status.STABLE)
public final class Postgres {

  private Postgres() {}

  /**
   * Runs the server.
   *
   * @param args optionally {@code --port=5432}, and the SQL scripts that initialize the database,
   *     as files or class path resources
   */
  public static void main(String[] args) throws IOException, SQLException {
    Library.H2.require();
    Arguments arguments = new Arguments(args, 5432, Map.of());
    int port = arguments.port();
    PostgresServer server = new PostgresServer(Path.of("/data/postgres"), arguments.operands());
    try (ServerSocket listener = new ServerSocket(port)) {
      server.serve(listener);
    }
  }
}
