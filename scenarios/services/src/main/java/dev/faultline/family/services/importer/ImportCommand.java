package dev.faultline.family.services.importer;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.family.services.importer.traces.TraceReader;
import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandPlugin;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.tree.InputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code import} command: writes a scenario from Kubernetes manifests or traces. */
@Command(
    name = "import",
    description = "Writes a scenario from Kubernetes manifests or traces.",
    footer = {
      "",
      "Examples:",
      "  faultline import kubernetes deploy/ -o shop.yaml",
      "  faultline import traces traces.json --kubernetes deploy/"
    })
public final class ImportCommand implements CommandPlugin, Callable<Integer> {

  private static final int MAX_WARNINGS = 10;

  @Override
  public CommandLine create(CliEnvironment environment) {
    return new CommandLine(new ImportCommand())
        .addSubcommand(new Kubernetes(environment))
        .addSubcommand(new Traces(environment));
  }

  @Override
  public Integer call() {
    throw new ScenarioException("expected what to import: kubernetes or traces");
  }

  @Command(
      name = "kubernetes",
      description = "Writes a scenario from Kubernetes manifests.",
      footer = {
        "",
        "Examples:",
        "  helm template shop ./chart | faultline import kubernetes - -o shop.yaml",
        "  faultline import kubernetes web=web.yaml data=db/ -o shop.yaml"
      })
  static final class Kubernetes implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
        arity = "1..*",
        paramLabel = "FILE|DIR",
        description =
            "manifests, at most 16 MiB in total; - for standard input; NAMESPACE=PATH for those that name no namespace")
    private List<String> manifests = List.of();

    @Option(
        names = "--traces",
        paramLabel = "FILE|DIR",
        description =
            "OTLP, Jaeger or Zipkin JSON that gives the calls and their times, at most "
                + TraceReader.MAX_MEBIBYTES
                + " MiB in total")
    private List<Path> traces = new ArrayList<>();

    @Mixin private Output output = new Output();

    Kubernetes(CliEnvironment environment) {
      this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
      return output.write(environment, manifests, traces);
    }
  }

  @Command(
      name = "traces",
      description = "Writes a scenario from traces.",
      footer = {"", "Example:", "  faultline import traces traces.json -o shop.yaml"})
  static final class Traces implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
        arity = "1..*",
        paramLabel = "FILE|DIR",
        description =
            "traces as OTLP, Jaeger or Zipkin JSON, at most "
                + TraceReader.MAX_MEBIBYTES
                + " MiB in total")
    private List<Path> traces = new ArrayList<>();

    @Option(
        names = "--kubernetes",
        paramLabel = "FILE|DIR",
        description =
            "manifests that give replicas, probes, resources and strategies; NAMESPACE=PATH for those that name no namespace")
    private List<String> manifests = new ArrayList<>();

    @Mixin private Output output = new Output();

    Traces(CliEnvironment environment) {
      this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
      return output.write(environment, manifests, traces);
    }
  }

  static final class Output {
    @Option(
        names = {"-o", "--output"},
        paramLabel = "FILE",
        description = "a new file for the scenario (default: standard output)")
    private @Nullable Path file;

    int write(CliEnvironment environment, List<String> manifests, List<Path> traces)
        throws IOException {
      if (file != null) {
        OutputFiles.requireNew(file);
      }
      ScenarioImporter.Imported imported;
      try {
        imported = ScenarioImporter.scenario(manifests, traces, environment.in());
      } catch (InputException invalid) {
        throw new ScenarioException(invalid.line());
      }
      List<Diagnostic> warnings = imported.warnings();
      environment.report(Diagnostics.NONE.and(warnings.stream().limit(MAX_WARNINGS).toList()));
      if (warnings.size() > MAX_WARNINGS) {
        environment.remark("the scenario names " + (warnings.size() - MAX_WARNINGS) + " more");
      }
      if (file == null) {
        // In another encoding, the names in comments would make the scenario unreadable.
        environment.print(
            environment.ink().unicode()
                ? imported.text()
                : imported.text().replaceAll("\\P{ASCII}", "?"));
        return ExitCode.AS_EXPECTED;
      }
      try {
        AtomicFileWriter.write(file, imported.text());
      } catch (IOException e) {
        throw new IOException(
            "cannot write " + file + ": " + FileErrors.reason(e) + "; nothing was written", e);
      }
      Rows rows = new Rows(environment.ink());
      environment.print(
          rows.row("graph", imported.graph())
              .row("input", imported.accounting().totals())
              .whole("wrote", file.toString())
              .whole(
                  "run it",
                  environment.quotedCommand() + " run " + ShellCommand.quoted(file.toString()))
              .toString());
      return ExitCode.AS_EXPECTED;
    }
  }
}
