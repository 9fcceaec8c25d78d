package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a history from Jepsen's events. */
final class JepsenHistoryBuilder implements HistoryBuilder {
  private record Held(Event event, long line) {}

  private final HistoryParseWarnings warnings = new HistoryParseWarnings();
  private final InvocationCompletionMatcher pairing = new InvocationCompletionMatcher(warnings);
  private final String model;
  private final HistoryReaderOptions options;
  private final boolean completionsOnly;

  /** Events that wait until it is clear whether values have keys, or for all other invocations. */
  private final List<Held> held = new ArrayList<>();

  private JepsenOperationDecoder decoder;
  private boolean detectingKeys;
  private @Nullable Object firstKey;

  JepsenHistoryBuilder(ModelNameResolver model, HistoryReaderOptions options) {
    this.model = model.name();
    this.options = options;
    completionsOnly = options.has(HistoryReaderOptions.COMPLETIONS_ONLY);
    decoder = model.decoder(options, warnings);
    if (options.has(HistoryReaderOptions.INDEPENDENT)) {
      decoder = new JepsenIndependentKeyDecoder(decoder);
    } else {
      detectingKeys =
          options.format != null && !completionsOnly && !(decoder instanceof UserDataTypeDecoder);
    }
  }

  @Override
  public void accept(@Nullable Object entry, long line) {
    HistoryBuilder.atLine(
        line,
        () ->
            JepsenEventParser.parse(entry, !completionsOnly).ifPresent(event -> add(event, line)));
  }

  boolean hasCustomType() {
    return (decoder instanceof JepsenIndependentKeyDecoder keyed ? keyed.values() : decoder)
        instanceof UserDataTypeDecoder;
  }

  void add(Event event, long line) {
    requireOneObject(event);
    if (completionsOnly) {
      addWithInvocation(event, line);
    } else if (detectingKeys) {
      held.add(new Held(event, line));
      detectKeys(event);
    } else {
      pairing.add(event, line, decoder);
    }
  }

  /** Operations on several keys would contradict each other if they were taken for one object. */
  private void requireOneObject(Event event) {
    Object key = event.fields().get("key");
    if (firstKey == null) {
      firstKey = key;
    } else if (key != null && !key.equals(firstKey) && !decoder.hasKeys()) {
      throw new IllegalArgumentException(
          "expected one key for the model "
              + model
              + ", got "
              + ParsedValueHelpers.show(firstKey)
              + " and "
              + ParsedValueHelpers.show(key)
              + "; use --model kv, or [key value] tuples as values");
    }
  }

  private void addWithInvocation(Event event, long line) {
    ParsedValueHelpers.require(
        event.type() != Event.Type.INVOKE, "expected no invocation with --completions-only");
    Map<@Nullable Object, @Nullable Object> fields = new LinkedHashMap<>(event.fields());
    fields.remove("time");
    fields.remove("index");
    long process = held.size();
    pairing.add(new Event(process, Event.Type.INVOKE, event.function(), fields), line, decoder);
    held.add(new Held(new Event(process, event.type(), event.function(), fields), line));
    warnings.add(
        "without invocations, all operations count as concurrent, each in a process of its own");
  }

  private void detectKeys(Event event) {
    if (event.type() != Event.Type.INVOKE && held.size() > 1) {
      return;
    }
    if (!JepsenIndependentKeyDecoder.hasTuple(event)) {
      release();
    } else if (JepsenIndependentKeyDecoder.needsKey(event)) {
      warnings.add(
          "guessed that values are the [key value] tuples of jepsen.independent; each key is checked separately");
      decoder = new JepsenIndependentKeyDecoder(decoder);
      release();
    }
  }

  private void release() {
    detectingKeys = false;
    for (Held each : held) {
      HistoryBuilder.atLine(each.line(), () -> pairing.add(each.event(), each.line(), decoder));
    }
    held.clear();
  }

  @Override
  public RecordedHistory build(String source) {
    release();
    OperationsWithLineNumbers operations = pairing.operations(options.order);
    boolean isOrderOpen = !options.has(HistoryReaderOptions.ORDER);
    if (isOrderOpen) {
      pairing.warnOfIgnoredFields();
    }
    ParsedValueHelpers.require(
        operations.hasRealTimes() || options.settleTime.isZero(),
        "a --settle-time above 0 needs a time on every event, in the order of the file or with --order time");
    HistorySpecification specification = decoder.specification().configure(options, model);
    return new RecordedHistory(
        source,
        options,
        operations,
        // Knossos and Elle go by the lines.
        isOrderOpen && !options.has(HistoryReaderOptions.JEPSEN_COMPATIBLE)
            ? pairing.conflicts()
            : List.of(),
        specification,
        decoder instanceof JepsenIndependentKeyDecoder,
        decoder.nilReads(),
        Stream.concat(warnings.toList().stream(), pairing.openOperations().stream()).toList());
  }
}
