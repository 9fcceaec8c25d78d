package dev.faultline.cli;

import dev.faultline.scenario.ScenarioOptionsPlugin;
import dev.faultline.scenario.file.SecretExtractor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Replaces the secrets in a program's command line, as options such as {@code --bin} and {@code
 * --arg} give it, by references.
 */
record ProgramSecretMasker(ScenarioOptionsPlugin family, SecretExtractor extractor) {
  /**
   * A value among the arguments of a command.
   *
   * @param option the long name of its option; empty for a positional argument
   * @param prefix what precedes it in the same argument, such as {@code --bin=}
   */
  private record Value(int index, String option, String prefix, String text) {
    void replace(String other, List<String> arguments) {
      arguments.set(index, prefix + other);
    }
  }

  /** Returns the arguments, which begin with the name of the command, without such secrets. */
  List<String> masked(CommandSpec command, List<String> arguments) {
    List<Value> values = values(command, arguments);
    Optional<Value> program = of(family.options().getFirst().name(), values).stream().findFirst();
    if (program.isEmpty()) {
      return arguments;
    }
    List<String> own;
    try {
      own = family.splitProgram(program.get().text());
    } catch (IllegalArgumentException malformed) {
      return arguments; // the command reports it
    }
    List<Value> further = new ArrayList<>(of(family.trailingArguments().name(), values));
    further.addAll(of("", values));
    List<String> words = new ArrayList<>(own);
    further.forEach(value -> words.add(value.text()));

    List<String> maskedWords = extractor.extracted(family.programSetting(), words);
    List<String> masked = new ArrayList<>(arguments);
    if (!maskedWords.subList(0, own.size()).equals(own)) {
      program.get().replace(family.joinProgram(maskedWords.subList(0, own.size())), masked);
    }
    for (int i = 0; i < further.size(); i++) {
      further.get(i).replace(maskedWords.get(own.size() + i), masked);
    }
    return masked;
  }

  private static List<Value> of(String option, List<Value> values) {
    return values.stream().filter(value -> value.option().equals(option)).toList();
  }

  /** Finds the values again, because picocli does not tell where in the arguments each one was. */
  private static List<Value> values(CommandSpec command, List<String> arguments) {
    List<Value> values = new ArrayList<>();
    boolean hasOptions = true;
    for (int i = 1; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      String[] parts = argument.split("=", 2);
      OptionSpec option = command.optionsMap().get(parts[0]);
      if (hasOptions && argument.equals("--")) {
        hasOptions = false;
      } else if (!hasOptions || !argument.startsWith("-")) {
        values.add(new Value(i, "", "", argument));
      } else if (option != null && parts.length == 2) {
        values.add(new Value(i, option.longestName(), parts[0] + "=", parts[1]));
      } else if (option != null && option.arity().min() > 0 && i + 1 < arguments.size()) {
        i++;
        values.add(new Value(i, option.longestName(), "", arguments.get(i)));
      }
    }
    return values;
  }
}
