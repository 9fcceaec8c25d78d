package dev.faultline.family.programs.traffic;

import dev.faultline.family.programs.traffic.Transaction.State;
import dev.faultline.program.wire.TrafficSecrets;
import dev.faultline.values.NumberFormats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Pairs the messages of a PostgreSQL server with the requests, which it answers in order. */
final class PostgresAnswers implements PostgresMessageReader.Listener {
  private static final Pattern ROW_COUNT = Pattern.compile("[A-Z]+(?: \\d+)? (\\d{1,18})");

  private final Transcript transcript;
  private final Map<String, Transaction> prepared;
  private final Deque<Expected> expected = new ArrayDeque<>();
  private final List<String> results = new ArrayList<>();
  private final Deque<Savepoint> savepoints = new ArrayDeque<>();
  private Transaction transaction = new Transaction();
  private long rows;
  private boolean hasFailed;

  /** Whether the client has ended the data of a COPY since its last Execute. */
  private boolean hasEndedCopyData;

  /** A released one has no name. What followed it is still undone with an earlier one. */
  private record Savepoint(String name, Transaction part) {}

  private sealed interface Expected {}

  /** An Execute has one result. Other requests have any number, up to ReadyForQuery. */
  private record Request(Exchange exchange, SqlStatement statement, boolean hasOneResult)
      implements Expected {}

  private record Types(Consumer<int[]> receiver) implements Expected {}

  private record Ready(boolean followsCopyData) implements Expected {}

  PostgresAnswers(Transcript transcript, Map<String, Transaction> prepared) {
    this.transcript = transcript;
    this.prepared = prepared;
  }

  void expectResult(Exchange exchange, SqlStatement statement) {
    hasEndedCopyData = false;
    expected.add(new Request(exchange, statement, true));
  }

  void expectResults(Exchange exchange, SqlStatement statement) {
    expected.add(new Request(exchange, statement, false));
    expectReady();
  }

  void expectTypes(Consumer<int[]> receiver) {
    expected.add(new Types(receiver));
  }

  void expectReady() {
    expected.add(new Ready(hasEndedCopyData));
  }

  void endCopyData() {
    hasEndedCopyData = true;
  }

  /**
   * The server holds its answers back until a Sync. BEGIN takes no lock, but it can be the name of
   * a simple query with further statements. SET rarely takes one, so it comes last.
   */
  List<Exchange> inProgress() {
    List<Exchange> open =
        expected.stream()
            .takeWhile(each -> !(each instanceof Ready))
            .flatMap(each ->
                each instanceof Request request ? Stream.of(request.exchange()) : Stream.empty())
            .limit(Transcript.MAX_LINES)
            .toList();
    int first = open.size() > 1 && open.getFirst().name().matches("BEGIN|START") ? 1 : 0;
    return open.stream()
        .skip(first)
        .sorted(Comparator.comparing(Exchange::isRoutine))
        .limit(2)
        .toList();
  }

  @Override
  public boolean message(char type, PostgresFields fields) {
    if (expected.peek() instanceof Request request) {
      transcript.continues(request.exchange());
    }
    switch (type) {
      case 'R' -> authentication(fields.int32());
      case 't' -> types(fields.numbers(4));
      case 'D' -> rows++;
      case 'C' -> result(completion(fields.text()));
      case 'I' -> result("ok");
      case 's' -> result(NumberFormats.count(rows, "row") + " so far");
      case 'G' -> beginCopyIn();
      case 'E' -> error(fields);
      case 'N' -> transcript.note("notice", report(fields).text());
      case 'A' -> notification(fields);
      case 'Z' -> ready(fields.code() == 'I');
      default -> {}
    }
    return true;
  }

  private void authentication(int method) {
    // 0 is success, and 12 the server's last message of SASL.
    if (method != 0 && method != 12) {
      transcript.note("login", "request for a password");
    }
  }

  private void types(int[] types) {
    if (expected.peek() instanceof Types(Consumer<int[]> receiver)) {
      expected.remove();
      receiver.accept(types);
    }
  }

  /** The server ignores a Sync between the Execute of a COPY and the end of its data. */
  private void beginCopyIn() {
    if (expected.peek() instanceof Request copy && copy.hasOneResult()) {
      expected.remove();
      while (expected.peek() instanceof Ready ready && !ready.followsCopyData()) {
        expected.remove();
      }
      expected.push(copy);
    }
  }

  private void notification(PostgresFields fields) {
    fields.int32(); // the sender's process
    transcript.note("notification", "notification on " + fields.text());
  }

  /** Returns the words for a command's tag, and follows the transaction. */
  private String completion(String tag) {
    Matcher count = ROW_COUNT.matcher(tag);
    if (tag.equals("BEGIN") || tag.equals("START TRANSACTION")) {
      transaction.enter(State.OPEN, transcript.now());
    } else if (tag.equals("COMMIT")) {
      transaction.commit(current().map(Request::exchange).orElse(null), transcript.now());
      endTransaction();
      return "committed";
    } else if (tag.equals("PREPARE TRANSACTION")) {
      transaction.enter(State.PREPARED, transcript.now());
      transactionId(tag).ifPresent(id -> prepared.put(id, transaction));
      endTransaction();
      return "prepared";
    } else if (tag.equals("COMMIT PREPARED")) {
      transactionId(tag)
          .map(prepared::remove)
          .ifPresent(ended -> ended.commit(current().orElseThrow().exchange(), transcript.now()));
      return "committed";
    } else if (tag.equals("ROLLBACK PREPARED")) {
      transactionId(tag)
          .map(prepared::remove)
          .ifPresent(ended -> ended.enter(State.ROLLED_BACK, transcript.now()));
      return "rolled back";
    } else if (tag.equals("ROLLBACK")) {
      savepoint(tag)
          .ifPresentOrElse(
              this::rollBackTo,
              () -> {
                transaction.enter(State.ROLLED_BACK, transcript.now());
                endTransaction();
              });
      return "rolled back";
    } else if (tag.equals("SAVEPOINT")) {
      savepoints.push(new Savepoint(savepoint(tag).orElse(""), transaction.part()));
    } else if (tag.equals("RELEASE")) {
      savepoint(tag).ifPresent(this::release);
    } else if (expected.peek() instanceof Request request) {
      request.exchange().joins(savepoints.isEmpty() ? transaction : savepoints.element().part());
    }
    return count.matches() ? NumberFormats.count(Long.parseLong(count.group(1)), "row") : "ok";
  }

  private Optional<String> savepoint(String command) {
    return current().flatMap(request -> request.statement().savepoint(command));
  }

  private Optional<String> transactionId(String command) {
    return current().flatMap(request -> request.statement().transactionId(command));
  }

  private Optional<Request> current() {
    return expected.peek() instanceof Request request ? Optional.of(request) : Optional.empty();
  }

  private void rollBackTo(String name) {
    while (!savepoints.isEmpty()) {
      Savepoint last = savepoints.pop();
      last.part().enter(State.UNDONE, transcript.now());
      if (last.name().equals(name)) {
        break;
      }
    }
    savepoints.push(new Savepoint(name, transaction.part()));
  }

  private void release(String name) {
    Deque<Savepoint> released = new ArrayDeque<>();
    for (boolean isFound = false; !isFound && !savepoints.isEmpty(); ) {
      Savepoint last = savepoints.pop();
      released.push(new Savepoint("", last.part()));
      isFound = last.name().equals(name);
    }
    if (!savepoints.isEmpty()) {
      released.forEach(savepoints::push);
    }
  }

  private void endTransaction() {
    transaction = new Transaction();
    savepoints.clear();
  }

  private void result(String words) {
    rows = 0;
    if (expected.peek() instanceof Request request) {
      if (request.hasOneResult()) {
        expected.remove();
        transcript.answer(request.exchange(), words, words, false);
      } else if (results.size() <= Transcript.MAX_LINES) {
        results.add(results.size() < Transcript.MAX_LINES ? words : "…");
      }
    }
  }

  private void error(PostgresFields fields) {
    hasFailed = true;
    // The server has not described a statement that it could not parse.
    while (expected.peek() instanceof Types) {
      expected.remove();
    }
    Report error = report(fields);
    if (expected.peek() instanceof Request request) {
      expected.remove();
      results.add(error.text());
      transcript.answer(request.exchange(), error.name(), String.join(", ", results), true);
      results.clear();
    } else {
      transcript.note(error.name(), error.text());
    }
  }

  /** An error or a notice. */
  private record Report(String name, String text) {}

  private Report report(PostgresFields fields) {
    Map<Character, String> parts = new HashMap<>();
    while (fields.hasMore()) {
      parts.put(fields.code(), fields.text());
    }
    String name = parts.getOrDefault('S', "ERROR") + " " + parts.getOrDefault('C', "");
    String message = parts.getOrDefault('M', "");
    // A message may quote the statement or a parameter. Those of a login (class 28) do not.
    boolean isSecret =
        (expected.peek() instanceof Request request && request.statement().isSecret())
            || (TrafficSecrets.areNamedIn(message) && !name.contains(" 28"));
    String shortName = ShownText.shortened(name.strip(), ShownText.MAX_PARAMETER);
    String shown = isSecret ? TrafficSecrets.MASK : message.replaceAll("\\s++", " ");
    return new Report(shortName, shortName + ": " + shown);
  }

  /** After an error, the server skips all requests up to the next Sync. */
  private void ready(boolean isIdle) {
    while (!expected.isEmpty() && !(expected.peek() instanceof Ready)) {
      if (expected.remove() instanceof Request request) {
        String last = results.isEmpty() ? (hasFailed ? "skipped" : "ok") : results.getLast();
        String all = results.isEmpty() ? last : String.join(", ", results);
        transcript.answer(request.exchange(), last, all, false);
      }
    }
    expected.poll();
    if (isIdle) {
      if (hasFailed) {
        transaction.enter(State.ROLLED_BACK, transcript.now());
      }
      endTransaction();
    } else if (transaction.state() == State.IMPLICIT) {
      // COMMIT AND CHAIN and ROLLBACK AND CHAIN begin a transaction, but their tags do not say so.
      transaction.enter(State.OPEN, transcript.now());
    }
    results.clear();
    rows = 0;
    hasFailed = false;
  }
}
