package dev.faultline.program.postgres;

import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.net.TcpListener;
import dev.faultline.program.runtime.EnvironmentInterceptors;
import dev.faultline.program.wire.PostgresSpec;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that runs one text of SQL in a new cluster, as a single simple query, and leaves. */
final class SetUpSession implements TcpListener.Stream {
  private static final int PROTOCOL_VERSION = 3 << 16;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** A byte order mark, and the commands of psql that pg_dump writes around its output. */
  private static final Pattern IGNORED =
      Pattern.compile("(?md)\\A\\xEF\\xBB\\xBF|^\\\\(un)?restrict .*$");

  private static final Pattern INLINE_DATA =
      Pattern.compile("(?im)^\\s*copy\\s[^;]*\\sfrom\\s+stdin");

  /** The scenario's settings must neither prevent the set-up nor let a crash undo it. */
  private static final String PARAMETERS =
      "synchronous_commit\0on\0default_transaction_read_only\0off\0";

  private final String name;
  private final String sql;
  private final ByteBuffer request;
  private final ByteArrayOutputStream response = new ByteArrayOutputStream();
  private boolean isClosed;

  private SetUpSession(String name, String user, String database, byte[] query) {
    this.name = name;
    this.sql = new String(query, StandardCharsets.UTF_8);
    byte[] login = utf8("user\0" + user + "\0database\0" + database + "\0" + PARAMETERS + "\0");
    this.request =
        ByteBuffer.allocate(2 * Integer.BYTES + login.length + 2 * HEADER_BYTES + query.length + 1);
    request.putInt(2 * Integer.BYTES + login.length).putInt(PROTOCOL_VERSION).put(login);
    request.put((byte) 'Q').putInt(Integer.BYTES + query.length + 1).put(query).put((byte) 0);
    request.put((byte) 'X').putInt(Integer.BYTES).flip();
  }

  /** Returns the sessions that create the user and the database, and then run each script. */
  static List<SetUpSession> of(PostgresSpec spec) {
    String superuser = DataDirectoryPool.SUPERUSER;
    String user = quoted(spec.user());
    String database = quoted(spec.database());
    // A driver that is given no user sends the name of the program's.
    String roles =
        Stream.of(spec.user(), EnvironmentInterceptors.USER)
            .distinct()
            .filter(name -> !name.equals(superuser))
            .map(name -> "create role " + quoted(name) + " superuser login;")
            .collect(Collectors.joining());
    String sql =
        roles
            + (spec.database().equals("postgres")
                ? ""
                : "alter database "
                    + DataDirectoryPool.SPARE_DATABASE
                    + " rename to "
                    + database
                    + ";")
            + "alter database "
            + database
            + " owner to "
            + user;
    List<SetUpSession> sessions = new ArrayList<>();
    sessions.add(
        new SetUpSession(
            "the creation of the user and the database", superuser, "postgres", utf8(sql)));
    for (PostgresSpec.Script script : spec.scripts()) {
      String plain = IGNORED.matcher(script.bytes()).replaceAll("");
      sessions.add(
          new SetUpSession(
              script.name(),
              spec.user(),
              spec.database(),
              plain.getBytes(StandardCharsets.ISO_8859_1)));
    }
    return sessions;
  }

  private static String quoted(String identifier) {
    return '"' + identifier.replace("\"", "\"\"") + '"';
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public int read(ByteBuffer target) {
    int count = Math.min(request.remaining(), target.remaining());
    target.put(request.slice().limit(count));
    request.position(request.position() + count);
    return count > 0 ? count : FileDescriptorTarget.WOULD_BLOCK;
  }

  @Override
  public int write(ByteBuffer source) {
    byte[] bytes = new byte[source.remaining()];
    source.get(bytes);
    response.writeBytes(bytes);
    return bytes.length;
  }

  @Override
  public void close() {
    isClosed = true;
  }

  boolean hasEnded() {
    return isClosed;
  }

  /** Returns the server's first error with its place, such as {@code a.sql:3: syntax error}. */
  Optional<String> error() {
    ByteBuffer messages = ByteBuffer.wrap(response.toByteArray());
    boolean isInTransaction = false;
    while (messages.remaining() >= HEADER_BYTES) {
      byte type = messages.get();
      byte[] body = new byte[messages.getInt() - Integer.BYTES];
      messages.get(body);
      if (type == 'E') {
        return Optional.of(
            describe(new String(body, StandardCharsets.UTF_8))
                + (INLINE_DATA.matcher(sql).find()
                    ? "; COPY FROM stdin needs psql, so use INSERT, as pg_dump --inserts does"
                    : ""));
      }
      isInTransaction = type == 'Z' && body[0] != 'I';
    }
    return isInTransaction ? Optional.of(name + ": a BEGIN has no COMMIT") : Optional.empty();
  }

  private String describe(String errorResponse) {
    Map<Character, String> fields = new HashMap<>();
    Pattern.compile("\0")
        .splitAsStream(errorResponse)
        .forEach(field -> fields.put(field.charAt(0), field.substring(1)));
    String line =
        Optional.ofNullable(fields.get('P'))
            .map(position ->
                sql.codePoints()
                    .limit(Long.parseLong(position))
                    .filter(each -> each == '\n')
                    .count())
            .map(breaks -> ":" + (breaks + 1))
            .orElse("");
    return name + line + ": " + fields.get('M');
  }
}
