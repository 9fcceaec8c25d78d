package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A client's settings and the state of its transaction, which follows PostgreSQL's rules. */
final class Session implements AutoCloseable {

  /** The states of a transaction, with their letters in the message ReadyForQuery. */
  enum State {
    /** Statements form an implicit transaction until {@link Session#endImplicitTransaction}. */
    NO_BLOCK('I'),
    IN_BLOCK('T'),
    FAILED('E');

    final char letter;

    State(char letter) {
      this.letter = letter;
    }
  }

  private final Database database;
  private final H2Session h2;
  private final Settings settings = new Settings();

  /** H2 knows them by their index, because it would replace a savepoint of the same name. */
  private final List<String> savepoints = new ArrayList<>();

  private State state = State.NO_BLOCK;
  private volatile boolean isCanceled;

  Session(Database database) throws SqlError {
    this.database = database;
    this.h2 = database.call(database::connect);
  }

  State state() {
    return state;
  }

  Settings settings() {
    return settings;
  }

  H2Session.Description describe(Command command) throws SqlError {
    requireUsable(command);
    return switch (command) {
      case Command.Manipulation statement -> {
        selectSchema();
        yield database.call(() -> h2.describe(statement));
      }
      case Command.Show show -> new H2Session.Description(List.of(), show(show).columns());
      default -> new H2Session.Description(List.of(), List.of());
    };
  }

  /** Executes a statement. After an error, the caller must call {@link #fail}. */
  Result execute(Command command, List<@Nullable Object> parameters) throws SqlError {
    requireUsable(command);
    isCanceled = false;
    return switch (command) {
      case Command.Empty ignored -> Result.of("");
      case Command.Begin begin -> {
        state = State.IN_BLOCK;
        set(begin.settings(), true);
        yield Result.of("BEGIN");
      }
      case Command.Commit ignored -> endTransaction(state != State.FAILED);
      case Command.Rollback ignored -> endTransaction(false);
      case Command.Savepoint savepoint -> {
        requireBlock();
        begin();
        database.call(() -> h2.execute("savepoint s" + savepoints.size()));
        savepoints.add(savepoint.name());
        yield Result.of("SAVEPOINT");
      }
      case Command.RollbackTo rollback -> {
        int index = indexOfSavepoint(rollback.name());
        database.call(() -> h2.execute("rollback to savepoint s" + index));
        savepoints.subList(index + 1, savepoints.size()).clear();
        database.released(h2);
        state = State.IN_BLOCK;
        yield Result.of("ROLLBACK");
      }
      case Command.Release release -> {
        savepoints.subList(indexOfSavepoint(release.name()), savepoints.size()).clear();
        yield Result.of("RELEASE");
      }
      case Command.Set set -> {
        set(set.settings(), set.isLocal());
        yield Result.of("SET");
      }
      case Command.Show show -> show(show);
      case Command.Definition definition -> {
        requireWritable();
        selectSchema();
        // Without a statement, as for ANALYZE, the transaction stays open.
        for (String sql : definition.statements()) {
          database.commit(h2);
          database.define(h2, sql, this::remainingMillis);
        }
        yield Result.of(definition.tag());
      }
      case Command.Manipulation statement -> manipulate(statement, parameters);
    };
  }

  /** Commits the statements that have run outside of a transaction block. */
  void endImplicitTransaction() throws SqlError {
    if (state == State.NO_BLOCK) {
      endTransaction(true);
    }
  }

  /** Aborts the transaction. A block then refuses statements until the client ends it. */
  void fail() {
    if (savepoints.isEmpty()) {
      database.rollback(h2);
    }
    if (state == State.IN_BLOCK) {
      state = State.FAILED;
    }
  }

  /** Ends the current statement's wait for a lock. Any thread may call this. */
  void cancel() {
    isCanceled = true;
    database.wakeAll();
  }

  /** Rolls back what is not committed. */
  @Override
  public void close() {
    database.close(h2);
  }

  private Result manipulate(Command.Manipulation statement, List<@Nullable Object> parameters)
      throws SqlError {
    if (statement.isWrite()) {
      requireWritable();
    }
    selectSchema();
    begin();
    Database.LockWaitPolicy none =
        waitedMillis -> {
          throw new SqlError("55P03", "could not obtain lock on row");
        };
    return database.execute(
        h2,
        () -> h2.execute(statement, parameters),
        statement.waits() ? this::remainingMillis : none);
  }

  private void begin() throws SqlError {
    database.begin(h2, settings.get(Settings.ISOLATION), this::remainingMillis);
  }

  private Result endTransaction(boolean commits) throws SqlError {
    state = State.NO_BLOCK;
    savepoints.clear();
    settings.endTransaction();
    if (commits) {
      database.commit(h2);
    } else {
      database.rollback(h2);
    }
    return Result.of(commits ? "COMMIT" : "ROLLBACK");
  }

  private int indexOfSavepoint(String name) throws SqlError {
    requireBlock();
    int index = savepoints.lastIndexOf(name);
    if (index < 0) {
      throw new SqlError(SqlError.INVALID_SAVEPOINT, "savepoint " + name + " does not exist");
    }
    return index;
  }

  private void requireBlock() throws SqlError {
    if (state == State.NO_BLOCK) {
      throw new SqlError("25P01", "savepoints can only be used in transaction blocks");
    }
  }

  private void selectSchema() throws SqlError {
    String schema = settings.schema();
    database.call(() -> h2.selectSchema(schema));
  }

  private void set(Map<String, String> values, boolean isLocal) throws SqlError {
    for (Map.Entry<String, String> each : values.entrySet()) {
      settings.set(each.getKey(), each.getValue(), isLocal);
    }
  }

  private Result show(Command.Show show) {
    return new Result(
        List.of(new Result.Column(show.setting(), DataType.TEXT)),
        List.of(List.of(settings.get(show.setting()))),
        "SHOW");
  }

  /** Statements take no time of their own, so only a wait for a lock can time out. */
  private long remainingMillis(long waitedMillis) throws SqlError {
    long ofStatement = remainingMillis(Settings.STATEMENT_TIMEOUT, waitedMillis);
    long ofLock = remainingMillis(Settings.LOCK_TIMEOUT, waitedMillis);
    if (isCanceled || ofStatement <= 0) {
      String cause = isCanceled ? "user request" : "statement timeout";
      throw new SqlError("57014", "canceling statement due to " + cause);
    }
    if (ofLock <= 0) {
      throw new SqlError("55P03", "canceling statement due to lock timeout");
    }
    return Math.min(ofStatement, ofLock);
  }

  private long remainingMillis(String timeout, long waitedMillis) {
    long millis = settings.millis(timeout);
    return millis == 0 ? Long.MAX_VALUE : millis - waitedMillis;
  }

  private void requireUsable(Command command) throws SqlError {
    boolean isAlwaysAllowed =
        command instanceof Command.Commit
            || command instanceof Command.Rollback
            || command instanceof Command.RollbackTo
            || command instanceof Command.Empty;
    if (state == State.FAILED && !isAlwaysAllowed) {
      throw new SqlError(
          "25P02",
          "current transaction is aborted, commands ignored until end of transaction block");
    }
  }

  private void requireWritable() throws SqlError {
    if (settings.get(Settings.READ_ONLY).matches("on|true|yes|1")) {
      throw new SqlError("25006", "cannot write in a read-only transaction");
    }
  }
}
