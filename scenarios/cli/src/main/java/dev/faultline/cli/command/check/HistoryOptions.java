package dev.faultline.cli.command.check;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.histories.EventOrder;
import dev.faultline.histories.HistoryFormat;
import dev.faultline.histories.HistoryReader;
import dev.faultline.isolation.VersionOrderAssumption;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.VirtualTimeConverter;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.tree.SpellingSuggester;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code check} that say how to read a history and what to demand of it. */
final class HistoryOptions {
  /** Only a comma before a word separates, so that a lone comma is refused as an unknown word. */
  private static final String SEPARATOR = ",(?=[^,])";

  private static final String ALL = "all";

  @Option(
      names = "--model",
      required = true,
      paramLabel = "MODEL",
      description =
          "the data type: register, cas-register, multi-register, mutex, kv, queue,"
              + " unordered-queue, set, counter, list-append, rw-register, bank, the service of a"
              + " run such as decision, or your own from --classpath")
  private String model;

  @Option(
      names = "--consistency",
      split = SEPARATOR,
      splitSynopsisLabel = ",",
      paramLabel = "C",
      description =
          "the consistency models or isolation levels to check, from the lists below, or all, which"
              + " finds the strongest that hold (default: the strongest for the data type)")
  private List<String> consistency = new ArrayList<>();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "faultline, jepsen-json, jepsen-edn, jepsen-text or etcd-log (default: detected)")
  private @Nullable String format;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description = "the initial value, in EDN, such as 0, nil or {:x 0}")
  private @Nullable String initial;

  @Option(
      names = "--independent",
      description = "reads values as the [key value] pairs of jepsen.independent")
  private boolean independent;

  @Option(
      names = "--completions-only",
      description = "reads a history without invocations; all operations count as concurrent")
  private boolean completionsOnly;

  @Option(
      names = "--order",
      paramLabel = "ORDER",
      description =
          "what orders the events: lines, time or index (default: lines, but undecided if a field"
              + " contradicts them and changes the verdict)")
  private @Nullable String order;

  @Option(
      names = "--assume",
      split = SEPARATOR,
      splitSynopsisLabel = ",",
      paramLabel = "A",
      description =
          "for rw-register, what orders the versions of a key: wfr-keys, sequential-keys or"
              + " linearizable-keys")
  private List<String> assume = new ArrayList<>();

  @Option(
      names = "--total-amount",
      paramLabel = "N",
      description = "for bank, the sum of all balances (default: guessed from the reads)")
  private @Nullable Long totalAmount;

  @Option(
      names = "--accounts",
      split = SEPARATOR,
      splitSynopsisLabel = ",",
      paramLabel = "ID",
      description = "for bank, all accounts, such as 0,1,2 (default: guessed from the history)")
  private List<String> accounts = new ArrayList<>();

  @Option(names = "--negative-balances", description = "for bank, allows negative balances")
  private boolean negativeBalances;

  @Option(
      names = "--exhaustive",
      description =
          "for transactions, is undecided if the search for a version order reaches its limit"
              + " (default: the verdict of Elle's inference, with a warning)")
  private boolean exhaustive;

  @Option(
      names = "--jepsen-compatible",
      description =
          "gives the verdicts of Elle and Knossos, which pass some violations, such as a lost"
              + " value that is read as nil")
  private boolean jepsenCompatible;

  @Option(
      names = "--strict",
      description = "makes a pass with a warning undecided, such as one that rests on a guess")
  private boolean strict;

  @Option(
      names = "--max-steps",
      paramLabel = "N",
      description =
          "the limit of a search, beyond which the verdict is undecided; for transactions, see"
              + " --exhaustive")
  private @Nullable Long maxSteps;

  @Option(
      names = "--settle-time",
      paramLabel = "TIME",
      converter = VirtualTimeConverter.class,
      description = "for eventual, how long after the last write all reads must agree, such as 2s")
  private @Nullable Duration settleTime;

  @Option(
      names = {"--classpath", "-cp"},
      paramLabel = "PATH",
      description = "jars and folders with your own models; DIR/* stands for all jars in DIR")
  private @Nullable String classPath;

  @Spec private CommandSpec spec;

  /** Returns these options as they were given. */
  List<String> arguments() {
    List<String> words = new ArrayList<>();
    for (OptionSpec option : spec.options()) {
      for (String value : option.originalStringValues()) {
        boolean isFlag = option.arity().max() == 0;
        if (!isFlag) {
          words.addAll(List.of(option.longestName(), value));
        } else if (Boolean.TRUE.equals(option.getValue())) {
          words.add(option.longestName());
        }
      }
    }
    return words;
  }

  String model() {
    return model;
  }

  List<VersionOrderAssumption> assumptions() {
    List<VersionOrderAssumption> all = List.of(VersionOrderAssumption.values());
    return assume.stream()
        .map(word -> oneOf("--assume", word, all, VersionOrderAssumption::key))
        .distinct()
        .toList();
  }

  /** Returns the models to check, given those that the data type offers, the strongest first. */
  List<ConsistencyModel> consistency(List<ConsistencyModel> offered) {
    if (consistency.isEmpty()) {
      return List.of(offered.getFirst());
    }
    List<String> words =
        Stream.concat(offered.stream().map(ConsistencyModel::key), Stream.of(ALL)).toList();
    List<ConsistencyModel> named =
        consistency.stream()
            .map(word -> ConsistencyModel.named(word).map(ConsistencyModel::key).orElse(word))
            .map(word -> oneOf("--consistency for " + model, word, words, Function.identity()))
            .flatMap(word -> ConsistencyModel.named(word).stream())
            .distinct()
            .toList();
    return allModels() ? offered : named;
  }

  boolean allModels() {
    return consistency.contains(ALL);
  }

  HistoryReader reader() {
    ClassLoader loader =
        classPath == null ? getClass().getClassLoader() : ClassPathOption.loader(classPath);
    try {
      return withSearch(withBank(withSyntax(HistoryReader.of(model, loader))));
    } catch (IllegalArgumentException e) {
      throw new ScenarioException("faultline: " + e.getMessage());
    }
  }

  private HistoryReader withSyntax(HistoryReader reader) {
    if (format != null) {
      reader =
          reader.withFormat(
              oneOf("--format", format, List.of(HistoryFormat.values()), HistoryFormat::key));
    }
    if (order != null) {
      reader =
          reader.withOrder(oneOf("--order", order, List.of(EventOrder.values()), EventOrder::key));
    }
    if (independent) {
      reader = reader.independent();
    }
    if (completionsOnly) {
      reader = reader.completionsOnly();
    }
    return initial == null ? reader : reader.withInitial(initial);
  }

  private HistoryReader withBank(HistoryReader reader) {
    if (totalAmount != null) {
      reader = reader.withTotalAmount(totalAmount);
    }
    if (!accounts.isEmpty()) {
      // A keyword equals the string of its name.
      reader =
          reader.withAccounts(
              accounts.stream().map(each -> each.strip().replaceFirst("^:", "")).toList());
    }
    return negativeBalances ? reader.allowingNegativeBalances() : reader;
  }

  private HistoryReader withSearch(HistoryReader reader) {
    if (!assume.isEmpty()) {
      reader = reader.assuming(EnumSet.copyOf(assumptions()));
    }
    if (settleTime != null) {
      if (!allModels() && !consistency.contains(ConsistencyModel.EVENTUAL.key())) {
        throw new ScenarioException("faultline: --settle-time needs --consistency eventual");
      }
      reader = reader.withSettleTime(settleTime);
    }
    if (strict) {
      reader = reader.strict();
    }
    if (exhaustive) {
      reader = reader.exhaustive();
    }
    if (jepsenCompatible) {
      reader = reader.jepsenCompatible();
    }
    return maxSteps == null ? reader : reader.withMaxSteps(maxSteps);
  }

  private static <T> T oneOf(String option, String word, List<T> choices, Function<T, String> key) {
    List<String> words = choices.stream().map(key).toList();
    if (words.contains(word)) {
      return choices.get(words.indexOf(word));
    }
    String hint = SpellingSuggester.hint(word, words);
    throw new ScenarioException(
        "faultline: "
            + option
            + ": there is no '"
            + word
            + "'"
            + (hint.isEmpty() ? "; expected " + String.join(", ", words) : hint));
  }
}
