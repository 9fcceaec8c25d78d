package dev.faultline.standin.postgres;

import dev.faultline.standin.support.Refusal;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves one socket with version 3.0 of PostgreSQL's protocol, for simple and extended queries. */
final class ClientConnection {
  private static final int CANCEL_REQUEST = 80877102;
  private static final int SSL_REQUEST = 80877103;
  private static final int GSS_REQUEST = 80877104;
  private static final Pattern OPTION = Pattern.compile("(?:-c\\s*|--)(\\w+)=((?:\\\\.|\\S)+)");

  private record Prepared(
      String text, Command command, List<Integer> oids, List<DataType> parameterTypes) {}

  /** A statement with its parameters, whose rows the client may fetch in several parts. */
  private static final class Portal {
    final Prepared prepared;
    final List<@Nullable Object> parameters;
    final List<Integer> formats;
    @Nullable Result result;
    int sentRows;

    Portal(Prepared prepared, List<@Nullable Object> parameters, List<Integer> formats) {
      this.prepared = prepared;
      this.parameters = parameters;
      this.formats = formats;
    }
  }

  private final Socket socket;
  private final DataInputStream in;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final Session session;
  private final Map<String, Prepared> statements = new HashMap<>();
  private final Map<String, Portal> portals = new HashMap<>();

  /** The statement that an error belongs to. */
  private String currentText = "";

  /** After an error, extended queries are discarded until the next Sync. */
  private boolean isSkipping;

  ClientConnection(Socket socket, Session session) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.session = session;
  }

  /**
   * Serves the client until it leaves or the connection breaks.
   *
   * @param processId the number by which another connection can cancel this one's statement
   * @param canceler takes such a number
   */
  void serve(int processId, IntConsumer canceler) throws IOException {
    try {
      if (startUp(processId, canceler)) {
        for (int type = nextType(); type >= 0 && type != 'X'; type = nextType()) {
          handle((char) type, readContent());
        }
      }
    } catch (SqlError e) {
      sendError("FATAL", e);
      flush();
    }
  }

  private boolean startUp(int processId, IntConsumer canceler) throws IOException, SqlError {
    ByteBuffer startup = readContent();
    int version = startup.getInt();
    if (version == SSL_REQUEST || version == GSS_REQUEST) {
      socket.getOutputStream().write('N');
      return startUp(processId, canceler);
    }
    if (version == CANCEL_REQUEST) {
      canceler.accept(startup.getInt());
      return false;
    }
    while (startup.remaining() > 1) {
      applyStartupParameter(Message.readString(startup), Message.readString(startup));
    }
    new Message().int32(0).writeTo(out, 'R');
    sendStatus("server_version", Settings.VERSION);
    sendStatus("server_encoding", "UTF8");
    sendStatus("client_encoding", "UTF8");
    sendStatus("DateStyle", "ISO, MDY");
    sendStatus("TimeZone", "UTC");
    sendStatus("integer_datetimes", "on");
    sendStatus("standard_conforming_strings", "on");
    new Message().int32(processId).int32(0).writeTo(out, 'K');
    sendReady();
    return true;
  }

  private void applyStartupParameter(String name, String value) throws SqlError {
    if (!name.equals("options")) {
      session.settings().set(name, value, false);
      return;
    }
    for (MatchResult option : OPTION.matcher(value).results().toList()) {
      session.settings().set(option.group(1), option.group(2).replace("\\", ""), false);
    }
  }

  private int nextType() throws IOException, SqlError {
    boolean isInBlock = session.state() != Session.State.NO_BLOCK;
    long timeoutMillis = isInBlock ? session.settings().millis(Settings.IDLE_TIMEOUT) : 0;
    socket.setSoTimeout(Math.clamp(timeoutMillis, 0, Integer.MAX_VALUE));
    try {
      return in.read();
    } catch (SocketTimeoutException e) {
      throw new SqlError("25P03", "terminating connection due to idle-in-transaction timeout");
    }
  }

  private ByteBuffer readContent() throws IOException {
    byte[] content = new byte[Math.max(0, in.readInt() - Integer.BYTES)];
    in.readFully(content);
    return ByteBuffer.wrap(content);
  }

  private void handle(char type, ByteBuffer message) throws IOException {
    if (isSkipping && type != 'S') {
      return;
    }
    try {
      switch (type) {
        case 'Q' -> query(Message.readString(message));
        case 'P' -> parse(message);
        case 'B' -> bind(message);
        case 'D' -> describe(message.get() == 'S', Message.readString(message));
        case 'E' -> execute(portal(Message.readString(message)), message.getInt());
        case 'C' -> {
          (message.get() == 'S' ? statements : portals).remove(Message.readString(message));
          new Message().writeTo(out, '3');
        }
        case 'H' -> flush();
        case 'S' -> session.endImplicitTransaction();
        default ->
            throw new SqlError(SqlError.NOT_SUPPORTED, "the stand-in has no message " + type);
      }
    } catch (SqlError e) {
      fail(e);
    } catch (RuntimeException e) {
      // A closed connection would look like a fault, and hide the statement.
      e.printStackTrace();
      fail(new SqlError(SqlError.INTERNAL_ERROR, e.toString()));
    }
    if (type == 'Q' || type == 'S') {
      isSkipping = false;
      sendReady();
    }
  }

  private void fail(SqlError error) {
    session.fail();
    sendError("ERROR", error);
    isSkipping = true;
  }

  private void query(String script) throws SqlError {
    currentText = script;
    List<Tokens> all = Tokens.statementsOf(script);
    for (Tokens statement : all) {
      Result result = session.execute(CommandParser.parse(statement, List.of()), List.of());
      if (!result.columns().isEmpty()) {
        sendColumns(result.columns(), List.of());
      }
      sendRows(result, 0, result.rows().size(), List.of());
    }
    if (all.isEmpty()) {
      new Message().writeTo(out, 'I');
    }
    session.endImplicitTransaction();
  }

  private void parse(ByteBuffer message) throws SqlError {
    String name = Message.readString(message);
    currentText = Message.readString(message);
    List<Integer> oids = new ArrayList<>();
    for (int count = Short.toUnsignedInt(message.getShort()); count > 0; count--) {
      oids.add(message.getInt());
    }
    List<Tokens> all = Tokens.statementsOf(currentText);
    if (all.size() > 1) {
      throw new SqlError(
          SqlError.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    Command command =
        all.isEmpty() ? new Command.Empty() : CommandParser.parse(all.getFirst(), oids);
    List<DataType> types = new ArrayList<>(session.describe(command).parameters());
    for (int i = 0; i < types.size(); i++) {
      if (i == oids.size()) {
        oids.add(0);
      }
      if (oids.get(i) != 0) {
        types.set(i, DataType.ofOid(oids.get(i)).orElse(DataType.TEXT));
      } else if (types.get(i).scalar() == ScalarType.VARCHAR && !types.get(i).isArray()) {
        types.set(i, new DataType(ScalarType.UNKNOWN, false));
        oids.set(i, ScalarType.UNKNOWN.oid);
      } else {
        oids.set(i, types.get(i).oid());
      }
    }
    statements.put(name, new Prepared(currentText, command, oids, types));
    new Message().writeTo(out, '1');
  }

  private void bind(ByteBuffer message) throws SqlError {
    String name = Message.readString(message);
    Prepared prepared = prepared(Message.readString(message));
    List<Integer> formats = readFormats(message);
    int count = Short.toUnsignedInt(message.getShort());
    if (count != prepared.parameterTypes().size()) {
      throw new SqlError(
          "08P01", "expected " + prepared.parameterTypes().size() + " parameters, got " + count);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (DataType type : prepared.parameterTypes()) {
      Optional<ByteBuffer> value = Message.readValue(message);
      try {
        values.add(
            value.map(each -> type.decode(each, isBinary(formats, values.size()))).orElse(null));
      } catch (RuntimeException e) {
        throw new SqlError("22P02", "invalid value of parameter " + (values.size() + 1) + ": " + e);
      }
    }
    portals.put(name, new Portal(prepared, values, readFormats(message)));
    new Message().writeTo(out, '2');
  }

  private void describe(boolean isStatement, String name) throws SqlError {
    Prepared prepared = isStatement ? prepared(name) : portal(name).prepared;
    List<Result.Column> columns = session.describe(prepared.command()).columns();
    if (isStatement) {
      Message parameters = new Message().int16(prepared.oids().size());
      prepared.oids().forEach(parameters::int32);
      parameters.writeTo(out, 't');
    }
    if (columns.isEmpty()) {
      new Message().writeTo(out, 'n');
    } else {
      sendColumns(columns, isStatement ? List.of() : portal(name).formats);
    }
  }

  private void execute(Portal portal, int maxRows) throws SqlError {
    if (portal.prepared.command() instanceof Command.Empty) {
      new Message().writeTo(out, 'I');
      return;
    }
    if (portal.result == null) {
      portal.result = session.execute(portal.prepared.command(), portal.parameters);
    }
    int from = portal.sentRows;
    int left = portal.result.rows().size() - from;
    portal.sentRows += maxRows > 0 ? Math.min(maxRows, left) : left;
    sendRows(portal.result, from, portal.sentRows, portal.formats);
  }

  private Prepared prepared(String name) throws SqlError {
    Prepared prepared = statements.get(name);
    if (prepared == null) {
      throw new SqlError("26000", "prepared statement \"" + name + "\" does not exist");
    }
    currentText = prepared.text();
    return prepared;
  }

  private Portal portal(String name) throws SqlError {
    Portal portal = portals.get(name);
    if (portal == null) {
      throw new SqlError("34000", "portal \"" + name + "\" does not exist");
    }
    currentText = portal.prepared.text();
    return portal;
  }

  private static List<Integer> readFormats(ByteBuffer message) {
    List<Integer> formats = new ArrayList<>();
    for (int count = Short.toUnsignedInt(message.getShort()); count > 0; count--) {
      formats.add((int) message.getShort());
    }
    return formats;
  }

  /** No format means text, and a single one applies to all values. */
  private static boolean isBinary(List<Integer> formats, int index) {
    return !formats.isEmpty() && formats.get(formats.size() == 1 ? 0 : index) == 1;
  }

  private void sendColumns(List<Result.Column> columns, List<Integer> formats) {
    Message description = new Message().int16(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      // Without a table and a column number, the driver does not look them up in pg_catalog.
      description.string(columns.get(i).name()).int32(0).int16(0);
      description.int32(columns.get(i).type().oid()).int16(-1).int32(-1);
      description.int16(isBinary(formats, i) ? 1 : 0);
    }
    description.writeTo(out, 'T');
  }

  /** Sends a range of rows, and then the tag if they were the last. */
  private void sendRows(Result result, int from, int to, List<Integer> formats) {
    for (List<@Nullable Object> row : result.rows().subList(from, to)) {
      Message values = new Message().int16(row.size());
      for (int i = 0; i < row.size(); i++) {
        Object value = row.get(i);
        DataType type = result.columns().get(i).type();
        values.value(value == null ? null : type.encode(value, isBinary(formats, i)));
      }
      values.writeTo(out, 'D');
    }
    if (to < result.rows().size()) {
      new Message().writeTo(out, 's');
    } else {
      new Message().string(result.tag()).writeTo(out, 'C');
    }
  }

  private void sendStatus(String name, String value) {
    new Message().string(name).string(value).writeTo(out, 'S');
  }

  private void sendError(String severity, SqlError error) {
    String text = String.valueOf(error.getMessage());
    Message fields = new Message().int8('S').string(severity).int8('V').string(severity);
    fields.int8('C').string(error.state()).int8('M').string(text);
    if (error.mayBeRefusal()) {
      fields.int8('H').string(Refusal.HINT);
    }
    error.constraint().ifPresent(name -> fields.int8('n').string(name));
    fields.int8(0).writeTo(out, 'E');
    System.out.println(severity + " " + error.describe(currentText));
  }

  private void sendReady() throws IOException {
    if (session.state() == Session.State.NO_BLOCK) {
      portals.clear();
    }
    new Message().int8(session.state().letter).writeTo(out, 'Z');
    flush();
  }

  private void flush() throws IOException {
    out.writeTo(socket.getOutputStream());
    out.reset();
  }
}
