package dev.faultline.reports.story;

import dev.faultline.check.Anomaly;
import dev.faultline.check.Model;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExchangeWords.Detail;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.reports.story.Story.Bar;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The story of clients who saw what no single copy of the service could have shown them: their
 * operations, the writes whose values they saw, the messages of each, and who led meanwhile.
 */
final class ContradictingOperations {
  private static final String REASON =
      "Clients rely on the system to behave as one copy that does one thing at a time."
          + " No order of these operations explains what they saw.";

  /** Other operations on the same thing that are shown beside the contradicting ones. */
  private static final int MOST_OTHERS = 8;

  private final Account account;
  private final Recording recording;
  private final Violation violation;
  private final List<Operation> culprits;

  /** The culprits and the writes that they saw, in the order in which they began. */
  private final List<Operation> told;

  /** Virtual nanoseconds. */
  private final long from;

  private final long to;

  ContradictingOperations(Account account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.culprits = violation.anomaly().map(Anomaly::operations).orElse(violation.operations());
    this.told =
        Stream.concat(culprits.stream(), culprits.stream().flatMap(each -> source(each).stream()))
            .distinct()
            .sorted(Comparator.comparingLong(Operation::invoked).thenComparingLong(Operation::id))
            .toList();
    this.from = told.getFirst().invoked();
    this.to = culprits.stream().mapToLong(ContradictingOperations::lastKnown).max().orElseThrow();
  }

  /** The timeout of an operation may be long after all that matters. */
  private static long lastKnown(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown
        ? operation.invoked()
        : operation.completed();
  }

  Story story() {
    SortedSet<String> values = new TreeSet<>();
    told.forEach(operation -> values.addAll(Values.of(operation)));
    Sendings sendings = new Sendings(recording, from, to);
    List<Exchange> exchanges = exchanges(sendings);
    List<Reported> leaders = leaders();
    SortedSet<Long> events = new TreeSet<>();
    exchanges.forEach(exchange -> exchange.steps().forEach(step -> events.add(step.event())));
    leaders.forEach(fact -> events.add(fact.event()));
    Cast cast = new Cast(account, events);
    events.stream()
        .flatMap(event -> sendings.of(event).stream())
        .filter(sending -> sendings.loss(sending).isPresent())
        .map(Sending::to)
        .filter(account.system()::contains)
        .forEach(cast::add);
    Impact impact = new Impact(account, cast.nodes(), from, 0, to);
    return new Story(
        Story.Opening.OPERATIONS,
        Headline.of(violation.headline()),
        REASON,
        "",
        steps(new ExchangeWords(account, sendings, exchanges, values), leaders, impact),
        Picture.of(events, cast.lanes(impact.faults()), impact.faults()).with(bars(), List.of()));
  }

  private List<Exchange> exchanges(Sendings sendings) {
    long until =
        culprits.stream()
            .mapToLong(each ->
                each.outcome() instanceof Outcome.Unknown
                    ? recording.beginning(each.id())
                    : recording.ending(each.id()))
            .max()
            .orElseThrow();
    List<Exchange> exchanges = new ArrayList<>();
    for (Operation operation : told) {
      Exchange exchange = new Exchange(recording, sendings, operation, until);
      SortedSet<String> written = Values.in(operation.operation());
      if (!written.isEmpty()) {
        exchange.addDeliveries(
            step -> !Collections.disjoint(written, Values.in(step.content())), until);
      }
      exchanges.add(exchange);
    }
    return exchanges;
  }

  /** A whole level of detail is left out at a time: single messages would leave gaps. */
  private List<Story.Step> steps(ExchangeWords words, List<Reported> leaders, Impact impact) {
    Telling telling = new Telling();
    for (Detail detail : Detail.values()) {
      telling = words.tell(detail, culprits);
      for (Reported fact : leaders) {
        telling.fact(fact, Weight.LEADER);
      }
      impact.tell(telling);
      if (telling.size() <= Story.MOST_DETAILED_STEPS) {
        break;
      }
    }
    return telling.steps(Story.MOST_DETAILED_STEPS);
  }

  /** The latest operation that may have written what another one found. */
  private Optional<Operation> source(Operation reader) {
    return account.result().history().stream()
        .filter(each -> each.id() != reader.id() && each.invoked() <= reader.completed())
        .filter(each -> isAboutSame(each, reader) && mayHaveWritten(each, reader))
        .max(Comparator.comparingLong(Operation::invoked));
  }

  private boolean mayHaveWritten(Operation writer, Operation reader) {
    Model<Object, Object, Object> model = account.model().orElseThrow();
    Optional<Object> result = Account.result(reader);
    Optional<Object> found = result.flatMap(seen -> model.needs(reader.operation(), seen));
    if (found.isEmpty()) {
      return !Collections.disjoint(Values.in(result), Values.in(writer.operation()));
    }
    return switch (model.effect(writer.operation(), Account.result(writer))) {
      case Model.Effect.Nothing<Object> nothing -> false;
      case Model.Effect.Leaves<Object> leaves -> leaves.state().equals(found.get());
      case Model.Effect.MayLeave<Object> may -> may.state().equals(found.get());
      case Model.Effect.Varies<Object> varies ->
          culprits.stream().allMatch(this::isRead)
              && ((varies.mayLeave().test(found.get())
                      && varies.from().apply(found.get()).isPresent())
                  || !Collections.disjoint(Values.in(result), Values.in(writer.operation())));
    };
  }

  /** Of a value that many have added to, the last is of interest only if no write is a culprit. */
  private boolean isRead(Operation operation) {
    return account.model().orElseThrow().effect(operation.operation(), Account.result(operation))
        instanceof Model.Effect.Nothing;
  }

  private boolean isAboutSame(Operation one, Operation other) {
    return account
        .model()
        .filter(
            model -> model.partition(one.operation()).equals(model.partition(other.operation())))
        .isPresent();
  }

  /** Who became leader meanwhile, and who led when it began. */
  private List<Reported> leaders() {
    List<Reported> leaders = new ArrayList<>();
    for (Reported fact : recording.facts()) {
      if (fact.fact() instanceof Leadership && fact.time() <= to) {
        if (fact.time() < from) {
          leaders.clear();
        }
        leaders.add(fact);
      }
    }
    return leaders;
  }

  private List<Bar> bars() {
    Stream<Operation> others =
        account.result().history().stream()
            .filter(operation -> operation.completed() >= from && operation.invoked() <= to)
            .filter(operation ->
                isAboutSame(operation, culprits.getFirst()) && !told.contains(operation))
            .limit(MOST_OTHERS);
    return Stream.of(culprits.stream(), told.stream(), others)
        .flatMap(some -> some)
        .distinct()
        .map(operation -> new Bar(operation, culprits.contains(operation)))
        .toList();
  }
}
