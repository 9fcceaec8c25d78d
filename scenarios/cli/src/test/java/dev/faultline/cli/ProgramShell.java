package dev.faultline.cli;

import dev.faultline.cli.program.Store;
import dev.faultline.program.launcher.PatchedJdk;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs commands on a scenario of {@link Store}. */
record ProgramShell(Shell shell) {

  static final String PACKAGE = Store.class.getPackageName() + ".";
  static final String CLASSES = PatchedJdk.location(Store.class).toString();

  static final String SCENARIO =
      """
      name: store
      duration: 3s
      system:
        protocol: program
        nodes: 2
        config:
          main: dev.faultline.cli.program.Store
          client: { main: dev.faultline.cli.program.Store$Adapter }
      workload: { clients: 2, rate: 10/s, keys: { count: 2 }, mix: { get: 50%, put: 50% } }
      """;

  /**
   * Options that do not begin with a dash are overrides, in which a leading dot stands for {@code
   * system.config.}.
   */
  Shell.Answer run(String command, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(command, shell.write("store.yaml", SCENARIO).toString(), "-cp", CLASSES));
    Stream.of(options)
        .map(option ->
            option.startsWith("-")
                ? option
                : "--set=" + option.replaceFirst("^\\.", "system.config."))
        .forEach(words::add);
    return shell.run(words.toArray(String[]::new));
  }

  String out() {
    return "--out=" + shell.file("out");
  }
}
