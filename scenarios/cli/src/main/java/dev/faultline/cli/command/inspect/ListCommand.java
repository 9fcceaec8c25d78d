package dev.faultline.cli.command.inspect;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.execution.ModelScopes;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ScenarioFinder;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.search.ProtocolScenarios;
import dev.faultline.scenario.search.ScenarioSearch;
import dev.faultline.scenario.search.SearchConcept;
import dev.faultline.scenario.search.SearchConceptGroup;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code list} command: lists protocols, services, faults, checks or scenarios. */
@Command(
    name = "list",
    description = "Lists protocols, services, faults, checks or library scenarios.",
    exitCodeList = {
      "0:done",
      "4:nothing matched",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline list scenarios",
      "  faultline list scenarios raft",
      "  faultline list scenarios split brain",
      "  faultline list protocols",
      "  faultline list protocols raft"
    })
public final class ListCommand implements Callable<Integer> {
  private static final int MAX_QUERY_LENGTH = 200;

  private final CliEnvironment environment;

  @Parameters(
      index = "0",
      paramLabel = "protocols|services|faults|checks|scenarios",
      description = "what to list")
  private Category category;

  @Parameters(
      index = "1..*",
      paramLabel = "WORD",
      description =
          "for protocols, the names of those whose settings, invariants and flaws to print; for scenarios, words to search for, or a term in English or Chinese, such as 2PC")
  private List<String> words = new ArrayList<>();

  /** Not {@link VerbosityOptions}, because a list has no verdict for {@code --quiet} to print. */
  @Option(
      names = {"-v", "--verbose"},
      description = "describes every scenario, instead of printing a line for each protocol")
  private boolean verbose;

  @Spec private CommandSpec spec;

  @Mixin private ClassPathOption classPath;

  enum Category {
    PROTOCOLS,
    SERVICES,
    FAULTS,
    CHECKS,
    SCENARIOS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public ListCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    if (!words.isEmpty() && category != Category.PROTOCOLS) {
      return search(query());
    }
    Protocols protocols = classPath.protocols();
    if (category == Category.SCENARIOS
        && !verbose
        && !VerbosityOptions.isVerboseByDefault(environment.variables())) {
      return summarizeLibrary();
    }
    Rows rows = new Rows(environment.ink());
    switch (category) {
      case PROTOCOLS -> reportProtocols(protocols, rows);
      case SERVICES -> protocols.services().forEach(service -> report(service, rows));
      case FAULTS -> rows.rows(Glossary.faults());
      case CHECKS -> reportChecks(protocols, rows);
      case SCENARIOS -> rows.rows(scenarios());
    }
    environment.out().print(rows);
    if (category == Category.PROTOCOLS && words.isEmpty()) {
      String details = environment.quotedCommand() + " list protocols NAME";
      suggest(List.of("'" + details + "' prints settings, invariants and flaws."));
    }
    return rows.isEmpty() ? ExitCode.NOTHING_MATCHED : ExitCode.AS_EXPECTED;
  }

  private int summarizeLibrary() {
    Set<String> names = new ScenarioFinder(environment.library()).files().keySet();
    if (names.isEmpty()) {
      return ExitCode.NOTHING_MATCHED;
    }
    Rows rows = new Rows(environment.ink());
    LibraryListing.addSummaries(
        ProtocolScenarios.of(names, SearchConceptGroup.builtInConcepts()), rows);
    environment.out().print(rows);
    suggest(LibraryListing.nextSteps(environment.quotedCommand()));
    return ExitCode.AS_EXPECTED;
  }

  /** Prints to standard error, so that a pipe gets only the list. */
  private void suggest(List<String> nextSteps) {
    environment.out().flush();
    environment.err().println();
    nextSteps.forEach(environment.err()::println);
  }

  private String query() {
    if (category != Category.SCENARIOS) {
      throw new ParameterException(
          spec.commandLine(), "only scenarios can be searched, not " + category);
    }
    String query = String.join(" ", words).replaceAll("\\s+", " ");
    if (query.length() > MAX_QUERY_LENGTH) {
      throw new ParameterException(
          spec.commandLine(),
          "expected a query of at most " + MAX_QUERY_LENGTH + " characters, got " + query.length());
    }
    return query;
  }

  private int search(String query) {
    SequencedMap<String, String> descriptions = scenarios();
    ScenarioSearch search = new ScenarioSearch(descriptions, SearchConceptGroup.builtInConcepts());
    SequencedMap<String, String> found = new LinkedHashMap<>();
    search.find(query).forEach(name -> found.put(name, descriptions.getOrDefault(name, "")));
    if (found.isEmpty()) {
      String hint =
          search
              .suggestion(query)
              .map(near -> "did you mean '" + near + "'?")
              .orElse("docs/concepts.md lists the terms");
      environment.complain("faultline: no scenario matches '" + query + "'; " + hint);
      return ExitCode.NOTHING_MATCHED;
    }
    Rows rows = new Rows(environment.ink());
    search.concept(query).ifPresent(concept -> explain(concept, rows));
    environment.out().print(rows.rows(found));
    return ExitCode.AS_EXPECTED;
  }

  private void explain(SearchConcept concept, Rows rows) {
    rows.row("concept", concept.name() + ": " + concept.definition())
        .row("example", concept.example())
        .whole("", environment.quotedCommand() + " " + concept.command())
        .gap();
  }

  private void reportProtocols(Protocols protocols, Rows rows) {
    List<String> names = protocols.names();
    if (words.isEmpty()) {
      ProtocolListing.addSummaries(
          names.stream().<Protocol<?>>map(protocols::guarded).toList(), rows);
    }
    for (String name : words) {
      if (!names.contains(name)) {
        throw new ParameterException(
            spec.commandLine(),
            "there is no protocol '" + name + "'" + SpellingSuggester.hint(name, names));
      }
      ProtocolListing.addDetails(
          protocols.guarded(name), ModelScopes.of(protocols.require(name)), rows);
    }
  }

  private static void report(Service service, Rows rows) {
    rows.row(service.name(), service.about());
    for (Service.Kind kind : service.kinds()) {
      String fields =
          kind.fields().stream().map(Service.Field::name).collect(Collectors.joining(", "));
      rows.row("", kind.name() + "(" + fields + "): " + kind.about());
    }
  }

  private static void reportChecks(Protocols protocols, Rows rows) {
    rows.rows(Glossary.checks());
    for (Service service : protocols.services()) {
      List<String> models =
          ConsistencyCheckLookup.models(service).reversed().stream()
              .map(ConsistencyModel::key)
              .toList();
      if (models.size() > 1) {
        rows.row("for " + service.name(), String.join(", ", models));
      }
    }
    for (String protocol : protocols.names()) {
      List<String> rules = Glossary.rules(protocols.guarded(protocol));
      rows.row(protocol, "All of its rules:");
      rules.forEach(rule -> rows.row("", rule));
    }
  }

  /** Returns the description of each library scenario, by name. */
  private SequencedMap<String, String> scenarios() {
    SequencedMap<String, String> descriptions = new LinkedHashMap<>();
    new ScenarioFinder(environment.library())
        .files()
        .forEach((name, file) -> descriptions.put(name, about(file)));
    return descriptions;
  }

  private static String about(Path file) {
    try {
      return ScenarioLoader.about(file);
    } catch (ScenarioException e) {
      return "cannot be used: " + e.getMessage();
    }
  }
}
