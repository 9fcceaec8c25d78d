package dev.faultline.family.programs.traffic;

import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A statement or request, which gets its answer later in the run. Times are in nanoseconds. */
public final class Exchange {
  /** A server that takes less has answered at once. */
  private static final long MIN_WAIT = TimeUnit.MILLISECONDS.toNanos(10);

  /** Matches a word with a digit, such as an id or a part of a time. */
  private static final Pattern VARYING = Pattern.compile("\\b[a-zA-Z_]*+\\d[\\w.]*+");

  private final NodeId client;
  private final NodeId server;
  private final long sent;
  private final String name;
  private final String request;
  private final boolean isRoutine;
  private final LockWaitTime lockWait = new LockWaitTime();
  private long arrived = Long.MAX_VALUE;
  private @Nullable String answer;
  private String answerName = "";
  private boolean isError;
  private long waited;
  private @Nullable Transaction transaction;
  private boolean hasReachedClient;

  /** When the client closed the connection, if it was still waiting for the answer then. */
  private OptionalLong abandoned = OptionalLong.empty();

  /**
   * @param name a few words, such as {@code "UPDATE orders"}
   * @param isRoutine whether it only prepares other requests, as a login or BEGIN does
   */
  Exchange(
      NodeId client, NodeId server, long sent, String name, String request, boolean isRoutine) {
    this.client = client;
    this.server = server;
    this.sent = sent;
    this.name = name;
    this.request = request;
    this.isRoutine = isRoutine;
  }

  /** Notes that the server has received a part of the request. */
  void arrived(long time) {
    arrived = time;
  }

  /** The wait leaves out the network, and the time behind earlier requests of a pipeline. */
  void answered(String shortForm, String text, boolean failed, long previousAnswer, long time) {
    answerName = shortForm;
    answer = text;
    isError = failed;
    waited = Math.max(0, time - Math.max(arrived, previousAnswer));
    lockWait.end(time);
  }

  /** Notes that the client has received a part of the answer. */
  void answerArrived() {
    hasReachedClient = isAnswered();
  }

  boolean hasReachedClient() {
    return hasReachedClient;
  }

  /** A client that ends its stream with the request may still read the answer. */
  void clientClosed(long time) {
    if (!hasReachedClient && time - sent >= MIN_WAIT) {
      abandoned = OptionalLong.of(time);
    }
  }

  /** Returns whether the client closed the connection while it waited for the answer. */
  public boolean isAbandoned() {
    return abandoned.isPresent();
  }

  /** Returns this request or the commit of its transaction, if the client abandoned it. */
  private Optional<Exchange> abandonedRequest() {
    return isAbandoned()
        ? Optional.of(this)
        : Optional.ofNullable(transaction).flatMap(Transaction::abandonedCommit);
  }

  private String abandonment() {
    String closed =
        client + " closed the connection at " + NumberFormats.moment(abandoned.orElseThrow());
    return isAnswered() ? ", but " + closed + ", before it learned of that" : "; " + closed;
  }

  LockWaitTime lockWait() {
    return lockWait;
  }

  void joins(Transaction current) {
    if (transaction == null) {
      transaction = current;
    }
  }

  public NodeId client() {
    return client;
  }

  public NodeId server() {
    return server;
  }

  public long sent() {
    return sent;
  }

  String name() {
    return name;
  }

  public String request() {
    return request;
  }

  public boolean isRoutine() {
    return isRoutine;
  }

  /** Returns whether it is a SELECT, an HTTP GET, or a common read of Redis. */
  public boolean isRead() {
    return name.matches(
        "SELECT.*|HTTP (?:GET|HEAD)|H?M?GET|HGETALL|EXISTS|P?TTL|SMEMBERS|[LZ]RANGE|ZSCORE|WATCH");
  }

  /** Returns false if the change is known to be rolled back. */
  public boolean hasChangedRows() {
    return name.matches("(INSERT|UPDATE|DELETE|MERGE)\\b.*")
        && !isError
        && answerName.matches("[1-9].*")
        && (transaction == null || !transaction.isUndone());
  }

  public boolean hasFailed() {
    return isError;
  }

  public boolean isAnswered() {
    return answer != null;
  }

  /** Returns how long the server took to answer. */
  public long waited() {
    return waited;
  }

  /** Returns a key that is equal for requests that differ only in numbers and ended alike. */
  public Object kind() {
    return List.of(
        server,
        name,
        VARYING.matcher(request).replaceAll("#"),
        answerName,
        abandonedRequest().isPresent(),
        transaction == null ? Transaction.State.IMPLICIT : transaction.state());
  }

  String outcome() {
    return answer == null ? "no answer" + lockWaitClause() : answer + delay();
  }

  private String delay() {
    if (lockWait.explains(waited, MIN_WAIT)) {
      return " after a lock wait of " + NumberFormats.duration(lockWait.total());
    }
    return (waited < MIN_WAIT ? "" : " after " + NumberFormats.duration(waited)) + lockWaitClause();
  }

  String lockWaitClause() {
    return lockWait.clause(isAnswered());
  }

  /** Returns the request and all that became of it, short enough for a sentence. */
  public String describe() {
    return ShownText.shortened(request, ShownText.MAX_IN_SENTENCE)
        + " -> "
        + ShownText.shortened(outcome(), ShownText.MAX_IN_SENTENCE)
        + (transaction == null || isError ? "" : transaction.clause())
        + abandonedRequest().map(Exchange::abandonment).orElse("");
  }
}
