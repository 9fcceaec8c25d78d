package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TrafficSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a client sends in version 3 of PostgreSQL's protocol, and tells {@link
 * PostgresAnswers} what to expect. The manual of PostgreSQL has the formats, in "Message Formats".
 */
final class PostgresConversation implements Conversation {
  private static final int CANCEL_REQUEST = 80877102;
  private static final int SSL_REQUEST = 80877103;
  private static final int GSS_REQUEST = 80877104;

  /** A length, and then a version with a parameter's name, or one of the three requests. */
  private static final Pattern OPENING =
      Pattern.compile("(?s)\\x00\\x00..(?:\\x00\\x03\\x00.[A-Za-z_]|\\x04\\xd2\\x16[./0])");

  /** A portal runs its statement once. Further requests only fetch the remaining rows. */
  private static final Portal CONTINUED =
      new Portal(SqlStatement.of("FETCH of further rows"), List.of());

  private final Transcript transcript;
  private final PostgresAnswers answers;
  private final PostgresMessageReader client = new PostgresMessageReader(this::clientMessage);
  private final PostgresMessageReader server;
  private final Map<String, Prepared> statements = new HashMap<>();
  private final Map<String, Portal> portals = new HashMap<>();
  private boolean hasAskedForEncryption;

  /** The statement that was parsed last, until the client executes one. */
  private @Nullable SqlStatement onlyParsed;

  private static final class Prepared {
    final SqlStatement statement;
    int[] types;

    Prepared(SqlStatement statement, int[] types) {
      this.statement = statement;
      this.types = types;
    }
  }

  private record Portal(SqlStatement statement, List<String> literals) {}

  PostgresConversation(Transcript transcript, Map<String, Transaction> prepared) {
    this.transcript = transcript;
    this.answers = new PostgresAnswers(transcript, prepared);
    this.server = new PostgresMessageReader(answers);
    client.expectTypes(false);
  }

  static boolean opens(String bytes) {
    return OPENING.matcher(bytes).lookingAt();
  }

  @Override
  public boolean fromClient(String bytes) {
    return client.read(bytes);
  }

  @Override
  public boolean fromServer(String bytes) {
    if (!hasAskedForEncryption) {
      return server.read(bytes);
    }
    hasAskedForEncryption = false;
    if (!bytes.startsWith("N")) {
      return false;
    }
    transcript.note("login", "no encryption");
    return server.read(bytes.substring(1));
  }

  @Override
  public List<Exchange> inProgress() {
    return answers.inProgress();
  }

  private boolean clientMessage(char type, PostgresFields fields) {
    switch (type) {
      case PostgresMessageReader.UNTYPED -> startUp(fields);
      case 'p' -> transcript.note("login", "password " + TrafficSecrets.MASK);
      case 'Q' -> query(SqlStatement.of(fields.text()));
      case 'F' -> query(SqlStatement.of("CALL of a function by its OID"));
      case 'P' -> parse(fields);
      case 'B' -> bind(fields);
      case 'D' -> describe(fields);
      case 'E' -> execute(portals.replace(fields.text(), CONTINUED));
      case 'C' -> (fields.code() == 'S' ? statements : portals).remove(fields.text());
      case 'S' -> sync();
      case 'c', 'f' -> answers.endCopyData();
      case 'X' -> transcript.note("logout", "logout");
      default -> {}
    }
    return true;
  }

  private void startUp(PostgresFields fields) {
    int code = fields.int32();
    if (code == SSL_REQUEST || code == GSS_REQUEST) {
      hasAskedForEncryption = true;
      transcript.note("login", "request for encryption");
    } else if (code == CANCEL_REQUEST) {
      transcript.note("cancel", "cancel the statement of another connection");
    } else {
      StringBuilder text = new StringBuilder("login");
      while (fields.hasMore()) {
        String name = fields.text();
        String value = fields.text();
        if (name.equals("user") || name.equals("database")) {
          text.append(' ').append(name).append('=').append(value);
        }
      }
      client.expectTypes(true);
      Exchange login = transcript.request("login", text.toString(), true);
      answers.expectResults(login, SqlStatement.UNKNOWN);
    }
  }

  private void query(SqlStatement statement) {
    answers.expectResults(request(statement, List.of()), statement);
  }

  private void parse(PostgresFields fields) {
    String name = fields.text();
    SqlStatement statement = SqlStatement.of(fields.text());
    statements.put(name, new Prepared(statement, fields.numbers(4)));
    onlyParsed = statement;
  }

  private void bind(PostgresFields fields) {
    String portal = fields.text();
    Prepared prepared = prepared(fields.text());
    int[] formats = fields.numbers(2);
    int count = fields.count();
    List<String> literals = new ArrayList<>();
    for (int i = 0; i < count && fields.hasMore(); i++) {
      int type = i < prepared.types.length ? prepared.types[i] : 0;
      // A single format applies to all parameters.
      boolean isBinary = formats.length > 0 && formats[Math.min(i, formats.length - 1)] == 1;
      literals.add(
          PostgresValues.literal(type, isBinary, fields.value(), prepared.statement.isSecret()));
    }
    portals.put(portal, new Portal(prepared.statement, literals));
  }

  private Prepared prepared(String name) {
    Prepared prepared = statements.get(name);
    return prepared != null ? prepared : new Prepared(SqlStatement.UNKNOWN, new int[0]);
  }

  /** A client may leave the types of parameters to the server, and then send them in binary. */
  private void describe(PostgresFields fields) {
    if (fields.code() == 'S') {
      Prepared prepared = prepared(fields.text());
      answers.expectTypes(types -> prepared.types = types);
    }
  }

  private void execute(@Nullable Portal portal) {
    Portal known = portal != null ? portal : new Portal(SqlStatement.UNKNOWN, List.of());
    answers.expectResult(request(known.statement(), known.literals()), known.statement());
    onlyParsed = null;
  }

  private void sync() {
    SqlStatement statement = onlyParsed;
    onlyParsed = null;
    if (statement == null) {
      answers.expectReady();
    } else {
      String text = "prepare " + statement.with(List.of());
      answers.expectResults(transcript.request("prepare", text, true), statement);
    }
  }

  private Exchange request(SqlStatement statement, List<String> literals) {
    return transcript.request(statement.name(), statement.with(literals), statement.isRoutine());
  }
}
