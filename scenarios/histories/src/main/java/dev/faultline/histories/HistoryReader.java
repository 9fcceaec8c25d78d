package dev.faultline.histories;

import dev.faultline.histories.syntax.EdnEntryReader;
import dev.faultline.histories.syntax.MalformedLineException;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.isolation.VersionOrderAssumption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Reads or records the histories of one data type. It is immutable.
 *
 * <pre>{@code
 * HistoryReport report = HistoryReader.of("cas-register").read(Path.of("history.edn")).check();
 * }</pre>
 *
 * <p>An unknown name, or an option that has no effect on the data type, is refused with an {@link
 * IllegalArgumentException}. Its message names the option as {@code faultline check} does.
 */
@API(status = API.Status.STABLE)
public final class HistoryReader {
  private final ModelNameResolver model;
  private final HistoryReaderOptions options;

  private HistoryReader(ModelNameResolver model, HistoryReaderOptions options) {
    this.model = model;
    this.options = options;
  }

  /** Returns a reader for one of the {@link #modelNames}, or for the class with this name. */
  public static HistoryReader of(String model) {
    return of(model, HistoryReader.class.getClassLoader());
  }

  /** Returns a reader for a model that is built in, or that the loader finds. */
  public static HistoryReader of(String model, ClassLoader loader) {
    return new HistoryReader(ModelNameResolver.find(model, loader), new HistoryReaderOptions());
  }

  /** Returns a reader for a data type of your own. */
  public static HistoryReader of(DataType type) {
    return new HistoryReader(ModelNameResolver.of(type), new HistoryReaderOptions());
  }

  /** Returns the names of the built-in models, the installed data types and checkable services. */
  public static List<String> modelNames(ClassLoader loader) {
    return ModelNameResolver.names(loader);
  }

  /** Returns a copy that expects this format instead of detecting one. */
  public HistoryReader withFormat(HistoryFormat format) {
    HistoryReaderOptions changed = options.copy();
    changed.format = format;
    return new HistoryReader(model, changed);
  }

  /** Returns a copy with the initial value of registers, keys or a counter, written in EDN. */
  public HistoryReader withInitial(String edn) {
    try {
      return with(
          HistoryReaderOptions.INITIAL,
          changed -> changed.initial = new EdnEntryReader().parse(edn, 1));
    } catch (MalformedLineException e) {
      throw new IllegalArgumentException(HistoryReaderOptions.INITIAL + ": " + e.getMessage(), e);
    }
  }

  /** Returns a copy that infers the version orders of {@code rw-register} from assumptions. */
  public HistoryReader assuming(Set<VersionOrderAssumption> assumptions) {
    return assumptions.equals(options.assumptions)
        ? this
        : with(
            HistoryReaderOptions.ASSUME, changed -> changed.assumptions = Set.copyOf(assumptions));
  }

  /**
   * Returns a copy that is undecided if the search for the version orders of transactions reaches
   * its limit. By default the verdict is then that of Elle's inference, with a warning.
   */
  public HistoryReader exhaustive() {
    return with(HistoryReaderOptions.EXHAUSTIVE, changed -> {});
  }

  /**
   * Returns a copy that gives the verdicts of Elle and Knossos, which pass some violations. Such a
   * pass has a warning.
   */
  public HistoryReader jepsenCompatible() {
    return with(HistoryReaderOptions.JEPSEN_COMPATIBLE, changed -> {});
  }

  /** Returns a copy for a bank whose balances add up to this amount, instead of a guessed one. */
  public HistoryReader withTotalAmount(long amount) {
    return with(
        HistoryReaderOptions.TOTAL_AMOUNT,
        changed -> changed.totalAmount = OptionalLong.of(amount));
  }

  /** Returns a copy for a bank with these accounts, which are compared as text. */
  public HistoryReader withAccounts(Collection<?> accounts) {
    ParsedValueHelpers.require(
        !accounts.isEmpty(), HistoryReaderOptions.ACCOUNTS + ": expected at least one account");
    Set<String> names = accounts.stream().map(String::valueOf).collect(Collectors.toSet());
    return with(HistoryReaderOptions.ACCOUNTS, changed -> changed.accounts = Optional.of(names));
  }

  /** Returns a copy for a bank whose accounts may be overdrawn. */
  public HistoryReader allowingNegativeBalances() {
    return with(HistoryReaderOptions.NEGATIVE_BALANCES, changed -> {});
  }

  /** Returns a copy for which a pass with a warning, of reading or of checking, is undecided. */
  public HistoryReader strict() {
    return with(HistoryReaderOptions.STRICT, changed -> {});
  }

  /** Returns a copy whose searches are undecided after this many steps. */
  public HistoryReader withMaxSteps(long maxSteps) {
    ParsedValueHelpers.require(
        maxSteps > 0, HistoryReaderOptions.MAX_STEPS + ": expected at least 1, got " + maxSteps);
    return with(HistoryReaderOptions.MAX_STEPS, changed -> changed.maxSteps = maxSteps);
  }

  /** Returns a copy for which eventual consistency means convergence this long after a write. */
  public HistoryReader withSettleTime(Duration time) {
    ParsedValueHelpers.require(
        !time.isNegative(),
        HistoryReaderOptions.SETTLE_TIME + ": expected at least 0, got " + time);
    return with(HistoryReaderOptions.SETTLE_TIME, changed -> changed.settleTime = time);
  }

  /** Returns a copy that takes every value as a {@code [key value]} tuple, and checks each key. */
  public HistoryReader independent() {
    return with(HistoryReaderOptions.INDEPENDENT, changed -> {});
  }

  /** Returns a copy for files without invocations, whose operations all count as concurrent. */
  public HistoryReader completionsOnly() {
    return with(HistoryReaderOptions.COMPLETIONS_ONLY, changed -> {});
  }

  /**
   * Returns a copy for which this order of the events counts. By default, a history whose times or
   * indexes contradict its lines is undecided unless all of these orders give the same verdict.
   */
  public HistoryReader withOrder(EventOrder order) {
    return with(HistoryReaderOptions.ORDER, changed -> changed.order = order);
  }

  /**
   * Reads a file.
   *
   * @throws HistoryInputException if it is missing, malformed, too large, or outside the model
   */
  public RecordedHistory read(Path file) {
    return HistoryFileReader.read(file, model, options);
  }

  /** Starts to record a history in memory. */
  public HistoryRecorder recorder() {
    options.refuse("a recorder", HistoryReaderOptions.COMPLETIONS_ONLY, HistoryReaderOptions.ORDER);
    ParsedValueHelpers.require(
        options.format == null, "--format has no effect on a HistoryRecorder");
    return new HistoryRecorder(new JepsenHistoryBuilder(model, options));
  }

  private HistoryReader with(String option, Consumer<HistoryReaderOptions> change) {
    HistoryReaderOptions changed = options.copy();
    changed.given.add(option);
    change.accept(changed);
    ParsedValueHelpers.require(
        !(changed.has(HistoryReaderOptions.EXHAUSTIVE)
            && changed.has(HistoryReaderOptions.JEPSEN_COMPATIBLE)),
        "--exhaustive contradicts --jepsen-compatible, which gives the verdict of Elle's"
            + " inference; use one of them");
    if (changed.has(HistoryReaderOptions.COMPLETIONS_ONLY)) {
      changed.refuse("a history without invocations", HistoryReaderOptions.ORDER);
    }
    // Refuses the option now, and not after a long file has been read.
    model.validate(changed);
    return new HistoryReader(model, changed);
  }
}
