package dev.faultline.standin.postgres;

import dev.faultline.standin.support.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.api.DatabaseEventListener;
import org.h2.api.ErrorCode;
import org.h2.engine.IsolationLevel;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * What all sessions share: the tables, their locks and the log.
 *
 * <p>One statement runs at a time, under this object's monitor, so that races inside H2 cannot be
 * mistaken for bugs of a client. A statement that meets a lock is undone, waits outside H2, and
 * runs again. A commit is synced to the log before it is visible and releases its locks.
 */
final class Database {
  private static final String OPTIONS =
      ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH;TIME ZONE=UTC"
          + ";NON_KEYWORDS=KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND;LOCK_TIMEOUT=1"
          + ";QUERY_CACHE_SIZE=64;OPTIMIZE_REUSE_RESULTS=FALSE;DB_CLOSE_ON_EXIT=FALSE";
  private static final Pattern HOLDER = Pattern.compile("is locked by tx (\\d+)");
  private static final long DEADLOCK_TIMEOUT_MILLIS = 1000;
  private static final int NOT_COUNTING = -1;

  /** The start of a record that changes the schema. */
  private static final String DEFINITION = "set schema ";

  /** A call of H2. */
  interface Call<T> {
    T run() throws SQLException;
  }

  /** Decides for how long a statement may wait for a lock. */
  interface LockWaitPolicy {
    /** Returns the time that is left, or throws the statement's error if there is none. */
    long remainingMillis(long waitedMillis) throws SqlError;
  }

  private final String url;
  private final RedoRecorder recorder = new RedoRecorder();
  private final LockWaits<H2Session> waits = new LockWaits<>();
  private final List<H2Session> inTransaction = new ArrayList<>();

  /** The records that {@link #startLogging} has yet to write. */
  private final List<String> initialRecords;

  private @Nullable WriteAheadLog log;

  /** Serializable transactions run one after another, because H2 has only snapshot isolation. */
  private @Nullable H2Session serializable;

  /** How often H2 has started the statement in {@link #execute}. */
  private int attempts = NOT_COUNTING;

  /** Creates an in-memory database of this name, and repeats the records of its log. */
  Database(String name, List<String> records) throws SQLException {
    url = "jdbc:h2:mem:" + name + OPTIONS;
    initialRecords = new ArrayList<>(records);
    // This session stays open, and so keeps the database in memory.
    H2Session owner = connect();
    SqlFunctions.install(owner);
    owner.execute("set referential_integrity false");
    for (String record : records) {
      owner.execute(record);
      owner.jdbc().commit();
      if (record.startsWith(DEFINITION)) {
        DefaultNames.assign(owner);
      }
    }
    owner.execute("set referential_integrity true");
    owner.internal().getDatabase().setEventListener(attemptCounter());
  }

  /**
   * H2 repeats a statement that meets an uncommitted key, in a busy loop and without undoing its
   * first rows, until the lock timeout. Letting the timeout pass ends that loop.
   */
  private DatabaseEventListener attemptCounter() {
    return new DatabaseEventListener() {
      @Override
      public void setProgress(int state, String name, long current, long last) {
        if (state == STATE_STATEMENT_START && attempts != NOT_COUNTING && ++attempts > 1) {
          LockSupport.parkNanos(2_000_000);
        }
      }
    };
  }

  /** Makes everything so far durable at once, and each later commit by itself. */
  synchronized void startLogging(Path file) throws IOException {
    log = WriteAheadLog.create(file, initialRecords);
    initialRecords.clear();
  }

  synchronized H2Session connect() throws SQLException {
    return new H2Session(new JdbcConnection(url, new Properties(), "postgres", "", false));
  }

  /** Runs a call that takes no locks. */
  synchronized <T> T call(Call<T> call) throws SqlError {
    try {
      return call.run();
    } catch (SQLException e) {
      throw SqlError.of(e);
    }
  }

  /** Starts the session's transaction in H2, unless it has one. */
  synchronized void begin(H2Session session, String isolation, LockWaitPolicy waitPolicy)
      throws SqlError {
    if (inTransaction.contains(session)) {
      return;
    }
    if (isolation.equals("serializable")) {
      long start = System.nanoTime();
      while (serializable != null) {
        await(session, List.of(serializable), start, waitPolicy);
      }
      serializable = session;
    }
    inTransaction.add(session);
    session
        .internal()
        .setIsolationLevel(
            isolation.startsWith("read ")
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.SNAPSHOT);
  }

  /** Executes a query or a change of rows. If it fails, it has had no effect. */
  synchronized Result execute(H2Session session, Call<Result> statement, LockWaitPolicy waitPolicy)
      throws SqlError {
    long start = System.nanoTime();
    while (true) {
      inTransaction.forEach(H2Session::clearRollbackMark);
      SessionLocal.Savepoint before = session.internal().setSavepoint();
      List<H2Session> holders;
      attempts = 0;
      try {
        Result result = statement.run();
        holders = stopCounting() > 1 ? possibleHolders(session, null) : foreignKeyHolders(session);
        if (holders.isEmpty()) {
          return result;
        }
      } catch (SQLException e) {
        if (stopCounting() <= 1 && !isLockConflict(e)) {
          session.internal().rollbackTo(before);
          throw SqlError.of(e);
        }
        holders = possibleHolders(session, e);
      }
      session.internal().rollbackTo(before);
      await(session, holders, start, waitPolicy);
    }
  }

  private int stopCounting() {
    int count = attempts;
    attempts = NOT_COUNTING;
    return count;
  }

  /** Changes the schema. The session must have no uncommitted changes, which H2 would commit. */
  void define(H2Session session, String sql, LockWaitPolicy waitPolicy) throws SqlError {
    synchronized (this) {
      long start = System.nanoTime();
      while (true) {
        try {
          session.execute(sql);
          break;
        } catch (SQLException e) {
          if (!isLockConflict(e)) {
            throw SqlError.of(e);
          }
          await(session, possibleHolders(session, e), start, waitPolicy);
        }
      }
      DefaultNames.assign(session);
      recorder.forgetSequences();
      append(DEFINITION + "\"" + session.internal().getCurrentSchemaName() + "\";\n" + sql);
    }
    sync();
  }

  void commit(H2Session session) throws SqlError {
    String record;
    synchronized (this) {
      if (!inTransaction.contains(session)) {
        return;
      }
      record = call(() -> recorder.record(session));
      if (!record.isEmpty()) {
        append(record);
      }
    }
    if (!record.isEmpty()) {
      sync();
    }
    synchronized (this) {
      session.internal().commit(false);
      end(session);
    }
  }

  synchronized void rollback(H2Session session) {
    session.internal().rollback();
    end(session);
  }

  synchronized void close(H2Session session) {
    rollback(session);
    session.internal().close();
  }

  /** Wakes the sessions that may have waited for locks that this one has released. */
  synchronized void released(H2Session session) {
    waits.release(session);
    notifyAll();
  }

  /** Lets waiting statements see that they have been canceled. */
  synchronized void wakeAll() {
    notifyAll();
  }

  private void end(H2Session session) {
    inTransaction.remove(session);
    if (serializable == session) {
      serializable = null;
    }
    released(session);
  }

  private void append(String record) {
    if (log == null) {
      initialRecords.add(record);
    } else {
      log.append(record);
    }
  }

  private void sync() {
    if (log != null) {
      log.sync();
    }
  }

  private static boolean isLockConflict(SQLException e) {
    return e.getErrorCode() == ErrorCode.LOCK_TIMEOUT_1
        || e.getErrorCode() == ErrorCode.CONCURRENT_UPDATE_1;
  }

  private List<H2Session> possibleHolders(H2Session waiter, @Nullable Throwable conflict) {
    // A transaction that has only read would keep a deadlock from being detected.
    List<H2Session> others =
        inTransaction.stream().filter(each -> each != waiter && each.holdsLocks()).toList();
    for (Throwable cause = conflict; cause != null; cause = cause.getCause()) {
      Matcher holder = HOLDER.matcher(String.valueOf(cause.getMessage()));
      if (holder.find()) {
        int id = Integer.parseInt(holder.group(1));
        return others.stream()
            .filter(each -> each.internal().hasPendingTransaction())
            .filter(each -> each.internal().getTransaction().getId() == id)
            .toList();
      }
    }
    return others;
  }

  private List<H2Session> foreignKeyHolders(H2Session session) throws SQLException {
    List<H2Session> writers =
        inTransaction.stream().filter(each -> each.internal().hasPendingTransaction()).toList();
    if (writers.size() > 1 && writers.contains(session)) {
      ForeignKeyUse own = ForeignKeyUse.of(session);
      for (H2Session other : writers) {
        if (other != session && !own.isEmpty() && own.conflictsWith(ForeignKeyUse.of(other))) {
          return List.of(other);
        }
      }
    }
    return List.of();
  }

  private void await(
      H2Session waiter, List<H2Session> holders, long startNanos, LockWaitPolicy waitPolicy)
      throws SqlError {
    if (holders.isEmpty()) {
      throw new SqlError(SqlError.INTERNAL_ERROR, "H2 reported a lock that nobody holds");
    }
    waits.add(waiter, holders);
    try {
      while (waits.isWaiting(waiter)) {
        long waitedMillis = (System.nanoTime() - startNanos) / 1_000_000;
        long remainingMillis = waitPolicy.remainingMillis(waitedMillis);
        if (waitedMillis >= DEADLOCK_TIMEOUT_MILLIS && waits.isDeadlocked(waiter)) {
          throw new SqlError("40P01", "deadlock detected");
        }
        wait(
            Math.min(
                remainingMillis, DEADLOCK_TIMEOUT_MILLIS - waitedMillis % DEADLOCK_TIMEOUT_MILLIS));
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("nothing interrupts a session", e);
    } finally {
      waits.remove(waiter);
    }
  }
}
